package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.Entry;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistorySource;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A log that is being imported, with a lookahead of one entry. */
final class OpenLog implements Closeable {
    private final LogLines lines;
    private final ClientLog format;
    private final ClientLog.Reader reader;
    private Optional<Entry> next = Optional.empty();
    private long nanos = Entry.UNTIMED;
    private long skippedLines;
    private long firstDamagedLine;
    private boolean truncated;
    private boolean ended;

    OpenLog(HistorySource source, ClientLog format, List<String> firstLines) throws IOException {
        this.lines = new LogLines(source);
        this.format = format;
        this.reader = format.reader(firstLines);
    }

    /** Returns the next entry without consuming it, or empty at the end of the log. */
    Optional<Entry> peek() {
        while (next.isEmpty() && !ended) {
            next = readEntry();
        }
        next.ifPresent(entry -> nanos = Math.max(nanos, entry.nanos()));
        return next;
    }

    /** Returns the time of the next entry, which is never before that of an earlier entry. */
    long nanos() {
        return nanos;
    }

    boolean isTimed() {
        return nanos != Entry.UNTIMED && nanos != Entry.LAST;
    }

    private Optional<Entry> readEntry() {
        try {
            while (lines.next()) {
                String text = lines.text();
                if (text.isBlank()) {
                    continue;
                } else if (!lines.isTerminated()
                        && (lines.content.truncation().get().isPresent() || !format.isWhole(text))) {
                    truncated = true;
                    break;
                }
                Optional<Entry> entry = reader.read(text);
                if (entry.isPresent()) {
                    return entry;
                } else if (firstDamagedLine == 0 && ClientLog.isDamaged(text)) {
                    firstDamagedLine = lines.line;
                }
                skippedLines++;
            }
        } catch (IOException e) {
            throw lines.source.unreadable(lines.line, e);
        } catch (MalformedEventException | NumberFormatException e) {
            if (lines.isTerminated()) {
                throw error(e);
            }
            truncated = true;
        }
        ended = true;
        return reader.end();
    }

    /** Consumes the next entry and passes it to a listener. */
    void reportNext(ImportListener listener) {
        Entry entry = peek().orElseThrow();
        next = Optional.empty();
        try {
            entry.report().accept(listener);
        } catch (MalformedEventException | NumberFormatException e) {
            throw error(e);
        }
    }

    private HistoryException error(RuntimeException e) {
        return lines.error(
                e instanceof NumberFormatException
                        ? "has a number that is too long (" + e.getMessage() + ")"
                        : String.valueOf(e.getMessage()));
    }

    /** Returns the number of non-blank lines without an entry. */
    long skippedLines() {
        return skippedLines;
    }

    /** Returns what could not be read. Call this at the end of the log. */
    List<MissingEvidence> missing() {
        List<MissingEvidence> missing = new ArrayList<>();
        String name = lines.source.name();
        lines.content
                .truncation()
                .get()
                .or(() -> Optional.of("the last line has no newline, so it may be cut and was ignored")
                        .filter(why -> truncated))
                .ifPresent(why -> missing.add(MissingEvidence.of("the end of " + name, why)));
        if (firstDamagedLine > 0) {
            missing.add(MissingEvidence.of(
                    "a part of " + name,
                    "line " + firstDamagedLine + " mentions a record, but is not in the format of the file"));
        }
        return missing;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    /** Reads the lines of a text file, up to 1 MiB each. */
    static final class LogLines implements Closeable {
        private static final int MAX_LINE_BYTES = 1 << 20;

        private final HistorySource source;
        private final HistorySource.Content content;
        private final InputStream in;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private String text = "";
        private long line;
        private boolean terminated = true;

        LogLines(HistorySource source) throws IOException {
            this.source = source;
            this.content = source.content();
            this.in = content.bytes();
        }

        /** Advances to the next line. Returns false at the end of the file. */
        boolean next() throws IOException {
            bytes.reset();
            int b = in.read();
            if (b < 0) {
                return false;
            }
            line++;
            while (b >= 0 && b != '\n') {
                bytes.write(b);
                if (bytes.size() > MAX_LINE_BYTES) {
                    throw error("is longer than 1 MiB");
                }
                b = in.read();
            }
            terminated = b == '\n';
            text = bytes.toString(StandardCharsets.UTF_8);
            text = text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
            return true;
        }

        String text() {
            return text;
        }

        /** Returns whether the line ends with a newline. Otherwise it is the last line and may be truncated. */
        boolean isTerminated() {
            return terminated;
        }

        /** Creates an exception for the current line. */
        HistoryException error(String reason) {
            return source.error(line, reason);
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
