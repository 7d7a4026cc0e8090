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
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates the library scenarios of log directories and log recovery on Apache Kafka. */
@Tag("features")
class LogDirectoriesIT {
    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "log-dir-failure, reported it as offline; it was replaced",
        "log-dir-moves, moves between log directories",
        "torn-files, its files were damaged",
    })
    void theFaultsTakeEffectAndLoseNothing(String name, String witness) throws InterruptedException {
        Verdict verdict = simulate(name).verdict();

        assertThat(verdict.outcome()).as(verdict::toJson).isEqualTo(Verdict.Outcome.VALID);
        assertThat(verdict.faults())
                .anyMatch(fault -> fault.witness().orElse("").contains(witness));
    }

    private RunResult simulate(String name) throws InterruptedException {
        Scenario scenario = ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow())
                .document()
                .with("seed", 1)
                .compile();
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
