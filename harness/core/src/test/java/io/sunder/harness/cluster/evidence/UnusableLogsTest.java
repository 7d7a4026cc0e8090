package io.sunder.harness.cluster.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnusableLogsTest {
    @TempDir
    Path run;

    private void write(int broker, String text) throws IOException {
        NodeFiles files = NodeFiles.of(run, Node.broker(broker));
        Files.createDirectories(files.directory());
        Files.writeString(files.log(), text);
    }

    @Test
    void onlyNodesWithoutAnyLineInTheExpectedFormatAreNamed() throws IOException {
        String usable = "Formatting metadata directory\n[2026-12-27T10:00:00.000Z] INFO starting (BrokerServer)\n";
        write(1, usable);
        write(2, "log4j:WARN No appenders could be found for logger (kafka.utils.Log4jControllerRegistration$).\n");
        write(3, "[2026-12-27 10:00:00,000] INFO starting (kafka.server.BrokerServer)\n");
        var positions = new ServerLogs.LogPositions(run, List.of(Node.broker(1), Node.broker(2), Node.broker(3)));
        ServerLogs logs = new ServerLogs(run, positions, LogPatterns.KAFKA, Instant.EPOCH, false, (key, event) -> {});

        assertThat(logs.unusableLogs()).get().asString().contains("of broker-2, broker-3 has");

        write(2, usable);
        write(3, usable);
        assertThat(logs.unusableLogs()).isEmpty();
    }
}
