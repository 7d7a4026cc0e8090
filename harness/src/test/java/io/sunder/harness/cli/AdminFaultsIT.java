package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Administrative faults on Kafka, and multi-link faults on the built-in broker, take effect and have a witness. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("scenarios")
class AdminFaultsIT {
    private static final Duration LIMIT = Duration.ofMinutes(6);

    @TempDir
    private Path folder;

    @Test
    void administrativeFaultsTakeEffectAndAForcedUncleanElectionMayLoseRecords()
            throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(folder, LIMIT, "run", "admin-faults");

        Map<String, String> witnesses = witnesses(ended);
        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertTrue(witnesses.get("moved").contains("orders-0 moved from ["), ended.output());
        assertEquals("the controller held a preferred election of orders-0", witnesses.get("preferred"));
        assertEquals("topic orders reported the settings {flush.messages=5000}", witnesses.get("configured"));
        assertTrue(witnesses.get("throttled").contains("at most 20000 a second"), ended.output());
        assertTrue(witnesses.get("lagged").contains("all brokers reported"), ended.output());
        assertEquals("the controller held an unclean election of orders-0", witnesses.get("ordered"));
        JsonNode lost = verdict().path("anomalies").path("vanished-read");
        assertEquals("allowed", lost.path("class").asString(), ended.output());
        assertTrue(lost.path("count").asLong() > 0, ended.output());
    }

    @Test
    void networkPartitionsOfEveryShapeTakeEffectAndLoseNothing() throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(
                folder, LIMIT, "run", "partition-shapes", SunderProcess.LIGHT, "--target", "target-broker");

        Map<String, String> witnesses = witnesses(ended);
        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertEquals(
                List.of("bridged", "clients-delayed", "halved", "heartbeats", "inbound-cut", "outbound-cut", "ring"),
                witnesses.keySet().stream().sorted().toList());
    }

    @Test
    void shuffledLeadersLoseNothing() throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(
                folder, LIMIT, "run", "leader-shuffle", SunderProcess.LIGHT, "--target", "target-broker");

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertTrue(witnesses(ended).get("shuffled").matches("the controller held \\d+ elections"), ended.output());
    }

    private Map<String, String> witnesses(Ended ended) throws IOException {
        assertTrue(ended.exitCode() < ExitCode.USAGE, ended.output());
        Map<String, String> witnesses = new HashMap<>();
        for (JsonNode fault : verdict().path("faults")) {
            assertTrue(fault.path("witness").isString(), fault + "\n" + ended.output());
            witnesses.put(fault.path("id").asString(), fault.path("witness").asString());
        }
        return witnesses;
    }

    private JsonNode verdict() throws IOException {
        return JsonMapper.shared().readTree(Files.readString(folder.resolve("store/latest/verdict.json")));
    }
}
