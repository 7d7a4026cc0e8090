package io.sunder.histories.history.event;

import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.List;

/** Tells how a run followed the steps of its scenario, and which nodes its names stand for. */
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

    /** A broker's replica of a partition. */
    record AwaitedReplica(int broker, String partition) {}

    /**
     * A wait is over. If it was not {@code reached}, a note of the kind {@code untested} follows.
     *
     * @param nanos how long the wait lasted
     * @param description a clause such as {@code waited 2.1 s for broker 2 (slow) to lead orders-0}
     * @param followers the replicas that it has waited for in vain
     */
    record Waited(
            long nanos,
            boolean reached,
            String description,
            @OmittedIfEmpty List<AwaitedReplica> followers) implements StepEvent {
        static final String F = "wait";

        @Override
        public String f() {
            return F;
        }
    }
}
