package io.sunder.testkit.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.trial.JsonFile;
import io.sunder.testkit.bench.HuntBench.SavedSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("search")
class HuntBenchIT {
    private static final int MISSED = 0;

    @TempDir
    private Path folder;

    @Test
    void reusesSavedTrialsAndCountsAMissAsTheMostExpensive() throws IOException, InterruptedException {
        saveTrials("none", MISSED, 5, MISSED);
        saveTrials("KIP-101", 90, MISSED, 30);
        saveTrials("KIP-279", MISSED, MISSED, 40);

        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(1),
                "bench",
                "hunt",
                "--defect=none,KIP-101,KIP-279",
                "--searches=guided",
                "--folder=.");

        assertThat(ended.output().replaceAll(" +", " ").lines().toList())
                .endsWith("none - - 1 of 3", "KIP-101 90 45 2 of 3", "KIP-279 - - 1 of 3", "of the defects - - 1 of 2");
    }

    @Test
    void skipsATrialThatCannotChangeTheMedian() throws IOException, InterruptedException {
        saveTrials("KIP-101", MISSED, MISSED);

        Ended ended = SunderProcess.run(
                folder, Duration.ofMinutes(1), "bench", "hunt", "--defect=KIP-101", "--searches=guided", "--folder=.");

        assertThat(ended.output().replaceAll(" +", " ").lines()).contains("KIP-101 - - 0 of 2");
        assertThat(folder.resolve("KIP-101-guided-seed3-jobs2-600s")).doesNotExist();
    }

    private void saveTrials(String defect, int... seconds) throws IOException {
        for (int seed = 1; seed <= seconds.length; seed++) {
            Duration cpu = Duration.ofSeconds(seconds[seed - 1]);
            JsonFile.write(
                    Files.createDirectory(folder.resolve(defect + "-guided-seed" + seed + "-jobs2-600s"))
                            .resolve("trial.json"),
                    new SavedSearch(
                            Optional.of(new SearchCost(cpu.dividedBy(2), cpu)).filter(cost -> !cpu.isZero())));
        }
    }
}
