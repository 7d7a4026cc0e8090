package io.sunder.histories.convert.merge;

import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.TransactionEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The dumped part of one replica's log: a segment, or several that were joined.
 *
 * @param logDirectory the parent of the partition's directory, as printed by the tool
 * @param endOffset the exclusive end of the dumped range
 * @param records the records in offset order, without markers
 * @param transactions the transactional records and the markers, in offset order
 * @param batches in the order of the files
 * @param segmentGaps the exclusive end of each range between two joined segments, by its first offset
 */
public record DumpedReplica(
        String logDirectory,
        String partition,
        long startOffset,
        long endOffset,
        List<DumpedRecord> records,
        List<Epoch> epochs,
        List<TransactionEntry> transactions,
        List<LogBatch> batches,
        SortedMap<Long, Long> segmentGaps) {
    public DumpedReplica {
        records = List.copyOf(records);
        epochs = List.copyOf(epochs);
        transactions = List.copyOf(transactions);
        batches = List.copyOf(batches);
        segmentGaps = Collections.unmodifiableSortedMap(new TreeMap<>(segmentGaps));
    }

    /** What a dump shows of a record's value. */
    public enum Content {
        /** The value as a consumer prints it. */
        PAYLOAD,
        /** The dump shows a binary or multi-line value, which other tools print differently. */
        BINARY,
        /** Only the checksum of the batch, which identifies the value among replicas. */
        CHECKSUM,
        /** Only the checksum of a control batch, so the outcome of its transaction is unknown. */
        MARKER_CHECKSUM
    }

    /** A record of the log. {@code recordKey} is empty if the record has no key, or the dump omits it. */
    public record DumpedRecord(long offset, String value, Content content, String recordKey) {
        boolean isChecksum() {
            return content == Content.CHECKSUM || content == Content.MARKER_CHECKSUM;
        }
    }

    /** A leader epoch and its start offset. */
    public record Epoch(long epoch, long startOffset) {}

    boolean covers(long offset) {
        return startOffset <= offset && offset < endOffset;
    }

    /** Returns whether the dump lacks the record data. */
    boolean hasChecksums() {
        return records.stream().anyMatch(DumpedRecord::isChecksum);
    }

    /** Returns a copy in which the records at some offsets are not identified by their checksums. */
    DumpedReplica withoutChecksums(LongPredicate offsets) {
        List<DumpedRecord> unidentified = records.stream()
                .map(record -> record.isChecksum() && offsets.test(record.offset)
                        ? new DumpedRecord(record.offset, "cleaned " + record.offset, record.content, record.recordKey)
                        : record)
                .toList();
        return new DumpedReplica(
                logDirectory,
                partition,
                startOffset,
                endOffset,
                unidentified,
                epochs,
                transactions,
                batches,
                segmentGaps);
    }

    /** Returns the leader epoch of the last batch, or -1 if there is none. */
    long lastEpoch() {
        return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
    }

    Optional<DumpedRecord> recordAt(long offset) {
        int position = Collections.binarySearch(
                records,
                new DumpedRecord(offset, "", Content.PAYLOAD, ""),
                Comparator.comparingLong(DumpedRecord::offset));
        return position < 0 ? Optional.empty() : Optional.of(records.get(position));
    }

    /** Joins the segments of one log, which must be in offset order. */
    static DumpedReplica join(List<DumpedReplica> segments) {
        List<DumpedRecord> records = new ArrayList<>();
        List<Epoch> epochs = new ArrayList<>();
        List<TransactionEntry> transactions = new ArrayList<>();
        SortedMap<Long, Long> gaps = new TreeMap<>();
        DumpedReplica first = segments.get(0);
        long endOffset = first.startOffset;
        for (DumpedReplica segment : segments) {
            if (endOffset < segment.startOffset) {
                gaps.put(endOffset, segment.startOffset);
            }
            endOffset = segment.endOffset;
            records.addAll(segment.records);
            transactions.addAll(segment.transactions);
            segment.epochs.forEach(epoch -> addIfNew(epochs, epoch));
        }
        return new DumpedReplica(
                first.logDirectory,
                first.partition,
                first.startOffset,
                endOffset,
                records,
                epochs,
                transactions,
                segments.stream().flatMap(segment -> segment.batches.stream()).toList(),
                gaps);
    }

    /** Appends the epoch of a batch, unless it continues the last one. */
    public static void addIfNew(List<Epoch> epochs, Epoch epoch) {
        if (epochs.isEmpty() || epochs.get(epochs.size() - 1).epoch() != epoch.epoch()) {
            epochs.add(epoch);
        }
    }
}
