package io.sunder.broker.log;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of a log's idempotent producers, with snapshots on disk. Not thread-safe. */
public final class ProducerStates {

    private static final Logger LOG = LoggerFactory.getLogger(ProducerStates.class);

    private final Path directory;
    private final Behaviour behaviour;
    private final Map<Long, ProducerState> producers = new HashMap<>();

    /** Whether state may have been lost or expired, so that an unknown producer may have written to this log. */
    private boolean stateMayBeLost;

    ProducerStates(Path directory, Behaviour behaviour) {
        this.directory = directory;
        this.behaviour = behaviour;
    }

    Map<Long, ProducerState> all() {
        return Map.copyOf(producers);
    }

    ProducerState stateOf(long producerId) {
        return producers.getOrDefault(producerId, ProducerState.unknown(producerId));
    }

    /** Returns the original batch if the given one is a retry of one of the producer's retained batches. */
    Optional<ProducerBatch> duplicateOf(RecordBatch batch) {
        return batch.hasProducerId() && !behaviour.has(Defect.RP_3039)
                ? stateOf(batch.producerId()).duplicateOf(batch)
                : Optional.empty();
    }

    /**
     * Validates a producer's batch. An unknown producer must start with sequence 0; otherwise its second batch could
     * overtake a rejected first one (KAFKA-15591). If producer state may have been lost, any sequence is accepted
     * (KIP-360). A known producer must continue its sequence, or start a new epoch with sequence 0.
     *
     * @throws InvalidProducerEpochException if the producer has written with a newer epoch
     * @throws OutOfOrderSequenceException if the sequence is not the next one
     */
    void check(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return;
        }
        ProducerState state = stateOf(batch.producerId());
        if (batch.producerEpoch() < state.epoch()) {
            throw new InvalidProducerEpochException("producer " + batch.producerId() + " with epoch "
                    + batch.producerEpoch() + ": the last seen epoch is " + state.epoch());
        }
        boolean inOrder = batch.producerEpoch() == state.epoch()
                ? state.isNext(batch.baseSequence())
                : (state.isUnknown() && stateMayBeLost) || batch.baseSequence() == 0;
        if (!inOrder) {
            throw new OutOfOrderSequenceException("producer " + batch.producerId() + " with epoch "
                    + batch.producerEpoch() + ": sequence " + batch.baseSequence() + " follows " + state.lastSequence()
                    + " of epoch " + state.epoch());
        }
    }

    /** Updates the state with an appended batch. */
    void update(RecordBatch batch) {
        if (batch.hasProducerId()) {
            producers.put(batch.producerId(), stateOf(batch.producerId()).after(batch));
        }
    }

    /** Removes all state, in memory and on disk. */
    void clear() throws IOException {
        stateMayBeLost = true;
        producers.clear();
        deleteSnapshotsAfter(-1);
    }

    void expire(long nowMs, long expirationMs) {
        stateMayBeLost |= producers.values().removeIf(p -> nowMs - p.lastTimestampMs() >= expirationMs);
    }

    /** Removes producers whose last batch is below the log start offset. Used only by the defect KAFKA-7190. */
    void removeBefore(long startOffset) {
        stateMayBeLost |= producers.values().removeIf(p -> p.lastOffset() < startOffset);
    }

    /** Durably writes a snapshot of the state at the log end offset. */
    void snapshot(long endOffset) throws IOException {
        ProducerSnapshot.write(LogFiles.file(directory, endOffset, LogFiles.SNAPSHOT), producers.values());
    }

    /** Rebuilds the state from the newest readable snapshot within the log, then replays the later batches. */
    void restore(Segments segments, long nowMs, long expirationMs) throws IOException {
        long end = segments.end().offset();
        stateMayBeLost |= segments.firstBaseOffset() > 0;
        long from = load(segments.firstBaseOffset(), end, nowMs, expirationMs);
        if (from >= end) {
            return;
        }
        for (Segment segment : segments.from(from)) {
            segment.records().batchesFrom(segment.positionOf(from)).forEach(this::update);
        }
    }

    /** Loads the newest snapshot and returns the offset to replay from. Deletes corrupt snapshots. */
    private long load(long firstOffset, long endOffset, long nowMs, long expirationMs) throws IOException {
        producers.clear();
        NavigableSet<Long> candidates =
                LogFiles.offsets(directory, LogFiles.SNAPSHOT).subSet(firstOffset, true, endOffset, true);
        for (long offset : candidates.descendingSet()) {
            try {
                List<ProducerState> stored = ProducerSnapshot.read(LogFiles.file(directory, offset, LogFiles.SNAPSHOT));
                stored.stream()
                        .filter(p -> nowMs - p.lastTimestampMs() < expirationMs)
                        .forEach(p -> producers.put(p.producerId(), p));
                stateMayBeLost |= producers.size() < stored.size();
                return offset;
            } catch (IOException e) {
                LOG.warn("Removing an unreadable snapshot: {}", e.getMessage());
                delete(offset);
            }
        }
        return firstOffset;
    }

    void deleteSnapshotsAfter(long offset) throws IOException {
        for (long stale : LogFiles.offsets(directory, LogFiles.SNAPSHOT).tailSet(offset, false)) {
            delete(stale);
        }
    }

    void deleteSnapshotsBefore(long offset) throws IOException {
        for (long stale : LogFiles.offsets(directory, LogFiles.SNAPSHOT).headSet(offset, false)) {
            delete(stale);
        }
    }

    private void delete(long offset) throws IOException {
        Files.deleteIfExists(LogFiles.file(directory, offset, LogFiles.SNAPSHOT));
    }

    /**
     * The state of an idempotent producer in one log.
     *
     * @param epoch the producer epoch; -1 if unknown
     * @param batches the most recent batches of this epoch, oldest first
     * @param lastTimestampMs the largest timestamp of the last batch
     */
    public record ProducerState(long producerId, short epoch, List<ProducerBatch> batches, long lastTimestampMs) {

        /**
         * Number of batches retained for deduplication. A connection can have five requests in flight, and after
         * elections a producer has a connection to each former leader. Kafka retains five batches and treats an older
         * retry as a sequence gap, so that the batches are written again (KAFKA-9199). 25 is enough for five replicas.
         * A retry can be even older if a later batch was acknowledged, but the producer then does not rewrite it.
         */
        static final int NUM_BATCHES_TO_RETAIN = 25;

        public ProducerState {
            batches = List.copyOf(batches);
        }

        static ProducerState unknown(long producerId) {
            return new ProducerState(producerId, RecordBatch.NO_PRODUCER_EPOCH, List.of(), RecordBatch.NO_TIMESTAMP);
        }

        boolean isUnknown() {
            return epoch == RecordBatch.NO_PRODUCER_EPOCH;
        }

        public int lastSequence() {
            return batches.isEmpty()
                    ? RecordBatch.NO_SEQUENCE
                    : batches.get(batches.size() - 1).lastSequence();
        }

        long lastOffset() {
            return batches.isEmpty() ? -1 : batches.get(batches.size() - 1).lastOffset();
        }

        /** Returns the retained batch with the same epoch and sequences, if there is one. */
        Optional<ProducerBatch> duplicateOf(RecordBatch batch) {
            if (batch.producerEpoch() != epoch) {
                return Optional.empty();
            }
            return batches.stream()
                    .filter(b -> b.firstSequence() == batch.baseSequence() && b.lastSequence() == batch.lastSequence())
                    .findFirst();
        }

        /** Returns whether a sequence is the next one. Sequences wrap around to 0 after {@code Integer.MAX_VALUE}. */
        boolean isNext(int sequence) {
            int last = lastSequence();
            return sequence == last + 1L || (sequence == 0 && last == Integer.MAX_VALUE);
        }

        /** Returns the state after a batch. A new epoch clears the retained batches. */
        ProducerState after(RecordBatch batch) {
            List<ProducerBatch> next = new ArrayList<>(batch.producerEpoch() == epoch ? batches : List.of());
            next.add(new ProducerBatch(
                    batch.baseSequence(),
                    batch.lastSequence(),
                    batch.lastOffset(),
                    (int) (batch.lastOffset() - batch.baseOffset()),
                    batch.maxTimestamp()));
            if (next.size() > NUM_BATCHES_TO_RETAIN) {
                next.remove(0);
            }
            return new ProducerState(producerId, batch.producerEpoch(), next, batch.maxTimestamp());
        }
    }

    /**
     * The retained metadata of an idempotent producer's batch.
     *
     * @param offsetDelta the last offset minus the first offset
     * @param timestampMs the largest timestamp in the batch
     */
    public record ProducerBatch(
            int firstSequence, int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {

        long firstOffset() {
            return lastOffset - offsetDelta;
        }
    }
}
