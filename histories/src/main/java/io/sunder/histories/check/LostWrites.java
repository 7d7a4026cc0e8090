package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.PartitionFindings.AnomalyEvidence;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Detects lost records. {@code lost-write}: an acknowledged record was never read, although a reader passed its offset
 * or the final read was complete; this is {@code legal-loss} if a clause allows it. {@code unseen}: an acknowledged
 * record was never read, and no reader passed it; this is a violation only if a complete final read ended before its
 * offset.
 *
 * <p>If other records of the same transaction were read, {@link TornTransactions} reports the record instead.
 *
 * <p>A reader that starts in the middle of the log proves nothing about earlier offsets. A reader has passed an offset
 * only if it started at the beginning, read on both sides of the offset, or read beyond it in a history that records no
 * assignments.
 */
final class LostWrites {
    private final PartitionCheck partition;
    private final Records records;
    private final Gaps gaps;
    private final int[] skippedInGap;
    private final Optional<String> heldBack;
    private final PartitionFindings found;

    private LostWrites(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.gaps = partition.index().gaps();
        this.skippedInGap = findSkippedRows();
        this.heldBack = partition
                .finalRead()
                .flatMap(read -> new StableOffsets(partition)
                        .heldBack(read.targetOffset(), read.requestEvent(), read.responseEvent(), Long.MAX_VALUE));
        this.found = new PartitionFindings(partition);
    }

    static PartitionFindings check(PartitionCheck partition) {
        LostWrites check = new LostWrites(partition);
        OptionalLong deletedSince = partition.cluster().deletedSince(partition.name());
        if (deletedSince.isPresent()) {
            check.lostWithTopic(deletedSince.getAsLong());
        } else {
            check.unread();
        }
        return check.found;
    }

    /** Returns, for each row, the first gap in which a reader skipped it. */
    private int[] findSkippedRows() {
        int[] findSkippedRows = new int[gaps.size() == 0 ? 0 : records.size()];
        Arrays.fill(findSkippedRows, Records.NONE);
        for (int i = 0; i < gaps.size(); i++) {
            int gap = i;
            if (gaps.kind(gap) != Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
                partition.forEachSkipped(
                        gap,
                        row -> findSkippedRows[row] =
                                findSkippedRows[row] == Records.NONE ? gap : findSkippedRows[row]);
            }
        }
        return findSkippedRows;
    }

    /** Reports all records of a topic that disappeared unexpectedly as lost, even those that were read. */
    private void lostWithTopic(long detectedEvent) {
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && records.completed(row) < detectedEvent) {
                String detail = ", but the topic no longer exists (" + partition.at(detectedEvent) + ")";
                lost(AnomalyKind.LOST_WRITE, row, Optional.empty(), detectedEvent, detail);
            }
        }
    }

    private void unread() {
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && !records.wasRead(row)) {
                unread(row);
            }
        }
    }

    /** Classifies an unread record by the first applicable proof that it is missing. */
    private void unread(int row) {
        long offset = records.offset(row);
        int rowAtOffset = offset == Event.UNKNOWN_OFFSET ? Records.NONE : records.at(offset);
        Optional<PartitionFinalRead> end =
                partition.finalRead().filter(read -> read.complete() && records.completed(row) < read.requestEvent());
        if (rowAtOffset != Records.NONE && rowAtOffset != row && records.wasReadAt(rowAtOffset, offset)) {
            replaced(row, rowAtOffset);
        } else if (rowAtOffset != Records.NONE
                && skippedInGap.length > 0
                && skippedInGap[rowAtOffset] != Records.NONE) {
            skipped(row, skippedInGap[rowAtOffset]);
        } else if (offset != Event.UNKNOWN_OFFSET && offset < partition.index().highestUnassignedRead()) {
            beyond(row);
        } else if (offset == Event.UNKNOWN_OFFSET && isPassedInOrder(row)) {
            passedInOrder(row);
        } else if (end.isPresent()) {
            missing(row, end.get());
        } else {
            found.note(
                    AnomalyKind.UNSEEN,
                    Optional.empty(),
                    () -> evidence(row, ", but no consumer read it or read past it", Records.NONE));
        }
    }

    private void replaced(int row, int other) {
        long detectedEvent = records.firstRead(other);
        String detail = ", but consumers read value " + partition.value(other) + " at that offset ("
                + partition.at(detectedEvent) + ")";
        lost(AnomalyKind.LOST_WRITE, row, Optional.empty(), detectedEvent, detail);
    }

    private void skipped(int row, int gap) {
        long detectedEvent = gaps.completed(gap);
        Optional<String> deletion = partition.compaction().deletion(gaps.kind(gap), row, detectedEvent);
        lost(
                AnomalyKind.LOST_WRITE,
                row,
                deletion,
                detectedEvent,
                ", but it was never consumed: " + partition.describeGap(gap));
    }

    private void beyond(int row) {
        long detectedEvent = partition.index().highestUnassignedReadEvent();
        String detail = ", but it was never consumed, although a consumer reached offset "
                + partition.index().highestUnassignedRead() + " (" + partition.at(detectedEvent) + ")";
        Optional<String> deletion = partition.compaction().deletion(Gaps.Kind.FROM_BEGINNING, row, detectedEvent);
        lost(AnomalyKind.LOST_WRITE, row, deletion, detectedEvent, detail);
    }

    /**
     * Returns whether a reader received a record that was sent after this one was acknowledged. Used without offsets.
     */
    private boolean isPassedInOrder(int row) {
        int later = partition.index().latestSentRead();
        return later != Records.NONE && records.invoked(later) > records.completed(row);
    }

    private void passedInOrder(int row) {
        long detectedEvent = partition.index().latestSentReadEvent();
        String detail = ", but it was never consumed, although a consumer received value "
                + partition.value(partition.index().latestSentRead()) + " (" + partition.at(detectedEvent)
                + "), which was sent later";
        Optional<String> deletion =
                partition.allowances().deletion(Event.UNKNOWN_OFFSET, Gaps.Kind.FROM_BEGINNING, detectedEvent);
        lost(AnomalyKind.LOST_WRITE, row, deletion, detectedEvent, detail);
    }

    private void missing(int row, PartitionFinalRead read) {
        boolean beyondEnd = records.offset(row) >= read.targetOffset();
        Optional<String> pending = heldBack.or(() -> notReplicatedYet(row, read));
        if (beyondEnd && pending.isPresent()) {
            found.note(
                    AnomalyKind.UNSEEN,
                    pending,
                    () -> evidence(
                            row,
                            ", and the final read ended before it at " + read.targetOffset(),
                            read.responseEvent()));
        } else if (beyondEnd) {
            lost(AnomalyKind.UNSEEN, row, Optional.empty(), read.responseEvent(), notFound(partition, read));
        } else {
            Optional<String> deletion =
                    partition.compaction().deletion(Gaps.Kind.FROM_BEGINNING, row, read.responseEvent());
            lost(AnomalyKind.LOST_WRITE, row, deletion, read.responseEvent(), notFound(partition, read));
        }
    }

    static String notFound(PartitionCheck partition, PartitionFinalRead read) {
        return ", but the final read of process " + read.process()
                + " did not find it in the log, which ended at " + read.targetOffset() + " ("
                + partition.at(read.responseEvent()) + ")";
    }

    /**
     * Returns the clause for an acks=1 record whose leader is unchanged and has kept its disk: it may still be
     * replicated.
     */
    private Optional<String> notReplicatedYet(int row, PartitionFinalRead read) {
        boolean pending = partition.acks(row) == Acks.LEADER
                && partition
                        .cluster()
                        .succession(partition.name(), records.invoked(row), read.responseEvent())
                        .isEmpty()
                && partition
                        .cluster()
                        .leaderLostDisk(partition.name(), records.completed(row), read.responseEvent())
                        .isEmpty();
        return pending
                ? Optional.of(
                        "acks=1: a record is acknowledged before it is replicated, but is visible only afterwards")
                : Optional.empty();
    }

    private void lost(AnomalyKind kind, int row, Optional<String> deletion, long detectedEvent, String detail) {
        found.reportedRecords().addMissing(row, deletion.isPresent());
        if (isInOtherPartition(records.value(row))) {
            return;
        }
        Optional<String> clause =
                deletion.isPresent() ? deletion : partition.allowances().loss(row, detectedEvent);
        if (partition.torn().seen(records.operation(row))) {
            found.missing().add(new TornTransactions.Missing(partition, row, clause, detectedEvent, detail));
        } else {
            found.addAnomaly(
                    clause.isPresent() ? AnomalyKind.LEGAL_LOSS : kind,
                    clause,
                    () -> evidence(row, detail, detectedEvent));
        }
    }

    /**
     * Returns whether the value was read in another partition to which it was not sent. That is reported as a phantom.
     */
    private boolean isInOtherPartition(long value) {
        HistoryIndex history = partition.history();
        for (int other = 0; other < history.partitionCount(); other++) {
            Records candidate = history.partition(other).records();
            boolean possible = other != partition.number() && candidate.unsentValues() > 0;
            int row = possible ? candidate.rowOf(value) : Records.NONE;
            if (row != Records.NONE && candidate.wasRead(row) && !candidate.sent(row)) {
                return true;
            }
        }
        return false;
    }

    private AnomalyEvidence evidence(int row, String detail, long detectedEvent) {
        long offset = records.offset(row);
        String where = offset == Event.UNKNOWN_OFFSET ? "at an unknown offset" : "at offset " + offset;
        String text = "value " + partition.value(row) + " was acknowledged " + where + " of " + partition.name() + " ("
                + partition.at(records.completed(row)) + ")" + detail;
        return found.evidence(offset, row, text, records.invoked(row), records.completed(row), detectedEvent)
                .withContext(
                        records.invoked(row), detectedEvent == Records.NONE ? records.completed(row) : detectedEvent);
    }
}
