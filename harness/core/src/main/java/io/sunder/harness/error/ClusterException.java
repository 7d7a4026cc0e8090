package io.sunder.harness.error;

import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.SunderException;
import java.io.IOException;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.IOSupplier;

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

    /** Returns the exception for an I/O error that the user can fix, with the message {@code failure: reason; fix}. */
    public static ClusterException ofIo(String failure, IOException cause, String fix) {
        return new ClusterException(failure + ": " + IoReason.of(cause) + "; " + fix, cause);
    }

    /** Restores the thread's interrupt status, and returns the exception for an activity such as "waiting for X". */
    public static ClusterException interrupted(String activity, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ClusterException("interrupted while " + activity, cause);
    }

    /** Returns the result of an I/O operation, or throws this exception with the message {@code failure: reason}. */
    public static <T> T wrapIo(String failure, IOSupplier<T> operation) {
        try {
            return operation.get();
        } catch (IOException e) {
            throw new ClusterException(failure + ": " + IoReason.of(e), e);
        }
    }

    /** Runs an I/O operation, or throws this exception with the message {@code failure: reason}. */
    public static void wrapIo(String failure, IORunnable operation) {
        wrapIo(failure, () -> {
            operation.run();
            return null;
        });
    }
}
