package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts clusters of Apache Kafka in simulation, and checks how a failed start is reported. */
@Tag("features")
class SimulatedStartIT {
    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    /** The nodes share the static exit procedure, with which the storage tool of this release ends. */
    @Test
    void manyNodesOfAnOlderReleaseFormatTheirDisksAtOnce() throws InterruptedException {
        RunResult run = simulate(scenario("target: 'kafka:3.7.0', brokers: 6, seed: 21, "
                + "properties: {remote.log.storage.system.enable: true}, "
                + "unchecked-settings: [remote.log.storage.system.enable]"));

        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.VALID);
    }

    /** With another prefix, the remote storage dereferences a setting that it does not get. */
    @Test
    void aProgrammingErrorDuringTheStartIsANodeExit() throws InterruptedException {
        RunResult run = simulate(scenario("properties: {remote.log.storage.system.enable: true, "
                + "remote.log.storage.manager.impl.prefix: other.}"));

        assertThat(run.verdict().outcome()).as(run.verdict()::toJson).isEqualTo(Verdict.Outcome.INVALID);
        assertThat(run.verdict().count(AnomalyKind.NODE_EXIT, AnomalyKind.AnomalyClass.VIOLATION))
                .isOne();
        assertThat(run.verdict().toJson()).contains("NullPointerException");
    }

    @Test
    void aRefusedSettingIsAnErrorWithKafkasMessage() {
        assertThatThrownBy(() -> simulate(scenario("properties: {replica.selector.class: no.such.Selector}")))
                .hasMessageContainingAll("ClassNotFoundException", "no.such.Selector");
    }

    private static Scenario scenario(String fields) {
        return ScenarioFile.parse("start", "{name: start, time-limit: 2s, " + fields + "}");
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
