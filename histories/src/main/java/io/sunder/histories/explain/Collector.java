package io.sunder.histories.explain;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.explain.Selection.SliceOperation;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A pass that collects the contents of a slice: the selected operations with their readers' assignments, all nemesis
 * events, and the observer events that report a change in an affected partition.
 */
final class Collector implements HistoryVisitor {
    /** Maximum number of operations in a slice. */
    static final int MAX_OPERATIONS = 200_000;

    private final Predicate<SliceOperation> filter;
    private final Proof proof;
    private final HistoryIndex historyIndex;
    private final List<SliceOperation> operations = new ArrayList<>();
    private final LongArrayList contextEvents = new LongArrayList();
    private final Long2ObjectOpenHashMap<SliceOperation> assignments = new Long2ObjectOpenHashMap<>();
    private final ObserverRows observerRows = new ObserverRows();

    Collector(Predicate<SliceOperation> filter, Proof proof, HistoryIndex historyIndex) {
        this.filter = filter;
        this.proof = proof;
        this.historyIndex = historyIndex;
    }

    List<SliceOperation> operations() {
        return operations;
    }

    /** Returns whether there were more operations than a slice may contain. */
    boolean overflowed() {
        return operations.size() > MAX_OPERATIONS;
    }

    /** Returns the indexes of the selected nemesis, observer and rebalance events. */
    LongArrayList contextEvents() {
        LongArrayList events = observerRows.events();
        events.addAll(contextEvents);
        return events;
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        operation.noteSends(event);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        operation(operation, event.index(), proof.returned(event));
    }

    @Override
    public void neverCompleted(OpenOperation operation) {
        operation(operation, SliceOperation.NEVER, false);
    }

    private void operation(OpenOperation open, long completed, boolean returned) {
        SliceOperation operation = SliceOperation.of(open, completed);
        boolean assigns = open.kind() == OperationKind.ASSIGN || open.kind() == OperationKind.SUBSCRIBE;
        if (overflowed()) {
            return;
        }
        if (returned || filter.test(operation)) {
            SliceOperation assignment = open.kind().polls() || assigns ? assignments.remove(open.process()) : null;
            if (assignment != null && !assigns) {
                operations.add(assignment);
            }
            operations.add(operation);
        } else if (assigns) {
            assignments.put(open.process(), operation); // kept only if it is the last one before a selected poll
        }
    }

    @Override
    public void rebalanced(Event event) {
        for (int i = 0; i < event.partitionCount(); i++) {
            if (proof.partitions().contains(event.partition(i))) {
                contextEvents.add(event.index());
                return;
            }
        }
    }

    @Override
    public void nemesis(Event event) {
        contextEvents.add(event.index());
    }

    @Override
    public void observed(Event event) {
        ObserverEvent value = event.observed();
        if (value instanceof ObserverEvent.PartitionReports reports) {
            for (int partition : proof.partitions()) {
                observerRows.add(
                        event.index(),
                        reports,
                        new PartitionName(historyIndex.partition(partition).name()));
            }
        } else {
            contextEvents.add(event.index());
        }
    }
}
