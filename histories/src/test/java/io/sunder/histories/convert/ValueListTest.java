package io.sunder.histories.convert;

import static io.sunder.histories.convert.ImportRun.console;
import static io.sunder.histories.convert.ImportRun.kcat;
import static io.sunder.histories.convert.ImportRun.producer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain lists name no partitions, and a read-back is a complete read. */
class ValueListTest {
    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files);
    }

    @Test
    void aMissingValueIsLostWhereverItWas() throws IOException {
        assertEquals(
                "valid",
                run().acknowledged("a", "b c", "", "7")
                        .readBack("7\r", "a", "b c")
                        .result());
        assertEquals(
                "invalid, 1 lost-write",
                run().acknowledged("a", "b", "c").readBack("a", "c").result());
        assertEquals(
                "invalid, 2 lost-write",
                run().acknowledged("a", "b", "c").readBack("a").result());
        assertEquals(
                "invalid, 2 lost-write", run().acknowledged("a", "b").readBack().result());
    }

    @Test
    void aPartialReadProvesNoLoss() throws IOException {
        assertEquals(
                "unknown",
                run().acknowledged("a", "b", "c").partialReadBack("a", "c").result());
        assertEquals("valid", run().acknowledged("a").partialReadBack("a").result());
    }

    @Test
    void valuesAreMatchedToThePartitionsOfAProducer() throws IOException {
        assertEquals(
                "valid", run(producer(4, 2)).readBack("v1", "v3", "v0", "v2").result());
        Verdict verdict = run(producer(4, 2)).readBack("v1", "v0", "v2").verdict();
        assertEquals("invalid, 1 lost-write", ImportRun.summary(verdict));
        assertEquals("stock-1", verdict.violations().get(0).examples().get(0).partition());
    }

    @Test
    void valuesAreMatchedToThePartitionsOfAConsumer() throws IOException {
        assertEquals(
                "valid",
                run(kcat(3, 0, "", "a") + kcat(5, 0, "", "b"))
                        .acknowledged("b", "a")
                        .result());
        assertEquals(
                "valid", run(producer(2, 2), "Offset:0\tv1\nOffset:0\tv0\n").result());
    }

    @Test
    void aValueThatAConsumerOnceReadMustStillBeInTheReadBack() throws IOException {
        String consumer = kcat(0, 0, "", "v0") + kcat(0, 1, "", "v1");

        assertTrue(run(producer(2, 1), consumer).readBack("v0").result().startsWith("invalid, 1 "));
    }

    @Test
    void severalListsAreOneRead() throws IOException {
        assertEquals(
                "valid",
                run().acknowledged("a", "b", "c")
                        .readBack("a", "b")
                        .readBack("b", "c")
                        .result());
    }

    @Test
    void aValueThatWasSentOnceAndReadTwiceIsADuplicate() throws IOException {
        assertEquals(
                "invalid, 1 duplicate",
                run().acknowledged("a", "b").readBack("a", "b", "a").result());
    }

    @Test
    void equalValuesAreCounted() throws IOException {
        Verdict verdict = run().acknowledged("on", "off", "on")
                .readBack("on", "on", "off")
                .verdict();

        assertEquals("valid", ImportRun.summary(verdict));
        assertEquals(
                "invalid, 1 lost-write",
                run().acknowledged("on", "off", "on").readBack("on", "off").result());
    }

    @Test
    void equalPayloadsWithoutAKnownSendAreMissingEvidence() throws IOException {
        String consumer = kcat(0, 0, "lamp", "on") + kcat(0, 1, "fan", "on") + kcat(0, 2, "lamp", "on");

        for (Verdict verdict : List.of(
                run(consumer, consumer).verdict(), run().readBack("on", "on").verdict())) {
            assertEquals("unknown", ImportRun.summary(verdict));
            assertEquals(
                    List.of(Guarantee.NO_DUPLICATES), verdict.unknown().get(0).guarantees());
        }
        assertEquals(
                "invalid, 1 duplicate",
                run(kcat(0, 0, "", "on") + kcat(0, 1, "", "on"))
                        .acknowledged("on")
                        .result());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Option --property is deprecated and will be removed in a future version. Use --formatter-property instead.",
                "Option --consumer.config has been deprecated and will be removed in a future version.",
                "The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out.",
                "[2026-01-05 10:00:00,001] ERROR Error processing message, terminating consumer process:",
                "org.apache.kafka.common.errors.TimeoutException",
                "SLF4J: Class path contains multiple SLF4J bindings.",
                "Processed a total of 0 messages"
            })
    void noticesOfToolsAreNotRecords(String notice) throws IOException {
        assertEquals(
                List.of(),
                run().acknowledged(notice, "a").readBack("a").verdict().findings());
        assertEquals(
                "valid",
                run(notice + "\n" + console("0=a") + notice + "\n" + console("1=b"))
                        .result());
    }

    @Test
    void anyTextBeforeTheFirstRecordOfTheConsoleConsumerIsSkipped() throws IOException {
        assertEquals(
                "valid",
                run("Defaulted container \"kafka\" out of: kafka\n" + console("0=a"))
                        .result());
    }

    @Test
    void listsWithoutTimesHaveNoAvailability() throws IOException {
        assertEquals(Map.of(), run().acknowledged("a").readBack("a").verdict().availability());
        assertEquals(
                Map.of(),
                run(kcat(0, 0, "", "a") + kcat(0, 5000, "", "b"))
                        .acknowledged("a")
                        .verdict()
                        .availability());
        assertEquals(
                Set.of("stock-0"),
                run(producer(2, 1))
                        .readBack("v0", "v1")
                        .verdict()
                        .availability()
                        .keySet());
    }

    @Test
    void unusableListsAreRefused() throws IOException {
        assertRefused("contains no acknowledged value", run().acknowledged().readBack("a"));
        assertRefused(
                "contains no acknowledged value", run().acknowledged(" ", "").readBack("a"));
        assertRefused("is not a plain list, but output of kcat", run().acknowledged(kcat(0, 0, "", "a")));
        assertRefused(
                "value a is listed as acknowledged twice", run(console("0=a")).acknowledged("a", "a"));
    }

    private static void assertRefused(String reason, ImportRun run) {
        HistoryException thrown = assertThrows(HistoryException.class, run::verdict);
        assertTrue(thrown.getMessage().contains(reason), thrown::getMessage);
    }
}
