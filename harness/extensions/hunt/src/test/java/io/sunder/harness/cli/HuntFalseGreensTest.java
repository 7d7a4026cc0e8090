package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.ShardFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hunt with missing or damaged results must not pass. */
@Tag("ci")
class HuntFalseGreensTest {
    private static final String HUNT = "hunt --target target-broker --budget 0s --folder ~h";

    @TempDir
    Path directory;

    private Invocation sunder(String line) {
        return Invocation.of(directory, line);
    }

    private void pass(String folder, String scenario, long... seeds) {
        LongStream.of(seeds)
                .forEach(seed -> new ResultFile(directory.resolve(folder)).add(Results.valid(scenario, seed)));
    }

    /** Starts the directory of a hunt that has ended with this many lines in its journal. */
    private void hunted(int lines) {
        sunder(HUNT).expect(ExitCode.UNKNOWN);
        Path hunt = directory.resolve("h");
        ShardFile.read(hunt).orElseThrow().asEnded(lines).write(hunt);
    }

    /** Adds an episode whose cluster did not recover. */
    private void stall(long episode, String error) {
        new ResultFile(directory.resolve("h")).add(Results.stalled("hunt", episode, true, error));
    }

    @Test
    void aMergedHuntNeedsEveryResultThatItHadWhenItEnded() throws IOException {
        hunted(11);
        pass("h", "hunt", LongStream.rangeClosed(1, 10).toArray());
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "unfinished: 1/1");
        assertThat(directory.resolve("m/junit.xml")).content().contains("errors=\"1\"", "completeness");

        pass("h", "hunt", 11);
        sunder("merge ~h --folder ~m").expect(ExitCode.VALID);
        Files.delete(directory.resolve("h/results.jsonl"));
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "unfinished: 1/1");
    }

    @Test
    void aFindingWhoseResultIsTruncatedDoesNotPass() throws IOException {
        hunted(2);
        pass("h", "hunt", 1);
        Files.writeString(
                directory.resolve("h/results.jsonl"), "{\"scenario\":\"hunt\",\"se", StandardOpenOption.APPEND);
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "unfinished: 1/1");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 2"})
    void aHuntNeedsAVerdictInNineTenthsOfItsEpisodes(int vacuous, int exitCode) throws IOException {
        hunted(10 + vacuous);
        for (int i = 1; i <= vacuous; i++) {
            new ResultFile(directory.resolve("h")).add(Results.inconclusive("hunt", 10 + i, Status.UNKNOWN));
        }
        pass("h", "hunt", LongStream.rangeClosed(1, 10).toArray());
        sunder("merge ~h --folder ~m").expect(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "9, 2", "10, 0"})
    void aHuntNeedsTenEpisodes(int episodes, int exitCode) {
        hunted(episodes);
        pass("h", "hunt", LongStream.rangeClosed(1, episodes).toArray());

        sunder("merge ~h --folder ~m").expect(exitCode);
    }

    @Test
    void rerunsDoNotMakeUpForEpisodesWithoutAVerdict() throws IOException {
        hunted(10);
        pass("h", "hunt", 1);
        new ResultFile(directory.resolve("h")).add(Results.inconclusive("hunt", 2, Status.UNKNOWN));
        pass("h", "hunt-rerun", LongStream.rangeClosed(1, 8).toArray());
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "1 of 2 episodes");
    }

    @Test
    void anEpisodeWithoutAVerdictCountsOnlyIfItsClusterDidNotRecover() throws IOException {
        hunted(11);
        pass("h", "hunt", LongStream.rangeClosed(1, 10).toArray());
        new ResultFile(directory.resolve("h")).add(Results.inconclusive("hunt", 11, Status.UNKNOWN));
        sunder("merge ~h --folder ~m").expect(ExitCode.VALID, "10 of 11 episodes");
        assertThat(directory.resolve("m/junit.xml")).content().contains("errors=\"0\"");

        stall(11, "OddException");
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "episode 11 found no-recovery");
    }

    @Test
    void aHuntDoesNotPassOnTheEpisodesOfEarlierCalls() throws IOException {
        hunted(1);
        pass("h", "hunt", 1);
        sunder(HUNT).expect(ExitCode.UNKNOWN, "0 of the 0 episodes of this call");
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "unfinished: 1/1");
    }

    @Test
    void textFromAFileDoesNotBecomeAWorkflowCommand() {
        hunted(3);
        List<String> texts = List.of("::error::a", "b\n  ::stop-commands::c", "d ##[error]e");
        Path hunt = directory.resolve("h");
        ShardFile file = ShardFile.read(hunt).orElseThrow();
        new ShardFile(file.shard(), file.plan(), file.hunted(), texts, file.ended()).write(hunt);
        texts.forEach(text -> stall(texts.indexOf(text) + 1L, text));

        assertThat(sunder("merge ~h --folder ~m").output().lines())
                .anyMatch(line -> line.contains("stop-commands"))
                .noneMatch(line -> line.strip().startsWith("::") || line.contains("##["));
    }
}
