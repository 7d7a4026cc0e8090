package io.sunder.histories.history.read;

import io.sunder.histories.history.Compression.Decompressed;
import io.sunder.histories.history.Compression.PeekStream;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.Rows.RowFeed;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOSupplier;

/**
 * An input: a file, or a stream such as standard input or a pipe. Every file that a user gives to Sunder is opened
 * here. The compression (gzip, zstd), the encoding and the format of a history (JSON Lines, EDN) are detected from the
 * content. A file can be read repeatedly, a stream only once.
 */
public final class HistorySource {
    private static final int DETECTION_BYTES = 4096;
    private static final int PREFIX_DETECTION_BYTES = 1 << 16;

    private final String where;
    private final String name;
    private final Optional<Path> file;
    private final IOSupplier<InputStream> opener;
    private final Requirements requirements;

    private HistorySource(
            String where, String name, Optional<Path> file, IOSupplier<InputStream> opener, Requirements requirements) {
        this.requirements = requirements;
        this.where = where;
        this.name = name;
        this.file = file;
        this.opener = opener;
    }

    /** Returns a source for a file with any name. If that is a pipe or a device, the source is a stream. */
    public static HistorySource of(Path file) {
        // On macOS, all readers of a descriptor share one position, even in a regular file.
        boolean isStream = Files.exists(file)
                && !Files.isDirectory(file)
                && (!Files.isRegularFile(file) || file.startsWith("/dev/fd") || file.startsWith("/dev/stdin"));
        return new HistorySource(
                file.toString(),
                String.valueOf(file.getFileName()),
                isStream ? Optional.empty() : Optional.of(file),
                isStream ? once(() -> new FileInputStream(file.toFile())) : () -> Files.newInputStream(file),
                Requirements.DEFAULT);
    }

    /** A second reader of a stream would find it empty, or wait for ever. */
    private static IOSupplier<InputStream> once(IOSupplier<InputStream> stream) {
        AtomicBoolean opened = new AtomicBoolean();
        return () -> {
            if (opened.getAndSet(true)) {
                throw new IOException("a pipe can be read only once");
            }
            return stream.get();
        };
    }

    /** Returns a source for standard input, or a substitute for it. The stream is read once, to its end. */
    public static HistorySource standardInput(InputStream in) {
        return of("standard input", "-", in);
    }

    /** Returns a source for a stream that is read once, to its end. See {@link #where} and {@link #name}. */
    public static HistorySource of(String where, String name, InputStream in) {
        return new HistorySource(where, name, Optional.empty(), once(() -> in), Requirements.DEFAULT);
    }

    /** Copies this stream to a file, and returns a source with the same names that can be read repeatedly. */
    public HistorySource copiedTo(Path copy) throws IOException {
        try (InputStream in = openRaw();
                OutputStream out = Files.newOutputStream(copy)) {
            IOUtils.copyLarge(in, out);
        }
        return of(copy).named(where, name).requiring(requirements);
    }

    /** Returns this source with another {@link #where} and {@link #name}. */
    public HistorySource named(String shownWhere, String shownName) {
        return new HistorySource(shownWhere, shownName, file, opener, requirements);
    }

    /** Returns this source, to be checked against requirements in addition to those of its header. */
    public HistorySource requiring(Requirements more) {
        return new HistorySource(where, name, file, opener, requirements.and(more));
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
        return error(
                line,
                cause instanceof CharacterCodingException
                        ? "is not in the encoding that its byte order mark names; save it as UTF-8"
                        : "cannot be read: " + IoReason.of(cause));
    }

    /** Restores the thread's interrupt flag, and returns an exception for the interrupted read. */
    HistoryException interrupted() {
        Thread.currentThread().interrupt();
        return error(0, "reading was interrupted");
    }

    /**
     * Opens the content: decompressed, in UTF-8 without a byte order mark, and without the prefix of Compose or kubectl
     * if all lines have the same. {@link TextLines} splits it into lines.
     *
     * @throws HistoryException if the file does not exist or cannot be read
     */
    public Content content() {
        Content decoded = decoded();
        List<String> containers = containers(decoded);
        if (containers.size() != 1) {
            return decoded;
        }
        TextLines lines = new TextLines(this, decoded, LineFeed.MAX_LINE_BYTES, false);
        return new Content(new PeekStream(new PrefixedLines(lines, containers.get(0))), decoded.truncation());
    }

    private static List<String> containers(Content content) {
        String start = start(content);
        return start.isEmpty() ? List.of() : PrefixedLines.containers(start);
    }

    /** Returns the start of a file that may have prefixes. A history is thus checked without loading their patterns. */
    private static String start(Content content) {
        byte[] first = content.bytes().peek(2);
        return first.length < 2 || (first[0] == '{' && first[1] != 0)
                ? ""
                : new String(content.bytes().peek(PREFIX_DETECTION_BYTES), StandardCharsets.ISO_8859_1);
    }

    /** For a file that has no known format, returns what about the way in which it was saved may be the cause. */
    public Optional<String> oddity() {
        Content content = content();
        try {
            return oddity(start(content));
        } finally {
            IOUtils.closeQuietly(content.bytes());
        }
    }

    private Optional<String> oddity(String start) {
        if (start.isEmpty()) {
            return Optional.empty();
        }
        return Pattern.compile("(?:[^\\x00]\\x00){4}|(?:\\x00[^\\x00]){4}")
                        .matcher(start)
                        .lookingAt()
                ? Optional.of("has a zero in every other byte, as UTF-16 without a byte order mark; save it as UTF-8")
                : JepsenFiles.refusal(name, start).or(() -> PrefixedLines.oddity(start));
    }

    /**
     * The content of a source.
     *
     * @param truncation at the end of {@code bytes}, returns why they are only a part of the source, if they are
     */
    public record Content(PeekStream bytes, Supplier<Optional<String>> truncation) {}

    RowFeed open() throws IOException {
        Content content = content();
        Optional<String> refusal = isScenario(content.bytes)
                ? Optional.of(
                        "this is a scenario, not a history; 'sunder run' runs it, 'sunder run --dry-run' only checks it")
                : oddity(start(content));
        if (refusal.isPresent()) {
            content.bytes.close();
            throw error(0, refusal.get());
        }
        return isEdn(content.bytes)
                ? new EdnFeed(where, new EdnRows(content.bytes), content.truncation)
                : new LineFeed(content.bytes, content.truncation);
    }

    /** Like {@link #content}, but lines keep their prefixes. */
    Content decoded() {
        if (file.isPresent() && !Files.isReadable(file.get())) {
            throw error(0, Files.exists(file.get()) ? "is not readable" : describeMissing(file.get()));
        }
        if (file.isPresent() && Files.isDirectory(file.get())) {
            throw error(0, "is not a file");
        }
        InputStream raw = InputStream.nullInputStream();
        try {
            raw = openRaw();
            Decompressed decompressed = new Decompressed(new PeekStream(raw));
            return new Content(new PeekStream(Utf8Text.of(new PeekStream(decompressed))), decompressed::truncation);
        } catch (IOException e) {
            IOUtils.closeQuietly(raw);
            throw unreadable(0, e);
        }
    }

    private InputStream openRaw() throws IOException {
        long size = file.isPresent() ? Files.size(file.get()) : 0;
        return new InputProgress(opener.get(), where, size);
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
