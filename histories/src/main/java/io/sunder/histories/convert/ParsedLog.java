package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.Entry;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.PackedCalls;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.util.List;
import java.util.Optional;

/** The entries of a log. Its lines are parsed once, and each pass of the import replays the result. */
final class ParsedLog {
    private final HistorySource source;
    private final ClientLog format;
    private final List<String> firstLines;
    private final PackedCalls calls = new PackedCalls();
    private long firstNanos = Entry.LAST;
    private long lastNanos = Entry.UNTIMED;
    private long skippedLines;
    private long firstDamagedLine;
    private boolean lastLineIsCut;
    private long malformedLines;
    private String firstMalformedLine = "";

    private ParsedLog(HistorySource source, ClientLog format, List<String> firstLines) {
        this.firstLines = firstLines;
        this.source = source;
        this.format = format;
    }

    /** Reads a whole file, whose first non-blank lines are known. Throws {@link HistoryException} if it is invalid. */
    static ParsedLog of(HistorySource source, ClientLog format, List<String> firstLines) {
        ParsedLog log = new ParsedLog(source, format, firstLines);
        try (TextLines lines = TextLines.of(source)) {
            try {
                log.parse(lines, format.reader(firstLines));
            } catch (MalformedEventException | NumberFormatException e) {
                throw log.error(lines.number(), e);
            }
        }
        return log;
    }

    private void parse(TextLines lines, ClientLog.Reader reader) {
        while (lines.next()) {
            String text = lines.text();
            if (!text.isBlank()) {
                read(lines, text, reader).ifPresent(entry -> add(lines.number(), entry));
            }
        }
        if (malformedLines > 0 && !calls.hasRecords()) {
            throw source.error(0, "has no record that can be read: " + firstMalformedLine);
        }
        reader.end().ifPresent(entry -> add(lines.number(), entry));
        add(lines.number(), new Entry(Entry.UNTIMED, "", listener -> reportUnread(lines, listener)));
    }

    private Optional<Entry> read(TextLines lines, String text, ClientLog.Reader reader) {
        if (!lines.isTerminated() && (lines.truncation().isPresent() || !format.isWhole(text))) {
            lastLineIsCut = true;
            return Optional.empty();
        }
        try {
            Optional<Entry> entry = reader.read(text);
            if (entry.isEmpty()) {
                skippedLines++;
                if (ClientLog.isDamaged(text)) {
                    firstDamagedLine = firstDamagedLine == 0 ? lines.number() : firstDamagedLine;
                    return Entry.of(Entry.UNTIMED, ImportListener::gap);
                }
            }
            return entry;
        } catch (MalformedEventException | NumberFormatException e) {
            if (!lines.isTerminated() && (calls.hasRecords() || !format.skipsMalformedLines())) {
                lastLineIsCut = true;
                return Optional.empty();
            } else if (!format.skipsMalformedLines()) {
                throw e;
            } else if (malformedLines++ == 0) {
                firstMalformedLine = "line " + lines.number() + " " + reason(e);
            }
            return Entry.of(Entry.UNTIMED, ImportListener::gap);
        }
    }

    private void add(long line, Entry entry) {
        lastNanos = Math.max(lastNanos, entry.nanos());
        if (lastNanos != Entry.UNTIMED) {
            firstNanos = Math.min(firstNanos, lastNanos);
        }
        calls.startEntry(line, lastNanos, entry.reader());
        entry.report().accept(calls);
    }

    private void reportUnread(TextLines lines, ImportListener listener) {
        String name = source.name();
        if (skippedLines > 0) {
            listener.note(name + ": " + skippedLines + " line(s) are not about records and were skipped");
        }
        lines.truncation()
                .or(() -> Optional.of("the last line has no newline, so it may be cut and was ignored")
                        .filter(why -> lastLineIsCut))
                .ifPresent(why -> listener.missing(MissingEvidence.of("the end of " + name, why)));
        if (malformedLines > 0) {
            listener.missing(MissingEvidence.of(malformedLines + " line(s) of " + name, firstMalformedLine));
        }
        if (firstDamagedLine > 0) {
            listener.missing(MissingEvidence.of(
                    "a part of " + name,
                    "line " + firstDamagedLine + " mentions a record, but is not in the format of the file"));
        }
    }

    private HistoryException error(long line, RuntimeException e) {
        return source.error(line, reason(e));
    }

    private static String reason(RuntimeException e) {
        return e instanceof NumberFormatException
                ? "has a number that is too long (" + e.getMessage() + ")"
                : String.valueOf(e.getMessage());
    }

    HistorySource source() {
        return source;
    }

    ClientLog format() {
        return format;
    }

    List<String> firstLines() {
        return firstLines;
    }

    boolean is(ListFile.Kind kind) {
        return format.kind().equals(Optional.of(kind));
    }

    /** Returns the time of the first entry that has one, or {@link Entry#LAST}. */
    long firstNanos() {
        return firstNanos;
    }

    /** Returns the latest time of any entry, or {@link Entry#UNTIMED}. */
    long lastNanos() {
        return lastNanos;
    }

    boolean hasRecords() {
        return calls.hasRecords();
    }

    /** Returns whether all lines could be read. */
    boolean isWhole() {
        return !calls.hasMissingEvidence();
    }

    /** Returns a cursor before the first entry. The time of an entry is never before that of an earlier one. */
    PackedCalls.Cursor entries() {
        return calls.cursor();
    }

    /** Passes the current entry of a cursor to a listener. */
    void report(PackedCalls.Cursor entry, ImportListener listener) {
        try {
            entry.replay(listener);
        } catch (MalformedEventException e) {
            throw error(entry.line(), e);
        }
    }

    /** Passes all entries to a listener. */
    void report(ImportListener listener) {
        PackedCalls.Cursor entries = entries();
        while (entries.next()) {
            report(entries, listener);
        }
    }
}
