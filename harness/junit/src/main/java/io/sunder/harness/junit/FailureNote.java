package io.sunder.harness.junit;

import java.nio.file.Path;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Adds the run directory to a test failure, so that the test report leads to the history and the logs. */
final class FailureNote {
    private FailureNote() {}

    static String of(Path directory) {
        return "run directory (kept): " + directory;
    }

    /**
     * Returns the failure with the run directory added. An assertion error gets it in its message, since many reports
     * show only that. Any other exception keeps its type and gets the directory as a suppressed exception.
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

    /** Copies an assertion error with a new message, keeping the expected and actual values for diff viewers. */
    private static AssertionFailedError withMessage(AssertionError failure, String message) {
        if (failure instanceof AssertionFailedError both && both.isExpectedDefined() && both.isActualDefined()) {
            return new AssertionFailedError(message, both.getExpected(), both.getActual(), failure);
        }
        return new AssertionFailedError(message, failure);
    }

    /** Carries the run directory in another exception's stack trace. */
    private static final class RunKept extends Exception {
        private static final long serialVersionUID = 1L;

        RunKept(String message) {
            super(message);
            setStackTrace(new StackTraceElement[0]);
        }
    }
}
