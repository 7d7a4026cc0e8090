package io.sunder.histories.history.event;

import java.util.List;

/** Tells readers how a run followed the steps of its scenario. No check depends on it. */
public sealed interface StepEvent extends NemesisEvent {
    /**
     * A name of the scenario's {@code nodes} is bound, for the rest of the run.
     *
     * @param role the name's definition, such as {@code follower(orders-0)}
     * @param nodes such as {@code broker-2}
     */
    record NameBound(String name, String role, List<String> nodes) implements StepEvent {
        static final String F = "name";

        public NameBound {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String f() {
            return F;
        }
    }

    /**
     * A wait is over. If it was not {@code reached}, a note of the kind {@code untested} follows.
     *
     * @param nanos how long the wait lasted
     * @param description a clause such as {@code waited 2.1 s for broker 2 (slow) to lead orders-0}
     */
    record Waited(long nanos, boolean reached, String description) implements StepEvent {
        static final String F = "wait";

        @Override
        public String f() {
            return F;
        }
    }
}
