package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs one scenario for each verdict on real nodes in the default runtime, through the command line. */
@Execution(ExecutionMode.CONCURRENT)
class ControlRunsIT {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final String SLOW_START = "--ready-timeout=3m";

    @TempDir
    private Path folder;

    @BeforeEach
    void requireProcessesOrContainers() {
        RealNodes.require();
    }

    private static void assertFound(JsonNode verdict, String anomaly, String anomalyClass) {
        JsonNode found = verdict.path("anomalies").path(anomaly);
        assertEquals(anomalyClass, found.path("class").asString(), verdict::toString);
        assertTrue(found.path("count").asLong() > 0, verdict::toString);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource("vacuous")
    void aRunWhoseFaultsHaveNoEffectIsUnknown(String scenario) throws IOException, InterruptedException {
        Ended ended =
                SunderProcess.run(folder, LIMIT, "run", scenario, SunderProcess.LIGHT, "--target", "target-broker");

        // The scenario expects the unknown verdict.
        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertTrue(verdict().path("unknown").toString().contains("nothing-there"), ended.output());
        assertSameVerdictFromTheFileAlone(ExitCode.UNKNOWN);
    }

    @Tag("verify")
    @Test
    void aLostWriteIsFound() throws IOException, InterruptedException {
        // Writes wait for a stalled follower until their leader is deposed. With this defect, it then acknowledges
        // them. The timeouts outlast the faults, so that the writes are neither retried nor committed first.
        // Responses are held, not requests, because a fetch that already waits could still copy all those writes.
        Files.writeString(folder.resolve("deposed.yaml"), """
                name: deposed
                target: target-broker
                brokers: 2
                topics: [{name: orders, partitions: 1, replication-factor: 2, config: {min.insync.replicas: 2}}]
                properties: {replica.lag.time.max.ms: 30000, replica.socket.timeout.ms: 30000}
                workload:
                  name: log
                  producers: 2
                  in-flight: 16
                  consumers: 1
                  rate: 50
                  producer: {request.timeout.ms: 20000, delivery.timeout.ms: 30000}
                min-acknowledged: 10
                time-limit: 60s
                after-last-heal: 500ms
                faults:
                  - when: {acked: 10}
                    hold: {from: followers(orders-0), to: leader(orders-0), api: Fetch, message: response, count: all}
                    for: 8s
                  - when: {acked: 10}
                    hold: {from: leader(orders-0), to: controller, api: BrokerHeartbeat, message: request, count: all}
                    for: 8s
                """);

        Ended ended = SunderProcess.run(folder, LIMIT, "run", "deposed.yaml", "--defect=RP-3003", SLOW_START);
        assertEquals(ExitCode.INVALID, ended.exitCode(), ended.output());
        assertFound(verdict(), "lost-write", "violation");
    }

    @Tag("verify")
    @Test
    void kafkaSurvivesACutLinkAndTheDeathOfALeader() throws IOException, InterruptedException {
        // The workload lasts about six seconds. The time limit is for slow machines.
        Files.writeString(folder.resolve("short.yaml"), """
                name: short
                target: kafka
                topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
                workload: {name: log, producers: 1, consumers: 1, rate: 50}
                time-limit: 60s
                after-last-heal: 1s
                min-acknowledged: 20
                faults:
                  - {id: cut, when: {acked: 20}, cut: {from: followers(orders-0), to: leader(orders-0)}, for: 2s}
                  - {id: killed, when: {witnessed: cut}, kill: leader(orders-0), restart-after: 2s}
                """);
        assertValid("short.yaml", 2);
    }

    @Tag("scenarios")
    @ParameterizedTest
    @CsvSource({"quickstart, 3", "common-faults, 5"})
    void theFirstScenariosAreValidWithEveryFaultWitnessed(String scenario, int faults)
            throws IOException, InterruptedException {
        assertValid(scenario, faults);
    }

    private void assertValid(String scenario, int faults) throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(folder, LIMIT, "run", scenario, SLOW_START);

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());

        assertEquals(faults, verdict().path("faults").size());
        assertEveryFaultWitnessed(ended);
        assertSameVerdictFromTheFileAlone(ExitCode.VALID);
    }

    private void assertEveryFaultWitnessed(Ended ended) throws IOException {
        for (JsonNode fault : verdict().path("faults")) {
            assertTrue(fault.path("witness").isString(), fault + "\n" + ended.output());
        }
    }

    private void assertSameVerdictFromTheFileAlone(int exitCode) throws IOException, InterruptedException {
        Ended ended = check("store/latest/history.jsonl.zst");

        assertEquals(exitCode, ended.exitCode(), ended.output());
        assertEquals(verdict(), JsonMapper.shared().readTree(ended.output()));
    }

    private Ended check(String history) throws IOException, InterruptedException {
        return SunderProcess.run(folder, Duration.ofMinutes(1), "check", "--json", history);
    }

    private JsonNode verdict() throws IOException {
        return JsonMapper.shared().readTree(Files.readString(folder.resolve("store/latest/verdict.json")));
    }
}
