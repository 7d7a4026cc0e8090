package io.sunder.histories.trace;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The trace that belongs to a history, which may not exist. The trace of {@code history.jsonl.zst} is {@value #NAME} in
 * the same directory, and that of any other {@code NAME.jsonl} is {@code NAME.trace.jsonl}, compressed or not. Methods
 * that read throw {@link HistoryException} if the file is unreadable or malformed.
 */
public final class TraceFile {
    /** The name of the trace in the directory of a run. */
    public static final String NAME = "trace.jsonl.zst";

    private static final TraceSummary MISSING = TraceSummary.absent("there is no trace file next to the history");

    /**
     * What identifies the content of a trace, whatever its compression.
     *
     * @param history the identity of the history that its header names
     * @param checksum see {@link TraceWriter#checksum}
     * @param complete whether the file ends as a finished recording does
     */
    public record Fingerprint(Optional<String> history, String checksum, boolean complete) {}

    private final Optional<Path> path;
    private final CompletableFuture<Optional<LoadedTrace>> loaded;
    private Supplier<Optional<String>> verification;
    private final List<SharedRead> waiting = new ArrayList<>();

    private TraceFile(Optional<Path> path) {
        this(path, CompletableFuture.completedFuture(Optional.empty()), Optional::empty);
    }

    private TraceFile(
            Optional<Path> path,
            CompletableFuture<Optional<LoadedTrace>> loaded,
            Supplier<Optional<String>> verification) {
        this.loaded = loaded;
        this.path = path;
        this.verification = verification;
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

    /** Returns this trace with a verification, which runs once, on first use, and returns its {@link #problem}. */
    public TraceFile verifiedBy(Supplier<Optional<String>> problem) {
        return new TraceFile(path, loaded, problem);
    }

    /** Returns this trace, and starts to parse it in the background. It is kept in memory unless it is large. */
    public TraceFile preloaded() {
        return path.map(file -> new TraceFile(path, LoadedTrace.start(file), verification))
                .orElse(this);
    }

    /** Returns why the file is no evidence, such as {@code is damaged: ...}. The trace then reads as absent. */
    public synchronized Optional<String> problem() {
        Optional<String> found = verification.get();
        verification = () -> found;
        return found;
    }

    /** Returns the fingerprint of the file, if there is one. This decompresses it, but does not parse its entries. */
    public Optional<Fingerprint> fingerprint() {
        return loaded.join()
                .map(LoadedTrace::fingerprint)
                .or(() -> path.map(file -> new TraceReader(file, Optional.empty()).fingerprint()));
    }

    /** Returns the file, if there is one. It may contain only the reason why nothing was recorded. */
    public Optional<Path> path() {
        return path;
    }

    /** Passes each entry to the consumer, in order and without keeping it in memory, and returns the summary. */
    public TraceSummary read(Consumer<? super TraceEntry> consumer) {
        return readLater(consumer).get();
    }

    /**
     * Passes the entries to a consumer during the next read by anyone, so that the file is parsed once for all of them.
     * The consumers can run in parallel, and must not use this trace themselves.
     *
     * @return reads the file unless that has happened, and then returns or throws what {@link #read} would have
     */
    public synchronized Supplier<TraceSummary> readLater(Consumer<? super TraceEntry> consumer) {
        SharedRead read = new SharedRead(consumer);
        waiting.add(read);
        return () -> complete(read);
    }

    private synchronized TraceSummary complete(SharedRead read) {

        List<SharedRead> all = waiting.contains(read) ? List.copyOf(waiting) : List.of();
        waiting.removeAll(all);
        try {
            if (!all.isEmpty()) {
                TraceSummary summary = parse(all);
                all.forEach(each -> each.summary.complete(summary));
            }
        } catch (RuntimeException e) {
            all.forEach(each -> each.summary.completeExceptionally(e));
        } finally {
            // After an error, such as a lack of memory, the other readers must not wait forever.
            all.forEach(each -> each.summary.cancel(false));
        }
        try {
            return read.summary.join();
        } catch (CompletionException e) {
            throw (RuntimeException) Objects.requireNonNull(e.getCause());
        }
    }

    private TraceSummary parse(List<SharedRead> reads) {
        if (path.isEmpty()) {
            return MISSING;
        }
        if (problem().isPresent()) {
            return TraceSummary.absent("the file " + problem().orElseThrow());
        }
        Optional<LoadedTrace> inMemory = loaded.join();
        if (inMemory.isPresent()) {
            reads.parallelStream().forEach(read -> inMemory.get().entries().forEach(read::accept));
            return inMemory.get().summary();
        }
        TraceReader reader =
                new TraceReader(path.get(), Optional.of(entry -> reads.forEach(read -> read.accept(entry))));
        return reader.read().orElseGet(reader::summary);
    }

    /** One consumer's part in a read. Its failure ends only that part. */
    private static final class SharedRead {
        private final Consumer<? super TraceEntry> consumer;
        private final CompletableFuture<TraceSummary> summary = new CompletableFuture<>();

        SharedRead(Consumer<? super TraceEntry> consumer) {
            this.consumer = consumer;
        }

        void accept(TraceEntry entry) {
            try {
                if (!summary.isDone()) {
                    consumer.accept(entry);
                }
            } catch (RuntimeException e) {
                summary.completeExceptionally(e);
            }
        }
    }

    /** Returns the summary. This decompresses the file, but does not parse its entries. */
    public TraceSummary summary() {
        return path.filter(_ -> problem().isEmpty())
                .flatMap(file -> new TraceReader(file, Optional.empty()).read())
                .orElseGet(() -> read(entry -> {}));
    }

    /**
     * Writes the uncompressed lines of the file, which must exist. They keep their checksum. A summary is added if the
     * recording was interrupted.
     */
    public void export(Writer out) throws IOException {
        TraceReader reader = new TraceReader(path.orElseThrow(), Optional.of(entry -> {}));
        try {
            if (reader.read(Optional.of(out)).isEmpty()) {
                out.write(StrictJson.MAPPER.writeValueAsString(new TraceJson.Trailer(reader.summary())) + "\n");
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
