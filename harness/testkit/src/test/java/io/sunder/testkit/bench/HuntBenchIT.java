package io.sunder.testkit.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.testkit.bench.TimedHunt.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("search")
class HuntBenchIT {
    private static final int MISSED = 0;

    @TempDir
    private Path folder;

    @Test
    void reusesSavedRunsAndCountsAMissAsTheMostExpensive() throws IOException, InterruptedException {
        saveRuns("none", MISSED, 5, MISSED);
        saveRuns("KIP-101", 90, MISSED, 30);
        saveRuns("KIP-279", MISSED, MISSED, 40);

        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(1),
                "bench",
                "hunt",
                "--defect=none,KIP-101,KIP-279",
                "--seeds=1..3",
                "--folder=.");

        assertThat(ended.output().replaceAll(" +", " ").lines().toList())
                .endsWith(
                        "none >1200 >600 >7 - 1 of 3 0",
                        "KIP-101 90 45 7 - 2 of 3 0 lost-write",
                        "KIP-279 >1200 >600 >7 - 1 of 3 0",
                        "planted defects, elapsed time: 1 of 2 (50 %) within 10 minutes, median beyond the budget",
                        "planted defects, CPU time over 2 cores: 1 of 2 (50 %) within 10 minutes, median beyond the budget");
    }

    @Test
    void skipsARunThatCannotChangeTheMedian() throws IOException, InterruptedException {
        saveRuns("empty-epoch-kept", MISSED, MISSED);

        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(1),
                "bench",
                "hunt",
                "--defect=empty-epoch-kept",
                "--seeds=1..3",
                "--folder=.");

        assertThat(ended.output().replaceAll(" +", " ").lines()).contains("empty-epoch-kept >1200 >600 >7 3 0 of 2 0");
        assertThat(folder.resolve("empty-epoch-kept-seed3-jobs2-1200s")).doesNotExist();
    }

    private void saveRuns(String defect, int... seconds) throws IOException {
        for (int seed = 1; seed <= seconds.length; seed++) {
            boolean hit = seconds[seed - 1] != MISSED;
            Duration cpu = Duration.ofSeconds(hit ? seconds[seed - 1] : 1200);
            JsonFile.write(
                    Files.createDirectory(folder.resolve(defect + "-seed" + seed + "-jobs2-1200s"))
                            .resolve("outcome.json"),
                    TimedHunt.FORMAT,
                    new Outcome(
                            hit ? List.of("lost-write") : List.of(), new SearchCost(cpu.dividedBy(2), cpu), 7, 3, 0));
        }
    }
}
