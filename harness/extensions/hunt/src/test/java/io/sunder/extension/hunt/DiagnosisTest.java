package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiagnosisTest {

    @TempDir
    private Path folder;

    private RunResult known() {
        return new SyntheticRun(SyntheticRun.KAFKA_15591).result(folder);
    }

    /** Diagnoses a run under the shipped baseline, with these unknown reasons. */
    private static Diagnosis diagnose(RunResult run, UnknownReason.Kind... kinds) {
        RunResult changed =
                new RunResult(run.directory(), withUnknown(run.verdict(), kinds), run.violations(), List.of());
        return Diagnosis.of(new RunKey("hunt", 1), changed, Baseline.kafka(), UnaryOperator.identity());
    }

    private RunResult withoutViolation() {
        return new SyntheticRun("1:0:0").result(folder);
    }

    @Test
    void aKnownBugIsNamedByItsTicketEvenIfFaultsHadNoEffect() {
        Diagnosis diagnosis = diagnose(known(), UnknownReason.Kind.NOTHING_ACKNOWLEDGED_BEFORE_HEAL);

        assertThat(diagnosis.symptom()).contains("KAFKA-15591");
        assertThat(diagnosis.known()).isTrue();
        assertEquals(Status.INVALID, status(diagnosis));
    }

    @Test
    void theResultOfAnEpisodeHasTheGuaranteesOfItsVerdict() {
        RunResult run = known();

        assertThat(diagnose(run).result().guarantees()).isEqualTo(run.verdict().guarantees());
    }

    @Test
    void anEpisodeThatLostItsEvidenceIsUnknownEvenWithAKnownBug() {
        for (RunResult run : List.of(known(), withoutViolation())) {
            Diagnosis diagnosis = diagnose(run, UnknownReason.Kind.EVIDENCE_MISSING);

            assertThat(diagnosis.isVacuous()).isFalse();
            assertEquals(Result.UNKNOWN, diagnosis.result().result());
        }
    }

    @Test
    void aKnownBugHidesNoOtherCause() {
        Diagnosis diagnosis = diagnose(new SyntheticRun(SyntheticRun.KNOWN_AND_NEW).result(folder));

        assertThat(diagnosis.symptom()).contains("duplicate");
        assertThat(diagnosis.known()).isFalse();
    }

    @Test
    void aKnownBugDoesNotHideAClusterThatStaysBroken() {
        Diagnosis diagnosis = diagnose(known(), UnknownReason.Kind.NOT_RECOVERED);

        assertThat(diagnosis.symptom()).contains("no-recovery");
        assertEquals(Result.UNKNOWN, diagnosis.result().result());
    }

    @Test
    void aKnownExitAccountsForTheMissingFinalReadButForNoOtherStall() {
        String fault =
                "{'index':%d,'time':0,'process':'nemesis','type':'info','f':'power-loss','value':{'id':'f','targets':['broker-2'],"
                        + "'phase':'%s','effects':{'data-loss':[2]},'witness':'lost'}}\n";
        String exit =
                "{'index':2,'time':0,'process':'observer','type':'info','f':'node','value':{'node':2,'state':'exited','role':'broker',"
                        + "'cause':'self','exception':'Expected to be Follower, but the current state is UnattachedState'}}\n";
        String history = SyntheticRun.header("4.4.0") + fault.formatted(0, "begin") + fault.formatted(1, "end") + exit;
        RunResult run = RunResult.of(
                RunDirectory.of(folder), SyntheticRun.write(folder, history.replace('\'', '"'), List.of()));

        assertThat(diagnose(run, UnknownReason.Kind.NO_FINAL_READ, UnknownReason.Kind.UNREAD_RECORDS)
                        .known())
                .isTrue();
        assertThat(diagnose(run, UnknownReason.Kind.NO_FINAL_READ, UnknownReason.Kind.NOT_RECOVERED)
                        .symptom())
                .contains("no-recovery");
        assertThat(diagnose(known(), UnknownReason.Kind.NO_FINAL_READ).symptom())
                .contains("no-recovery");
    }

    /** Returns a copy of a verdict with one unknown reason of each given kind. */
    static Verdict withUnknown(Verdict verdict, UnknownReason.Kind... kinds) {
        List<UnknownReason> reasons = Stream.of(kinds)
                .map(kind -> new UnknownReason(kind, kind.json()))
                .toList();
        return new Verdict(
                Outcome.of(verdict.findings(), reasons),
                verdict.guarantees(),
                verdict.history(),
                verdict.events(),
                verdict.operations(),
                verdict.contract(),
                verdict.requirements(),
                verdict.topicContracts(),
                verdict.findings(),
                verdict.findings(),
                reasons,
                verdict.faults(),
                List.of(),
                verdict.availability(),
                verdict.unavailableLimitMs(),
                verdict.warnings(),
                verdict.provenance(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    private static Status status(Diagnosis diagnosis) {
        return diagnosis.result().status();
    }

    @ParameterizedTest
    @EnumSource(UnknownReason.Kind.class)
    void onlyAReasonAboutTheClusterIsBlamedOnTheBroker(UnknownReason.Kind kind) {
        Diagnosis diagnosis = diagnose(withoutViolation(), kind);
        UnknownReason.Category category = diagnosis.verdict().unknown().get(0).category();

        String symptom = kind == UnknownReason.Kind.CLUSTER_NOT_READY ? "never-ready" : "no-recovery";
        assertEquals(
                category == UnknownReason.Category.CLUSTER ? Optional.of(symptom) : Optional.empty(),
                diagnosis.symptom());
        assertEquals(
                category == UnknownReason.Category.HARNESS ? Status.HARNESS_ERROR : Status.UNKNOWN, status(diagnosis));
        assertEquals(category == UnknownReason.Category.VACUOUS, diagnosis.isVacuous());
    }

    @Test
    void aClusterThatIsStillRecoveringIsNoFinding() {
        Diagnosis diagnosis = diagnose(
                withoutViolation(), UnknownReason.Kind.STILL_RECOVERING, UnknownReason.Kind.INCOMPLETE_FINAL_READ);

        assertThat(diagnosis.symptom()).isEmpty();
    }

    @Test
    void aClusterThatDoesNotRecoverFromAFailedFaultIsAHarnessError() {
        Diagnosis diagnosis = diagnose(known(), UnknownReason.Kind.FAULT_FAILED, UnknownReason.Kind.NOT_RECOVERED);

        assertThat(diagnosis.symptom()).isEmpty();
        assertEquals(Status.HARNESS_ERROR, status(diagnosis));
    }

    @Test
    void aCrashedCheckerDoesNotHideTheViolationOfAnother() {
        Diagnosis diagnosis =
                diagnose(new SyntheticRun("1:0:0 1:0:0").result(folder), UnknownReason.Kind.CHECKER_CRASHED);

        assertThat(diagnosis.symptom().orElseThrow()).startsWith("duplicate");
        assertEquals(Status.INVALID, status(diagnosis));
    }
}
