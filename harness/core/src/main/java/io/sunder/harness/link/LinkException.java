package io.sunder.harness.link;

import io.sunder.histories.history.SunderException;

/** A harness error: a link's engine is unreachable or has rejected a request. */
public final class LinkException extends SunderException {
    private static final long serialVersionUID = 1L;

    public LinkException(String message, Throwable cause) {
        super(message + ": " + cause.getMessage(), cause);
    }

    public LinkException(String message) {
        super(message);
    }
}
