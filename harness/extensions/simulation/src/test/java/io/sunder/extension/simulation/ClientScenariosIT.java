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
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the library's scenarios of groups and transactional ids on Apache Kafka, in simulation. */
@Tag("features")
class ClientScenariosIT {
    private static final int MAX_SEEDS = 5;

    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto-commit", "static-members", "last-epochs", "groups-without-members"})
    void theClientsSurviveTheFailureOfTheirCoordinator(String name) throws InterruptedException {
        Verdict verdict = simulate(scenario(name)).verdict();

        assertThat(verdict.outcome()).as(verdict::toJson).isEqualTo(Verdict.Outcome.VALID);
    }

    /** The bugs are KAFKA-20310 and KAFKA-19163. They show that the scenarios reach the states that they describe. */
    @ParameterizedTest
    @CsvSource({"last-epochs, FORGOTTEN_PRODUCER_ID", "groups-without-members, LOST_COMMIT"})
    void aReleaseWithTheCoordinatorBugIsInvalid(String name, AnomalyKind kind) throws InterruptedException {
        Scenario scenario = scenario(name).document().withTarget("kafka:4.0.0").compile();
        List<AnomalyKind> found = new ArrayList<>();

        // Not every schedule shows the bug, and a new version of a library can change the schedule of a seed.
        for (long seed = 1; seed <= MAX_SEEDS && !found.contains(kind); seed++) {
            simulate(scenario.document().with("seed", seed).compile()).verdict().violations().stream()
                    .map(Findings::kind)
                    .forEach(found::add);
        }

        assertThat(found).contains(kind);
    }

    private static Scenario scenario(String name) {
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
