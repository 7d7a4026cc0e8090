package io.sunder.harness.campaign.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterferenceTest {
    private static RunSummary found(AnomalyKind... kinds) {
        return Results.found(
                "a",
                1,
                Stream.of(kinds).map(kind -> Results.violation(kind, "a-0")).toArray(ViolationGroup[]::new));
    }

    private static List<Interference> voiding(RunSummary result, Kind... unknown) {
        return Stream.of(Interference.values())
                .filter(one -> one.voids(result, List.of(unknown)))
                .toList();
    }

    @Test
    void aSafetyViolationOrACrashAlwaysStands() {
        for (AnomalyKind kind : AnomalyKind.values()) {
            if (kind.guarantee() != Guarantee.AVAILABILITY
                    || kind == AnomalyKind.NODE_EXIT
                    || kind == AnomalyKind.HANGING_TRANSACTION) {
                assertThat(voiding(found(kind))).as(kind.json()).isEmpty();
                assertThat(voiding(found(kind, AnomalyKind.NO_PROGRESS), Kind.RATE_NOT_OFFERED))
                        .isEmpty();
            }
        }
    }

    @Test
    void onlyStarvationVoidsAFindingAboutTime() {
        assertThat(voiding(found(AnomalyKind.UNAVAILABLE, AnomalyKind.NO_PROGRESS)))
                .containsExactly(Interference.STARVED);
        assertThat(voiding(Results.inconclusive("a", 1, Status.HARNESS_ERROR))).containsExactly(Interference.STARVED);
    }

    @ParameterizedTest
    @CsvSource({
        "RATE_NOT_OFFERED, 2",
        "FAULT_WITHOUT_EFFECT, 2",
        "NOT_RECOVERED, 1",
        "STILL_RECOVERING, 1",
        "UNDECIDED_ANOMALY, 0",
        "INCOMPLETE_REREAD, 0",
        "NODE_EXITED, 0",
        "CHECKER_CRASHED, 0"
    })
    void eachReasonOfAnUnknownVerdictMustBeExplained(Kind reason, int interferences) {
        assertThat(voiding(Results.inconclusive("a", 1, Status.UNKNOWN), Kind.STATE_NOT_REACHED, reason))
                .hasSize(interferences);
    }

    @Test
    void aRunThatHasPassedOrWhoseFindingsAreNotKnownInDetailStands() {
        assertThat(voiding(Results.valid("a", 1))).isEmpty();
        assertThat(voiding(Results.invalid("a", 1))).isEmpty();
    }

    @Test
    void otherRunsMayHaveKeptAnExpectedViolationFromShowing() {
        RunSummary valid = Results.valid("a", 1);
        ExpectedVerdict expected = Results.control(1, Status.VALID).expected();

        assertThat(voiding(new RunSummary(valid.key(), expected, valid.outcome(), 0, "", List.of())))
                .containsExactly(Interference.SHARED, Interference.STARVED);
    }

    @Test
    void starvationDoesNotMeetAnExpectation() {
        ExpectedVerdict invalid = Results.control(1, Status.VALID).expected();
        Function<RunSummary, RunSummary> expecting =
                run -> new RunSummary(run.key(), invalid, run.outcome(), 0, "", List.of());

        assertThat(voiding(expecting.apply(found(AnomalyKind.UNAVAILABLE)))).containsExactly(Interference.STARVED);
        assertThat(voiding(expecting.apply(found(AnomalyKind.LOST_WRITE)))).isEmpty();
        assertThat(voiding(expecting.apply(found(AnomalyKind.LOST_WRITE, AnomalyKind.UNAVAILABLE))))
                .isEmpty();
    }

    @Test
    void aKnownBugBesideAnExpectedOutageDoesNotMeetTheExpectation() {
        ViolationGroup known = Results.violation(AnomalyKind.DUPLICATE, "a-0").withTicket(Optional.of("OURS-1"));
        RunSummary run = Results.found("a", 1, Results.violation(AnomalyKind.UNAVAILABLE, "a-0"), known);
        ExpectedVerdict outage = ScenarioFile.parse(
                        "a", "name: a\nmax-unavailable: 1s\nexpect: {invalid: [unavailable]}")
                .expected();

        assertThat(voiding(new RunSummary(run.key(), outage, run.outcome(), 0, "", List.of())))
                .containsExactly(Interference.STARVED);
    }

    @Test
    void anAbortedRunWithAHistoryStands(@TempDir Path folder) throws IOException {
        Files.createFile(RunDirectory.of(folder).history());

        assertThat(voiding(Results.inconclusive("a", 1, Status.HARNESS_ERROR).movedTo(folder.toString())))
                .isEmpty();
    }

    @Test
    void aViolatedGuaranteeStandsEvenIfOnlyAnOutageIsListed() {
        Guarantees lost = Results.checked("a", 1, Results.ALLOWED_LOSS.resolveSibling("lost-write.jsonl"))
                .guarantees();

        assertThat(voiding(outageWith(lost, List.of()))).isEmpty();
    }

    @Test
    void anUndecidedGuaranteeStandsUnlessAnExplainedReasonIsItsCause() {
        GuaranteeResult durability =
                new GuaranteeResult(Guarantee.DURABILITY, GuaranteeResult.Status.UNDECIDED, "no final read", List.of());
        Guarantees undecided = new Guarantees(
                "", List.of(), RecordCounts.NONE, List.of(durability), List.of(), DurabilitySettings.NONE);

        assertThat(voiding(outageWith(undecided, List.of("a fault had no effect")), Kind.FAULT_WITHOUT_EFFECT))
                .isEmpty();
        assertThat(voiding(outageWith(undecided, List.of("no final read")), Kind.NO_FINAL_READ))
                .containsExactly(Interference.STARVED);
    }

    private static RunSummary outageWith(Guarantees guarantees, List<String> gaps) {
        Checked outage = found(AnomalyKind.UNAVAILABLE).outcome().checked();
        Checked both = new Checked(
                outage.verdict(),
                "",
                outage.violations(),
                outage.groups(),
                gaps,
                outage.liveness(),
                List.of(),
                guarantees,
                Optional.empty(),
                Set.of(),
                outage.figures());
        return RunSummary.of(new RunKey("a", 1), both, "");
    }
}
