package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.ACK_BELOW_MIN_ISR;
import static io.sunder.histories.verdict.AnomalyKind.COMMIT_BELOW_MIN_ISR;
import static io.sunder.histories.verdict.AnomalyKind.INCOMPLETE_ISR_MEMBER;
import static io.sunder.histories.verdict.AnomalyKind.PREMATURE_COMMIT;
import static io.sunder.histories.verdict.AnomalyKind.REPLICA_DIVERGENCE;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-missed-epoch.md}, by the trace or by the role changes of the replicas. */
final class MissedEpoch implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                        "kafka-missed-epoch",
                        "A re-elected leader that missed a leader epoch commits records that a member of its ISR has truncated.",
                        "..4.4.0",
                        REPLICA_DIVERGENCE,
                        INCOMPLETE_ISR_MEMBER,
                        ACK_BELOW_MIN_ISR,
                        COMMIT_BELOW_MIN_ISR,
                        PREMATURE_COMMIT)
                .and(KnownBug.LOST_RECORDS);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        Stream<BugOccurrence> traced = run.invariants()
                .flatMap(found -> IntStream.range(0, found.examples().size())
                        .boxed()
                        .flatMap(i -> ofStep(
                                found.examples().get(i), found.extents().get(i).offsets(), violation, run)));
        return violation.step().isPresent()
                ? traced
                : Stream.concat(traced, ofRoles(violation, run.partition(violation.subject())));
    }

    /** A faulty step explains itself, and the later violations of clients at its offsets. */
    private static Stream<BugOccurrence> ofStep(
            AnomalyExample example, List<OffsetRange> offsets, Violation violation, ViolatedRun run) {
        return example.step().stream()
                .filter(step -> step.mechanism().equals(Optional.of(Mechanism.MISSED_EPOCH))
                        && violation.step().stream().allMatch(step::equals)
                        && !wasSentAfter(example.events().get(0), violation, run.partition(violation.subject())))
                .flatMap(step -> offsets.stream()
                        .map(range -> new BugOccurrence(
                                run.nodesOf(step).stream()
                                        .mapToInt(Integer::intValue)
                                        .findFirst(),
                                example.partition(),
                                range,
                                example.events().get(0),
                                EventIndex.NEVER,
                                EventIndex.NEVER)));
    }

    private static Stream<BugOccurrence> ofRoles(Violation violation, ViolatedPartition partition) {
        List<ReplicaReport> roles = partition.history().cluster().replicas().roles(violation.subject());
        List<BugOccurrence> found = new ArrayList<>();
        Map<Integer, ReplicaReport> previous = new HashMap<>();
        for (ReplicaReport second : roles) {
            ReplicaReport first = previous.put(second.broker(), second);
            if (first != null
                    && first.leads()
                    && second.leads()
                    && !wasSentAfter(second.event(), violation, partition)) {
                shortestLogBetween(first, second, roles, partition)
                        .ifPresent(shortest -> partition
                                .startOf(second.epoch())
                                .filter(phase -> mayHaveCommitted(phase, violation, partition))
                                .ifPresent(phase -> found.add(BugOccurrence.ofReplica(
                                        second.broker(),
                                        violation.subject(),
                                        Math.max(shortest, second.highWatermark()),
                                        second.logEnd() - 1,
                                        phase.earliestEvent()))));
            }
        }
        return found.stream();
    }

    /** The bug loses only records that the re-elected leader already had. */
    private static boolean wasSentAfter(long event, Violation violation, ViolatedPartition partition) {
        return violation.kind().isLoss()
                && violation.hasRecord()
                && partition.records().invoked(violation.row()) > event;
    }

    /** Returns the lowest log end offset of the leaders between two epochs of a broker, if that broker missed them. */
    private static Optional<Long> shortestLogBetween(
            ReplicaReport first, ReplicaReport second, List<ReplicaReport> roles, ViolatedPartition partition) {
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
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns whether the leader's second epoch may have committed the offset of a violation. An acknowledgement with
     * acks=1 shows no commit, so for such a record, reads and high watermarks must not show an earlier one.
     */
    private static boolean mayHaveCommitted(Phase second, Violation violation, ViolatedPartition partition) {
        Records records = partition.records();
        int row = violation.row();
        boolean seenByClient = violation.hasRecord() && records.firstSeen(row) != Records.NONE;
        if (second.earliestEvent() <= (seenByClient ? records.firstSeen(row) : violation.firstEvent())) {
            return true;
        }
        return violation.hasRecord()
                && !records.inTransaction(row)
                && records.acks(
                                row,
                                partition
                                        .history()
                                        .contract(violation.subject())
                                        .acks())
                        == Acks.LEADER
                && (!records.wasRead(row) || second.earliestEvent() <= records.firstRead(row))
                && partition.timeline().replicaReports().stream()
                        .filter(report -> report.event() < second.earliestEvent()
                                || (0 <= report.epoch()
                                        && report.epoch() < second.state().epoch()))
                        .noneMatch(report -> report.highWatermark() > violation.offset());
    }
}
