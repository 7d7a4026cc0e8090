package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlMapping;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One item of a scenario's {@code faults}: a fault, a wait or a heal. */
public sealed interface ScheduleEntry permits FaultSpec, ScheduleEntry.Sleep, ScheduleEntry.Wait, ScheduleEntry.Heal {
    /** Returns the entry as {@link ScheduleReader} reads it. {@code timeLimit} is the default of a trigger's limit. */
    Map<String, Object> yaml(Duration timeLimit);

    /** Returns whether the entry has no trigger of its own, and begins after the entry before it. */
    default boolean isStep() {
        return true;
    }

    /** Returns the condition that the entry waits for, if any. */
    default Optional<Condition> awaited() {
        return Optional.empty();
    }

    /** Returns the id of the fault that the entry waits for, if any. */
    default Optional<String> awaitedFault() {
        return awaited().flatMap(Condition::awaitedFault);
    }

    /** Returns the protocol event that the entry waits for, if any. */
    default Optional<EventCondition> event() {
        return awaited().filter(EventCondition.class::isInstance).map(EventCondition.class::cast);
    }

    /** Returns the nodes, roles and names that the entry refers to. */
    default Stream<Selector> selectors() {
        return awaited().stream().flatMap(Condition::selectors);
    }

    /** Returns the subject of a message about the entry, such as {@code the fault 'f1' (kill)}. */
    String describe();

    /** A wait for a time. */
    record Sleep(Duration time) implements ScheduleEntry {
        @Override
        public Map<String, Object> yaml(Duration timeLimit) {
            return YamlMapping.of("wait", time);
        }

        @Override
        public String describe() {
            return "the wait of " + DurationText.format(time);
        }
    }

    /**
     * A wait for a condition. If the condition is not reached, the steps end, and the verdict is unknown at best.
     *
     * @param delay the time between the condition and the next step
     * @param within the limit, from the beginning of the wait; empty for the default
     */
    record Wait(Condition condition, Duration delay, Optional<Duration> within) implements ScheduleEntry {
        /** Returns the default limit, given how long the cluster may take to change a role. */
        static Duration defaultLimit(Duration roleTimeout) {
            return roleTimeout.multipliedBy(3);
        }

        @Override
        public Map<String, Object> yaml(Duration timeLimit) {
            return YamlMapping.of("wait", WhenSyntax.yaml(condition, delay), "within", within);
        }

        @Override
        public Optional<Condition> awaited() {
            return Optional.of(condition);
        }

        @Override
        public String describe() {
            return "the wait for " + condition;
        }
    }

    /** Heals the faults with these ids, in this order. */
    record Heal(List<String> faults) implements ScheduleEntry {
        public Heal {
            faults = List.copyOf(faults);
        }

        @Override
        public Map<String, Object> yaml(Duration timeLimit) {
            return YamlMapping.of("heal", faults.size() == 1 ? faults.get(0) : faults);
        }

        @Override
        public String describe() {
            return "the heal of " + String.join(", ", faults);
        }
    }
}
