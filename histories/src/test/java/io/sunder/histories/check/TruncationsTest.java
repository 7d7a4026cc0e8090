package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A legal truncation excuses only what it removed, and a permitted finding never hides a violation. */
class TruncationsTest extends HistoryCases {

    @TestFactory
    Stream<DynamicTest> afterAnUncleanElection() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 3 epoch=7 isr=1,2,3
                1: send a 40 @ 0
                1: send a 41 @ 1
                observer: a 3 epoch=7 isr=3
                1: send a 42 @ 2
                2: assign-beginning a
                2: read a 0=40 1=41 2=42
                %s
                observer: a 1 epoch=8 isr=1
                1: send a 43 @ 2
                1: send a 44 @ 3
                observer: a 1 epoch=8 isr=1,2,3
                %s
                8: end a=4
                8: assign-beginning a
                8: read a 0=40 1=41 2=43 3=44
                """;
        return Stream.of(
                historyCase(
                        "the removed record may vanish", "valid vanished-read/allowed*1", history.formatted("#", "#")),
                historyCase(
                        "its reader may go back",
                        "valid vanished-read/allowed*1 nonmonotonic-poll/allowed*1",
                        history.formatted("#", "2: read a 2=43")),
                historyCase(
                        "a reader below the removed range may not go back",
                        "invalid vanished-read/allowed*1 nonmonotonic-poll/violation*1",
                        history.formatted("6: read a 0=40 1=41", "6: read a 0=40")),
                historyCase(
                        "a reader of the new log may not go back to the reused offset",
                        "invalid vanished-read/allowed*1 nonmonotonic-poll/violation*1",
                        history.formatted("#", "6: assign a\n6: read a 2=43 3=44\n6: read a 2=43")),
                historyCase(
                        "a reader may not skip a record that survived",
                        "invalid vanished-read/allowed*1 poll-skip/violation*1",
                        history.formatted("6: read a 0=40", "6: read a 2=43")),
                historyCase(
                        "an end offset may not exclude what survived",
                        "invalid vanished-read/allowed*1 stale-end-offset/violation*1",
                        history.formatted("#", "5: end a=1")),
                historyCase(
                        "a replica may keep the old log until it rejoins",
                        "valid vanished-read/allowed*1",
                        history.formatted("5: replica 3 a start=0 hw=3 0=40 1=41 2=42", "#")),
                historyCase(
                        "a replica in the ISR may not keep it",
                        "invalid vanished-read/allowed*1 replica-divergence/violation*1",
                        history.formatted("#", "5: replica 3 a start=0 hw=4 0=40 1=41 2=42 3=44")));
    }

    @TestFactory
    Stream<DynamicTest> copiesAreJudgedSeparately() {
        String history = """
                header %s
                observer: a 3 epoch=7 isr=3
                1: send a 40 @ 1
                2: read a 0=40 1=40
                %s
                8: end a=2
                8: assign-beginning a
                8: read a %s
                """;
        return Stream.of(
                historyCase(
                        "a retry may write two copies",
                        "valid duplicate/allowed*1",
                        history.formatted("idempotence=false", "#", "0=40 1=40")),
                historyCase(
                        "neither copy may vanish",
                        "invalid vanished-read/violation*1 duplicate/allowed*1",
                        history.formatted("idempotence=false", "#", "1=40")),
                historyCase(
                        "an unclean election does not explain two surviving copies",
                        "invalid duplicate/violation*1",
                        history.formatted("unclean-leader-election=true", "observer: a 1 epoch=8 isr=1", "0=40 1=40")));
    }

    @TestFactory
    Stream<DynamicTest> withoutAnObserver() {
        String history = """
                header acks=%s idempotence=false
                1: send a 40 @ 0
                1: send a 41 @ %s
                8: end a=%s
                8: assign-beginning a
                8: read a %s
                """;
        return Stream.of(
                historyCase(
                        "an acks=1 loss depends on an election",
                        "unknown lost-write/undecided*1",
                        history.formatted("1", "0", "1", "0=41")),
                historyCase(
                        "a hole does not", "invalid lost-write/violation*1", history.formatted("1", "1", "2", "1=41")),
                historyCase(
                        "nor does an acks=all loss",
                        "invalid lost-write/violation*1",
                        history.formatted("all", "0", "1", "0=41")));
    }

    @TestFactory
    Stream<DynamicTest> aTransactionInTheNewLog() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 3 epoch=7 isr=3
                5: replica 3 a start=0 hw=1
                observer: a 1 epoch=8 isr=1,3 reported-by=[1,3]
                1: whole a 40 @ 0
                %s
                6: end a=0
                8: end a=2
                8: assign-beginning a
                8: read a 0=40
                """;
        return Stream.of(
                historyCase(
                        "it may hold back the end offset", "valid stale-end-offset/allowed*1", history.formatted("#")),
                historyCase(
                        "not once it was read",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("2: read a 0=40")));
    }

    @TestFactory
    Stream<DynamicTest> whatTheElectedReplicaHad() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 3 epoch=7 isr=3
                1: send a 40 @ 0
                5: replica %s
                observer: a 3 epoch=7 isr=3
                observer: a 1 epoch=8 isr=1
                8: end a=0
                8: assign-beginning a
                8: read
                """;
        return Stream.of(
                historyCase(
                        "its election does not remove that",
                        "invalid lost-write/violation*1",
                        history.formatted("1 a start=0 hw=1 0=40")),
                historyCase(
                        "it may lack what another replica had",
                        "valid legal-loss/allowed*1",
                        history.formatted("2 a start=0 hw=1 0=40")));
    }

    @Test
    void anElectionRemovesNothingBelowASurvivorOfAnEarlierEpoch() {
        String history = """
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
                3: send a 12 @ 2
                """;
        expectOutcome(Outcome.VALID, history + finalRead(3, "0=10 1=11 2=12 leader-epochs a=0@0+1@1"));
        expectOutcome(Outcome.INVALID, history + finalRead(3, "0=10 1=11 2=12 leader-epochs a=0@0+1@2"));
    }

    @Test
    void theEndOffsetOfOneClientFallsOnlyFromTheOldLogToTheRemovedRange() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                %s
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                controller: a 2 epoch=1 isr=1,2
                %s
                1: send a 21 @ 1
                %s
                """ + finalRead(2, "0=10 1=21");
        expectViolations(0, AnomalyKind.END_OFFSET_REGRESSION, history.formatted("5: end a=2", "5: end a=1", ""));
        expectViolations(1, AnomalyKind.END_OFFSET_REGRESSION, history.formatted("5: end a=2", "5: end a=0", ""));
        expectViolations(1, AnomalyKind.END_OFFSET_REGRESSION, history.formatted("", "", "5: end a=2\n5: end a=1"));
    }

    @Test
    void aSkipInTheNewLogIsNotExcusedByTheElectionBeforeIt() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1 retention-ms=1000
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                controller: a 2 epoch=1 isr=1,2
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: assign-beginning a
                2: read a 0=10
                @%s
                2: read a 2=12
                @3s
                """ + finalRead(3, "2=12");
        expectOutcome(Outcome.VALID, history.formatted("2s"));
        expectOutcome(Outcome.INVALID, history.formatted("0.5s"));
    }

    @Test
    void anOutdatedReplicaDiffersOnlyInTheRemovedRange() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                1: send a 22 @ 2
                5: replica 1 a start=0 hw=3 %s
                5: replica 2 a start=0 hw=3 0=10 1=11 2=22
                """ + finalRead(3, "0=10 1=11 2=22");
        expectOutcome(Outcome.VALID, history.formatted("0=10 1=11 2=12"));
        expectOutcome(Outcome.INVALID, history.formatted("0=10 2=12"));
    }

    @Test
    void aDelayedAttemptTakesTheOffsetOfItsOwnCopyOnlyIfThatWasTruncated() {
        String history = """
                header acks=1 idempotence=false
                controller: a 1 epoch=0 isr=1,2
                3: send a 9
                3: info
                1: send a 10 @ 1
                observer: a 2 leo=%d hw=0
                controller: a 1 epoch=0 isr=1,2
                controller: a 2 epoch=1 isr=1,2
                2: send a 11 @ 0
                """ + finalRead(2, "0=11 1=10 leader-epochs a=1@0");
        expectOutcome(Outcome.VALID, history.formatted(0));
        expectOutcome(Outcome.INVALID, history.formatted(2));
    }

    @Test
    void aReaderPassesATruncatedRecordOnlyIfItHasLostItsPosition() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: assign-beginning a
                2: read a 0=10
                %s
                1: send a 12 @ 2
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                1: send a 21 @ 1
                1: send a 22 @ 2
                1: send a 23 @ 3
                2: read a 3=23
                """ + finalRead(4, "0=10 1=21 2=22 3=23");
        expectOutcome(Outcome.VALID, history.formatted("2: read a 1=11"));
        expectOutcome(Outcome.INVALID, history.formatted(""));
    }
}
