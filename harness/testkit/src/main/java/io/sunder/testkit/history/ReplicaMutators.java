package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.EventType;
import io.sunder.testkit.history.Mutator.Place;
import io.sunder.testkit.history.Row.ReplicaView;
import io.sunder.testkit.history.Row.ReplicaView.LeaderEpoch;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Mutators of what one replica's log of one key shows: something else than it had shown before, or than the others show.
 *
 * @param reads positions of all reads of it
 */
record ReplicaMutators(Edits edits, List<Integer> reads, String key) {
    static final List<Mutator> ALL = List.of(
            // Nodes that were started again, and new leaders, may show a smaller high watermark.
            onAnyReplica(AnomalyKind.HIGH_WATERMARK_REGRESSION, ReplicaMutators::lowerHighWatermark)
                    .where(shape -> !shape.faults()),
            onAnyReplica(AnomalyKind.COMMITTED_TRUNCATION, log -> log.changeRecord(false)),
            onAnyReplica(AnomalyKind.REPLICA_DIVERGENCE, log -> log.changeRecord(true)),
            onAnyReplica(AnomalyKind.EPOCH_REGRESSION, ReplicaMutators::lowerEpoch),
            onAnyReplica(AnomalyKind.EPOCH_FORK, ReplicaMutators::startEpochElsewhere));

    private static Mutator onAnyReplica(AnomalyKind kind, Function<ReplicaMutators, Optional<Place>> damage) {
        return violation(kind, edits -> {
            List<Row> rows = edits.rows();
            int node = ((Row.ReplicaRead)
                            rows.get(rows.size() - 1 - 2 * edits.random().nextInt(3)))
                    .replica();
            List<Integer> reads = IntStream.range(0, rows.size())
                    .filter(i -> rows.get(i) instanceof Row.ReplicaRead read
                            && read.type() == EventType.OK
                            && read.replica() == node)
                    .boxed()
                    .toList();
            Row.ReplicaRead last = (Row.ReplicaRead) rows.get(reads.get(reads.size() - 1));
            ReplicaMutators log = new ReplicaMutators(edits, reads, edits.any(last.keys()));
            return log.shown().records().isEmpty() ? Optional.empty() : damage.apply(log);
        });
    }

    /** The log as the last read shows it. */
    private ReplicaView shown() {
        return shown(reads.size() - 1);
    }

    private ReplicaView shown(int read) {
        return ((Row.ReplicaRead) edits.row(reads.get(read))).logs().get(key);
    }

    /** Changes what reads show, from one of them on. */
    private Optional<Place> change(int first, UnaryOperator<ReplicaView> change, long offset, Set<Long> values) {
        for (int read = first; read < reads.size(); read++) {
            Row.ReplicaRead row = (Row.ReplicaRead) edits.row(reads.get(read));
            edits.replace(reads.get(read), row.showing(key, change.apply(shown(read))));
        }
        return Optional.of(new Place(key, offset, values));
    }

    private Optional<Place> changeLast(ReplicaView changed, long offset) {
        return change(reads.size() - 1, log -> changed, offset, Set.of());
    }

    /** Its high watermark goes back. */
    private Optional<Place> lowerHighWatermark() {
        long known = shown(reads.size() - 2).highWatermark() - shown().start();
        if (known == 0) {
            return Optional.empty();
        }
        long lower = shown().start() + edits.random().nextInt((int) known);
        return changeLast(shown().withHighWatermark(lower), lower);
    }

    /** A committed record is gone or another: always, or only in the last read. */
    private Optional<Place> changeRecord(boolean always) {
        ReplicaView before = shown(0);
        List<MicroOp.Polled> committed = before.records().stream()
                .filter(record -> record.offset() < before.highWatermark())
                .toList();
        if (committed.isEmpty()) {
            return Optional.empty();
        }
        MicroOp.Polled chosen = edits.any(committed);
        long other = edits.found().freshValue();
        boolean gone = edits.random().nextBoolean();
        UnaryOperator<ReplicaView> change = log -> log.withRecords(log.records().stream()
                .filter(record -> !gone || record.offset() != chosen.offset())
                .map(record -> record.offset() == chosen.offset() ? new MicroOp.Polled(record.offset(), other) : record)
                .toList());
        Set<Long> values = always ? Set.of(chosen.value(), other) : Set.of(chosen.value());
        return change(always ? 0 : reads.size() - 1, change, chosen.offset(), values);
    }

    /** Two epochs that nobody else knows, the smaller one behind the larger. */
    private Optional<Place> lowerEpoch() {
        List<LeaderEpoch> epochs = new ArrayList<>(shown().epochs());
        LeaderEpoch newest = epochs.get(epochs.size() - 1);
        long end = shown().end();
        long from = newest.start() + edits.random().nextInt((int) (end - newest.start()));
        long behind = from + edits.random().nextInt((int) (end - from));
        epochs.add(new LeaderEpoch(newest.epoch() + 9, from));
        epochs.add(new LeaderEpoch(newest.epoch() + 8, behind));
        return changeLast(shown().withEpochs(epochs), behind);
    }

    /** An epoch starts at another offset than on the other replicas. */
    private Optional<Place> startEpochElsewhere() {
        List<LeaderEpoch> epochs = new ArrayList<>(shown().epochs());
        int chosen = edits.random().nextInt(epochs.size());
        long start = epochs.get(chosen).start();
        long next = chosen + 1 < epochs.size() ? epochs.get(chosen + 1).start() : shown().end();
        boolean whole = shown().start() == 0 || start > shown().start();
        if (!whole || next - start < 2) {
            return Optional.empty();
        }
        long other = start + 1 + edits.random().nextInt((int) (next - start - 1));
        epochs.set(chosen, new LeaderEpoch(epochs.get(chosen).epoch(), other));
        return changeLast(shown().withEpochs(epochs), start);
    }
}
