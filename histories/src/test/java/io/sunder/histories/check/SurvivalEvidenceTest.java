package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Evidence that a record outlived a truncation, or that the cleaner had no reason to remove it, excuses nothing. */
class SurvivalEvidenceTest extends HistoryCases {
    @Test
    void aTruncationCannotRemoveWhatPrecedesASurvivor() {
        String history = """
                header acks=1 idempotence=false
                observer: a 1 epoch=0 isr=1,2,3
                3: whole a 39 @ 0
                1: send a 40 @ 2
                %s
                observer: a 1 epoch=0 isr=1,2,3
                observer: a 2 epoch=1 isr=1,2,3
                %s
                8: end a=4
                8: assign-beginning a
                8: read a 0=39 3=41
                """;
        expectOutcome(Outcome.INVALID, history.formatted("1: send a 41 @ 3", "#"));
        expectOutcome(Outcome.VALID, history.formatted("#", "3: whole a 41 @ 3"));
    }

    @Test
    void aReaderOfTheNewLogShowsWhatSurvived() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: send a 40 @ 0
                %s
                observer: a 2 epoch=1 isr=2
                observer: a 2 epoch=1 isr=1,2
                %s
                5: read a 0=40
                8: end a=0
                8: assign-beginning a
                8: read
                """;
        expectOutcome(Outcome.INVALID, history.formatted("#", "5: assign-beginning a"));
        expectOutcome(Outcome.VALID, history.formatted("5: assign-beginning a", "#"));
    }

    @Test
    void twoCopiesInOnePollAreInOneLog() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: send a 40 @ 0
                5: read a %s
                observer: a 2 epoch=1 isr=2
                1: send a 41 @ 0
                observer: a 1 epoch=2 isr=1
                6: read a %s
                """;
        expectOutcome(Outcome.INVALID, history.formatted("0=40 1=40", "0=40 1=40"));
        expectOutcome(Outcome.UNKNOWN, history.formatted("0=40", "1=40"));
    }

    @Test
    void aTruncationExplainsOneStepBack() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: send a 40 @ 0
                5: assign-beginning a
                5: read a 0=40
                observer: a 2 epoch=1 isr=2
                observer: a 2 epoch=1 isr=1,2
                1: send a 41 @ 0
                5: read a 0=41
                %s
                8: end a=1
                8: assign-beginning a
                8: read a 0=41
                """;
        expectOutcome(Outcome.VALID, history.formatted("#"));
        expectOutcome(Outcome.INVALID, history.formatted("5: read a 0=41"));
    }

    @Test
    void aPausedLeaderAcknowledgesNothing() {
        String history = """
                header acks=1 idempotence=false
                observer: a 1 epoch=0 isr=1,2,3
                nemesis: pause f1 begin %1$s
                nemesis: pause f1 witness seen
                observer: a 2 epoch=1 isr=2,3 reported-by=[2,3]
                1: send a 40 @ 0
                nemesis: pause f1 end %1$s
                observer: a 2 epoch=1 isr=1,2,3
                2: send a 41 @ 0
                8: end a=1
                8: assign-beginning a
                8: read a 0=41
                """;
        expectOutcome(Outcome.INVALID, history.formatted("1"));
        expectOutcome(Outcome.VALID, history.formatted("4"));
    }

    @Test
    void anAbortedRecordNeedsALaterCommitToBecomeVisible() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: begin a 40
                1: abort
                observer: a 2 epoch=1 isr=2
                1: %s a 41 @ 1
                8: end a=2
                8: assign-beginning a
                8: read a 0=40 1=41
                """;
        expectOutcome(Outcome.VALID, history.formatted("whole"));
        expectOutcome(Outcome.INVALID, history.formatted("send"));
    }

    @Test
    void aDeposedLeaderLacksTheRecordsOfItsSuccessor() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2,3
                observer: a 2 epoch=1 isr=2,3 reported-by=[2,3]
                1: send a 40 @ 0
                1: send a 41 @ 1
                5: end a=%s
                observer: a 2 epoch=1 isr=1,2,3
                8: end a=2
                8: assign-beginning a
                8: read a 0=40 1=41
                """;
        expectOutcome(Outcome.VALID, history.formatted("0"));
        expectOutcome(Outcome.INVALID, history.formatted("1"));
    }

    @Test
    void aSendCannotLandBelowAnEarlierEndOffset() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2,3
                2: send a 39 @ 0
                5: end a=%1$s
                1: send a 40
                1: info
                8: end a=2
                8: assign-beginning a
                8: read a 0=39 1=40
                """;
        expectOutcome(Outcome.VALID, history.formatted("1"));
        expectOutcome(Outcome.INVALID, history.formatted("2"));
    }

    @Test
    void compactionNeedsASuccessorThatWasSent() {
        String history = """
                header cleanup-policy=compact
                1: send a 40 of x @ 0
                1: send a 41 of y @ 1
                %s
                5: assign-beginning a
                5: read a 1=41
                %s
                8: end a=3
                8: assign-beginning a
                8: read a 1=41 2=42
                """;
        expectOutcome(Outcome.VALID, history.formatted("1: send a 42 of x @ 2", "#"));
        expectOutcome(Outcome.INVALID, history.formatted("#", "1: send a 42 of x @ 2"));
    }

    @Test
    void compactionMayRemoveTheRecordThatTookTheOffsetOfATruncatedOne() {
        String history = """
                header cleanup-policy=compact unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: send a 40 of x @ 0
                1: send a 41 of y @ 1
                5: assign-beginning a
                5: read a 0=40 1=41
                observer: a 2 epoch=1 isr=2
                %s
                1: send a 43 of z @ 2
                8: end a=3
                8: assign-beginning a
                8: read a 0=40 2=43
                """;
        expectOutcome(Outcome.VALID, history.formatted("1: send a 42 of z @ 1"));
        expectOutcome(Outcome.VALID, history.formatted("3: send a 42 of z\n3: info"));
        expectOutcome(Outcome.INVALID, history.formatted("#"));
    }

    @Test
    void aReaderOfADiscardedLogMaySkipWhatCompactionRemovedThere() {
        String history = """
                header cleanup-policy=compact unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=0 isr=1
                1: send a 40 of x @ 0
                1: send a 41 of y @ 1
                1: send a 42 of %s @ 2
                5: assign-beginning a
                5: read a 0=40 2=42
                observer: a 2 epoch=1 isr=2
                1: send a 43 of w @ 1
                8: end a=2
                8: assign-beginning a
                8: read a 0=40 1=43
                """;
        expectOutcome(Outcome.VALID, history.formatted("y"));
        expectOutcome(Outcome.INVALID, history.formatted("z"));
    }

    @Test
    void aNewLeaderMayKeepWhatRetentionDeletedOnTheOldOne() {
        String history = """
                header retention=limited
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 40 @ 0
                1: send a 41 @ 1
                5: assign-beginning a
                5: read a 1=41
                observer: a %s isr=1,2,3
                8: end a=2
                8: assign-beginning a
                8: read a 0=40 1=41
                """;
        expectOutcome(Outcome.VALID, history.formatted("2 epoch=1"));
        expectOutcome(Outcome.INVALID, history.formatted("1 epoch=0"));
    }

    @Test
    void aDeposedLeaderMayKeepWhatRetentionDeletedOnTheNewOne() {
        String history = """
                header retention=limited
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 40 @ 0
                4: assign-beginning a
                4: read a 0=40
                observer: a 2 epoch=1 isr=2,3
                1: send a 41 @ 1
                1: send a 42 @ 2
                5: assign-beginning a
                5: read a 2=42
                observer: a 2 epoch=1 isr=%s
                6: assign-beginning a
                6: read a 0=40
                8: end a=3
                8: assign-beginning a
                8: read a 2=42
                """;
        expectOutcome(Outcome.VALID, history.formatted("2,3"));
        expectOutcome(Outcome.INVALID, history.formatted("1,2,3"));
    }

    @Test
    void aReplicaThatRejoinedAfterAWipeHasNoHoles() {
        String history = """
                header
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 40 @ 0
                1: send a 41 @ 1
                nemesis: wipe f1 begin 3
                nemesis: wipe f1 witness gone
                observer: a 1 epoch=0 isr=1,2
                nemesis: wipe f1 end 3
                observer: a 1 epoch=0 isr=1,2,3
                5: replica 3 a start=0 hw=2 %s
                8: end a=2
                8: assign-beginning a
                8: read a 0=40 1=41
                """;
        expectOutcome(Outcome.INVALID, history.formatted("1=41"));
        expectOutcome(Outcome.VALID, history.formatted("0=40 1=41"));
    }

    @Test
    void aTransactionWithoutOffsetsWasOpenUntilItsCommit() {
        String history = """
                header
                1: begin a 40
                5: end a=%s
                1: commit[3] a 40 @ ?
                8: end a=2
                8: assign-beginning a
                8: read a 0=40
                """;
        expectOutcome(Outcome.INVALID, history.formatted("1"));
        expectOutcome(Outcome.VALID, history.formatted("0"));
    }

    @Test
    void aTombstoneOutlastsTheOlderValueOfItsKey() throws IOException {
        String history = """
                header cleanup-policy=compact
                1: send a 40 of x @ 0
                1: send a 777 of x @ 1
                1: send a 42 of y @ 2
                8: end a=3
                8: assign-beginning a
                8: read a %s
                """;
        assertEquals(Outcome.VALID, edited(history.formatted("2=42"), "777", "\"null@1\""));
        assertEquals(Outcome.INVALID, edited(history.formatted("0=40 2=42"), "777", "\"null@1\""));
    }

    @Test
    void aReplicaMayNotAbortWhatConsumersRead() throws IOException {
        String history = """
                header
                1: whole a 40 @ 0
                8: end a=2
                8: assign-beginning a
                8: read a 0=40
                5: replica 2 a start=0 hw=2 0=40
                """;
        String markers = "\"hw\":2,\"transactions\":[[0,7,\"record\"],[1,7,\"%s\"]]";
        assertEquals(Outcome.VALID, edited(history, "\"hw\":2", markers.formatted("commit")));
        assertEquals(Outcome.INVALID, edited(history, "\"hw\":2", markers.formatted("abort")));
    }

    /** Returns the outcome after a replacement in the JSON, for what the notation cannot express. */
    private Outcome edited(String history, String text, String replacement) throws IOException {
        Path file = HistoryText.write(directory, history);
        Files.writeString(file, Files.readString(file).replace(text, replacement));
        return HistoryCheck.check(HistorySource.of(file).requiring(Requirements.CONTRACT))
                .outcome();
    }

    @Test
    void aRecordOfALaterEpochIsNotTheCopyThatWasAcknowledged() throws IOException {
        String history = """
                header acks=%s idempotence=false
                observer: a 1 epoch=0 isr=1,2,3
                1: send a 40 @ 1
                observer: a 1 epoch=0 isr=1,2,3 reported-by=[1,2,3]
                observer: a 2 epoch=1 isr=1,2,3
                2: send a 41 @ 0
                8: end a=2
                8: assign-beginning a
                8: read a 0=41 1=40
                """;
        String poll = "[1,40]]}]]";
        String withEpoch = poll + ",\"leader-epochs\":{\"a\":[[%d,0]]}";
        assertEquals(Outcome.VALID, edited(history.formatted("1"), poll, withEpoch.formatted(1)));
        assertEquals(Outcome.INVALID, edited(history.formatted("1"), poll, withEpoch.formatted(0)));
        assertEquals(Outcome.INVALID, edited(history.formatted("all"), poll, withEpoch.formatted(1)));
    }

    @Test
    void anEpochAndAnOffsetIdentifyARecord() throws IOException {
        String history = """
                header acks=1 idempotence=false
                observer: a 1 epoch=0 isr=1,2,3
                observer: a 2 epoch=1 isr=1,2,3 reported-by=[1,2]
                1: send a 40 @ 0
                2: send a 41
                2: info
                observer: a 2 epoch=1 isr=1,2,3 reported-by=[2,3]
                observer: a 3 epoch=2 isr=1,2,3
                8: end a=1
                8: assign-beginning a
                8: read a 0=41
                """;
        String poll = "[[0,41]]}]]";
        String withEpoch = poll + ",\"leader-epochs\":{\"a\":[[%d,0]]}";
        assertEquals(Outcome.VALID, edited(history, poll, withEpoch.formatted(2)));
        assertEquals(Outcome.INVALID, edited(history, poll, withEpoch.formatted(1)));
    }
}
