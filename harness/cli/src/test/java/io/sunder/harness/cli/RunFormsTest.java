package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.ShardFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code sunder run} chooses its form. A budget of zero keeps a campaign from starting a cluster. */
@ResourceLock(Resources.SYSTEM_OUT)
class RunFormsTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenarios() throws IOException {
        Files.createDirectories(directory.resolve("all/more"));
        Files.createDirectories(directory.resolve("empty/below"));
        Files.writeString(directory.resolve("all/a.yaml"), "name: a\nseed: 5");
        Files.writeString(directory.resolve("all/more/b.yml"), "name: b");
        Files.writeString(directory.resolve("again.yaml"), "name: a");
    }

    private Invocation run(String arguments) {
        return Invocation.of(directory, "run " + arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~all                           | a seed 5, b seed 1
            ~all/more                      | b seed 1
            ~all/a.yaml quickstart         | a seed 5, quickstart seed 1
            ~all --seed 9                  | a seed 9, b seed 9
            ~all/a.yaml --seeds 2..3       | a seed 2, a seed 3
            """)
    void plansEachScenarioWithItsSeeds(String arguments, String runs) {
        run(arguments + " --budget 0s --folder ~c").expect(ExitCode.UNKNOWN);

        assertThat(ShardFile.read(directory.resolve("c")).orElseThrow().plan().entries())
                .extracting(Object::toString)
                .containsExactly(runs.split(", ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--jobs 2",
                "--budget 1m",
                "--folder ~c",
                "--shard 1/2",
                "--fresh",
                "--keep-all",
                "--keep-nodes 1",
                "--reference kafka",
                "--compare ~c"
            })
    void aSingleRunRefusesTheOptionsOfACampaign(String option) {
        run("quickstart --dry-run " + option)
                .expect(ExitCode.USAGE, option.split(" ", -1)[0] + " is only for a campaign");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--keep-data", "--print", "--watch", "--log-level debug", "--debugger 5005"})
    void aCampaignRefusesTheOptionsOfASingleRun(String option) {
        run("~all --budget 0s --folder ~c " + option)
                .expect(ExitCode.USAGE, option.split(" ", -1)[0] + " is only for a single run");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --seeds 1..3                   | --seeds needs a scenario
            ~empty                         | no scenario file
            ~all ~empty                    | no scenario file
            ~all ~again.yaml               | a second scenario with the name 'a'
            ~all ~missing.yaml             | no such file
            ~all --seed 1 --seeds 2        | --seed cannot be combined with --seeds
            ~all --store ~s                | --store cannot be combined with --folder
            ~all --jobs 0                  | --jobs must be at least 1
            ~all --brokers 0               | --brokers
            """)
    void aDryRunRefusesWhatACampaignRefuses(String arguments, String reason) {
        run(arguments + " --budget 0s --folder ~c").expect(ExitCode.USAGE, reason);
        run(arguments + " --budget 0s --folder ~c --dry-run").expect(ExitCode.USAGE, reason);
    }

    @Test
    void anEmptyArgumentIsNotTheWorkingDirectory() {
        run(" --dry-run").expect(ExitCode.USAGE, "the name of a scenario is empty");
    }

    @Test
    void aDryRunChecksEveryFileAndWritesNothing() {
        run("~all quickstart --folder ~c --dry-run")
                .expect(ExitCode.VALID, "a.yaml: ok", "b.yml: ok", "quickstart: ok");
        assertThat(directory.resolve("c")).doesNotExist();
    }

    @Test
    void aRepeatedCampaignReusesResultsOnlyFromItsFolderAndOnlyForUnchangedScenarios() throws IOException {
        run("~all --budget 0s --store ~store").expect(ExitCode.UNKNOWN, "--folder");
        Path first = campaigns().get(0);
        new ResultFile(first).add(Results.valid("a", 5));
        new ResultFile(first).add(Results.valid("b", 1));

        run("~all --budget 0s --store ~store").expect(ExitCode.UNKNOWN, "2 of 2 runs not done");
        assertThat(campaigns()).hasSize(2);
        run("~all --budget 0s --folder " + first).expect(ExitCode.VALID, "2 of them already done");
        Files.writeString(directory.resolve("all/more/b.yml"), "name: b\nfaults: [{at: 1s, kill: 1, for: 1s}]");
        run("~all --budget 0s --folder " + first).expect(ExitCode.USAGE, "--fresh");
    }

    private List<Path> campaigns() throws IOException {
        try (Stream<Path> entries = Files.list(directory.resolve("store"))) {
            return entries.toList();
        }
    }
}
