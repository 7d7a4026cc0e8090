package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.RisingOffsets;
import io.sunder.histories.check.index.RowsByOffset;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.read.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The committed prefix of a partition's log over time. A record is committed once the high watermark has passed it; all
 * in-sync replicas then have it (Kafka's design documentation, "Replication"). The evidence is acknowledgements with
 * acks=all, reads, end offsets, and the high watermarks of replicas. It is indexed on first use.
 *
 * <p>See {@code docs/contributing/contract/evidence.md#the-committed-prefix-only-grows} for a timeline.
 */
public final class CommittedPrefix {
    /** How far a prefix has advanced. */
    public enum Level {
        /** The prefix is below the high watermark. */
        REPLICATED,
        /** Consumers could read the prefix. Under read_committed, it is below the last stable offset. */
        VISIBLE
    }

    /** Evidence that the offsets below {@code endOffset} were committed by the time of an event. */
    public record Commitment(long endOffset, long event) {}

    /**
     * The evidence that still counts after a truncation of committed records.
     *
     * @param sinceEvent only sends from this event on count, or all if it is {@link EventIndex#NONE}
     * @param requestedSinceEvent likewise for end offset requests
     * @param electedEvent likewise for the reports of leaders
     * @param withSurvivors whether earlier records count if they survived
     */
    record Scope(Level level, long sinceEvent, long requestedSinceEvent, long electedEvent, boolean withSurvivors) {
        static Scope all(Level level) {
            return new Scope(level, EventIndex.NONE, EventIndex.NONE, EventIndex.NONE, true);
        }

        /** A scope is looked up for each record, where the generated methods of a record are slow. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Scope that
                    && level == that.level
                    && sinceEvent == that.sinceEvent
                    && requestedSinceEvent == that.requestedSinceEvent
                    && electedEvent == that.electedEvent
                    && withSurvivors == that.withSurvivors;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(sinceEvent);
        }
    }

    private final PartitionEvidence partition;
    private final Records records;
    private final Map<Scope, List<RisingOffsets>> sources = new HashMap<>();
    private final Function<Scope, List<RisingOffsets>> indexer = this::index;
    private @Nullable RowsByOffset committedRows;
    private @Nullable RisingOffsets committedSurvivors;
    private @Nullable RisingOffsets writtenSurvivors;
    private long @Nullable [] firstCommitFromRow;

    CommittedPrefix(PartitionEvidence partition) {
        this.partition = partition;
        this.records = partition.records();
    }

    /** Returns the first evidence that an offset was committed. */
    Optional<Commitment> first(long offset, Scope scope) {
        Commitment first = null;
        for (RisingOffsets source : sources.computeIfAbsent(scope, indexer)) {
            RisingOffsets.Entry entry = source.firstAbove(offset).orElse(null);
            if (entry != null && (first == null || entry.event() < first.event)) {
                first = new Commitment(entry.offset(), entry.event());
            }
        }
        return Optional.ofNullable(first);
    }

    /** Returns the index of the event of {@link #first}, or {@link EventIndex#NEVER}. */
    long firstEvent(long offset, Scope scope) {
        return first(offset, scope).map(Commitment::event).orElse(EventIndex.NEVER);
    }

    private List<RisingOffsets> index(Scope scope) {
        RisingOffsets ofRecords = new RisingOffsets();
        RowsByOffset rows = committedRows();
        for (int i = 0; i < rows.size(); i++) {
            int row = rows.row(i);
            boolean sentSince = records.invoked(row) >= scope.sinceEvent;
            boolean counts = sentSince || (scope.withSurvivors && partition.survived(row));
            if (counts && scope.level == Level.REPLICATED) {
                long settledEvent = sentSince ? EventIndex.NONE : partition.rewrittenEvent(row);
                ofRecords.addHigher(records.offset(row) + 1, Math.max(partition.committedEvent(row), settledEvent));
            } else if (counts && records.wasRead(row)) {
                ofRecords.addHigher(records.offset(row) + 1, records.firstRead(row));
            }
        }
        RisingOffsets endOffsets = partition.index().endOffsets().requestedSince(scope.requestedSinceEvent);
        if (scope.level != Level.REPLICATED) {
            return List.of(ofRecords, endOffsets);
        }
        // A follower can keep the high watermark of a truncated log for any length of time.
        return scope.sinceEvent == EventIndex.NONE
                ? List.of(
                        ofRecords,
                        endOffsets,
                        partition.index().replicas().highWatermarks(),
                        reportedHighWatermarks(report -> true))
                : List.of(
                        ofRecords,
                        endOffsets,
                        reportedHighWatermarks(report -> isOfLeaderSince(report, scope.electedEvent)));
    }

    private boolean isOfLeaderSince(ReplicaReport report, long electedEvent) {
        return report.isPolled()
                && partition.timeline().phases().stream()
                        .anyMatch(phase -> electedEvent <= phase.observedEvent()
                                && phase.observedEvent() <= report.asOfEvent()
                                && phase.state().leader() == report.broker()
                                && phase.state().epoch() == report.epoch());
    }

    /** Returns the high watermarks in some of the observer's reports. A report does not identify a recreated topic. */
    RisingOffsets reportedHighWatermarks(Predicate<ReplicaReport> selected) {
        RisingOffsets reported = new RisingOffsets();
        if (!partition.timeline().mayHaveBeenRecreated(EventIndex.NONE, EventIndex.NEVER)) {
            partition.timeline().replicaReports().stream()
                    .filter(report -> report.highWatermark() > 0 && selected.test(report))
                    .forEach(report -> reported.addLater(report.highWatermark(), report.event()));
        }
        return reported;
    }

    private RowsByOffset committedRows() {
        if (committedRows == null) {
            committedRows = new RowsByOffset(
                    records,
                    row -> records.offset(row) != Event.UNKNOWN_OFFSET
                            && partition.committedEvent(row) != EventIndex.NEVER);
        }
        return committedRows;
    }

    /** Returns the end of the records that were committed before an event and survived until the final read. */
    long survivingEndOffset(long beforeEvent) {
        if (committedSurvivors == null) {
            committedSurvivors = survivors(partition::committedEvent);
        }
        return committedSurvivors.highestBefore(beforeEvent);
    }

    /**
     * Returns the end of the records that were acknowledged or read before an event and survived until the final read.
     */
    long writtenSurvivingEndOffset(long beforeEvent) {
        if (writtenSurvivors == null) {
            writtenSurvivors = survivors(row -> records.ackedWithOffset(row) && !partition.wasRewritten(row)
                    ? records.firstSeen(row)
                    : records.firstRead(row));
        }
        return writtenSurvivors.highestBefore(beforeEvent);
    }

    private RisingOffsets survivors(IntToLongFunction evidenceEvent) {
        RisingOffsets survivors = new RisingOffsets();
        RowsByOffset rows = committedRows();
        for (int i = 0; i < rows.size(); i++) {
            int row = rows.row(i);
            if (partition.survived(row)) {
                // Until its send completes, a retry can write a truncated record to the same offset again.
                survivors.addHigher(
                        records.offset(row) + 1, Math.max(evidenceEvent.applyAsLong(row), records.completed(row)));
            }
        }
        return survivors;
    }

    /** Returns the first event that shows a record committed whose send was invoked after the given event. */
    long firstCommitOfSendAfter(long event) {
        if (firstCommitFromRow == null) {
            firstCommitFromRow = new long[records.size() + 1];
            firstCommitFromRow[records.size()] = EventIndex.NEVER;
            for (int row = records.size() - 1; row >= 0; row--) {
                long committed = isInSendOrder(row) ? partition.committedEvent(row) : EventIndex.NEVER;
                firstCommitFromRow[row] = Math.min(committed, firstCommitFromRow[row + 1]);
            }
        }
        int low = 0;
        int high = records.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int row = middle;
            while (row < high && !isInSendOrder(row)) {
                row++;
            }
            if (row < high && records.invoked(row) <= event) {
                low = row + 1;
            } else {
                high = middle;
            }
        }
        return firstCommitFromRow[low];
    }

    /** Returns whether the row was added by its send. Such rows are in order of invocation. */
    private boolean isInSendOrder(int row) {
        return records.sent(row) && !records.isCopy(row) && !records.readTooEarly(row);
    }
}
