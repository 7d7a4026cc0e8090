package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests the checks of groups: received records, start offsets and commits. */
class GroupCheckersTest extends HistoryCases {
    private static final String SENT = """
            1: send a 10 @ 0
            1: send a 11 @ 1
            1: send a 12 @ 2
            1: send a 13 @ 3
            """;

    /** A consumer outside the group reads all records. */
    private static final String ALL = "9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13\n";

    private static final String READ_AND_COMMITTED = "2: subscribe t\n2: read a 0=10 1=11\n2: commits a=2\n";

    @TestFactory
    Stream<DynamicTest> starts() {
        String lost = "invalid lost-commit/violation*1";
        String again = "3: subscribe t\n3: read a 0=10 1=11 2=12 3=13\n";
        return Stream.of(
                historyCase("a new member starts below the commit", lost, SENT + READ_AND_COMMITTED + again + ALL),
                historyCase(
                        "a commit of unknown outcome proves nothing",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11\n2: commits a=2 ?\n" + again + ALL),
                historyCase(
                        "nor does one that was refused",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11\n2: commits a=2 !\n" + again + ALL),
                historyCase(
                        "one of unknown outcome may have taken back the one before",
                        "valid",
                        SENT + READ_AND_COMMITTED + "2: commits a=0 ?\n" + again + ALL),
                historyCase(
                        "a client committed less afterwards",
                        "valid",
                        SENT + READ_AND_COMMITTED + "5: commits a=0\n" + again + ALL),
                historyCase(
                        "it had asked before the commit was acknowledged",
                        "valid",
                        SENT + "3: subscribe t\n" + READ_AND_COMMITTED + "3: read a 0=10 1=11 2=12 3=13\n" + ALL),
                historyCase(
                        "a rebalance reports the start, fetched after the commit",
                        lost,
                        SENT + "3: subscribe t\n" + READ_AND_COMMITTED + "3: poll\n3: rebalanced a=0\n3: ok a 0=10\n"
                                + ALL),
                historyCase(
                        "the poll had been open before",
                        "valid",
                        SENT + "3: subscribe t\n3: poll\n" + READ_AND_COMMITTED + "3: rebalanced a=0\n3: ok a 0=10\n"
                                + ALL),
                historyCase(
                        "a member goes back below what it committed itself",
                        lost,
                        SENT + READ_AND_COMMITTED + "2: read a 0=10 1=11 2=12\n" + ALL),
                historyCase(
                        "retention takes the beginning of a log, and no commit",
                        lost,
                        "header retention=limited\n" + SENT + READ_AND_COMMITTED + again + "9: end a=4\n" + ALL),
                historyCase(
                        "it may have taken the records up to the commit and beyond, so that the latest offset counts",
                        "valid vanished-read/allowed*2 lost-commit/allowed*1 legal-loss/allowed*1",
                        "header retention=limited\n" + SENT + "9: assign a\n9: read a 3=13\n" + READ_AND_COMMITTED
                                + "3: subscribe t\n1: send a 14 @ 4\n3: read a 4=14\n9: end a=5\n"
                                + "9: assign-beginning a\n9: read a 3=13 4=14\n"),
                historyCase(
                        "the same, but they are there",
                        "invalid lost-commit/violation*1",
                        "header retention=limited\n" + SENT + READ_AND_COMMITTED
                                + "3: subscribe t\n1: send a 14 @ 4\n3: read a 4=14\n9: end a=5\n"
                                + "9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13 4=14\n"),
                historyCase(
                        "the topic was recreated",
                        "valid lost-commit/allowed*1",
                        "observer: a 2 epoch=0 isr=2,3 topic-id=x\n" + SENT + READ_AND_COMMITTED
                                + "observer: a 2 epoch=0 isr=2,3 topic-id=y\n" + again + ALL),
                historyCase(
                        "the group goes on where the log ends, as if it had committed nothing",
                        "invalid lost-commit/violation*1",
                        SENT + READ_AND_COMMITTED + "3: subscribe t\n1: send a 14 @ 4\n3: read a 4=14\n"
                                + "9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13 4=14\n"));
    }

    @TestFactory
    Stream<DynamicTest> skips() {
        String skip = "invalid group-skip/violation*1";
        return Stream.of(
                historyCase(
                        "between two polls of the only member",
                        skip,
                        SENT + "2: subscribe t\n2: read a 0=10\n2: read a 3=13\n" + ALL),
                historyCase(
                        "at the start of a new member",
                        skip,
                        SENT + READ_AND_COMMITTED + "3: subscribe t\n3: read a 3=13\n" + ALL),
                historyCase(
                        "a rebalance reports that start",
                        skip,
                        SENT + READ_AND_COMMITTED + "3: subscribe t\n3: poll\n3: rebalanced a=3\n3: ok a 3=13\n" + ALL),
                historyCase(
                        "another member received it",
                        "valid",
                        SENT + "2: subscribe t\n3: subscribe t\n2: read a 0=10\n3: read a 1=11 2=12\n2: read a 3=13\n"
                                + ALL),
                historyCase(
                        "but no rebalance reassigned the partition",
                        "invalid poll-skip/violation*1",
                        SENT
                                + "2: subscribe t\n3: subscribe t\n2: rebalanced a=0\n2: read a 0=10\n3: read a 1=11 2=12\n"
                                + "2: read a 3=13\n" + ALL),
                historyCase(
                        "a client committed it",
                        "valid commit-ahead/note*1",
                        SENT + "2: subscribe t\n2: read a 0=10\n2: commits a=3\n3: subscribe t\n3: read a 3=13\n"
                                + ALL),
                historyCase(
                        "nothing was committed, so the latest offset may have been asked for",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10\n3: subscribe t\n3: read a 3=13\n" + ALL),
                historyCase("a marker may lie between a commit and the last record", "valid", """
                        1: txn a 10
                        1: ok 0
                        1: txn a 11
                        1: ok 2
                        2: subscribe t
                        2: read a 0=10
                        2: commits a=2
                        2: read a 2=11
                        """));
    }

    @TestFactory
    Stream<DynamicTest> rebalances() {
        String back = SENT + "2: subscribe t\n%s2: read a 0=10 1=11\n%s2: read a 0=10 1=11\n" + ALL;
        String wrong = "invalid nonmonotonic-poll/violation*1";
        String fine = "valid redelivery/note*1";
        return Stream.of(
                historyCase("the group has no other member", wrong, back.formatted("", "")),
                historyCase("the group has another member", fine, back.formatted("3: subscribe t\n", "")),
                historyCase("another member joined", fine, back.formatted("", "3: subscribe t\n")),
                historyCase("another member crashed before", wrong, back.formatted("3: subscribe t\n3: crash\n", "")),
                historyCase(
                        "another member terminated after a send timed out",
                        wrong,
                        back.formatted("3: subscribe t\n3: send b 20\n3: info\n", "")),
                historyCase(
                        "a producer of transactions is no member",
                        wrong + " unseen/note*1",
                        "header assignment=subscribe\n3: txn b 20\n3: ok 0\n" + back.formatted("", "")),
                historyCase(
                        "the history has no offsets",
                        fine,
                        SENT + "2: subscribe t\n2: read a ?=10\n2: read a ?=10 ?=11\n" + ALL),
                historyCase("another member crashed meanwhile", fine, back.formatted("3: subscribe t\n", "3: crash\n")),
                historyCase(
                        "another member switched to manual assignment",
                        fine,
                        back.formatted("3: subscribe t\n", "3: assign a\n")),
                historyCase(
                        "it aborted the transaction in which it had read",
                        "valid",
                        SENT + "2: subscribe t\n2: begin poll\n2: abort\n2: read a 0=10 1=11\n2: begin poll\n2: abort\n"
                                + "2: read a 0=10 1=11 2=12\n" + ALL),
                historyCase(
                        "below the offset that a rebalance had reported",
                        wrong,
                        SENT + "2: subscribe t\n3: subscribe t\n2: rebalanced a=1\n2: read a 0=10 1=11\n" + ALL),
                historyCase(
                        "a rebalance is recorded", fine, back.formatted("2: rebalanced a=0\n", "2: rebalanced a=0\n")),
                historyCase(
                        "rebalances are recorded, and there was none",
                        wrong,
                        back.formatted("3: subscribe t\n2: rebalanced a=0\n", "")),
                historyCase("it had not polled for too long", fine, back.formatted("", "@400s\n")),
                historyCase(
                        "a fault isolated the only member from its coordinator",
                        fine,
                        back.formatted(
                                "",
                                "nemesis: isolate f1 begin 2\nnemesis: isolate f1 witness x\nnemesis: isolate f1 end 2\n")),
                historyCase(
                        "an unrelated fault did not",
                        wrong,
                        back.formatted(
                                "",
                                "nemesis: config f1 begin b\nnemesis: config f1 witness x\nnemesis: config f1 end b\n")));
    }

    @TestFactory
    Stream<DynamicTest> shareGroups() {
        String share = "header assignment=share\n";
        String members = "2: subscribe t\n3: subscribe t\n";
        String end = "9: end a=4\n" + ALL;
        return Stream.of(
                historyCase(
                        "records come in any order and again",
                        "valid",
                        share + SENT + members + "2: read a 0=10 2=12\n3: read a 3=13 1=11\n2: read a 0=10\n" + end),
                historyCase(
                        "the records have no offsets",
                        "valid",
                        share + SENT + members + "2: read a ?=10 ?=12\n3: read a ?=13 ?=11\n2: read a ?=10\n" + end),
                historyCase(
                        "an acknowledged record comes again",
                        "invalid lost-commit/violation*1",
                        share + SENT + members + "2: read a 0=10 2=12\n2: acknowledges a 0 2\n3: read a 2=12 3=13\n"
                                + end),
                historyCase(
                        "it may have been taken before",
                        "valid",
                        share + SENT + members + "2: read a 0=10 2=12\n3: poll\n2: acknowledges a 0 2\n3: ok a 2=12\n"
                                + end),
                historyCase(
                        "a history that does not declare a share group",
                        "valid int-poll-skip/note*2",
                        SENT + members + "2: read a 0=10 2=12\n3: read a 1=11 3=13\n" + ALL),
                historyCase(
                        "a group that commits offsets is not a share group",
                        "invalid int-poll-skip/violation*2",
                        SENT + members + "2: read a 0=10 2=12\n2: commits a=3\n3: read a 1=11 3=13\n" + ALL));
    }

    @TestFactory
    Stream<DynamicTest> silence() {
        String joined = SENT + "2: subscribe t\n2: read a 0=10\n@2s\n1: send a 14 @ 4\n@%s\n2: read\n%s"
                + "9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13 4=14\n";
        return Stream.of(
                historyCase(
                        "a group receives nothing although records are available",
                        "unknown",
                        joined.formatted("18s", "")),
                historyCase("not for long", "valid", joined.formatted("9s", "")),
                historyCase("its members had ended", "valid", joined.formatted("9s", "@40s\n")),
                historyCase(
                        "no records are available",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11 2=12 3=13\n@60s\n2: read\n" + ALL));
    }
}
