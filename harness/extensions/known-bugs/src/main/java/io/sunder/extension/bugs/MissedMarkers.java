package io.sunder.extension.bugs;

import io.sunder.harness.diagnosis.evidence.RestoredBatches;
import io.sunder.harness.diagnosis.evidence.TracedLog;
import io.sunder.harness.diagnosis.evidence.TracedLog.Hole;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TracedBatch.Kind;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the transaction markers that a follower missed, because its leader had removed them before the follower fetched
 * their offsets. A removal counts only if it kept to {@code delete.retention.ms}.
 */
final class MissedMarkers {
    private static final Set<AnomalyKind> MISSING_RECORD =
            Set.of(AnomalyKind.LOST_WRITE, AnomalyKind.VANISHED_READ, AnomalyKind.POLL_SKIP, AnomalyKind.INT_POLL_SKIP);

    private final ViolatedPartition partition;
    private final TracedLog log;
    private final List<MissedMarker> found = new ArrayList<>();

    /** A follower has a batch of a transaction, and has fetched past its marker without receiving it. */
    private record MissedMarker(TracedBatch batch, Hole hole) {}

    MissedMarkers(ViolatedPartition partition) {
        this.partition = partition;
        this.log = partition.traced();
        Map<Long, List<TracedBatch>> open = new HashMap<>();
        for (TracedBatch batch : log.batches()) {
            if (batch.kind() == Kind.TRANSACTIONAL) {
                open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>())
                        .add(batch);
            } else if (batch.kind() == Kind.COMMIT || batch.kind() == Kind.ABORT) {
                open.getOrDefault(batch.producerId(), List.of()).forEach(data -> findMissed(data, batch.baseOffset()));
                open.remove(batch.producerId());
            }
        }
        open.values().stream().flatMap(List::stream).forEach(data -> findMissed(data, Long.MAX_VALUE));
    }

    /** Returns the holes with a marker that a violation needed. */
    Stream<Hole> of(Violation violation) {
        int row = partition.rowOf(violation);
        return found.stream().filter(missed -> explains(missed, violation, row)).map(MissedMarker::hole);
    }

    /**
     * The transaction stays open up to its producer's next marker, and gets that outcome. That affects the offsets in
     * between, and the values that it replaces. It can stop a reader before a plain record, but not make it skip one.
     */
    private boolean explains(MissedMarker missed, Violation violation, int row) {
        if (violation.kind() == AnomalyKind.COMMITTED_TRUNCATION) {
            return isCleanedByFollower(missed, violation, row);
        }
        if (isSkippedPlainRecord(violation)) {
            return violation.offset() < missed.batch.baseOffset() && mayReplace(missed.batch, row);
        }
        return violation.offset() < 0
                || (missed.batch.baseOffset() <= violation.offset() && violation.offset() <= nextMarkerOffset(missed))
                || (row != Records.NONE && mayReplace(missed.batch, row));
    }

    /**
     * With the wrong outcome, the follower's cleaner removes the transaction's records, or earlier ones of their keys.
     */
    private boolean isCleanedByFollower(MissedMarker missed, Violation violation, int row) {
        return row != Records.NONE
                && violation.offset() <= missed.batch.lastOffset()
                && mayReplace(missed.batch, row)
                && partition.index().replicas().lostRecords().stream()
                        .anyMatch(lost -> lost.event() == violation.lastEvent()
                                && lost.replica() == missed.hole.follower()
                                && !lost.replaced());
    }

    /** Returns whether a record outside any transaction is missing, although a reader then received a later one. */
    private boolean isSkippedPlainRecord(Violation violation) {
        Records records = partition.records();
        return MISSING_RECORD.contains(violation.kind())
                && violation.hasRecord()
                && violation.offset() >= 0
                && !records.inTransaction(violation.row())
                && records.firstBetween(
                                violation.offset() + 1,
                                Long.MAX_VALUE,
                                later -> records.lastRead(later) >= violation.lastEvent())
                        != Records.NONE;
    }

    /** Returns the offset of the producer's next marker that the follower has not missed, or {@link Long#MAX_VALUE}. */
    private long nextMarkerOffset(MissedMarker missed) {
        return log.batches().stream()
                .filter(batch -> batch.kind() == Kind.COMMIT || batch.kind() == Kind.ABORT)
                .filter(marker -> marker.producerId() == missed.batch.producerId())
                .mapToLong(TracedBatch::baseOffset)
                .filter(offset -> offset > missed.hole.lastOffset()
                        && log.holes().stream()
                                .noneMatch(hole -> hole.follower() == missed.hole.follower() && hole.contains(offset)))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** If no client has seen a record of the batch, that may be any record of a transaction. */
    private boolean mayReplace(TracedBatch batch, int row) {
        Records records = partition.records();
        return LongStream.rangeClosed(batch.baseOffset(), batch.lastOffset())
                .mapToInt(offset -> RestoredBatches.rowAt(records, offset))
                .flatMap(other -> other == Records.NONE
                        ? IntStream.range(0, records.size()).filter(records::inTransaction)
                        : IntStream.of(other))
                .anyMatch(other -> partition.haveOneKey(row, other));
    }

    /**
     * The batch's own marker is the producer's next one in the trace, or lies before that at an offset that it lacks.
     */
    private void findMissed(TracedBatch batch, long markerOffset) {
        log.holes().stream()
                .filter(hole ->
                        !hole.partial() && hole.timeNanos() - log.firstFetchNanos(batch) >= partition.tombstoneNanos())
                .filter(hole -> LongStream.rangeClosed(
                                Math.max(hole.firstOffset(), batch.lastOffset() + 1),
                                Math.min(hole.lastOffset(), markerOffset))
                        .anyMatch(offset ->
                                offset == markerOffset || log.at(offset).isEmpty()))
                .filter(hole -> !alsoMissed(batch, hole))
                .findFirst()
                .ifPresent(hole -> found.add(new MissedMarker(batch, hole)));
    }

    /** A follower that has also missed the records of a transaction does not need its marker. */
    private boolean alsoMissed(TracedBatch batch, Hole markerHole) {
        return log.holes().stream()
                .anyMatch(hole -> hole.follower() == markerHole.follower()
                        && hole.timeNanos() <= markerHole.timeNanos()
                        && !hole.partial()
                        && hole.contains(batch.baseOffset()));
    }
}
