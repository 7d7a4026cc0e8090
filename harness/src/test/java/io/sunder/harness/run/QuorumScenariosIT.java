package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.QuorumEvent.MetadataWrite;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the library's scenarios of the controller quorum on Apache Kafka, in simulation. */
@Tag("features")
class QuorumScenariosIT {
    private static final int MAX_SEEDS = 4;

    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"voter-changes", "combined-nodes"})
    void theMetadataSurvivesAChangeOfTheActiveController(String name) throws InterruptedException {
        ScenarioRun.Result run = simulate(name, 1);

        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
        assertThat(HistoryIndex.of(run.directory().history()).cluster().quorum().values().stream()
                        .flatMap(event -> event instanceof MetadataWrite write ? Stream.of(write) : Stream.empty())
                        .filter(write ->
                                write.type() == EventType.OK && !write.deleted().isEmpty())
                        .map(MetadataWrite::controller)
                        .distinct())
                .hasSizeGreaterThan(1);
    }

    @Test
    void aControllerThatMissesTwoVotersLosesAcknowledgedMetadata() throws InterruptedException {
        ScenarioRun.Result run = simulate("kafka-stale-voters", 1);
        for (int seed = 2; seed <= MAX_SEEDS && run.verdict().count(AnomalyKind.LOST_METADATA) == 0; seed++) {
            run = simulate("kafka-stale-voters", seed);
        }

        assertThat(run.verdict().count(AnomalyKind.LOST_METADATA)).isPositive();
        assertThat(Baseline.kafka()
                        .classify(
                                run.violations(),
                                "kafka-stale-voters",
                                run.verdict().provenance()))
                .filteredOn(group -> group.signature().anomaly().concernsNode())
                .extracting(group -> group.ticket().orElse("new"))
                .containsOnly("kafka-voters-lost");
    }

    @Test
    void aLeaderWhoseRemovalTimesOutKeepsLeading() throws InterruptedException {
        String name = "kafka-removed-leader";
        ScenarioRun.Result run = simulate(name, 1);

        assertThat(Baseline.kafka()
                        .classify(run.violations(), name, run.verdict().provenance()))
                .extracting(group -> group.ticket().orElse("new"))
                .containsOnly(name);
    }

    private ScenarioRun.Result simulate(String name, long seed) throws InterruptedException {
        Scenario scenario = ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow())
                .withSeed(seed);
        RunSettings settings = new RunSettings(
                scenario,
                ScenarioWriter.text(scenario),
                store,
                new LinkEngine.Auto(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                new RunSettings.Containers(RunSettings.RuntimeKind.SIMULATION, ImageSettings.none()));
        return new ScenarioRun(settings, OngoingRuns.silent(), new Interruption(), Clock.system())
                .execute(Instant.now());
    }
}
