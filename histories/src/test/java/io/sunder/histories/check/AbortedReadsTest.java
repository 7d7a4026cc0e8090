package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After an abort, a consumer is at the start or at the end of the aborted reads, and is still checked. */
class AbortedReadsTest extends HistoryCases {
    private static final String REWINDS = "rewinds-after-abort=true";
    private static final String ASSIGNED = "2: assign a";
    private static final String MEMBER = "2: subscribe t\n2: rebalanced a=0";
    private static final String ONLY_MEMBER = "2: subscribe t";
    private static final String SKIP = "invalid poll-skip/violation*1";
    private static final String BACK = "invalid nonmonotonic-poll/violation*1";

    private static String history(String header, String consumer, String... lines) {
        return """
                header %s
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                1: send a 13 @ 3
                1: send a 14 @ 4
                %s
                %s
                8: end a=5
                8: assign-beginning a
                8: read a 0=10 1=11 2=12 3=13 4=14
                """.formatted(
                        header.isEmpty() ? "rewinds-after-abort=false" : header, consumer, String.join("\n", lines));
    }

    private static String aborts(String records) {
        return "2: begin poll\n2: abort poll a " + records;
    }

    private static String commits(String records) {
        return "2: whole poll a " + records;
    }

    /** Expects the same of a consumer with manual assignment and of members, whether or not they always rewind. */
    private void expectOfAll(Outcome outcome, String... lines) {
        expectOf("", outcome, lines);
        expectOf(REWINDS, outcome, lines);
    }

    private void expectOf(String header, Outcome outcome, String... lines) {
        for (String consumer : List.of(ASSIGNED, MEMBER, ONLY_MEMBER)) {
            expectOutcome(outcome, history(header, consumer, lines));
        }
    }

    @Test
    void aSecondPassSkipsNothingWithinAPoll() {
        String first = aborts("0=10 1=11 2=12");
        expect("invalid int-poll-skip/violation*1", history("", ASSIGNED, first, commits("0=10 2=12")));
        expectOfAll(Outcome.INVALID, first, commits("0=10 2=12"));
        expectOfAll(Outcome.VALID, first, commits("0=10 1=11 2=12"));
    }

    @Test
    void aSecondPassSkipsNothingBetweenPolls() {
        String first = aborts("0=10 1=11 2=12");
        expect(SKIP, history("", ASSIGNED, first, commits("0=10"), commits("2=12")));
        expectOfAll(Outcome.INVALID, first, commits("0=10"), commits("2=12"));
        expectOfAll(Outcome.INVALID, first, commits("0=10"), commits("3=13"));
        expectOfAll(Outcome.VALID, first, commits("0=10"), commits("1=11"));
    }

    @Test
    void anAbortBeforeThePollDoesNotMoveTheConsumer() {
        String before = "2: read a 0=10 1=11\n2: begin a 50 | poll\n2: abort";
        expect(SKIP, history("", ASSIGNED, before, "2: read a 3=13"));
        expect(BACK, history("", ASSIGNED, before, "2: read a 0=10"));
        expectOfAll(Outcome.INVALID, before, "2: read a 3=13");
        expectOfAll(Outcome.INVALID, before, "2: read a 1=11");
        expectOfAll(Outcome.VALID, before, "2: read a 2=12");
    }

    @Test
    void onlyAClientThatAlwaysRewindsMustNotContinue() {
        String[] continues = {commits("0=10"), aborts("1=11"), commits("2=12")};
        expect(SKIP, history(REWINDS, ASSIGNED, continues));
        expectOf(REWINDS, Outcome.INVALID, continues);
        expectOf("", Outcome.VALID, continues);
        expectOfAll(Outcome.VALID, commits("0=10"), aborts("1=11"), commits("1=11 2=12"));
    }

    @Test
    void noClientResumesWithinOrBeyondTheAbortedReads() {
        String first = aborts("0=10 1=11 2=12");
        expect(SKIP, history("", ASSIGNED, first, commits("1=11")));
        expect(SKIP, history("", ASSIGNED, first, commits("4=14")));
        expectOfAll(Outcome.INVALID, first, commits("1=11"));
        expectOfAll(Outcome.INVALID, first, commits("4=14"));
    }

    @Test
    void aRewindEndsAtTheLastSuccessfulPoll() {
        String[] lines = {"2: read a 0=10 1=11", aborts("2=12"), "2: read a 1=11"};
        expect(BACK, history("", ASSIGNED, lines));
        expectOf(REWINDS, Outcome.INVALID, lines);
    }

    @Test
    void aMemberMayReturnToItsCommittedOffset() {
        String before = "2: read a 0=10\n2: commits a=1\n2: read a 1=11\n" + aborts("2=12");
        expect("valid", history("", MEMBER, before, "2: read a 1=11"));
        expectViolations(1, AnomalyKind.LOST_COMMIT, history("", MEMBER, before, "2: read a 0=10"));
    }

    @Test
    void aClientMayReturnToTheStartOfAnyOfSeveralAborts() {
        String both = aborts("0=10 1=11") + "\n" + aborts("2=12 3=13");
        for (String next : List.of("0=10", "2=12", "4=14")) {
            expectOf("", Outcome.VALID, both, commits(next));
        }
        expectOf("", Outcome.INVALID, both, commits("3=13"));
        // The end of the first attempt is no possibility once the client has rewound.
        expectOf("", Outcome.INVALID, aborts("0=10 1=11 2=12"), aborts("0=10"), commits("3=13"));
    }

    @Test
    void aTransactionRewindsAllItsPollsAndTheRecordsThatItDeclares() {
        expectOfAll(Outcome.VALID, "2: begin poll | poll\n2: abort poll a 0=10 | poll a 1=11", commits("0=10"));
        String declared = "2: read a 0=10 1=11\n2: begin a 50\n2: abort a 50 consumed a=%s";
        expectOfAll(Outcome.VALID, declared.formatted("0..2"), "2: read a 0=10");
        expectOf(REWINDS, Outcome.INVALID, declared.formatted("1..2"), "2: read a 0=10");
    }

    @Test
    void aRebalanceAfterTheAbortReplacesThePosition() {
        String aborted = aborts("0=10 1=11") + "\n3: subscribe t\n%s\n3: read a 0=10\n3: commits a=1";
        expectOutcome(Outcome.VALID, history(REWINDS, ONLY_MEMBER, aborted.formatted("# unrecorded"), commits("1=11")));
        String moved =
                aborted.formatted("2: rebalanced -a\n3: rebalanced a=0") + "\n3: rebalanced -a\n2: rebalanced a=1";
        expect("valid", history(REWINDS, MEMBER, moved, commits("1=11")));
    }

    @Test
    void aSkipOfAbortedReadsIsNoLoss() {
        String history = """
                header rewinds-after-abort=true
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: assign a
                %s
                2: read a 1=11
                """.formatted(aborts("0=10"));
        expect(SKIP, history);
    }

    @Test
    void recordsWithoutOffsetsMayBeReadAgainOnlyAfterAnAbort() {
        String history = "1: send a 10 @ ?\n2: assign a\n%s\n2: read a ?=10\n";
        expectViolations(0, AnomalyKind.DUPLICATE, history.formatted(aborts("?=10")));
        expectViolations(1, AnomalyKind.DUPLICATE, history.formatted(commits("?=10")));
    }
}
