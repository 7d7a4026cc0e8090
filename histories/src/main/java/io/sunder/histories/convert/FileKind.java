package io.sunder.histories.convert;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** What a file contains after decompression, whatever its name. */
public enum FileKind {
    /** A history in JSON Lines or EDN, which can be checked as it is. */
    HISTORY,
    /** A history that must be imported by itself. */
    CSV,
    /** A log of another tool, which can be imported together with others. */
    LOG,
    ZIP,
    TAR,
    /** Anything else, including a file that cannot be read. Its reader reports the error. */
    UNKNOWN;

    private static final int TAR_MAGIC_POSITION = 257;
    private static final int EVIDENCE_BYTES = 1 << 16;
    private static final Pattern EVENT = Pattern.compile("\"type\" ?: ?\"invoke\"|:type :invoke");

    /** The start of Sunder's other files, such as verdicts and traces. */
    private static final Pattern OTHER_OUTPUT = Pattern.compile("\\{\\s*\"format\"\\s*:\\s*\"sunder-(?!history)");

    private static final Pattern NAME_OF_HISTORY = Pattern.compile(
            "(?i).*\\.(?:jsonl|ndjson|edn|jepsen|fressian)(?:\\.\\w+)?|history\\.(?:json|csv|txt)(?:\\.\\w+)?");

    /** Detects the kind of a file. {@code fromStart} must return a source that reads it from its first byte. */
    public static FileKind of(Supplier<HistorySource> fromStart) {
        try {
            String start;
            try (InputStream in = fromStart.get().content().bytes()) {
                start = new String(in.readNBytes(2 * TAR_MAGIC_POSITION), StandardCharsets.ISO_8859_1);
            }
            if (start.startsWith("PK\3\4")) {
                return ZIP;
            } else if (start.startsWith("ustar", TAR_MAGIC_POSITION) && start.indexOf('\0') >= 0) {
                return TAR;
            } else if (OTHER_OUTPUT.matcher(start).lookingAt()) {
                return UNKNOWN;
            } else if (isOfHistory(start)) {
                return HISTORY; // without loading the import formats, which would slow down every check
            }
            List<String> lines = ImportFormats.firstLines(fromStart.get());
            // A history with a damaged start is still a history, so that its reader refuses it and nobody skips it.
            return ImportFormats.detect(lines)
                    .map(format -> format instanceof ClientLog ? LOG : format instanceof CsvImport ? CSV : HISTORY)
                    .orElse(lines.stream().anyMatch(FileKind::isOfHistory) ? HISTORY : UNKNOWN);
        } catch (IOException | HistoryException e) {
            return UNKNOWN;
        }
    }

    /**
     * Returns whether a file of {@link #UNKNOWN} kind may be a history or a client's log that is damaged: it has the
     * name of a history, cannot be opened, or is text that mentions a record or an event.
     */
    public static boolean mayBeEvidence(HistorySource source) {
        try {
            HistorySource.Content content = source.content();
            String start;
            try (InputStream in = content.bytes()) {
                start = new String(in.readNBytes(EVIDENCE_BYTES), StandardCharsets.ISO_8859_1);
            }
            if (OTHER_OUTPUT.matcher(start).lookingAt()) {
                return false;
            }
            return NAME_OF_HISTORY.matcher(source.name()).matches()
                    || content.truncation().get().isPresent()
                    || (start.indexOf('\0') < 0 && mentionsRecord(source));
        } catch (IOException | HistoryException e) {
            return true;
        }
    }

    /** Returns whether any line of a file mentions a record or an event. */
    public static boolean mentionsRecord(HistorySource source) {
        try (TextLines lines = TextLines.ofServers(source)) {
            while (lines.next()) {
                if (mentionsRecord(lines.text())) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The log of a server or a test may quote a record. The prefix of kubectl does not show such a log. */
    private static boolean mentionsRecord(String line) {
        return (!line.startsWith("[") || line.startsWith("[pod/"))
                && (ClientLog.isDamaged(line) || EVENT.matcher(line).find());
    }

    private static boolean isOfHistory(String line) {
        boolean isHeader =
                line.startsWith("{\"format\"") && !OTHER_OUTPUT.matcher(line).lookingAt();
        return isHeader || line.startsWith("{\"index\"") || line.startsWith("{:");
    }

    public boolean isArchive() {
        return this == ZIP || this == TAR;
    }
}
