package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests the checks of committed offsets, of auto-commit, and of the state of share groups. */
class CoordinatorStateTest extends HistoryCases {
    private static final String SENT = """
            1: send a 10 @ 0
            1: send a 11 @ 1
            1: send a 12 @ 2
            1: send a 13 @ 3
            """;

    private static final String ALL = "9: end a=4\n9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13\n";
    private static final String LOST = "invalid lost-commit/violation*1";
    private static final String SKIPPED = "invalid group-skip/violation*1";
    private static final String ALLOWED_LOSS = "valid lost-commit/allowed*1";

    private static final String CLIENTS_CUT = """
            nemesis: hold f1 begin client>1 effects partition=client>1
            nemesis: hold f1 witness seen
            %snemesis: hold f1 end client>1
            """;

    @TestFactory
    Stream<DynamicTest> committedOffsets() {
        String led =
                "observer: __consumer_offsets-0 1 epoch=0 isr=1,2,3\n" + SENT + "2: subscribe t\n2: read a 0=10 1=11\n";
        String moved = "observer: __consumer_offsets-0 2 epoch=1 isr=2,3\n";
        String rejoined = "observer: __consumer_offsets-0 2 epoch=1 isr=1,2,3\n";
        String resigned = "observer: __consumer_offsets-0 1 resigned-in=1\n";
        String commits = "2: commits a=2\n";
        String low = "2: committed a=1\n" + ALL;
        return Stream.of(
                historyCase("the commit is returned", "valid", led + commits + "2: committed a=2\n" + ALL),
                historyCase("an offset that no client committed", SKIPPED, led + commits + "2: committed a=3\n" + ALL),
                historyCase("a deposed coordinator may respond", ALLOWED_LOSS, led + moved + commits + low),
                historyCase("it had learned of the election", LOST, led + moved + commits + rejoined + low),
                historyCase("it had not resigned yet", ALLOWED_LOSS, led + moved + commits + rejoined + low + resigned),
                historyCase("it had resigned", LOST, led + moved + commits + rejoined + resigned + low),
                historyCase(
                        "it had the commit itself",
                        LOST,
                        led + commits + "observer: __consumer_offsets-0 1 epoch=0 isr=1,2,3\n" + moved + low));
    }

    @TestFactory
    Stream<DynamicTest> plainAndTransactionalCommits() {
        String pending = "observer: __consumer_offsets-0 1 epoch=0 isr=1,2,3\n" + SENT + "2: begin b 20\n";
        String commit = "2: commit b 20 @ 0 consumed a=0..1\n9: read b 0=20\n";
        String raced = pending + "3: commits a=2\n" + commit;
        return Stream.of(
                historyCase("the transaction's offset is gone", LOST, pending + commit + "3: committed a=null\n" + ALL),
                historyCase("the plain commit wins", "valid", raced + "3: committed a=2\n3: committed a=2\n" + ALL),
                historyCase("the transaction wins", "valid", raced + "3: committed a=1\n3: committed a=1\n" + ALL),
                historyCase("the winner changes", LOST, raced + "3: committed a=2\n3: committed a=1\n" + ALL),
                historyCase(
                        "the transaction was still open",
                        "valid",
                        pending + "3: commits a=2\n3: committed a=2\n" + commit + "3: committed a=1\n" + ALL));
    }

    @TestFactory
    Stream<DynamicTest> autoCommit() {
        String first =
                SENT + "2: auto-subscribe t\n2: rebalanced a=0\n2: read a 0=10\n2: committed a=1\n2: read a 1=11\n";
        String second = first + "2: rebalanced -a\n3: auto-subscribe t\n3: rebalanced a=";
        return Stream.of(
                historyCase("the next member starts after the received records", "valid", second + "2\n" + ALL),
                historyCase("it starts after a record that was not returned", SKIPPED, second + "3\n" + ALL),
                historyCase("such an offset is committed", SKIPPED, first + "2: committed a=3\n" + ALL),
                historyCase(
                        "it is committed while the poll that returns the record is open",
                        SKIPPED,
                        first + "2: poll\n3: committed a=3\n2: ok a 2=12\n" + ALL),
                historyCase(
                        "it is committed after that poll", "valid", first + "2: read a 2=12\n3: committed a=3\n" + ALL),
                historyCase(
                        "an earlier commit arrives late",
                        "valid",
                        first + "2: committed a=2\n2: committed a=1\n" + ALL),
                historyCase("a rebalance has fenced that commit", LOST, second + "2\n3: committed a=1\n" + ALL),
                historyCase("the committed offset disappears", LOST, first + "2: committed a=null\n" + ALL),
                historyCase(
                        "a start without a committed offset proves none",
                        "valid",
                        SENT + "2: auto-subscribe t\n2: rebalanced a=2\n2: committed a=null\n" + ALL));
    }

    @TestFactory
    Stream<DynamicTest> autoCommitAfterTheOffsetsExpired() {
        String lost = "header offsets-retention-ms=60000\n" + SENT + """
                2: auto-subscribe t
                2: read a 0=10
                2: committed a=1
                2: rebalanced -a
                2: crash
                @61s
                3: auto-subscribe t
                """;
        String none = "3: poll\n3: rebalanced a=1\n3: ok\n3: committed a=null\n" + ALL;
        return Stream.of(
                historyCase("a start may be a reset", ALLOWED_LOSS, lost + none),
                historyCase("the group had committed again", LOST, lost + "3: committed a=1\n" + none));
    }

    @TestFactory
    Stream<DynamicTest> shareGroups() {
        String start = "header assignment=share\nobserver: a 1 epoch=0 isr=1,2,3\n" + SENT
                + "2: subscribe t\n3: subscribe t\n";
        String acknowledged = "2: read a 0=10\n2: acknowledges a 0\n";
        String unchanged = "observer: a 1 epoch=0 isr=1,2,3\n";
        String moved = "observer: a 2 epoch=1 isr=2,3\n";
        String again = "3: read a 0=10\n" + ALL;
        String gap = "2: read a 0=10 2=12\n";
        return Stream.of(
                historyCase(
                        "a new leader forgets an acknowledgement",
                        LOST,
                        start + acknowledged + unchanged + moved + again),
                historyCase(
                        "the old leader had delivered the record too",
                        ALLOWED_LOSS,
                        start + moved + acknowledged + again),
                historyCase(
                        "a response was delayed",
                        ALLOWED_LOSS,
                        start + CLIENTS_CUT.formatted(acknowledged) + unchanged + again),
                historyCase(
                        "the fault was on the links of another client group",
                        LOST,
                        start
                                + CLIENTS_CUT.replace("client>", "client-east>").formatted(acknowledged)
                                + unchanged
                                + again),
                historyCase(
                        "the fault ended before the fetch",
                        LOST,
                        start + CLIENTS_CUT.formatted("") + unchanged + "3: read a 1=11\n" + acknowledged + again),
                historyCase(
                        "the start offset is at an undelivered record",
                        "valid",
                        start + gap + "8: committed a=1\n" + ALL),
                historyCase("it has passed that record", SKIPPED, start + gap + "8: committed a=3\n" + ALL),
                historyCase(
                        "its deliveries may have been lost, and there is no trace",
                        "unknown group-skip/undecided*1",
                        start + CLIENTS_CUT.formatted(gap) + "8: committed a=3\n" + ALL));
    }
}
