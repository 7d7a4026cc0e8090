package io.sunder.harness.error;

import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.SunderException;
import java.io.IOException;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.IOSupplier;

/** A harness error: the run could not be executed, through no fault of the target. The message says what to do. */
public final class RunException extends SunderException {
    private static final long serialVersionUID = 1L;

    public RunException(String message) {
        super(message);
    }

    public RunException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the result of an I/O operation, or throws this exception with the message {@code failure: reason}. */
    public static <T> T wrapIo(String failure, IOSupplier<T> operation) {
        try {
            return operation.get();
        } catch (IOException e) {
            throw new RunException(failure + ": " + IoReason.of(e), e);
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
