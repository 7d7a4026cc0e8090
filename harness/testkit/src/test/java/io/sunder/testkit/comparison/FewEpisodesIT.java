package io.sunder.testkit.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.testkit.comparison.ComparedEpisodes.Compared;
import io.sunder.testkit.comparison.LossyEpisode.Theme;
import io.sunder.testkit.mutant.Mutant;
import io.sunder.testkit.oracle.Truth.Mechanism;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The small version of {@link ManyEpisodesIT}, and the evidence that the comparison can fail. */
@Tag("integration")
class FewEpisodesIT {
    private static final String UNCLEAN_ELECTION = """
            name: unclean
            require: contract
            topics: [{name: orders, replicas: [[1, 2, 3]], config: {unclean.leader.election.enable: true}}]
            properties: {broker.session.timeout.ms: 700, broker.heartbeat.interval.ms: 100, replica.lag.time.max.ms: 600}
            workload: {name: log, producers: 1, consumers: 1, rate: 30}
            time-limit: 4s
            min-acknowledged: 1
            faults:
              - {at: 300ms, cut: {from: [2, 3], to: 1}, for: 2s}
              - {at: 1800ms, kill: 1, restart-after: 1500ms}
            """;

    private final ComparedEpisodes episodes;
    private final ComparisonTable table = new ComparisonTable();

    FewEpisodesIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path store) {
        episodes = new ComparedEpisodes(store);
    }

    @BeforeAll
    static void needsTheSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    @Test
    void theCheckerAgreesWithTheOracleOnAnEpisodeOfEachTheme() {
        for (int seed = 0; seed < Theme.values().length; seed++) {
            table.add(episodes.compare(ComparedEpisodes.generated(seed)));
        }
        System.out.println(table);

        assertThat(table.disagreements()).isEmpty();
        assertThat(table.comparedCauses()).isPositive();
        assertThat(Mechanism.values())
                .filteredOn(cause -> table.episodesWithRemovalBy(cause) > 0)
                .hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void aRuleThatForbidsALegalLossDisagreesWithTheOracle() throws ReflectiveOperationException {
        Compared run = episodes.compare(ScenarioFile.parse("unclean.yaml", UNCLEAN_ELECTION));

        assertThat(run.disagreements()).isEmpty();
        assertThat(BrokenChecker.ignoringUncleanElections()
                        .disagreements(run.directory().path()))
                .anyMatch(line -> line.startsWith("record: checker violation, truth unclean election"))
                .anyMatch(line -> line.startsWith("rewind: checker violation, truth unclean election"));
    }

    @Test
    void aRuleThatExcusesTheLossOfAMutantDisagreesWithTheOracle() throws ReflectiveOperationException {
        Compared run = episodes.compare(
                ComparedEpisodes.mutated(Mutant.named("commit-below-min-isr").orElseThrow()));

        assertThat(run.disagreements()).isEmpty();
        assertThat(BrokenChecker.excusingEverything()
                        .disagreements(run.directory().path()))
                .anyMatch(line -> line.startsWith("record: checker allowed, truth forbidden"));
    }

    @Test
    void theProbeChangesNeitherTheStepsNorTheHistory() throws IOException {
        Scenario scenario = ScenarioFile.parse("unclean.yaml", UNCLEAN_ELECTION);

        assertThat(SimulationRecord.read(episodes.compare(scenario).directory().path())
                        .orElseThrow())
                .isEqualTo(SimulationRecord.read(
                                episodes.simulateUnobserved(scenario).path())
                        .orElseThrow());
    }
}
