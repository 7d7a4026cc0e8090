package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the library's scenarios of groups and transactional ids on Apache Kafka, in simulation. */
@Tag("features")
class ClientScenariosIT {
    private static final int MAX_SEEDS = 4;

    @TempDir
    private Path store;

    @BeforeEach
    void requireTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto-commit", "static-members", "last-epochs", "groups-without-members"})
    void theClientsSurviveTheFailureOfTheirCoordinator(String name) throws InterruptedException {
        Verdict verdict = simulate(name, 1).verdict();

        assertThat(verdict.outcome()).as(verdict::toJson).isEqualTo(Verdict.Outcome.VALID);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka-20734-offsets, NO_PROGRESS, KAFKA-20734",
        "kafka-uncommitted-outcome, TORN_TXN, kafka-uncommitted-outcome",
        "kafka-commit-within-poll, GROUP_SKIP, kafka-commit-within-poll",
        "kafka-delayed-commit, LOST_COMMIT, kafka-delayed-commit"
    })
    void theBaselineRecognizesAKnownBug(String name, AnomalyKind anomaly, String ticket) throws InterruptedException {
        ScenarioRun.Result run = simulate(name, 1);
        for (int seed = 2; seed <= MAX_SEEDS && run.verdict().count(anomaly) == 0; seed++) {
            run = simulate(name, seed);
        }

        assertThat(run.verdict().count(anomaly)).isPositive();
        assertThat(Baseline.kafka()
                        .classify(run.violations(), name, run.verdict().provenance()))
                .isNotEmpty()
                .allMatch(group -> group.ticket().equals(Optional.of(ticket)));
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
