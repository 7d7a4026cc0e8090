package io.sunder.histories.convert;

import io.sunder.histories.convert.DumpedReplica.Content;
import io.sunder.histories.convert.DumpedReplica.DumpedRecord;
import io.sunder.histories.convert.DumpedReplica.Epoch;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.TransactionEntry;
import io.sunder.histories.history.ValueIds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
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
    private static final Pattern START = Pattern.compile("(?:Log s|S)tarting offset: (\\d+)");
    private static final Pattern BATCH = Pattern.compile("baseOffset: (?<first>\\d+) lastOffset: (?<last>\\d+)"
            + " count: (?<count>\\d+) .*?producerId: (?<producer>-?\\d+) .*?partitionLeaderEpoch: (?<epoch>-?\\d+)"
            + " .*?isTransactional: (?<transactional>true|false) .*?isControl: (?<control>true|false)"
            + " .*?crc: (?<crc>\\d+) isvalid: (?<valid>true|false).*");
    private static final Pattern RECORD = Pattern.compile(
            "\\| offset: (?<offset>\\d+) .*?value[sS]ize: (?<size>-?\\d+) .*?headerKeys: \\[.*?]"
                    + "(?: endTxnMarker: (?<marker>COMMIT|ABORT).*"
                    + "|(?: key: (?<key>.*?))?(?: payload: ?(?<payload>.*))?| .*)",
            Pattern.DOTALL);
    private static final Pattern REMARK = Pattern.compile("Non-consecutive offsets in .*|\\d+ is followed by \\d+"
            + "|Found \\d+ invalid bytes .*|Ignoring unknown file .*");
    private static final char UNDECODABLE = '\uFFFD';
    private static final int MAX_RECORDS = 5_000_000;

    DumpedLog() {
        super(
                "kafka-dump-log",
                "output of kafka-dump-log",
                "kafka-dump-log.sh --print-data-log --files /data/orders-0/00000000000000000000.log");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        List<String> lines = firstLines.stream().map(String::strip).toList();
        return lines.stream().anyMatch(line -> line.startsWith(DUMPING))
                && lines.stream()
                        .anyMatch(line -> START.matcher(line).matches()
                                || OTHER_FILE.matcher(line).matches());
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Dump();
    }

    private static boolean isRemark(String text) {
        return REMARK.matcher(text).matches() || ToolNotices.matches(text);
    }

    /** Splits a dump into the sections of its files. Text before the first, and other files, are skipped. */
    private static final class Dump implements Reader {
        private final List<Segment> segments = new ArrayList<>();
        private Optional<Segment> segment = Optional.empty();

        @Override
        public Optional<Entry> read(String line) {
            String text = line.stripLeading();
            if (text.startsWith(DUMPING)) {
                segment = startSection(text.strip());
                segment.ifPresent(segments::add);
            } else if (segment.isEmpty() || !segment.get().read(text)) {
                if (segment.isPresent() && !isRemark(text) && !ToolNotices.matches(line)) {
                    throw new MalformedEventException("is not a kafka-dump-log line: expected a batch with baseOffset,"
                            + " or a record, after a line '" + DUMPING + "...'; found '" + ImportFormats.excerpt(text)
                            + "'");
                }
                return Optional.empty();
            }
            return Entry.of(Entry.UNTIMED, sink -> {}); // the segments are reported at the end of the file
        }

        private static Optional<Segment> startSection(String text) {
            Matcher path = SEGMENT.matcher(text);
            if (path.matches()) {
                return Optional.of(new Segment(Objects.requireNonNullElse(path.group(1), ""), path.group(2)));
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

    /** The line of a batch. */
    private record Batch(
            long firstOffset,
            long lastOffset,
            long count,
            long producerId,
            boolean transactional,
            boolean control,
            String crc) {
        String checksum(long offset) {
            return "crc " + crc + "/" + (offset - firstOffset);
        }
    }

    /** Parses the section of one segment file. */
    private static final class Segment {
        private final String logDirectory;
        private final String partition;
        private final List<DumpedRecord> records = new ArrayList<>();
        private final List<Epoch> epochs = new ArrayList<>();
        private final List<TransactionEntry> transactions = new ArrayList<>();
        private final List<String> corruptBatches = new ArrayList<>();
        private OptionalLong startOffset = OptionalLong.empty();
        private long endOffset;
        private Optional<Batch> batch = Optional.empty();
        private long printedInBatch;
        /** Whether the last payload may contain a newline, which the tool prints unescaped. */
        private boolean payloadMayContinue;

        /** The offset after the last record that has a line of its own, or 0 if there is none. */
        private long printedEndOffset;

        Segment(String logDirectory, String partition) {
            this.logDirectory = logDirectory;
            this.partition = partition;
        }

        /** Returns whether the line describes the segment. */
        boolean read(String text) {
            Matcher start = START.matcher(text.stripTrailing());
            Matcher next = BATCH.matcher(text);
            if (start.matches() && startOffset.isEmpty()) {
                endOffset = Long.parseLong(start.group(1));
                startOffset = OptionalLong.of(endOffset);
            } else if (next.matches()) {
                batch(next);
            } else if (payloadMayContinue && !text.startsWith("| offset: ")) {
                if (isRemark(text)) {
                    return false;
                }
                continuePayload(text);
            } else if (text.startsWith("|") && batch.isPresent()) {
                record(text, batch.get());
            } else {
                return false;
            }
            return true;
        }

        private void continuePayload(String text) {
            DumpedRecord last = records.remove(records.size() - 1);
            records.add(new DumpedRecord(last.offset(), last.value() + "\n" + text, last.content(), last.recordKey()));
        }

        private void batch(Matcher line) {
            payloadMayContinue = false;
            if (startOffset.isEmpty()) {
                throw new MalformedEventException("comes before a line 'Log starting offset: ...'");
            }
            Batch next = new Batch(
                    Long.parseLong(line.group("first")),
                    Long.parseLong(line.group("last")),
                    Long.parseLong(line.group("count")),
                    Long.parseLong(line.group("producer")),
                    line.group("transactional").equals("true"),
                    line.group("control").equals("true"),
                    line.group("crc"));
            if (next.firstOffset < endOffset) {
                throw new MalformedEventException(
                        "offset " + next.firstOffset + " follows offset " + (endOffset - 1) + " of the same segment");
            }
            endBatch();
            long epoch = Long.parseLong(line.group("epoch"));
            if (epoch >= 0) {
                DumpedReplica.addIfNew(epochs, new Epoch(epoch, next.firstOffset));
            }
            if (line.group("valid").equals("false")) {
                corruptBatches.add("the batch at offset " + next.firstOffset + " of " + partition + " has 'crc: "
                        + next.crc + " isvalid: false'");
            }
            endOffset = next.lastOffset + 1;
            batch = Optional.of(next);
            printedInBatch = 0;
        }

        private void record(String text, Batch in) {
            Matcher line = RECORD.matcher(text);
            if (!line.matches()) {
                throw new MalformedEventException("is not a kafka-dump-log record: expected its offset, valueSize and"
                        + " headerKeys; dump it without --skip-record-metadata");
            }
            long offset = Long.parseLong(line.group("offset"));
            if (offset < Math.max(in.firstOffset, printedEndOffset) || offset > in.lastOffset) {
                throw new MalformedEventException("offset " + offset + " is out of order in the batch from offset "
                        + in.firstOffset + " to " + in.lastOffset);
            }
            printedInBatch++;
            payloadMayContinue = false;
            printedEndOffset = offset + 1;
            String payload = line.group("payload");
            String recordKey = Objects.requireNonNullElse(line.group("key"), "");
            if (in.control) {
                Optional.ofNullable(line.group("marker"))
                        .map(TransactionEntry.Type::valueOf)
                        .ifPresent(type -> transactions.add(new TransactionEntry(offset, in.producerId, type)));
            } else if (line.group("size").equals("-1")) {
                add(new DumpedRecord(offset, ValueIds.tombstone(offset), Content.PAYLOAD, recordKey), in);
            } else if (payload == null) {
                add(new DumpedRecord(offset, in.checksum(offset), Content.CHECKSUM, recordKey), in);
            } else {
                payloadMayContinue = payload.indexOf(UNDECODABLE) >= 0
                        || payload.getBytes(StandardCharsets.UTF_8).length < Long.parseLong(line.group("size"));
                Content content = payloadMayContinue ? Content.BINARY : Content.PAYLOAD;
                add(new DumpedRecord(offset, payload, content, recordKey), in);
            }
        }

        /** The dump does not show which records of a compacted batch remain, so only its last offset is used. */
        private void endBatch() {
            batch.filter(last -> printedInBatch == 0 && last.count > 0).ifPresent(last -> {
                boolean all = last.lastOffset - last.firstOffset + 1 == last.count;
                Content content = last.control ? Content.MARKER_CHECKSUM : Content.CHECKSUM;
                for (long offset = all ? last.firstOffset : last.lastOffset; offset <= last.lastOffset; offset++) {
                    add(new DumpedRecord(offset, last.checksum(offset), content, ""), last);
                }
            });
            batch = Optional.empty();
        }

        private void add(DumpedRecord record, Batch in) {
            if (records.size() == MAX_RECORDS) {
                throw new MalformedEventException("the segment has more than " + MAX_RECORDS + " records");
            }
            records.add(record);
            if (in.transactional) {
                transactions.add(new TransactionEntry(record.offset(), in.producerId, TransactionEntry.Type.RECORD));
            }
        }

        void report(ImportListener sink) {
            if (printedEndOffset > 0 && batch.isPresent() && printedInBatch < batch.get().count) {
                endOffset = Math.max(printedEndOffset, batch.get().firstOffset);
                batch = Optional.empty();
                sink.note(partition + ": a dump ends within a batch, at offset " + endOffset);
            }
            endBatch();
            corruptBatches.forEach(sink::alarm);
            startOffset.ifPresent(start -> sink.segment(
                    new DumpedReplica(logDirectory, partition, start, endOffset, records, epochs, transactions)));
        }
    }
}
