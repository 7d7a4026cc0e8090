package io.sunder.histories.trace;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistorySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.ObjectWriter;

/**
 * The trace that belongs to a history, which may not exist. The trace of {@code history.jsonl.zst} is {@value #NAME} in
 * the same directory, and that of any other {@code NAME.jsonl} is {@code NAME.trace.jsonl}, compressed or not. Methods
 * that read throw {@link HistoryException} if the file is unreadable or malformed.
 */
public final class TraceFile {
    /** The name of the trace in the directory of a run. */
    public static final String NAME = "trace.jsonl.zst";

    private static final TraceSummary MISSING = TraceSummary.absent("there is no trace file next to the history");

    private final Optional<Path> path;

    private TraceFile(Optional<Path> path) {
        this.path = path;
    }

    /** Returns the trace of a history file. */
    public static TraceFile of(Path history) {
        return new TraceFile(names(String.valueOf(history.getFileName())).stream()
                .map(history::resolveSibling)
                .filter(Files::isRegularFile)
                .findFirst());
    }

    /** Returns the names that the trace next to a history file can have, in order of precedence. */
    public static List<String> names(String history) {
        String stem = history.replaceFirst("(\\.jsonl)?(\\.zst|\\.gz)?$", "");
        String name = stem.equals("history") ? "trace.jsonl" : stem + ".trace.jsonl";
        return List.of(name + ".zst", name, name + ".gz");
    }

    /** Returns the trace of a history. A history that is read from a stream has none. */
    public static TraceFile of(HistorySource history) {
        return history.file().map(TraceFile::of).orElseGet(TraceFile::none);
    }

    /** Returns the trace in a file with any name. */
    public static TraceFile at(Path trace) {
        return new TraceFile(Optional.of(trace));
    }

    /** Returns a trace that does not exist. */
    public static TraceFile none() {
        return new TraceFile(Optional.empty());
    }

    /** Returns the file, if there is one. It may contain only the reason why nothing was recorded. */
    public Optional<Path> path() {
        return path;
    }

    /** Passes each entry to the consumer, in order and without keeping it in memory, and returns the summary. */
    public TraceSummary read(Consumer<? super TraceEntry> consumer) {
        if (path.isEmpty()) {
            return MISSING;
        }
        TraceReader reader = new TraceReader(path.get(), Optional.of(consumer));
        return reader.read().orElseGet(reader::interrupted);
    }

    /** Returns the summary. This decompresses the file, but does not parse its entries. */
    public TraceSummary summary() {
        return path.flatMap(file -> new TraceReader(file, Optional.empty()).read())
                .orElseGet(() -> read(entry -> {}));
    }

    /** Writes the trace as uncompressed JSON Lines, with a summary even if the recording was interrupted. */
    public void export(Writer out) throws IOException {
        ObjectWriter entries = TraceJson.MAPPER.writerFor(TraceEntry.class);
        out.write(TraceJson.MAPPER.writeValueAsString(new TraceJson.Header(TraceJson.FORMAT)) + "\n");
        try {
            TraceSummary summary = read(entry -> {
                try {
                    out.write(entries.writeValueAsString(entry) + "\n");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            out.write(TraceJson.MAPPER.writeValueAsString(new TraceJson.Trailer(summary)) + "\n");
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
