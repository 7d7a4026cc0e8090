package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests the checks that depend on a record's producer and record key. */
class ProducersAndKeysTest extends HistoryCases {
    @TestFactory
    Stream<DynamicTest> orderOfOneProducer() {
        String sends = "%s1: send a 10 by 3\n2: send a 11 by %s\n2: ok 0\n1: ok 1\n4: read a 0=11 1=10\n";
        return Stream.of(
                historyCase(
                        "two in-flight sends of one producer are reordered",
                        "invalid nonmonotonic-send/violation*1",
                        sends.formatted("", "3")),
                historyCase("the sends of two producers may be reordered", "valid", sends.formatted("", "4")),
                historyCase(
                        "a retry without idempotence",
                        "valid nonmonotonic-send/allowed*1",
                        sends.formatted("header idempotence=false\n", "3") + "4: end a=2\n4: assign-beginning a\n"
                                + "4: read a 0=11 1=10\n"),
                historyCase(
                        "reordered sequential sends are also one finding",
                        "invalid nonmonotonic-send/violation*1",
                        "1: send a 10 by 3 @ 1\n1: send a 11 by 3 @ 0\n4: read a 0=11 1=10\n"));
    }

    @TestFactory
    Stream<DynamicTest> compaction() {
        String sends =
                "header cleanup-policy=compact\n1: send a 10 of x @ 0\n1: send a 11 of %s @ 1\n1: send a 12 of %s @ 2\n";
        String end = "9: end a=3\n9: assign-beginning a\n9: read a %s\n";
        return Stream.of(
                historyCase(
                        "an older value of a record key may be removed",
                        "valid legal-loss/allowed*1",
                        sends.formatted("x", "y") + end.formatted("1=11 2=12")),
                historyCase(
                        "the newest value of a record key must remain",
                        "invalid lost-write/violation*1",
                        sends.formatted("y", "z") + end.formatted("1=11 2=12")),
                historyCase(
                        "the newest value must also remain after it was read",
                        "invalid vanished-read/violation*1",
                        sends.formatted("y", "z") + "4: assign-beginning a\n4: read a 0=10 1=11 2=12\n"
                                + end.formatted("1=11 2=12")),
                historyCase(
                        "a failed send supersedes no value",
                        "invalid lost-write/violation*1",
                        sends.formatted("y", "z") + "1: send a 13 of x\n1: fail\n" + end.formatted("1=11 2=12")),
                historyCase(
                        "an unread send with an unknown outcome supersedes no value",
                        "invalid lost-write/violation*1",
                        sends.formatted("y", "z") + "5: send a 13 of x\n5: info\n" + end.formatted("1=11 2=12")),
                historyCase("record keys are derived from the values", "valid legal-loss/allowed*1", """
                        header cleanup-policy=compact
                        1: send a "x=1" @ 0
                        1: send a "x=2" @ 1
                        1: send a "y=1" @ 2
                        9: end a=3
                        9: assign-beginning a
                        9: read a 1="x=2" 2="y=1"
                        """));
    }

    @TestFactory
    Stream<DynamicTest> wrongPartitions() {
        return Stream.of(historyCase(
                "a record is read from the wrong partition",
                "invalid phantom/violation*1",
                "1: send a 10 @ 0\n1: send a 11 @ 1\n2: assign-beginning a b\n2: read a 1=11, b 0=10\n"));
    }
}
