package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests that transactions consume each input record exactly once. */
class ProcessingTest extends HistoryCases {
    private static final String SENT = "1: send a 10 @ 0\n1: send a 11 @ 1\n1: send a 12 @ 2\n";
    private static final String FIRST = "2: whole poll a 0=10 | b 20 @ 0 consumed a=0..1\n";
    private static final String SOURCE = "9: assign-beginning a\n9: read a 0=10 1=11 2=12\n";
    private static final String LAST = "3: whole poll a 2=12 | b 22 @ 9 consumed a=2..3\n";

    private static String output(String records) {
        return "8: end b=10\n8: assign-beginning b\n8: read b " + records + "\n";
    }

    @Test
    void oneElectionExcusesOneRepetition() {
        String first = "observer: __consumer_offsets-0 2 epoch=1 isr=2\n";
        String second = "observer: __consumer_offsets-0 3 epoch=2 isr=3\n";
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: __consumer_offsets-0 1 epoch=0 isr=1
                observer: __consumer_offsets-1 1 epoch=0 isr=1
                observer: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                2: begin poll | b 20
                3: begin poll | b 21
                4: begin poll | b 22
                %s
                2: commit poll a 0=10 | b 20 @ 0 consumed a=0..1
                3: commit poll a 0=10 | b 21 @ 2 consumed a=0..1
                4: commit poll a 0=10 | b 22 @ 4 consumed a=0..1
                observer: a 1 epoch=0 isr=1
                9: end a=1
                9: assign-beginning a
                9: read a 0=10
                """ + output("0=20 2=21 4=22");

        expectViolations(1, AnomalyKind.TWICE_PROCESSED, history.formatted(first));
        expect("valid twice-processed/allowed*2", history.formatted(first + second));
        // The group's commits are in one of the two logs.
        expectViolations(
                1, AnomalyKind.TWICE_PROCESSED, history.formatted(first + first.replace("offsets-0", "offsets-1")));
    }

    @Test
    void aGroupWhosePositionWasTruncatedMayProcessTheLogAgain() {
        String history = """
                header unclean-leader-election=true
                observer: __consumer_offsets-0 1 epoch=0 isr=1,2
                observer: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                2: subscribe t
                2: whole poll a 0=10 | b 20 @ 0 consumed a=0..1
                observer: a 1 epoch=0 isr=1,2
                observer: a 1 epoch=0 isr=1
                1: send a 11 @ 1
                2: whole poll a 1=11 | b 21 @ 2 consumed a=1..2
                %s
                2: whole poll a 0=10 | b 22 @ 4 consumed a=0..1
                observer: __consumer_offsets-0 1 epoch=0 isr=1,2
                """;
        AnomalyKind kind = AnomalyKind.TWICE_PROCESSED;

        expectViolations(0, kind, history.formatted("observer: a 2 epoch=1 isr=2"));
        expectViolations(1, kind, history.formatted(""));
        expectViolations(
                1,
                kind,
                history.formatted("observer: a 2 epoch=1 isr=2\n2: whole poll a 0=10 | b 23 @ 3 consumed a=0..1"));
    }

    /** Offsets 0 and 1 have been processed, and unclean elections are allowed. */
    private void expectRepetitions(int violations, String settings, String continuation) {
        String observed = """
                observer: __consumer_offsets-0 1 epoch=0 isr=1
                observer: a 1 epoch=0 isr=1
                """;
        String history = "header unclean-leader-election=true" + settings + "\n" + observed + """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: whole poll a 0=10 | b 20 @ 0 consumed a=0..1
                2: whole poll a 1=11 | b 21 @ 2 consumed a=1..2
                """ + continuation;
        String confirmed = observed.lines()
                .map(first -> history.lines()
                        .filter(line -> line.startsWith(first.substring(0, first.indexOf(" 1 "))))
                        .reduce(first, (earlier, later) -> later))
                .collect(Collectors.joining("\n", "", "\n"));
        expectViolations(violations, AnomalyKind.TWICE_PROCESSED, history + confirmed);
    }

    private static String processes(int process, int offset, int value) {
        return "%d: whole poll a %d=%d | b %d @ %d consumed a=%d..%d\n"
                .formatted(process, offset, value, 20 + process, 2 * process, offset, offset + 1);
    }

    @Test
    void aLostCommitAccountsOnlyForTheNextStepBack() {
        String loss = """
                observer: __consumer_offsets-0 2 epoch=1 isr=2
                observer: __consumer_offsets-0 2 epoch=1 isr=1,2
                """;
        expectRepetitions(0, "", loss + processes(3, 0, 10) + processes(4, 1, 11));
        expectRepetitions(1, "", loss + processes(3, 1, 11) + processes(4, 1, 11));
        expectRepetitions(1, "", loss + processes(3, 1, 11) + processes(4, 0, 10));
    }

    @Test
    void aTruncatedPositionAccountsOnlyForTheNextStepBack() {
        String reset = """
                observer: a 2 epoch=1 isr=2
                observer: a 2 epoch=1 isr=1,2
                1: send a 12 @ 1
                7: assign-beginning a
                7: read a 0=10 1=12
                """ + processes(3, 0, 10) + processes(4, 1, 12);
        expectRepetitions(0, "", reset);
        expectRepetitions(1, "", reset + processes(5, 0, 10));
        expectRepetitions(1, "", reset + "5: subscribe t\n" + processes(5, 0, 10));
    }

    @Test
    void offsetsExpireOnlyAfterTheLastCommit() {
        String retention = " offsets-retention-ms=60000";
        String later = "@900s\n1: send a 12 @ 2\n";
        expectRepetitions(0, retention, later + processes(3, 0, 10));
        expectRepetitions(1, retention, later + processes(3, 2, 12) + processes(4, 0, 10));
    }

    @Test
    void aCommitOutsideATransactionAccountsOnlyForTheNextStepBack() {
        String rewind = "9: commits a=0\n";
        expectRepetitions(0, "", rewind + processes(3, 0, 10) + processes(4, 1, 11));
        expectRepetitions(0, "", "9: commits a=0 ?\n" + processes(3, 0, 10));
        expectRepetitions(1, "", "9: commits a=0 !\n" + processes(3, 0, 10));
        expectRepetitions(1, "", processes(3, 0, 10) + rewind);
        expectRepetitions(1, "", rewind + processes(3, 0, 10) + processes(4, 0, 10));
    }

    @Test
    void onlyAnEarlierCommitOutsideATransactionAccountsForAGap() {
        String gap = SENT + FIRST + "%s\n" + processes(3, 2, 12) + "%s\n" + SOURCE;
        expectViolations(0, AnomalyKind.LOST_PROCESSING, gap.formatted("9: commits a=2", ""));
        expectViolations(1, AnomalyKind.LOST_PROCESSING, gap.formatted("9: commits a=2 !", ""));
        expectViolations(1, AnomalyKind.LOST_PROCESSING, gap.formatted("", "9: commits a=3"));
    }

    @TestFactory
    Stream<DynamicTest> twice() {
        String twice = "invalid twice-processed/violation*1";
        return Stream.of(
                historyCase(
                        "two committed transactions consume one record",
                        twice,
                        SENT + FIRST + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE
                                + output("0=20 2=21")),
                historyCase(
                        "the offsets of the first were lost while it was open",
                        "valid twice-processed/allowed*1",
                        "header unclean-leader-election=true\nobserver: __consumer_offsets-0 1 epoch=0 isr=1\n" + SENT
                                + "2: begin poll | b 20\nobserver: __consumer_offsets-0 2 epoch=1 isr=2\n"
                                + "observer: __consumer_offsets-0 2 epoch=1 isr=1,2\n"
                                + "2: commit poll a 0=10 | b 20 @ 0 consumed a=0..1\n"
                                + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n9: end a=3\n" + SOURCE
                                + output("0=20 2=21")),
                historyCase(
                        "the first transaction aborted",
                        "valid",
                        SENT + "2: begin poll | b 20\n2: abort consumed a=0..1\n"
                                + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE + output("2=21")),
                historyCase(
                        "the first has an unknown outcome, but its output is visible",
                        twice,
                        SENT + "2: begin poll | b 20\n2: doubt consumed a=0..1\n"
                                + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE + output("0=20 2=21")),
                historyCase(
                        "its output is visible, but its abort marker may have been lost",
                        "valid",
                        "header unclean-leader-election=true\nobserver: b 1 epoch=0 isr=1\n" + SENT
                                + "2: begin poll | b 20\n2: doubt consumed a=0..1\n"
                                + "observer: b 2 epoch=1 isr=2\n"
                                + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + "9: end a=3\n" + SOURCE
                                + output("0=20 2=21")),
                historyCase(
                        "the first has an unknown outcome, and its output is missing",
                        "valid",
                        SENT + "2: begin poll | b 20\n2: doubt consumed a=0..1\n"
                                + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE + output("2=21")),
                historyCase(
                        "the polls reveal it if the members declare no ranges",
                        twice,
                        SENT + "2: subscribe t\n2: whole poll a 0=10 | b 20 @ 0\n3: subscribe t\n"
                                + "3: whole poll a 0=10 | b 21 @ 2\n" + SOURCE + output("0=20 2=21")),
                historyCase(
                        "readers without a group may read the same record",
                        "valid",
                        SENT + "2: whole poll a 0=10 | b 20 @ 0\n3: whole poll a 0=10 | b 21 @ 2\n" + SOURCE
                                + output("0=20 2=21")),
                historyCase(
                        "a client rewound the group",
                        "valid",
                        SENT + FIRST + "5: commits a=0\n3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE
                                + output("0=20 2=21")),
                historyCase(
                        "the position regression that causes it is not reported separately",
                        twice,
                        SENT + "2: subscribe t\n" + FIRST + "2: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE
                                + output("0=20 2=21")),
                historyCase(
                        "the lost commit that causes it is not reported separately",
                        twice,
                        SENT + "2: subscribe t\n" + FIRST + "3: subscribe t\n"
                                + "3: whole poll a 0=10 | b 21 @ 2 consumed a=0..1\n" + SOURCE + output("0=20 2=21")));
    }

    @TestFactory
    Stream<DynamicTest> lost() {
        String lost = "invalid lost-processing/violation*1";
        return Stream.of(
                historyCase(
                        "no transaction consumed the record", lost, SENT + FIRST + LAST + SOURCE + output("0=20 9=22")),
                historyCase(
                        "only an aborted transaction consumed the record",
                        lost,
                        SENT + FIRST + "4: begin poll | b 21\n4: abort consumed a=1..2\n" + LAST + SOURCE
                                + output("0=20 9=22")),
                historyCase(
                        "the consuming transaction has an unknown outcome and no output",
                        lost,
                        SENT + FIRST + "4: begin poll | b 21\n4: doubt consumed a=1..2\n" + LAST + SOURCE
                                + output("0=20 9=22")),
                historyCase(
                        "the outcome is unknown, and the output partition was not read completely",
                        "valid",
                        SENT + FIRST + "4: begin poll | b 21\n4: doubt consumed a=1..2\n" + LAST + SOURCE
                                + "8: read b 0=20 9=22\n"),
                historyCase(
                        "the consuming transaction has an unknown outcome and visible output",
                        "valid",
                        SENT + FIRST + "4: begin poll | b 21\n4: doubt consumed a=1..2\n" + LAST + SOURCE
                                + output("0=20 2=21 9=22")),
                historyCase(
                        "the first transaction aborted, and the next continued after its input",
                        lost,
                        SENT + "2: begin poll | b 20\n2: abort consumed a=0..1\n"
                                + "3: whole poll a 1=11 2=12 | b 22 @ 9 consumed a=1..3\n" + SOURCE + output("9=22")),
                historyCase(
                        "a marker separates the offsets of two transactions",
                        "valid",
                        "1: txn a 10\n1: ok 0\n1: txn a 12\n1: ok 2\n" + FIRST + LAST
                                + "9: assign-beginning a\n9: read a 0=10 2=12\n" + output("0=20 9=22")));
    }
}
