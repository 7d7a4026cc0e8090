package io.sunder.harness.signature;

import io.sunder.histories.check.index.EndOffsets;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.check.timeline.ReplicaTimeline.TruncatedBy;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives why a committed offset was lost, or why an end offset was too low, from the role changes of the replicas. */
final class ReplicationFacts {
    private final ViolatedPartition partition;

    /** The role changes of all brokers, by time. */
    private final List<ReplicaReport> roles;

    private final List<MissedEpoch> missedEpochs = new ArrayList<>();

    /**
     * The offsets for which a leader may have trusted stale follower state.
     *
     * @param toOffset exclusive
     * @param epoch the leader's second epoch
     * @param earliestEvent all events below this index preceded that epoch
     */
    private record MissedEpoch(long fromOffset, long toOffset, long epoch, long earliestEvent) {
        boolean follows(ReplicaReport report) {
            return report.event() < earliestEvent || (0 <= report.epoch() && report.epoch() < epoch);
        }
    }

    ReplicationFacts(ViolatedPartition partition) {
        this.partition = partition;
        this.roles =
                partition.history().cluster().replicas().roles(partition.index().name());
        Map<Integer, ReplicaReport> previous = new HashMap<>();
        for (ReplicaReport role : roles) {
            ReplicaReport before = previous.put(role.broker(), role);
            if (before != null && before.leads() && role.leads()) {
                missedEpoch(before, role).ifPresent(missedEpochs::add);
            }
        }
    }

    private Optional<MissedEpoch> missedEpoch(ReplicaReport first, ReplicaReport second) {
        int broker = first.broker();
        Predicate<ReplicaReport> between = report -> first.epoch() < report.epoch() && report.epoch() < second.epoch();
        if (partition.history().cluster().nodes().mayHaveRestarted(broker, first.event(), second.event())
                || partition.timeline().replicaReports().stream()
                        .anyMatch(between.and(report -> report.broker() == broker))) {
            return Optional.empty();
        }
        return roles.stream()
                .filter(between.and(ReplicaReport::leads))
                .map(ReplicaReport::logEnd)
                .min(Comparator.naturalOrder())
                .flatMap(shortest -> partition
                        .startOf(second.epoch())
                        .map(phase -> new MissedEpoch(
                                Math.max(shortest, second.highWatermark()),
                                second.logEnd(),
                                second.epoch(),
                                phase.earliestEvent())));
    }

    /** Returns the facts for any violation that a lost offset can cause. */
    Set<Fact> ofLoss(Violation violation) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        long offset = violation.offset();
        if (partition.gaps().contain(offset, violation.lastEvent())) {
            return Set.of(Fact.GAP_KEPT_BY_RECOVERY);
        }
        long seenEvent =
                violation.hasRecord() ? partition.records().firstSeen(violation.row()) : violation.firstEvent();
        if (missedEpochs.stream().anyMatch(missed -> explains(missed, violation, seenEvent))) {
            facts.add(Fact.LEADER_MISSED_EPOCH);
        }
        if (partition
                .truncations(Math.min(seenEvent, violation.firstEvent()), violation.lastEvent())
                .anyMatch(cut -> isLostWithFutureLog(cut, offset))) {
            facts.add(Fact.REPLACED_BY_SHORTER_FUTURE_LOG);
        }
        if (partition
                .truncations(Math.min(seenEvent, violation.firstEvent()), violation.lastEvent())
                .anyMatch(cut -> DeletedSegments.removes(partition.history(), cut, offset))) {
            facts.add(Fact.SEGMENT_DELETED_AFTER_DISK_ERROR);
        }
        if (partition
                .truncations(violation.firstEvent(), violation.lastEvent())
                .anyMatch(cut -> isStale(cut, offset) || followsStaleLeader(cut, offset))) {
            facts.add(Fact.TRUNCATED_TO_EARLIER_EPOCH);
        }
        return facts;
    }

    /**
     * Returns whether the leader's second epoch may have committed the offset of a violation. An acknowledgement with
     * acks=1 shows no commit, so for such a record, reads and high watermarks must not show an earlier one.
     */
    private boolean explains(MissedEpoch missed, Violation violation, long seenEvent) {
        long offset = violation.offset();
        if (offset < missed.fromOffset || offset >= missed.toOffset) {
            return false;
        }
        if (missed.earliestEvent <= seenEvent) {
            return true;
        }
        Records records = partition.records();
        int row = violation.row();
        Acks contract = partition.history().contract(partition.index().name()).acks();
        return violation.hasRecord()
                && !records.inTransaction(row)
                && records.acks(row, contract) == Acks.LEADER
                && (!records.wasRead(row) || missed.earliestEvent <= records.firstRead(row))
                && missed.earliestEvent <= violation.lastEvent()
                && partition.timeline().replicaReports().stream()
                        .noneMatch(report -> missed.follows(report) && report.highWatermark() > offset);
    }

    /** Returns the facts of a broken invariant, if a broker had lost its offset at a restart, or its epoch in a move. */
    static Optional<Set<Fact>> ofInvariant(HistoryIndex history, AnomalyKind kind, AnomalyExample example) {
        long nanos = history.times().latestNanos(example.events().get(0));
        if (kind == AnomalyKind.WRONG_EPOCH_END
                && example.step()
                        .filter(step -> LogDirFacts.movedInEmptyEpoch(
                                history.cluster().replicas(), example.partition(), step.timeNanos()))
                        .isPresent()) {
            return Optional.of(Set.of(Fact.MOVED_IN_EMPTY_EPOCH));
        }
        if (kind == AnomalyKind.UNSAFE_TRUNCATION && RecreatedReplicas.explain(history, example)) {
            return Optional.of(Set.of(Fact.RECREATED_WHILE_DIR_FAILED));
        }
        if (DeletedSegments.removedBefore(
                history, example.partition(), example.offset().orElse(-1), nanos)) {
            return Optional.of(Set.of(Fact.SEGMENT_DELETED_AFTER_DISK_ERROR));
        }
        return history.cluster().replicas().of(example.partition()).stream()
                .filter(cut -> cut.time() <= nanos
                        && isLostWithFutureLog(cut, example.offset().orElse(-1)))
                .findFirst()
                .map(cut -> Set.of(Fact.REPLACED_BY_SHORTER_FUTURE_LOG));
    }

    private static boolean isLostWithFutureLog(ReplicaReport truncation, long offset) {
        return truncation.truncatedBy() == TruncatedBy.FUTURE_LOG
                && truncation.truncatedTo() <= offset
                && offset < truncation.logEnd();
    }

    /** A replica that was elected after a stale truncation makes its followers truncate the same offsets. */
    private boolean followsStaleLeader(ReplicaReport truncation, long offset) {
        return leaderOf(truncation)
                .filter(start -> truncation.truncatedTo() <= offset && start.logEnd() == truncation.truncatedTo())
                .flatMap(start -> partition.truncations().stream()
                        .filter(own -> own.broker() == start.broker() && own.time() <= start.time())
                        .max(Comparator.comparingLong(ReplicaReport::time)))
                .filter(own -> own.truncatedTo() == truncation.truncatedTo() && isStale(own, offset))
                .isPresent();
    }

    /** Returns the election of the leader that a broker followed when it truncated. */
    private Optional<ReplicaReport> leaderOf(ReplicaReport truncation) {
        return roleAt(truncation.broker(), truncation.time())
                .flatMap(own -> electionOf(own.epoch()))
                .filter(start -> start.broker() != truncation.broker());
    }

    private boolean isStale(ReplicaReport truncation, long offset) {
        Optional<ReplicaReport> current = leaderOf(truncation).filter(start -> start.logEnd() > offset);
        return truncation.truncatedTo() <= offset
                && current.isPresent()
                && elections()
                        .anyMatch(earlier -> earlier.broker() == current.get().broker()
                                && earlier.epoch() < current.get().epoch()
                                && earlier.logEnd() == truncation.truncatedTo())
                // A follower whose log ended before the offset can only have diverged earlier.
                && !hasDiverged(truncation, current.get(), truncation.truncatedTo())
                && !hasDiverged(truncation, current.get(), offset);
    }

    /** A follower rightly truncates a record that was written in another epoch than its leader's at that offset. */
    private boolean hasDiverged(ReplicaReport truncation, ReplicaReport leader, long offset) {
        Optional<Long> own = writtenIn(truncation.broker(), truncation.time() - 1, offset);
        Optional<Long> leaders = writtenIn(leader.broker(), leader.time(), offset);
        return own.isPresent() && leaders.isPresent() && !own.equals(leaders);
    }

    /**
     * Returns the leader epoch of the record that a broker had at a time, or wrote next. Its role when its log last
     * lacked the offset shows whether it wrote the record itself, or from which leader it fetched it.
     */
    private Optional<Long> writtenIn(int broker, long time, long offset) {
        return Stream.concat(
                        roles.stream().filter(role -> role.logEnd() <= offset),
                        partition.truncations().stream().filter(cut -> cut.truncatedTo() <= offset))
                .filter(report -> report.broker() == broker && report.time() <= time)
                .max(Comparator.comparingLong(ReplicaReport::time))
                .flatMap(lacking -> roleAt(broker, lacking.time()))
                .flatMap(role -> role.leads()
                        ? Optional.of(role.epoch())
                        : electionOf(role.epoch())
                                .filter(leader -> leader.time() < time)
                                .flatMap(leader -> writtenIn(leader.broker(), leader.time(), offset)));
    }

    private Optional<ReplicaReport> roleAt(int broker, long time) {
        return roles.stream()
                .filter(role -> role.broker() == broker && role.time() <= time)
                .reduce((earlier, later) -> later);
    }

    private Optional<ReplicaReport> electionOf(long epoch) {
        return elections().filter(start -> start.epoch() == epoch).findFirst();
    }

    /** Returns the facts for an end offset that is too low. */
    Set<Fact> ofEndOffset(Violation violation) {
        List<EndOffsets.Response> low = Stream.concat(
                        partition.index().endOffsets().belowKnownOffsets().stream(),
                        partition.index().endOffsets().regressions().stream().map(EndOffsets.Regression::response))
                .toList();
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        low.stream()
                .filter(response -> response.event() == violation.lastEvent())
                .findFirst()
                .ifPresent(response -> {
                    if (isOfDeposedLeader(response)) {
                        facts.add(Fact.DEPOSED_LEADER_ACTIVE);
                        partition.rebootstrap("consumer").ifPresent(facts::add);
                        return;
                    }
                    elections()
                            .filter(start -> mayHaveResponded(start, response))
                            .reduce((earlier, later) -> later)
                            .ifPresent(start -> {
                                facts.add(Fact.END_OFFSET_BELOW_EPOCH_START);
                                facts.add(
                                        isStillBehind(start, response, low)
                                                ? Fact.HIGH_WATERMARK_STILL_BEHIND
                                                : Fact.HIGH_WATERMARK_CAUGHT_UP);
                            });
                });
        return facts;
    }

    private boolean isOfDeposedLeader(EndOffsets.Response response) {
        return partition
                .leadersAfter(response.event())
                .anyMatch(report -> report.highWatermark() == response.endOffset()
                        && partition.timeline().phases().stream()
                                .anyMatch(phase -> phase.state().epoch() > report.epoch()
                                        && phase.observedEvent() < response.requestEvent()));
    }

    /** Returns whether a leader may have returned an end offset before its high watermark reached its epoch. */
    private boolean mayHaveResponded(ReplicaReport start, EndOffsets.Response response) {
        // A last stable offset can be below the high watermark.
        long lowest = mayStartTransaction(response.endOffset())
                ? Math.min(start.highWatermark(), response.endOffset())
                : start.highWatermark();
        return lowest <= response.endOffset()
                && Math.max(start.highWatermark(), response.endOffset()) < start.logEnd()
                && partition
                        .startOf(start.epoch())
                        .filter(phase -> phase.earliestEvent() <= response.event())
                        .isPresent()
                && partition.timeline().replicaReports().stream()
                        .noneMatch(report -> report.broker() == start.broker()
                                && report.event() < response.requestEvent()
                                && (report.epoch() > start.epoch()
                                        || (report.epoch() == start.epoch()
                                                && report.highWatermark() >= start.logEnd())));
    }

    private boolean mayStartTransaction(long offset) {
        Records records = partition.records();
        List<Integer> rows = records.rowsAt(offset);
        return partition.index().hasTransactions()
                && (rows.isEmpty() || rows.stream().anyMatch(records::inTransaction));
    }

    /** A leader that checks its high watermark too late returns a low offset only while it catches up, not before. */
    private boolean isStillBehind(ReplicaReport start, EndOffsets.Response response, List<EndOffsets.Response> low) {
        long caughtUpOffset = partition.index().hasTransactions() ? response.endOffset() + 1 : start.logEnd();
        return low.stream()
                        .anyMatch(
                                later -> later.requestEvent() > response.event() && later.endOffset() < caughtUpOffset)
                || partition
                        .leadersAfter(response.event())
                        .anyMatch(report -> report.epoch() == start.epoch() && report.highWatermark() < start.logEnd());
    }

    private Stream<ReplicaReport> elections() {
        return roles.stream().filter(ReplicaReport::leads);
    }
}
