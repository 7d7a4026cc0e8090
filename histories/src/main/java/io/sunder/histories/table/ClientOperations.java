package io.sunder.histories.table;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.write.CsvTable;
import io.sunder.histories.table.ClientOperation.Item;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Lists the operations of a history in order of completion, followed by those that never completed. */
public final class ClientOperations implements HistoryVisitor {
    private static final String COLUMNS = "client,operation,outcome,invoked_s,completed_s,final_read,"
            + "action,partition,offset,value,error,process,invoke_event,complete_event";

    /** The only row of an operation without records or partitions. */
    private static final List<Item> NO_ITEM = List.of(new Item("", "", Event.UNKNOWN_OFFSET, Optional.empty()));

    private final HistoryIndex history;
    private final Consumer<ClientOperation> consumer;
    private final List<ClientOperation> unfinished = new ArrayList<>();

    /** The final read of each partition, by its id. */
    private final List<Optional<PartitionFinalRead>> finalReads;

    /** The first event of the final read of each process that has one. */
    private final Map<Long, Long> finalReaders = new HashMap<>();

    private ClientOperations(HistoryIndex history, Consumer<ClientOperation> consumer) {
        this.history = history;
        this.consumer = consumer;
        this.finalReads = IntStream.range(0, history.partitionCount())
                .mapToObj(history::finalRead)
                .toList();
        finalReads.stream()
                .flatMap(Optional::stream)
                .filter(read -> !read.isDeclared())
                .forEach(read -> finalReaders.merge(read.process(), read.seekEvent(), Math::min));
    }

    /** Passes on each operation of a history, which is read a second time. */
    public static void forEach(HistorySource source, HistoryIndex history, Consumer<ClientOperation> consumer) {
        ClientOperations operations = new ClientOperations(history, consumer);
        HistoryReader.read(source, history.partitionIds(), history.values(), operations);
        operations.unfinished.sort(Comparator.comparingLong(ClientOperation::invokeEvent));
        operations.unfinished.forEach(consumer);
    }

    /** Writes a table with a row for each item of each operation. */
    public static void write(HistorySource source, HistoryIndex history, Writer text) throws IOException {
        CsvTable out = new CsvTable(text, COLUMNS);
        forEach(source, history, operation -> {
            for (Item item : operation.items().isEmpty() ? NO_ITEM : operation.items()) {
                out.text(operation.client())
                        .text(operation.f())
                        .verbatim(operation.outcome().json());
                out.seconds(operation.invokedNanos()).seconds(operation.completedNanos());
                out.flag(operation.finalRead()).text(item.action()).text(item.partition());
                out.number(item.offset())
                        .text(item.value().map(RecordValue::text).orElse(""));
                out.text(operation.error()).number(operation.process());
                out.number(operation.invokeEvent())
                        .number(operation.completeEvent())
                        .endRow();
            }
        });
        out.end();
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        operation.noteSends(event);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        consumer.accept(of(operation, event, event.index(), event.time()));
    }

    @Override
    public void neverCompleted(OpenOperation operation) {
        unfinished.add(of(operation, new Event(), -1, -1));
    }

    private ClientOperation of(OpenOperation operation, Event end, long completeEvent, long completedNanos) {
        List<Item> items = new ArrayList<>();
        boolean finalRead = end.kind() == OperationKind.READ_COMPLETE
                || (completeEvent < 0 ? operation.invokeIndex() : completeEvent)
                        >= finalReaders.getOrDefault(operation.process(), Long.MAX_VALUE);
        for (int group = 0; group < end.groups(); group++) {
            int partition = end.groupPartition(group);
            finalRead |= partition < finalReads.size()
                    && finalReads
                            .get(partition)
                            .filter(read -> read.includesPoll(operation.process(), completeEvent))
                            .isPresent();
            for (int i = end.groupStart(group); i < end.groupEnd(group); i++) {
                items.add(record("read", partition, end.recordOffset(i), end.recordValue(i)));
            }
        }
        for (int i = 0; i < operation.notes(); i++) {
            items.add(record("send", operation.partition(i), operation.offsetOfSend(i, end), operation.mark(i)));
        }
        for (int i = 0; !operation.polls() && i < end.partitionCount(); i++) {
            items.add(item(operation.f(), end.partition(i), end.endOffset(i)));
        }
        for (int i = 0; i < end.ranges(); i++) {
            items.add(
                    end.kind() == OperationKind.ACKNOWLEDGE
                            ? item(operation.f(), end.rangePartition(i), end.rangeStart(i))
                            : item("commit", end.rangePartition(i), end.rangeEnd(i)));
        }
        return new ClientOperation(
                history.clients().of(operation.kind(), operation.process()),
                operation.process(),
                operation.f(),
                end.type(),
                operation.invokeIndex(),
                completeEvent,
                operation.invokeTime(),
                completedNanos,
                finalRead,
                end.error().orElse(""),
                items);
    }

    @Override
    public void rebalanced(Event event) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < event.partitionCount(); i++) {
            items.add(item(
                    event.endOffset(i) == Event.REVOKED ? "revoke" : "assign", event.partition(i), event.endOffset(i)));
        }
        instant(event, items);
    }

    @Override
    public void crashed(Event event) {
        instant(event, List.of());
    }

    private void instant(Event event, List<Item> items) {
        consumer.accept(new ClientOperation(
                history.clients().of(event.kind(), event.process()),
                event.process(),
                event.f(),
                event.type(),
                event.index(),
                event.index(),
                event.time(),
                event.time(),
                false,
                event.error().orElse(""),
                items));
    }

    private Item record(String action, int partition, long offset, long value) {
        return new Item(action, history.partitionIds().name(partition), offset, Optional.of(history.value(value)));
    }

    private Item item(String action, int partition, long offset) {
        return new Item(
                action,
                history.partitionIds().name(partition),
                Math.max(offset, Event.UNKNOWN_OFFSET),
                Optional.empty());
    }
}
