package io.sunder.testkit.reference;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    final List<Integer> elections = new ArrayList<>();
    final List<Integer> uncleanElections = new ArrayList<>();
    private final Map<Integer, Integer> sessionOf = new HashMap<>();
    private final Map<Integer, Integer> open = new HashMap<>();
    private final Map<Long, List<long[]>> sightings = new HashMap<>();
    private final Map<Long, List<Read>> readsOf = new HashMap<>();
    private final boolean groups;
    boolean transactions;

    PartitionEvents(String key, GeneratedHistory history, boolean groups) {
        this.key = key;
        this.groups = groups;
        int leader = 0;
        List<?> isr = List.of();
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
            } else if (event instanceof GeneratedEvent.Observation seen
                    && seen.partitions().get(key) instanceof Map<?, ?> state) {
                int next = (Integer) state.get("leader");
                if (leader != 0 && next != leader) {
                    elections.add(i);
                    if (!isr.contains(next)) {
                        uncleanElections.add(i);
                    }
                }
                leader = next;
                isr = (List<?>) state.get("isr");
            }
        }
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

    List<Read> readsOf(long value) {
        return readsOf.computeIfAbsent(
                value, v -> reads.stream().filter(r -> r.value() == v).toList());
    }

    /** Returns all observations of a value as {event, offset}, in event order. */
    List<long[]> sightings(long value) {
        return sightings.computeIfAbsent(value, this::allSightings);
    }

    private List<long[]> allSightings(long value) {
        List<long[]> seen = new ArrayList<>();
        send(value)
                .filter(s -> s.acked() && s.offset() != UNKNOWN)
                .ifPresent(s -> seen.add(new long[] {s.completed(), s.offset()
                })); // if a transaction reads its own write, the acknowledgement comes first
        readsOf(value).forEach(r -> seen.add(new long[] {r.event(), r.offset()}));
        seen.sort((a, b) -> Long.compare(a[0], b[0]));
        return seen;
    }

    /** Returns the first offset at which a value was observed. */
    long home(long value) {
        List<long[]> seen = sightings(value);
        return seen.isEmpty() ? UNKNOWN : seen.get(0)[1];
    }
}
