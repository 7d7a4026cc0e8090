package io.sunder.testkit.bench;

import io.sunder.harness.cli.SunderProcess;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.JsonFile;
import io.sunder.testkit.bench.HuntBench.EndedTry;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.hunt.SearchCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HuntBenchTest {
    private static final int MISSED = 0;

    @TempDir
    private Path folder;

    @Test
    void takesTheTriesThatItsFolderHasAndCountsAMissAsTheDearest() throws IOException, InterruptedException {
        tried("none", MISSED, 5, MISSED);
        tried("KIP-101", 90, MISSED, 30);
        tried("KIP-279", MISSED, MISSED, 40);

        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(1),
                "bench",
                "hunt",
                "--only=none,KIP-101,KIP-279",
                "--searches=guided",
                "--folder=.");

        assertThat(ended.output().replaceAll(" +", " ").lines().toList())
                .endsWith("none - - 1 of 3", "KIP-101 90 45 2 of 3", "KIP-279 - - 1 of 3", "of the defects - - 1 of 2");
    }

    @Test
    void leavesOutATryThatCannotChangeTheMedian() throws IOException, InterruptedException {
        tried("KIP-101", MISSED, MISSED);

        Ended ended = SunderProcess.run(
                folder, Duration.ofMinutes(1), "bench", "hunt", "--only=KIP-101", "--searches=guided", "--folder=.");

        assertThat(ended.output().replaceAll(" +", " ").lines()).contains("KIP-101 - - 0 of 2");
        assertThat(folder.resolve("KIP-101-guided-seed3-jobs2-600s")).doesNotExist();
    }

    private void tried(String defect, int... seconds) throws IOException {
        for (int seed = 1; seed <= seconds.length; seed++) {
            Duration processor = Duration.ofSeconds(seconds[seed - 1]);
            JsonFile.write(
                    Files.createDirectory(folder.resolve(defect + "-guided-seed" + seed + "-jobs2-600s"))
                            .resolve("try.json"),
                    new EndedTry(Optional.of(new SearchCost(processor.dividedBy(2), processor))
                            .filter(cost -> !processor.isZero())));
        }
    }
}
