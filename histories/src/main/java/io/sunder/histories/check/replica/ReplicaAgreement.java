package io.sunder.histories.check.replica;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.ReplicaIndex.LostRecords;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Cleanup;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.rule.Ruling.Answer;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Detects {@code replica-divergence}, where two replicas differ at an offset below both high watermarks, or a replica
 * differs from what clients saw committed; and {@code epoch-fork}, where two replicas report different start offsets
 * for one leader epoch. Replicas are compared with each other only in reads that started after the last heal. Replicas
 * that all agree form a group, and each further group produces one finding.
 */
public final class ReplicaAgreement {
    private final PartitionCheck partition;
    private final boolean compacts;
    /** The strictest ruling on any difference between replicas so far. */
    private Answer strictest = Answer.PERMITTED;

    private final Report report;

    private ReplicaAgreement(PartitionCheck partition, Report report) {
        this.report = report;
        this.partition = partition;
        Contract contract = partition.contract();
        this.compacts = contract.cleanupPolicy() == CleanupPolicy.COMPACT;
    }

    public static void check(PartitionCheck partition, Report report) {
        long healedEvent = lastHealEvent(partition);
        ReplicaAgreement agreement = new ReplicaAgreement(partition, report);
        List<List<ObservedLog>> groups = new ArrayList<>();
        List<ObservedLog> healedLogs = partition.index().replicas().logs().stream()
                .filter(log -> log.invoked() > healedEvent)
                .toList();
        healedLogs.stream()
                .sorted(Comparator.comparingLong(ObservedLog::highWatermark).reversed())
                .forEach(log -> agreement.compare(log, groups));
        if (groups.size() == 1) {
            CommittedContent.firstDifference(partition, healedLogs).ifPresent(one -> agreement.report(one, healedLogs));
        }
        partition.index().replicas().logs().stream()
                .filter(log -> agreement.strictest != Answer.FORBIDDEN)
                .forEach(agreement::compareWithClients);
    }

    /** Returns the end of the last fault that affected the partition or a replica that was read. */
    private static long lastHealEvent(PartitionCheck partition) {
        Set<Integer> nodes = new HashSet<>(partition.timeline().replicas());
        partition.index().replicas().logs().forEach(log -> nodes.add(log.replica()));
        return partition.history().faults().all().stream()
                .filter(fault -> fault.effects()
                        .affects(partition.name(), nodes, partition.timeline().replicas()))
                .mapToLong(RecordedFault::endEventOrNever)
                .max()
                .orElse(EventIndex.NONE);
    }

    /** Two logs that agree with a third may still differ below its log start offset. */
    private void compare(ObservedLog log, List<List<ObservedLog>> groups) {
        List<Difference> differences = new ArrayList<>();
        for (List<ObservedLog> group : groups) {
            Optional<Difference> difference = group.stream()
                    .flatMap(member -> firstDifference(member, log).stream())
                    .findFirst();
            if (difference.isEmpty()) {
                group.add(log);
                return;
            }
            differences.add(difference.get());
        }
        groups.add(new ArrayList<>(List.of(log)));
        if (!differences.isEmpty() && truncated(differences.get(0))) {
            strictest = Answer.FORBIDDEN;
        } else if (!differences.isEmpty()) {
            report(differences.get(0));
        }
    }

    /**
     * The first difference between two logs.
     *
     * @param value from the first log that has one at the offset
     * @param compaction the ruling on compaction as its explanation
     */
    private record Difference(
            AnomalyKind kind,
            ObservedLog a,
            ObservedLog b,
            long offset,
            OptionalLong value,
            String text,
            Ruling compaction) {
        Difference(AnomalyKind kind, ObservedLog a, ObservedLog b, long offset, OptionalLong value, String text) {
            this(kind, a, b, offset, value, text, Ruling.FORBIDDEN);
        }
    }

    /** Missing records move the start of their epoch, so a fork above a divergence is only its consequence. */
    private Optional<Difference> firstDifference(ObservedLog a, ObservedLog b) {
        Optional<Difference> divergence = divergence(a, b);
        return fork(a, b)
                .filter(fork ->
                        divergence.filter(lower -> lower.offset < fork.offset).isEmpty())
                .or(() -> divergence)
                .or(() -> otherWrite(a, b));
    }

    /**
     * Equal records are still different writes if different leaders appended them, or different producers sent them,
     * or their batches differ in what a history omits, such as timestamps and headers.
     */
    private Optional<Difference> otherWrite(ObservedLog a, ObservedLog b) {
        Map<Long, LogBatch> batches = new HashMap<>();
        a.batches().forEach(batch -> batches.putIfAbsent(batch.firstOffset(), batch));
        for (LogBatch batch : b.batches()) {
            LogBatch other = batches.remove(batch.firstOffset());
            if (other != null && !isSameWrite(other, batch)) {
                String text = "offset " + batch.firstOffset() + " of " + partition.name() + " has " + describe(other)
                        + " on replica " + a.replica() + " and " + describe(batch) + " on replica " + b.replica();
                return Optional.of(new Difference(
                        AnomalyKind.REPLICA_DIVERGENCE, a, b, batch.firstOffset(), OptionalLong.empty(), text));
            }
        }
        return Optional.empty();
    }

    private static boolean isSameWrite(LogBatch a, LogBatch b) {
        return origin(a).equals(origin(b))
                && (a.checksum() == b.checksum()
                        || a.checksum() == LogBatch.REWRITTEN
                        || b.checksum() == LogBatch.REWRITTEN);
    }

    private static List<Long> origin(LogBatch batch) {
        return List.of(batch.leaderEpoch(), batch.producerId(), batch.producerEpoch(), batch.sequence());
    }

    private static String describe(LogBatch batch) {
        return "leader epoch " + batch.leaderEpoch()
                + (batch.producerId() < 0
                        ? ""
                        : " (producer id " + batch.producerId() + ", epoch " + batch.producerEpoch()
                                + ", sequence number " + batch.sequence() + ")")
                + (batch.checksum() == LogBatch.REWRITTEN ? "" : " with checksum " + batch.checksum());
    }

    private Optional<Difference> divergence(ObservedLog a, ObservedLog b) {
        long from = Math.max(a.start(), b.start());
        long to = Math.min(a.highWatermark(), b.highWatermark());
        int i = a.atOrBeyond(from);
        int j = b.atOrBeyond(from);
        Optional<Difference> undecided = Optional.empty();
        while (true) {
            long atA = i < a.size() ? a.offset(i) : Long.MAX_VALUE;
            long atB = j < b.size() ? b.offset(j) : Long.MAX_VALUE;
            long at = Math.min(atA, atB);
            if (at >= to) {
                return undecided;
            }
            if (atA != atB || a.value(i) != b.value(j)) {
                Ruling compaction = atA != atB && compacts ? compaction(at, atA == at ? b : a) : Ruling.FORBIDDEN;
                if (compaction.isForbidden()) {
                    return Optional.of(difference(a, b, at, compaction));
                } else if (!compaction.isPermitted() && undecided.isEmpty()) {
                    undecided = Optional.of(difference(a, b, at, compaction));
                }
            }
            i += atA == at ? 1 : 0;
            j += atB == at ? 1 : 0;
        }
    }

    /** Rules on the compaction of the record at an offset in a log. */
    private Ruling compaction(long offset, ObservedLog log) {
        int row = partition.records().at(offset);
        return row == Records.NONE
                ? Cleanup.OF_UNKNOWN_RECORD
                : partition.compaction(row, log.replica(), log.invoked(), log.event());
    }

    private Difference difference(ObservedLog a, ObservedLog b, long offset, Ruling compaction) {
        int i = position(a, offset);
        int j = position(b, offset);
        String text = "offset " + offset + " of " + partition.name() + " holds " + describeContent(a, i) + " and "
                + describeContent(b, j) + ", below both high watermarks (" + a.highWatermark() + " and "
                + b.highWatermark() + ")";
        long value = i == Records.NONE ? b.value(j) : a.value(i);
        return new Difference(AnomalyKind.REPLICA_DIVERGENCE, a, b, offset, OptionalLong.of(value), text, compaction);
    }

    private String describeContent(ObservedLog log, int position) {
        String content = position == Records.NONE ? "nothing" : "value " + partition.text(log.value(position));
        return content + " on replica " + log.replica() + " (" + partition.at(log.event()) + ")";
    }

    /**
     * Compares epoch start offsets. Retention can move the start of a log's first epoch, and compaction that of any
     * epoch.
     */
    private Optional<Difference> fork(ObservedLog a, ObservedLog b) {
        long to = Math.min(a.highWatermark(), b.highWatermark());
        int j = 0;
        for (int i = 0; i < a.epochs() && !compacts; i++) {
            while (j < b.epochs() && b.epoch(j) < a.epoch(i)) {
                j++;
            }
            if (j == b.epochs()) {
                break;
            }
            boolean differs = a.epoch(i) == b.epoch(j)
                    && a.epochStart(i) != b.epochStart(j)
                    && Math.min(a.epochStart(i), b.epochStart(j)) < to
                    && hasEpochStart(a, i)
                    && hasEpochStart(b, j);
            if (differs) {
                String text = "leader epoch " + a.epoch(i) + " of " + partition.name() + " starts at offset "
                        + a.epochStart(i) + " on replica " + a.replica() + " (" + partition.at(a.event()) + ") and at "
                        + b.epochStart(j) + " on replica " + b.replica() + " (" + partition.at(b.event())
                        + "), below both high watermarks (" + a.highWatermark() + " and " + b.highWatermark() + ")";
                long offset = Math.min(a.epochStart(i), b.epochStart(j));
                return Optional.of(new Difference(AnomalyKind.EPOCH_FORK, a, b, offset, OptionalLong.empty(), text));
            }
        }
        return Optional.empty();
    }

    private static boolean hasEpochStart(ObservedLog log, int epoch) {
        return log.start() == 0 || log.epochStart(epoch) > log.start();
    }

    /** Returns whether a truncation that is reported as a violation already explains the difference. */
    private boolean truncated(Difference difference) {
        for (LostRecords truncation : partition.index().replicas().lostRecords()) {
            boolean one =
                    truncation.replica() == difference.a.replica() || truncation.replica() == difference.b.replica();
            if (one
                    && truncation.offset() <= difference.offset
                    && ReplicaRegressions.ruling(partition, truncation).isForbidden()) {
                return true;
            }
        }
        return false;
    }

    private void report(Difference one) {
        long detectedEvent = Math.max(one.a.event(), one.b.event());
        Ruling ruling = outdated(one.a, one.offset, detectedEvent)
                .or(() -> outdated(one.b, one.offset, detectedEvent))
                .or(one::compaction);
        remember(ruling);
        report.add(partition
                .anomaly(one.kind, ruling, one.offset, Records.NONE, () -> one.text, one.a.event(), one.b.event())
                .withValue(one.value.stream().mapToObj(partition::valueWithId).findFirst()));
    }

    private void report(CommittedContent.Difference one, List<ObservedLog> logs) {
        long detectedEvent = Math.max(one.log().event(), one.witnessEvent());
        // Either side may be outdated; if the witness is a consumer, its record may have been truncated.
        Ruling ruling = Ruling.anyOf(logs.stream().map(log -> outdated(log, one.offset(), detectedEvent)))
                .or(() -> partition.rules().cleanup().ofOmittedSegment(one.offset(), Absence.by(EventIndex.NEVER)))
                .or(() -> Ruling.anyOf(partition
                        .records()
                        .rowsAt(one.offset())
                        .intStream()
                        .mapToObj(row -> partition.losses().ofRecord(row, detectedEvent))));
        remember(ruling);
        report.add(partition.anomaly(
                AnomalyKind.REPLICA_DIVERGENCE,
                ruling,
                one.offset(),
                Records.NONE,
                () -> one.text(),
                one.log().event(),
                one.witnessEvent()));
    }

    private void remember(Ruling ruling) {
        strictest = Collections.max(List.of(strictest, ruling.answer()));
    }

    private Ruling outdated(ObservedLog log, long offset, long detectedEvent) {
        return partition.replicaLosses().ofOutdatedReplica(log.replica(), offset, log.invoked(), detectedEvent);
    }

    /**
     * Reports the first committed record of the clients that a replica lacks below its high watermark, unless that
     * is permitted, or a difference between the replicas stands for it.
     */
    private void compareWithClients(ObservedLog log) {
        boolean truncated = partition.index().replicas().lostRecords().stream()
                .anyMatch(lost -> lost.replica() == log.replica()
                        && ReplicaRegressions.ruling(partition, lost).isForbidden());
        if (!truncated) {
            partition
                    .firstUnexcused(
                            log.start(), log.highWatermark(), row -> contradicts(log, row), row -> rule(log, row))
                    .filter(lacked -> lacked.ruling().answer().compareTo(strictest) > 0)
                    .ifPresent(lacked -> report(log, lacked.row(), lacked.ruling()));
        }
    }

    private void report(ObservedLog log, int row, Ruling ruling) {
        long offset = partition.records().offset(row);
        long committedEvent = partition.evidence().committedEvent(row);
        String text =
                "offset " + offset + " of " + partition.name() + " holds " + describeContent(log, position(log, offset))
                        + ", below its high watermark " + log.highWatermark() + ", but clients saw value "
                        + partition.value(row) + " committed there (" + partition.at(committedEvent) + ")";
        report.add(partition.anomaly(
                AnomalyKind.REPLICA_DIVERGENCE, ruling, offset, row, () -> text, committedEvent, log.event()));
    }

    private boolean contradicts(ObservedLog log, int row) {
        Records records = partition.records();
        long offset = records.offset(row);
        int position = position(log, offset);
        if (position != Records.NONE && log.value(position) == records.value(row)) {
            return false;
        }
        return partition.evidence().committedEvent(row) != EventIndex.NEVER
                && !(position == Records.NONE && mayHaveHoles(log))
                && records.rowsAt(offset).intStream().noneMatch(partition::hasViolation)
                && !partition.reportedRecords().lost(row);
    }

    private Ruling rule(ObservedLog log, int row) {
        long offset = partition.records().offset(row);
        long detectedEvent = Math.max(partition.evidence().committedEvent(row), log.event());
        return (position(log, offset) == Records.NONE
                        ? partition.compaction(row, log.replica(), log.invoked(), log.event())
                        : Ruling.FORBIDDEN)
                .or(() -> outdated(log, offset, detectedEvent))
                .or(() -> partition.losses().ofRecord(row, detectedEvent));
    }

    /** A replica that has rejoined the ISR has replicated what it lost, but it may not have noticed a corruption. */
    private boolean mayHaveHoles(ObservedLog log) {
        PartitionTimeline timeline = partition.timeline();
        return timeline.mayBeRecovering(log.replica(), log.invoked(), log.event())
                || timeline.mayHaveBeenRecreated(EventIndex.NONE, log.event())
                || partition.evidence().nodes().faultsOn(log.replica(), Effect.CORRUPTION).stream()
                        .anyMatch(fault -> fault.beginIndex() < log.event());
    }

    private static int position(ObservedLog log, long offset) {
        int position = log.atOrBeyond(offset);
        return position < log.size() && log.offset(position) == offset ? position : Records.NONE;
    }
}
