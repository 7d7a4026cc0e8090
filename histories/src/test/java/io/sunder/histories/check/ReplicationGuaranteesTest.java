package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests the minimum ISR, the members of the ISR, the last stable offset, and the order of sends that timed out. */
class ReplicationGuaranteesTest extends HistoryCases {

    @TestFactory
    Stream<DynamicTest> theMinimumIsr() {
        String history = """
                header %s
                observer: a 3 epoch=7 isr=1,2,3
                observer: a 3 epoch=7 isr=%s
                1: send a 40 @ 0
                2: read a 0=40
                %s
                observer: a 3 epoch=7 isr=1,2,3
                8: end a=1
                8: assign-beginning a
                8: read a 0=40
                """;
        return Stream.of(
                historyCase(
                        "the leader acknowledges alone",
                        "invalid ack-below-min-isr/violation*1",
                        history.formatted("acks=all", "3", "observer: a 3 epoch=7 isr=3")),
                historyCase("the ISR may have grown before the send", "valid", history.formatted("acks=all", "3", "#")),
                historyCase(
                        "the ISR has its minimum size",
                        "valid",
                        history.formatted("acks=all", "2,3", "observer: a 3 epoch=7 isr=2,3")),
                historyCase(
                        "the high watermark advances",
                        "invalid commit-below-min-isr/violation*1",
                        history.formatted("acks=1", "3", "observer: a 3 epoch=7 isr=3")),
                historyCase(
                        "it may, without eligible leader replicas",
                        "valid",
                        history.formatted(
                                "acks=1 eligible-leader-replicas=false", "3", "observer: a 3 epoch=7 isr=3")));
    }

    @TestFactory
    Stream<DynamicTest> membersOfTheIsr() {
        String history = """
                observer: a 3 epoch=7 isr=1,2,3
                1: send a 40 @ 0
                1: send a 41 @ 1
                5: replica 1 a start=0 hw=1 %s
                observer: a 3 epoch=7 isr=%s
                2: read a 0=40 1=41
                """;
        return Stream.of(
                historyCase(
                        "a member lacks an acknowledged record",
                        "invalid incomplete-isr-member/violation*1",
                        history.formatted("end=1 0=40", "1,2,3")),
                historyCase("only its high watermark lags", "valid", history.formatted("end=2 0=40 1=41", "1,2,3")),
                historyCase("its log end offset is unknown", "valid", history.formatted("0=40", "1,2,3")),
                historyCase("it may have left the ISR before", "valid", history.formatted("end=1 0=40", "2,3")));
    }

    @TestFactory
    Stream<DynamicTest> faultsAfterTheLastObservation() {
        String history = """
                observer: a 3 epoch=7 isr=1,2,3
                nemesis: cut f1 begin %1$s effects partition=%1$s
                nemesis: cut f1 witness x
                1: send a 40 @ 0
                5: replica 1 a start=0 hw=0 end=0
                nemesis: cut f1 end %1$s
                2: read a 0=40
                """;
        return Stream.of(
                historyCase("a cut between replicas may shrink the ISR", "valid", history.formatted("1>3")),
                historyCase(
                        "a cut between other nodes cannot",
                        "invalid incomplete-isr-member/violation*1",
                        history.formatted("4>5")));
    }

    @TestFactory
    Stream<DynamicTest> theLastStableOffset() {
        String history = """
                1: begin a 40
                5: end a=%s
                1: commit[%s] a 40 @ 0
                2: read a 0=40
                """;
        return Stream.of(
                historyCase(
                        "it passes an open transaction",
                        "invalid unstable-end-offset/violation*1",
                        history.formatted("1", "3")),
                historyCase("the commit had been requested", "valid", history.formatted("2", "1")),
                historyCase("it stays at the open transaction", "valid", history.formatted("0", "3")));
    }

    @TestFactory
    Stream<DynamicTest> sendsThatTimedOut() {
        String history = """
                %s
                2: read a %s
                """;
        return Stream.of(
                historyCase(
                        "one lands before a record that was acknowledged earlier",
                        "invalid realtime-reorder/violation*1",
                        history.formatted("1: send a 40 @ 1\n3: send a 41\n3: info", "0=41 1=40")),
                historyCase(
                        "one lands after a later record",
                        "valid",
                        history.formatted("3: send a 41\n3: info\n1: send a 40 @ 0", "0=40 1=41")));
    }

    @TestFactory
    Stream<DynamicTest> transactionsOfUnknownOutcome() {
        String history = """
                header
                1: begin a 40 | b 41
                1: doubt
                %s
                8: end a=2 b=%s
                8: assign-beginning a b
                8: read %s
                """;
        return Stream.of(
                historyCase(
                        "the other partition continues without its record",
                        "invalid torn-txn/violation*1",
                        history.formatted("3: send b 42 @ 0", "1", "a 0=40, b 0=42")),
                historyCase("no record is visible", "valid", history.formatted("3: send b 42 @ 0", "1", "b 0=42")));
    }

    @TestFactory
    Stream<DynamicTest> aHistoryWithoutSends() {
        return Stream.of(historyCase(
                "it has gaps, and no phantoms",
                "unknown int-poll-skip/undecided*1",
                "2: assign a\n2: read a 5=40 7=41"));
    }

    @TestFactory
    Stream<DynamicTest> sendsWithoutAnAcknowledgement() {
        String history = """
                header acks=%s idempotence=false
                1: send a 40 @ ?
                3: send a 41 @ ?
                2: read a 0=41 1=40
                """;
        return Stream.of(
                historyCase("with acks=0, a later send may be written first", "unknown", history.formatted("0")),
                historyCase(
                        "with acks=all, it may not", "invalid realtime-reorder/violation*1", history.formatted("all")));
    }

    @TestFactory
    Stream<DynamicTest> acknowledgementsWithoutOffsets() {
        String history = """
                observer: a 3 epoch=7 isr=1,2,3
                1: send a 40 @ ?
                5: end a=%s
                2: read a 0=40
                """;
        return Stream.of(
                historyCase(
                        "a later read shows that the end offset was stale",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("0")),
                historyCase("the end offset includes the record", "valid", history.formatted("1")));
    }

    @TestFactory
    Stream<DynamicTest> anIsrMemberThatLacksALostRecord() {
        String history = """
                observer: a 3 epoch=7 isr=1,2,3
                1: send a 40 @ 0
                5: replica 1 a start=0 hw=0 end=0
                observer: a 3 epoch=7 isr=1,2,3
                8: end a=%s
                8: assign-beginning a
                8: read %s
                """;
        return Stream.of(
                historyCase("only the loss is reported", "invalid lost-write/violation*1", history.formatted("0", "")),
                historyCase(
                        "the member is reported if the record survives",
                        "invalid incomplete-isr-member/violation*1",
                        history.formatted("1", "a 0=40")));
    }

    @Test
    void aFollowerThatLacksARecordAfterwardsDidNotAcknowledgeIt() {
        String history = """
                header
                observer: a 2 epoch=6 isr=1,2,3
                observer: a 3 epoch=7 isr=1,2,3
                observer: a 3 epoch=7 isr=3
                1: send a 40 @ 0
                %s
                observer: a 1 leo=0 hw=0
                observer: a 2 leo=%d hw=0
                observer: a 3 epoch=7 isr=1,2,3
                """ + finalRead(1, "0=40");
        expectViolations(1, AnomalyKind.ACK_BELOW_MIN_ISR, history.formatted("", 0));
        expectViolations(0, AnomalyKind.ACK_BELOW_MIN_ISR, history.formatted("", 1));
        expectViolations(0, AnomalyKind.ACK_BELOW_MIN_ISR, history.formatted(fault("wipe", "f1", "2"), 0));
    }

    @Test
    void aRecordThatWaitsWhileTheIsrShrinksMustNotBecomeVisible() {
        String history = """
                header %s
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 40
                controller: a 1 epoch=0 isr=1
                2: read a 0=40
                observer: a 2 leo=%d hw=0
                observer: a 3 leo=0 hw=0
                controller: a 1 epoch=0 isr=1,2,3
                1: %s
                """ + finalRead(1, "0=40");
        expect("invalid commit-below-min-isr/violation*1", history.formatted("", 0, "ok 0"));
        expectViolations(1, AnomalyKind.COMMIT_BELOW_MIN_ISR, history.formatted("", 0, "info"));
        expect("invalid commit-below-min-isr/violation*1", history.formatted("acks=1", 0, "ok 0"));
        expect("valid", history.formatted("", 1, "ok 0"));
        expect("valid", history.formatted("eligible-leader-replicas=false", 0, "ok 0"));
    }

    @Test
    void aDeposedLeaderMayAcknowledgeWhatItTruncatesAfterAnUncleanElection() {
        expect("valid legal-loss/allowed*1", """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                1: send a 40 @ 0
                observer: a 1 leo=0 hw=0
                observer: a 2 leo=0 hw=0
                controller: a 2 epoch=1 isr=1,2
                """ + finalRead(0, ""));
    }

    @Test
    void aLaterLossDoesNotHideACommitBelowTheMinimum() {
        expectViolations(1, AnomalyKind.ACK_BELOW_MIN_ISR, """
                header unclean-leader-election=true
                controller: a 1 epoch=0 isr=1
                1: send a 40 @ 0
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                """ + finalRead(0, ""));
    }

    @Test
    void onlyTheHighWatermarkOfAFollowerFallsAndOnlyToThatOfANewLeader() {
        String history = """
                header
                controller: a 1 epoch=0 isr=1,2,3
                %s
                1: send a 10 @ 0
                1: send a 11 @ 1
                5: replica %d a start=0 hw=2 0=10 1=11
                %s
                5: replica %2$d a start=0 hw=1 end=2 0=10 1=11
                """ + finalRead(2, "0=10 1=11");
        String elected = "controller: a 2 epoch=1 isr=1,2,3\nobserver: a 2 epoch=1 isr=1,2,3 reported-by=[1,2,3]";
        expect("valid high-watermark-regression/note*1", history.formatted("", 3, elected));
        expect("invalid high-watermark-regression/violation*1", history.formatted("", 2, elected));
        expect("invalid high-watermark-regression/violation*1", history.formatted(elected, 3, ""));
        String unobserved = history.formatted("", 3, "").replaceAll("controller.*", "");
        expectOutcome(Outcome.UNKNOWN, unobserved);
        expectOutcome(
                Outcome.INVALID, unobserved.replace("header", "header replication-factor=1 min-insync-replicas=1"));
    }
}
