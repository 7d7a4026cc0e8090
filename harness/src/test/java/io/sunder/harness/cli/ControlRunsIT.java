package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Runs scenarios whose verdict is known, to show that the harness detects a loss and judges it by the contract. */
@Execution(ExecutionMode.CONCURRENT)
class ControlRunsIT {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final String SLOW_START = "--ready-timeout=3m";
    private static final String CPU = "CPU";

    @TempDir
    private Path folder;

    /** The same loss is allowed by the run's own contract, and a violation under a stricter one. */
    @Tag("scenarios")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "acks-1-leader-lost, legal-loss, acks, all, lost-write",
        "unclean-election, vanished-read, unclean-leader-election, false, vanished-read",
    })
    void findsTheLossAndJudgesItByTheContract(
            String scenario, String allowed, String field, String promise, String violation)
            throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(folder, LIMIT, "run", scenario, SunderProcess.LIGHT);

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertFound(verdict(), allowed, "allowed");
        assertEveryFaultWitnessed(ended);
        assertSameVerdictFromTheFileAlone(ExitCode.VALID);

        Ended claimed = check(withContractField(field, promise));
        assertEquals(ExitCode.INVALID, claimed.exitCode(), claimed.output());
        assertFound(JsonMapper.shared().readTree(claimed.output()), violation, "violation");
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

        assertEquals(ExitCode.UNKNOWN, ended.exitCode(), ended.output());
        assertTrue(verdict().path("unknown").toString().contains("nothing-there"), ended.output());
        assertSameVerdictFromTheFileAlone(ExitCode.UNKNOWN);
    }

    @Tag("verify")
    @ResourceLock(CPU)
    @Test
    void aPlantedDefectIsFound() throws IOException, InterruptedException {
        // With this defect, every read passes the last stable offset, so finding it needs no particular timing.
        Ended ended = SunderProcess.run(folder, LIMIT, "run", "defect-kafka-9807", "--defect=KAFKA-9807", SLOW_START);
        assertEquals(ExitCode.INVALID, ended.exitCode(), ended.output());
        assertFound(verdict(), "G1a", "violation");
    }

    @Tag("verify")
    @ResourceLock(CPU)
    @ParameterizedTest
    @CsvSource("quickstart")
    void theQuickstartIsValidWithEveryFaultWitnessed(String scenario) throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(folder, LIMIT, "run", scenario, SLOW_START);

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());

        assertEquals(5, verdict().path("faults").size());
        assertEveryFaultWitnessed(ended);
        assertSameVerdictFromTheFileAlone(ExitCode.VALID);
    }

    @Tag("scenarios")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "alter-partition-held, kafka, shrink-held, 1 AlterPartition request delayed 10.0 s",
        "metadata-withheld, target-broker, metadata-withheld, Fetch response",
        "fetch-released-late, kafka, fetch-held, 1 Fetch response held",
        "produce-response-lost, target-broker, response-lost, 2 Produce responses dropped",
        "commit-refused, target-broker, refused, rejected with INVALID_TXN_STATE",
    })
    void faultsOnSingleFramesLoseNothing(String scenario, String target, String fault, String witness)
            throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(folder, LIMIT, "run", scenario, SunderProcess.LIGHT, "--target", target);

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertEveryFaultWitnessed(ended);
        assertWitness(fault, witness);
        assertTrue(verdict().path("anomalies").path("duplicate").isMissingNode(), ended.output());
        assertSameVerdictFromTheFileAlone(ExitCode.VALID);
    }

    @Tag("scenarios")
    @ParameterizedTest
    @CsvSource("produce-response-lost-without-idempotence")
    void aLostResponseMakesDuplicatesThatAProducerWithoutIdempotenceMayMake(String scenario)
            throws IOException, InterruptedException {
        Ended ended =
                SunderProcess.run(folder, LIMIT, "run", scenario, SunderProcess.LIGHT, "--target", "target-broker");

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertWitness("response-lost", "2 Produce responses dropped");
        JsonNode duplicates = verdict().path("anomalies").path("duplicate");
        assertEquals("allowed", duplicates.path("class").asString(), ended.output());
        assertTrue(duplicates.path("count").asLong() > 0, ended.output());
    }

    @Tag("scenarios")
    @Test
    void transactionsOnTheBuiltInBrokerSurviveCoordinatorKills() throws IOException, InterruptedException {
        Ended ended = SunderProcess.run(
                folder, LIMIT, "run", "transactions-coordinator-killed", "--rate=120", "--target", "target-broker");

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertTrue(verdict().path("operations").path("txn").path("ok").asLong() > 50, ended.output());
    }

    private void assertWitness(String fault, String part) throws IOException {
        for (JsonNode one : verdict().path("faults")) {
            if (one.path("id").asString().equals(fault)) {
                assertTrue(one.path("witness").asString().contains(part), one::toString);
                return;
            }
        }
        throw new AssertionError("no fault " + fault + " in " + verdict());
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

    /** Writes a copy of the run's history with one field of its contract changed. */
    private String withContractField(String field, String promise) throws IOException, InterruptedException {
        Ended export = SunderProcess.run(
                folder, Duration.ofMinutes(1), "export", "latest", "--format", "jsonl", "-o", "exported.jsonl");
        assertEquals(ExitCode.VALID, export.exitCode(), export.output());
        List<String> rows = new ArrayList<>(Files.readAllLines(folder.resolve("exported.jsonl")));
        ObjectNode header = (ObjectNode) JsonMapper.shared().readTree(rows.get(0));
        ObjectNode contract = (ObjectNode) header.get("contract");
        contract.set(
                field,
                contract.get(field).isBoolean()
                        ? BooleanNode.valueOf(promise.equals("true"))
                        : StringNode.valueOf(promise));
        rows.set(0, header.toString());
        Files.write(folder.resolve("claimed.jsonl"), rows);
        return "claimed.jsonl";
    }

    private Ended check(String history) throws IOException, InterruptedException {
        return SunderProcess.run(folder, Duration.ofMinutes(1), "check", "--json", history);
    }

    private JsonNode verdict() throws IOException {
        return JsonMapper.shared().readTree(Files.readString(folder.resolve("store/latest/verdict.json")));
    }
}
