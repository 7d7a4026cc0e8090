package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.Mutator.Location;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An index of the sends, the reads and the final read of a generated history, for use by mutators. */
final class SendsAndReads {
    /** The position of an event that does not exist. */
    static final int NONE = -1;

    private final List<GeneratedEvent> events;
    private final Map<Integer, Integer> openInvocations = new HashMap<>();
    private final Map<Integer, Integer> invocations = new HashMap<>();
    private final Map<String, Send> sends = new LinkedHashMap<>();
    private final List<Read> reads = new ArrayList<>();
    private int finalRequest = NONE;

    /**
     * A send.
     *
     * @param invoked the position of the invocation
     * @param completed the position of the completion, or {@link #NONE}
     * @param type the outcome; info if the send never completed
     * @param offset the acknowledged offset, if any
     */
    record Send(
            String partition,
            long value,
            int process,
            OperationKind kind,
            int invoked,
            int completed,
            EventType type,
            OptionalLong offset) {
        boolean plainlyAcked() {
            return kind == OperationKind.SEND && type == EventType.OK && offset.isPresent();
        }

        boolean isReadBy(Read read) {
            return read.partition.equals(partition) && read.value == value;
        }

        /** Returns the acknowledged offset, which must be present. */
        long at() {
            return offset.getAsLong();
        }

        Location location() {
            return new Location(partition, at(), value);
        }
    }

    /**
     * A record that a poll returned.
     *
     * @param event the position of the poll's completion
     * @param nth the record's index among the poll's records of that partition
     * @param of the number of records that the poll returned from that partition
     */
    record Read(String partition, long offset, long value, int process, int event, int nth, int of) {
        Location location() {
            return new Location(partition, offset, value);
        }
    }

    SendsAndReads(List<GeneratedEvent> events) {
        this.events = events;
        for (int i = 0; i < events.size(); i++) {
            GeneratedEvent event = events.get(i);
            if (event instanceof GeneratedEvent.Records records) {
                pair(i, records.process(), records.type());
                for (MicroOp op : records.ops()) {
                    op(i, records, op);
                }
            } else if (event instanceof GeneratedEvent.EndOffsets request) {
                pair(i, request.process(), request.type());
                finalRequest = request.type() == EventType.INVOKE ? i : finalRequest;
            }
        }
    }

    private void pair(int at, int process, EventType type) {
        if (type == EventType.INVOKE) {
            openInvocations.put(process, at);
        } else {
            invocations.put(at, openInvocations.remove(process));
        }
    }

    private void op(int at, GeneratedEvent.Records event, MicroOp op) {
        switch (op) {
            case MicroOp.Send send -> {
                String name = send.partition() + '/' + send.value();
                boolean invocation = event.type() == EventType.INVOKE;
                sends.put(
                        name,
                        new Send(
                                send.partition(),
                                send.value(),
                                event.process(),
                                event.kind(),
                                invocation
                                        ? at
                                        : Objects.requireNonNull(sends.get(name))
                                                .invoked(),
                                invocation ? NONE : at,
                                invocation ? EventType.INFO : event.type(),
                                send.offset()));
            }
            case MicroOp.Poll poll ->
                poll.records().forEach((partition, all) -> {
                    for (int i = 0; i < all.size(); i++) {
                        MicroOp.Polled found = all.get(i);
                        reads.add(
                                new Read(partition, found.offset(), found.value(), event.process(), at, i, all.size()));
                    }
                });
        }
    }

    List<Send> sends() {
        return List.copyOf(sends.values());
    }

    Send send(String partition, long value) {
        Send found = sends.get(partition + '/' + value);
        if (found == null) {
            throw new IllegalArgumentException("there is no send of " + value + " to " + partition);
        }
        return found;
    }

    List<Read> reads() {
        return reads;
    }

    /** Returns the position of the invocation that belongs to a completion. */
    int invocationOf(int completion) {
        return Objects.requireNonNull(invocations.get(completion));
    }

    /** Returns the position of the final read's end offsets request. */
    int finalRequest() {
        return finalRequest;
    }

    /** Returns the process of the final read. */
    int finalProcess() {
        return ((GeneratedEvent.EndOffsets) events.get(finalRequest)).process();
    }

    /** Returns the records of a partition in the final read, in order. */
    List<Read> finalReads(String partition) {
        return reads.stream()
                .filter(read ->
                        read.process() == finalProcess() && read.partition().equals(partition))
                .toList();
    }

    /** Returns all reads except those of the final read. */
    List<Read> earlierReads() {
        return reads.stream().filter(read -> read.process() != finalProcess()).toList();
    }

    /** Returns the partitions from which any record was read. */
    Set<String> partitionsRead() {
        return reads.stream().map(Read::partition).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the partitions from which a transaction read a record. */
    Set<String> partitionsReadInTransactions() {
        return reads.stream()
                .filter(read -> ((GeneratedEvent.Records) events.get(read.event())).kind() == OperationKind.TXN)
                .map(Read::partition)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the positions, up to the final read, at which no send is in progress: every earlier send has committed,
     * failed or been read, or is never read. Events inserted there are ordered relative to all sends.
     */
    List<Integer> quiescentPositions() {
        BitSet busy = new BitSet();
        for (Send send : sends.values()) {
            int over = send.completed();
            if (send.type() == EventType.INFO) {
                over = reads.stream()
                        .filter(send::isReadBy)
                        .mapToInt(Read::event)
                        .min()
                        .orElse(send.invoked());
            }
            busy.set(send.invoked() + 1, Math.max(send.invoked(), over) + 1);
        }
        busy.clear(finalRequest);
        return IntStream.rangeClosed(0, finalRequest)
                .filter(at -> !busy.get(at))
                .boxed()
                .toList();
    }

    /** Returns the acknowledged non-transactional records in the final read, except the last of each partition. */
    List<Send> passedByFinalReader() {
        List<Send> passed = new ArrayList<>();
        for (String partition : partitionsRead()) {
            List<Read> all = finalReads(partition);
            for (Read read : all.subList(0, Math.max(0, all.size() - 1))) {
                Send send = send(partition, read.value());
                if (send.plainlyAcked() && send.at() == read.offset()) {
                    passed.add(send);
                }
            }
        }
        return passed;
    }

    int freshProcess() {
        return 1
                + events.stream()
                        .mapToInt(row -> row instanceof GeneratedEvent.OfClient event ? event.process() : 0)
                        .max()
                        .orElse(0);
    }

    long freshValue() {
        return 1 + sends.values().stream().mapToLong(Send::value).max().orElse(0);
    }
}
