package io.sunder.harness.junit;

import java.util.stream.Stream;

/**
 * One or more nodes: a {@link Broker}, or a role such as {@link Partition#leader()}. A role is resolved when a fault is
 * injected. {@link Object#toString()} returns the notation of scenario files.
 */
public sealed interface Nodes permits Broker, NodeRole {

    /** Returns one broker, chosen by the seed. */
    static Nodes anyBroker() {
        return NodeRole.of("any");
    }

    /** Returns a majority of the brokers, chosen by the seed. */
    static Nodes majority() {
        return NodeRole.of("majority");
    }

    /** Returns a minority of the brokers, chosen by the seed. */
    static Nodes minority() {
        return NodeRole.of("minority");
    }

    /** Returns the active controller. */
    static Nodes controller() {
        return NodeRole.of("controller");
    }

    /** Returns one other controller, chosen by the seed. */
    static Nodes standbyController() {
        return NodeRole.of("standby-controller");
    }

    /** Returns the coordinator of a consumer group. */
    static Nodes coordinatorOf(String group) {
        return NodeRole.of("coordinator", group);
    }

    /** Returns the coordinator of a transactional id. */
    static Nodes transactionCoordinatorOf(String transactionalId) {
        return NodeRole.of("txn-coordinator", transactionalId);
    }

    /** Returns all brokers of a rack. */
    static Nodes rack(String name) {
        return NodeRole.of("rack", name);
    }

    /** Returns these nodes and some others. */
    default Nodes and(Nodes others) {
        return new NodeRole(Stream.concat(NodeRole.names(this).stream(), NodeRole.names(others).stream())
                .toList());
    }

    /** Returns the connections that these nodes open to others. A follower connects to its leader. */
    default Link linkTo(Nodes target) {
        return new Link(NodeRole.yaml(this), target, "both");
    }

    /** Returns the connections that clients open to these nodes, both Sunder's and those of the test. */
    default Link linkFromClients() {
        return new Link("client", this, "both");
    }
}
