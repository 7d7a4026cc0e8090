package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A power failure may lose only what {@code flush.messages} leaves unflushed. */
class PowerFailuresTest extends HistoryCases {
    private static final String POWER_LOSS = "crash=1,data-loss=1,power-loss=1";
    private static final String FLUSHING = "contract: a flush-messages=1\ncontract: a applied 1\n";

    /** The only replica takes four records, with {@code between} after the second, and keeps the first few. */
    private static String history(String header, String between, String atEnd, String effects, int kept) {
        return """
                header replication-factor=1 min-insync-replicas=1 %s
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                %s
                1: send a 12 @ 2
                1: send a 13 @ 3
                %s
                controller: a 1 epoch=0 isr=1
                nemesis: power-loss f begin 1 effects %s
                nemesis: power-loss f witness gone
                controller: a -1 epoch=1 isr=1
                nemesis: power-loss f end 1
                controller: a 1 epoch=2 isr=1
                3: end a=%d
                4: assign-beginning a
                4: read a %s
                """.formatted(
                        header,
                        between,
                        atEnd,
                        effects,
                        kept,
                        IntStream.range(0, kept).mapToObj(i -> i + "=1" + i).collect(Collectors.joining(" ")));
    }

    @Test
    void nothingMayBeLostIfEachAppendIsFlushed() {
        expectOutcome(Outcome.VALID, history("", "", "", POWER_LOSS, 1));
        expectOutcome(Outcome.INVALID, history("flush-messages=1", "", "", POWER_LOSS, 3));
    }

    @Test
    void aLeaderFlushesBeforeItAcknowledgesAlone() {
        String overwritten = history("acks=1 %s", "", "", POWER_LOSS, 3)
                .replace("3: end a=3", "1: send a 14 @ 3\n3: end a=4")
                .replace("2=12", "2=12 3=14");
        expectOutcome(Outcome.VALID, overwritten.formatted(""));
        expectOutcome(Outcome.INVALID, overwritten.formatted("flush-messages=1"));
    }

    @Test
    void fewerRecordsThanTheIntervalMayBeLost() {
        expectOutcome(Outcome.VALID, history("flush-messages=3", "", "", POWER_LOSS, 2));
        expectOutcome(Outcome.INVALID, history("flush-messages=3", "", "", POWER_LOSS, 1));
    }

    @Test
    void theFirstAppendUnderANewSettingFlushesTheEarlierRecords() {
        expectOutcome(Outcome.INVALID, history("", FLUSHING, "", POWER_LOSS, 3));
        expectOutcome(Outcome.VALID, history("", "", FLUSHING, POWER_LOSS, 1));
        expectOutcome(Outcome.VALID, history("", "contract: a flush-messages=1", "", POWER_LOSS, 1));
    }

    @Test
    void flushedRecordsStayAfterTheSettingIsRelaxed() {
        String relaxed = "contract: a flush-messages=1000";
        expectOutcome(Outcome.VALID, history("flush-messages=1", "", relaxed, POWER_LOSS, 4));
        expectOutcome(Outcome.VALID, history("flush-messages=1", relaxed, "", POWER_LOSS, 2));
        expectOutcome(Outcome.INVALID, history("flush-messages=1", "", relaxed, POWER_LOSS, 2));
    }

    @Test
    void theBoundHoldsForOverlappingSendsAndForAcksOne() {
        String overlapping =
                "1: send a 10\n5: send a 11\n6: send a 12\n7: send a 13\n1: ok 0\n5: ok 1\n6: ok 2\n7: ok 3\n";
        for (int kept : new int[] {1, 2}) {
            Outcome expected = kept == 2 ? Outcome.VALID : Outcome.INVALID;
            String history = history("flush-messages=3", "", "", POWER_LOSS, kept);
            expectOutcome(expected, history.replaceAll("(?s)1: send a 10.*@ 3\n", overlapping));
            assertEquals(
                    kept == 1,
                    verdict(history.replace("header", "header acks=1")).outcome() == Outcome.INVALID);
        }
    }

    @Test
    void otherFaultsAlsoRemoveFlushedRecords() {
        expectOutcome(Outcome.VALID, history("flush-messages=1", "", "", "crash=1,data-loss=1", 1));
    }

    private static String afterAnEarlierFailure(String history) {
        String earlier = "controller: a 1 epoch=0 isr=1\n" + fault("power-loss", "f0", "1 effects " + POWER_LOSS)
                + "controller: a -1 epoch=1 isr=1\ncontroller: a 1 epoch=2 isr=1\nobserver: a 1 epoch=2 isr=1\n";
        return history.replace("epoch=2", "epoch=4")
                .replace("epoch=1", "epoch=3")
                .replace("epoch=0", "epoch=2")
                .replaceFirst("\n", "\n" + earlier);
    }

    @Test
    void aSecondFailureLosesNoMoreThanTheFirst() {
        expectOutcome(Outcome.VALID, afterAnEarlierFailure(history("", "", "", POWER_LOSS, 1)));
        expectOutcome(Outcome.INVALID, afterAnEarlierFailure(history("flush-messages=1", "", "", POWER_LOSS, 3)));
        expectOutcome(Outcome.INVALID, afterAnEarlierFailure(history("", FLUSHING, "", POWER_LOSS, 3)));
        expectOutcome(Outcome.VALID, afterAnEarlierFailure(history("flush-messages=3", "", "", POWER_LOSS, 2)));
        expectOutcome(Outcome.INVALID, afterAnEarlierFailure(history("flush-messages=3", "", "", POWER_LOSS, 1)));
    }

    @Test
    void aFollowerHasFlushedOnlyWhatWasCommittedWhileItWasInSync() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1 flush-messages=1
                controller: a 2 epoch=0 isr=1,2
                1: send a 10 @ 0
                controller: a 2 epoch=0 isr=1,2
                controller: a 2 epoch=0 isr=2
                1: send a 11 @ 1
                """ + fault("power-loss", "f1", "1 effects " + POWER_LOSS) + "controller: a 1 epoch=1 isr=1\n";
        expectOutcome(Outcome.VALID, history + finalRead(1, "0=10"));
        expectOutcome(Outcome.INVALID, history + finalRead(0, ""));
    }

    @Test
    void aReplicaFlushesWhatItFetchesAgainButACorruptSegmentMayRemain() {
        String history = """
                header min-insync-replicas=1 flush-messages=1
                controller: a 2 epoch=0 isr=1,2
                1: send a 10 @ 0
                %s
                controller: a 2 epoch=0 isr=2
                controller: a 2 epoch=0 isr=1,2
                controller: a 1 epoch=1 isr=1
                controller: a 1 epoch=1 isr=1
                %s
                controller: a -1 epoch=2 isr=1
                controller: a 1 epoch=3 isr=1
                """ + finalRead(0, "");
        String failure = fault("power-loss", "f2", "1 effects " + POWER_LOSS);
        expectOutcome(Outcome.INVALID, history.formatted(fault("wipe", "f1", "1"), failure));
        expectOutcome(Outcome.VALID, history.formatted(fault("corrupt", "f1", "1"), failure));
    }

    @Test
    void aLaterDiskFaultDoesNotExcuseTheLossOfAFlushedRecord() {
        expectOutcome(Outcome.INVALID, history("flush-messages=1", "", "", POWER_LOSS, 3) + fault("wipe", "f2", "1"));
    }

    @Test
    void aLeaderThatFlushesEachAppendKeepsWhatOnlyItHasAcknowledged() {
        String history = """
                header acks=1 idempotence=false min-insync-replicas=1 %s
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                1: send a 11 @ 1
                controller: a 1 epoch=0 isr=1
                nemesis: power-loss f begin 1 effects %s
                nemesis: power-loss f witness gone
                controller: a -1 epoch=1 isr=1
                nemesis: power-loss f end 1
                controller: a 1 epoch=2 isr=1
                1: send a 12 @ 1
                3: end a=2
                4: assign-beginning a
                4: read a 0=10 1=12
                """;
        expectOutcome(Outcome.VALID, history.formatted("", POWER_LOSS));
        expectOutcome(Outcome.INVALID, history.formatted("flush-messages=1", POWER_LOSS));
    }

    @Test
    void anAllowedLossNamesTheFaultAndTheSettingsThatWouldHavePreventedIt() {
        String wiped = history("", "", "", "crash=1,data-loss=1", 1).replace("power-loss", "wipe");
        String replicated = wiped.replace("factor=1", "factor=3");
        expectPermission("power-loss on 1 of 1 replica, without flush.messages=1", history("", "", "", POWER_LOSS, 1));
        expectPermission("wipe on 1 of 1 replica, without a replication factor of 2 and min.insync.replicas=2", wiped);
        expectPermission("wipe on 1 of 3 replicas, without min.insync.replicas=2", replicated);
        expectPermission(
                "wipe on 1 of 3 replicas, without eligible leader replicas (KIP-966)",
                replicated.replace("replicas=1", "replicas=2 eligible-leader-replicas=false"));
    }

    private void expectPermission(String expected, String history) {
        String json = verdict(history).toPrettyJson();
        assertTrue(json.contains('"' + expected + ": "), json);
    }
}
