package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private Invocation sunder(String line) {
        return Invocation.of(directory, line);
    }

    private void pass(String folder, String scenario, long... seeds) {
        LongStream.of(seeds)
                .forEach(seed -> new ResultFile(directory.resolve(folder)).add(Results.valid(scenario, seed)));
    }

    private void hunted(int episodes, int vacuous, String findings) throws IOException {
        sunder(HUNT).expect(ExitCode.UNKNOWN);
        write("h/hunt.json", """
                {"episodes":%d,"seconds":60,"lastNewSeconds":1,"vacuous":%d,"findings":{%s},"untested":[]}
                """.formatted(episodes, vacuous, findings));
    }

    @Test
    void aMergedHuntNeedsEveryResultThatItsStateCounts() throws IOException {
        hunted(3, 0, "");
        pass("h", "hunt", 1, 2);
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "counts 3 results, but results.jsonl has 2");
        assertThat(directory.resolve("m/junit.xml")).content().contains("errors=\"1\"", "completeness");

        pass("h", "hunt", 3);
        sunder("merge ~h --folder ~m").expect(ExitCode.VALID);
        Files.delete(directory.resolve("h/hunt.json"));
        sunder("merge ~h --folder ~m").expect(ExitCode.HARNESS, "hunt.json is missing");
    }

    @Test
    void aFindingWhoseResultIsTruncatedDoesNotPass() throws IOException {
        hunted(2, 0, "\"duplicate\":[2]");
        pass("h", "hunt", 1);
        Files.writeString(
                directory.resolve("h/results.jsonl"), "{\"scenario\":\"hunt\",\"se", StandardOpenOption.APPEND);
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "episode 2 found duplicate, but its result is missing");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 2"})
    void aHuntNeedsAVerdictInNineTenthsOfItsEpisodes(int vacuous, int exitCode) throws IOException {
        hunted(9 + vacuous, vacuous, "");
        pass("h", "hunt", LongStream.rangeClosed(1, 9).toArray());
        sunder("merge ~h --folder ~m").expect(exitCode);
    }

    @Test
    void anEpisodeWithoutAVerdictCountsOnlyIfItsClusterDidNotRecover() throws IOException {
        hunted(10, 0, "");
        pass("h", "hunt", LongStream.rangeClosed(1, 9).toArray());
        new ResultFile(directory.resolve("h")).add(Results.inconclusive("hunt", 10, Status.UNKNOWN));
        sunder("merge ~h --folder ~m").expect(ExitCode.VALID, "9 of 10 episodes");
        assertThat(directory.resolve("m/junit.xml")).content().contains("errors=\"0\"");

        hunted(10, 0, "\"no-recovery\":[10]");
        sunder("merge ~h --folder ~m").expect(ExitCode.UNKNOWN, "episode 10 found no-recovery");
    }

    @Test
    void aHuntDoesNotPassOnTheEpisodesOfEarlierCalls() throws IOException {
        hunted(1, 0, "");
        pass("h", "hunt", 1);
        sunder(HUNT).expect(ExitCode.UNKNOWN, "0 of the 0 episodes of this call");
    }

    @Test
    void textFromAFileDoesNotBecomeAWorkflowCommand() throws IOException {
        hunted(1, 0, "\"::error::a\":[1], \"b\\n  ::stop-commands::c\":[1], \"d ##[error]e\":[1]");
        pass("h", "hunt", 1);
        assertThat(sunder("merge ~h --folder ~m").output().lines())
                .anyMatch(line -> line.contains("stop-commands"))
                .noneMatch(line -> line.strip().startsWith("::") || line.contains("##["));
    }
}
