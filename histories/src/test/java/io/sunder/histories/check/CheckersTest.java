package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests each record checker with its smallest bad history and with valid near misses. */
class CheckersTest extends HistoryCases {
    @TestFactory
    Stream<DynamicTest> lostWrites() {
        return Stream.of(
                historyCase("all acknowledged records were read", "valid", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        """),
                historyCase(
                        "a reader without a recorded assignment read past the record",
                        "invalid lost-write/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 1=11
                        """),
                historyCase(
                        "a record omitted within a poll is lost, not skipped", "invalid lost-write/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10 2=12
                        3: read a 0=10 2=12
                        """),
                historyCase("a record omitted between two polls is lost", "invalid lost-write/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: assign a
                        2: read a 0=10
                        2: read a 2=12
                        """),
                historyCase(
                        "a record omitted by a read from the beginning is lost", "invalid lost-write/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: assign-beginning a
                        2: read a 1=11
                        """),
                historyCase(
                        "a reader that starts later proves nothing about earlier offsets",
                        "unknown unseen/note*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: assign a
                        2: read a 1=11
                        """),
                historyCase("without a final read, an unread last record is only a note", "unknown unseen/note*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10
                        """),
                historyCase("a send with an unknown outcome may be missing", "valid", """
                        1: send a 10 @ 0
                        2: send a 11
                        2: info
                        1: send a 12 @ 2
                        3: read a 0=10 2=12
                        """),
                historyCase("a send with an unknown outcome may be read", "valid", """
                        1: send a 10 @ 0
                        2: send a 11
                        2: info
                        3: read a 0=10 1=11
                        """),
                historyCase("a failed send is not a loss", "valid", """
                        1: send a 10
                        1: fail
                        1: send a 11 @ 0
                        2: read a 0=11
                        """),
                historyCase("the gap of a transaction marker is not a loss", "valid", """
                        1: txn a 10
                        1: ok 0
                        1: txn a 11
                        1: ok 2
                        2: read a 0=10 2=11
                        """),
                historyCase("one reader reads the record, and the other stops before it", "valid", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10
                        3: read a 0=10 1=11
                        """),
                historyCase("acknowledged without offset and read", "valid", """
                        1: send a 10
                        1: ok ?
                        2: read a 0=10
                        """),
                historyCase(
                        "acknowledged without an offset, and missing from the complete final read",
                        "invalid lost-write/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11
                        1: ok ?
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase(
                        "acknowledged at the end of the log, and the final read ends before it",
                        "invalid lost-write/violation*1",
                        """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("acknowledged after the final end offsets request", "unknown unseen/note*1", """
                        1: send a 10 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        1: send a 11 @ 1
                        """),
                historyCase("readers find another value at the record's offset", "invalid lost-write/violation*1", """
                        1: send a 10 @ 0
                        2: send a 11 @ 0
                        3: read a 0=11
                        """),
                historyCase("huge and sparse offsets", "invalid lost-write/violation*1", """
                        1: send a 10 @ 9007199254740993
                        1: send a 11 @ 9007199254740995
                        1: send a 12 @ 1099511627776000000
                        2: read a 9007199254740993=10 1099511627776000000=12
                        """));
    }

    @TestFactory
    Stream<DynamicTest> identityOfRecords() {
        return Stream.of(
                historyCase("two values read at one offset", "invalid inconsistent-offsets/violation*1", """
                        1: send a 10
                        1: info
                        2: send a 11
                        2: info
                        5: send a 12 @ 1
                        3: read a 0=10 1=12
                        4: read a 0=11 1=12
                        3: read
                        """),
                historyCase(
                        "a record that is replaced before the final read is one vanished read",
                        "invalid vanished-read/violation*1",
                        """
                        1: send a 10 @ 0
                        2: read a 0=10
                        1: send a 11 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=11
                        """),
                historyCase("acknowledged at one offset, read at another", "invalid duplicate/violation*1", """
                        1: send a 10 @ 0
                        2: read a 1=10
                        """),
                historyCase("a duplicate is not also a regression or a skip", "invalid duplicate/violation*1", """
                        1: send a 10 @ 5
                        2: read a 5=10 0=10
                        """),
                historyCase(
                        "one value at two offsets, read by many: one finding", "invalid duplicate/violation*1", """
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11 2=10
                        3: read a 0=10 1=11 2=10
                        4: read a 0=10 1=11 2=10
                        """),
                historyCase("the same value in two partitions", "valid", """
                        1: send a 10 @ 0
                        1: send b 10 @ 0
                        2: read a 0=10, b 0=10
                        """),
                historyCase("the same record read twice by two readers", "valid", """
                        1: send a 10 @ 0
                        2: read a 0=10
                        3: read a 0=10
                        """),
                historyCase("without idempotence a duplicate is allowed", "unknown duplicate/allowed*1", """
                        header idempotence=false
                        1: send a 10 @ 0
                        2: read a 0=10 1=10
                        """),
                historyCase("a value that was never sent", "invalid phantom/violation*1", """
                        1: send a 10 @ 0
                        2: read a 0=10 1=99
                        """),
                historyCase("a value sent to another partition", "invalid phantom/violation*1", """
                        1: send a 10 @ 0
                        1: send b 11 @ 0
                        2: read a 0=10 1=11, b 0=11
                        """),
                historyCase("a value read before it was sent", "invalid phantom/violation*1", """
                        1: send a 10 @ 0
                        2: read a 0=10 1=11
                        1: send a 11 @ 1
                        """),
                historyCase("a value read before its acknowledgement", "valid", """
                        1: send a 10
                        2: read a 0=10
                        1: ok 0
                        """),
                historyCase("a failed send was read", "invalid G1a/violation*1", """
                        1: send a 10
                        1: fail
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        """),
                historyCase("an aborted transaction was read", "invalid G1a/violation*1", """
                        1: txn a 10
                        1: fail
                        1: send a 11 @ 2
                        2: read a 0=10 2=11
                        """),
                historyCase("read_uncommitted sees aborted records", "unknown G1a/allowed*1", """
                        header isolation=read_uncommitted
                        1: txn a 10
                        1: fail
                        1: send a 11 @ 2
                        2: read a 0=10 2=11
                        """));
    }
}
