package io.sunder.histories.check;

import io.sunder.histories.check.ObservedLeaders.EpochFork;
import io.sunder.histories.check.ReplicaIndex.EpochDrop;
import io.sunder.histories.check.ReplicaIndex.HighWatermarkDrop;
import io.sunder.histories.check.ReplicaIndex.Truncation;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Detects regressions between consecutive reads of a replica: in its high watermark, its committed records and its
 * epochs.
 */
final class ReplicaRegressions {
    private ReplicaRegressions() {}

    /**
     * Detects {@code high-watermark-regression}. A restarted node starts from its last checkpoint, so that is not a
     * finding. A follower adopts its leader's high watermark, and a new leader's may lag briefly, so a regression near
     * a leader change is only a note.
     */
    static PartitionFindings highWatermarks(PartitionCheck partition) {
        PartitionFindings found = new PartitionFindings(partition);
        for (HighWatermarkDrop drop : partition.index().replicas().highWatermarkDrops()) {
            if (!partition.cluster().restarted(partition.name(), drop.replica(), drop.previousEvent(), drop.event())) {
                reportDrop(found, drop);
            }
        }
        return found;
    }

    private static void reportDrop(PartitionFindings found, HighWatermarkDrop drop) {
        PartitionCheck partition = found.partition();
        Optional<String> clause = partition
                .allowances()
                .positionRegression(drop.previous(), drop.previousEvent(), drop.highWatermark(), drop.event());
        Optional<String> lag = partition
                .cluster()
                .leaderChange(partition.name(), drop.previousEvent(), drop.event())
                .map(change -> "a follower adopts the new leader's high watermark, which may lag: " + change);
        AnomalyKind kind = AnomalyKind.HIGH_WATERMARK_REGRESSION;
        if (clause.isEmpty() && lag.isPresent()) {
            found.note(kind, lag, () -> evidence(found, drop));
        } else {
            found.addAnomaly(kind, clause, () -> evidence(found, drop));
        }
    }

    private static PartitionFindings.AnomalyEvidence evidence(PartitionFindings found, HighWatermarkDrop drop) {
        PartitionCheck partition = found.partition();
        return found.evidence(
                        drop.highWatermark(),
                        Records.NONE,
                        "replica " + drop.replica() + " of " + partition.name() + " reported high watermark "
                                + drop.previous()
                                + " ("
                                + partition.at(drop.previousEvent()) + ") and then " + drop.highWatermark() + " ("
                                + partition.at(drop.event()) + ") without having been restarted",
                        drop.previousEvent(),
                        drop.event())
                .upTo(drop.previous() - 1);
    }

    /**
     * Detects {@code committed-truncation}: a replica lost or changed records that were below its high watermark. There
     * is one finding per replica and read. Compaction removes records but never changes them. A node with a disk fault
     * lacks its data until it has replicated it again.
     */
    static PartitionFindings truncations(PartitionCheck partition) {
        PartitionFindings found = new PartitionFindings(partition);
        for (Truncation truncation : partition.index().replicas().truncations()) {
            int first = truncation.replaced() ? 0 : firstUncompacted(partition, truncation);
            if (first < truncation.count()) {
                found.addAnomaly(
                        AnomalyKind.COMMITTED_TRUNCATION,
                        allowed(partition, truncation),
                        () -> evidence(found, truncation, first));
            }
        }
        return found;
    }

    /**
     * Returns the position of the first missing record that compaction cannot have removed, or their count if there is
     * none.
     */
    private static int firstUncompacted(PartitionCheck partition, Truncation truncation) {
        int first = 0;
        while (partition.contract().cleanupPolicy() == CleanupPolicy.COMPACT && first < truncation.count()) {
            int row = partition.records().at(truncation.offsets().getLong(first));
            boolean known = row != Records.NONE
                    && partition.records().value(row) == truncation.values().getLong(first);
            if (known && !partition.compaction().mayRemove(row)) {
                break;
            }
            first++;
        }
        return first;
    }

    /** Returns the clause that allows a truncation. */
    static Optional<String> allowed(PartitionCheck partition, Truncation truncation) {
        Optional<String> loss = partition
                .allowances()
                .lossOfCommitted(truncation.observedAt(), truncation.event())
                .or(() -> delayedTruncation(partition, truncation));
        if (loss.isPresent() || truncation.replaced()) {
            return loss;
        }
        return partition
                .cluster()
                .dataLossFault(truncation.replica(), truncation.observedAt(), truncation.event())
                .map(fault -> "fault " + fault.id() + " (" + fault.kind()
                        + ") destroyed it on this replica's disk, and the other replicas have it");
    }

    /** Returns the clause for a delayed truncation, if it applies to every truncated record. */
    private static Optional<String> delayedTruncation(PartitionCheck partition, Truncation truncation) {
        Optional<String> clause = Optional.empty();
        for (int i = 0; i < truncation.count() && (i == 0 || clause.isPresent()); i++) {
            int row = partition.records().rowOf(truncation.values().getLong(i));
            clause = row == Records.NONE
                    ? Optional.empty()
                    : partition
                            .allowances()
                            .delayedTruncation(
                                    row, truncation.offsets().getLong(i), truncation.observedAt(), truncation.event());
        }
        return clause;
    }

    private static PartitionFindings.AnomalyEvidence evidence(
            PartitionFindings found, Truncation truncation, int first) {
        PartitionCheck partition = found.partition();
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
        return found.evidence(offset, Records.NONE, text, truncation.observedAt(), truncation.event())
                .ofValue(OptionalLong.of(value))
                .upTo(truncation.offsets().getLong(truncation.offsets().size() - 1));
    }

    /**
     * Detects {@code epoch-regression}, where the leader epochs in a replica's log decrease, and {@code epoch-fork},
     * where the observer saw two leaders in one epoch. The controller assigns epochs, so no contract allows either.
     */
    static PartitionFindings epochs(PartitionCheck partition) {
        PartitionFindings found = new PartitionFindings(partition);
        for (EpochDrop drop : partition.index().replicas().epochDrops()) {
            found.addAnomaly(
                    AnomalyKind.EPOCH_REGRESSION,
                    Optional.empty(),
                    () -> found.evidence(
                            drop.start(),
                            Records.NONE,
                            "in the log of replica " + drop.replica() + " of " + partition.name() + ", leader epoch "
                                    + drop.epoch() + " from offset " + drop.start() + " follows epoch "
                                    + drop.previousEpoch() + " from offset " + drop.previousStart() + " ("
                                    + partition.at(drop.event()) + ")",
                            drop.event()));
        }
        for (EpochFork fork : partition.cluster().forks(partition.name())) {
            found.addAnomaly(
                    AnomalyKind.EPOCH_FORK,
                    Optional.empty(),
                    () -> found.evidence(
                            Event.UNKNOWN_OFFSET,
                            Records.NONE,
                            "epoch " + fork.epoch() + " of " + partition.name() + " was led by " + fork.leader() + " ("
                                    + partition.at(fork.event()) + ") and by " + fork.otherLeader() + " ("
                                    + partition.at(fork.otherEvent()) + ")",
                            fork.event(),
                            fork.otherEvent()));
        }
        return found;
    }
}
