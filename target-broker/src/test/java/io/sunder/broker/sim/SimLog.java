package io.sunder.broker.sim;

import io.sunder.broker.replica.LeaderEpochs;
import io.sunder.broker.replica.ReplicaLog;
import io.sunder.broker.replica.ReplicaLog.Appended;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import io.sunder.broker.replica.ReplicaLog.LogSlice.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;

/** An in-memory log of integers that survives a restart, either completely or up to the last flush. */
final class SimLog implements ReplicaLog {
    /** A batch on the network or in a log. A producer's batch has no offset or epoch yet. */
    record Batch(long baseOffset, int epoch, List<Integer> values, OptionalInt idempotentProducer) {
        long nextOffset() {
            return baseOffset + values.size();
        }
    }

    record Batches(List<Batch> list) implements LogSlice {
        static Batches produced(List<Integer> values) {
            return produced(values, OptionalInt.empty());
        }

        /** The values of an idempotent producer must increase, because they also serve as its sequence numbers. */
        static Batches produced(List<Integer> values, OptionalInt idempotentProducer) {
            return new Batches(List.of(new Batch(-1, -1, values, idempotentProducer)));
        }

        static List<Batch> in(LogSlice slice) {
            return slice instanceof Batches batches ? batches.list() : List.of();
        }

        @Override
        public int sizeInBytes() {
            return list.stream().mapToInt(b -> bytes(b)).sum();
        }

        @Override
        public List<Span> spans() {
            return list.stream()
                    .map(b -> new Span(b.baseOffset(), b.nextOffset() - 1, b.epoch()))
                    .toList();
        }
    }

    /** A segment is rolled at every second offset. */
    private static final int SEGMENT_RECORDS = 2;

    private final LeaderEpochs epochs = new LeaderEpochs();
    private final List<Batch> batches = new ArrayList<>();
    private final List<Integer> values = new ArrayList<>();
    private final List<Integer> recordEpochs = new ArrayList<>();
    private long start;
    private long flushed;
    private int truncations;

    private static int bytes(Batch batch) {
        return 10 + 10 * batch.values().size();
    }

    @Override
    public long startOffset() {
        return start;
    }

    @Override
    public long endOffset() {
        return start + values.size();
    }

    @Override
    public long activeSegmentStart() {
        return Math.max(start, endOffset() - endOffset() % SEGMENT_RECORDS);
    }

    /** Returns the record at an offset, which must exist. */
    int value(long offset) {
        return values.get((int) (offset - start));
    }

    int epochAt(long offset) {
        return recordEpochs.get((int) (offset - start));
    }

    /** Returns a counter that increases whenever records are removed. */
    int truncations() {
        return truncations;
    }

    void flush() {
        flushed = endOffset();
    }

    /** Discards unflushed records, as a power loss does. */
    void loseUnflushed() {
        truncateTo(flushed);
    }

    @Override
    public Appended appendAsLeader(LogSlice batch, int leaderEpoch) {
        Batch produced = ((Batches) batch).list().get(0);
        Optional<Batch> last = lastBatchOf(produced.idempotentProducer());
        if (last.isPresent() && last.get().values().equals(produced.values())) {
            return new Appended(last.get().baseOffset(), last.get().nextOffset() - 1, -1, true);
        }
        if (last.isPresent() && last.get().values().get(0) > produced.values().get(0)) {
            throw new OutOfOrderSequenceException("a later batch of the producer is in the log");
        }
        long base = endOffset();
        add(new Batch(base, leaderEpoch, produced.values(), produced.idempotentProducer()));
        return new Appended(base, endOffset() - 1, -1, false);
    }

    private Optional<Batch> lastBatchOf(OptionalInt producer) {
        for (int i = batches.size() - 1; i >= 0 && producer.isPresent(); i--) {
            if (batches.get(i).idempotentProducer().equals(producer)) {
                return Optional.of(batches.get(i));
            }
        }
        return Optional.empty();
    }

    @Override
    public void appendAsFollower(LogSlice fetched) {
        ((Batches) fetched).list().forEach(this::add);
    }

    private void add(Batch batch) {
        epochs.assign(batch.epoch(), batch.baseOffset());
        batches.add(batch);
        values.addAll(batch.values());
        batch.values().forEach(v -> recordEpochs.add(batch.epoch()));
    }

    @Override
    public LogSlice read(long fromOffset, int maxBytes, long upperBound, boolean atLeastOneBatch) {
        List<Batch> found = new ArrayList<>();
        int size = 0;
        for (int i = firstAt(fromOffset); i < batches.size(); i++) {
            Batch batch = batches.get(i);
            boolean fits = size + bytes(batch) <= maxBytes || (found.isEmpty() && atLeastOneBatch);
            if (batch.nextOffset() > upperBound || !fits) {
                break;
            }
            found.add(batch);
            size += bytes(batch);
        }
        return found.isEmpty() ? LogSlice.EMPTY : new Batches(found);
    }

    private int firstAt(long offset) {
        int i = batches.size();
        while (i > 0 && batches.get(i - 1).nextOffset() > offset) {
            i--;
        }
        return i;
    }

    @Override
    public void truncateTo(long offset) {
        while (!batches.isEmpty() && batches.get(batches.size() - 1).nextOffset() > offset) {
            Batch last = batches.remove(batches.size() - 1);
            for (int i = 0; i < last.values().size(); i++) {
                values.remove(/* index */ values.size() - 1);
                recordEpochs.remove(/* index */ recordEpochs.size() - 1);
            }
            truncations++;
        }
        epochs.truncateFromEnd(endOffset());
        flushed = Math.min(flushed, endOffset());
    }

    @Override
    public void truncateFullyAndStartAt(long offset) {
        batches.clear();
        values.clear();
        recordEpochs.clear();
        epochs.clear();
        truncations++;
        start = offset;
        flushed = offset;
    }

    @Override
    public void advanceStartOffset(long offset, long highWatermark) {
        // Nothing is ever deleted in the simulation.
    }

    @Override
    public void assignEpoch(int epoch, long startOffset) {
        epochs.assign(epoch, startOffset);
    }

    @Override
    public LeaderEpochs epochs() {
        return epochs;
    }
}
