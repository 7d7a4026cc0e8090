package io.sunder.histories.check;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Optional;

/**
 * Tracks the end offsets returned to each process. Indexing keeps those that decrease or that exclude an acknowledged
 * record, and two checkers evaluate them.
 */
final class EndOffsets {
    private static final long NONE = -1;

    private static final class LastEndOffsets {
        private final Int2LongOpenHashMap offsets = new Int2LongOpenHashMap();
        private final Int2LongOpenHashMap events = new Int2LongOpenHashMap();

        private LastEndOffsets() {
            offsets.defaultReturnValue(NONE);
        }
    }

    private final Long2ObjectOpenHashMap<LastEndOffsets> byProcess = new Long2ObjectOpenHashMap<>();

    void onResponse(PartitionIndex index, int partition, Event event, int i, OpenOperation request) {
        long endOffset = event.endOffset(i);
        index.endOffset(endOffset, event.index());
        LastEndOffsets seen = byProcess.computeIfAbsent(event.process(), process -> new LastEndOffsets());
        long previous = seen.offsets.put(partition, endOffset);
        long previousEvent = seen.events.put(partition, event.index());
        if (endOffset < previous) {
            index.endOffsetDrops()
                    .add(new PartitionIndex.EndOffsetDrop(
                            event.process(), previous, previousEvent, endOffset, event.index()));
        }
        if (endOffset <= highestAckedAtRequest(request, partition)) {
            index.shortEndOffsets()
                    .add(new PartitionIndex.ShortEndOffset(
                            event.process(), request.invokeIndex(), event.index(), endOffset));
        }
    }

    private static long highestAckedAtRequest(OpenOperation request, int partition) {
        for (int note = 0; note < request.notes(); note++) {
            if (request.partition(note) == partition) {
                return request.mark(note);
            }
        }
        return NONE;
    }

    /**
     * Detects {@code end-offset-regression}: the end offsets returned to one process decrease. If a record between them
     * was lost or replaced, only that is reported, because the regression is a consequence.
     */
    static PartitionFindings regressions(PartitionCheck partition) {
        PartitionFindings found = new PartitionFindings(partition);
        if (partition.index().endOffsetDrops().isEmpty()) {
            return found;
        }
        Records records = partition.records();
        RowsByOffset reportedRecords = new RowsByOffset(
                records,
                row -> records.offset(row) != Event.UNKNOWN_OFFSET
                        && (partition.reportedRecords().missing(row) || records.conflicting(row)));
        for (PartitionIndex.EndOffsetDrop drop : partition.index().endOffsetDrops()) {
            if (reportedRecords.firstAtOrBeyond(drop.endOffset()) == reportedRecords.firstAtOrBeyond(drop.previous())) {
                found.addAnomaly(
                        AnomalyKind.END_OFFSET_REGRESSION,
                        partition.allowances().lossOfCommitted(drop.previousEvent(), drop.event()),
                        () -> found.evidence(
                                drop.endOffset(),
                                Records.NONE,
                                "process " + drop.process() + " received end offset " + drop.previous() + " of "
                                        + partition.name() + " (" + partition.at(drop.previousEvent())
                                        + ") and later the smaller end offset " + drop.endOffset() + " ("
                                        + partition.at(drop.event())
                                        + ")",
                                drop.previousEvent(),
                                drop.event()));
            }
        }
        return found;
    }

    /**
     * Detects {@code stale-end-offset}: an end offset at or below the offset of a record that was acknowledged before
     * the request. This applies only to acks=all, because other acknowledgements do not wait for the high watermark,
     * which is what an end offset reports. Lost records and end offset regressions are skipped, because they have their
     * own findings.
     */
    static PartitionFindings stale(PartitionCheck partition) {
        PartitionFindings found = new PartitionFindings(partition);
        if (partition.contract().acks() != Acks.ALL
                || partition.index().shortEndOffsets().isEmpty()) {
            return found;
        }
        LongOpenHashSet drops = new LongOpenHashSet();
        partition.index().endOffsetDrops().forEach(drop -> drops.add(drop.event()));
        StableOffsets stable = new StableOffsets(partition);
        for (PartitionIndex.ShortEndOffset response : partition.index().shortEndOffsets()) {
            int row = partition.firstAckedAtOrBeyond(response.endOffset());
            boolean stale = row != Records.NONE && partition.records().completed(row) < response.requestEvent();
            if (stale && !drops.contains(response.event())) {
                stale(found, stable, response, row);
            }
        }
        return found;
    }

    private static void stale(
            PartitionFindings found, StableOffsets stable, PartitionIndex.ShortEndOffset response, int row) {
        PartitionCheck partition = found.partition();
        Records records = partition.records();
        long acked = records.completed(row);
        Optional<String> clause = stable.heldBack(
                        response.endOffset(), response.requestEvent(), response.event(), acked)
                .or(() -> partition.allowances().staleEndOffset(acked, response.requestEvent(), response.event()))
                .or(() -> openAtOldLeader(partition, stable, response, acked))
                .or(() -> partition.allowances().lossOfCommitted(records.invoked(row), response.event()));
        found.addAnomaly(
                AnomalyKind.STALE_END_OFFSET,
                clause,
                () -> found.evidence(
                                records.offset(row),
                                row,
                                "process " + response.process() + " received end offset " + response.endOffset()
                                        + " of "
                                        + partition.name() + " (" + partition.at(response.event())
                                        + "; the end offset is exclusive), although value "
                                        + partition.value(row) + " had been acknowledged at offset "
                                        + records.offset(row)
                                        + " (" + partition.at(acked) + ") before the request",
                                acked,
                                response.requestEvent(),
                                response.event())
                        .withContext(response.requestEvent(), response.event()));
    }

    /**
     * Returns the clause for a transaction that is still open on a deposed leader. A commit is acknowledged before its
     * markers are written, so only the new leader may have the marker, regardless of what consumers have read since the
     * election.
     */
    private static Optional<String> openAtOldLeader(
            PartitionCheck partition, StableOffsets stable, PartitionIndex.ShortEndOffset response, long acked) {
        long seenClosed = Math.min(partition.log().committedAt(response.endOffset()), response.requestEvent());
        return stable.heldBack(response.endOffset(), seenClosed, response.event(), acked)
                .flatMap(open -> partition
                        .allowances()
                        .staleEndOffset(seenClosed, response.requestEvent(), response.event())
                        .map(old -> open + "; " + old));
    }
}
