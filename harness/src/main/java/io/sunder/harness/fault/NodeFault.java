package io.sunder.harness.fault;

import java.util.Optional;

/** A fault that is done to nodes. Unless it says otherwise, they are all that it names, and the others miss them while it is on. */
public interface NodeFault extends Fault {
    /** Whom it strikes. */
    Selector nodes();

    @Override
    default Object yaml() {
        return nodes().yaml();
    }

    @Override
    default Optional<Selector> takesAway() {
        return Optional.of(nodes());
    }
}
