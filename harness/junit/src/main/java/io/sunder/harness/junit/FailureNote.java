package io.sunder.harness.junit;

import java.nio.file.Path;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Has a failure name the run's folder, so that whoever reads the report finds history and logs. */
final class FailureNote {
    private FailureNote() {}

    static String of(Path directory) {
        return "run directory (kept): " + directory;
    }

    /**
     * The failure with the folder. An assertion's has it in its message, which is all that many reports show. Any other stays the
     * exception that it is, since its type says what went wrong, and has the folder in its stack trace, as suppressed.
     */
    static Throwable on(Throwable failure, Path directory) {
        String message = Optional.ofNullable(failure.getMessage()).orElse("");
        if (failure instanceof TestAbortedException || message.contains(directory.toString())) {
            return failure;
        }
        if (failure instanceof AssertionError assertion) {
            Throwable noted = withMessage(assertion, message + "\n" + of(directory));
            noted.setStackTrace(failure.getStackTrace());
            return noted;
        }
        failure.addSuppressed(new RunKept(of(directory)));
        return failure;
    }

    /** Expected and actual value are kept for those who show them side by side. */
    private static AssertionFailedError withMessage(AssertionError failure, String message) {
        if (failure instanceof AssertionFailedError both && both.isExpectedDefined() && both.isActualDefined()) {
            return new AssertionFailedError(message, both.getExpected(), both.getActual(), failure);
        }
        return new AssertionFailedError(message, failure);
    }

    /** A line in another exception's stack trace. */
    private static final class RunKept extends Exception {
        private static final long serialVersionUID = 1L;

        RunKept(String message) {
            super(message);
            setStackTrace(new StackTraceElement[0]);
        }
    }
}
