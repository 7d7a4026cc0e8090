package io.sunder.histories.trace;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.HistoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A whole trace in memory. A check parses it on another thread while it indexes the history. */
record LoadedTrace(TraceFile.Fingerprint fingerprint, TraceSummary summary, List<TraceEntry> entries) {
    /** The largest trace to load, in uncompressed bytes. Its entries take about twice as much memory. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 64;

    /** A compressed trace is usually more than this many times smaller than its text. */
    private static final int COMPRESSION_RATIO = 10;

    /**
     * Starts to load a file. The result is empty if the trace is too large or malformed. It is then read as a stream,
     * which reports the error.
     */
    static CompletableFuture<Optional<LoadedTrace>> start(Path file) {
        return CompletableFuture.supplyAsync(
                () -> load(file),
                task -> Thread.ofPlatform().daemon().name("trace-loader").start(task));
    }

    private static Optional<LoadedTrace> load(Path file) {
        if (file.toFile().length() * (Compression.of(file) == Compression.PLAIN ? 1 : COMPRESSION_RATIO) > MAX_BYTES) {
            return Optional.empty();
        }
        List<TraceEntry> entries = new ArrayList<>();
        TraceReader reader = new TraceReader(file, Optional.of(entries::add));
        try {
            TraceFile.Fingerprint fingerprint = reader.limitedTo(MAX_BYTES).fingerprint();
            return Optional.of(new LoadedTrace(fingerprint, reader.summary(), entries));
        } catch (HistoryException e) {
            return Optional.empty();
        }
    }
}
