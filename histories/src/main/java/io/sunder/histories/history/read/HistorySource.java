package io.sunder.histories.history.read;

import io.sunder.histories.history.Compression.Decompressed;
import io.sunder.histories.history.Compression.PeekStream;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.Rows.RowFeed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The source of a history: a file, or a stream such as standard input. The compression (gzip, zstd) and the format
 * (JSON Lines, EDN) are detected from the content. A file can be read repeatedly, a stream only once.
 */
public final class HistorySource {
    private static final int DETECTION_BYTES = 4096;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final String where;
    private final String name;
    private final Optional<Path> file;
    private final Optional<InputStream> stream;
    private final Requirements requirements;

    private HistorySource(
            String where, String name, Optional<Path> file, Optional<InputStream> stream, Requirements requirements) {
        this.requirements = requirements;
        this.where = where;
        this.name = name;
        this.file = file;
        this.stream = stream;
    }

    /** Returns a source for a file with any name. */
    public static HistorySource of(Path file) {
        return new HistorySource(
                file.toString(),
                String.valueOf(file.getFileName()),
                Optional.of(file),
                Optional.empty(),
                Requirements.DEFAULT);
    }

    /** Returns a source for standard input, or a substitute for it. The stream is read once, to its end. */
    public static HistorySource standardInput(InputStream in) {
        return of("standard input", "-", in);
    }

    /** Returns a source for a stream that is read once, to its end. See {@link #where} and {@link #name}. */
    public static HistorySource of(String where, String name, InputStream in) {
        return new HistorySource(where, name, Optional.empty(), Optional.of(in), Requirements.DEFAULT);
    }

    /** Copies this stream to a file, and returns a source with the same names that can be read repeatedly. */
    public HistorySource copiedTo(Path copy) throws IOException {
        Files.copy(stream.orElseThrow(), copy, StandardCopyOption.REPLACE_EXISTING);
        return new HistorySource(where, name, Optional.of(copy), Optional.empty(), requirements);
    }

    /** Returns this source with another {@link #where} and {@link #name}. */
    public HistorySource named(String shownWhere, String shownName) {
        return new HistorySource(shownWhere, shownName, file, stream, requirements);
    }

    /** Returns this source, to be checked against requirements in addition to those of its header. */
    public HistorySource requiring(Requirements more) {
        return new HistorySource(where, name, file, stream, requirements.and(more));
    }

    /** Returns what {@link #requiring} has added. */
    public Requirements requirements() {
        return requirements;
    }

    /** Returns the name for messages: the file path as given, or {@code standard input}. */
    public String where() {
        return where;
    }

    /** Returns the name for verdicts: the file name without its directory, or {@code -}. */
    public String name() {
        return name;
    }

    /** Returns the file, or empty for a stream. */
    public Optional<Path> file() {
        return file;
    }

    /** Returns an exception for a line, counted from 1, or for the whole source if {@code line} is 0. */
    public HistoryException error(long line, String reason) {
        return new HistoryException(where, line, reason);
    }

    /** Returns an exception for a read that failed at a line; see {@link #error}. */
    public HistoryException unreadable(long line, IOException cause) {
        return error(line, "cannot be read: " + IoReason.of(cause));
    }

    /** Restores the thread's interrupt flag, and returns an exception for the interrupted read. */
    HistoryException interrupted() {
        Thread.currentThread().interrupt();
        return error(0, "reading was interrupted");
    }

    /**
     * Opens the decompressed content, skipping any byte order mark.
     *
     * @throws HistoryException if the file does not exist
     * @throws IOException if the file cannot be read
     */
    public Content content() throws IOException {
        Opened opened = openRaw();
        return new Content(opened.bytes, opened.decompressed::truncation);
    }

    /**
     * The decompressed content of a source.
     *
     * @param truncation at the end of {@code bytes}, returns why they are only a part of the source, if they are
     */
    public record Content(InputStream bytes, Supplier<Optional<String>> truncation) {}

    RowFeed open() throws IOException {
        Opened opened = openRaw();
        if (isScenario(opened.bytes)) {
            opened.bytes.close();
            throw error(
                    0,
                    "this is a scenario, not a history; 'sunder run' runs it, 'sunder run --dry-run' only checks it");
        }
        return isEdn(opened.bytes)
                ? new EdnFeed(where, new EdnRows(opened.bytes), opened.decompressed::truncation)
                : new LineFeed(opened.bytes, opened.decompressed::truncation);
    }

    private record Opened(Decompressed decompressed, PeekStream bytes) {}

    private Opened openRaw() throws IOException {
        if (file.isPresent() && !Files.isReadable(file.get())) {
            throw error(0, Files.exists(file.get()) ? "is not readable" : describeMissing(file.get()));
        }
        if (file.isPresent() && Files.isDirectory(file.get())) {
            throw error(0, "is not a file");
        }
        PeekStream raw = new PeekStream(file.isPresent() ? Files.newInputStream(file.get()) : stream.orElseThrow());
        try {
            Decompressed decompressed = new Decompressed(raw);
            PeekStream bytes = new PeekStream(decompressed);
            if (Arrays.equals(bytes.peek(BYTE_ORDER_MARK.length), BYTE_ORDER_MARK)) {
                bytes.skipNBytes(BYTE_ORDER_MARK.length);
            }
            return new Opened(decompressed, bytes);
        } catch (IOException e) {
            raw.close();
            throw e;
        }
    }

    /** A run writes its log from the start, but creates its history only when the cluster is ready. */
    private static String describeMissing(Path file) {
        Path log = file.resolveSibling("sunder.log");
        return file.endsWith("history.jsonl.zst") && Files.exists(log)
                ? "this run has no history: its cluster did not start, or is still starting; see " + log
                : "there is no such file";
    }

    private static boolean isScenario(PeekStream bytes) {
        String start = new String(bytes.peek(DETECTION_BYTES), StandardCharsets.UTF_8);
        return start.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("# "))
                .takeWhile(line -> "{[(#;".indexOf(line.charAt(0)) < 0)
                .anyMatch(line -> line.startsWith("name: "));
    }

    /**
     * Distinguishes EDN from JSON Lines. A JSON row starts with a brace and a quote. An EDN row starts with a brace and
     * a colon, possibly after a bracket, tag or comment.
     */
    private boolean isEdn(PeekStream bytes) {
        byte[] start = bytes.peek(DETECTION_BYTES);
        int first = skipSeparators(start, 0);
        if (first == start.length) {
            return false;
        }
        return switch (start[first]) {
            case '{', '[', '(' -> isEdnInside(start, first + 1);
            case '#', ';' -> true;
            default -> name.contains(".edn");
        };
    }

    private boolean isEdnInside(byte[] start, int from) {
        int next = skipSeparators(start, from);
        if (next == start.length) {
            return false;
        }
        return switch (start[next]) {
            case ':', '#' -> true;
            case '{' -> isEdnInside(start, next + 1);
            case '"' -> name.contains(".edn") && !colonFollows(start, next + 1);
            default -> false;
        };
    }

    /** Returns whether a colon directly follows the string that starts at {@code from}, as in JSON. */
    private static boolean colonFollows(byte[] start, int from) {
        int i = from;
        while (i < start.length && start[i] != '"') {
            i += start[i] == '\\' ? 2 : 1;
        }
        return i + 1 >= start.length || start[i + 1] == ':';
    }

    private static int skipSeparators(byte[] start, int from) {
        int i = from;
        while (i < start.length && (Character.isWhitespace(start[i]) || start[i] == ',')) {
            i++;
        }
        return i;
    }
}
