package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.G1A;
import static io.sunder.histories.verdict.AnomalyKind.HANGING_TRANSACTION;
import static io.sunder.histories.verdict.AnomalyKind.LOST_COMMIT;
import static io.sunder.histories.verdict.AnomalyKind.LOST_PROCESSING;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.NO_PROGRESS;
import static io.sunder.histories.verdict.AnomalyKind.PRECOMMITTED_READ;
import static io.sunder.histories.verdict.AnomalyKind.TORN_TXN;
import static io.sunder.histories.verdict.AnomalyKind.TWICE_PROCESSED;

import io.sunder.extension.bugs.TransactionMarkers.TransactionalBatch;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.timeline.EventIndex;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes KAFKA-20734, in the partitions of a topic and in those of the offsets topic. */
final class SkippedMarker implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-20734",
                "The transaction coordinator skips the markers of a partition without a leader.",
                "4.3.0..4.4.0",
                G1A,
                PRECOMMITTED_READ,
                LOST_WRITE,
                TORN_TXN,
                HANGING_TRANSACTION,
                NO_PROGRESS,
                TWICE_PROCESSED,
                LOST_COMMIT,
                LOST_PROCESSING);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        Transactions transactions = run.history().transactions();
        return Stream.concat(
                        withoutMarker(violation, run).map(transactions::invoked),
                        inOffsetsTopic(violation, run).stream())
                .map(causeEvent -> BugOccurrence.at(violation, OptionalInt.empty(), causeEvent));
    }

    /** Returns the transactions that caused a violation because their records lack a marker. */
    private static Stream<Integer> withoutMarker(Violation violation, ViolatedRun run) {
        return switch (violation.kind()) {
            case NO_PROGRESS, LOST_COMMIT, LOST_PROCESSING -> Stream.empty();
            // A transaction of unknown outcome only seems to have committed if its output lacks the abort marker.
            case TWICE_PROCESSED ->
                TransactionMarkers.consumersOf(violation, run)
                        .filter(run.history().transactions()::unknown)
                        .filter(transaction -> TransactionMarkers.outputOf(transaction, run)
                                .anyMatch(batch -> batch.lacksMarkerAfterOutage(violation)));
            default ->
                Stream.concat(
                        TransactionMarkers.batchOf(violation, run).stream()
                                .filter(batch -> batch.lacksMarkerAfterOutage(violation))
                                .map(TransactionalBatch::transaction),
                        readElsewhere(violation, run).stream());
        };
    }

    /**
     * A torn transaction is reported where its record is missing. If it was rightly aborted there, the cause is in the
     * partitions that returned its records. All of them must lack the marker.
     */
    private static Optional<Integer> readElsewhere(Violation violation, ViolatedRun run) {
        if (violation.kind() != TORN_TXN || !violation.hasRecord()) {
            return Optional.empty();
        }
        return TransactionMarkers.of(violation.subject(), run)
                .abortedByCoordinator(violation.row())
                .filter(transaction -> {
                    List<TransactionalBatch> read = TransactionMarkers.outputOf(transaction, run)
                            .filter(TransactionalBatch::wasRead)
                            .toList();
                    return !read.isEmpty() && read.stream().allMatch(batch -> batch.lacksMarkerAfterOutage(violation));
                });
    }

    /** Returns the event from which a partition of the offsets topic lacked a marker that a violation needed. */
    private static Optional<Long> inOffsetsTopic(Violation violation, ViolatedRun run) {
        HistoryIndex history = run.history();
        Optional<String> blocked = history.progress().stableOffsets().orphanedOffsetsPartition();
        return switch (violation.kind()) {
            case HANGING_TRANSACTION ->
                blocked.filter(violation.subject()::equals).flatMap(name -> ofOrphans(name, violation, run));
            case NO_PROGRESS ->
                blocked.filter(name -> isStallOfGroup(violation, history))
                        .flatMap(name -> ofOrphans(name, violation, run));
            case LOST_COMMIT -> traced(run).ofLostCommit(violation);
            case TWICE_PROCESSED -> traced(run).ofTwiceProcessed(violation);
            case LOST_PROCESSING -> ofSkippedAbort(violation, run);
            default -> Optional.empty();
        };
    }

    private static SkippedOffsetMarkers traced(ViolatedRun run) {
        return run.search(SkippedOffsetMarkers.class, SkippedOffsetMarkers::in);
    }

    /** The group must have continued exactly where an aborted transaction that consumed the record had stopped. */
    private static Optional<Long> ofSkippedAbort(Violation violation, ViolatedRun run) {
        return run.partition(violation.subject()).index().groups().stream()
                .flatMap(group -> group.consumptions().stream()
                        .filter(next ->
                                run.history().transactions().completed(next.transaction()) == violation.lastEvent())
                        .filter(next -> group.consumptions().stream()
                                .anyMatch(skipped ->
                                        skipped.from() <= violation.offset() && skipped.to() == next.from())))
                .flatMap(next -> traced(run).ofLostProcessing(violation, next.from()).stream())
                .findFirst();
    }

    private static boolean isStallOfGroup(Violation violation, HistoryIndex history) {
        return violation.lastEvent() != EventIndex.NEVER
                && history.stalls(history.partitionIds().id(violation.subject())).stream()
                        .anyMatch(stall -> stall.ofGroup() && stall.lastEvent() == violation.lastEvent());
    }

    /** The partition must have lost its leader after each transaction that hangs in it had sent its offsets. */
    private static Optional<Long> ofOrphans(String partition, Violation violation, ViolatedRun run) {
        List<Optional<Long>> causes = run.history().progress().stableOffsets().orphans(partition).stream()
                .map(orphan -> traced(run)
                        .openSince(orphan.transaction().producerId())
                        .filter(event -> run.wasWithoutLeader(partition, event, violation.lastEvent())))
                .toList();
        return causes.contains(Optional.<Long>empty())
                ? Optional.empty()
                : causes.stream().flatMap(Optional::stream).min(Long::compare);
    }
}
