package io.sunder.harness.diagnosis.evidence;

import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract.CleanupPolicy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The evidence on a partition that has violations.
 *
 * @param log the longest replica log; empty of batches if the run has no dump
 * @param traced the log before its cleanup; empty if nothing can have been removed from it
 */
public record ViolatedPartition(
        HistoryIndex history, PartitionIndex index, FinalLog log, TracedLog traced, List<ReplicaReport> truncations) {
    private static final ReplicaDump NO_DUMP = new ReplicaDump(0, 0, 0, List.of(), List.of(), List.of());

    static ViolatedPartition of(
            HistoryIndex history, String name, SortedMap<Integer, ReplicaDump> dumps, Supplier<TracedLog> trace) {
        ReplicaDump dump = dumps.values().stream()
                .reduce(
                        NO_DUMP,
                        (longest, next) ->
                                next.end() - next.start() > longest.end() - longest.start() ? next : longest);
        List<ReplicaReport> truncations = history.cluster().replicas().of(name).stream()
                .filter(report -> report.truncatedTo() >= 0)
                .toList();
        PartitionIndex index = history.partition(history.partitionIds().id(name));
        boolean cleaned = dump.start() > 0
                || dump.batches().isEmpty()
                || history.contract(name).cleanupPolicy() == CleanupPolicy.COMPACT;
        TracedLog traced = cleaned ? trace.get() : TracedLog.empty();
        List<Phase> phases = history.cluster().partition(name).phases();
        FinalLog log = new FinalLog(RestoredBatches.of(dump, traced, index.records(), phases), dump.end());
        return new ViolatedPartition(history, index, log, traced, truncations);
    }

    public Records records() {
        return index.records();
    }

    public PartitionTimeline timeline() {
        return history.cluster().partition(index.name());
    }

    /** Returns the value of a record. */
    public String text(int row) {
        return history.values().text(records().value(row));
    }

    /** Returns the batch of a record, if the log has the record's value at its offset. */
    public Optional<DumpedBatch> batchOf(int row) {
        long offset = records().offset(row);
        String value = text(row);
        return log.at(offset)
                .filter(batch -> value.equals(String.valueOf(batch.values().get(offset))));
    }

    /** Returns the first record of a batch, if the history has its send. */
    public OptionalInt rowOf(DumpedBatch batch) {
        int original = Optional.ofNullable(batch.values().get(batch.first()))
                .map(value -> records().rowOf(history.values().of(value.toString(), true)))
                .orElse(Records.NONE);
        return original != Records.NONE && records().sent(original) ? OptionalInt.of(original) : OptionalInt.empty();
    }

    /** Returns the first phase of a leader epoch, if it was observed with a leader. */
    public Optional<Phase> startOf(long epoch) {
        return timeline().phases().stream()
                .filter(phase -> phase.state().epoch() == epoch && phase.state().hasLeader())
                .findFirst();
    }

    /** Returns whether a broker was observed as the leader of an epoch. */
    public boolean led(int broker, long epoch) {
        return startOf(epoch).filter(phase -> phase.state().leader() == broker).isPresent();
    }

    /** Returns the brokers' reports of their truncations between two events. */
    public Stream<ReplicaReport> truncations(long fromEvent, long toEvent) {
        long fromNanos = history.times().earliestNanos(fromEvent);
        long toNanos = history.times().latestNanos(toEvent);
        return truncations.stream().filter(report -> fromNanos <= report.time() && report.time() <= toNanos);
    }

    /** Returns the record of a violation, or else the one at its offset, or {@link Records#NONE}. */
    public int rowOf(Violation violation) {
        return violation.hasRecord() ? violation.row() : records().at(violation.offset());
    }

    public boolean haveOneKey(int row, int other) {
        return index.sendAttributes().recordKey(records().original(row))
                == index.sendAttributes().recordKey(records().original(other));
    }

    /** Returns {@code delete.retention.ms}, in nanoseconds. */
    public long tombstoneNanos() {
        return TimeUnit.MILLISECONDS.toNanos(
                history.contract(index.name()).lifetimes().tombstoneMs());
    }

    /**
     * Returns whether a replica and the last leader differ at the offset of a violation or, if compacted, in its key.
     */
    boolean differsFromLeader(int replica, Violation violation) {
        int row = rowOf(violation);
        boolean byKey = row != Records.NONE && history.contract(index.name()).cleanupPolicy() != CleanupPolicy.DELETE;
        return differsFromLeader(replica, violation.offset())
                || (byKey
                        && IntStream.range(0, records().size())
                                .anyMatch(other -> haveOneKey(row, other)
                                        && differsFromLeader(replica, records().offset(other))));
    }

    private boolean differsFromLeader(int replica, long offset) {
        return timeline().phases().stream()
                .filter(phase -> phase.state().hasLeader())
                .reduce((earlier, later) -> later)
                .flatMap(last -> valueAt(last.state().leader(), offset))
                .flatMap(leaders -> valueAt(replica, offset).filter(own -> !own.equals(leaders)))
                .isPresent();
    }

    /** Returns the value that a replica has at an offset, or that it has none; empty if the replica was not read. */
    private Optional<OptionalLong> valueAt(int replica, long offset) {
        return index.replicas().logs().stream()
                .filter(read -> read.replica() == replica)
                .findFirst()
                .map(read -> {
                    int position = read.atOrBeyond(offset);
                    return position < read.size() && read.offset(position) == offset
                            ? OptionalLong.of(read.value(position))
                            : OptionalLong.empty();
                });
    }
}
