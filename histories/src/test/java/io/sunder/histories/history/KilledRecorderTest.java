package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recorder flushes in the background, so a process that is killed with SIGKILL leaves a readable history. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("ci")
class KilledRecorderTest {
    private static final int SENDS = 400;

    @TempDir
    Path folder;

    /** Records too little to fill a buffer, then waits to be killed without flushing or closing. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) throws InterruptedException {
            HistoryRecorder recorder =
                    HistoryRecorder.create(Path.of(args[0]), HistoryRecorderTest.header(), System::nanoTime);
            for (int i = 0; i < SENDS; i++) {
                recorder.invokeSend(1, "orders-0", i);
                recorder.completeSend(EventType.OK, 1, "orders-0", i, i, null);
            }
            Thread.sleep(TimeUnit.MINUTES.toMillis(2));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "jsonl.gz", "jsonl.zst"})
    void leavesAReadableHistory(String suffix) throws IOException, InterruptedException {
        Path file = folder.resolve("history." + suffix);
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            while (!Files.exists(file) || HistoryCheck.check(file).events() < 2 * SENDS) {
                assertTrue(child.isAlive(), "the child exited early");
                Thread.sleep(20);
            }
        } finally {
            child.destroyForcibly().waitFor();
        }
        assertEquals(2 * SENDS, HistoryCheck.check(file).events());
    }
}
