package io.sunder.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.history.event.ExitCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource(textBlock = """
            SELF, java.lang.NullPointerException, true, true
            SELF, java.util.concurrent.CancellationException, true, false
            SELF, org.apache.kafka.common.config.ConfigException: Invalid value, false, false
            SELF, java.lang.IllegalArgumentException: requirement failed, false, false
            SELF, java.nio.file.NoSuchFileException: a.jks, false, false
            SELF, java.net.BindException: Address already in use, false, false
            SELF, org.apache.kafka.common.KafkaException: a.B is not an instance of c.D, false, false
            SELF, no exception, false, false
            DISK_FULL, java.lang.IllegalStateException, false, true
            """)
    void onlyAnExceptionOfTheServerItselfIsItsOwnFailure(ExitCause cause, String line, boolean own, boolean defect) {
        NodeExit exit = new NodeExit(cause, OptionalInt.of(1), NodeExit.lastError(List.of("ERROR Exiting", line)));

        assertThat(exit.isOwnFailure()).isEqualTo(own);
        assertThat(exit.showsDefect()).isEqualTo(defect);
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | ERROR Exiting; java.nio.file.FileSystemException: /data/0.log: Too many open files
            true  | ERROR Exiting; java.lang.RuntimeException; Caused by: java.io.IOException: No file descriptors available
            true  | ERROR Exiting; java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory
            true  | ERROR Error while rolling; java.io.IOException: Too many open files; ERROR Shutdown broker because
            true  | panic: open /data/0.log: too many open files
            false | ERROR Error while rolling; java.io.IOException: Input/output error; ERROR Shutdown broker because
            false | ERROR Error while accepting; java.io.IOException: Too many open files; ERROR Exiting; a.StateException
            """)
    void theLastExceptionShowsALimitOfTheMachine(boolean limit, String log) {
        assertThat(NodeExit.causeOf(List.of(log.split("; "))))
                .isEqualTo(limit ? Optional.of(ExitCause.RESOURCE_LIMIT) : Optional.empty());
    }
}
