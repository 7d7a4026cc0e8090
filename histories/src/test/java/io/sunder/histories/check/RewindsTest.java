package io.sunder.histories.check;

import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A permitted truncation moves a consumer only to certain offsets, and the log that it discards does not return. */
class RewindsTest extends HistoryCases {
    private static final String ASSIGNED = "2: assign-beginning a";
    private static final String MEMBER = "2: subscribe t\n2: rebalanced a=0";
    private static final String KILLED = "nemesis: kill f1 begin 1\nnemesis: kill f1 witness gone";
    private static final String ALLOWED = "valid vanished-read/allowed*2 nonmonotonic-poll/allowed*1";

    /** Process 2 has read offset 4, when broker 1 dies and an unclean election truncates the log to offset 3. */
    private static String history(String reaction) {
        return """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                controller: a 1 epoch=0 isr=1
                1: send a 13 @ 3
                1: send a 14 @ 4
                %s
                2: read a 0=10 1=11 2=12 3=13 4=14
                %s
                controller: a 2 epoch=1 isr=2
                1: send a 23 @ 3
                1: send a 24 @ 4
                1: send a 25 @ 5
                1: send a 26 @ 6
                %s
                nemesis: kill f1 end 1
                controller: a 2 epoch=1 isr=1,2
                8: end a=7
                8: assign-beginning a
                8: read a 0=10 1=11 2=12 3=23 4=24 5=25 6=26
                """.formatted(ASSIGNED, KILLED, reaction);
    }

    private void expectOfBoth(Outcome outcome, String reaction) {
        expectOutcome(outcome, history(reaction));
        expectOutcome(outcome, history(reaction).replace(ASSIGNED, MEMBER));
    }

    @Test
    void aConsumerResumesWhereTheLogsDivergeOrAtAnEndOfTheLog() {
        expect(ALLOWED, history("2: read a 3=23"));
        expectOfBoth(Outcome.VALID, "2: read a 3=23");
        expectOfBoth(Outcome.VALID, "2: read a 4=24");
        expectOfBoth(Outcome.VALID, "2: read a 0=10");
        expectOfBoth(Outcome.VALID, "2: read a 6=26");
    }

    @Test
    void aConsumerDoesNotResumeWithinTheCommonPrefix() {
        expectOfBoth(Outcome.INVALID, "2: read a 1=11");
        expectOfBoth(Outcome.INVALID, "2: read a 2=12");
        expectOfBoth(Outcome.INVALID, "2: truncated a 5 2");
        expectOfBoth(Outcome.VALID, "2: truncated a 5 3");
    }

    @Test
    void aConsumerSkipsNothingAfterItsRewind() {
        expectOfBoth(Outcome.VALID, "2: read a 3=23\n2: read a 4=24 5=25");
        expectOfBoth(Outcome.INVALID, "2: read a 3=23\n2: read a 5=25");
        expectOfBoth(Outcome.INVALID, "2: read a 3=23\n2: read a 6=26");
        expectOfBoth(Outcome.INVALID, "2: read a 0=10\n2: read a 4=24");
        expectOfBoth(Outcome.INVALID, "2: read a 0=10\n2: read a 2=12");
        expectOfBoth(Outcome.VALID, "2: read a 0=10\n2: read a 1=11");
    }

    @Test
    void aTruncationMayMoveAConsumerIntoItsAbortedReads() {
        String read = "2: read a 0=10 1=11 2=12 3=13 4=14";
        String aborted = "2: begin poll\n2: abort poll a 0=10 1=11 2=12 3=13 4=14";
        for (String consumer : List.of(ASSIGNED, MEMBER)) {
            String history =
                    history("2: read a 3=23").replace(ASSIGNED, consumer).replace(read, aborted);
            expectOutcome(Outcome.VALID, history);
            expectOutcome(Outcome.INVALID, history.replace("2: read a 3=23", "2: read a 1=11"));
            expectOutcome(Outcome.INVALID, history.replace("header", "header rewinds-after-abort=true"));
        }
    }

    @Test
    void theLogStartMayHaveAdvanced() {
        expectOutcome(
                Outcome.VALID,
                history("2: read a 2=12")
                        .replace("header", "header retention=limited")
                        .replace("8: read a 0=10 1=11", "8: read a"));
    }

    @Test
    void aMemberDoesNotStartWithinTheCommonPrefixAfterItsCommitWasTruncated() {
        String rejoined = "2: rebalanced -a\n3: subscribe t\n3: rebalanced a=?\n3: read a ";
        expectOutcome(Outcome.VALID, committed(history(rejoined + "3=23")));
        expectOutcome(Outcome.INVALID, committed(history(rejoined + "2=12")));
    }

    private static String committed(String history) {
        String coordinator = "controller: __consumer_offsets-0 2 epoch=0 isr=2\n";
        return history.replace(ASSIGNED, MEMBER).replace(KILLED, "2: commits a=5\n" + coordinator + KILLED)
                + coordinator;
    }

    @Test
    void aMemberThatResetsToTheEarliestOffsetDoesNotPassTheDivergence() {
        String member =
                history("2: read a %s").replace(ASSIGNED, MEMBER).replace("header", "header resets-to-earliest=true");
        expectOutcome(Outcome.VALID, member.formatted("3=23"));
        expectOutcome(Outcome.INVALID, member.formatted("4=24"));
        expectOutcome(Outcome.INVALID, member.formatted("6=26"));
    }

    @Test
    void anElectionBeforeTheConsumersLastRecordDoesNotMoveIt() {
        String history = history("""
                controller: a 2 epoch=1 isr=2,3
                3: assign a
                3: read a 5=25 6=26
                controller: a 2 epoch=1 isr=2
                1: send a 27 @ 7
                3: read a 7=27
                controller: a 2 epoch=1 isr=2
                nemesis: kill f2 begin 2
                nemesis: kill f2 witness gone
                controller: a 3 epoch=2 isr=3
                1: send a 37 @ 7
                3: read a %s
                nemesis: kill f2 end 2""")
                .replace("controller: a 2 epoch=1 isr=1,2", "controller: a 3 epoch=2 isr=1,2,3")
                .replace("8: end a=7", "8: end a=8")
                .replace("4=24 5=25 6=26", "4=24 5=25 6=26 7=37");
        expectOutcome(Outcome.VALID, history.formatted("7=37"));
        expectOutcome(Outcome.INVALID, history.formatted("4=24"));
    }

    @Test
    void aRewindDoesNotReturnTheDiscardedRecordsAgain() {
        expectOutcome(Outcome.INVALID, history("2: read a 3=13 4=14"));
    }

    @Test
    void aNewConsumerReadsTheDiscardedLogOnlyWhileABrokerMayServeIt() {
        for (String start : new String[] {"3: assign-beginning a", "3: assign a", "3: subscribe t"}) {
            String history = history(start + "\n3: read a 0=10 1=11 2=12 3=13 4=14");
            expectOutcome(Outcome.INVALID, history);
            expectOutcome(Outcome.VALID, history.replace(KILLED, "").replace("nemesis: kill f1 end 1", ""));
        }
    }

    @Test
    void aFollowerServesTheDiscardedLogOnlyUntilItRejoins() {
        String read = "3: assign-beginning a\n3: read a 0=10 1=11 2=12 3=13 4=14\n";
        String followerReads = "header follower-reads=true";
        expectOutcome(Outcome.VALID, history(read).replace("header", followerReads));
        expectOutcome(
                Outcome.INVALID, history("").replace("header", followerReads).replace("8: end", read + "8: end"));
    }

    @Test
    void leaderEpochsFallOnlyIfATruncationRemovedOneOfTheRecords() {
        String oneLog = history("""
                3: assign-beginning a
                3: read a 0=10 1=11 leader-epochs a=%d@0
                3: read a 2=12 leader-epochs a=0@2""");
        expectOutcome(Outcome.VALID, oneLog.formatted(0));
        expectOutcome(Outcome.INVALID, oneLog.formatted(1));
        String twoLogs = history("3: read a 3=23 leader-epochs a=1@3\n3: read a 4=14 leader-epochs a=0@4");
        expectOutcome(Outcome.VALID, twoLogs.replace(ASSIGNED, "3: assign a\n" + ASSIGNED));
    }

    @Test
    void aRewindDoesNotReturnADiscardedRecordWhoseOffsetStaysFree() {
        String history = history("2: read a %s")
                .replaceAll("1: send a 2\\d.*\n", "")
                .replace(KILLED, "controller: a 1 epoch=0 isr=1\n" + KILLED)
                .replace("a=7", "a=3")
                .replace(" 3=23 4=24 5=25 6=26", "");
        String earlierElection = history.replace("epoch=1", "epoch=2")
                .replace("epoch=0", "epoch=1")
                .replaceFirst("\n", "\ncontroller: a 2 epoch=0 isr=1,2\ncontroller: a 1 epoch=1 isr=1\n");
        expectOutcome(Outcome.VALID, history.formatted("0=10"));
        expectOutcome(Outcome.INVALID, history.formatted("4=14"));
        expectOutcome(Outcome.INVALID, earlierElection.formatted("4=14"));
    }
}
