package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.Entry;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A log that is being imported, with a lookahead of one entry. */
final class OpenLog implements Closeable {
    private final HistorySource source;
    private final TextLines lines;
    private final ClientLog format;
    private final ClientLog.Reader reader;
    private Optional<Entry> next = Optional.empty();
    private long nanos = Entry.UNTIMED;
    private long skippedLines;
    private long firstDamagedLine;
    private boolean truncated;
    private boolean ended;

    OpenLog(HistorySource source, ClientLog format, List<String> firstLines) {
        this.source = source;
        this.lines = TextLines.of(source);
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
                } else if (!lines.isTerminated() && (lines.truncation().isPresent() || !format.isWhole(text))) {
                    truncated = true;
                    break;
                }
                Optional<Entry> entry = reader.read(text);
                if (entry.isPresent()) {
                    return entry;
                } else if (firstDamagedLine == 0 && ClientLog.isDamaged(text)) {
                    firstDamagedLine = lines.number();
                }
                skippedLines++;
            }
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
        String name = source.name();
        lines.truncation()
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
    public void close() {
        lines.close();
    }
}
