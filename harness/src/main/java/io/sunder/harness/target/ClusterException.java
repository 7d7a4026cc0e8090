package io.sunder.harness.target;

import io.sunder.histories.history.SunderException;

/**
 * The cluster can't be run as asked: a harness error, never a verdict about the target. The message is for a person and
 * says what was expected, what was seen, where, and what to do.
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
