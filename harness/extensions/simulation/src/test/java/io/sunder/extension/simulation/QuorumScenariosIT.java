package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.QuorumEvent.MetadataWrite;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.time.Clock;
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

    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"voter-changes", "combined-nodes"})
    void theMetadataSurvivesAChangeOfTheActiveController(String name) throws InterruptedException {
        RunResult run = simulate(library(name));

        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
        assertThat(HistoryIndex.of(run.directory().history()).cluster().quorum().values().stream()
                        .flatMap(event -> event instanceof MetadataWrite write ? Stream.of(write) : Stream.empty())
                        .filter(write ->
                                write.type() == EventType.OK && !write.deleted().isEmpty())
                        .map(MetadataWrite::controller)
                        .distinct())
                .hasSizeGreaterThan(1);
    }

    /** The upgrade has a witness only if every node has logged the new version. */
    @Test
    void aStaticQuorumOfTheOldestSupportedVersionCanBeUpgraded() throws InterruptedException {
        RunResult run = simulate(
                library("rolling-upgrade").document().withTarget("kafka:3.3.2").compile());

        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
    }

    private static Scenario library(String name) {
        return ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow());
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
}
