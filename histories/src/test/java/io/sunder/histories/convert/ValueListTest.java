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
import java.nio.charset.StandardCharsets;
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
    void aListWithFewerLinesThanItsToolHasCountedProvesNoLoss() throws IOException {
        String total = "Processed a total of %d messages";
        assertEquals(
                "unknown",
                run().acknowledged("a", "b").readBack("a", total.formatted(2)).result());
        assertEquals(
                "invalid, 1 lost-write",
                run().acknowledged("a", "b").readBack("a", total.formatted(1)).result());
    }

    @Test
    void linesThatPowerShellHasAppendedAreRefused() throws IOException {
        String wide = "b\0c\0\r\0";
        ImportRun appended = run().acknowledged("a", "bc").readBack("a", wide, "\0");
        assertTrue(assertThrows(HistoryException.class, appended::result)
                .getMessage()
                .contains("UTF-16"));
        assertEquals("valid", run().acknowledged("a", wide).readBack("a", wide).result());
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
        assertEquals("unknown", run().acknowledged(notice, "a").readBack("a").result());
        assertEquals(
                "valid", run().acknowledged("a").readBack(notice, "a", notice).result());
        assertEquals(
                "valid", run().acknowledged(notice, "a").readBack("a", notice).result());
        assertEquals(
                "invalid, 1 lost-write",
                run().acknowledged(notice, "a", "b").readBack("a").result());
        assertEquals(
                "invalid, 1 lost-write",
                run().acknowledged("a").readBack(notice).result());
        assertEquals(
                "valid",
                run(notice + "\n" + console("0=a") + notice + "\n" + console("1=b"))
                        .acknowledged("a", "b")
                        .result());
    }

    @Test
    void valuesMayLookLikeLinesOfALog() throws IOException {
        String first = "[2026-01-05 10:00:00,000] INFO order 1 paid";
        String second = "[2026-01-05 10:00:01,000] INFO order 2 paid";
        assertEquals(
                "valid",
                run().acknowledged(first, second).readBack(second, first).result());
        assertEquals(
                "invalid, 1 lost-write",
                run().acknowledged(first, second, "end").readBack(first, "end").result());
        assertEquals(
                "invalid, 1 duplicate",
                run().acknowledged(first, second).readBack(first, second, first).result());
        assertEquals("valid", run(kcat(0, 0, "", first)).acknowledged(first).result());
        assertEquals(
                "valid",
                run(producer(1, 1).replace("v0", first)).readBack(first).result());
        assertEquals("unknown", run().acknowledged(first, second).readBack().result());
    }

    @Test
    void zerosInPlaceOfLinesAreMissingEvidence() throws IOException {
        String zeros = "\0".repeat(512);
        assertEquals(
                "unknown",
                run().acknowledged("a", zeros + "c").readBack("a", "b", "c").result());
        assertEquals(
                "unknown",
                run().acknowledged("a", "b", "c").readBack("a", zeros + "c").result());
        assertEquals(
                "valid", run().acknowledged("a", zeros).readBack("a", zeros).result());
    }

    @Test
    void bytesThatAreNotUtf8StayDifferent() throws IOException {
        ImportRun lost = run().inCharset(StandardCharsets.ISO_8859_1)
                .acknowledged("M\u00f6ller", "M\u00fcller")
                .readBack("M\u00fcller");
        assertEquals("invalid, 1 lost-write", lost.result());
        ImportRun binary = run().inCharset(StandardCharsets.ISO_8859_1)
                .acknowledged("\0\u00ff\u0080", "\0\u00ff\u0081", "\u00c3\u00b6")
                .readBack("\u00c3\u00b6", "\0\u00ff\u0081", "\0\u00ff\u0080");
        assertEquals("valid", binary.result());
    }

    @Test
    void textInTwoEncodingsIsRefused() throws IOException {
        assertRefused(
                "input-2, line 2: is not UTF-8",
                run().readBack("a", "M\u00f6ller")
                        .inCharset(StandardCharsets.ISO_8859_1)
                        .acknowledged("a", "M\u00f6ller"));
        assertRefused(
                "input-2, line 1: is not UTF-8",
                run(producer(1, 1).replace("v0", "M\\u00f6ller"))
                        .inCharset(StandardCharsets.ISO_8859_1)
                        .readBack("M\u00f6ller"));
    }

    @Test
    void anyTextBeforeTheFirstRecordOfTheConsoleConsumerIsSkipped() throws IOException {
        assertEquals(
                "valid",
                run("Defaulted container \"kafka\" out of: kafka\n" + console("0=a"))
                        .acknowledged("a")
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
