package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.DumpedReplica;
import io.sunder.histories.convert.merge.DumpedReplica.Content;
import io.sunder.histories.convert.merge.DumpedReplica.DumpedRecord;
import io.sunder.histories.convert.merge.DumpedReplica.Epoch;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.histories.history.read.ValueIds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the lines that {@code kafka-dump-log} prints for one segment file. */
final class DumpedSegment {
    static final Pattern START = Pattern.compile("(?:Log s|S)tarting offset: (\\d+)");
    /** The tool takes a batch whose header has been zeroed for one of the message format v0. */
    private static final Pattern UNREADABLE_BATCH =
            Pattern.compile("offset: -?\\d+ position: \\d+ .* magic: [01] .* isvalid: false\\s*");

    private static final Pattern RECORD = Pattern.compile(
            "\\| offset: (?<offset>\\d+) .*?key[sS]ize: (?<keySize>-?\\d+) value[sS]ize: (?<size>-?\\d+) .*?headerKeys: \\[.*?]"
                    + "(?: endTxnMarker: (?<marker>COMMIT|ABORT).*"
                    + "|(?: key: (?<key>.*?))?(?: payload: ?(?<payload>.*))?| .*)",
            Pattern.DOTALL);
    private static final Pattern REMARK = Pattern.compile("Non-consecutive offsets in .*|-?\\d+ is followed by \\d+"
            + "|Ignoring unknown file .*|\\[?(?:\\.\\.\\.|\\x{2026})]?\\s*");

    /** The tool prints a batch's line in parts, and stops within it if it cannot parse the header. */
    private static final String UNFINISHED_BATCH =
            "(?:baseOffset: -?\\d+ .* (?:isControl: (?:true|false)|deleteHorizonMs: \\S+?)|offset: -?\\d+)"
                    + "(?:Exception in thread \".*|\\s*)";

    /** With these lines, the tool stops before the end of a segment. */
    private static final Pattern FAILURE = Pattern.compile(String.join(
            "|", "Found \\d+ invalid bytes .*", "Exception in thread \".*", ToolNotices.EXCEPTION, UNFINISHED_BATCH));

    /** The tool prints a replacement for bytes that are not UTF-8; in an ASCII locale, that is a question mark. */
    private static final Pattern UNDECODABLE = Pattern.compile("[\\x{FFFD}\\p{Cs}]|\\x00[^\\x00?]*\\?");

    private static final int MAX_RECORDS = 5_000_000;

    private final String logDirectory;
    private final String partition;
    private final List<DumpedRecord> records = new ArrayList<>();
    private final List<Epoch> epochs = new ArrayList<>();
    private final List<TransactionEntry> transactions = new ArrayList<>();
    private final List<String> alarms = new ArrayList<>();
    private OptionalLong startOffset = OptionalLong.empty();
    private long endOffset;
    private final List<LogBatch> batches = new ArrayList<>();
    private Optional<LogBatch> batch = Optional.empty();
    private long printedInBatch;
    /** The first batch, other than the last, that has fewer lines than records. */
    private Optional<LogBatch> shortBatch = Optional.empty();

    /** Whether the lines up to the next batch belong to one that the tool could not read. */
    private boolean inUnreadableBatch;

    /** Whether the last key or payload may contain a newline, which the tool prints unescaped. */
    private boolean payloadMayContinue;

    /** A line within a key or payload that reads like a failure. It is one unless the dump goes on. */
    private Optional<String> possibleFailure = Optional.empty();

    /** The offset after the last record that has a line of its own, or 0 if there is none. */
    private long printedEndOffset;

    /** The end offset before the current batch. If the offsets go back, only the first record at each is kept. */
    private long keptFromOffset;

    DumpedSegment(String logDirectory, String partition) {
        this.logDirectory = logDirectory;
        this.partition = partition;
    }

    /** Returns whether a line is a message of the tool or the JVM that says nothing about the records. */
    static boolean isRemark(String text) {
        return REMARK.matcher(text).matches() || ToolNotices.matches(text);
    }

    /** Returns whether a line has all fields of a batch, or all bytes of a record. */
    static boolean isWhole(String text) {
        Matcher line = RECORD.matcher(text);
        if (!line.matches()) {
            return BatchLine.matches(text);
        }
        String payload = line.group("payload");
        return line.group("marker") != null || (payload != null && !isInexact(payload, line.group("size")));
    }

    /** Returns whether the line describes the segment. */
    boolean read(String text) {
        if (!inUnreadableBatch && batch.isPresent() && text.startsWith("| offset: ")) {
            record(text, batch.get());
            return true;
        }
        Optional<BatchLine> next = BatchLine.parse(text);
        Matcher start = START.matcher(next.isPresent() ? "" : text.stripTrailing());
        if (next.isPresent()) {
            batch(next.get());
        } else if (start.matches() && startOffset.isEmpty()) {
            endOffset = Long.parseLong(start.group(1));
            startOffset = OptionalLong.of(endOffset);
        } else if (FAILURE.matcher(text).matches()) {
            String alarm = "the dump of " + partition + " stops at offset " + endOffset + " with '" + text + "'";
            if (payloadMayContinue) {
                possibleFailure = Optional.of(alarm);
            } else {
                alarms.add(alarm);
            }
        } else if (UNREADABLE_BATCH.matcher(text).matches()) {
            alarms.add("the batch at offset " + endOffset + " of " + partition + " is damaged: '" + text + "'");
            inUnreadableBatch = true;
            payloadMayContinue = false;
        } else if (inUnreadableBatch) {
            return true;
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
        if (possibleFailure.isEmpty()
                && printedEndOffset > keptFromOffset
                && records.get(records.size() - 1).content() == Content.BINARY) {
            DumpedRecord last = records.remove(records.size() - 1);
            records.add(new DumpedRecord(last.offset(), last.value() + "\n" + text, last.content(), last.recordKey()));
        }
    }

    private void batch(BatchLine line) {
        inUnreadableBatch = false;
        payloadMayContinue = false;
        possibleFailure = Optional.empty();
        LogBatch next = line.header();
        if (shortBatch.isEmpty()) {
            shortBatch = batch.filter(previous -> printedInBatch < previous.records());
        }
        if (startOffset.isEmpty()) { // an excerpt
            endOffset = next.firstOffset();
            startOffset = OptionalLong.of(endOffset);
        }
        endBatch();
        if (next.leaderEpoch() >= 0 && next.lastOffset() >= endOffset) {
            DumpedReplica.addIfNew(epochs, new Epoch(next.leaderEpoch(), Math.max(endOffset, next.firstOffset())));
        }
        if (!line.valid()) {
            alarms.add("the batch at offset " + next.firstOffset() + " of " + partition + " has 'crc: "
                    + line.checksum() + " isvalid: false'");
        }
        // The checksum covers neither the leader epoch nor the magic byte.
        if (next.leaderEpoch() < -1) {
            alarms.add("the batch at offset " + next.firstOffset() + " of " + partition + " has 'partitionLeaderEpoch: "
                    + next.leaderEpoch() + "', which is no leader epoch");
        }
        if (line.magic() != BatchLine.CURRENT_MAGIC) {
            alarms.add("the batch at offset " + next.firstOffset() + " of " + partition + " has 'magic: " + line.magic()
                    + "', which is no message format of Kafka");
        }
        keptFromOffset = endOffset;
        endOffset = Math.max(endOffset, next.lastOffset() + 1);
        batches.add(next);
        batch = Optional.of(next);
        printedInBatch = 0;
    }

    private void record(String text, LogBatch in) {
        Matcher line = RECORD.matcher(text);
        if (!line.matches()) {
            throw new MalformedEventException("is not a kafka-dump-log record: expected its offset, valueSize and"
                    + " headerKeys; dump it without --skip-record-metadata");
        }
        long offset = Long.parseLong(line.group("offset"));
        if (offset < (printedInBatch == 0 ? in.firstOffset() : printedEndOffset) || offset > in.lastOffset()) {
            throw new MalformedEventException("offset " + offset + " is out of order in the batch from offset "
                    + in.firstOffset() + " to " + in.lastOffset());
        }
        printedInBatch++;
        possibleFailure = Optional.empty();
        payloadMayContinue = false;
        printedEndOffset = offset + 1;
        if (in.type() != LogBatch.Type.CONTROL) {
            add(content(line, offset, in), in);
        } else if (line.group("marker") != null && offset >= keptFromOffset) {
            transactions.add(
                    new TransactionEntry(offset, in.producerId(), TransactionEntry.Type.valueOf(line.group("marker"))));
        }
    }

    /** A key that is not printed exactly counts as unknown, because different keys may look the same. */
    private DumpedRecord content(Matcher line, long offset, LogBatch in) {
        String key = line.group("key");
        String printed = line.group("payload");
        String payload = printed == null ? null : withoutPadding(printed, line.group("size"));
        boolean tombstone = line.group("size").equals("-1");
        boolean keyMayContinue =
                key != null && payload == null && (!tombstone || isInexact(key, line.group("keySize")));
        String recordKey = key == null || keyMayContinue || isUndecodable(key) ? "" : key;
        payloadMayContinue = keyMayContinue || (payload != null && isInexact(payload, line.group("size")));
        if (tombstone) {
            return new DumpedRecord(offset, ValueIds.tombstone(offset), Content.PAYLOAD, recordKey);
        }
        if (payload == null && !keyMayContinue) {
            return new DumpedRecord(offset, checksum(in, offset), Content.CHECKSUM, recordKey);
        }
        return new DumpedRecord(
                offset,
                Objects.requireNonNullElse(payload, key),
                payloadMayContinue ? Content.BINARY : Content.PAYLOAD,
                recordKey);
    }

    /** A terminal pads the lines that are copied from it. Spaces beyond the value's size are not a part of it. */
    private static String withoutPadding(String printed, String size) {
        if (!printed.endsWith(" ")) {
            return printed;
        }
        long surplus = printed.getBytes(StandardCharsets.UTF_8).length - Long.parseLong(size);
        int end = printed.length();
        for (; surplus > 0 && end > 0 && printed.charAt(end - 1) == ' '; surplus--) {
            end--;
        }
        return printed.substring(0, end);
    }

    private static boolean isInexact(String printed, String size) {
        return isUndecodable(printed) || printed.getBytes(StandardCharsets.UTF_8).length < Long.parseLong(size);
    }

    private static boolean isUndecodable(String printed) {
        return printed.chars().anyMatch(c -> c == 0 || c >= Character.MIN_SURROGATE)
                && UNDECODABLE.matcher(printed).find();
    }

    private static String checksum(LogBatch batch, long offset) {
        return "crc " + batch.checksum() + "/" + (offset - batch.firstOffset());
    }

    /** The dump does not show which records of a compacted batch remain, so only its last offset is used. */
    private void endBatch() {
        batch.filter(last -> printedInBatch == 0 && last.records() > 0).ifPresent(last -> {
            long first = last.offsets() == last.records() ? last.firstOffset() : last.lastOffset();
            Content content = last.type() == LogBatch.Type.CONTROL ? Content.MARKER_CHECKSUM : Content.CHECKSUM;
            for (long offset = Math.max(first, keptFromOffset); offset <= last.lastOffset(); offset++) {
                add(new DumpedRecord(offset, checksum(last, offset), content, ""), last);
            }
        });
        batch = Optional.empty();
    }

    private void add(DumpedRecord record, LogBatch in) {
        if (record.offset() < keptFromOffset) {
            return;
        }
        if (records.size() == MAX_RECORDS) {
            throw new MalformedEventException("the segment has more than " + MAX_RECORDS + " records");
        }
        records.add(record);
        if (in.type() != LogBatch.Type.DATA && in.producerId() >= 0) {
            transactions.add(new TransactionEntry(record.offset(), in.producerId(), TransactionEntry.Type.RECORD));
        }
    }

    void report(ImportListener sink) {
        if (printedEndOffset > 0
                && batch.isPresent()
                && printedInBatch < batch.get().records()) {
            endOffset =
                    Math.max(keptFromOffset, printedInBatch == 0 ? batch.get().firstOffset() : printedEndOffset);
            batch = Optional.empty();
            sink.missing(MissingEvidence.of(
                    "the end of " + partition, "a dump ends within a batch, at offset " + endOffset));
        }
        shortBatch
                .filter(any -> printedEndOffset > 0)
                .ifPresent(first -> sink.missing(MissingEvidence.of(
                        "a part of " + partition,
                        "the dump omits records of the batch at offset " + first.firstOffset())));
        endBatch();
        alarms.forEach(sink::alarm);
        possibleFailure.ifPresent(sink::alarm);
        startOffset.ifPresent(start -> sink.segment(new DumpedReplica(
                logDirectory, partition, start, endOffset, records, epochs, transactions, batches, new TreeMap<>())));
    }
}
