package io.sunder.histories.history;

import org.jspecify.annotations.Nullable;

/**
 * Base class of the failures that Sunder anticipates, such as an unreadable history or a cluster that does not start.
 * The message is written for the user and is complete without a stack trace. Such a failure is never a verdict on the
 * system under test. Any other exception that leaves Sunder is a bug in Sunder.
 */
public abstract class SunderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    protected SunderException(String message) {
        super(message);
    }

    protected SunderException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns the message, which is never null. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
