package io.sunder.testkit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultLine;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.cli.Invocation;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.io.files.Ownership;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void aBaselineStillAcceptsTheFindingsOfItsRun(String release) throws IOException {
        copy(release);
        Invocation.of(directory, "baseline add " + run() + " --ticket OURS-2 --file ~sunder-baseline.yaml")
                .expect(ExitCode.VALID, "already matches OURS-1", "nothing was added");

        Invocation.of(directory, "merge ~campaign --baseline ~sunder-baseline.yaml --folder ~merged");

        assertThat(new ResultFile(directory.resolve("merged")).latest())
                .filteredOn(result -> result.key().scenario().equals("claimed"))
                .singleElement()
                .matches(RunSummary::hasOnlyKnownFindings);
    }

    @Test
    void aNewBaselineNamesItsVersionAndIsPrintedWhole() throws IOException {
        copy(SECOND);
        Invocation added = Invocation.of(directory, "baseline add " + run() + " --ticket A-1 --force --file ~new.yaml");

        added.expect(ExitCode.VALID, Files.readString(directory.resolve("new.yaml")), "format: sunder-baseline/1");
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void anAssessmentHasValidScenariosAndItsFolderIsUsedAgain(String release) throws IOException {
        copy(release);
        Path folder = directory.resolve("assessment");
        try (Stream<Path> files = Files.list(folder.resolve("scenarios"))) {
            assertThat(files.map(file -> ScenarioFile.parse(file.toString(), ScenarioFile.text(file))))
                    .isNotEmpty()
                    .allSatisfy(scenario -> assertThat(scenario.faults()).isNotEmpty());
        }

        Ownership.claim(folder, FolderKind.ASSESSMENT, List.of());

        assertThat(folder.resolve("sunder-folder.txt")).content().contains("assess");
    }

    @Test
    void theRunOfAnAssessmentKeepsItsVerdictAndItsFolderIsUsedAgain() throws IOException {
        copy(SECOND);
        Path folder = directory.resolve("assessment-with-run");
        Path stored = folder.resolve("runs/leader-crash/20270109T161252.421Z");

        SavedRun run = SavedRun.open(stored.toString(), directory);
        Ownership.claim(folder, FolderKind.ASSESSMENT, List.of());

        assertThat(run.outcome()).isEqualTo(Outcome.VALID);
        assertThat(run.exactScenario().orElseThrow().faults()).hasSize(1);
        assertThat(folder.resolve("sunder-folder.txt")).content().contains("assess");
    }

    @ParameterizedTest
    @CsvSource({FIRST + ", 1", SECOND + ", 2"})
    void aHuntIsMerged(String release, int episodes) throws IOException {
        copy(release);

        assertThat(Invocation.of(directory, "merge ~hunt --folder ~merged").output())
                .contains(episodes + " episode")
                .doesNotContain("unfinished");
        assertThat(new ResultFile(directory.resolve("merged")).latest()).hasSize(episodes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"campaign", "hunt", "shrink"})
    void aResultIsWrittenAgainWithTheSameFields(String folder) throws IOException {
        copy(SECOND);
        Path journal = directory.resolve(folder).resolve("results.jsonl");
        List<JsonNode> stored = Files.readAllLines(journal).stream()
                .map(JsonMapper.shared()::readTree)
                .toList();

        assertThat(new ResultFile(directory.resolve(folder)).read())
                .map(result ->
                        JsonMapper.shared().readTree(ResultLine.toJson(result).toString()))
                .isNotEmpty()
                .isEqualTo(stored);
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
