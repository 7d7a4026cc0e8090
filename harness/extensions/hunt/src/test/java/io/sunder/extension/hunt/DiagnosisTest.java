package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the verdict of an episode means to a hunt: its result, and the causes of its findings. */
class DiagnosisTest {

    @TempDir
    private Path folder;

    private RunResult known() {
        return new SyntheticRun(SyntheticRun.KAFKA_15591).result(folder);
    }

    /** Diagnoses a run under the shipped baseline, with these unknown reasons. */
    private static RunSummary diagnose(RunResult run, UnknownReason.Kind... kinds) {
        RunResult changed = new RunResult(
                run.directory(), withUnknown(run.verdict(), kinds), run.violations(), List.of(), Optional.empty());
        return EpisodeExecutor.summarize(new RunKey("hunt", 1), changed, Baseline.kafka());
    }

    /** The only member of the ISR loses its disk. Only with a minimum ISR of 1 are the settings to blame. */
    @ParameterizedTest
    @CsvSource({"min-insync-replicas=1, INVALID", "min-insync-replicas=2 eligible-leader-replicas=false, VALID"})
    void aLossIsOnlyReportedIfNoSettingWouldHaveSurvivedTheFault(String settings, Verdict.Outcome outcome) {
        Path history = HistoryText.write(folder, """
                header %s
                node: 1 started
                node: 2 started
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                controller: a 1 epoch=0 isr=1
                nemesis: wipe f begin 1
                nemesis: wipe f witness done
                nemesis: wipe f end 1
                controller: a -1 epoch=1 isr=1
                controller: a 1 epoch=2 isr=1
                observer: a 1 leo=0 hw=0 epoch=2 leader
                9: end a=0
                9: assign-beginning a
                9: read a
                """.formatted(settings));
        CheckedHistory strict = HistoryCheck.examine(history);

        Verdict verdict = EpisodeExecutor.excusingFaults(strict, history).verdict();

        assertThat(strict.verdict().outcome()).isEqualTo(Verdict.Outcome.INVALID);
        assertThat(verdict.outcome()).isEqualTo(outcome);
        assertThat(verdict.guarantees().records().lost()).isEqualTo(1);
    }

    private RunResult withoutViolation() {
        return new SyntheticRun("1:0:0").result(folder);
    }

    @Test
    void aKnownBugIsNamedByItsTicketEvenIfFaultsHadNoEffect() {
        RunSummary result = diagnose(known(), UnknownReason.Kind.NOTHING_ACKNOWLEDGED_BEFORE_HEAL);

        assertThat(causes(result)).contains("KAFKA-15591");
        assertEquals(Result.PASSED, result.result());
        assertEquals("invalid", result.status());
    }

    @Test
    void theResultOfAnEpisodeHasTheGuaranteesOfItsVerdict() {
        RunResult run = known();

        assertThat(diagnose(run).guarantees()).isEqualTo(run.verdict().guarantees());
    }

    @Test
    void anEpisodeThatLostItsEvidenceIsUnknownEvenWithAKnownBug() {
        for (RunResult run : List.of(known(), withoutViolation())) {
            RunSummary result = diagnose(run, UnknownReason.Kind.EVIDENCE_MISSING);

            assertThat(result.findings().gaps()).isNotEmpty();
            assertEquals(Result.UNKNOWN, result.result());
        }
    }

    @Test
    void aKnownBugHidesNoOtherCause() {
        RunSummary result = diagnose(new SyntheticRun(SyntheticRun.KNOWN_AND_NEW).result(folder));

        assertThat(causes(result)).contains("duplicate");
        assertEquals(Result.FAILED, result.result());
    }

    @Test
    void aKnownBugDoesNotHideAClusterThatStaysBroken() {
        RunSummary result = diagnose(known(), UnknownReason.Kind.NOT_RECOVERED);

        assertThat(causes(result)).contains("no-recovery");
        assertEquals(Result.UNKNOWN, result.result());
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
                        .result())
                .isEqualTo(Result.PASSED);
        assertThat(causes(diagnose(run, UnknownReason.Kind.NO_FINAL_READ, UnknownReason.Kind.NOT_RECOVERED)))
                .contains("no-recovery");
        assertThat(causes(diagnose(known(), UnknownReason.Kind.NO_FINAL_READ))).contains("no-recovery");
    }

    /** Returns a copy of a verdict with one unknown reason of each given kind. */
    private static Verdict withUnknown(Verdict verdict, UnknownReason.Kind... kinds) {
        List<UnknownReason> reasons = Stream.of(kinds)
                .map(kind -> new UnknownReason(kind, kind.json()))
                .toList();
        return SyntheticRun.changed(verdict, verdict.findings(), reasons);
    }

    private static List<String> causes(RunSummary result) {
        return FindingCause.allOf(result).stream().map(FindingCause::name).toList();
    }

    @ParameterizedTest
    @EnumSource(UnknownReason.Kind.class)
    void onlyAReasonAboutTheClusterIsBlamedOnTheBroker(UnknownReason.Kind kind) {
        RunSummary result = diagnose(withoutViolation(), kind);
        UnknownReason.Category category = new UnknownReason(kind, "").category();

        String cause = kind == UnknownReason.Kind.CLUSTER_NOT_READY ? "never-ready" : "no-recovery";
        assertEquals(category == UnknownReason.Category.CLUSTER ? List.of(cause) : List.of(), causes(result));
        assertEquals(category == UnknownReason.Category.HARNESS ? Result.ERROR : Result.UNKNOWN, result.result());
    }

    @Test
    void aNodeThatExitsAtTheStartIsAFinding() {
        String exit =
                "{'index':0,'time':0,'process':'observer','type':'info','f':'node','value':{'node':2,'state':'exited',"
                        + "'role':'broker','cause':'self','exception':'java.lang.IllegalStateException: no log directory'}}\n";
        String history = (SyntheticRun.header("3.7.0") + exit).replace('\'', '"');
        RunResult run = RunResult.of(RunDirectory.of(folder), SyntheticRun.write(folder, history, List.of()));

        RunSummary result = diagnose(run, UnknownReason.Kind.CLUSTER_NOT_READY);

        assertEquals(Result.FAILED, result.result());
        assertThat(causes(result)).singleElement().asString().contains("node-exit", "IllegalStateException");
    }

    @Test
    void aClusterThatIsStillRecoveringIsNoFinding() {
        RunSummary result = diagnose(
                withoutViolation(), UnknownReason.Kind.STILL_RECOVERING, UnknownReason.Kind.INCOMPLETE_FINAL_READ);

        assertThat(causes(result)).isEmpty();
    }

    @Test
    void aClusterThatDoesNotRecoverFromAFailedFaultIsAHarnessError() {
        RunSummary result = diagnose(known(), UnknownReason.Kind.FAULT_FAILED, UnknownReason.Kind.NOT_RECOVERED);

        assertThat(FindingCause.ofCluster(result)).isEmpty();
        assertEquals("harness-error", result.status());
    }

    @Test
    void aCrashedCheckerDoesNotHideTheViolationOfAnother() {
        RunSummary result =
                diagnose(new SyntheticRun("1:0:0 1:0:0").result(folder), UnknownReason.Kind.CHECKER_CRASHED);

        assertThat(causes(result)).contains("duplicate");
        assertEquals("invalid", result.status());
    }
}
