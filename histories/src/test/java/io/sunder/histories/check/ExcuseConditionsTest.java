package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.AnomalyKind;
import org.junit.jupiter.api.Test;

/**
 * Each history has one violation, and meets all conditions of an excuse except one. The test is named for that
 * condition. Mutation testing showed that no other test fails without it.
 */
class ExcuseConditionsTest extends HistoryCases {
    /** Only value 10 can have had offset 0 in the first log, and it is too young for retention. */
    @Test
    void aSendThatNobodySawLimitsTheAgeOfAnUnreadOffset() {
        expectViolations(1, AnomalyKind.POLL_SKIP, """
                header unclean-leader-election=true min-insync-replicas=1 retention-ms=1000
                controller: a 1 epoch=0 isr=1
                @2s
                4: send a 10
                4: info
                1: send a 11 @ 1
                2: assign-beginning a
                2: read a 1=11
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                3: send a 20 @ 0
                """ + finalRead(1, "0=20"));
    }

    /** The record is gone after the clean election. The unclean one comes too late to explain that. */
    @Test
    void aRecordThatWasCommittedBeforeACleanElectionDoesNotWaitForARestoration() {
        expectViolations(1, AnomalyKind.VANISHED_READ, """
                header acks=1 unclean-leader-election=true
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                2: assign-beginning a
                2: read a 0=10
                controller: a 2 epoch=1 isr=1,2
                9: end a=0
                controller: a 2 epoch=1 isr=1,2
                controller: a 3 epoch=2 isr=3
                9: assign-beginning a
                9: read
                """);
    }

    /** Broker 3 leads beside broker 2 after its wipe, so its second election may lose nothing. */
    @Test
    void aWipedReplicaThatLedAfterMissedEpochsHasRecovered() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header min-insync-replicas=1
                1: send a 10 @ 0
                observer: a 2 epoch=4 isr=2,3
                nemesis: wipe f begin 3
                nemesis: wipe f witness gone
                nemesis: wipe f end 3
                observer: a 3 epoch=6 isr=2,3
                observer: a -1 epoch=6 isr=
                observer: a 3 epoch=7 isr=3
                1: send a 11 @ 0
                """ + finalRead(1, "0=11"));
    }

    /** The record was written after the wipe, and a kill loses nothing. */
    @Test
    void aWipedReplicaThatLedAnOfflinePartitionHasRecovered() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header replication-factor=1 min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                nemesis: wipe f1 begin 1
                nemesis: wipe f1 witness gone
                controller: a -1 epoch=1 isr=1
                nemesis: wipe f1 end 1
                controller: a 1 epoch=2 isr=1
                observer: a 1 epoch=2 isr=1
                1: send a 10 @ 0
                controller: a 1 epoch=2 isr=1
                nemesis: kill f2 begin 1
                nemesis: kill f2 witness gone
                controller: a -1 epoch=3 isr=1
                nemesis: kill f2 end 1
                controller: a 1 epoch=4 isr=1
                1: send a 20 @ 0
                """ + finalRead(1, "0=20"));
    }

    /** Retention could explain the skip between two polls, but the final read still finds offset 0. */
    @Test
    void anExcusedSkipDoesNotExcuseALaterOneOfTheSameRecord() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header retention-ms=1000
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                @2s
                controller: a 2 epoch=1 isr=1,2,3
                2: assign a
                2: read a 0=10
                2: read a 2=12
                observer: a 2 epoch=1 isr=1,2,3
                """ + finalRead(3, "0=10 2=12"));
    }

    /** The expiry of the producer allows the copy at offset 2, but not the gap at offset 1. */
    @Test
    void anAllowedDuplicateDoesNotReplaceTheAcknowledgedCopy() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header producer-id-expiration-ms=5000
                1: send a 10 by 1 @ 0
                @1s
                1: send a 11 by 1 @ 1
                @7s
                2: send a 12 by 2 @ 3
                @20s
                """ + finalRead(4, "0=10 2=11 3=12"));
    }

    /** In the final log, offset 1 is of epoch 0. So broker 2 had it, whatever an earlier poll said. */
    @Test
    void onlyTheLeaderEpochsOfTheFinalReadShowWhatAnElectionKept() {
        expectViolations(1, AnomalyKind.STALE_END_OFFSET, """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10
                1: info
                2: send a 11
                2: info
                5: end a=2
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                6: end a=1
                9: read a 0=10 1=11 leader-epochs a=0@0+1@1
                """ + finalRead(2, "0=10 1=11 leader-epochs a=0@0"));
    }

    /** Consumers 2 and 3 may be a share group, but neither receives value 11. */
    @Test
    void aSkipIsNoShareOfAnotherMemberUnlessThatMemberReceivedTheRecord() {
        expectViolations(1, AnomalyKind.INT_POLL_SKIP, """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: subscribe t
                3: subscribe t
                3: read a 0=10 2=12
                """ + finalRead(3, "0=10 1=11 2=12"));
    }

    /** Value 11 was fsynced before the setting changed. Only value 12 may be lost. */
    @Test
    void aLaterAppendWithoutAFlushDoesNotUndoAnEarlierFlush() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header replication-factor=1 min-insync-replicas=1 flush-messages=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                contract: a flush-messages=1000
                1: send a 12 @ 2
                controller: a 1 epoch=0 isr=1
                nemesis: power-loss f begin 1 effects crash=1,data-loss=1,power-loss=1
                nemesis: power-loss f witness gone
                controller: a -1 epoch=1 isr=1
                nemesis: power-loss f end 1
                controller: a 1 epoch=2 isr=1
                """ + finalRead(1, "0=10"));
    }

    /** The controller reports every ISR, so the third replica cannot have been the second copy. */
    @Test
    void aReplicaThatTheControllerNeverHadInTheIsrHoldsNoCopy() {
        expectViolations(1, AnomalyKind.ACK_BELOW_MIN_ISR, """
                header min-insync-replicas=2
                controller: a 1 epoch=0 isr=1,2
                nemesis: kill f begin 1
                nemesis: kill f witness gone
                controller: a 2 epoch=1 isr=2
                1: send a 10 @ 0
                nemesis: kill f end 1
                controller: a 2 epoch=1 isr=1,2
                """ + finalRead(1, "0=10"));
    }

    /** The only transaction starts at offset 2, not among the deleted records. */
    @Test
    void aTransactionAboveTheLogStartDoesNotHoldTheEndOffsetThere() {
        expectViolations(1, AnomalyKind.STALE_END_OFFSET, """
                header
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11
                1: info
                3: txn a 12 @ 2
                nemesis: delete-records f begin a effects record-deletion=a<1
                nemesis: delete-records f witness seen
                nemesis: delete-records f end a effects record-deletion=a<1
                5: end a=1
                """ + finalRead(4, "1=11 2=12"));
    }

    /** Broker 2 had offset 1 when it was elected, and broker 3 had no other log that a reader could see. */
    @Test
    void aCleanElectionIsNotLossyBecauseALaterOneIs() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 3 epoch=0 isr=1,3
                controller: a 1 epoch=1 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                controller: a 1 epoch=1 isr=1
                controller: a 2 epoch=2 isr=2
                """ + finalRead(3, "0=10 2=12"));
    }

    /** Broker 2 followed broker 1, which had replaced value 11. So value 11 cannot return. */
    @Test
    void aReplicaThatRejoinedTheIsrCannotRestoreTheLogOfAnEarlierLeader() {
        expectViolations(1, AnomalyKind.LOST_WRITE, """
                header acks=1
                observer: a 3 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                observer: a 1 epoch=1 isr=1
                observer: a 1 epoch=1 isr=1,3
                1: send a 12 @ 1
                observer: a 1 epoch=1 isr=1,2,3
                observer: a 2 epoch=2 isr=1,2,3
                """ + finalRead(2, "0=10 1=11"));
    }
}
