package io.sunder.histories.explain;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.explain.Selection.SliceOperation;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Optional;

/**
 * The events that prove a finding: those that it refers to, all events of its record and the neighbouring records, the
 * polls that skipped the record together with the records at the edges of their gaps, and the final read.
 */
final class Proof {
    /** Maximum number of skipping readers to include. */
    private static final int MAX_READERS = 8;

    private final HistoryIndex historyIndex;
    private final LongOpenHashSet events = new LongOpenHashSet();
    private final LongOpenHashSet referenced;
    private final IntOpenHashSet partitions = new IntOpenHashSet();
    private final Selection kept = new Selection();
    private final LongOpenHashSet readers = new LongOpenHashSet();
    private Optional<PartitionFinalRead> finalRead = Optional.empty();

    Proof(HistoryIndex historyIndex, AnomalyExample example) {
        this.historyIndex = historyIndex;
        this.referenced = new LongOpenHashSet(example.events());
        events.addAll(referenced);
        for (int partition = 0; partition < historyIndex.partitionCount(); partition++) {
            if (historyIndex.partition(partition).name().equals(example.partition())) {
                partitions.add(partition);
                addEvidence(partition, example);
            }
        }
        events.remove(Records.NONE);
    }

    private void addEvidence(int partition, AnomalyExample example) {
        PartitionIndex partitionIndex = historyIndex.partition(partition);
        Records records = partitionIndex.records();
        IntOpenHashSet rows = new IntOpenHashSet();
        example.value()
                .map(value -> records.rowOf(historyIndex.values().of(value.text(), value.integer())))
                .filter(row -> row != Records.NONE)
                .ifPresent(row -> rows.add(row.intValue()));
        LongOpenHashSet offsets = new LongOpenHashSet();
        example.offset().ifPresent(offsets::add);
        rows.forEach(row -> offsets.addAll(records.offsetsOf(row)));
        offsets.forEach(offset -> rows.addAll(records.rowsAt(offset)));
        rows.forEach(row -> addWithReads(partition, row));
        for (long offset : offsets) {
            addBoundary(partition, offset - 1);
            addBoundary(partition, offset + 1);
            addSkips(partition, partitionIndex.gaps(), offset);
        }
        for (PartitionIndex.PollRegression back : partitionIndex.pollRegressions()) {
            if (referenced.contains(back.event())) {
                events.add(back.previousEvent());
                addBoundary(partition, back.previousOffset());
                addWithReads(partition, back.row());
            }
        }
        finalRead = historyIndex.finalRead(partition);
        finalRead.ifPresent(read -> {
            events.add(read.requestEvent());
            addBoundary(partition, read.reached() - 1);
        });
    }

    /** Includes a record with its send, and the first and last polls that returned it. */
    private void addWithReads(int partition, int row) {
        Records records = historyIndex.partition(partition).records();
        record(partition, row);
        if (records.wasRead(row)) {
            events.add(records.firstRead(row));
            events.add(records.lastRead(row));
        }
    }

    /** Includes the record at the edge of a reader's step and its send, so that the step remains in the slice. */
    private void addBoundary(int partition, long offset) {
        Records records = historyIndex.partition(partition).records();
        int row = offset < 0 ? Records.NONE : records.at(offset);
        if (row != Records.NONE) {
            record(partition, row);
        }
    }

    private void record(int partition, int row) {
        Records records = historyIndex.partition(partition).records();
        kept.keepRecord(partition, records.value(row));
        if (records.sent(row)) {
            events.add(records.invoked(row));
        }
    }

    private void addSkips(int partition, Gaps gaps, long offset) {
        LongOpenHashSet skipping = new LongOpenHashSet();
        for (int gap = 0; gap < gaps.size() && skipping.size() < MAX_READERS; gap++) {
            if (gaps.from(gap) < offset && offset < gaps.to(gap) && skipping.add(gaps.process(gap))) {
                events.add(gaps.before(gap));
                events.add(gaps.completed(gap));
                addBoundary(partition, gaps.from(gap));
                addBoundary(partition, gaps.to(gap));
            }
        }
    }

    /**
     * Returns whether a poll returned one of the proof's records to one of its readers. All such polls must be kept, or
     * the reader would appear to have skipped the record.
     */
    boolean returned(Event event) {
        if (!readers.contains(event.process())) {
            return false;
        }
        for (int group = 0; group < event.groups(); group++) {
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                if (kept.keepsRecord(event.groupPartition(group), event.recordValue(i))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the proof includes an operation. */
    boolean has(SliceOperation operation) {
        return events.contains(operation.invoke()) || events.contains(operation.complete());
    }

    /** Returns the ids of the affected partitions. */
    IntOpenHashSet partitions() {
        return partitions;
    }

    /** Returns whether an event is the poll with which the final read reached its end. */
    private boolean endsFinalRead(Event event, int partition, long offset) {
        return partitions.contains(partition)
                && finalRead
                        .filter(read ->
                                read.includesPoll(event.process(), event.index()) && offset == read.reached() - 1)
                        .isPresent();
    }

    /** Includes all values that were read but never sent, in any partition. No send would include them. */
    void addUnsent() {
        for (int partition = 0; partition < historyIndex.partitionCount(); partition++) {
            Records records = historyIndex.partition(partition).records();
            for (int row = 0; row < records.size(); row++) {
                if (!records.sent(row)) {
                    kept.keepRecord(partition, records.value(row));
                }
            }
        }
    }

    /** Adds the proof's records to a selection, whether or not they were sent. */
    void keepRecords(Selection selection) {
        selection.keepRecords(kept);
    }

    /**
     * Returns a pass that completes the proof. It adds the first and last records (or all records) of each poll that
     * the finding refers to, the last poll of the final read, and the reading processes.
     */
    HistoryVisitor pollBoundaries(boolean all) {
        return new HistoryVisitor() {
            @Override
            public void completed(Event event, OpenOperation operation) {
                if (event.type() == EventType.OK && event.groups() > 0) {
                    addPoll(event, operation.invokeIndex(), all);
                }
            }
        };
    }

    private void addPoll(Event event, long invokeIndex, boolean all) {
        boolean isReferenced = referenced.contains(invokeIndex) || referenced.contains(event.index());
        for (int group = 0; group < event.groups(); group++) {
            int partition = event.groupPartition(group);
            int first = event.groupStart(group);
            int last = event.groupEnd(group) - 1;
            for (int i = first; i <= last; i++) {
                long offset = event.recordOffset(i);
                if (isReferenced && (all || i == first || i == last)) {
                    addBoundary(partition, offset);
                    // After a truncation, the poll's own record is not the last one at its offset.
                    int row = historyIndex.partition(partition).records().rowOf(event.recordValue(i));
                    if (row != Records.NONE) {
                        record(partition, row);
                    }
                }
                if (endsFinalRead(event, partition, offset)) {
                    events.add(event.index());
                }
            }
        }
        if (events.contains(event.index()) || events.contains(invokeIndex)) {
            readers.add(event.process());
        }
    }
}
