package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.LossyElections;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.notation.RecordedForm;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

/**
 * False alarms that the simulation of the built-in broker found, each with a similar history that is a real anomaly.
 */
class SimulationFindingsTest extends HistoryCases {
    @Test
    void aLeaderCountsAnOldIsrUntilItLearnsOfTheNewOne() {
        String history = """
                header min-insync-replicas=2 replication-factor=3
                observer: a 1 epoch=0 isr=1,2,3
                observer: a 1 epoch=0 isr=1 reported-by=[%s]
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1 reported-by=[1,2,3]
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expect("valid", history.formatted("3"));
        expect("valid", history.formatted(""));
        expect("invalid ack-below-min-isr/violation*1", history.formatted("1"));
    }

    @Test
    void unobservedElectionsMayRemoveARecordAndRestoreIt() {
        String history = """
                header unclean-leader-election=%s replication-factor=3
                1: send a 10 @ 0
                5: replica 1 a start=0 hw=1 0=10
                2: send a 11
                2: info
                5: replica 1 a start=0 hw=1 0=11
                nemesis: kill f1 begin 1
                nemesis: kill f1 witness gone
                nemesis: kill f1 end 1
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.UNKNOWN, history.formatted(true));
        expectOutcome(Outcome.INVALID, history.formatted(false));
    }

    @Test
    void aLeaderMayOutlastItsSuccessorAndServeTheEndOffsetOfATruncatedLog() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1 replication-factor=3
                observer: a 1 epoch=0 isr=1,2,3 reported-by=[1,2,3]
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2,3]
                1: send a 11 @ 1
                observer: a 2 epoch=1 isr=2 reported-by=[%s]
                observer: a 3 epoch=2 isr=3 reported-by=[2,3]
                2: end a=2
                2: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.VALID, history.formatted("2"));
        expectOutcome(Outcome.INVALID, history.formatted("1,2"));
    }

    @Test
    void anElectionMayPrecedeTheMomentThatThePreviousLeaderLearnsOfItsOwnEpoch() {
        String history = """
                header unclean-leader-election=%s min-insync-replicas=1 replication-factor=2
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2]
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1 reported-by=[1,2]
                1: send a 11 @ 1
                observer: a 1 epoch=1 isr=1 reported-by=[2]
                2: end a=2
                observer: a 2 epoch=2 isr=2 reported-by=[2]
                2: end a=1
                observer: a 1 epoch=0 isr=1 reported-by=[1]
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.VALID, history.formatted(true));
        expectOutcome(Outcome.INVALID, history.formatted(false));
    }

    @Test
    void aShortFinalLogDoesNotShowThatAnOffsetWasUsedOnlyOnce() {
        String history = """
                header acks=1 unclean-leader-election=true min-insync-replicas=1 replication-factor=3
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                %s
                1: send a 11 @ 0
                2: assign-beginning a
                2: read a 0=11
                observer: a %s
                observer: a 3 epoch=2 isr=3
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        String election = "2 epoch=1 isr=1,2";
        expectOutcome(Outcome.VALID, history.formatted("observer: a " + election, election));
        expectOutcome(Outcome.INVALID, history.formatted("observer: a 1 epoch=0 isr=1,2", "1 epoch=1 isr=1,2"));
    }

    @Test
    void anUncleanElectionMayRestoreTheTailThatACleanOneRemoved() {
        String history = """
                header acks=1 unclean-leader-election=%s min-insync-replicas=1 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                observer: a 2 epoch=1 isr=2
                2: send a 11 @ 0
                2: send a 12 @ 1
                5: read a 0=11 1=12
                observer: a 1 epoch=2 isr=1
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.VALID, history.formatted(true));
        expectOutcome(Outcome.INVALID, history.formatted(false));
    }

    @Test
    void aRestartedLeaderHasNotRecoveredWhileAnotherReplicaIsInSync() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1,2
                nemesis: %1$s f1 begin 1
                nemesis: %1$s f1 witness gone
                nemesis: %1$s f1 end 1
                observer: a 1 epoch=0 isr=1,2
                observer: a 2 epoch=1 isr=2
                observer: a 1 epoch=2 isr=1
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.VALID, history.formatted("wipe"));
        expectOutcome(Outcome.INVALID, history.formatted("kill"));
    }

    @Test
    void aWipedReplicaMayHaveBeenTheLastLeaderInAnEpochThatWasNotObserved() {
        String history = """
                header min-insync-replicas=2 replication-factor=3
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1
                nemesis: kill f1 begin 1
                nemesis: kill f1 witness gone
                nemesis: wipe f2 begin 2
                nemesis: wipe f2 witness gone
                nemesis: kill f1 end 1
                nemesis: wipe f2 end 2
                observer: a 2 epoch=%d isr=2
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.UNKNOWN, history.formatted(4));
        expectOutcome(Outcome.INVALID, history.formatted(1));
    }

    @Test
    void electingTheLastLeaderIsUncleanWhileAnotherReplicaIsEligible() {
        String history = """
                header unclean-leader-election=%s min-insync-replicas=2 replication-factor=3
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1 elr=[2]
                nemesis: wipe f1 begin 1
                nemesis: wipe f1 witness gone
                nemesis: wipe f1 end 1
                observer: a -1 epoch=1 isr= elr=[2]
                observer: a 1 epoch=2 isr=1
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.VALID, history.formatted(true));
        expectOutcome(Outcome.INVALID, history.formatted(false));
    }

    @Test
    void aLeaderThatRestartsBeforeItIsFencedHasNotLedAgain() throws IOException {
        String history = """
                header eligible-leader-replicas=false min-insync-replicas=1 replication-factor=3
                observer: a 2 epoch=0 isr=2 reported-by=[1,2,3]
                nemesis: wipe f1 begin 2
                nemesis: wipe f1 witness gone
                nemesis: wipe f1 end 2
                @2s
                observer: a 2 leader
                observer: a 2 epoch=0 isr=2 reported-by=[1,2,3] as-of=5
                observer: a -1 epoch=1 isr=2 reported-by=[1,2,3] as-of=6
                observer: a 2 epoch=2 isr=2 reported-by=[1,2,3] as-of=7
                """;
        assertFalse(forbidsLossInEpoch2(history, "'role':'leader','epoch':0,'leo':0,'hw':0"));
        assertTrue(forbidsLossInEpoch2(history, "'epoch':0,'leo':0,'hw':0,'as-of':4"));
    }

    /** Replaces the role change in a history with another report of that replica. */
    private boolean forbidsLossInEpoch2(String history, String report) throws IOException {
        Path file = HistoryText.write(directory, history);
        Files.writeString(file, Files.readString(file).replace("\"role\":\"leader\"", report.replace('\'', '"')));
        return LossyElections.forbidLoss(HistoryIndex.of(file), "a", 2);
    }

    @Test
    void theElectionOfADeadBrokerIsNotItsRecovery() {
        String history = """
                header eligible-leader-replicas=false min-insync-replicas=2 replication-factor=3
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2,3]
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2,3]
                nemesis: wipe f1 begin 2
                nemesis: wipe f1 witness gone
                observer: a 1 epoch=0 isr=1,2
                nemesis: wipe f1 end 2
                observer: a 2 epoch=1 isr=2 reported-by=[%1$s]
                observer: a -1 epoch=2 isr=2 reported-by=[%1$s]
                observer: a 2 epoch=3 isr=2 reported-by=[2,3]
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.VALID, history.formatted("3"));
        expectOutcome(Outcome.INVALID, history.formatted("2,3"));
        // The broker that returns learns that the partition is offline, which does not show that it has led.
        String elected = "observer: a 2 epoch=3";
        String returned = "observer: a -1 epoch=2 isr=2 reported-by=[2,3]\n";
        expectOutcome(
                Outcome.VALID, history.replace(elected, returned + elected).formatted("3"));
    }

    @Test
    void anAcknowledgedRecordMayGiveWayToOneThatWasReadBeforeIt() {
        String history = """
                header unclean-leader-election=%s min-insync-replicas=1 replication-factor=2
                observer: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                5: read a 0=10
                observer: a 2 epoch=1 isr=2
                2: send a 11 @ 0
                observer: a 2 epoch=1 isr=2
                observer: a 1 epoch=2 isr=1
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.VALID, history.formatted(true));
        expectOutcome(Outcome.INVALID, history.formatted(false));
    }

    @Test
    void aDeposedLeaderMayLeaveTheIsrUnseenInARecordedHistory() throws IOException {
        String history = """
                header min-insync-replicas=1 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                observer: a 2 epoch=1 isr=1,2
                1: send a 10 @ 0
                2: end a=0
                observer: a 2 epoch=1 isr=1,2
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.INVALID, history);

        Path file = Files.write(
                directory.resolve("recorded.jsonl"),
                RecordedForm.of(HistoryText.lines(history), EnumSet.allOf(RecordedForm.Bound.class)));
        assertEquals(Outcome.VALID, HistoryCheck.check(file).outcome());
    }

    @Test
    void aCleanElectionMayRestoreAnUncommittedTail() {
        String history = """
                header acks=1 min-insync-replicas=2 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                observer: a 2 epoch=1 isr=2 elr=[1]
                2: send a 11 @ 0
                %s
                observer: a 2 epoch=1 isr=2 elr=[1]
                observer: a 1 epoch=2 isr=1 elr=[2]
                observer: a 1 epoch=2 isr=1,2
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        expectOutcome(Outcome.VALID, history.formatted(""));
        expectOutcome(Outcome.INVALID, history.formatted("5: read a 0=11"));
    }

    /** A slice of a run on Kafka 4.1.1 with acks=1. Compaction has hidden that the later record was lost. */
    @Test
    void aRecordBehindARestoredTailIsNotOutOfOrder() {
        Verdict verdict = HistoryCheck.check(Path.of("src/test/resources/findings/restored-compacted-tail.jsonl.zst"));

        assertEquals(0, verdict.count(AnomalyKind.REALTIME_REORDER, AnomalyClass.VIOLATION));
        assertEquals(1, verdict.count(AnomalyKind.REALTIME_REORDER, AnomalyClass.ALLOWED));
    }

    /** Broker 3 restores the tail of broker 1. Without compaction, a record of that tail would have offset 0. */
    @Test
    void onlyCompactionLeavesAGapWhereARestoredTailHasReplacedARecord() {
        String history = """
                header acks=1 min-insync-replicas=2 replication-factor=3 cleanup-policy=%s
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 10 of k
                1: info
                2: send a 11 of k @ 1
                observer: a 2 epoch=1 isr=2,3
                2: send a 12 of m @ 0
                observer: a 3 epoch=2 isr=3
                observer: a 3 epoch=2 isr=1,2,3
                3: end a=2
                4: assign-beginning a
                4: read a 1=11
                """;
        expect("valid legal-loss/allowed*1", history.formatted("compact"));
        expect("invalid lost-write/violation*1", history.formatted("delete"));
    }

    @Test
    void reelectingALeaderThatLostDataIsUnclean() {
        String history = """
                header unclean-leader-election=%s min-insync-replicas=2 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1
                nemesis: wipe f1 begin 1
                nemesis: wipe f1 witness gone
                observer: a -1 epoch=1 isr=
                nemesis: wipe f1 end 1
                observer: a 1 epoch=2 isr=1
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.VALID, history.formatted(true));
        expectOutcome(Outcome.INVALID, history.formatted(false));
    }

    @Test
    void anEligibleReplicaMayCrashAfterTheWipedLeaderHasReturned() {
        String history = """
                header min-insync-replicas=2 replication-factor=2
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1
                nemesis: wipe f1 begin 1
                nemesis: wipe f1 witness gone
                nemesis: wipe f1 end 1
                observer: a -1 epoch=1 isr= reported-by=[1]
                nemesis: %1$s f2 begin 2
                nemesis: %1$s f2 witness gone
                nemesis: %1$s f2 end 2
                observer: a -1 epoch=1 isr= reported-by=[1]
                observer: a 1 epoch=2 isr=1
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.VALID, history.formatted("kill"));
        expectOutcome(Outcome.INVALID, history.formatted("stop"));
    }

    @Test
    void aSendWithoutAResponseMayBeOvertaken() {
        String history = """
                header acks=%s idempotence=false retries=false
                1: send a 10 by 7
                2: send a 11 by 7 @ ?
                1: ok ?
                3: end a=2
                4: assign-beginning a
                4: read a 0=11 1=10
                """;
        expectOutcome(Outcome.VALID, history.formatted("0"));
        expectOutcome(Outcome.INVALID, history.formatted("1"));
    }

    /** Broker 1 never fetches from broker 2, so it keeps offset 1 and replaces the record that broker 2 has there. */
    @Test
    void aCommitBeforeAnElectionIsObservedDoesNotShowThatTheNewLeaderHadFollowed() {
        expectOutcome(Outcome.VALID, """
                header acks=1 min-insync-replicas=1 replication-factor=2
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2]
                1: send a 10 @ 0
                1: send a 11 @ 1
                observer: a 1 epoch=0 isr=1,2 reported-by=[1,2]
                observer: a 2 epoch=1 isr=1,2 reported-by=[1,2]
                1: send a 12 @ 1
                observer: a 2 epoch=1 isr=1,2 reported-by=[1,2]
                1: send a 13 @ 2
                2: assign-beginning a
                2: read a 0=10 1=11 2=13
                observer: a 1 epoch=2 isr=1,2 reported-by=[1,2]
                3: end a=3
                4: assign-beginning a
                4: read a 0=10 1=11 2=13
                """);
    }
}
