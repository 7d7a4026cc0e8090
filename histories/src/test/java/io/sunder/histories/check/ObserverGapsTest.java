package io.sunder.histories.check;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** What the observer did not report may have happened, if a fault can have caused it. */
class ObserverGapsTest extends HistoryCases {
    @Test
    void anElectionMayPrecedeTheFirstReport() {
        String history = """
                header acks=1 idempotence=false
                1: send a 40 @ 0
                nemesis: kill f1 begin 1
                nemesis: kill f1 witness seen
                2: send a 41 @ 0
                observer: a 2 epoch=%s isr=2,3
                nemesis: kill f1 end 1
                observer: a 2 epoch=%1$s isr=1,2,3
                8: end a=1
                8: assign-beginning a
                8: read a 0=41
                """;
        expectOutcome(Outcome.UNKNOWN, history.formatted("1"));
        expectOutcome(Outcome.INVALID, history.formatted("0"));
    }

    @Test
    void anElectionMayFollowALastReportDuringTheFault() {
        String history = """
                header acks=1 idempotence=false
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 40 @ 0
                nemesis: kill f1 begin %1$s
                nemesis: kill f1 witness seen
                observer: a 1 epoch=0 isr=1,2,3
                2: send a 41 @ 0
                nemesis: kill f1 end %1$s
                8: end a=1
                8: assign-beginning a
                8: read a 0=41
                """;
        expectOutcome(Outcome.UNKNOWN, history.formatted("1"));
        expectOutcome(Outcome.INVALID, history.formatted("3"));
    }

    @Test
    void anUncleanElectionMayEndAnOutageUnobserved() {
        String history = """
                header unclean-leader-election=%s min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: send a 40 @ 0
                nemesis: kill f1 begin 1
                nemesis: kill f1 witness seen
                observer: a -1 epoch=1 isr=1
                2: send a 41 @ 0
                nemesis: kill f1 end 1
                8: end a=1
                8: assign-beginning a
                8: read a 0=41
                """;
        expectOutcome(Outcome.UNKNOWN, history.formatted("true"));
        expectOutcome(Outcome.INVALID, history.formatted("false"));
    }

    @Test
    void aReplicaMayLeaveTheIsrAndRejoinBetweenTwoReports() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2,3
                nemesis: kill f1 begin %1$s
                nemesis: kill f1 witness seen
                1: send a 40 @ 0
                nemesis: kill f1 end %1$s
                5: replica 2 a start=0 hw=0 end=0
                observer: a 1 epoch=0 isr=1,2,3
                8: end a=1
                8: assign-beginning a
                8: read a 0=40
                """;
        expectOutcome(Outcome.VALID, history.formatted("2"));
        expectOutcome(Outcome.INVALID, history.formatted("3"));
    }

    @Test
    void aBrokerThatIsNotTheLeaderMayReportAnOldIsr() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2]
                1: send a 40 @ 0
                observer: a 1 epoch=0 isr=1,2,3 reported-by=[%1$s]
                5: replica 3 a start=0 hw=0 end=0
                observer: a 1 epoch=0 isr=1,2,3 reported-by=[%1$s]
                observer: a 1 epoch=0 isr=1,2,3
                8: end a=1
                8: assign-beginning a
                8: read a 0=40
                """;
        expectOutcome(Outcome.VALID, history.formatted("3"));
        expectOutcome(Outcome.INVALID, history.formatted("1"));
    }

    @Test
    void theElectedReplicaMayHaveLeftTheIsrUnobserved() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1,2,3
                nemesis: cut f1 begin %1$s effects partition=%1$s
                nemesis: cut f1 witness seen
                1: send a 40 @ 0
                observer: a 2 epoch=1 isr=2,3
                nemesis: cut f1 end %1$s
                observer: a 2 epoch=1 isr=1,2,3
                8: end a=0
                8: assign-beginning a
                8: read
                """;
        expectOutcome(Outcome.UNKNOWN, history.formatted("2>1"));
        expectOutcome(Outcome.INVALID, history.formatted("4>5"));
    }

    @Test
    void followersThatAreDeadHoldNoRecordWhateverTheIsr() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2,3
                nemesis: kill f1 begin 2
                nemesis: kill f1 witness seen
                nemesis: kill f2 begin %1$s
                nemesis: kill f2 witness seen
                1: send a 40 @ 0
                nemesis: kill f1 end 2
                nemesis: kill f2 end %1$s
                observer: a 1 epoch=0 isr=1,2,3
                8: end a=1
                8: assign-beginning a
                8: read a 0=40
                """;
        expectOutcome(Outcome.INVALID, history.formatted("3"));
        expectOutcome(Outcome.VALID, history.formatted("4"));
    }

    @Test
    void aWipedLeaderHasRecoveredOnceItFollowsItsSuccessor() {
        String history = """
                header min-insync-replicas=2 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                1: send a 40 @ 0
                nemesis: wipe f1 begin 1
                nemesis: wipe f1 witness seen
                nemesis: wipe f1 end 1
                %s
                nemesis: wipe f2 begin 2
                nemesis: wipe f2 witness seen
                nemesis: wipe f2 end 2
                observer: a 1 epoch=2 isr=1
                8: end a=0
                8: assign-beginning a
                8: read
                """;
        expectOutcome(Outcome.INVALID, history.formatted("observer: a 2 epoch=1 isr=1,2"));
        expectOutcome(Outcome.VALID, history.formatted("observer: a 2 epoch=1 isr=2"));
    }
}
