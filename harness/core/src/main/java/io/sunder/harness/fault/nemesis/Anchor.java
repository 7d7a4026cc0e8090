package io.sunder.harness.fault.nemesis;

import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlMapping;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Determines when a fault is injected. {@link ScheduleReader} parses anchors. */
public sealed interface Anchor {
    /** Writes the anchor into a fault's entry. {@code timeLimit} is the default of {@code within}. */
    void putInto(Map<String, Object> entry, Duration timeLimit);

    /** Returns the time after the start of the workload before which the fault is not injected. */
    default Duration earliestTime() {
        return Duration.ZERO;
    }

    /** Returns an anchor that waits for no other fault, given the time at which this one led to an injection. */
    default Anchor withoutAwaitedFault(Duration injected) {
        return new At(injected);
    }

    /** Returns a copy that waits for its trigger no longer than {@code limit}. */
    default Anchor until(Duration limit) {
        return this;
    }

    /** Injects before the first node starts, and heals before the workload starts. See {@link StartFaults}. */
    record Start() implements Anchor {
        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            entry.put("at", "start");
        }
    }

    /** Injects when the entry before the fault is over. See {@link StepSequence}. */
    record Step() implements Anchor {
        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            // A step is an entry without a trigger.
        }
    }

    /** Injects at a fixed time after the start of the workload. */
    record At(Duration time) implements Anchor {
        @Override
        public Duration earliestTime() {
            return time;
        }

        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            entry.put("at", DurationText.format(time));
        }
    }

    /**
     * Injects when a condition holds.
     *
     * @param condition the trigger
     * @param notBefore when polling starts, relative to the start of the workload; changes are relative to the state at
     *     that time
     * @param delay the time between the trigger and the injection
     * @param within the deadline for the trigger, relative to the start of the workload; after it, the fault is skipped
     */
    record On(Condition condition, Duration notBefore, Duration delay, Duration within) implements Anchor {
        /** Allows for the time between an event and the injection of its fault. */
        private static final Duration REACTION_TIME = Duration.ofMillis(50);

        /** Creates an anchor that polls from the start of the workload. */
        public On(Condition condition, Duration delay, Duration within) {
            this(condition, Duration.ZERO, delay, within);
        }

        @Override
        public Duration earliestTime() {
            return notBefore;
        }

        /** An event is kept, because the fault may aim at its nodes. */
        @Override
        public Anchor withoutAwaitedFault(Duration injected) {
            if (!(condition instanceof EventCondition event)) {
                return new At(injected);
            }
            Duration start =
                    Collections.min(List.of(injected.minus(delay), within)).minus(REACTION_TIME);
            Condition next = new EventCondition(event.filter(), 1, Optional.empty(), event.maxWait());
            return new On(next, start.isNegative() ? Duration.ZERO : start, delay, within);
        }

        @Override
        public Anchor until(Duration limit) {
            return within.compareTo(limit) > 0 ? new On(condition, notBefore, delay, limit) : this;
        }

        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            if (condition instanceof Condition.Reached healed && healed.stage() == Condition.Stage.HEALED) {
                String fault = healed.fault();
                entry.put("after", delay.isZero() ? fault : YamlMapping.of("fault", fault, "delay", delay));
            } else {
                entry.put("when", WhenSyntax.yaml(condition, delay));
            }
            entry.putAll(YamlMapping.of(
                    "not-before", YamlMapping.unless(Duration.ZERO, notBefore),
                    "within", YamlMapping.unless(timeLimit, within)));
        }
    }
}
