package io.sunder.harness.fault;

import io.sunder.histories.history.SunderException;

/** The cluster refused what an administrator asked, or did not answer in time; the message says what and why. */
public final class AdminException extends SunderException {
    private static final long serialVersionUID = 1L;

    public AdminException(String message, Throwable cause) {
        super(message, cause);
    }
}
