package io.sunder.harness.run.directory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.RunException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    private static final Instant NOW = Instant.parse("2026-12-02T05:40:00Z");

    @Test
    void bothLatestLinksLeadToTheNewest(@TempDir Path store) throws IOException {
        RunDirectory first = RunDirectory.create(store, "quickstart", NOW);
        RunDirectory second = RunDirectory.create(store, "quickstart", NOW);

        assertNotEquals(first.path(), second.path());
        assertEquals("20261202T054000.000Z", first.path().getFileName().toString());
        assertEquals(second.path().toRealPath(), store.resolve("latest").toRealPath());
        assertEquals(
                second.path().toRealPath(), store.resolve("quickstart/latest").toRealPath());
    }

    @Test
    void kafkaWouldWriteElsewhereIfTheStoreHadAComma(@TempDir Path folder) {
        RunException thrown =
                assertThrows(RunException.class, () -> RunDirectory.create(folder.resolve("a,b"), "quickstart", NOW));
        assertTrue(thrown.getMessage().contains("has a comma in its path"), thrown::getMessage);
        assertFalse(Files.exists(folder.resolve("a,b")));
    }

    /** A replay deletes most of its runs, and {@code latest} must still point to an existing one. */
    @Test
    void bothLatestLinksLeadToTheNewestThatIsLeft(@TempDir Path store) throws IOException {
        RunDirectory first = RunDirectory.create(store, "quickstart", NOW);
        RunDirectory other = RunDirectory.create(store, "other", NOW.plusSeconds(1));
        RunDirectory last = RunDirectory.create(store, "quickstart", NOW.plusSeconds(2));
        last.delete();

        assertEquals(other.path().toRealPath(), store.resolve("latest").toRealPath());
        assertEquals(
                first.path().toRealPath(), store.resolve("quickstart/latest").toRealPath());
        other.delete();
        first.delete();
        assertFalse(Files.exists(store.resolve("latest"), LinkOption.NOFOLLOW_LINKS));
    }

    @Test
    void theLastRunOfAScenarioTakesTheScenariosFolderWithIt(@TempDir Path store) {
        RunDirectory first = RunDirectory.create(store, "quickstart", NOW);
        RunDirectory second = RunDirectory.create(store, "quickstart", NOW);

        second.delete();
        assertTrue(Files.exists(first.path()));
        first.delete();
        assertFalse(Files.exists(store.resolve("quickstart")));
    }

    /** Parallel tests do this: one run is created in the directory that another has just left empty. */
    @Test
    void runsComeAndGoAtTheSameTime(@TempDir Path store) {
        IntStream.range(0, 400)
                .parallel()
                .forEach(number ->
                        RunDirectory.create(store, "test-" + number % 2, NOW).delete());

        assertArrayEquals(new String[0], store.toFile().list());
    }

    @Test
    void saysThatAStoreCannotBeWritten(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("store"), "a file, not a folder");

        RunException error = assertThrows(RunException.class, () -> RunDirectory.create(file, "quickstart", NOW));
        assertTrue(error.getMessage().contains("cannot be written"), error.getMessage());
        assertTrue(error.getMessage().contains("--store"), error.getMessage());
    }
}
