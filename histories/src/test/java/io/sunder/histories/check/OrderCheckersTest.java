package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests each read and order checker with its smallest bad history and with valid near misses. */
class OrderCheckersTest extends HistoryCases {
    @TestFactory
    Stream<DynamicTest> readsThatVanishOrSkip() {
        return Stream.of(
                historyCase(
                        "a later read from the beginning lacks a record that was read",
                        "invalid vanished-read/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        3: assign-beginning a
                        3: read a 1=11
                        """),
                historyCase("two later readers skip a record that was read", "invalid vanished-read/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10 1=11 2=12
                        3: read a 0=10 2=12
                        4: read a 0=10 2=12
                        """),
                historyCase(
                        "the final read ends before a record that was read", "invalid vanished-read/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase(
                        "only a skip if another reader finds the record again",
                        "invalid int-poll-skip/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10 1=11 2=12
                        3: read a 0=10 2=12
                        4: read a 0=10 1=11 2=12
                        """),
                historyCase(
                        "a record skipped between polls is read by a later reader",
                        "invalid poll-skip/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10
                        2: read a 2=12
                        3: read a 0=10 1=11 2=12
                        """),
                historyCase("two records skipped at once are one skip", "invalid poll-skip/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        1: send a 13 @ 3
                        2: read a 0=10
                        2: read a 3=13
                        3: read a 0=10 1=11 2=12 3=13
                        """),
                historyCase("no skip if there is an assignment between the polls", "valid", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10
                        2: assign b
                        2: assign a
                        2: read a 2=12
                        3: read a 0=10 1=11 2=12
                        """),
                historyCase("a skip from the beginning", "invalid poll-skip/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: assign-beginning a
                        2: read a 1=11
                        3: read a 0=10 1=11
                        """),
                historyCase("a rebalance may move a group member", "valid", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: subscribe t
                        5: subscribe t
                        2: read a 0=10
                        2: read a 2=12
                        3: read a 0=10 1=11 2=12
                        """),
                historyCase(
                        "a group member skips within a poll of redelivered records",
                        "invalid int-poll-skip/violation*1 redelivery/note*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: subscribe t
                        5: subscribe t
                        5: commits a=0
                        2: read a 0=10 1=11 2=12
                        2: read a 0=10 2=12
                        3: read a 0=10 1=11 2=12
                        """),
                historyCase("a group member skips within a poll", "invalid int-poll-skip/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: subscribe t
                        2: read a 0=10 2=12
                        3: read a 0=10 1=11 2=12
                        """),
                historyCase("a consumer may continue after the reads of an aborted transaction", "valid", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10
                        2: begin poll | a 77
                        2: abort poll a 1=11 | a 77
                        2: read a 2=12
                        3: read a 0=10 1=11 2=12
                        """),
                historyCase("empty polls and nulls are legal", "valid", """
                        1: send a 10 @ 0
                        2: read
                        2: read a
                        2: poll
                        2: fail
                        2: read a 0=10
                        """));
    }

    @TestFactory
    Stream<DynamicTest> ordering() {
        return Stream.of(
                historyCase("the offset decreases between polls", "invalid nonmonotonic-poll/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        2: read a 0=10 1=11
                        """),
                historyCase("the same offset again", "invalid nonmonotonic-poll/violation*1", """
                        1: send a 10 @ 0
                        2: read a 0=10
                        2: read a 0=10
                        """),
                historyCase("the offset may decrease after the partition is assigned again", "valid", """
                        1: send a 10 @ 0
                        2: read a 0=10
                        2: assign b
                        2: assign a
                        2: read a 0=10
                        """),
                historyCase(
                        "a partition that stays assigned keeps its position",
                        "invalid nonmonotonic-poll/violation*1",
                        """
                        1: send a 10 @ 0
                        2: assign a
                        2: read a 0=10
                        2: assign a b
                        2: read a 0=10
                        """),
                historyCase("a group member that moves back causes a redelivery", "valid redelivery/note*1", """
                        1: send a 10 @ 0
                        2: subscribe t
                        5: subscribe t
                        2: read a 0=10
                        2: read a 0=10
                        """),
                historyCase("the offset decreases within a poll", "invalid int-nonmonotonic-poll/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 1=11 0=10
                        """),
                historyCase(
                        "two swapped records are not a skip, since the poll has both",
                        "invalid int-nonmonotonic-poll/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        1: send a 13 @ 3
                        2: read a 0=10
                        2: read a 2=12 1=11 3=13
                        3: read a 0=10 1=11 2=12 3=13
                        """),
                historyCase(
                        "the gaps on both sides of a reordered record are skips",
                        "invalid int-poll-skip/violation*2 int-nonmonotonic-poll/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        1: send a 13 @ 3
                        1: send a 14 @ 4
                        2: read a 0=10 4=14 2=12
                        3: read a 0=10 1=11 2=12 3=13 4=14
                        """),
                historyCase("another partition's offsets do not matter", "valid", """
                        1: send a 10 @ 0
                        1: send b 20 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11, b 0=20
                        """),
                historyCase("the send offsets of one process decrease", "invalid nonmonotonic-send/violation*1", """
                        1: send a 10 @ 1
                        1: send a 11 @ 0
                        2: read a 0=11 1=10
                        """),
                historyCase("one decrease is one finding", "invalid nonmonotonic-send/violation*1", """
                        1: send a 10 @ 9
                        1: send a 11 @ 0
                        1: send a 12 @ 1
                        1: send a 13 @ 2
                        2: read a 0=11 1=12 2=13 9=10
                        """),
                historyCase(
                        "a later send of another process gets a smaller offset",
                        "invalid realtime-reorder/violation*1",
                        """
                        1: send a 10 @ 1
                        2: send a 11 @ 0
                        3: read a 0=11 1=10
                        """),
                historyCase(
                        "with acks=0 a success proves nothing about order",
                        "invalid nonmonotonic-send/violation*1",
                        """
                        header acks=0
                        4: send a 20 @ 6
                        4: send a 21 @ 5
                        1: send a 10
                        1: ok ?
                        2: send a 11 @ 7
                        3: read a 5=21 6=20 7=11 8=10
                        """),
                historyCase(
                        "an offset known only from a read counts for order",
                        "invalid nonmonotonic-send/violation*1",
                        """
                        1: send a 10 @ ?
                        1: send a 11 @ ?
                        3: read a 0=11 1=10
                        """),
                historyCase(
                        "read before it was sent: a phantom, whatever its order", "invalid phantom/violation*1", """
                        1: send a 10 @ 1
                        3: read a 0=11 1=10
                        2: send a 11 @ 0
                        """),
                historyCase("concurrent sends may get any order", "valid", """
                        1: send a 10
                        2: send a 11
                        1: ok 1
                        2: ok 0
                        3: read a 0=11 1=10
                        """),
                historyCase("an end offset decreases", "invalid end-offset-regression/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=3
                        3: end a=2
                        2: read a 0=10 1=11
                        """),
                historyCase("an end offset below that of another process", "invalid stale-end-offset/violation*1", """
                        observer: a 1 epoch=0 isr=1,2,3
                        1: send a 10 @ 0
                        3: end a=3
                        4: end a=2
                        2: read a 0=10
                        """),
                historyCase(
                        "an end offset that does not cover an acknowledged record",
                        "invalid stale-end-offset/violation*1",
                        """
                        observer: a 1 epoch=0 isr=1,2,3
                        1: send a 10 @ 0
                        3: end a=0
                        2: read a 0=10
                        """),
                historyCase("acknowledged only while the request was in flight", "valid", """
                        3: end a
                        1: send a 10 @ 0
                        3: ok a=0
                        2: read a 0=10
                        """),
                historyCase("acks=1 does not wait for the high watermark", "unknown", """
                        header acks=1
                        1: send a 10 @ 0
                        3: end a=0
                        2: read a 0=10
                        """),
                historyCase("a lost record explains the end offsets", "invalid lost-write/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=2
                        3: end a=1
                        1: send a 12 @ 2
                        2: read a 0=10 2=12
                        """));
    }
}
