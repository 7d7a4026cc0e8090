package io.sunder.testkit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.cli.Invocation;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens folders that earlier releases have written. Each release has a directory, named after its commit. */
class EarlierReleasesTest {
    private static final String FIRST = "6f39b301";
    private static final String SECOND = "a43595016";
    private static final String CAMPAIGN = "run vacuous --target target-broker --seeds 1 --budget 0s --folder ";

    @TempDir
    Path directory;

    private void copy(String release) throws IOException {
        PathUtils.copyDirectory(Path.of("src/test/resources/stored", release), directory);
    }

    private Path run() throws IOException {
        try (Stream<Path> runs = Files.list(directory.resolve("campaign/runs/claimed"))) {
            return runs.findFirst().orElseThrow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void aCampaignIsMergedWithItsRunsAndNights(String release) throws IOException {
        copy(release);
        Invocation.of(directory, "merge ~campaign --compare ~campaign --folder ~merged")
                .expect(ExitCode.INVALID, "2 runs");
        RunSummary claimed = new ResultFile(directory.resolve("merged"))
                .latest().stream()
                        .filter(result -> result.key().scenario().equals("claimed"))
                        .findFirst()
                        .orElseThrow();
        assertThat(claimed.violations()).containsKey("lost-write");
        assertThat(claimed.provenance().orElseThrow().requirements()).containsExactly("durability", "acks=all");
        assertThat(claimed.directory().orElseThrow().history()).exists();
        assertThat(directory.resolve("merged/nights.json")).content().contains("2027-01-08T21:");
    }

    @Test
    void theGapsBesideAViolationAreKept() throws IOException {
        copy(FIRST);
        assertThat(new ResultFile(directory.resolve("campaign")).latest())
                .flatMap(result -> result.findings().gaps())
                .containsExactly("too few acknowledged sends: 51, expected at least 100");
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void aCampaignStartsAgainInItsFolderAndKeepsTheNights(String release) throws IOException {
        copy(release);
        Invocation.of(directory, CAMPAIGN + "~campaign --fresh").expect(ExitCode.UNKNOWN);
        assertThat(directory.resolve("campaign/nights.json")).content().contains("\"claimed\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void aRunIsRepeatedWithItsRequirements(String release) throws IOException {
        copy(release);
        SavedRun run = SavedRun.open(run().toString(), directory);
        assertThat(run.outcome()).isEqualTo(Outcome.INVALID);
        assertThat(Stream.of(run.scenario(true), run.scenario(false)))
                .allSatisfy(scenario ->
                        assertThat(scenario.requirements().words()).containsExactly("durability", "acks=all"));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void theJournalOfAShrinkOpens(String release) throws IOException {
        copy(release);
        assertThat(new ResultFile(directory.resolve("shrink")).latest())
                .isNotEmpty()
                .allSatisfy(result -> assertThat(result.violations()).containsKey("lost-write"));
    }

    @Test
    void aStoredVerdictThatDiffersIsNamedAndKept() throws IOException {
        copy(FIRST);
        assertThat(Invocation.of(directory, "check " + run()).output()).doesNotContain("has stored");
        Path stored = run().resolve("verdict.json");
        Files.writeString(stored, Files.readString(stored).replaceFirst("\"invalid\"", "\"valid\""));
        Files.writeString(run().resolve("report.html"), "the stored report");
        Invocation.of(directory, "check " + run()).expect(ExitCode.INVALID, "has stored the verdict valid");
        Invocation.of(directory, "report " + run()).expect(ExitCode.VALID, "rechecked.html");
        assertThat(run().resolve("report.html")).hasContent("the stored report");
    }

    @Test
    void aHuntIsMerged() throws IOException {
        copy(FIRST);
        assertThat(Invocation.of(directory, "merge ~hunt --folder ~merged").output())
                .contains("1 episode")
                .doesNotContain("unfinished");
        assertThat(new ResultFile(directory.resolve("merged")).latest()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"shard.json, shard", "nights.json, nights", "job.json, job", "results.jsonl, result"})
    void aFileOfALaterVersionIsRefusedAsSuch(String file, String format) throws IOException {
        Invocation.of(directory, CAMPAIGN + "~later").expect(ExitCode.UNKNOWN);
        Files.writeString(directory.resolve("later/results.jsonl"), "");
        Files.writeString(directory.resolve("later").resolve(file), "{\"format\":\"sunder-" + format + "/2\"}\n");
        Invocation.of(directory, CAMPAIGN + "~later").expect(ExitCode.USAGE, file, "a later version of Sunder");
    }

    @Test
    void aRunOfALaterVersionIsRefusedAsSuch() throws IOException {
        copy(SECOND);
        Files.writeString(run().resolve("schedule.yaml"), "{run: {format: sunder-run/2}, new-key: 1}");
        Invocation.of(directory, "replay " + run()).expect(ExitCode.USAGE, "a later version of Sunder");
    }
}
