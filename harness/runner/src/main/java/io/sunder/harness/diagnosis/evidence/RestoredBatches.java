package io.sunder.harness.diagnosis.evidence;

import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.ValueIds;
import io.sunder.histories.trace.TracedBatch;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Completes a dump with the batches that compaction or retention has removed or reduced, because the cause of a
 * violation may lie among them. The trace provides their headers, and the history their values.
 */
public final class RestoredBatches {
    private RestoredBatches() {}

    /** Returns the batches in offset order. A traced batch that contradicts the dump belongs to another log. */
    static Collection<DumpedBatch> of(ReplicaDump dump, TracedLog traced, Records records, List<Phase> phases) {
        List<TracedBatch> acknowledged =
                traced.acknowledged().within(dump.epochs(), phases).toList();
        if (traced.batches().isEmpty() && acknowledged.isEmpty()) {
            return dump.batches();
        }
        NavigableMap<Long, DumpedBatch> batches = new TreeMap<>();
        dump.batches().forEach(batch -> batches.put(batch.first(), batch));
        Map<Long, Long> values = valuesByOffset(records);
        for (TracedBatch batch : traced.batches()) {
            Map.Entry<Long, DumpedBatch> before = batches.floorEntry(batch.lastOffset());
            if (isAbsent(batch, batches)) {
                batches.put(batch.baseOffset(), restored(batch, values, Map.of()));
            } else if (before.getKey() == batch.baseOffset()
                    && before.getValue().epoch() == batch.leaderEpoch()) {
                batches.put(
                        batch.baseOffset(),
                        restored(batch, values, before.getValue().values()));
            }
        }
        for (TracedBatch batch : acknowledged) {
            if (batch.lastOffset() < dump.end() && isAbsent(batch, batches)) {
                batches.put(batch.baseOffset(), restored(batch, values, Map.of()));
            }
        }
        return batches.values();
    }

    private static boolean isAbsent(TracedBatch batch, NavigableMap<Long, DumpedBatch> batches) {
        Map.Entry<Long, DumpedBatch> before = batches.floorEntry(batch.lastOffset());
        return before == null || before.getValue().last() < batch.baseOffset();
    }

    /**
     * Returns the record at an offset, even if its transaction did not commit, or {@link Records#NONE}. Of several that
     * no client read, one with {@code acks=all} has survived, or else probably the last to be acknowledged.
     */
    public static int rowAt(Records records, long offset) {
        return records.rowsAt(offset)
                .intStream()
                .boxed()
                .max(Comparator.comparingLong(records::lastRead)
                        .thenComparing(row -> records.acks(row, Acks.LEADER) == Acks.ALL)
                        .thenComparingLong(records::completed))
                .orElseGet(() -> IntStream.range(0, records.size())
                        .filter(row -> records.claimedOffset(row) == offset)
                        .findFirst()
                        .orElse(Records.NONE));
    }

    private static Map<Long, Long> valuesByOffset(Records records) {
        Map<Long, Long> values = new HashMap<>();
        for (int row = 0; row < records.size(); row++) {
            long offset = records.offset(row);
            if (ValueIds.isPlain(records.value(row))) {
                if (offset == Event.UNKNOWN_OFFSET) {
                    values.putIfAbsent(records.claimedOffset(row), records.value(row));
                } else if (rowAt(records, offset) == row) {
                    values.put(offset, records.value(row));
                }
            }
        }
        return values;
    }

    private static DumpedBatch restored(TracedBatch batch, Map<Long, Long> recorded, Map<Long, Long> dumped) {
        String transaction = switch (batch.kind()) {
            case COMMIT, ABORT -> batch.kind() + DumpedBatch.MARKER;
            case TRANSACTIONAL -> DumpedBatch.OPEN;
            case DATA, CONTROL -> "";
        };
        Map<Long, Long> values = new TreeMap<>(dumped);
        for (long offset = batch.baseOffset(); offset <= batch.lastOffset(); offset++) {
            if (recorded.containsKey(offset) && !transaction.endsWith(DumpedBatch.MARKER)) {
                values.putIfAbsent(offset, recorded.get(offset));
            }
        }
        return new DumpedBatch(
                -1,
                batch.baseOffset(),
                batch.lastOffset(),
                batch.leaderEpoch(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.checksum(),
                true,
                transaction,
                values);
    }
}
