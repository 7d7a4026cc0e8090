package io.sunder.testkit.reference;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The events of one partition as plain lists. Every query is a linear search. */
final class PartitionEvents {
    static final long UNKNOWN = -1;
    static final int NEVER = -1;

    record Send(
            long value, int process, boolean inTransaction, int invoked, int completed, EventType type, long offset) {
        boolean acked() {
            return type == EventType.OK;
        }
    }

    /**
     * One record of one poll. A session starts with an assignment. A record that is not {@code kept} may be read again.
     */
    record Read(long offset, long value, int process, int session, int event, int place, boolean kept) {}

    /** A consumer's starting position, and the event that set it. */
    record Session(int process, boolean fromBeginning, boolean placed, boolean ofGroup, int began) {}

    record EndOffsetResponse(int process, int requested, int event, long endOffset) {}

    final String key;
    final List<Send> sends = new ArrayList<>();
    final List<Read> reads = new ArrayList<>();
    final List<EndOffsetResponse> answers = new ArrayList<>();
    final List<Session> sessions = new ArrayList<>();
    /** All occurrences, in the order in which their values were sent. */
    final List<Occurrence> occurrences = new ArrayList<>();

    private final List<Occurrence> byOffset;
    private final Map<Integer, Integer> sessionOf = new HashMap<>();
    private final Map<Integer, Integer> open = new HashMap<>();
    private final boolean groups;
    boolean transactions;

    PartitionEvents(String key, GeneratedHistory history, boolean groups) {
        this.key = key;
        this.groups = groups;
        for (int i = 0; i < history.events().size(); i++) {
            GeneratedEvent event = history.events().get(i);
            if (event instanceof GeneratedEvent.Records records) {
                records(i, records);
            } else if (event instanceof GeneratedEvent.Assignment assignment && assignment.type() == EventType.OK) {
                boolean group = assignment.kind() == OperationKind.SUBSCRIBE;
                if (group || assignment.toBeginning() || !sessionOf.containsKey(assignment.process())) {
                    begin(new Session(assignment.process(), assignment.toBeginning(), true, group, i));
                }
            } else if (event instanceof GeneratedEvent.EndOffsets endOffsetRequest) {
                endOffsetRequest(i, endOffsetRequest);
            }
        }
        Stream.concat(sends.stream().map(Send::value), reads.stream().map(Read::value))
                .distinct()
                .forEach(this::addOccurrences);
        byOffset = occurrences.stream()
                .filter(Occurrence::hasOffset)
                .sorted(Comparator.comparingLong(Occurrence::offset).thenComparingLong(this::placed))
                .toList();
    }

    private int begin(Session session) {
        sessions.add(session);
        sessionOf.put(session.process(), sessions.size() - 1);
        return sessions.size() - 1;
    }

    private void records(int at, GeneratedEvent.Records event) {
        transactions |= event.kind() == OperationKind.TXN;
        if (event.type() == EventType.INVOKE) {
            open.put(event.process(), at);
        }
        for (MicroOp op : event.ops()) {
            if (op instanceof MicroOp.Send send && send.partition().equals(key)) {
                send(at, event, send);
            } else if (op instanceof MicroOp.Poll poll && poll.records().containsKey(key)) {
                poll(at, event, poll.records().get(key));
            }
        }
    }

    private void send(int at, GeneratedEvent.Records event, MicroOp.Send send) {
        boolean txn = event.kind() == OperationKind.TXN;
        if (event.type() == EventType.INVOKE) {
            sends.add(new Send(send.value(), event.process(), txn, at, NEVER, EventType.INFO, UNKNOWN));
            return;
        }
        sends.replaceAll(s -> s.value() == send.value()
                ? new Send(
                        s.value(),
                        s.process(),
                        txn,
                        s.invoked(),
                        at,
                        event.type(),
                        send.offset().orElse(UNKNOWN))
                : s);
    }

    private void poll(int at, GeneratedEvent.Records event, List<MicroOp.Polled> all) {
        Integer known = sessionOf.get(event.process());
        int session = known != null ? known : begin(new Session(event.process(), false, false, groups, NEVER));
        for (int i = 0; i < all.size(); i++) {
            MicroOp.Polled r = all.get(i);
            boolean kept = event.type() == EventType.OK;
            reads.add(new Read(r.offset(), r.value(), event.process(), session, at, i, kept));
        }
    }

    private void endOffsetRequest(int at, GeneratedEvent.EndOffsets event) {
        if (event.type() == EventType.INVOKE) {
            open.put(event.process(), at);
        } else if (event.offsets().containsKey(key)) {
            answers.add(new EndOffsetResponse(
                    event.process(),
                    open.get(event.process()),
                    at,
                    event.offsets().get(key)));
        }
    }

    Optional<Send> send(long value) {
        return sends.stream().filter(s -> s.value() == value).findFirst();
    }

    private void addOccurrences(long value) {
        Optional<Send> send = send(value);
        List<Read> all = reads.stream().filter(r -> r.value() == value).toList();
        boolean early = send.isPresent()
                && all.stream().anyMatch(r -> r.event() < send.get().invoked());
        List<Long> offsets = Stream.concat(
                        send.filter(s -> s.acked() && s.offset() != UNKNOWN).map(Send::offset).stream(),
                        all.stream().map(Read::offset))
                .distinct()
                .toList();
        (offsets.isEmpty() ? List.of(UNKNOWN) : offsets)
                .stream()
                        .map(offset -> new Occurrence(
                                value,
                                offset,
                                send,
                                all.stream().filter(r -> r.offset() == offset).toList(),
                                offsets.size() > 1,
                                early))
                        .sorted(Comparator.comparingLong(this::placed))
                        .forEach(occurrences::add);
    }

    /** Orders occurrences by their first observation. Within one event, acknowledgements precede reads. */
    private long placed(Occurrence record) {
        long perEvent = reads.size() + 1L;
        boolean acknowledged = record.sendSucceeded() && record.send().get().offset() == record.offset();
        return Math.min(
                acknowledged ? record.completed() * perEvent : Long.MAX_VALUE,
                record.wasRead()
                        ? record.firstRead() * perEvent
                                + 1
                                + reads.indexOf(record.reads().get(0))
                        : Long.MAX_VALUE);
    }

    /** Returns the occurrences of a value, in order of observation. */
    Stream<Occurrence> of(long value) {
        return occurrences.stream().filter(o -> o.value() == value);
    }

    /** Returns the occurrences in a range of offsets, by offset and then in order of observation. */
    Stream<Occurrence> between(long fromOffset, long toOffset) {
        return byOffset.stream().filter(o -> fromOffset <= o.offset() && o.offset() < toOffset);
    }

    Stream<Occurrence> at(long offset) {
        return between(offset, offset + 1);
    }

    /** Returns the occurrence that was read last at an offset at which there is one. */
    Occurrence lastReadAt(long offset) {
        return at(offset).max(Comparator.comparingInt(Occurrence::lastRead)).orElseThrow();
    }

    boolean sharesOffset(Occurrence record) {
        return at(record.offset()).count() > 1;
    }
}
