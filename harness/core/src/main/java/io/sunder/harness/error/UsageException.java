package io.sunder.harness.error;

import io.sunder.histories.history.SunderException;
import java.util.function.Supplier;

/** A usage error: the arguments of a command cannot be used, for example because its directory is in use. */
public final class UsageException extends SunderException {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }

    /** Returns the result of an operation on arguments, whose {@link IllegalArgumentException} is a usage error. */
    public static <T> T wrapInvalid(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the value of an option, or throws this exception if it is below the minimum. */
    public static int requireAtLeast(int min, String option, int value) {
        if (value < min) {
            throw new UsageException(option + " must be at least " + min + ", not " + value);
        }
        return value;
    }
}
