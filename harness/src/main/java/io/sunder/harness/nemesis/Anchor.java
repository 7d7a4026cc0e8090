package io.sunder.harness.nemesis;

import io.sunder.harness.yaml.DurationText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What decides when a fault begins. {@link ScheduleReader} reads it. */
public sealed interface Anchor {
    /** Writes it into the fault's entry; {@code timeLimit} is what {@code within} is where nothing is said. */
    void putInto(Map<String, Object> entry, Duration timeLimit);

    /** The id of the fault that this one waits for; empty if it waits for none. */
    Optional<String> awaitedFault();

    /** As it is in a run that ends at {@code limit}: an event is waited for no longer than that. */
    default Anchor until(Duration limit) {
        return this;
    }

    /** The fault is on before the first node starts, and healed before the workload does; see {@link StartFaults}. */
    record Start() implements Anchor {
        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            entry.put("at", "start");
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.empty();
        }
    }

    /** The clock does; {@code time} counts from the workload's start. */
    record At(Duration time) implements Anchor {
        @Override
        public void putInto(Map<String, Object> entry, Duration timeLimit) {
            entry.put("at", DurationText.format(time));
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.empty();
        }
    }

    /**
     * An event of the run does.
     *
     * @param condition what is waited for
     * @param notBefore from when on it is waited for, counted from the workload's start; changes are seen against that moment
     * @param delay how long after it the fault begins
     * @param within until when it has to have come, counted from the workload's start; after that the fault never begins
     */
    record On(Condition condition, Duration notBefore, Duration delay, Duration within) implements Anchor {
        /** Waits from the workload's start on. */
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
            Map<String, Object> event = new LinkedHashMap<>();
            boolean after = condition instanceof Condition.Healed;
            event.put(after ? "fault" : condition.word(), condition.yaml());
            if (!delay.isZero()) {
                event.put("delay", DurationText.format(delay));
            }
            if (after) {
                entry.put("after", delay.isZero() ? condition.yaml() : event);
            } else {
                entry.put("when", event);
            }
            if (!notBefore.isZero()) {
                entry.put("not-before", DurationText.format(notBefore));
            }
            if (!within.equals(timeLimit)) {
                entry.put("within", DurationText.format(within));
            }
        }
    }
}
