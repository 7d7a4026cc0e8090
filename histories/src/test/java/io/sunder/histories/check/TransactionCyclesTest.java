package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests dependency cycles of transactions, smallest first, and near misses. */
class TransactionCyclesTest extends HistoryCases {
    private static final String READ_OF_EACH_OTHER = """
            1: begin a 10 | poll
            2: begin b 20 | poll
            1: commit a 10 @ 0 | poll b 0=20
            2: commit b 20 @ 0 | poll a 0=10
            3: read a 0=10, b 0=20
            """;

    @TestFactory
    Stream<DynamicTest> reads() {
        return Stream.of(
                historyCase("two transactions read each other's writes", "invalid G1c/violation*1", READ_OF_EACH_OTHER),
                historyCase(
                        "mutual reads under read_uncommitted",
                        "valid G1c/allowed*1",
                        "header isolation=read_uncommitted\n" + READ_OF_EACH_OTHER + """
                                9: end a=1 b=1
                                9: assign-beginning a b
                                9: read a 0=10, b 0=20
                                """),
                historyCase("a cycle of three transactions", "invalid G1c/violation*1", """
                        1: begin a 10 | poll
                        2: begin b 20 | poll
                        3: begin c 30 | poll
                        1: commit a 10 @ 0 | poll b 0=20
                        2: commit b 20 @ 0 | poll c 0=30
                        3: commit c 30 @ 0 | poll a 0=10
                        4: read a 0=10, b 0=20, c 0=30
                        """),
                historyCase("two cycles are two findings", "invalid G1c/violation*2", READ_OF_EACH_OTHER + """
                        4: begin c 10 | poll
                        5: begin d 20 | poll
                        4: commit c 10 @ 0 | poll d 0=20
                        5: commit d 20 @ 0 | poll c 0=10
                        6: read c 0=10, d 0=20
                        """),
                historyCase("only one transaction reads the other's write", "valid", """
                        1: begin a 10 | poll
                        2: begin b 20 | poll
                        1: commit a 10 @ 0 | poll
                        2: commit b 20 @ 0 | poll a 0=10
                        3: read a 0=10, b 0=20
                        """),
                historyCase("only G1a if one transaction aborted", "invalid G1a/violation*1", """
                        1: begin a 10 | poll
                        2: begin b 20 | poll
                        1: commit a 10 @ 0 | poll b 0=20
                        2: abort
                        3: read a 0=10
                        """),
                historyCase(
                        "a cycle through a transaction of unknown outcome whose reads are not recorded", "valid", """
                        1: begin a 10 | poll
                        2: begin b 20 | poll
                        1: commit a 10 @ 0 | poll b 0=20
                        2: doubt
                        3: read a 0=10, b 0=20
                        """),
                historyCase("the order of two writes is not a dependency", "valid", """
                        1: begin a 10 | poll
                        2: begin a 20 | b 21
                        2: commit a 20 @ 1 | b 21 @ 0
                        1: commit a 10 @ 0 | poll b 0=21
                        3: read a 0=10 1=20, b 0=21
                        """));
    }

    @TestFactory
    Stream<DynamicTest> readsWithProcessAndRealTimeOrder() {
        return Stream.of(
                historyCase("a cycle through the order of one process", "invalid G1c-process/violation*1", """
                        1: begin a 10 | poll
                        2: whole poll a 0=10
                        2: whole b 20 @ 0
                        1: commit a 10 @ 0 | poll b 0=20
                        3: read a 0=10, b 0=20
                        """),
                historyCase(
                        "a cycle through the real-time order of two processes",
                        "invalid G1c-realtime/violation*1",
                        """
                        1: begin a 10 | poll
                        2: whole poll a 0=10
                        4: whole b 20 @ 0
                        1: commit a 10 @ 0 | poll b 0=20
                        3: read a 0=10, b 0=20
                        """),
                historyCase(
                        "a real-time cycle through a non-transactional poll and send",
                        "invalid G1c-realtime/violation*1",
                        """
                        1: begin a 10 | poll
                        2: read a 0=10
                        4: send b 20 @ 0
                        1: commit a 10 @ 0 | poll b 0=20
                        3: read a 0=10, b 0=20
                        """),
                historyCase("the poll overlaps the send", "valid", """
                        1: begin a 10 | poll
                        2: poll
                        4: send b 20
                        2: ok a 0=10
                        4: ok 0
                        1: commit a 10 @ 0 | poll b 0=20
                        3: read a 0=10, b 0=20
                        """),
                historyCase("under read_uncommitted", "valid G1c-realtime/allowed*1", """
                        header isolation=read_uncommitted
                        1: begin a 10 | poll
                        2: read a 0=10
                        4: send b 20 @ 0
                        1: commit a 10 @ 0 | poll b 0=20
                        9: end a=2 b=1
                        9: assign-beginning a b
                        9: read a 0=10, b 0=20
                        """),
                historyCase(
                        "a read before the commit request is not also a cycle",
                        "invalid precommitted-read/violation*1",
                        """
                        1: begin a 10 | poll
                        2: read a 0=10
                        4: send b 20 @ 0
                        1: commit[5] a 10 @ 0 | poll b 0=20
                        3: read a 0=10, b 0=20
                        """));
    }

    @TestFactory
    Stream<DynamicTest> writes() {
        return Stream.of(
                historyCase("records interleave in two partitions", "valid", """
                        1: begin a 10 | b 11
                        2: begin a 20 | b 21
                        1: commit a 10 @ 0 | b 11 @ 1
                        2: commit a 20 @ 1 | b 21 @ 0
                        3: read a 0=10 1=20, b 0=21 1=11
                        """),
                historyCase("records interleave in one partition", "valid int-send-skip/note*1", """
                        1: begin a 10 | a 11
                        2: begin a 20
                        1: commit a 10 @ 0 | a 11 @ 2
                        2: commit a 20 @ 1
                        3: read a 0=10 1=20 2=11
                        """),
                historyCase("a real-time reorder is not also a cycle", "invalid realtime-reorder/violation*1", """
                        1: begin a 10
                        1: commit a 10 @ 1
                        2: whole a 20 @ 0
                        3: read a 0=20 1=10
                        """));
    }

    @TestFactory
    Stream<DynamicTest> missedWrites() {
        return Stream.of(
                historyCase("half of a transaction is read", "valid", """
                        5: send a 9 @ 0
                        1: begin poll | poll
                        2: whole a 20 @ 1 | b 21 @ 0
                        1: commit poll a 0=9 | poll b 0=21
                        3: read a 0=9 1=20, b 0=21
                        """),
                historyCase("each transaction misses the other's write", "valid", """
                        5: send a 9 @ 0
                        5: send b 8 @ 0
                        1: begin poll | a 12
                        2: begin poll | b 13
                        1: commit poll b 0=8 | a 12 @ 1
                        2: commit poll a 0=9 | b 13 @ 1
                        3: read a 0=9 1=12, b 0=8 1=13
                        """));
    }

    @Test
    void describesTheCycleAndItsEvents() {
        AnomalyExample example =
                verdict(READ_OF_EACH_OTHER).findings().get(0).examples().get(0);
        assertEquals(List.of(0L, 1L, 2L, 3L), example.events());
        assertEquals("a", example.partition());
        assertEquals("10", example.value().orElseThrow().text());
        String sentence = example.explanation();
        assertTrue(
                sentence.contains("the transaction of producer 1 (event 0) wrote value 10 at offset 0 of a, which the"
                        + " transaction of producer 2 (event 1) read"),
                sentence);
        assertTrue(sentence.contains("value 20 at offset 0 of b"), sentence);
    }
}
