package io.sunder.simulator.rewrite;

import java.util.Collection;

/** The JDK lacks a member that the simulator must intercept or use. A simulation on it would not be deterministic. */
public final class MissingHookPointException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    MissingHookPointException(Collection<String> members) {
        super("the simulator does not support this JDK, which lacks or does not use: " + String.join(", ", members));
    }
}
