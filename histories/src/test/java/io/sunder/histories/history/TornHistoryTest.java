package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.HistoryRecorderTest;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A truncated history is read up to its last complete line, with a warning. */
class TornHistoryTest {
    private static final int EVENTS = 2_000;

    @TempDir
    Path folder;

    private byte[] recorded(String suffix) throws IOException {
        Path file = folder.resolve("whole." + suffix);
        try (HistoryRecorder recorder = HistoryRecorder.create(file, HistoryRecorderTest.header(), System::nanoTime)) {
            for (int i = 0; i < EVENTS / 2; i++) {
                recorder.invokeSend(1, "orders-0", i);
                recorder.completeSend(io.sunder.histories.history.EventType.OK, 1, "orders-0", i, i, null);
                if (i % 100 == 0) {
                    recorder.flush();
                }
            }
        }
        return Files.readAllBytes(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "jsonl.gz", "jsonl.zst"})
    void fileTruncatedAtAnyByteIsReadable(String suffix) throws IOException {
        byte[] whole = recorded(suffix);
        long events = -1;
        int step = Math.max(1, whole.length / 41);
        for (int length = 0; length <= whole.length; length += step) {
            Path file = folder.resolve("cut-" + length + "." + suffix);
            Files.write(file, Arrays.copyOf(whole, length));
            Verdict verdict = HistoryCheck.check(file);
            assertTrue(verdict.events() >= events, "fewer events at " + length);
            events = verdict.events();
            Files.delete(file);
        }
        assertTrue(events > EVENTS * 9 / 10, "only " + events + " events just before the end");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "jsonl.gz", "jsonl.zst"})
    void completeFileLacksNothing(String suffix) throws IOException {
        recorded(suffix);
        Verdict verdict = HistoryCheck.check(folder.resolve("whole." + suffix));
        assertEquals(EVENTS, verdict.events());
        assertEquals(List.of(), missing(verdict));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl.gz", "jsonl.zst"})
    void truncatedStreamIsMissingEvidence(String suffix) throws IOException {
        byte[] whole = recorded(suffix);
        Path file = folder.resolve("cut." + suffix);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        Verdict verdict = HistoryCheck.check(file);
        assertEquals(1, missing(verdict).size());
        assertEquals("unknown", verdict.outcome().json());
    }

    @Test
    void truncatedHistoryIsNeverValid() throws IOException {
        String whole = Files.readString(Path.of("examples", "timeouts.jsonl"));
        assertEquals(
                "valid",
                HistoryCheck.check(write("whole.jsonl", whole)).outcome().json());
        Verdict torn = HistoryCheck.check(write("torn.jsonl", whole + "{\"index\":99,\"ti"));
        assertEquals("unknown", torn.outcome().json());
        assertEquals(1, missing(torn).size());
        String[] text = VerdictText.render(torn, false).split("\n", -1);
        assertTrue(text[0].startsWith("UNKNOWN"), text[0]);
        assertTrue(text[1].contains("--allow-missing-evidence"), text[1]);
    }

    @Test
    void violationBeforeTheTruncationIsReported() throws IOException {
        String whole = Files.readString(Path.of("examples", "lost-write.jsonl"));
        Verdict torn = HistoryCheck.check(write("torn.jsonl", whole + "{\"index\":99,\"ti"));
        assertEquals("invalid", torn.outcome().json());
        assertTrue(VerdictText.render(torn, false).contains(missing(torn).get(0)));
    }

    @Test
    void arbitraryTextIsNotTreatedAsATruncatedEvent() throws IOException {
        HistoryException thrown = org.junit.jupiter.api.Assertions.assertThrows(
                HistoryException.class, () -> HistoryCheck.check(write("notes.txt", "Shopping list")));
        assertTrue(thrown.getMessage().contains("line 1: is not valid JSON"), thrown::getMessage);
    }

    private static List<String> missing(Verdict verdict) {
        return verdict.unknown().stream()
                .filter(reason -> reason.kind() == UnknownReason.Kind.EVIDENCE_MISSING)
                .map(UnknownReason::message)
                .toList();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aTornLastLineIsNamed() throws IOException {
        byte[] whole = recorded("jsonl");
        Path file = folder.resolve("torn.jsonl");
        Files.write(file, Arrays.copyOf(whole, whole.length - 10));
        Verdict verdict = HistoryCheck.check(file);
        assertEquals(EVENTS - 1, verdict.events());
        assertTrue(missing(verdict).get(0).contains("line " + (EVENTS + 1)), verdict::toJson);
    }

    @Test
    void lastLineWithoutNewlineIsComplete() throws IOException {
        byte[] whole = recorded("jsonl");
        Path file = folder.resolve("torn.jsonl");
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        Verdict verdict = HistoryCheck.check(file);
        assertEquals(EVENTS, verdict.events());
        assertEquals(List.of(), missing(verdict));
    }

    @Test
    void emptyFileHasAnUnknownVerdict() throws IOException {
        for (String name : new String[] {"empty.jsonl", "empty.jsonl.gz", "empty.jsonl.zst"}) {
            Path file = Files.createFile(folder.resolve(name));
            assertEquals("unknown", HistoryCheck.check(file).outcome().json(), name);
        }
    }
}
