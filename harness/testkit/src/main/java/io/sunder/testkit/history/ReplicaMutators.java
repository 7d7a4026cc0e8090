package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.EventType;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.history.GeneratedEvent.ReplicaView;
import io.sunder.testkit.history.GeneratedEvent.ReplicaView.LeaderEpoch;
import io.sunder.testkit.history.Mutator.Location;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Mutators that make one replica's log of one partition differ from its earlier reads or from the other replicas.
 *
 * @param reads the positions of all reads of the replica
 */
record ReplicaMutators(HistoryEditor edits, List<Integer> reads, String partition) {
    static final List<Mutator> ALL = List.of(
            // Restarted nodes and new leaders may report a lower high watermark.
            onAnyReplica(AnomalyKind.HIGH_WATERMARK_REGRESSION, ReplicaMutators::lowerHighWatermark)
                    .where(shape -> !shape.faults()),
            onAnyReplica(AnomalyKind.COMMITTED_TRUNCATION, log -> log.changeRecord(false)),
            onAnyReplica(AnomalyKind.REPLICA_DIVERGENCE, log -> log.changeRecord(true)),
            onAnyReplica(AnomalyKind.EPOCH_REGRESSION, ReplicaMutators::lowerEpoch),
            onAnyReplica(AnomalyKind.EPOCH_FORK, ReplicaMutators::startEpochElsewhere));

    private static Mutator onAnyReplica(AnomalyKind kind, Function<ReplicaMutators, Optional<Location>> mutation) {
        return violation(kind, edits -> {
            List<GeneratedEvent> events = edits.events();
            int node = ((GeneratedEvent.ReplicaRead)
                            events.get(events.size() - 1 - 2 * edits.random().nextInt(3)))
                    .replica();
            List<Integer> reads = IntStream.range(0, events.size())
                    .filter(i -> events.get(i) instanceof GeneratedEvent.ReplicaRead read
                            && read.type() == EventType.OK
                            && read.replica() == node)
                    .boxed()
                    .toList();
            GeneratedEvent.ReplicaRead last = (GeneratedEvent.ReplicaRead) events.get(reads.getLast());
            ReplicaMutators log = new ReplicaMutators(edits, reads, edits.any(last.partitions()));
            return log.view().records().isEmpty() ? Optional.empty() : mutation.apply(log);
        });
    }

    /** Returns the log in the last read. */
    private ReplicaView view() {
        return view(reads.size() - 1);
    }

    private ReplicaView view(int read) {
        var event = (GeneratedEvent.ReplicaRead) edits.event(reads.get(read));
        return Objects.requireNonNull(event.logs().get(partition));
    }

    /** Changes the log in all reads from the {@code first} one on. */
    private Optional<Location> change(int first, UnaryOperator<ReplicaView> change, long offset, Set<Long> values) {
        for (int read = first; read < reads.size(); read++) {
            GeneratedEvent.ReplicaRead event = (GeneratedEvent.ReplicaRead) edits.event(reads.get(read));
            edits.replace(reads.get(read), event.withLog(partition, change.apply(view(read))));
        }
        return Optional.of(new Location(partition, offset, values));
    }

    private Optional<Location> changeLast(ReplicaView changed, long offset) {
        return change(reads.size() - 1, log -> changed, offset, Set.of());
    }

    /** The high watermark decreases. */
    private Optional<Location> lowerHighWatermark() {
        long known = view(reads.size() - 2).highWatermark() - view().start();
        if (known == 0) {
            return Optional.empty();
        }
        long lower = view().start() + edits.random().nextInt((int) known);
        return changeLast(view().withHighWatermark(lower), lower);
    }

    /** A committed record is missing or replaced, either in all reads or only in the last. */
    private Optional<Location> changeRecord(boolean always) {
        ReplicaView before = view(0);
        List<MicroOp.Polled> committed = before.records().stream()
                .filter(record -> record.offset() < before.highWatermark())
                .toList();
        if (committed.isEmpty()) {
            return Optional.empty();
        }
        MicroOp.Polled chosen = edits.any(committed);
        long other = edits.index().freshValue();
        boolean removed = edits.random().nextBoolean();
        UnaryOperator<ReplicaView> change = log -> log.withRecords(log.records().stream()
                .filter(record -> !removed || record.offset() != chosen.offset())
                .map(record -> record.offset() == chosen.offset() ? new MicroOp.Polled(record.offset(), other) : record)
                .toList());
        Set<Long> values = always ? Set.of(chosen.value(), other) : Set.of(chosen.value());
        return change(always ? 0 : reads.size() - 1, change, chosen.offset(), values);
    }

    /** Adds two leader epochs that no other replica has, the lower one after the higher one. */
    private Optional<Location> lowerEpoch() {
        List<LeaderEpoch> epochs = new ArrayList<>(view().epochs());
        LeaderEpoch newest = epochs.getLast();
        long end = view().end();
        long from = newest.start() + edits.random().nextInt((int) (end - newest.start()));
        long laterStart = from + edits.random().nextInt((int) (end - from));
        epochs.add(new LeaderEpoch(newest.epoch() + 9, from));
        epochs.add(new LeaderEpoch(newest.epoch() + 8, laterStart));
        return changeLast(view().withEpochs(epochs), laterStart);
    }

    /** A leader epoch starts at a different offset than on the other replicas. */
    private Optional<Location> startEpochElsewhere() {
        List<LeaderEpoch> epochs = new ArrayList<>(view().epochs());
        int chosen = edits.random().nextInt(epochs.size());
        long start = epochs.get(chosen).start();
        long next = chosen + 1 < epochs.size() ? epochs.get(chosen + 1).start() : view().end();
        boolean startIsRetained = view().start() == 0 || start > view().start();
        if (!startIsRetained || next - start < 2) {
            return Optional.empty();
        }
        long other = start + 1 + edits.random().nextInt((int) (next - start - 1));
        epochs.set(chosen, new LeaderEpoch(epochs.get(chosen).epoch(), other));
        return changeLast(view().withEpochs(epochs), start);
    }
}
