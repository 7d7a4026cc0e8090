package io.sunder.histories.convert.merge;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.convert.merge.ImportedEvents.Polled;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.MissingEvidence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the entries of one log as events of the history. */
public final class EventWriter implements ImportListener {
    /** The error of a send that is known to be aborted from another source than its producer. */
    static final String ABORTED = "the record belongs to an aborted transaction";

    private final ImportIndex index;
    private final ImportedEvents out;
    private final String group;
    private final UnaryOperator<String> clientNames;
    private final ValueCounts listed;
    private final ListedReads listedReads;
    private final Map<String, ConsumerEvents> readers = new TreeMap<>();
    private final Map<String, Open> open = new HashMap<>();
    private final Map<Integer, Deque<Long>> idle = new HashMap<>();
    private final ValueSets started = new ValueSets();
    private long nextSend;
    private boolean endsPollsAtTakeovers;
    private boolean startsAnywhere;

    /** A send that has been invoked but not completed. */
    private record Open(int producer, long process, String partition, String value) {}

    /**
     * Creates the writer for one log.
     *
     * @param group the consumer group of the log's consumers
     * @param clientNames returns the name in the history for a client of the log
     * @param listed counts the acknowledged values of all plain lists
     * @param firstSend the process of the log's first send whose start is not logged
     */
    public EventWriter(
            ImportIndex index,
            ImportedEvents out,
            String group,
            UnaryOperator<String> clientNames,
            ValueCounts listed,
            long firstSend) {
        this.clientNames = clientNames;
        this.index = index;
        this.out = out;
        this.group = group;
        this.listed = listed;
        this.listedReads = new ListedReads(index);
        this.nextSend = firstSend;
    }

    @Override
    public void acknowledged(String partition, long offset, String value, String recordKey) {
        out.event(nextSend++, EventType.OK, "send", ImportedEvents.sent(index.resolveTopic(partition), offset, value));
    }

    @Override
    public void unacknowledged(String partition, String value, String outcome) {
        ListedReads.Match record = index.attempt(partition, value);
        Long process = index.openAttempts().remove(record);
        if (process != null) {
            out.event(process, EventType.INFO, "send", ImportedEvents.send(record.partition(), value), error(outcome));
        }
    }

    @Override
    public void listedAsAcknowledged(String value) {
        if (index.partitionsOfSends(value).isEmpty()) {
            acknowledged(index.partitionOf(value), NO_OFFSET, index.listedName(value, listed), "");
        }
    }

    @Override
    public void listedAsRead(String consumer, String value) {
        listedReads
                .next(consumer, value)
                .ifPresent(match -> reader(consumer).read(match.partition(), new Polled(NO_OFFSET, match.value())));
    }

    @Override
    public void failed(String topic, String value, String recordKey, String error) {
        String send = ImportedEvents.send(index.partitionOfFailed(topic, value), value);
        out.event(nextSend++, EventType.INFO, "send", send, error(error));
    }

    /** Omits a value that is sent again, as some tools do after a truncation, because its reads would be ambiguous. */
    @Override
    public void sending(String send, String partition, String value, int producer) {
        String resolved = index.resolveTopic(partition);
        if (!started.add(resolved, value)) {
            index.missing(MissingEvidence.of(
                    "values that were sent again", "their reads would be ambiguous, so these sends were omitted"));
            return;
        }
        Deque<Long> free = idle(producer);
        long process = free.isEmpty() ? out.newProcess(clientNames.apply(Integer.toString(producer))) : free.pop();
        open.put(send, new Open(producer, process, resolved, value));
        String operations = ImportedEvents.send(resolved, value);
        out.event(process, EventType.INVOKE, "send", operations, Map.of("producer", NODES.numberNode(producer)));
    }

    @Override
    public void sent(String send, EventType outcome, long offset, String error) {
        Open ended = open.remove(send);
        if (ended == null) {
            return;
        }
        if (outcome != EventType.FAIL && index.isAborted(ended.partition, ended.value)) {
            out.event(
                    ended.process,
                    EventType.FAIL,
                    "send",
                    ImportedEvents.send(ended.partition, ended.value),
                    error(ABORTED));
            return;
        }
        String operations = outcome == EventType.OK
                ? ImportedEvents.sent(ended.partition, offset, ended.value)
                : ImportedEvents.send(ended.partition, ended.value);
        out.event(ended.process, outcome, "send", operations, error(error));
        if (outcome != EventType.INFO) {
            idle(ended.producer).push(ended.process);
        }
    }

    private Deque<Long> idle(int producer) {
        return idle.computeIfAbsent(producer, number -> new ArrayDeque<>());
    }

    private static Map<String, JsonNode> error(String error) {
        return error.isEmpty() ? Map.of() : Map.of("error", NODES.stringNode(error));
    }

    private ConsumerEvents reader(String consumer) {
        return readers.computeIfAbsent(consumer, name -> new ConsumerEvents(clientNames.apply(name)));
    }

    /** Invokes a poll for a consumer, unless one is open. */
    public void polling(String consumer) {
        reader(consumer).poll();
    }

    /**
     * Makes consumers members from the start, because the log does not show when they joined the group. If they
     * {@code share} its records, a poll is assumed to have ended where another member has taken over.
     */
    public void startMembers(Set<String> consumers, boolean share) {
        endsPollsAtTakeovers = share;
        for (String consumer : consumers) {
            polling(consumer);
            polled(consumer);
        }
    }

    /** Completes the polls that have records. All other open operations remain open. */
    public void endPolls() {
        readers.values().forEach(ConsumerEvents::end);
    }

    @Override
    public void gap() {
        endPolls();
        out.gap();
    }

    /** Declares that the log's consumers are in no group, and may have started at any offset. */
    public void startAnywhere() {
        startsAnywhere = true;
    }

    @Override
    public void restarted(String consumer) {
        ConsumerEvents before = readers.remove(consumer);
        if (before != null) {
            before.end();
        }
    }

    @Override
    public void assigned(String consumer, List<String> partitions) {
        reader(consumer).assigned(partitions.stream().map(index::resolveTopic).toList());
    }

    @Override
    public void revoked(String consumer, List<String> partitions, boolean lost) {
        reader(consumer).revoked(partitions.stream().map(index::resolveTopic).toList(), lost);
    }

    @Override
    public void read(String consumer, String partition, long offset, String value) {
        String resolved = index.resolveTopic(partition);
        reader(consumer).read(resolved, new Polled(offset, index.uniqueValue(resolved, offset, value)));
    }

    @Override
    public void read(String consumer, String partition, long first, long last, long count) {
        String resolved = index.resolveTopic(partition);
        if (index.byOffset().isShort(resolved, first, last, count)) {
            index.missing(
                    MissingEvidence.of(
                            "the records of polls",
                            "a poll returned fewer than exist between its first and last offset; the log does not show which, so the last ones are assumed to be absent"));
        }
        index.byOffset()
                .received(resolved, first, last, count)
                .forEach(record -> read(consumer, resolved, record.offset(), record.value()));
    }

    @Override
    public void polled(String consumer) {
        if (readers.containsKey(consumer)) {
            reader(consumer).polled();
        }
    }

    @Override
    public void committed(String consumer, Map<String, Long> offsets, String error) {
        ObjectNode value = NODES.objectNode();
        offsets.forEach((partition, offset) -> value.put(index.resolveTopic(partition), offset));
        reader(consumer).committed(value, error(error));
    }

    @Override
    public void offsetOperation(String consumer, String f, Map<String, List<Long>> offsets) {
        ObjectNode value = NODES.objectNode();
        offsets.forEach((partition, list) -> list.forEach(value.putArray(index.resolveTopic(partition))::add));
        reader(consumer).invokeAndComplete(f, value, Map.of());
    }

    @Override
    public void processed(String consumer, String partition, long offset, String value, EventType outcome) {
        String resolved = index.resolveTopic(partition);
        reader(consumer).processed(resolved, new Polled(offset, index.uniqueValue(resolved, offset, value)), outcome);
    }

    @Override
    public void fault(String name, String detail) {
        out.fault(name, detail.isEmpty() ? NODES.nullNode() : NODES.stringNode(detail));
    }

    /** Writes the events of one consumer: its polls and the operations between them. */
    private final class ConsumerEvents {
        private final Map<String, List<Polled>> records = new LinkedHashMap<>();
        private final Set<String> topics = new TreeSet<>();
        private final String name;
        private long process;
        private boolean polling;

        ConsumerEvents(String name) {
            this.name = name;
            this.process = out.newProcess(name);
            if (startsAnywhere) {
                // A reader without any assignment would count as having covered the log from its start.
                invokeAndComplete("assign", ImportedEvents.strings(List.of()), Map.of());
            }
        }

        void poll() {
            if (!polling) {
                out.event(process, EventType.INVOKE, "poll", ImportedEvents.poll());
                polling = true;
            }
        }

        void read(String partition, Polled record) {
            List<Polled> before = endsPollsAtTakeovers ? records.get(partition) : null;
            if (before != null
                    && index.reads()
                            .isTakenOverBetween(
                                    partition, before.get(before.size() - 1).offset(), record.offset())) {
                polled();
            }
            poll();
            records.computeIfAbsent(partition, k -> new ArrayList<>()).add(record);
        }

        /** Completes the open poll, if any, with the records read since its invocation. */
        void polled() {
            if (polling) {
                out.event(process, EventType.OK, "poll", ImportedEvents.polled(records));
                records.clear();
                polling = false;
            }
        }

        void end() {
            if (!records.isEmpty()) {
                polled();
            }
        }

        void assigned(List<String> partitions) {
            polled();
            Set<String> found = new TreeSet<>();
            partitions.forEach(partition -> found.add(PartitionName.topicOf(partition)));
            if (topics.addAll(found)) {
                invokeAndComplete(
                        "subscribe", ImportedEvents.strings(topics), Map.of("group", NODES.stringNode(group)));
            }
            rebalance(partitions, List.of(), List.of());
        }

        void revoked(List<String> partitions, boolean lost) {
            polled();
            rebalance(List.of(), lost ? List.of() : partitions, lost ? partitions : List.of());
        }

        /** The starting offsets of assigned partitions are not logged. */
        private void rebalance(Collection<String> assigned, Collection<String> revoked, Collection<String> lost) {
            ObjectNode value = NODES.objectNode().put("group", group);
            ObjectNode positions = value.putObject("assigned");
            assigned.forEach(positions::putNull);
            value.set("revoked", ImportedEvents.strings(revoked));
            value.set("lost", ImportedEvents.strings(lost));
            out.event(process, EventType.INFO, "rebalance", value);
        }

        /** A commit with an unknown outcome gets its own process, because the consumer's process continues. */
        void committed(ObjectNode offsets, Map<String, JsonNode> error) {
            Map<String, JsonNode> fields = Map.of("group", NODES.stringNode(group));
            if (error.isEmpty()) {
                invokeAndComplete("commit", offsets, fields);
                return;
            }
            long other = out.newProcess(name);
            out.event(other, EventType.INVOKE, "commit", offsets, fields);
            out.event(other, EventType.INFO, "commit", offsets, error);
        }

        /** Writes the invocation and completion of an operation for which only the completion is logged. */
        void invokeAndComplete(String f, JsonNode value, Map<String, JsonNode> fields) {
            polled();
            out.event(process, EventType.INVOKE, f, value, fields);
            out.event(process, EventType.OK, f, value);
        }

        /** Writes a transaction that consumed one record and committed the group's offset. */
        void processed(String partition, Polled record, EventType outcome) {
            polled();
            out.event(process, EventType.INVOKE, "txn", ImportedEvents.poll());
            ObjectNode consumed = NODES.objectNode().put("group", group);
            consumed.putArray(partition).add(record.offset()).add(record.offset() + 1);
            out.event(
                    process,
                    outcome,
                    "txn",
                    ImportedEvents.polled(Map.of(partition, List.of(record))),
                    Map.of("consumed", consumed));
            if (outcome == EventType.INFO) {
                process = out.newProcess(name);
            }
        }
    }
}
