package io.sunder.harness.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.BufferedReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScriptGuardTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** The program that the script starts. */
    static final class Guarded {
        private Guarded() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread guard = ScriptGuard.watch();
            while (guard.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            System.out.println("guarded");
            Thread.sleep(Duration.ofMinutes(1).toMillis());
        }
    }

    @Test
    void theJvmDoesNotOutliveItsScript() throws Exception {
        Process script = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "\"$@\" & wait",
                        "sunder",
                        ProcessHandle.current().info().command().orElse("java"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Guarded.class.getName())
                .start();
        try (BufferedReader output = script.inputReader()) {
            assertEquals("guarded", output.readLine());
            // Process.destroyForcibly() would close the output as well.
            script.toHandle().destroyForcibly();
            assertTimeoutPreemptively(LIMIT, () -> assertNull(output.readLine()), "the JVM still holds its output");
        }
    }
}
