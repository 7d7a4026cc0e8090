package io.sunder.testkit.corpus;

import io.sunder.harness.io.files.CacheDirectory;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Finds the runs that {@code sunder selftest save} has recorded, for the tests with the tag {@code saved}.
 * {@code -Dsunder.saved.runs='NAME NAME'} selects some of them, and {@code -Dsunder.saved.folder} names another folder.
 */
public final class CorpusRuns {
    private CorpusRuns() {}

    /** Returns the names of the selected runs. */
    public static Stream<String> names() {
        String names = System.getProperty("sunder.saved.runs", "");
        return names.isEmpty() ? CorpusEntry.all().stream().map(CorpusEntry::name) : Stream.of(names.split(" ", -1));
    }

    /** Returns the history file of a run. */
    public static Path history(String name) {
        String folder = System.getProperty("sunder.saved.folder", "");
        Path runs = folder.isEmpty() ? CacheDirectory.find().resolve("saved-runs") : Path.of(folder);
        return runs.resolve(name).resolve("history.jsonl.zst");
    }
}
