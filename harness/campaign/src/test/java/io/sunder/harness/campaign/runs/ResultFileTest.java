package io.sunder.harness.campaign.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.RunSummary.Liveness;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.error.RunException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResultFileTest {
    @TempDir
    Path directory;

    private ResultFile file;

    @BeforeEach
    void createFile() {
        file = new ResultFile(directory.resolve("nightly"));
    }

    @Test
    void readsTheResultsThatWereAdded() {
        file.add(Results.valid("a", 1));
        file.add(Results.invalid("a", 2));
        assertEquals(2, file.read().size());
        assertEquals(
                Results.valid("a", 1),
                new ResultFile(directory.resolve("nightly")).read().get(0));
        assertEquals(Results.invalid("a", 2).message(), file.read().get(1).message());
    }

    @Test
    void savesLivenessTriageAndOrigin() {
        RunSummary stalled = new RunSummary(
                new RunKey("a", 1),
                Status.UNKNOWN,
                Status.VALID,
                Map.of(),
                new Liveness(9_000, false, false, false, Optional.of("OddException")),
                "",
                1,
                "",
                List.of(),
                Optional.empty(),
                RunFindings.NONE.withTriaged(RunFindings.Triaged.NONE.reached(RunFindings.Stage.SHRUNK, 2.5)),
                Optional.of(new Origin("work", -3, 4, 5)));
        file.add(stalled);
        assertEquals(List.of(stalled), new ResultFile(directory.resolve("nightly")).read());
    }

    @Test
    void anIncompleteLastLineIsIgnoredAndReplaced() throws IOException {
        file.add(Results.valid("a", 1));
        Path path = directory.resolve("nightly/results.jsonl");
        Files.writeString(path, "{\"scenario\":\"a\",\"se", StandardOpenOption.APPEND);
        assertEquals(1, file.read().size());
        file.add(Results.valid("a", 2));
        assertEquals(List.of(Results.valid("a", 1), Results.valid("a", 2)), file.read());
    }

    @Test
    void anIncompleteLineMayEndWithinACharacter() throws IOException {
        file.add(Results.valid("a", 1));
        Path path = directory.resolve("nightly/results.jsonl");
        Files.write(path, new byte[] {'{', '"', (byte) 0xC3}, StandardOpenOption.APPEND);
        assertEquals(1, file.read().size());
        file.add(Results.valid("a", 2));
        assertEquals(List.of(Results.valid("a", 1), Results.valid("a", 2)), file.read());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"seed\":1}", "{\"scena", "[", "{\"scenario\":\"a\",\"seed\":1,\"status\":\"well\"}"})
    void aCorruptLineIsReportedWithItsNumberAndAdvice(String line) throws IOException {
        file.add(Results.valid("a", 1));
        Files.writeString(directory.resolve("nightly/results.jsonl"), line + "\n", StandardOpenOption.APPEND);
        String message = assertThrows(RunException.class, file::read).getMessage();
        assertTrue(message.contains("results.jsonl, line 2, is not the result of a run ("), message);
        assertTrue(message.endsWith("); remove the line to repeat its run"), message);
        assertFalse(message.contains("Source") || message.contains("\n"), message);
    }

    @Test
    void returnsTheLatestResultOfEachRequestedKey() {
        file.add(Results.invalid("a", 1));
        file.add(Results.valid("b", 1));
        file.add(Results.valid("a", 1));
        List<RunKey> keys = List.of(new RunKey("a", 1), new RunKey("a", 2));
        assertEquals(List.of(Results.valid("a", 1)), file.latest(keys));
        file.clear();
        assertEquals(List.of(), file.read());
    }
}
