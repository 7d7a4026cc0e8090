package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunFigures;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.GitHubNotes;
import io.sunder.harness.cli.Invocation;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commands with a baseline. The real commands create the campaigns with a budget of zero; the tests add results.
 */
class BaselineCommandTest {
    private static final String CAMPAIGN = "run quickstart --seeds 1..2 --budget 0s --folder ~night";

    @TempDir
    private Path folder;

    private Invocation sunder(String line) {
        return Invocation.of(folder, line);
    }

    private RunSummary result(long seed, SyntheticRun run, ExpectedVerdict expected) {
        return RunSummary.of(new RunKey("quickstart", seed), expected, run.result(folder.resolve("run" + seed)))
                .movedTo("");
    }

    /** Creates a campaign of two seeds whose run directories are gone. The first seed has KAFKA-15591. */
    private void night(RunSummary second) {
        sunder(CAMPAIGN).expect(ExitCode.UNKNOWN);
        ResultFile results = new ResultFile(folder.resolve("night"));
        results.add(result(1, new SyntheticRun(SyntheticRun.KAFKA_15591), ExpectedVerdict.VALID));
        results.add(second);
    }

    private void night(SyntheticRun second) {
        night(result(2, second, ExpectedVerdict.VALID));
    }

    /** Returns a result with other groups and gaps than its check has found. */
    private static RunSummary changed(RunSummary run, List<ViolationGroup> groups, List<String> gaps) {
        RunOutcome outcome = new RunOutcome.Checked(
                run.outcome().checked().verdict(),
                run.message(),
                run.violations(),
                groups,
                gaps,
                run.liveness(),
                run.details(),
                run.guarantees(),
                run.provenance(),
                Set.of(),
                RunFigures.NONE);
        return new RunSummary(run.key(), run.expected(), outcome, 0, run.runPath(), List.of());
    }

    @Test
    void knownFindingsPassOnlyWhileTheBaselineIsGiven() {
        night(new SyntheticRun(SyntheticRun.KAFKA_15591));

        sunder(CAMPAIGN).expect(ExitCode.INVALID, "matches KAFKA-15591; '--baseline kafka' accepts it");
        sunder(CAMPAIGN + " --baseline kafka").expect(ExitCode.VALID, "known      matches KAFKA-15591 in 2 runs");
        assertThat(folder.resolve("night/results.jsonl")).content().contains("\"status\":\"invalid\"", "KAFKA-15591");
        assertThat(folder.resolve("night/junit.xml")).content().contains("failures=\"0\"", "matches KAFKA-15591");
        sunder("merge ~night --folder ~all --baseline kafka").expect(ExitCode.VALID, "matches KAFKA-15591");
        sunder("merge ~night --folder ~all").expect(ExitCode.INVALID);
        sunder(CAMPAIGN + " --baseline none").expect(ExitCode.INVALID);
        sunder(CAMPAIGN + " --baseline ~misspelt.yaml").expect(ExitCode.USAGE, "misspelt.yaml");
    }

    @Test
    void aRecognizedBugFailsWithTheCommandThatAcceptsItAndNothingElse() throws IOException {
        night(result(2, new SyntheticRun(SyntheticRun.KAFKA_15591), ExpectedVerdict.VALID)
                .movedTo(folder.resolve("run2").toString()));

        sunder(CAMPAIGN).expect(ExitCode.INVALID, "sunder baseline add", "run2 --ticket KAFKA-15591");
        assertThat(folder.resolve("night/summary.html")).content().contains("--ticket KAFKA-15591");
        assertThat(folder.resolve("night/junit.xml")).content().contains("--ticket KAFKA-15591");

        Invocation add = sunder("baseline add ~run2 --ticket KAFKA-15591 --file ~known.yaml");
        assertThat(add.output()).contains(Files.readString(folder.resolve("known.yaml")));
        assertThat(Baseline.read(folder.resolve("known.yaml")).entries()).hasSize(1);
        sunder(CAMPAIGN + " --baseline ~known.yaml").expect(ExitCode.VALID, "matches KAFKA-15591");
    }

    @Test
    void aNewCauseBesideAKnownOneFailsUntilItIsAdded() throws IOException {
        night(new SyntheticRun(SyntheticRun.KNOWN_AND_NEW));

        sunder("merge ~night --folder ~all --baseline kafka")
                .expect(ExitCode.INVALID, "new        duplicate in 1 run", "quickstart seed 2");
        assertThat(folder.resolve("all/summary.html"))
                .content()
                .containsSubsequence("New findings", "duplicate in 1 run", "Known findings", "matches KAFKA-15591")
                .doesNotContain("No longer seen");
        assertThat(folder.resolve("all/junit.xml"))
                .content()
                .contains("failures=\"1\"", "new: 1 duplicate in orders-0");

        String add = "baseline add ~run2 --ticket OURS-1 --file ~known.yaml --force";
        sunder("baseline add ~run2 --ticket KAFKA-15591 --file ~known.yaml").expect(ExitCode.VALID, "was left out");
        sunder(add).expect(ExitCode.VALID, "already matches KAFKA-15591", "scenario: synthetic", "kafka: [4.4.0]");
        String written = Files.readString(folder.resolve("known.yaml"));
        sunder(add).expect(ExitCode.VALID, "nothing was added");
        assertThat(folder.resolve("known.yaml")).hasContent(written);
        sunder("baseline show ~run2 --baseline ~known.yaml")
                .expect(ExitCode.VALID, "matches OURS-1", "matches KAFKA-15591");
        sunder("merge ~night --folder ~all --baseline ~known.yaml")
                .expect(ExitCode.INVALID, "new        duplicate in 1 run");
    }

    @Test
    void theStepSummaryHasTheNewAndTheKnownFindings() throws IOException {
        night(new SyntheticRun(SyntheticRun.KNOWN_AND_NEW));
        CampaignReport report = new Merge(List.of(folder.resolve("night")))
                .into(folder.resolve("all"), Optional.empty(), Baseline.kafka(), hunt -> {
                    throw new AssertionError("not a hunt");
                });

        GitHubNotes.summarize(report, Map.of("GITHUB_STEP_SUMMARY", folder + "/step.md"));

        assertThat(Files.readString(folder.resolve("step.md")))
                .containsSubsequence("### New findings", "### Known findings", "matches KAFKA-15591");
    }

    @Test
    void onlyWhatAnEarlierNightMatchedIsNoLongerSeen() {
        night(new SyntheticRun(SyntheticRun.KAFKA_15591));

        sunder(CAMPAIGN.replace("~night", "~next") + " --baseline kafka --compare ~night")
                .expect(ExitCode.UNKNOWN, "no longer seen  KAFKA-15591\n");
    }

    @Test
    void aKnownBugInAnotherVersionIsNew() throws IOException {
        night(new SyntheticRun(SyntheticRun.KAFKA_15591).version("4.5.0"));

        sunder(CAMPAIGN + " --baseline kafka")
                .expect(ExitCode.INVALID, "has the signature of KAFKA-15591, which is known only for kafka ..4.4.0");
        sunder("baseline add ~run2 --ticket OURS-3 --file ~known.yaml")
                .expect(ExitCode.VALID, "bug: KAFKA-15591", "kafka: [4.5.0]");
        sunder(CAMPAIGN + " --baseline ~known.yaml").expect(ExitCode.INVALID, "matches OURS-3", "seed 1");
        Files.writeString(folder.resolve("known.yaml"), "include: kafka\n", StandardOpenOption.APPEND);
        sunder(CAMPAIGN + " --baseline ~known.yaml").expect(ExitCode.VALID, "matches OURS-3");
    }

    @Test
    void aRecognizedBugIsNotFiledUnderTheTicketOfAnotherFinding() {
        night(new SyntheticRun(SyntheticRun.KNOWN_AND_NEW).version("4.5.0"));

        sunder("baseline add ~run2 --ticket OURS-4 --file ~known.yaml --force").expect(ExitCode.VALID, "was left out");
        assertThat(folder.resolve("known.yaml")).content().contains("OURS-4").doesNotContain("bug: KAFKA-15591");
        sunder("baseline add ~run2 --ticket KAFKA-15591 --file ~known.yaml")
                .expect(ExitCode.VALID, "already matches OURS-4", "bug: KAFKA-15591");
    }

    @Test
    void aKnownFindingDoesNotHideAnUnknownVerdict() {
        RunSummary known = result(2, new SyntheticRun(SyntheticRun.KAFKA_15591), ExpectedVerdict.VALID);
        night(changed(known, known.findings().groups(), List.of("the final read is incomplete")));

        sunder(CAMPAIGN + " --baseline kafka").expect(ExitCode.UNKNOWN);
        assertThat(folder.resolve("night/junit.xml"))
                .content()
                .contains("errors=\"1\"", "the final read is incomplete");
    }

    @Test
    void aViolationWithoutASignatureIsNew() {
        RunSummary mixed = result(2, new SyntheticRun(SyntheticRun.KNOWN_AND_NEW), ExpectedVerdict.VALID);
        night(changed(
                mixed, mixed.findings().groups().subList(0, 1), mixed.findings().gaps()));

        sunder(CAMPAIGN + " --baseline kafka").expect(ExitCode.INVALID);
    }

    @ParameterizedTest
    @CsvSource({"'duplicate, nonmonotonic-send', PASSED", "duplicate, FAILED", "lost-write, FAILED"})
    void aScenarioThatNamesItsAnomaliesAcceptsNoOther(String anomalies, Result category) {
        Scenario scenario = ScenarioFile.parse("a", "name: a\nexpect: {invalid: [" + anomalies + "]}");
        ResultFile file = new ResultFile(folder);

        file.add(result(1, new SyntheticRun("2:0:1 1:0:0 3:0:2 3:0:2"), scenario.expected()));

        assertEquals(category, file.read().get(0).result());
        assertEquals(scenario, ScenarioFile.parse("a", ScenarioWriter.text(scenario)));
    }

    @ParameterizedTest
    @CsvSource({"invalid, UNKNOWN", "'{invalid: [duplicate]}', UNKNOWN", "'{invalid: [lost-write]}', FAILED"})
    void anExpectedViolationDoesNotHideAFailedHeal(String expect, Result category) {
        Scenario scenario = ScenarioFile.parse("a", "name: a\nexpect: " + expect);
        RunSummary found = result(1, new SyntheticRun(SyntheticRun.LAST_BATCH_REJECTED), scenario.expected());
        RunSummary unhealed = changed(found, found.findings().groups(), List.of("the fault was not healed"));

        assertEquals(category, unhealed.result());
        assertEquals(category == Result.UNKNOWN, unhealed.reason().endsWith("was not healed"));
        assertEquals(category == Result.UNKNOWN, found.result() == Result.PASSED);
    }

    @Test
    void aFindingWithoutAMechanismIsLimitedToItsScenarioAndOneWithoutFactsIsRefused() throws IOException {
        String header = SyntheticRun.header("4.4.0").replace('\'', '"');
        Files.writeString(
                folder.resolve("bare.jsonl"),
                header + Files.readString(Path.of("../../../histories/examples/duplicate.jsonl")));

        String add = "baseline add ~bare.jsonl --ticket OURS-2 --file ~known.yaml";
        sunder(add).expect(ExitCode.USAGE, "would hide other causes");
        assertThat(folder.resolve("known.yaml")).doesNotExist();
        sunder(add + " --force").expect(ExitCode.VALID, "warning", "scenario: synthetic");

        new SyntheticRun(SyntheticRun.KAFKA_15591).version("4.5.0").writeTo(folder.resolve("other"));
        sunder("baseline show ~bare.jsonl --baseline ~known.yaml").expect(ExitCode.VALID, "known, matches OURS-2");
        sunder("baseline show ~other --baseline ~known.yaml").expect(ExitCode.VALID, "1 duplicate in orders-0: new");
    }
}
