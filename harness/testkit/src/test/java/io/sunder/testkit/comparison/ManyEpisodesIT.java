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
import java.time.LocalDate;
import java.time.ZoneOffset;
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
 * disagreement or an undecided ruling, stay in {@code target/oracle}. A quarter as many episodes take their seeds from
 * {@code sunder.oracle.date}, by default today.
 */
@Tag("oracle")
class ManyEpisodesIT {
    private static final int EPISODES = Integer.getInteger("sunder.oracle.episodes", 1_000);
    private static final long FIRST_SEED = Long.getLong("sunder.oracle.seed", 500_000);
    private static final int NEW_EPISODES = EPISODES / 4;
    private static final long SEEDS_PER_DATE = 100_000;
    private static final int EPISODES_PER_MUTANT_RUN = 250;
    private static final int WORKERS = 2;
    private static final Path STORE = Path.of("target", "oracle").toAbsolutePath();

    private final ComparisonTable table = new ComparisonTable();

    @Test
    void noRulingContradictsTheOracle() throws Exception {
        compare("fixed", FIRST_SEED, EPISODES);
        assertThat(table.disagreements()).isEmpty();
        assertThat(table.comparedCauses()).as("compared causes").isGreaterThan(EPISODES);
        assertThat(table.undecidedPercent()).as("percent undecided").isLessThan(5);
        for (Mechanism cause : EnumSet.complementOf(EnumSet.of(Mechanism.FORBIDDEN))) {
            assertThat(table.episodesWithRemovalBy(cause)).as(cause.label()).isGreaterThanOrEqualTo(EPISODES / 20);
        }
        assertThat(table.episodesWithRemovalBy(Mechanism.FORBIDDEN))
                .as("forbidden")
                .isGreaterThanOrEqualTo(EPISODES / EPISODES_PER_MUTANT_RUN);
    }

    /** No rule was corrected with the help of these seeds, so a few other disagreements are expected. */
    @Test
    void theSeedsOfTheDateShowNoFalsePass() throws Exception {
        LocalDate date = LocalDate.parse(System.getProperty(
                "sunder.oracle.date", LocalDate.now(ZoneOffset.UTC).toString()));
        compare(date.toString(), date.toEpochDay() * SEEDS_PER_DATE, NEW_EPISODES);
        assertThat(table.falsePasses()).isEmpty();
    }

    private void compare(String name, long firstSeed, int count) throws Exception {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        String seeds = "seeds (" + name + "): " + firstSeed + " to " + (firstSeed + count - 1);
        System.out.println(seeds);
        Path store = STORE.resolve(name);
        ComparedEpisodes episodes = new ComparedEpisodes(store);
        FileUtils.deleteDirectory(store.toFile());
        Files.createDirectories(store);
        ExecutorService workers = Executors.newFixedThreadPool(WORKERS);
        List<Future<Void>> results;
        try {
            results = workers.invokeAll(scenarios(firstSeed, count).stream()
                    .map(scenario -> comparison(episodes, scenario))
                    .toList());
        } finally {
            workers.shutdownNow();
        }
        System.out.println(table);
        Files.writeString(store.resolve("table.txt"), seeds + "\n" + table + "\n");
        for (Future<Void> result : results) {
            result.get();
        }
    }

    private static List<Scenario> scenarios(long firstSeed, int count) {
        List<Scenario> scenarios = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            scenarios.add(ComparedEpisodes.generated(firstSeed + i));
        }
        for (int i = 0; i < count / EPISODES_PER_MUTANT_RUN; i++) {
            for (Mutant mutant : Mutant.TUNING) {
                scenarios.add(ComparedEpisodes.mutated(mutant)
                        .document()
                        .with("seed", firstSeed + i)
                        .compile());
            }
        }
        return scenarios;
    }

    private Callable<Void> comparison(ComparedEpisodes episodes, Scenario scenario) {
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
