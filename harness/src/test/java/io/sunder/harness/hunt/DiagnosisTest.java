package io.sunder.harness.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.trial.TrialKey;
import io.sunder.harness.trial.TrialResult.Status;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiagnosisTest {
    private static final Set<AnomalyKind> DUPLICATES = Set.of(AnomalyKind.DUPLICATE);

    @TempDir
    private Path folder;

    /** Checks a history that has a duplicate, followed by these events. */
    private Verdict duplicateAnd(String events) throws IOException {
        String text = Files.readString(Path.of("../histories/examples/duplicate.jsonl")) + events;
        return HistoryCheck.check(Files.writeString(folder.resolve("history.jsonl"), text));
    }

    @Test
    void anAnomalyIsKnownOnlyIfItWasNamed() throws IOException {
        Verdict verdict = duplicateAnd("");
        assertThat(Diagnosis.of(verdict, DUPLICATES).symptom()).contains("duplicate (known)");
        assertThat(Diagnosis.of(verdict, DUPLICATES).verdict().outcome()).isEqualTo(Outcome.INVALID);
        assertThat(Diagnosis.of(verdict, Set.of(AnomalyKind.PHANTOM)).symptom()).contains("duplicate");
    }

    @Test
    void aKnownAnomalyHidesNoOther() throws IOException {
        Verdict verdict = duplicateAnd("""
                {"index":6,"time":6000000,"process":20,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":7,"time":7000000,"process":20,"type":"ok","f":"poll","value":[["poll",{"orders-0":[[3,99]]}]]}
                """);
        assertThat(Diagnosis.of(verdict, Set.of()).symptom()).contains("duplicate");
        assertThat(Diagnosis.of(verdict, DUPLICATES).symptom()).contains("phantom");
    }

    @Test
    void aKnownAnomalyDoesNotHideAClusterThatStaysBroken() throws IOException {
        Verdict verdict = duplicateAnd("""
                {"index":6,"time":6000000,"process":"nemesis","type":"info","f":"recovery",\
                "value":{"id":"recovery","phase":"note","targets":[],"problems":["broker-2 ended by itself"]}}
                """);
        assertThat(Diagnosis.of(verdict, DUPLICATES).symptom()).contains("no-recovery");
        assertThat(Diagnosis.of(verdict, DUPLICATES).verdict().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    /** Returns a copy of a verdict with one unknown reason of each given kind. */
    static Verdict withUnknown(Verdict verdict, UnknownReason.Kind... kinds) {
        List<UnknownReason> reasons = Stream.of(kinds)
                .map(kind -> new UnknownReason(kind, kind.json()))
                .toList();
        return new Verdict(
                Outcome.of(verdict.findings(), reasons),
                verdict.history(),
                verdict.events(),
                verdict.operations(),
                verdict.contract(),
                verdict.claim(),
                verdict.topicContracts(),
                verdict.findings(),
                reasons,
                verdict.faults(),
                verdict.availability(),
                verdict.unavailableLimitMs(),
                verdict.warnings(),
                Optional.empty());
    }

    private Status status(Diagnosis diagnosis) {
        return diagnosis
                .result(new TrialKey("hunt", 1), RunDirectory.of(folder))
                .status();
    }

    @ParameterizedTest
    @EnumSource(UnknownReason.Kind.class)
    void onlyAReasonAboutTheClusterIsBlamedOnTheBroker(UnknownReason.Kind kind) throws IOException {
        Diagnosis diagnosis = Diagnosis.of(withUnknown(duplicateAnd("").without(DUPLICATES), kind), Set.of());
        UnknownReason.Category category = diagnosis.verdict().unknown().get(0).category();

        assertEquals(
                category == UnknownReason.Category.CLUSTER ? Optional.of("no-recovery") : Optional.empty(),
                diagnosis.symptom());
        assertEquals(
                category == UnknownReason.Category.HARNESS ? Status.HARNESS_ERROR : Status.UNKNOWN, status(diagnosis));
        assertEquals(category == UnknownReason.Category.VACUOUS, diagnosis.isVacuous());
    }

    @Test
    void aClusterThatIsStillRecoveringIsNoFinding() throws IOException {
        Verdict verdict = withUnknown(
                duplicateAnd("").without(DUPLICATES),
                UnknownReason.Kind.STILL_RECOVERING,
                UnknownReason.Kind.INCOMPLETE_FINAL_READ);

        assertThat(Diagnosis.of(verdict, Set.of()).symptom()).isEmpty();
    }

    @Test
    void aClusterThatDoesNotRecoverFromAFailedFaultIsAHarnessError() throws IOException {
        Verdict verdict =
                withUnknown(duplicateAnd(""), UnknownReason.Kind.FAULT_FAILED, UnknownReason.Kind.NOT_RECOVERED);

        Diagnosis diagnosis = Diagnosis.of(verdict, DUPLICATES);

        assertThat(diagnosis.symptom()).isEmpty();
        assertEquals(Status.HARNESS_ERROR, status(diagnosis));
    }

    @Test
    void aCrashedCheckerDoesNotHideTheViolationOfAnother() throws IOException {
        Diagnosis diagnosis = Diagnosis.of(withUnknown(duplicateAnd(""), UnknownReason.Kind.CHECKER_CRASHED), Set.of());

        assertThat(diagnosis.symptom()).contains("duplicate");
        assertEquals(Status.INVALID, status(diagnosis));
    }
}
