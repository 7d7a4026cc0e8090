package io.sunder.histories.check.replica;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.ReplicaIndex.EpochDrop;
import io.sunder.histories.check.index.ReplicaIndex.HighWatermarkDrop;
import io.sunder.histories.check.index.ReplicaIndex.LostRecords;
import io.sunder.histories.check.index.ReplicaOffsets;
import io.sunder.histories.check.rule.Cleanup;
import io.sunder.histories.check.rule.Excuse.InjectedFault;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.ReplicaLosses;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EpochFork;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Detects regressions between consecutive reads of a replica: in its high watermark, its committed records and its
 * epochs.
 */
public final class ReplicaRegressions {
    private ReplicaRegressions() {}

    /**
     * Detects {@code high-watermark-regression}. A restarted node starts from its last checkpoint, so that is not a
     * finding. A follower adopts its leader's high watermark, and a new leader's may lag briefly, so a regression after
     * a leader change is only a note.
     */
    public static void highWatermarks(PartitionCheck partition, Report report) {
        for (HighWatermarkDrop drop : partition.index().replicas().highWatermarkDrops()) {
            boolean restarted = partition
                            .evidence()
                            .nodes()
                            .mayHaveRestarted(drop.replica(), drop.previousRequestEvent(), drop.event())
                    || partition.timeline().mayHaveLostLog(drop.replica(), drop.previousRequestEvent(), drop.event());
            if (!restarted) {
                reportDrop(partition, report, drop);
            }
        }
    }

    private static void reportDrop(PartitionCheck partition, Report report, HighWatermarkDrop drop) {
        ReplicaLosses losses = partition.replicaLosses();
        Ruling truncated = losses.ofOutdatedReplica(
                drop.replica(), drop.previous() - 1, drop.previousRequestEvent(), drop.event());
        Ruling lag = losses.ofLaggingHighWatermark(drop.replica(), drop.previous(), drop.previousEvent(), drop.event());
        Judgement ruling =
                !truncated.isPermitted() && lag.isPermitted() ? new Note(lag.clause()) : truncated.or(lag::asNormal);
        Supplier<String> text =
                () -> "replica " + drop.replica() + " of " + partition.name() + " reported high watermark "
                        + drop.previous() + " (" + partition.at(drop.previousEvent()) + ") and then "
                        + drop.highWatermark() + " (" + partition.at(drop.event()) + ") without having been restarted";
        report.add(partition
                .anomaly(
                        AnomalyKind.HIGH_WATERMARK_REGRESSION,
                        ruling,
                        drop.highWatermark(),
                        Records.NONE,
                        text,
                        drop.previousEvent(),
                        drop.event())
                .upTo(drop.previous() - 1));
    }

    /**
     * Detects {@code committed-truncation}: a replica lost or changed records that were below its high watermark. There
     * is one finding per replica and read. Compaction removes records but never changes them. A node with a disk fault
     * lacks its data until it has replicated it again.
     */
    public static void truncations(PartitionCheck partition, Report report) {
        for (LostRecords truncation : partition.index().replicas().lostRecords()) {
            int first = firstUncompacted(partition, truncation);
            if (first < truncation.count()) {
                report.add(truncated(ruling(partition, truncation), partition, truncation, first));
            }
        }
        for (ObservedLog log : partition.index().replicas().logs()) {
            List<ReplicaOffsets> reads = partition.index().replicas().readsAfter(log.replica(), EventIndex.NONE);
            IntStream.range(0, reads.size())
                    .filter(i -> reads.get(i).isEmptiedAfter(i == 0 ? Optional.empty() : Optional.of(reads.get(i - 1))))
                    .mapToObj(reads::get)
                    .flatMap(read -> emptiedTooEarly(partition, log.replica(), read).stream())
                    .max(Comparator.comparing(anomaly -> anomaly.ruling().anomalyClass()))
                    .ifPresent(report::add);
        }
    }

    /** Each replica deletes by itself, so it must have been entitled to the last record below its log start offset. */
    private static Optional<Anomaly> emptiedTooEarly(PartitionCheck partition, int replica, ReplicaOffsets read) {
        Records records = partition.records();
        return records.rowsBelow(read.start())
                .intStream()
                .mapToObj(records::offset)
                .findFirst()
                .flatMap(last -> partition.deletedTooEarly(last, read.start(), replica, read))
                .map(lacked -> partition.anomaly(
                        AnomalyKind.COMMITTED_TRUNCATION,
                        lacked.ruling(),
                        records.offset(lacked.row()),
                        lacked.row(),
                        () -> "replica " + replica + " of " + partition.name()
                                + " had deleted its whole log, up to offset " + read.start() + " ("
                                + partition.at(read.event()) + "), although nothing entitled it to remove value "
                                + partition.value(lacked.row()),
                        partition.evidence().committedEvent(lacked.row()),
                        read.event()));
    }

    /**
     * Returns the position of the first missing record that compaction cannot have removed, or else of the first for
     * which that is undecided, or their count if there is none.
     */
    private static int firstUncompacted(PartitionCheck partition, LostRecords truncation) {
        int undecided = truncation.offsets().size();
        for (int position = 0; position < truncation.count(); position++) {
            switch (compaction(partition, truncation, position).answer()) {
                case FORBIDDEN -> {
                    return position;
                }
                case UNDECIDED -> undecided = Math.min(undecided, position);
                case PERMITTED -> {}
            }
        }
        return undecided;
    }

    private static Ruling compaction(PartitionCheck partition, LostRecords lost, int position) {
        if (partition.contract().cleanupPolicy() != CleanupPolicy.COMPACT || position == lost.firstReplaced()) {
            return Ruling.FORBIDDEN;
        }
        int row = partition.records().at(lost.offsets().getLong(position));
        return row != Records.NONE
                        && partition.records().value(row) == lost.values().getLong(position)
                ? partition.compaction(row, lost.replica(), lost.observedAt(), lost.event())
                : Cleanup.OF_UNKNOWN_RECORD;
    }

    /**
     * Rules on the first record that compaction does not explain. A truncation that removed it also removed the others.
     */
    static Ruling ruling(PartitionCheck partition, LostRecords lost) {
        int first = firstUncompacted(partition, lost);
        if (first == lost.count()) {
            return compaction(partition, lost, 0);
        }
        long offset = lost.offsets().getLong(first);
        OptionalInt row = partition
                .records()
                .rowsAt(offset)
                .intStream()
                .filter(candidate ->
                        partition.records().value(candidate) == lost.values().getLong(first))
                .findFirst();
        Ruling truncated = row.isPresent()
                ? partition.replicaLosses().ofReplicaRecord(row.getAsInt(), lost.observedAt(), lost.event())
                : partition.losses().ofOffset(offset, lost.observedAt(), lost.event());
        return truncated
                .or(() -> compaction(partition, lost, first))
                .or(() -> partition
                        .evidence()
                        .nodes()
                        .diskFault(lost.replica(), lost.observedAt(), lost.event())
                        .filter(fault -> !lost.replaced())
                        .map(fault -> Ruling.permitted(
                                        new InjectedFault(
                                                fault,
                                                "fault " + fault.id()
                                                        + " destroyed it on this replica's disk, and the other replicas have it"))
                                .asNormal())
                        .orElse(Ruling.FORBIDDEN));
    }

    private static Anomaly truncated(Ruling ruling, PartitionCheck partition, LostRecords truncation, int first) {
        long others = truncation.count() - 1 - first;
        long offset = truncation.offsets().getLong(first);
        long value = truncation.values().getLong(first);
        String text =
                "replica " + truncation.replica() + " of " + partition.name() + " had value " + partition.text(value)
                        + " at offset " + offset + (others == 0 ? "" : " and " + others + " more") + " ("
                        + partition.at(truncation.observedAt()) + "), below its reported high watermark "
                        + truncation.committed()
                        + ", and later had " + (truncation.replaced() ? "a different value" : "nothing") + " there ("
                        + partition.at(truncation.event()) + ")";
        return partition
                .anomaly(
                        AnomalyKind.COMMITTED_TRUNCATION,
                        ruling,
                        offset,
                        Records.NONE,
                        () -> text,
                        truncation.observedAt(),
                        truncation.event())
                .withValue(Optional.of(partition.valueWithId(value)))
                .upTo(truncation.offsets().getLong(truncation.offsets().size() - 1));
    }

    /**
     * Detects {@code epoch-regression}, where the leader epochs in a replica's log decrease, and {@code epoch-fork},
     * where the observer saw two leaders in one epoch. The controller assigns epochs, so no contract allows either.
     */
    public static void epochs(PartitionCheck partition, Report report) {
        for (EpochDrop drop : partition.index().replicas().epochDrops()) {
            report.add(partition.anomaly(
                    AnomalyKind.EPOCH_REGRESSION,
                    Ruling.FORBIDDEN,
                    drop.start(),
                    Records.NONE,
                    () -> "in the log of replica " + drop.replica() + " of " + partition.name() + ", leader epoch "
                            + drop.epoch() + " from offset " + drop.start() + " follows epoch "
                            + drop.previousEpoch() + " from offset " + drop.previousStart() + " ("
                            + partition.at(drop.event()) + ")",
                    drop.event()));
        }
        for (EpochFork fork : partition.timeline().forks()) {
            report.add(partition.anomaly(
                    AnomalyKind.EPOCH_FORK,
                    Ruling.FORBIDDEN,
                    Event.UNKNOWN_OFFSET,
                    Records.NONE,
                    () -> "epoch " + fork.epoch() + " of " + partition.name() + " was led by " + fork.leader() + " ("
                            + partition.at(fork.event()) + ") and by " + fork.otherLeader() + " ("
                            + partition.at(fork.otherEvent()) + ")",
                    fork.event(),
                    fork.otherEvent()));
        }
    }
}
