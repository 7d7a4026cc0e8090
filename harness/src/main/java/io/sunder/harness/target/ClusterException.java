package io.sunder.harness.target;

import io.sunder.histories.history.SunderException;

/**
 * Thrown when a cluster cannot be run as requested. This is a harness error, never a verdict about the target. The
 * message is meant for the user.
 */
public class ClusterException extends SunderException {
    private static final long serialVersionUID = 1L;

    public ClusterException(String message) {
        super(message);
    }

    public ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
