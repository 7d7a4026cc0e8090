package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs library scenarios whose effect depends on timing. They run in simulation, so a slow machine cannot change a
 * result, and they share one warm worker.
 */
class LibraryScenariosIT {
    private static final int LIGHT_RATE = 50;

    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    /** The same loss is allowed by the run's own contract, and a violation under a stricter one. */
    @Tag("integration")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "acks-1-leader-lost, LEGAL_LOSS, acks, \"all\", LOST_WRITE",
        "unclean-election, VANISHED_READ, unclean-leader-election, false, VANISHED_READ",
    })
    void findsTheLossAndJudgesItByTheContract(
            String scenario, AnomalyKind allowed, String field, String promise, AnomalyKind violation)
            throws IOException, InterruptedException {
        RunResult run = simulateValid(scenario, "kafka", LIGHT_RATE);
        assertThat(run.verdict().count(allowed, AnomalyClass.ALLOWED)).isPositive();

        Verdict stricter = HistoryCheck.check(withContractField(run.directory().history(), field, promise));
        assertThat(stricter.count(violation, AnomalyClass.VIOLATION)).isPositive();
    }

    @Tag("integration")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "alter-partition-held, kafka, shrink-held, 1 AlterPartition request delayed 10.0 s",
        "metadata-withheld, target-broker, metadata-withheld, Fetch response",
        "fetch-released-late, kafka, fetch-held, 1 Fetch response held",
        "produce-response-lost, target-broker, response-lost, 2 Produce responses dropped",
        "commit-refused, kafka, refused, rejected with INVALID_TXN_STATE",
    })
    void faultsOnSingleFramesLoseNothing(String scenario, String target, String fault, String witness)
            throws InterruptedException {
        Verdict verdict = simulateValid(scenario, target, LIGHT_RATE).verdict();

        assertThat(witnesses(verdict).get(fault)).contains(witness);
        assertThat(verdict.count(AnomalyKind.DUPLICATE)).isZero();
    }

    @Tag("integration")
    @Test
    void aLostResponseMakesDuplicatesThatAProducerWithoutIdempotenceMayMake() throws InterruptedException {
        Verdict verdict = simulateValid("produce-response-lost-without-idempotence", "target-broker", LIGHT_RATE)
                .verdict();

        assertThat(witnesses(verdict)).containsKey("response-lost");
        assertThat(verdict.count(AnomalyKind.DUPLICATE, AnomalyClass.ALLOWED)).isPositive();
    }

    @Tag("integration")
    @Test
    void transactionsSurviveCoordinatorKills() throws InterruptedException {
        Verdict verdict =
                simulateValid("transactions-coordinator-killed", "kafka", 120).verdict();

        assertThat(json(verdict).at("/operations/txn/ok").asLong()).isGreaterThan(50);
    }

    @Tag("integration")
    @Test
    void administrativeFaultsTakeEffectAndAForcedUncleanElectionMayLoseRecords() throws InterruptedException {
        Verdict verdict = simulateValid(library("admin-faults")).verdict();

        assertThat(witnesses(verdict))
                .containsKeys("moved", "throttled", "lagged", "preferred", "configured", "ordered");
        assertThat(verdict.count(AnomalyKind.VANISHED_READ, AnomalyClass.ALLOWED))
                .isPositive();
    }

    @Tag("integration")
    @Test
    void networkPartitionsOfEveryShapeTakeEffectAndLoseNothing() throws InterruptedException {
        Verdict verdict =
                simulateValid("partition-shapes", "target-broker", LIGHT_RATE).verdict();

        assertThat(witnesses(verdict))
                .containsOnlyKeys(
                        "bridged", "clients-delayed", "halved", "heartbeats", "inbound-cut", "outbound-cut", "ring");
    }

    @Tag("ci")
    @Test
    void shuffledLeadersLoseNothing() throws InterruptedException {
        Verdict verdict =
                simulateValid("leader-shuffle", "target-broker", LIGHT_RATE).verdict();

        assertThat(witnesses(verdict)).containsKey("shuffled");
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"power-loss", "disk-error", "slow-disk", "preemption", "stalled-threads"})
    void faultsThatOnlyASimulationCanInjectTakeEffectAndLoseNothing(String scenario) throws InterruptedException {
        simulateValid(scenario, "kafka", LIGHT_RATE);
    }

    @Tag("ci")
    @Test
    void aPowerFailureShowsAKnownBugOfKafka() throws InterruptedException {
        String name = "kafka-observer-crash-loop";
        Scenario scenario = library(name);

        RunResult run = simulate(scenario);

        assertThat(Baseline.kafka()
                        .classify(
                                run.violations(), scenario.name(), run.verdict().provenance()))
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(name);
        assertThat(run.verdict().unknown()).isEmpty();
    }

    /** This release keeps a static meter for each partition in which a produce request has expired. */
    @Tag("integration")
    @Test
    void anExpiredRequestLeavesNoStateForTheNextSimulation() throws InterruptedException {
        Scenario scenario = ScenarioFile.parse("expiry", """
                name: expiry
                target: kafka:3.9.0
                properties: {replica.lag.time.max.ms: 30000}
                topics: [{name: expiring, partitions: 2, replication-factor: 2, replicas: [[1, 2], [1, 3]]}]
                workload: {name: log, producers: 1, consumers: 1, rate: 20}
                time-limit: 15s
                faults:
                  - {at: 1s, stall: {from: 2, to: 1}, for: 3s}
                  - {at: 5s, stall: {from: 3, to: 1}, for: 3s}
                """);
        Path first = simulate(scenario).directory().path();
        Path second = simulate(scenario).directory().path();

        assertThat(ReplayComparison.of(first, second).differences()).isEmpty();
    }

    @Tag("integration")
    @Test
    void theMissedEpochIsInvalidAtItsFaultyStepEvenIfNoRecordIsLost() throws InterruptedException {
        String text = ScenarioLibrary.text("kafka-missed-epoch").orElseThrow();
        Scenario scenario = ScenarioFile.parse("kafka-missed-epoch", text.replaceFirst(".*id: second-leads,.*\n", ""));
        RunResult run = simulate(scenario);

        assertThat(witnesses(run.verdict())).doesNotContainKey("second-leads");
        assertThat(run.verdict().outcome()).isEqualTo(Verdict.Outcome.INVALID);
        assertThat(run.verdict().count(AnomalyKind.LOST_WRITE)).isZero();
        assertThat(run.verdict().count(AnomalyKind.VANISHED_READ)).isZero();
        assertThat(run.verdict()
                        .cause()
                        .flatMap(found -> found.example().step())
                        .flatMap(FaultyStep::mechanism))
                .contains(Mechanism.MISSED_EPOCH);
        assertThat(Baseline.kafka()
                        .classify(
                                run.violations(), scenario.name(), run.verdict().provenance()))
                .extracting(group -> group.ticket().orElse("new"))
                .containsOnly("kafka-missed-epoch");
    }

    private static Scenario library(String name) {
        return ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow());
    }

    private RunResult simulateValid(String name, String target, int rate) throws InterruptedException {
        return simulateValid(library(name)
                .document()
                .withTarget(target)
                .with("workload.rate", rate)
                .compile());
    }

    /** Asserts that the verdict is valid, and that every fault has a witness. */
    private RunResult simulateValid(Scenario scenario) throws InterruptedException {
        RunResult run = simulate(scenario);
        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
        assertThat(witnesses(run.verdict())).isNotEmpty().doesNotContainValue("");
        return run;
    }

    private RunResult simulate(Scenario scenario) throws InterruptedException {
        RunSettings settings = new RunSettings(
                scenario,
                store,
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                Runtimes.named("simulation"),
                ImageSettings.none());
        return new ScenarioRunner(settings, Console.silent(), new Interruption(), Clock.system(), new RunReporter())
                .execute(Instant.now());
    }

    private static JsonNode json(Verdict verdict) {
        return JsonMapper.shared().readTree(verdict.toJson());
    }

    /** Returns the witness of each fault, or an empty text. */
    private static Map<String, String> witnesses(Verdict verdict) {
        Map<String, String> witnesses = new HashMap<>();
        verdict.faults()
                .forEach(fault -> witnesses.put(fault.id(), fault.witness().orElse("")));
        return witnesses;
    }

    /** Writes a copy of a history with one field of its contract changed. */
    private Path withContractField(Path history, String field, String jsonValue) throws IOException {
        try (InputStream in = HistorySource.of(history).content().bytes()) {
            String[] headerAndEvents = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", 2);
            JsonNode header = JsonMapper.shared().readTree(headerAndEvents[0]);
            ((ObjectNode) header.get("contract")).set(field, JsonMapper.shared().readTree(jsonValue));
            return Files.writeString(store.resolve("stricter.jsonl"), header + "\n" + headerAndEvents[1]);
        }
    }
}
