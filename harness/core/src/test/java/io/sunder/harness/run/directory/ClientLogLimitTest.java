package io.sunder.harness.run.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.ScenarioRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class ClientLogLimitTest {
    private static final Logger CLIENT = LoggerFactory.getLogger("org.apache.kafka.clients.NetworkClient");

    @TempDir
    Path directory;

    private List<String> logged(Runnable logging) throws IOException {
        Path file = directory.resolve("sunder.log");
        RunLog log = new RunLog(file);
        try {
            logging.run();
        } finally {
            log.close();
        }
        return Files.readAllLines(file);
    }

    @Test
    void aRareWarningSurvivesAFloodOfAnother() throws IOException {
        List<String> lines = logged(() -> {
            for (int i = 0; i < 5_000; i++) {
                CLIENT.warn("[Producer clientId=p-" + i + "] Connection to node " + i + " could not be established");
            }
            CLIENT.warn("[Producer clientId=p-1] Connection is throttled for {} ms", 1_179_648);
        });

        assertThat(lines).filteredOn(line -> line.contains("established")).hasSize(ClientLogLimit.MAX_PER_KIND);
        assertThat(lines).anyMatch(line -> line.contains("throttled for 1179648 ms"));
        assertThat(lines).last().asString().contains("repeated messages");
    }

    @Test
    void aLogHasNoMessagesOfAParallelRun() throws IOException {
        Path other = directory.resolve("other.log");
        List<String> lines = logged(() -> {
            onNewThread(() -> {
                try (var _ = new RunLog(other)) {
                    onNewThread(() -> CLIENT.warn("of the other run"));
                }
            });
            onNewThread(() -> CLIENT.warn("of this run"));
        });

        assertThat(lines).singleElement().asString().endsWith("of this run");
        assertThat(other).content().contains("of the other run");
    }

    private static void onNewThread(Runnable task) {
        CompletableFuture.runAsync(task, Thread.ofPlatform()::start).join();
    }

    @Test
    void messagesThatAreAllDifferentAreBoundedToo() throws IOException {
        List<String> lines = logged(() -> {
            for (int i = 0; i < 5_000; i++) {
                CLIENT.warn("unknown topic "
                        + Integer.toString(i, 2).replace('0', 'a').replace('1', 'b'));
            }
            LoggerFactory.getLogger(ScenarioRun.class).warn("a message of the harness");
        });

        assertThat(lines)
                .hasSizeLessThan(2 * ClientLogLimit.MAX_KINDS)
                .anyMatch(line -> line.contains("of the harness"));
    }
}
