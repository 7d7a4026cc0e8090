package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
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

    /** The log has the offsets 0 to 3. A fetch beyond offset 4 is out of range, and the member resets its position. */
    @TestFactory
    Stream<DynamicTest> commitsBeyondTheLogEnd() {
        String commits = SENT + "2: subscribe t\n2: read a 0=10 1=11\n2: commits a=";
        String again = "\n3: subscribe t\n3: read a 0=10 1=11 2=12 3=13\n" + ALL;
        String positioned = "\n3: subscribe t\n3: poll\n3: rebalanced a=%d\n3: ok a 0=10 1=11 2=12 3=13\n" + ALL;
        String lost = "invalid lost-commit/violation*1";
        return Stream.of(
                historyCase("a new member resets", "valid", commits + 5 + again),
                historyCase(
                        "a reset does not lead to the middle of the log",
                        lost,
                        commits + 5 + "\n3: subscribe t\n3: read a 1=11 2=12 3=13\n" + ALL),
                historyCase("the log end is in range", lost, commits + 4 + again),
                historyCase(
                        "a member resets after it was given the offset",
                        "valid redelivery/note*1",
                        commits + 5 + positioned.formatted(5)),
                historyCase("it was given the log end", lost, commits + 4 + positioned.formatted(4)));
    }

    @TestFactory
    Stream<DynamicTest> startOffsets() {
        String lost = "invalid lost-commit/violation*1";
        String again = "3: subscribe t\n3: read a 0=10 1=11 2=12 3=13\n";
        return Stream.of(
                historyCase("a new member starts below the commit", lost, SENT + READ_AND_COMMITTED + again + ALL),
                historyCase(
                        "a commit of unknown outcome proves nothing",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11\n2: commits a=2 ?\n" + again + ALL),
                historyCase(
                        "a rejected commit proves nothing",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11\n2: commits a=2 !\n" + again + ALL),
                historyCase(
                        "a commit with an unknown outcome may have replaced the previous one",
                        "valid",
                        SENT + READ_AND_COMMITTED + "2: commits a=0 ?\n" + again + ALL),
                historyCase(
                        "a client later committed a lower offset",
                        "valid",
                        SENT + READ_AND_COMMITTED + "5: commits a=0\n" + again + ALL),
                historyCase(
                        "the member subscribed before the commit was acknowledged",
                        "valid",
                        SENT + "3: subscribe t\n" + READ_AND_COMMITTED + "3: read a 0=10 1=11 2=12 3=13\n" + ALL),
                historyCase(
                        "a rebalance reports a start offset that was fetched after the commit",
                        lost,
                        SENT + "3: subscribe t\n" + READ_AND_COMMITTED + "3: poll\n3: rebalanced a=0\n3: ok a 0=10\n"
                                + ALL),
                historyCase(
                        "the poll started before the commit",
                        "valid",
                        SENT + "3: subscribe t\n3: poll\n" + READ_AND_COMMITTED + "3: rebalanced a=0\n3: ok a 0=10\n"
                                + ALL),
                historyCase(
                        "a member moves back below its own commit",
                        lost,
                        SENT + READ_AND_COMMITTED + "2: read a 0=10 1=11 2=12\n" + ALL),
                historyCase(
                        "retention deletes records but not commits",
                        lost,
                        "header retention=limited\n" + SENT + READ_AND_COMMITTED + again + "9: end a=4\n" + ALL),
                historyCase(
                        "retention may have deleted the committed offset's record, causing a reset to latest",
                        "valid vanished-read/allowed*2 lost-commit/allowed*1 legal-loss/allowed*1",
                        "header retention=limited\n" + SENT + "9: assign a\n9: read a 3=13\n" + READ_AND_COMMITTED
                                + "3: subscribe t\n1: send a 14 @ 4\n3: read a 4=14\n9: end a=5\n"
                                + "9: assign-beginning a\n9: read a 3=13 4=14\n"),
                historyCase(
                        "the group resets to latest although retention deleted nothing",
                        "invalid lost-commit/violation*1",
                        "header retention=limited\n" + SENT + READ_AND_COMMITTED
                                + "3: subscribe t\n1: send a 14 @ 4\n3: read a 4=14\n9: end a=5\n"
                                + "9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13 4=14\n"),
                historyCase(
                        "the topic has a new id, but nobody recreated it",
                        "unknown lost-commit/undecided*1",
                        "observer: a 2 epoch=0 isr=2,3 topic-id=x\n" + SENT + READ_AND_COMMITTED
                                + "observer: a 2 epoch=0 isr=2,3 topic-id=y\n" + again + ALL),
                historyCase(
                        "the group resumes at the log end offset despite its commit",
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
                        "a rebalance reports the new member's start offset",
                        skip,
                        SENT + READ_AND_COMMITTED + "3: subscribe t\n3: poll\n3: rebalanced a=3\n3: ok a 3=13\n" + ALL),
                historyCase(
                        "another member received the records",
                        "valid",
                        SENT + "2: subscribe t\n3: subscribe t\n2: read a 0=10\n3: read a 1=11 2=12\n2: read a 3=13\n"
                                + ALL),
                historyCase(
                        "another member received the records, but there was no rebalance",
                        "invalid poll-skip/violation*1",
                        SENT
                                + "2: subscribe t\n3: subscribe t\n2: rebalanced a=0\n2: read a 0=10\n3: read a 1=11 2=12\n"
                                + "2: read a 3=13\n" + ALL),
                historyCase(
                        "a client committed past the records",
                        "valid commit-ahead/note*1",
                        SENT + "2: subscribe t\n2: read a 0=10\n2: commits a=3\n3: subscribe t\n3: read a 3=13\n"
                                + ALL),
                historyCase(
                        "nothing was committed, so the member may have reset to latest",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10\n3: subscribe t\n3: read a 3=13\n" + ALL),
                historyCase("a marker may separate the committed offset from the last record", "valid", """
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
        String violation = "invalid nonmonotonic-poll/violation*1";
        String redelivery = "valid redelivery/note*1";
        String offsetsTopic = "observer: __consumer_offsets-0 3 epoch=0 isr=1,2,3\n";
        String kill = "nemesis: kill f1 begin %d\nnemesis: kill f1 witness x\nnemesis: kill f1 end b\n";
        return Stream.of(
                historyCase("the group has no other member", violation, back.formatted("", "")),
                historyCase("the group has another member", redelivery, back.formatted("3: subscribe t\n", "")),
                historyCase("another member joined", redelivery, back.formatted("", "3: subscribe t\n")),
                historyCase(
                        "another member crashed before", violation, back.formatted("3: subscribe t\n3: crash\n", "")),
                historyCase(
                        "another member terminated after a send timed out",
                        violation,
                        back.formatted("3: subscribe t\n3: send b 20\n3: info\n", "")),
                historyCase(
                        "a transactional producer is not a member",
                        violation + " unseen/note*1",
                        "header assignment=subscribe\n3: txn b 20\n3: ok 0\n" + back.formatted("", "")),
                historyCase(
                        "the history has no offsets",
                        redelivery,
                        SENT + "2: subscribe t\n2: read a ?=10\n2: read a ?=10 ?=11\n" + ALL),
                historyCase(
                        "another member crashed meanwhile",
                        redelivery,
                        back.formatted("3: subscribe t\n", "3: crash\n")),
                historyCase(
                        "another member switched to manual assignment",
                        redelivery,
                        back.formatted("3: subscribe t\n", "3: assign a\n")),
                historyCase(
                        "the member aborted the transaction that contained the poll",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11\n2: begin poll\n2: abort poll a 2=12\n"
                                + "2: read a 0=10 1=11 2=12\n" + ALL),
                historyCase(
                        "the member reads below the offset that a rebalance reported",
                        violation,
                        SENT + "2: subscribe t\n3: subscribe t\n2: rebalanced a=1\n2: read a 0=10 1=11\n" + ALL),
                historyCase(
                        "a rebalance is recorded",
                        redelivery,
                        back.formatted("2: rebalanced a=0\n", "2: rebalanced a=0\n")),
                historyCase(
                        "rebalances are recorded, and there was none",
                        violation,
                        back.formatted("3: subscribe t\n2: rebalanced a=0\n", "")),
                historyCase("the member exceeded max.poll.interval.ms", redelivery, back.formatted("", "@400s\n")),
                historyCase(
                        "a fault isolated the only member from its coordinator",
                        redelivery,
                        back.formatted(
                                "",
                                "nemesis: isolate f1 begin 2\nnemesis: isolate f1 witness x\nnemesis: isolate f1 end 2\n")),
                historyCase("the coordinator was killed", redelivery, back.formatted(offsetsTopic, kill.formatted(3))),
                historyCase(
                        "a node without a replica of the offsets topic was killed",
                        violation,
                        back.formatted(offsetsTopic, kill.formatted(4))),
                historyCase(
                        "an unrelated fault does not cause a rebalance",
                        violation,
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
                        "records may be reordered and redelivered",
                        "valid",
                        share + SENT + members + "2: read a 0=10 2=12\n3: read a 3=13 1=11\n2: read a 0=10\n" + end),
                historyCase(
                        "the records have no offsets",
                        "valid",
                        share + SENT + members + "2: read a ?=10 ?=12\n3: read a ?=13 ?=11\n2: read a ?=10\n" + end),
                historyCase(
                        "an acknowledged record is redelivered",
                        "invalid lost-commit/violation*1",
                        share + SENT + members + "2: read a 0=10 2=12\n2: acknowledges a 0 2\n3: read a 2=12 3=13\n"
                                + end),
                historyCase(
                        "the record may have been fetched before the acknowledgement",
                        "valid",
                        share + SENT + members + "2: read a 0=10 2=12\n3: poll\n2: acknowledges a 0 2\n3: ok a 2=12\n"
                                + end),
                historyCase(
                        "a history that does not declare a share group",
                        "unknown int-poll-skip/undecided*2",
                        SENT + members + "2: read a 0=10 2=12\n3: read a 1=11 3=13\n" + ALL),
                historyCase(
                        "a group that is declared to subscribe is not a share group",
                        "invalid int-poll-skip/violation*2",
                        "header assignment=subscribe sends=true\n" + SENT + members
                                + "2: read a 0=10 2=12\n3: read a 1=11 3=13\n" + ALL),
                historyCase(
                        "a group that commits offsets is not a share group",
                        "invalid int-poll-skip/violation*2",
                        SENT + members + "2: read a 0=10 2=12\n2: commits a=3\n3: read a 1=11 3=13\n" + ALL));
    }

    @TestFactory
    Stream<DynamicTest> stalledGroups() {
        String joined = SENT + "2: subscribe t\n2: read a 0=10\n@2s\n1: send a 14 @ 4\n2: read\n@%s\n2: read\n%s"
                + "9: assign-beginning a\n9: read a 0=10 1=11 2=12 3=13 4=14\n";
        return Stream.of(
                historyCase(
                        "a group receives nothing although records are available",
                        "unknown",
                        joined.formatted("18s", "")),
                historyCase("the stall is short", "valid", joined.formatted("9s", "")),
                historyCase("the members had stopped polling", "valid", joined.formatted("9s", "@40s\n")),
                historyCase(
                        "no records are available",
                        "valid",
                        SENT + "2: subscribe t\n2: read a 0=10 1=11 2=12 3=13\n@60s\n2: read\n" + ALL));
    }

    @Test
    void anEvictedMemberThatSeeksBackAfterAnAbortHasLostNoCommit() {
        String history = """
        1: send a 10 @ 0
        1: send a 11 @ 1
        1: send a 12 @ 2
        2: subscribe t
        2: begin poll
        2: abort poll a 1=11
        3: subscribe t
        3: whole poll a 0=10 1=11 2=12 consumed a=0..3
        2: begin poll
        2: abort poll a 1=11
        2: begin poll
        2: abort poll a %s
        """;
        expectOutcome(Outcome.VALID, history.formatted("1=11"));
        expectOutcome(Outcome.INVALID, history.formatted("0=10"));
    }

    @Test
    void anAcknowledgementProvesThatASkippedRecordExisted() {
        String member = SENT + "2: subscribe t\n2: rebalanced a=0\n2: read a 0=10\n";
        String jump = member + "2: read a 2=12 3=13\n";
        expectViolations(1, AnomalyKind.GROUP_SKIP, jump);
        expectViolations(1, AnomalyKind.GROUP_SKIP, member + "2: commits a=1\n2: committed a=4\n");

        expectViolations(0, AnomalyKind.GROUP_SKIP, jump.replace("1: send a 11 @ 1", "5: send a 11\n5: info"));
        expectViolations(0, AnomalyKind.GROUP_SKIP, "header retention=limited\n" + jump);
    }

    @Test
    void transactionsMustNotSkipAnAcknowledgedRecord() {
        String jump = SENT + """
                2: subscribe t
                2: rebalanced a=0
                2: whole poll a 0=10 consumed a=0..1
                2: whole poll a 2=12 consumed a=2..3
                2: whole poll a 3=13 consumed a=3..4
                """;
        expectViolations(1, AnomalyKind.LOST_PROCESSING, jump);
        expectViolations(1, AnomalyKind.GROUP_SKIP, jump.replace("2..3", "1..3"));

        expect("valid", jump.replace("1: send a 11 @ 1", "5: begin a 11\n5: abort a 11 @ 1"));
    }

    @Test
    void aGroupWhosePositionWasDeletedMayResetToTheEnd() {
        String deleted = HistoryFragments.fault("delete-records", "f", "a effects record-deletion=a<2");
        String member = SENT + "2: subscribe t\n2: rebalanced a=0\n%s\n" + deleted + "1: send a 14 @ 4\n%s\n";
        String polls = member.formatted("2: read a 0=10", "2: read a 4=14");
        String transactions =
                member.formatted("2: whole poll a 0=10 consumed a=0..1", "2: whole poll a 4=14 consumed a=4..5");
        expectViolations(0, AnomalyKind.GROUP_SKIP, polls);
        expectViolations(0, AnomalyKind.LOST_PROCESSING, transactions);

        expectViolations(1, AnomalyKind.GROUP_SKIP, polls.replace("a<2", "a<1"));
        expectViolations(1, AnomalyKind.GROUP_SKIP, polls.replace("read a 4=14", "read a 3=13 4=14"));
        expectViolations(1, AnomalyKind.GROUP_SKIP, "header resets-to-earliest=true\n" + polls);
        expectViolations(1, AnomalyKind.LOST_PROCESSING, "header resets-to-earliest=true\n" + transactions);
    }
}
