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

/** What must never go back in a replica's log, from one look at it to the next: its high watermark, what was committed, its epochs. */
final class ReplicaRegressions {
    private ReplicaRegressions() {}

    /**
     * {@code high-watermark-regression}: a replica's high watermark goes back. A node that was started again comes up with the
     * one it wrote down last, so that is no finding. A follower takes over its leader's, and a new leader's may lag for a
     * moment, so a change of the leader makes it a note.
     */
    static KeyFindings highWatermarks(KeyCheck key) {
        KeyFindings found = new KeyFindings(key);
        for (HighWatermarkDrop drop : key.index().replicas().highWatermarkDrops()) {
            if (!key.cluster().restarted(key.name(), drop.replica(), drop.previousEvent(), drop.event())) {
                wentBack(found, drop);
            }
        }
        return found;
    }

    private static void wentBack(KeyFindings found, HighWatermarkDrop drop) {
        KeyCheck key = found.key();
        Optional<String> clause =
                key.allowances().stepBack(drop.previous(), drop.previousEvent(), drop.highWatermark(), drop.event());
        Optional<String> lag = key.cluster()
                .leaderChange(key.name(), drop.previousEvent(), drop.event())
                .map(change -> "a follower takes over a new leader's high watermark, which may lag: " + change);
        AnomalyKind kind = AnomalyKind.HIGH_WATERMARK_REGRESSION;
        if (clause.isEmpty() && lag.isPresent()) {
            found.note(kind, lag, () -> evidence(found, drop));
        } else {
            found.judged(kind, clause, () -> evidence(found, drop));
        }
    }

    private static KeyFindings.AnomalyEvidence evidence(KeyFindings found, HighWatermarkDrop drop) {
        KeyCheck key = found.key();
        return found.evidence(
                        drop.highWatermark(),
                        Records.NONE,
                        "replica " + drop.replica() + " of " + key.name() + " showed high watermark " + drop.previous()
                                + " ("
                                + key.at(drop.previousEvent()) + ") and then " + drop.highWatermark() + " ("
                                + key.at(drop.event()) + ") without having been restarted",
                        drop.previousEvent(),
                        drop.event())
                .upTo(drop.previous() - 1);
    }

    /**
     * {@code committed-truncation}: a replica no longer has, or has changed, what it had shown below a high watermark. One
     * finding per replica and read. Compaction takes records away and changes none; a node whose disk was damaged lacks what
     * was on it until it has copied it again.
     */
    static KeyFindings truncations(KeyCheck key) {
        KeyFindings found = new KeyFindings(key);
        for (Truncation truncation : key.index().replicas().truncations()) {
            int first = truncation.replaced() ? 0 : firstUncompacted(key, truncation);
            if (first < truncation.count()) {
                found.judged(
                        AnomalyKind.COMMITTED_TRUNCATION,
                        allowed(key, truncation),
                        () -> evidence(found, truncation, first));
            }
        }
        return found;
    }

    /** The first of the missing records that compaction can't have taken; their number if it may have taken all. */
    private static int firstUncompacted(KeyCheck key, Truncation truncation) {
        int first = 0;
        while (key.contract().cleanupPolicy() == CleanupPolicy.COMPACT && first < truncation.count()) {
            int row = key.records().at(truncation.offsets().getLong(first));
            boolean known = row != Records.NONE
                    && key.records().value(row) == truncation.values().getLong(first);
            if (known && !key.compaction().mayTake(row)) {
                break;
            }
            first++;
        }
        return first;
    }

    /** What allows a truncation. */
    static Optional<String> allowed(KeyCheck key, Truncation truncation) {
        Optional<String> loss = key.allowances()
                .lossOfCommitted(truncation.shownBy(), truncation.event())
                .or(() -> heardOfLate(key, truncation));
        if (loss.isPresent() || truncation.replaced()) {
            return loss;
        }
        return key.cluster()
                .tookDisk(truncation.replica(), truncation.shownBy(), truncation.event())
                .map(fault -> "fault " + fault.id() + " (" + fault.kind()
                        + ") took it from the replica's disk, and the others have it");
    }

    /** Only if that holds for each of its records. */
    private static Optional<String> heardOfLate(KeyCheck key, Truncation truncation) {
        Optional<String> clause = Optional.empty();
        for (int i = 0; i < truncation.count() && (i == 0 || clause.isPresent()); i++) {
            int row = key.records().rowOf(truncation.values().getLong(i));
            clause = row == Records.NONE
                    ? Optional.empty()
                    : key.allowances()
                            .lossHeardOfLate(
                                    row, truncation.offsets().getLong(i), truncation.shownBy(), truncation.event());
        }
        return clause;
    }

    private static KeyFindings.AnomalyEvidence evidence(KeyFindings found, Truncation truncation, int first) {
        KeyCheck key = found.key();
        long others = truncation.count() - 1 - first;
        long offset = truncation.offsets().getLong(first);
        long value = truncation.values().getLong(first);
        String text = "replica " + truncation.replica() + " of " + key.name() + " had value " + key.text(value)
                + " at offset " + offset + (others == 0 ? "" : " and " + others + " more") + " ("
                + key.at(truncation.shownBy()) + "), below the high watermark " + truncation.committed()
                + " that it had shown, and later " + (truncation.replaced() ? "something else" : "nothing") + " there ("
                + key.at(truncation.event()) + ")";
        return found.evidence(offset, Records.NONE, text, truncation.shownBy(), truncation.event())
                .ofValue(OptionalLong.of(value))
                .upTo(truncation.offsets().getLong(truncation.offsets().size() - 1));
    }

    /**
     * {@code epoch-regression}: the leader epochs in a replica's log go back; {@code epoch-fork}: the observer saw two leaders
     * in one epoch. Epochs are given out by the controller, and no clause of a contract allows either.
     */
    static KeyFindings epochs(KeyCheck key) {
        KeyFindings found = new KeyFindings(key);
        for (EpochDrop drop : key.index().replicas().epochDrops()) {
            found.judged(
                    AnomalyKind.EPOCH_REGRESSION,
                    Optional.empty(),
                    () -> found.evidence(
                            drop.start(),
                            Records.NONE,
                            "in the log of replica " + drop.replica() + " of " + key.name() + ", leader epoch "
                                    + drop.epoch() + " from offset " + drop.start() + " follows epoch "
                                    + drop.previousEpoch() + " from offset " + drop.previousStart() + " ("
                                    + key.at(drop.event()) + ")",
                            drop.event()));
        }
        for (EpochFork fork : key.cluster().forks(key.name())) {
            found.judged(
                    AnomalyKind.EPOCH_FORK,
                    Optional.empty(),
                    () -> found.evidence(
                            Event.UNKNOWN_OFFSET,
                            Records.NONE,
                            "epoch " + fork.epoch() + " of " + key.name() + " was led by " + fork.leader() + " ("
                                    + key.at(fork.event()) + ") and by " + fork.otherLeader() + " ("
                                    + key.at(fork.otherEvent()) + ")",
                            fork.event(),
                            fork.otherEvent()));
        }
        return found;
    }
}
