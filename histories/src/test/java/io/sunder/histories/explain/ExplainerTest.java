package io.sunder.histories.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.history.read.HistoryLines;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A record's timeline is complete, ordered, and contains nothing about other records. */
class ExplainerTest {
    /** A record is lost in a clean election, and another record replaces it. */
    private static final String REPLACED = """
            header
            observer: a 1 epoch=0 isr=1,2
            1: send a 10 @ 0
            1: send a 11
            1: ok 1
            2: assign-beginning a
            2: read a 0=10
            nemesis: kill f1 begin 1
            nemesis: kill f1 witness gone
            observer: a 2 epoch=1 isr=2
            3: send a 12 @ 1
            2: read a 1=12
            3: send a 13 @ 2
            4: assign-beginning a
            4: read a 0=10 2=13
            nemesis: kill f1 end 1
            5: end a=3
            5: assign-beginning a
            5: read a 0=10 1=12 2=13
            """;

    private static final String TWO_KEYS = """
            1: send a 10 @ 0
            1: send b 20 @ 0
            1: send a 20 @ 4
            2: read a 0=10 4=20, b 0=20
            """;

    @TempDir
    Path folder;

    private static List<String> timeline(Explanation explanation) {
        return explanation.timeline().stream()
                .map(happening -> happening.event() + " " + happening.kind().json() + ": " + happening.text())
                .toList();
    }

    @Test
    void explainsALostRecordAndItsReplacement() {
        Path file = HistoryText.write(folder, REPLACED);

        Explanation explanation = Explainer.explain(file, new Query.AtOffset("a", 1));

        assertEquals(
                List.of(
                        "0 cluster: a has leader 1, epoch 0, ISR 1,2",
                        "3 invoked: producer 1 sends value 11",
                        "4 completed: producer 1 received the acknowledgement of value 11 at offset 1",
                        "9 fault: fault f1 (kill 1) is requested",
                        "10 witness: fault f1 has taken effect: gone",
                        "11 cluster: a has leader 2, epoch 1, ISR 2",
                        "12 invoked: producer 3 sends value 12",
                        "13 completed: producer 3 received the acknowledgement of value 12 at offset 1",
                        "15 read: consumer 2 read value 12 at offset 1",
                        "21 passed: consumer 4 skipped offset 1: it read offset 0 and then 2",
                        "22 heal: fault f1 (kill 1) is healed",
                        "24 final-read: the final read, by consumer 5, starts, and the log end offset is 3; it reaches 3, so it is"
                                + " complete, and returns value 12",
                        "28 read: consumer 5 read value 12 at offset 1"),
                timeline(explanation));
        assertEquals(List.of(1L), explanation.offsets());
        assertEquals(
                "11 12", explanation.values().stream().map(Object::toString).collect(Collectors.joining(" ")));
        assertTrue(explanation.findings().stream().anyMatch(f -> f.kind() == AnomalyKind.LOST_WRITE));
    }

    @Test
    void reportsNoAnomaliesForAnIntactRecord() {
        Path file = HistoryText.write(folder, REPLACED);

        Explanation explanation = Explainer.explain(file, new Query.OfValue("10", Optional.empty()));

        assertTrue(explanation.toText(true).contains("no anomalies for this record"), explanation.toText(true));
        assertFalse(explanation.toText(true).contains("value 12"), explanation.toText(true));
    }

    @Test
    void explainsUnacknowledgedSends() {
        Path file = HistoryText.write(folder, """
                1: send a 10
                2: send a 11
                3: txn a 12
                1: info
                2: fail
                3: fail
                4: send a 13
                """);

        assertEquals(
                List.of(
                        "0 invoked: producer 1 sends value 10",
                        "3 completed: producer 1 received no definite result for value 10: it may have been written, or be"
                                + " written later"),
                timeline(Explainer.explain(file, new Query.OfValue("10", Optional.of("a")))));
        assertTrue(
                timeline(Explainer.explain(file, new Query.OfEvent(4))).get(1).contains("failed to send value 11"));
        assertTrue(
                timeline(Explainer.explain(file, new Query.OfEvent(2))).get(1).contains("aborted the transaction"));
        assertTrue(
                timeline(Explainer.explain(file, new Query.OfEvent(6))).get(1).contains("never completed"));
    }

    @Test
    void leadsFromAnEventThatAFindingNamesToItsRecord() {
        Path file = HistoryText.write(folder, """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: read a 0=10 2=12
                """);

        Explanation explanation = Explainer.explain(file, new Query.OfEvent(7));

        assertEquals(List.of(1L), explanation.offsets());
        assertEquals(1, explanation.findings().size());
    }

    @Test
    void summarizesFrequentEntries() {
        StringBuilder history = new StringBuilder("1: send a 10 @ 0\n1: send a 11 @ 1\n");
        for (int reader = 100; reader < 200; reader++) {
            history.append(reader).append(": read a 0=10 1=11\n").append(reader).append(": end a=2\n");
        }
        Path file = HistoryText.write(folder, history.toString());

        List<String> timeline = timeline(Explainer.explain(file, new Query.AtOffset("a", 1)));

        assertTrue(timeline.size() < 25, timeline::toString);
        assertTrue(
                timeline.stream().anyMatch(line -> line.contains("... 92 polls that returned the record omitted")),
                timeline::toString);
    }

    @Test
    void findsFindingsBeyondTheExamplesOfTheVerdict() {
        StringBuilder history = new StringBuilder();
        for (int offset = 0; offset < 100; offset++) {
            history.append("1: send a ")
                    .append(1000 + offset)
                    .append(" @ ")
                    .append(offset)
                    .append('\n');
        }
        history.append("2: read a 0=1000 99=1099\n");
        Path file = HistoryText.write(folder, history.toString());

        Explanation explanation = Explainer.explain(file, new Query.AtOffset("a", 77));

        assertEquals(AnomalyKind.LOST_WRITE, explanation.findings().get(0).kind());
        assertEquals(1, explanation.findings().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a | 2 | the nearest ones are 0 (value 10) and 4 (value 20)
            a | 9 | the highest known offset is 4 (value 20)
            c | 0 | the history has no partition c; its partitions are a, b
            """)
    void suggestsTheNearestOffsets(String key, long offset, String expectedText) {
        assertRefused(new Query.AtOffset(key, offset), expectedText);
    }

    @Test
    void suggestsAlternativesForAValueOrAnEvent() {
        assertRefused(new Query.OfValue("10", Optional.of("b")), "it was sent to a");
        assertRefused(new Query.OfValue("20", Optional.empty()), "value 20 is in a, b; select one with --partition");
        assertRefused(new Query.OfValue("99", Optional.empty()), "value 99 was neither sent nor read");
        assertRefused(new Query.OfEvent(50), "the history has no event 50; the last one is event 7");
        assertRefused(new Query.OfEvent(7), "event 7 is the completion (ok) of a poll by consumer 2, with 3 records");
    }

    private void assertRefused(Query question, String expectedText) {
        Path file = HistoryText.write(folder, TWO_KEYS);
        String message = assertThrows(NoSuchRecordException.class, () -> Explainer.explain(file, question))
                .getMessage();
        assertTrue(message.contains(expectedText), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {".jsonl", ".jsonl.gz", ".jsonl.zst"})
    void readsCompressedFilesAndPrintsJson(String ending) throws IOException {
        Path file = folder.resolve("replaced" + ending);
        try (OutputStream out = HistoryLines.create(file)) {
            Files.copy(HistoryText.write(folder, REPLACED), out);
        }

        JsonNode json = new JsonMapper()
                .readTree(Explainer.explain(file, new Query.AtOffset("a", 1)).toJson());

        assertEquals("sunder-explain/1", json.path("format").asString());
        assertEquals(29, json.path("events").asInt());
        assertEquals(13, json.path("happened").size());
        assertEquals("lost-write", json.path("findings").path(0).path("kind").asString());
        assertEquals(11, json.path("findings").path(0).path("value").asInt());
    }
}
