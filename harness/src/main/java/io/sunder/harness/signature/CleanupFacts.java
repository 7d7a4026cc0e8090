package io.sunder.harness.signature;

import io.sunder.harness.signature.TracedLog.Hole;
import io.sunder.histories.check.index.PartitionIndex.SendAttributes;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.history.Event;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TracedBatch.Kind;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Derives whether a follower missed a tombstone or a transaction marker, because its leader had removed it before the
 * follower fetched its offset. The facts hold only if the removal kept to {@code delete.retention.ms}.
 */
final class CleanupFacts {
    private static final Set<AnomalyKind> MISSING_RECORD =
            Set.of(AnomalyKind.LOST_WRITE, AnomalyKind.VANISHED_READ, AnomalyKind.POLL_SKIP, AnomalyKind.INT_POLL_SKIP);

    private final ViolatedPartition partition;
    private final TracedLog log;
    private final long retentionNanos;
    private @Nullable List<MissedMarker> missedMarkers;

    /** A follower has a batch of a transaction, and has fetched past its marker without receiving it. */
    private record MissedMarker(TracedBatch batch, Hole hole) {}

    CleanupFacts(ViolatedPartition partition) {
        this.partition = partition;
        this.log = partition.traced();
        this.retentionNanos = TimeUnit.MILLISECONDS.toNanos(partition
                .history()
                .contract(partition.index().name())
                .lifetimes()
                .tombstoneMs());
    }

    /** Returns the fact that explains a violation, if there is one. */
    Set<Fact> of(Violation violation) {
        if (log.holes().isEmpty()) {
            return Set.of();
        }
        int row = violation.hasRecord() ? violation.row() : partition.records().at(violation.offset());
        if (row != Records.NONE && missedDeletion(row, violation)) {
            return Set.of(Fact.TOMBSTONE_CLEANED_BEFORE_FETCH);
        }
        return missedMarkers().stream()
                        .anyMatch(missed ->
                                missed.hole.event() <= violation.lastEvent() && explains(missed, violation, row))
                ? Set.of(Fact.MARKER_CLEANED_BEFORE_FETCH)
                : Set.of();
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

    /** With the wrong outcome, the follower's cleaner removes the transaction's records, or earlier ones of their keys. */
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

    /** Returns whether a follower missed a record, and also a tombstone that is that record or a later one of its key. */
    private boolean missedDeletion(int row, Violation violation) {
        Records records = partition.records();
        return log.holes().stream()
                .filter(hole -> hole.contains(violation.offset()) && hole.event() <= violation.lastEvent())
                .anyMatch(hole -> IntStream.range(0, records.size())
                        .filter(other -> sends().isTombstone(other) && haveOneKey(row, other))
                        .filter(other -> records.offset(other) == Event.UNKNOWN_OFFSET
                                || records.offset(other) >= violation.offset())
                        .mapToLong(other -> partition.history().times().earliestNanos(records.invoked(other)))
                        .anyMatch(sentNanos -> hole.timeNanos() - sentNanos >= retentionNanos));
    }

    /** If no client has seen a record of the batch, that may be any record of a transaction. */
    private boolean mayReplace(TracedBatch batch, int row) {
        Records records = partition.records();
        return LongStream.rangeClosed(batch.baseOffset(), batch.lastOffset())
                .mapToInt(offset -> RestoredBatches.rowAt(records, offset))
                .flatMap(other -> other == Records.NONE
                        ? IntStream.range(0, records.size()).filter(records::inTransaction)
                        : IntStream.of(other))
                .anyMatch(other -> haveOneKey(row, other));
    }

    private boolean haveOneKey(int row, int other) {
        Records records = partition.records();
        return sends().recordKey(records.original(row)) == sends().recordKey(records.original(other));
    }

    private SendAttributes sends() {
        return partition.index().sendAttributes();
    }

    private List<MissedMarker> missedMarkers() {
        if (missedMarkers == null) {
            List<MissedMarker> found = new ArrayList<>();
            Map<Long, List<TracedBatch>> open = new HashMap<>();
            for (TracedBatch batch : log.batches()) {
                if (batch.kind() == Kind.TRANSACTIONAL) {
                    open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>())
                            .add(batch);
                } else if (batch.kind() == Kind.COMMIT || batch.kind() == Kind.ABORT) {
                    open.getOrDefault(batch.producerId(), List.of())
                            .forEach(data -> findMissed(data, batch.baseOffset(), found));
                    open.remove(batch.producerId());
                }
            }
            open.values().stream().flatMap(List::stream).forEach(data -> findMissed(data, Long.MAX_VALUE, found));
            missedMarkers = found;
        }
        return missedMarkers;
    }

    /** The batch's own marker is the producer's next one in the trace, or lies before that at an offset that it lacks. */
    private void findMissed(TracedBatch batch, long markerOffset, List<MissedMarker> found) {
        log.holes().stream()
                .filter(hole -> !hole.partial() && hole.timeNanos() - log.firstFetchNanos(batch) >= retentionNanos)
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
