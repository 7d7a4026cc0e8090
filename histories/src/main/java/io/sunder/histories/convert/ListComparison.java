package io.sunder.histories.convert;

import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.PackedCalls;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.Utf8Text;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides what a list does not show by itself, by comparing it with the other files of an import. A line that looks
 * like a tool's message, or like the zeros that a crash leaves, is a value if another kind of file has it too. Bytes
 * that are not UTF-8 are a binary value, unless another file shows that the values are text.
 */
final class ListComparison {
    private static final String ZEROS = "\0".repeat(32);
    private static final Predicate<String> HAS_TIME =
            Pattern.compile("\\d\\d:\\d\\d:\\d\\d").asPredicate();

    /** A line in UTF-16 as it is read from UTF-8. PowerShell's {@code >>} appends such lines to any file. */
    private static final Predicate<String> WIDE =
            Pattern.compile("\\x00?(?:[^\\x00]\\x00){2,}+").asMatchPredicate();

    private ListComparison() {}

    /** The unusual values of one file. */
    private static final class Values implements ImportListener {
        private final ParsedLog log;
        /** The values that may be something else, each with its first line. */
        private final Map<String, Long> doubtful = new HashMap<>();

        private long line;
        private long firstInvalidLine = -1;
        private long firstWideLine = -1;
        private boolean hasTextBeyondAscii;

        Values(ParsedLog log) {
            this.log = log;
        }

        void collect() {
            for (PackedCalls.Cursor entry = log.entries(); entry.next(); ) {
                line = entry.line();
                log.report(entry, this);
            }
        }

        private void add(String value) {
            boolean isWord = true;
            boolean isAscii = true;
            for (int i = 0; i < value.length(); i++) {
                char next = value.charAt(i);
                isWord &= next > ' ' && next != '.' && next != ':';
                isAscii &= next <= Byte.MAX_VALUE;
            }
            // The list has removed the indentation of a stack trace.
            boolean mayBeOther = !isWord && value.charAt(0) != '{';
            if ((mayBeOther && (ToolNotices.matches(value) || ToolNotices.matches("\t" + value)))
                    || value.contains(ZEROS)) {
                doubtful.putIfAbsent(value, line);
            }
            if (!isWord && firstWideLine < 0 && WIDE.test(value)) {
                firstWideLine = line;
            }
            if (!isAscii) {
                boolean invalid = Utf8Text.hasInvalidBytes(value);
                hasTextBeyondAscii |= !invalid;
                firstInvalidLine = (invalid && firstInvalidLine < 0) ? line : firstInvalidLine;
            }
        }

        @Override
        public void acknowledged(String partition, long offset, String value, String recordKey) {
            add(value);
        }

        @Override
        public void listedAsAcknowledged(String value) {
            add(value);
        }

        @Override
        public void sending(String send, String partition, String value, int producer) {
            add(value);
        }

        @Override
        public void read(String consumer, String partition, long offset, String value) {
            add(value);
        }

        @Override
        public void listedAsRead(String consumer, String value) {
            add(value);
        }

        boolean isOfOtherKindThan(Values list) {
            return !(log.format() instanceof ValueList) || log.is(Kind.ACKNOWLEDGED) != list.log.is(Kind.ACKNOWLEDGED);
        }
    }

    /** Returns the files of an import, each plain list without the lines that are not values. */
    static List<ParsedLog> of(List<ParsedLog> logs) {
        List<Values> files = logs.stream().map(Values::new).toList();
        files.stream().filter(file -> file.log.format().kind().isPresent()).forEach(Values::collect);
        if (files.stream()
                .allMatch(file -> file.doubtful.isEmpty()
                        && file.firstInvalidLine < 0
                        && file.firstWideLine < 0
                        && !file.hasTextBeyondAscii)) {
            return logs;
        }
        files.stream().filter(file -> file.log.format().kind().isEmpty()).forEach(Values::collect);
        requireOneEncoding(files);
        return files.stream()
                .map(file ->
                        file.log.format() instanceof ValueList ? without(skipped(file, files), file.log) : file.log)
                .toList();
    }

    /** No other file has the lines, so in a list of acknowledged values they could also be lost records. */
    private static ParsedLog without(Map<String, Long> lines, ParsedLog list) {
        if (lines.isEmpty()) {
            return list;
        }
        MissingEvidence doubt = MissingEvidence.of(
                "a part of " + list.source().name(),
                "line " + Collections.min(lines.values()) + " was not read back, and may be a lost value or a tool's"
                        + " message; remove the messages from the list");
        Kind kind = list.format().kind().orElseThrow();
        ValueList format =
                new ValueList(kind, lines.keySet(), kind == Kind.ACKNOWLEDGED ? Optional.of(doubt) : Optional.empty());
        return ParsedLog.of(list.source(), format, list.firstLines());
    }

    /** A spreadsheet saves text in a local encoding, whose values would not equal those of another file. */
    private static void requireOneEncoding(List<Values> files) {
        for (Values local : files) {
            if (local.firstWideLine >= 0
                    && files.stream().filter(file -> file.firstWideLine >= 0).count() == 1) {
                throw local.log
                        .source()
                        .error(
                                local.firstWideLine,
                                "is UTF-16 without a byte order mark; save the whole file as UTF-8");
            }
            for (Values other : files) {
                if (local.firstInvalidLine >= 0
                        && !local.hasTextBeyondAscii
                        && other.hasTextBeyondAscii
                        && other.firstInvalidLine < 0) {
                    HistorySource utf8 = other.log.source();
                    throw local.log
                            .source()
                            .error(
                                    local.firstInvalidLine,
                                    "is not UTF-8, unlike " + utf8.where()
                                            + ", so their values cannot be compared; save it as UTF-8");
                }
            }
        }
    }

    /** Two tools do not print one line with the same time by chance, so then all lines with a time are values. */
    private static Map<String, Long> skipped(Values list, List<Values> files) {
        Set<String> shared = new HashSet<>();
        files.stream()
                .filter(other -> other.isOfOtherKindThan(list))
                .forEach(other -> shared.addAll(other.doubtful.keySet()));
        shared.retainAll(list.doubtful.keySet());
        boolean valuesHaveTimes = shared.stream().anyMatch(HAS_TIME);
        Map<String, Long> skipped = new HashMap<>(list.doubtful);
        skipped.keySet().removeIf(line -> shared.contains(line) || (valuesHaveTimes && HAS_TIME.test(line)));
        return skipped;
    }
}
