package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.CleanupPolicy;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides where a consumer may resume after a truncation has removed its position. It goes back to where the logs diverge
 * (KIP-320), or resets to the end of the new log. Either way, its next record was written after the election. The
 * caller rules on a reset to the start of the log, because that depends on what has been deleted.
 */
public final class Rewinds {
    private final PartitionEvidence partition;
    private final Records records;
    private final Truncations truncations;
    private final Losses losses;

    Rewinds(PartitionEvidence partition, Truncations truncations, Losses losses) {
        this.partition = partition;
        this.records = partition.records();
        this.truncations = truncations;
        this.losses = losses;
    }

    /**
     * A consumer's step back.
     *
     * @param position the offset after the last record that it had received or committed
     * @param positionEvent index of the event that shows that position
     * @param row the record that it received at {@code offset}, or {@link Records#NONE} if that is not known
     * @param detectedEvent index of the event that shows it at {@code offset}
     * @param mayResetToEnd whether its {@code auto.offset.reset} may be {@code latest}
     */
    public record Rewind(
            long position, long positionEvent, long offset, int row, long detectedEvent, boolean mayResetToEnd) {}

    /** Returns whether a truncation that may have removed a consumer's position can have moved it to an offset. */
    public boolean isPossible(Rewind step) {
        long writtenAfterEvent = losses.sentBelow(step.position, step.positionEvent);
        return truncations.lossy().stream()
                        .anyMatch(truncation -> truncation.covers(step.offset, writtenAfterEvent, step.detectedEvent)
                                && !isOfOldLog(step.row, truncation)
                                && (step.mayResetToEnd || !divergesBelow(step.offset, truncation)))
                || mayBeStableOffset(step.offset, step.detectedEvent);
    }

    /** Returns whether the record before an offset was written after a truncation, and in the log that it began. */
    private boolean divergesBelow(long offset, Truncation truncation) {
        return truncation.equals(truncations.lossy().get(truncations.lossy().size() - 1))
                && partition.contract().cleanupPolicy() == CleanupPolicy.DELETE
                && records.rowsAt(offset - 1)
                        .intStream()
                        .anyMatch(row -> partition.survived(row) && records.invoked(row) > truncation.latestEvent());
    }

    /** Returns whether a record cannot be in the log that a truncation began. A follower may serve the old one for longer. */
    private boolean isOfOldLog(int row, Truncation truncation) {
        if (row == Records.NONE || partition.contract().followerReads()) {
            return false;
        }
        List<Truncation> all = truncations.all();
        int position = all.indexOf(truncation);
        boolean writtenBefore = records.ackedWithOffset(row)
                && records.completed(row) < truncation.election().earliestEvent()
                && !partition.wasRewritten(row);
        boolean replaced = records.rowsAt(records.offset(row))
                .intStream()
                .anyMatch(other -> other != row && partition.survived(other));
        // The election may have restored what an earlier one removed, and a later one may remove what it wrote.
        return (writtenBefore && !mayRemove(all.subList(0, position), row))
                || (replaced && !mayRemove(all.subList(position + 1, all.size()), row));
    }

    private boolean mayRemove(List<Truncation> others, int row) {
        return others.stream()
                .anyMatch(other -> other.covers(records.offset(row), records.invoked(row), EventIndex.NEVER));
    }

    /** The end of the new log is its last stable offset, which falls back to a transaction that has lost its marker. */
    private boolean mayBeStableOffset(long offset, long detectedEvent) {
        return partition.index().hasTransactions()
                && IntStream.range(0, records.size())
                        .anyMatch(row -> records.inTransaction(row)
                                && records.offset(row) <= offset
                                && !losses.ofMarker(row, detectedEvent).isForbidden());
    }
}
