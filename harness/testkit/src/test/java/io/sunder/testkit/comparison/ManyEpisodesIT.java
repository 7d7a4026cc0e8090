package io.sunder.testkit.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.scenario.Scenario;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.testkit.comparison.ComparedEpisodes.Compared;
import io.sunder.testkit.mutant.Mutant;
import io.sunder.testkit.oracle.Truth.Mechanism;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the checker with the oracle on {@code sunder.oracle.episodes} generated episodes, from the seed {@code
 * sunder.oracle.seed} on, and on one run of each mutant for every 250 of them. The table, and the runs with a
 * disagreement or an undecided ruling, stay in {@code target/oracle}.
 */
@Tag("oracle")
class ManyEpisodesIT {
    private static final int EPISODES = Integer.getInteger("sunder.oracle.episodes", 1_000);
    private static final long FIRST_SEED = Long.getLong("sunder.oracle.seed", 500_000);
    private static final int EPISODES_PER_MUTANT_RUN = 250;
    private static final int WORKERS = 2;
    private static final Path STORE = Path.of("target", "oracle").toAbsolutePath();

    private final ComparedEpisodes episodes = new ComparedEpisodes(STORE);
    private final ComparisonTable table = new ComparisonTable();

    @Test
    void noRulingContradictsTheOracle() throws Exception {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        FileUtils.deleteDirectory(STORE.toFile());
        ExecutorService workers = Executors.newFixedThreadPool(WORKERS);
        List<Future<Void>> results;
        try {
            results =
                    workers.invokeAll(scenarios().stream().map(this::comparison).toList());
        } finally {
            workers.shutdownNow();
        }
        System.out.println(table);
        Files.writeString(STORE.resolve("table.txt"), table + "\n");
        for (Future<Void> result : results) {
            result.get();
        }
        assertThat(table.disagreements()).isEmpty();
        assertThat(table.undecidedPercent()).as("percent undecided").isLessThan(5);
        for (Mechanism cause : EnumSet.complementOf(EnumSet.of(Mechanism.FORBIDDEN))) {
            assertThat(table.episodesWithRemovalBy(cause)).as(cause.label()).isGreaterThanOrEqualTo(EPISODES / 20);
        }
        assertThat(table.episodesWithRemovalBy(Mechanism.FORBIDDEN))
                .as("forbidden")
                .isGreaterThanOrEqualTo(EPISODES / EPISODES_PER_MUTANT_RUN);
    }

    private static List<Scenario> scenarios() {
        List<Scenario> scenarios = new ArrayList<>();
        for (int i = 0; i < EPISODES; i++) {
            scenarios.add(ComparedEpisodes.generated(FIRST_SEED + i));
        }
        for (int i = 0; i < EPISODES / EPISODES_PER_MUTANT_RUN; i++) {
            for (Mutant mutant : Mutant.TUNING) {
                scenarios.add(ComparedEpisodes.mutated(mutant).withSeed(FIRST_SEED + i));
            }
        }
        return scenarios;
    }

    private Callable<Void> comparison(Scenario scenario) {
        return () -> {
            Compared run = episodes.compare(scenario);
            table.add(run);
            if (run.disagreements().isEmpty() && !run.comparison().isUndecided()) {
                FileUtils.deleteDirectory(run.directory().path().toFile());
            }
            return null;
        };
    }
}
