package io.sunder.harness.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shrinks partitions and settings, with the strategy for real nodes. The anomaly always needs the fault. */
class ShrinkSetupTest {
    private static final String ORIGINAL = """
            name: setup
            properties: {sunder.defect: KIP-101, log.roll.hours: 1, replica.lag.time.max.ms@2: 5000}
            features: {transaction.version: 1}
            topics:
              - {name: orders, partitions: 2, config: {min.insync.replicas: 2}}
              - name: orders-copy
                partitions: 4
                replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]]
                config: {min.insync.replicas: 2, segment.ms: 200}
            workload: {name: txn, producer: {batch.size: 100}, consumer: {max.poll.interval.ms: 700}}
            faults: [{id: f1, at: 1s, pause: leader(orders-copy-2), for: 1s}]
            """;
    private static final RunSummary VALID = Results.valid("setup", 1);
    private static final RunSummary FOUND = lostWrite("the bug");

    @TempDir
    private Path directory;

    private static RunSummary lostWrite(String cause) {
        Signature signature = new Signature(AnomalyKind.LOST_WRITE, Set.of(), Optional.of(cause));
        return Results.found("setup", 1, new ViolationGroup(signature, Map.of("orders-0", 1L)));
    }

    private ShrinkResult shrink(String yaml, Function<Scenario, RunSummary> cluster) throws InterruptedException {
        Scenario original = ScenarioFile.parse("setup", yaml).inFull().compile();
        Rerun rerun = candidate -> Optional.of(candidate.faults().isEmpty() ? VALID : cluster.apply(candidate));
        TimeBudget budget = new TimeBudget(TimeBudget.UNLIMITED);
        return new Shrinker(rerun, Symptom.of(AnomalyKind.LOST_WRITE), 3, directory, budget, new ShrinkListener() {})
                .shrink(original, original, List.of());
    }

    /** Returns whether a scenario has a setting that Sunder adds, because it either lists or implies it. */
    private static boolean hasTuning(Scenario scenario, Map<String, String> listed, String name) {
        return scenario.cluster().defaults() == Defaults.SUNDER || listed.containsKey(name);
    }

    @Test
    void aFaultFollowsItsPartitionWhenTheOthersAreRemoved() throws InterruptedException {
        Scenario smallest = shrink(ORIGINAL, scenario -> FOUND).smallest().orElseThrow();

        assertThat(smallest.partitions()).containsExactly("orders-copy-0");
        assertThat(smallest.topics().get(0).replicas()).containsExactly(List.of(3, 1, 2));
        assertThat(ScenarioWriter.text(smallest)).contains("leader(orders-copy-0)");
    }

    @Test
    void oneCandidateRemovesAllSettingsButThePlantedDefect() throws InterruptedException {
        ShrinkResult shrunk = shrink(ORIGINAL, scenario -> FOUND);

        Scenario smallest = shrunk.smallest().orElseThrow();
        assertThat(smallest.cluster().defaults()).isEqualTo(Defaults.KAFKA);
        assertThat(smallest.cluster().properties()).containsOnlyKeys("sunder.defect");
        assertThat(smallest.cluster().features()).isEmpty();
        assertThat(shrunk.decisions())
                .filteredOn(decision -> decision.step().equals("settings"))
                .hasSize(1);
    }

    @Test
    void theResultListsWhatItNeedsOfItsOwnSettingsAndOfSunders() throws InterruptedException {
        Scenario smallest = shrink(ORIGINAL, scenario -> {
                    boolean shown = hasTuning(scenario, scenario.cluster().properties(), "broker.session.timeout.ms")
                            && hasTuning(scenario, scenario.workload().get(Workload.PRODUCER), "transaction.timeout.ms")
                            && scenario.topics().stream()
                                    .anyMatch(topic -> topic.config().containsKey("segment.ms"));
                    return shown ? FOUND : VALID;
                })
                .smallest()
                .orElseThrow();

        assertThat(smallest.cluster().defaults()).isEqualTo(Defaults.KAFKA);
        assertThat(smallest.cluster().properties())
                .isEqualTo(Map.of("sunder.defect", "KIP-101", "broker.session.timeout.ms", "2000"));
        assertThat(smallest.topics().get(0).config()).isEqualTo(Map.of("segment.ms", "200"));
        assertThat(smallest.workload().get(Workload.PRODUCER)).isEqualTo(Map.of("transaction.timeout.ms", "10000"));
        assertThat(smallest.workload().get(Workload.CONSUMER)).isEmpty();
    }

    @Test
    void aSettingStaysIfTheAnomalyHasAnotherCauseWithoutIt() throws InterruptedException {
        ShrinkResult shrunk = shrink(
                ORIGINAL,
                scenario ->
                        scenario.cluster().properties().containsKey("log.roll.hours") ? FOUND : lostWrite("another"));

        assertThat(shrunk.smallest().orElseThrow().cluster().properties())
                .containsOnlyKeys("sunder.defect", "log.roll.hours");
    }

    @ParameterizedTest
    @ValueSource(strings = {"contract: {acks: all}", "max-unavailable: 3s"})
    void settingsStayIfTheChecksDoNotFollowThem(String key) throws InterruptedException {
        assertThat(shrink(ORIGINAL + key, scenario -> FOUND).decisions())
                .noneMatch(decision -> decision.step().equals("settings"));
    }
}
