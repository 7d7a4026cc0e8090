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
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The idempotent producers of one log with their transactions, and their snapshots on disk. Not safe for use by several threads at once.
 */
public final class ProducerStates {

    private static final Logger LOG = LoggerFactory.getLogger(ProducerStates.class);

    private final Path directory;
    private final Behaviour behaviour;
    private final TransactionIndex transactions;
    private final Map<Long, ProducerState> producers = new HashMap<>();

    /** Whether a producer may have written here and be unknown all the same. */
    private boolean hasForgotten;

    ProducerStates(Path directory, Behaviour behaviour) {
        this.directory = directory;
        this.behaviour = behaviour;
        this.transactions = new TransactionIndex(directory);
    }

    TransactionIndex transactions() {
        return transactions;
    }

    Map<Long, ProducerState> all() {
        return Map.copyOf(producers);
    }

    private ProducerState stateOf(RecordBatch batch) {
        return stateOf(batch.producerId());
    }

    ProducerState stateOf(long producerId) {
        return producers.getOrDefault(producerId, ProducerState.unknown(producerId));
    }

    /** The batch as stored before, if it is one of the last of its producer. */
    Optional<ProducerBatch> duplicateOf(RecordBatch batch) {
        return batch.hasProducerId() && !behaviour.has(Defect.RP_3039)
                ? stateOf(batch).duplicateOf(batch)
                : Optional.empty();
    }

    /**
     * Checks a producer's batch. A producer that the log does not know must begin with sequence 0: else its
     * second batch could overtake a first one that was refused (KAFKA-15591). Where producers were forgotten, any will do (KIP-360).
     * A known one must go on where it stopped, or begin a new epoch with sequence 0.
     *
     * @throws InvalidProducerEpochException if a newer epoch of the producer has written
     * @throws OutOfOrderSequenceException if the sequence is not the next one; a coordinator's batches have none
     * @throws TransactionCoordinatorFencedException if it is a marker, and a later coordinator has written one
     * @throws InvalidTxnStateException if it is not transactional, and its producer has a transaction open
     */
    void check(RecordBatch batch, boolean ofCoordinator) {
        if (!batch.hasProducerId()) {
            return;
        }
        ProducerState state = stateOf(batch);
        if (batch.producerEpoch() < state.epoch()) {
            throw new InvalidProducerEpochException("producer " + batch.producerId() + " with epoch "
                    + batch.producerEpoch() + ": the last seen epoch is " + state.epoch());
        }
        if (batch.isControlBatch() && marker(batch).coordinatorEpoch() < state.coordinatorEpoch()) {
            throw new TransactionCoordinatorFencedException(
                    "the coordinator of epoch " + state.coordinatorEpoch() + " has taken over");
        }
        if (state.inTransaction() && !batch.isTransactional()) {
            throw new InvalidTxnStateException("producer " + batch.producerId() + " has a transaction open");
        }
        boolean inOrder = batch.producerEpoch() == state.epoch()
                ? state.isNext(batch.baseSequence())
                : (state.isUnknown() && hasForgotten) || batch.baseSequence() == 0;
        if (!inOrder && !ofCoordinator) {
            throw new OutOfOrderSequenceException("producer " + batch.producerId() + " with epoch "
                    + batch.producerEpoch() + ": sequence " + batch.baseSequence() + " follows " + state.lastSequence()
                    + " of epoch " + state.epoch());
        }
    }

    /** Takes an appended batch into account. */
    void update(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return;
        }
        ProducerState before = stateOf(batch);
        ProducerState after = before.after(batch);
        producers.put(batch.producerId(), after);
        if (after.inTransaction()) {
            transactions.began(after.transactionStart());
        } else if (before.inTransaction()) {
            transactions.ended(
                    batch.producerId(),
                    before.transactionStart(),
                    batch.baseOffset(),
                    marker(batch).controlType() == ControlRecordType.COMMIT);
        }
    }

    private static EndTransactionMarker marker(RecordBatch batch) {
        return EndTransactionMarker.deserialize(batch.iterator().next());
    }

    /** Forgets all, in memory and on disk. */
    void clear() throws IOException {
        hasForgotten = true;
        producers.clear();
        deleteSnapshotsAfter(-1);
        transactions.load(0);
    }

    void expire(long nowMs, long expirationMs) {
        hasForgotten |=
                producers.values().removeIf(p -> !p.inTransaction() && nowMs - p.lastTimestampMs() >= expirationMs);
    }

    /** Only the defect KAFKA-7190 does this. */
    void forgetBefore(long startOffset) {
        hasForgotten |= producers.values().removeIf(p -> !p.inTransaction() && p.lastOffset() < startOffset);
    }

    /** Writes the state up to the log end, durable when the call returns. */
    void snapshot(Segments.End end) throws IOException {
        transactions.write(end.segment().baseOffset());
        ProducerSnapshot.write(LogFiles.file(directory, end.offset(), LogFiles.SNAPSHOT), producers.values());
    }

    /** Begins again with the newest readable snapshot that fits the log, and replays the batches behind it. */
    void restore(Segments segments, long nowMs, long expirationMs) throws IOException {
        long end = segments.end().offset();
        hasForgotten |= segments.firstBaseOffset() > 0;
        long from = load(segments.firstBaseOffset(), end, nowMs, expirationMs);
        transactions.load(from);
        producers.values().stream()
                .filter(ProducerState::inTransaction)
                .forEach(p -> transactions.began(p.transactionStart()));
        if (from >= end) {
            return;
        }
        for (Segment segment : segments.from(from)) {
            segment.records().batchesFrom(segment.positionOf(from)).forEach(this::update);
        }
    }

    /** Returns the offset from which on the log must be replayed; corrupt snapshots are removed. */
    private long load(long firstOffset, long endOffset, long nowMs, long expirationMs) throws IOException {
        producers.clear();
        NavigableSet<Long> fitting =
                LogFiles.offsets(directory, LogFiles.SNAPSHOT).subSet(firstOffset, true, endOffset, true);
        for (long offset : fitting.descendingSet()) {
            Optional<List<ProducerState>> read = read(LogFiles.file(directory, offset, LogFiles.SNAPSHOT));
            if (read.isPresent()) {
                read.get().stream()
                        .filter(p -> p.inTransaction() || nowMs - p.lastTimestampMs() < expirationMs)
                        .forEach(p -> producers.put(p.producerId(), p));
                hasForgotten |= producers.size() < read.get().size();
                return offset;
            }
            delete(offset);
        }
        return firstOffset;
    }

    private static Optional<List<ProducerState>> read(Path path) {
        try {
            return Optional.of(ProducerSnapshot.read(path));
        } catch (IOException e) {
            LOG.warn("Removing an unreadable snapshot: {}", e.getMessage());
            return Optional.empty();
        }
    }

    void deleteSnapshotsAfter(long offset) throws IOException {
        for (long stale : LogFiles.offsets(directory, LogFiles.SNAPSHOT).tailSet(offset, false)) {
            delete(stale);
        }
    }

    void deleteSnapshotsBefore(long offset) throws IOException {
        transactions.deleteBefore(offset);
        for (long stale : LogFiles.offsets(directory, LogFiles.SNAPSHOT).headSet(offset, false)) {
            delete(stale);
        }
    }

    private void delete(long offset) throws IOException {
        Files.deleteIfExists(LogFiles.file(directory, offset, LogFiles.SNAPSHOT));
    }

    /**
     * An idempotent producer as a log knows it: its epoch and its last batches, oldest first.
     *
     * @param producerId the producer's id
     * @param epoch the producer's epoch, -1 if the log knows none
     * @param batches the last batches of this epoch
     * @param coordinatorEpoch the epoch of the last transaction marker's coordinator, -1 without one
     * @param lastTimestampMs largest timestamp of its last batch
     * @param transactionStart first offset of the transaction that it has open, -1 without one
     * @param lastMarker offset of its last marker, -1 if none was seen since the last snapshot was read
     */
    public record ProducerState(
            long producerId,
            short epoch,
            List<ProducerBatch> batches,
            int coordinatorEpoch,
            long lastTimestampMs,
            long transactionStart,
            long lastMarker) {

        /**
         * Five requests may be in flight on a connection, and after elections a producer has one to each former leader. Kafka remembers
         * five batches; it takes an older retry for a gap, and all are written again (KAFKA-9199). These are enough for five replicas.
         * A retry can be older still if a later batch was acknowledged, but then the producer writes nothing anew.
         */
        static final int REMEMBERED_BATCHES = 25;

        public ProducerState {
            batches = List.copyOf(batches);
        }

        static ProducerState unknown(long producerId) {
            return new ProducerState(
                    producerId, RecordBatch.NO_PRODUCER_EPOCH, List.of(), -1, RecordBatch.NO_TIMESTAMP, -1, -1);
        }

        public boolean inTransaction() {
            return transactionStart >= 0;
        }

        public boolean isUnknown() {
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

        /** The same batch, if it was stored before. */
        Optional<ProducerBatch> duplicateOf(RecordBatch batch) {
            if (batch.producerEpoch() != epoch) {
                return Optional.empty();
            }
            return batches.stream()
                    .filter(b -> b.firstSequence() == batch.baseSequence() && b.lastSequence() == batch.lastSequence())
                    .findFirst();
        }

        /** Whether the sequence is the next one; sequences begin again at 0 behind the largest int. */
        boolean isNext(int sequence) {
            int last = lastSequence();
            return sequence == last + 1L || (sequence == 0 && last == Integer.MAX_VALUE);
        }

        /** The state behind a batch. A new epoch forgets the batches of the old one; control batches have no sequence. */
        ProducerState after(RecordBatch batch) {
            List<ProducerBatch> next = new ArrayList<>(batch.producerEpoch() == epoch ? batches : List.of());
            if (batch.isControlBatch()) {
                return new ProducerState(
                        producerId,
                        batch.producerEpoch(),
                        next,
                        marker(batch).coordinatorEpoch(),
                        batch.maxTimestamp(),
                        -1,
                        batch.baseOffset());
            }
            next.add(new ProducerBatch(
                    batch.baseSequence(),
                    batch.lastSequence(),
                    batch.lastOffset(),
                    (int) (batch.lastOffset() - batch.baseOffset()),
                    batch.maxTimestamp()));
            if (next.size() > REMEMBERED_BATCHES) {
                next.remove(0);
            }
            long start = batch.isTransactional() && !inTransaction() ? batch.baseOffset() : transactionStart;
            return new ProducerState(
                    producerId, batch.producerEpoch(), next, coordinatorEpoch, batch.maxTimestamp(), start, lastMarker);
        }
    }

    /**
     * What the log remembers of one batch of an idempotent producer.
     *
     * @param firstSequence sequence of its first record
     * @param lastSequence sequence of its last record
     * @param lastOffset offset of its last record
     * @param offsetDelta last offset minus first offset
     * @param timestampMs largest timestamp in it
     */
    public record ProducerBatch(
            int firstSequence, int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {

        long firstOffset() {
            return lastOffset - offsetDelta;
        }
    }
}
