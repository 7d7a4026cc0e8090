package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.ShardFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real commands create the shards with a budget of zero. The tests then add results to them. */
class MergeCommandTest {
    private static final String RUN = "runs/quickstart/20261202T054000.000Z";

    @TempDir
    Path folder;

    private int sunder(String line) {
        return Main.execute(Stream.of(line.split(" "))
                .map(word -> word.replace("~", folder + "/"))
                .toArray(String[]::new));
    }

    private void start(String name, String options) {
        assertEquals(ExitCode.UNKNOWN, campaign(name, options));
    }

    private int campaign(String name, String options) {
        String seeds = options.contains("--seeds") ? " " : " --seeds 1..3 ";
        return sunder("run quickstart --budget 0s --folder ~" + name + seeds + options);
    }

    private void addResult(String name, String scenario, long seed, Status status) throws IOException {
        if (status != Status.VALID) {
            Files.writeString(
                    Files.createDirectories(folder.resolve(name).resolve(RUN)).resolve("report.html"), "of " + seed);
        }
        new ResultFile(folder.resolve(name))
                .add(Results.of(scenario, seed, status, Map.of())
                        .movedTo(status == Status.VALID ? "" : "/another/machine/" + RUN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0/3", "4/3", "1/0", "3", "a/b", "1/99999999999", "2/2 --seeds 1"})
    void anInvalidShardIsRefused(String shard) {
        assertEquals(ExitCode.USAGE, campaign("a", "--shard " + shard));
    }

    @Test
    void passesOnlyWithEveryCaseOfEveryShard() throws IOException {
        start("a", "--shard 1/2");
        addResult("a", "quickstart", 1, Status.VALID);
        addResult("a", "quickstart", 3, Status.VALID);
        assertEquals(ExitCode.VALID, campaign("a", "--shard 1/2"));
        assertEquals(ExitCode.UNKNOWN, sunder("merge ~a --folder ~all"));
        start("b", "--shard 2/2");
        assertEquals(ExitCode.UNKNOWN, sunder("merge ~a ~b --folder ~all"));
        assertThat(folder.resolve("all/summary.html")).content().contains("2 of 3 runs done", "unfinished: 2/2");
        addResult("b", "quickstart", 2, Status.VALID);
        assertEquals(ExitCode.VALID, sunder("merge ~b ~a --folder ~all --compare ~all"));
        assertThat(folder.resolve("all/summary.html"))
                .content()
                .contains("3 of 3 runs done", "Compared with", "0 of 3");
    }

    @Test
    void whatAnyShardCouldNotTestKeepsTheMergeFromPassing() throws IOException {
        start("a", "--shard 1/2 --seeds 1..2");
        start("b", "--shard 2/2 --seeds 1..2");
        addResult("a", "quickstart", 1, Status.VALID);
        addResult("b", "quickstart", 2, Status.VALID);
        ShardFile last = ShardFile.read(folder.resolve("b")).orElseThrow();
        var plan = last.plan().withSkipped(List.of("not tested: tiered storage"));
        new ShardFile(last.shard(), plan, last.hunted(), last.untested(), last.ended()).write(folder.resolve("b"));

        assertEquals(ExitCode.UNKNOWN, sunder("merge ~a ~b --folder ~all"));
        assertThat(folder.resolve("all/summary.html")).content().contains("tiered storage");
    }

    /** The template for Kubernetes deletes that file before each attempt. */
    @Test
    void aShardWithoutItsFileIsMergedOnlyAfterItHasResumed() throws IOException {
        start("a", "--shard 1/1 --seeds 1");
        addResult("a", "quickstart", 1, Status.VALID);
        Files.delete(folder.resolve("a/shard.json"));

        assertEquals(ExitCode.USAGE, campaign("a", "--shard 1/1 --seeds 1 --rate 7"));
        assertEquals(ExitCode.USAGE, sunder("merge ~a --folder ~all"));
        assertEquals(ExitCode.VALID, campaign("a", "--shard 1/1 --seeds 1"));
        assertEquals(ExitCode.VALID, sunder("merge ~a --folder ~all"));
    }

    @Test
    void failedRunsAreCopiedEvenIfTheyHaveTheSameName() throws IOException {
        start("a", "--shard 1/2");
        start("b", "--shard 2/2");
        addResult("a", "quickstart", 1, Status.INVALID);
        addResult("b", "quickstart", 2, Status.INVALID);
        assertEquals(ExitCode.INVALID, sunder("merge ~a ~b --folder ~all"));
        assertThat(new ResultFile(folder.resolve("all")).latest()).hasSize(2).allSatisfy(result -> {
            Path page = Path.of(result.runPath(), "report.html");
            assertThat(page).hasContent("of " + result.key().seed());
            assertThat(folder.resolve("all/summary.html"))
                    .content()
                    .contains("\"" + folder.resolve("all").relativize(page));
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--shard 1/2",
                "--shard 2/3",
                "--shard 2/2 --seeds 4..6",
                "--shard 2/2 --target kafka:4.3.1",
                "--shard 2/2 --client java:3.9.1",
                "--shard 2/2 vacuous"
            })
    void shardsOfOtherWorkAreRefused(String options) {
        start("a", "--shard 1/2");
        start("b", options);
        assertEquals(ExitCode.USAGE, sunder("merge ~a ~b --folder ~all"));
        assertThat(folder.resolve("all")).doesNotExist();
    }

    @Test
    void noCommandOverwritesTheResultsOfAnother() throws IOException {
        start("a", "--shard 1/2");
        addResult("a", "quickstart", 1, Status.INVALID);
        assertEquals(ExitCode.USAGE, sunder("merge ~a --folder ~a"));
        assertEquals(ExitCode.USAGE, campaign("a", "--shard 2/2"));
        assertEquals(ExitCode.INVALID, sunder("merge ~a --folder ~all"));
        assertEquals(ExitCode.USAGE, campaign("all", "--fresh"));
        assertThat(folder.resolve("a").resolve(RUN)).exists();
    }
}
