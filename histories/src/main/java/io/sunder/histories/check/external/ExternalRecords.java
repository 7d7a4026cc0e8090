package io.sunder.histories.check.external;

import io.sunder.histories.check.index.ExternalLogs;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.EventType;
import io.sunder.histories.trace.TracedBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Indexes the batches of external clients as the sends and the final read of a partition, so that the rules for
 * recorded sends apply to them. A batch is one row, at its last offset: a truncation removes it entirely or not at all.
 *
 * <p>A message lies between two events. Its send is therefore invoked at the last event before its first attempt, and
 * completed at the first event that certainly follows its acknowledgement.
 */
public final class ExternalRecords {
    private static final long READER = 0;

    private final PartitionIndex index;
    private final Records records;
    private final EventTimes times;
    private final PartitionFinalRead read;
    private final Map<ProducedBatch, Integer> rows = new HashMap<>();

    /** Creates an index with the leader epochs of a complete log, whose read began at {@code startEvent}. */
    public ExternalRecords(ExternalLogs.Log log, long startEvent, EventTimes times) {
        this.index = new PartitionIndex(log.last().partition());
        this.records = index.records();
        this.times = times;
        long end = log.last().endOffset();
        this.read =
                new PartitionFinalRead(READER, startEvent, end, startEvent, log.event(), end, true, Optional.empty());
        index.sawEndOffset(end);
        int epoch = -1;
        for (TracedBatch batch : log.batches().values()) {
            if (batch.leaderEpoch() > epoch) {
                epoch = batch.leaderEpoch();
                index.epochStarts().add(new PartitionIndex.EpochStart(READER, log.event(), epoch, batch.baseOffset()));
            }
        }
    }

    /** Adds an acknowledged batch. Batches must be added in the order of their first attempts. */
    public void acknowledged(ProducedBatch batch) {
        int row = records.invoked(
                rows.size(), READER, Math.max(0, batch.firstAttempt().eventsBefore() - 1), false);
        records.setAcks(row, batch.acks());
        records.setIdempotent(row, batch.identity().isIdempotent());
        records.completed(row, EventType.OK, batch.lastOffset(), completedEvent(batch, times, read.responseEvent()));
        rows.put(batch, row);
    }

    /** Records that the final read found a batch with this last offset. */
    public void found(ProducedBatch batch, long lastOffset) {
        records.read(lastOffset, records.value(row(batch)), read.responseEvent(), row(batch));
    }

    /**
     * Returns the first event that certainly follows the acknowledgement of a batch, but at most {@code lastEvent}. In
     * containers, the count of events in the trace lags, and the time gives the bound.
     */
    public static long completedEvent(ProducedBatch batch, EventTimes times, long lastEvent) {
        long low = Math.min(batch.acknowledgement().eventsBefore(), lastEvent);
        long high = lastEvent;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (times.earliestNanos(middle) >= batch.acknowledgement().timeNanos()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the row of a batch that was added. */
    public int row(ProducedBatch batch) {
        return Objects.requireNonNull(rows.get(batch));
    }

    public PartitionIndex index() {
        return index;
    }

    public PartitionFinalRead finalRead() {
        return read;
    }
}
