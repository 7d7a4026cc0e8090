package io.sunder.harness.nemesis;

import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.YamlMapping;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Determines when a fault is injected. {@link ScheduleReader} parses anchors. */
public sealed interface Anchor {
    /** Writes the anchor into a fault's entry. {@code timeLimit} is the default of {@code within}. */
    void putInto(Map<String, Object> entry, Duration timeLimit);

    /** Returns the id of the fault that this anchor waits for, if any. */
    default Optional<String> awaitedFault() {
        return Optional.empty();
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

    /** Injects at a fixed time after the start of the workload. */
    record At(Duration time) implements Anchor {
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
        /** Creates an anchor that polls from the start of the workload. */
        public On(Condition condition, Duration delay, Duration within) {
            this(condition, Duration.ZERO, delay, within);
        }

        @Override
        public Anchor until(Duration limit) {
            return within.compareTo(limit) > 0 ? new On(condition, notBefore, delay, limit) : this;
        }

        @Override
        public Optional<String> awaitedFault() {
            return condition.awaitedFault();
        }

        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            if (condition instanceof Condition.Healed healed) {
                String fault = healed.fault();
                entry.put("after", delay.isZero() ? fault : YamlMapping.of("fault", fault, "delay", delay));
            } else {
                Map<String, Object> event = condition.yaml();
                event.putAll(YamlMapping.of("delay", YamlMapping.unless(Duration.ZERO, delay)));
                entry.put("when", event);
            }
            entry.putAll(YamlMapping.of(
                    "not-before", YamlMapping.unless(Duration.ZERO, notBefore),
                    "within", YamlMapping.unless(timeLimit, within)));
        }
    }
}
