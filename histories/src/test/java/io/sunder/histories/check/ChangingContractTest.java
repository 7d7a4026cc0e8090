package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A weaker setting excuses only what happened while it may have been in force. */
class ChangingContractTest extends HistoryCases {
    private static final String LONE_ACK = "invalid ack-below-min-isr/violation*1";
    private static final String LOWERED = "contract: a min-insync-replicas=1\n";
    private static final String RESTORED = "contract: a initial\n";
    private static final String APPLIED = "contract: a applied 1 2 3\n";

    /** Broker 1 acknowledges a record alone. */
    private static String loneAck(String header, String before, String after) {
        return """
                header %s
                observer: a 1 epoch=0 isr=1,2,3
                %s
                observer: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                observer: a 1 epoch=0 isr=1
                %s
                observer: a 1 epoch=0 isr=1,2,3
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """.formatted(header, before, after);
    }

    @Test
    void aLoweredMinimumAppliesFromItsRequest() {
        expect("valid", loneAck("", LOWERED, ""));
        expect(LONE_ACK, loneAck("", "", LOWERED));
        expect("valid", loneAck("", "", "contract: a not-before=2 min-insync-replicas=1"));
        expect(LONE_ACK, loneAck("", "contract: b min-insync-replicas=1", ""));
        expect(LONE_ACK, loneAck("assume.min-insync-replicas=2", LOWERED, ""));
    }

    @Test
    void aLoweredMinimumAppliesUntilEveryReplicaHasALaterOne() {
        expect(LONE_ACK, loneAck("", LOWERED + RESTORED + APPLIED, ""));
        expect("valid", loneAck("", LOWERED + RESTORED, APPLIED));
        expect("valid", loneAck("", LOWERED + APPLIED + RESTORED, ""));
        expect("valid", loneAck("", LOWERED + RESTORED + "contract: a applied 2 3", ""));
    }

    @Test
    void aRaisedMinimumAppliesOnceItIsConfirmed() {
        String raised = "contract: a min-insync-replicas=2\n";
        expect(LONE_ACK, loneAck("min-insync-replicas=1", raised + APPLIED, ""));
        expect("valid", loneAck("min-insync-replicas=1", raised, APPLIED));
    }

    @Test
    void aBrokerThatIsDownNeedNotConfirmAChange() {
        String down = "nemesis: kill f begin 3\n" + LOWERED + RESTORED + "contract: a applied 1 2";
        expect(LONE_ACK, loneAck("", down, "nemesis: kill f end 3"));
    }

    @Test
    void aBrokerWithDelayedThreadsMayReportSettingsThatItDoesNotUseYet() {
        String slow = "nemesis: slow f begin 1 effects slowdown=1\nnemesis: slow f witness seen\n" + LOWERED + RESTORED
                + APPLIED;
        expect("valid", loneAck("", slow, "nemesis: slow f end 1"));
        expect(LONE_ACK, loneAck("", slow + "nemesis: slow f end 1", ""));
    }

    @Test
    void anUncleanElectionMustHaveBeenAllowedWhenItTookPlace() {
        String history = """
                header min-insync-replicas=1
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                controller: a 1 epoch=0 isr=1
                1: send a 11 @ 1
                %s
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                %s
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        String allowed = "contract: a unclean-leader-election=true\n";
        expectOutcome(Outcome.VALID, history.formatted(allowed, RESTORED + APPLIED));
        expectOutcome(Outcome.INVALID, history.formatted("", allowed));
        expectOutcome(Outcome.INVALID, history.formatted(allowed + RESTORED + APPLIED, ""));
    }

    @Test
    void aLoweredMinimumExcusesALostDiskUntilTheRecordsHaveEnoughCopies() {
        String history = """
                header
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                contract: a min-insync-replicas=1
                %s
                controller: a 1 epoch=0 isr=1,2,3
                controller: a 1 epoch=0 isr=1
                %s
                nemesis: wipe f begin 1
                nemesis: wipe f witness gone
                controller: a -1 epoch=1 isr=1
                nemesis: wipe f end 1
                controller: a 1 epoch=2 isr=1
                3: end a=0
                4: assign-beginning a
                4: read
                """;
        expectOutcome(Outcome.VALID, history.formatted("", RESTORED + APPLIED));
        expectOutcome(Outcome.INVALID, history.formatted(RESTORED + APPLIED, ""));
    }

    @Test
    void cleanupRemovesOnlyRecordsThatExistedWhileItWasEnabled() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2,3
                %s
                1: send a 10 of k @ 0
                1: send a 11 of k @ 1
                %s
                @9s
                3: end a=2
                4: assign-beginning a
                4: read a 1=11
                """;
        for (String setting : List.of("retention-ms=5000", "cleanup-policy=compact")) {
            String enabled = "contract: a " + setting + "\n";
            expectOutcome(Outcome.VALID, history.formatted(enabled, "@8s\n" + RESTORED + APPLIED));
            expectOutcome(Outcome.INVALID, history.formatted(enabled + RESTORED + APPLIED, ""));
        }
        expectOutcome(Outcome.INVALID, history.formatted("contract: a retention-ms=5000", RESTORED + APPLIED));
    }

    @Test
    void aRevertedSettingExcusesNoRemovalOfWhatAllReplicasStillHad() {
        String history = """
                header replication-factor=3
                controller: a 1 epoch=0 isr=1,2,3
                contract: a %s
                1: send a 10 of k @ 0
                %s
                @8s
                %s
                %s
                9: end a=2
                9: assign-beginning a
                9: read a 1=11
                """;
        String successor = "1: send a 11 of k @ 1\n";
        String reads = "5: replica 1 a start=0 hw=2 0=10 1=11\n5: replica 2 a start=0 hw=2 0=10 1=11\n";
        String third = "5: replica 3 a start=0 hw=2 0=10 1=11";
        for (String setting : List.of("retention-ms=5000", "cleanup-policy=compact")) {
            expectOutcome(Outcome.INVALID, history.formatted(setting, successor, RESTORED + APPLIED, reads + third));
            expectOutcome(Outcome.VALID, history.formatted(setting, successor, reads + third, RESTORED + APPLIED));
        }
        expectOutcome(Outcome.INVALID, history.formatted("cleanup-policy=compact", "", RESTORED + APPLIED, successor));
        String consumer = "2: assign a\n2: read a 0=10 1=11";
        expectOutcome(
                Outcome.INVALID, history.formatted("cleanup-policy=compact", successor, RESTORED + APPLIED, consumer));
    }

    @Test
    void anInvalidChangeIsRejected() {
        HistoryException error =
                assertThrows(HistoryException.class, () -> verdict("contract: a min-insync-replicas=0"));
        assertTrue(error.getMessage().contains("must be at least 1"), error.getMessage());
    }
}
