package io.sunder.harness.campaign.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.run.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunStoreTest {
    @TempDir
    Path store;

    private RunDirectory run(String scenario) {
        return RunDirectory.create(store.resolve("runs"), scenario, Instant.parse("2026-12-04T22:00:00Z"));
    }

    private static RunSummary result(String folder) {
        return Results.invalid("a", 1).movedTo(folder);
    }

    @Test
    void keepsOnlyTheRunsOfResultsEvenIfTheStoreWasMoved() {
        RunDirectory named = run("a");
        RunDirectory killed = run("a");
        String before = "/elsewhere/runs/a/" + named.path().getFileName();

        new RunStore(store).removeAllBut(List.of(result(before), result("")));

        assertTrue(Files.isDirectory(named.path()));
        assertFalse(Files.exists(killed.path()));
    }

    @Test
    void listsTheFilesOfARunRelativeToTheParentDirectory() throws IOException {
        RunDirectory run = run("a");
        for (Path file : List.of(run.log(), run.schedule(), run.shrunk(), run.history(), run.verdict())) {
            Files.createFile(file);
        }
        String name = run.path().getFileName().toString();
        String below = "runs/a/" + name + "/";

        assertEquals(
                List.of(
                        below + "verdict.json",
                        below + "history.jsonl.zst",
                        below + "schedule.yaml",
                        below + "shrunk.yaml",
                        below + "sunder.log"),
                new RunStore(store).files(result("/elsewhere/runs/a/" + name)));
        assertEquals(List.of(), new RunStore(store).files(result("")));
    }

    @Test
    void removesDanglingLinks() throws IOException {
        RunDirectory first = run("a");
        RunDirectory second = run("b");
        Path latest = store.resolve("runs/latest");
        assertTrue(Files.exists(latest));

        second.delete();
        assertTrue(Files.isSameFile(first.path(), latest));
        assertFalse(Files.exists(store.resolve("runs/b/latest"), LinkOption.NOFOLLOW_LINKS));
        assertTrue(Files.exists(store.resolve("runs/a/latest")));

        new RunStore(store).removeAllBut(List.of());
        assertFalse(Files.exists(first.path()));
        assertFalse(Files.exists(latest, LinkOption.NOFOLLOW_LINKS));
        assertFalse(Files.exists(store.resolve("runs/a/latest"), LinkOption.NOFOLLOW_LINKS));
    }

    @Test
    void keepsDirectoriesThatAreNotRuns() throws IOException {
        Path notes = Files.createDirectories(store.resolve("runs/a/notes"));
        new RunStore(store).removeAllBut(List.of());
        assertTrue(Files.isDirectory(notes));
    }

    @Test
    void anAdoptedRunLeadsNowhereElse(@TempDir Path outside) throws IOException {
        RunDirectory own = run("a");
        RunDirectory foreign = RunDirectory.create(outside, "b", Instant.EPOCH);
        Files.createSymbolicLink(own.nodes(), outside);
        Files.createSymbolicLink(store.resolve("runs/b"), outside.resolve("b"));
        RunStore runs = new RunStore(store);

        assertEquals(
                own.path().toString(), runs.adopt(result(own.path().toString())).runPath());
        assertFalse(Files.exists(own.nodes(), LinkOption.NOFOLLOW_LINKS));
        assertEquals("", runs.adopt(result(foreign.path().toString())).runPath());
        assertEquals(
                "",
                runs.copy(result(foreign.path().toString()), new RunStore(outside))
                        .runPath());
        assertTrue(Files.isDirectory(foreign.path()));
    }
}
