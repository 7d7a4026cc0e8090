package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.decision.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hunt finds a planted defect without its scenario, saves the evidence, resumes, and can be merged. */
@Tag("search")
class HuntIT {
    @TempDir
    private Path folder;

    @Test
    void findsAPlantedDefectAndRemembersItWhenResumed() throws IOException, InterruptedException {
        Ended first = hunt("8m");
        assertEquals(ExitCode.INVALID, first.exitCode(), first.output());
        assertThat(first.output()).containsPattern("[1-9]\\d+ of \\d+ branches");
        assertThat(folder.resolve("night/summary.html")).content().contains("Z/report.html");
        assertThat(folder.resolve("night/coverage/io.sunder.broker.replica/LocalPartition.java.html"))
                .exists();
        List<RunSummary> episodes = new ResultFile(folder.resolve("night")).latest();
        assertThat(episodes)
                .anyMatch(result -> result.result() == Result.FAILED)
                .allMatch(result -> result.key().seed() % 3 == 2);

        Ended merged = SunderProcess.run(folder, Duration.ofMinutes(2), "merge", "night", "--folder=all");
        assertEquals(ExitCode.INVALID, merged.exitCode(), merged.output());
        assertThat(merged.output())
                .contains("unfinished: 1/3, 3/3", " in all/runs/hunt/")
                .containsPattern("[1-9]\\d+ of \\d+ branches");
        assertThat(folder.resolve("all/summary.html")).content().contains("Z/report.html");

        Ended again = hunt("0s");
        assertEquals(ExitCode.INVALID, again.exitCode(), again.output());
        assertThat(new ResultFile(folder.resolve("night")).latest()).hasSameSizeAs(episodes);
    }

    private Ended hunt(String budget) throws IOException, InterruptedException {
        return SunderProcess.run(
                folder,
                Duration.ofMinutes(11),
                "hunt",
                "--defect=KAFKA-9835",
                "--defect=RP-3039",
                "--defect=RP-3003",
                "--first",
                "--shard=2/3",
                "--jobs=1",
                "--budget=" + budget,
                "--folder=night");
    }
}
