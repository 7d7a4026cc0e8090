package io.sunder.harness.fault;

import java.util.Optional;

/** A fault on nodes. By default, its YAML value is the selector, and the nodes are unreachable while it is active. */
public interface NodeFault extends Fault {
    /** Returns the targeted nodes. */
    Selector nodes();

    @Override
    default Object yaml() {
        return nodes().yaml();
    }

    @Override
    default Optional<Selector> unreachableNodes() {
        return Optional.of(nodes());
    }
}
