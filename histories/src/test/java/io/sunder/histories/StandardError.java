package io.sunder.histories;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.function.Executable;

/** Captures the standard error of all threads, so no other test may run at the same time. */
public final class StandardError {
    private StandardError() {}

    /** Runs an action, and returns what it printed. */
    public static String of(Executable action) {
        PrintStream original = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            assertDoesNotThrow(action);
        } finally {
            System.setErr(original);
        }
        return printed.toString(UTF_8);
    }
}
