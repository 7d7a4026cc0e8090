package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.MissingEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Imports the output of {@code kafka-dump-log}: one line per batch and, with {@code --print-data-log}, one per record.
 * Without record data, the batch checksum substitutes for the value, because replicas copy batches unchanged.
 */
final class DumpedLog extends ClientLog {
    private static final String DUMPING = "Dumping ";
    private static final Pattern SEGMENT =
            Pattern.compile("Dumping (.*[/\\\\])?(.+-\\d+)(?:\\.[^/\\\\]*)?[/\\\\]\\d+\\.log");
    private static final Pattern OTHER_FILE =
            Pattern.compile("Dumping .*(?:\\d{20}\\.(?!log$)[\\w.]+|checkpoint|metadata)");
    private static final Pattern ABANDONED_DIRECTORY =
            Pattern.compile("Dumping .*-\\d+\\.\\w+-(?:delete|stray)[/\\\\][^/\\\\]*");
    private static final Pattern PART_OF_DUMP = Pattern.compile("(?i)offset: |size: |isvalid|\\d\\.log");
    private static final Pattern PART_OF_BATCH = Pattern.compile("lastOffset: \\d+ count: ");

    /**
     * The last frame of the stack trace with which the tool exits, or one of its exceptions without a stack trace.
     * Standard error can appear anywhere in a dump.
     */
    private static final Pattern CRASH = Pattern.compile("at [\\w.]*kafka\\.tools\\.DumpLogSegments\\.main\\(.*"
            + "|Exception in thread \"main\" org\\.apache\\.kafka\\.[\\w.]+(?:Corrupt|Invalid)RecordException.*");

    /** The partition of pasted lines, which do not name theirs. */
    private static final String EXCERPT = "excerpt-0";

    DumpedLog() {
        super(
                "kafka-dump-log",
                "output of kafka-dump-log",
                "kafka-dump-log.sh --print-data-log --files /data/orders-0/00000000000000000000.log 2>&1");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        List<String> lines = firstLines.stream().map(String::strip).toList();
        boolean hasHeader = lines.stream().anyMatch(line -> line.startsWith(DUMPING))
                && lines.stream()
                        .anyMatch(line -> DumpedSegment.START.matcher(line).matches()
                                || OTHER_FILE.matcher(line).matches());
        return hasHeader || lines.stream().anyMatch(BatchLine::matches);
    }

    /** The lines that follow a lost heading or batch would be attributed to the wrong one. */
    @Override
    boolean skipsMalformedLines() {
        return false;
    }

    @Override
    boolean isWhole(String line) {
        return DumpedSegment.isWhole(line.stripLeading());
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Dump();
    }

    /** Splits a dump into the sections of its files. Other files are skipped, and so is other text before the first. */
    private static final class Dump implements Reader {
        private final List<DumpedSegment> segments = new ArrayList<>();
        private Optional<DumpedSegment> segment = Optional.empty();
        private boolean begun;

        /** Whether the current file has batches that are no part of a replica. */
        private boolean skipsBatches;

        @Override
        public Optional<Entry> read(String line) {
            String text = line.stripLeading();
            if (!begun
                    && (BatchLine.matches(text)
                            || DumpedSegment.START.matcher(text.strip()).matches())) {
                begun = true;
                segment = Optional.of(new DumpedSegment("", EXCERPT));
                segments.add(segment.get());
                segment.get().read(text);
                return Entry.of(
                        Entry.UNTIMED,
                        sink -> sink.note("lines without a header were taken for the partition " + EXCERPT + "; to name"
                                + " another, put a line such as '" + DUMPING + "/data/orders-0/0.log' before them"));
            } else if (text.startsWith(DUMPING)) {
                begun = true;
                // Such a directory is no replica, and may belong to an earlier topic of the same name.
                boolean abandoned = ABANDONED_DIRECTORY.matcher(text.strip()).matches();
                skipsBatches = abandoned || text.strip().endsWith(".checkpoint");
                segment = abandoned ? Optional.empty() : startSection(text.strip());
                if (abandoned) {
                    return Entry.of(
                            Entry.UNTIMED,
                            sink -> sink.note("a segment in a directory that ends in -delete or -stray was skipped"));
                }
                segment.ifPresent(segments::add);
            } else if (CRASH.matcher(text).matches()) {
                return Entry.of(
                        Entry.UNTIMED,
                        sink -> sink.alarm("kafka-dump-log ended with an exception, so the dump is incomplete"));
            } else if (segment.isEmpty()
                    && !skipsBatches
                    && PART_OF_BATCH.matcher(text).find()) {
                throw new MalformedEventException("is a batch that belongs to no segment: expected a whole line that"
                        + " starts with baseOffset, in the dump of a .log file; found '" + ImportNotes.excerpt(text)
                        + "'");
            } else if (segment.isEmpty() || !segment.get().read(text)) {
                if (segment.isPresent() && !DumpedSegment.isRemark(text) && !ToolNotices.matches(line)) {
                    if (!PART_OF_DUMP.matcher(text).find()) {
                        MissingEvidence odd = MissingEvidence.of(
                                "a part of a dump", "the line '" + ImportNotes.excerpt(text) + "' is not understood");
                        return Entry.of(Entry.UNTIMED, sink -> sink.missing(odd));
                    }
                    throw new MalformedEventException("is not a kafka-dump-log line: expected a batch with baseOffset,"
                            + " or a record, after a line '" + DUMPING + "...'; found '" + ImportNotes.excerpt(text)
                            + "'");
                }
                return Optional.empty();
            }
            return Entry.of(Entry.UNTIMED, sink -> {}); // the segments are reported at the end of the file
        }

        private static Optional<DumpedSegment> startSection(String text) {
            Matcher path = SEGMENT.matcher(text);
            if (path.matches()) {
                return Optional.of(new DumpedSegment(Objects.requireNonNullElse(path.group(1), ""), path.group(2)));
            }
            if (!OTHER_FILE.matcher(text).matches()) {
                throw new MalformedEventException("names no partition: dump the file by a path that has the partition's"
                        + " directory, such as /data/orders-0/00000000000000000000.log");
            }
            return Optional.empty();
        }

        @Override
        public Optional<Entry> end() {
            return Entry.of(Entry.LAST, sink -> segments.forEach(dumped -> dumped.report(sink)));
        }
    }
}
