package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.testkit.defect.GradedRun.Grade;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GradedRunTest {
    private static final Availability OUTAGE = new Availability(9000, List.of(new Availability.Window(2000, 11_000)));
    private static final Availability SHORT_PAUSE = new Availability(900, List.of());
    private static final UnknownReason NO_WITNESS =
            new UnknownReason(UnknownReason.Kind.FAULT_WITHOUT_EFFECT, "no witness of f1");

    private static Verdict example(String name) {
        return HistoryCheck.check(HistorySource.of(Path.of("../../histories/examples/" + name + ".jsonl"))
                .requiring(Requirements.CONTRACT));
    }

    /** Returns a verdict without violations. */
    private static Verdict verdict(List<UnknownReason> unknown, Availability availability) {
        Verdict base = example("healed-partition");
        return new Verdict(
                unknown.isEmpty() ? Outcome.VALID : Outcome.UNKNOWN,
                base.guarantees(),
                base.history(),
                base.events(),
                base.operations(),
                base.contract(),
                base.requirements(),
                base.topicContracts(),
                base.findings(),
                base.findings(),
                unknown,
                base.faults(),
                List.of(),
                Map.of("orders-0", availability),
                List.of(),
                base.unavailableLimitMs(),
                base.warnings(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Followers.NONE);
    }

    private static GradedRun graded(String anomaly, boolean affected, Verdict verdict) {
        RunSummary result = RunSummary.of(
                new RunKey("s", 1),
                ExpectedVerdict.VALID,
                new RunResult(RunDirectory.of(Path.of("run")), verdict, List.of(), List.of(), Optional.empty()));
        return GradedRun.of(result, new PlantedDefect("id", "", anomaly, Optional.empty(), "", "").symptom(), affected);
    }

    @Test
    void aViolationOfTheExpectedAnomalyIsCorrect() {
        assertEquals(
                new GradedRun(Grade.CORRECT, "invalid: 1 lost-write", 0),
                graded("lost-write", true, example("lost-write")));
    }

    @Test
    void anotherAnomalyIsAMissWithTheDefectAndAnAlarmWithoutIt() {
        assertEquals(
                Grade.MISSED,
                graded("vanished-read", true, example("lost-write")).grade());
        assertEquals(
                Grade.FALSE_ALARM,
                graded("vanished-read", false, example("lost-write")).grade());
    }

    @Test
    void anAnomalyThatTheContractAllowsDoesNotCount() {
        assertEquals(
                Grade.MISSED,
                graded("legal-loss", true, example("legal-loss-acks-1")).grade());
        assertEquals(
                Grade.CORRECT,
                graded("lost-write", false, example("legal-loss-acks-1")).grade());
    }

    @Test
    void anOutageCountsOnlyIfItIsAViolation() {
        assertEquals(
                Grade.CORRECT,
                graded("unavailable", true, example("unavailable")).grade());
        assertEquals(
                Grade.MISSED,
                graded("unavailable", true, verdict(List.of(), OUTAGE)).grade());
        assertEquals(
                Grade.CORRECT,
                graded("unavailable", false, verdict(List.of(), OUTAGE)).grade());
    }

    @Test
    void anUnknownRunIsNeverCorrectAndGivesItsReason() {
        Verdict unknown = verdict(List.of(NO_WITNESS), SHORT_PAUSE);
        assertEquals(Grade.MISSED, graded("lost-write", true, unknown).grade());
        assertEquals(
                new GradedRun(Grade.UNPROVEN, "unknown: no witness of f1", 0), graded("lost-write", false, unknown));
    }
}
