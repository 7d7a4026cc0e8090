package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** An election that was not observed leaves a loss undecided only if its winner can have lacked the record. */
class UnobservedElectionsTest extends HistoryCases {
    /** The leader dies after the last report, and another record takes the offset of one that it has committed. */
    private static String afterLastReport(boolean unclean, String isr, String faults) {
        return """
                header unclean-leader-election=%s min-insync-replicas=1
                controller: a 1 epoch=0 isr=1,2,3
                controller: a 1 epoch=0 isr=%s
                1: send a 10 @ 0
                controller: a 1 epoch=0 isr=%2$s
                """.formatted(unclean, isr) + fault("kill", "f1", "1") + faults + "1: send a 20 @ 0\n"
                + finalRead(1, "0=20");
    }

    @Test
    void anUncleanElectionNeedsAReplicaOutsideTheIsr() {
        expectOutcome(Outcome.UNKNOWN, afterLastReport(true, "1,2", ""));
        expectOutcome(Outcome.INVALID, afterLastReport(true, "1,2,3", ""));
        expectOutcome(Outcome.INVALID, afterLastReport(false, "1,2", ""));
    }

    @Test
    void aReassignmentMayAddAReplicaOutsideTheIsr() {
        expectOutcome(
                Outcome.UNKNOWN, afterLastReport(true, "1,2,3", fault("reassign", "f2", "a effects reassignment=a")));
        expectOutcome(
                Outcome.INVALID, afterLastReport(true, "1,2,3", fault("reassign", "f2", "b effects reassignment=b")));
    }

    @Test
    void aCleanElectionLosesNothingWhileOneIsrMemberKeepsItsDisk() {
        String one = fault("wipe", "f2", "2");
        expectOutcome(Outcome.INVALID, afterLastReport(false, "1,2", one));
        expectOutcome(Outcome.VALID, afterLastReport(false, "1,2", one + fault("wipe", "f3", "1")));
    }

    @Test
    void aLaterDiskFaultExplainsNoLossBeforeTheFirstReport() {
        String report = "observer: a 2 epoch=3 isr=1,2,3\n";
        String history = "header min-insync-replicas=1\n1: send a 10 @ 0\n" + fault("kill", "f1", "1")
                + "%s1: send a 20 @ 0\n" + report + "%s" + report + finalRead(1, "0=20");
        expectOutcome(Outcome.UNKNOWN, history.formatted(fault("wipe", "f2", "1"), ""));
        expectOutcome(Outcome.INVALID, history.formatted("", fault("wipe", "f2", "1")));
    }

    @Test
    void theOnlyReplicaLosesARecordOnlyWithItsDisk() {
        String history =
                "header acks=1 replication-factor=1 min-insync-replicas=1\n1: send a 10 @ 0\n%s1: send a 20 @ 0\n"
                        + finalRead(1, "0=20");
        expectOutcome(Outcome.UNKNOWN, history.formatted(fault("wipe", "f1", "1")));
        expectOutcome(Outcome.INVALID, history.formatted(fault("kill", "f1", "1")));
    }

    @Test
    void aMissedLeaderLacksARecordOnlyIfItHasReturnedFromADiskFault() {
        String history = """
                header min-insync-replicas=1
                observer: a 2 epoch=4 isr=2,3
                1: send a 10 @ 0
                %s
                observer: a -1 epoch=6 isr=
                observer: a 2 epoch=7 isr=2
                %s
                1: send a 20 @ 0
                """ + finalRead(1, "0=20");
        String begin = "nemesis: wipe f1 begin 3\nnemesis: wipe f1 witness gone\n";
        String end = "nemesis: wipe f1 end 3";
        expectOutcome(Outcome.UNKNOWN, history.formatted(begin + end, ""));
        expectOutcome(Outcome.INVALID, history.formatted(begin, end));
        expectOutcome(Outcome.INVALID, history.formatted("", ""));
    }
}
