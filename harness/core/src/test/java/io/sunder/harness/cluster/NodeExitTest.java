package io.sunder.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeExitTest {
    private static final String EARLIER = "[2026-01-01T00:00:00.000Z] ERROR of an earlier incarnation\n";

    @Test
    void quotesTheLastErrorWithItsExceptionAndRootCause(@TempDir Path directory) throws IOException {
        NodeFiles files = new NodeFiles(directory);
        Files.writeString(files.log(), EARLIER + """
                [2026-01-01T00:00:01.000Z] ERROR Encountered fatal fault: replay failed
                java.lang.RuntimeException: outer
                \tat a.B.c(B.java:1)
                Caused by: java.io.IOException: middle
                Caused by: java.lang.IllegalStateException: root
                \t... 3 more
                [2026-01-01T00:00:02.000Z] WARN while shutting down
                java.lang.InterruptedException: later
                """);

        assertThat(files.lastError(EARLIER.length()))
                .contains("ERROR Encountered fatal fault: replay failed | java.lang.RuntimeException: outer"
                        + " | Caused by: java.lang.IllegalStateException: root");
    }

    @Test
    void ignoresTheErrorsOfEarlierIncarnations(@TempDir Path directory) throws IOException {
        NodeFiles files = new NodeFiles(directory);
        Files.writeString(files.log(), EARLIER + "panic: index out of range\ngoroutine 1 [running]:\n");

        assertThat(files.lastError(EARLIER.length())).contains("panic: index out of range");
        assertThat(files.lastError(Files.size(files.log()))).isEmpty();
    }

    @Test
    void anOrdinaryLastLineIsNoError(@TempDir Path directory) throws IOException {
        NodeFiles files = new NodeFiles(directory);
        Files.writeString(files.log(), "[2026-01-01T00:00:02.000Z] INFO Shutdown completed\n");

        assertThat(files.lastError(0)).isEmpty();
    }

    @Test
    void theStatusesOfTheJvmAndItsLauncherMeanNothingForAnotherProgram() {
        assertThat(NodeExit.causeOf(OptionalInt.of(3), false)).isEmpty();
        assertThat(NodeExit.causeOf(OptionalInt.of(85), false)).isEmpty();
    }
}
