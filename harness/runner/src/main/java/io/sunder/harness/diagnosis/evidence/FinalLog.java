package io.sunder.harness.diagnosis.evidence;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The batches of one replica at the end of a run. A dump may omit batches, so nothing is concluded across a gap. */
public final class FinalLog {
    private final NavigableMap<Long, DumpedBatch> byFirstOffset = new TreeMap<>();

    /** The exclusive end offset of each range without a gap, by its first offset. */
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    private final Map<Long, NavigableMap<Long, DumpedBatch>> byProducer = new HashMap<>();
    private final Map<String, DumpedBatch> transactionalByValue = new HashMap<>();
    private final long endOffset;

    FinalLog(Collection<DumpedBatch> batches, long endOffset) {
        this.endOffset = endOffset;
        for (DumpedBatch batch : batches) {
            if (batch.intact()) {
                byFirstOffset.put(batch.first(), batch);
                byProducer
                        .computeIfAbsent(batch.producer(), id -> new TreeMap<>())
                        .put(batch.first(), batch);
                if (!batch.transaction().isEmpty()) {
                    batch.values().values().forEach(value -> transactionalByValue.put(value.toString(), batch));
                }
                boolean continues = !ranges.isEmpty() && ranges.lastEntry().getValue() == batch.first();
                ranges.put(continues ? ranges.lastKey() : batch.first(), batch.last() + 1);
            }
        }
    }

    /** Returns the batch that contains an offset. */
    public Optional<DumpedBatch> at(long offset) {
        return Optional.ofNullable(byFirstOffset.floorEntry(offset))
                .map(Map.Entry::getValue)
                .filter(batch -> offset <= batch.last());
    }

    /**
     * Returns the transactional batch with a value. The history may lack the offset of a record that was never visible.
     */
    public Optional<DumpedBatch> withValue(String value) {
        return Optional.ofNullable(transactionalByValue.get(value));
    }

    /** Returns the batches and markers of transactions. */
    public Stream<DumpedBatch> transactional() {
        return byFirstOffset.values().stream()
                .filter(batch -> !batch.transaction().isEmpty());
    }

    /** Returns the earlier batches and markers of a batch's producer, the latest first, as far as there is no gap. */
    public Stream<DumpedBatch> before(DumpedBatch batch) {
        return ofProducer(batch)
                .subMap(range(batch).getKey(), true, batch.first(), false)
                .descendingMap()
                .values()
                .stream();
    }

    /** Returns the later batches and markers of a batch's producer, as far as there is no gap. */
    public Stream<DumpedBatch> after(DumpedBatch batch) {
        return ofProducer(batch).subMap(batch.first(), false, range(batch).getValue(), false).values().stream();
    }

    /** Returns whether every offset from 0 to a batch is present. */
    public boolean isCompleteBefore(DumpedBatch batch) {
        return range(batch).getKey() == 0;
    }

    /** Returns whether every offset from a batch to the end of the log is present. */
    public boolean isCompleteAfter(DumpedBatch batch) {
        return range(batch).getValue() == endOffset;
    }

    private NavigableMap<Long, DumpedBatch> ofProducer(DumpedBatch batch) {
        return Objects.requireNonNull(byProducer.get(batch.producer()));
    }

    private Map.Entry<Long, Long> range(DumpedBatch batch) {
        return ranges.floorEntry(batch.first());
    }
}
