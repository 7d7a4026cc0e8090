package io.sunder.harness.link.trace;

import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.BrokerApi;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Places each change of the metadata before its effects. On a combined node, the broker applies a record as soon as its
 * own controller has committed it, and the links show that commit only later. So entries wait here until no change can
 * precede them any more. A change goes after the request that has caused it, and after the changes before it in the
 * log.
 *
 * <p>For example, controller 1 sends an election to controller 2 (entry 10), which confirms it (11). Broker 1 serves as
 * the new leader (12), and only then does a response show the commit (13). The election is inserted after entry 10.
 */
final class MetadataOrder {
    /** About two minutes of the default load. Only a quorum that commits nothing for so long lets more entries wait. */
    private static final int MAX_WAITING_ENTRIES = 200_000;

    /** A change, and the sequence number of the entry that it follows. */
    private record Insertion(MetadataChange change, long after) {}

    /** The part of a proposal that identifies the record which accepts it. */
    private record Proposal(int partitionEpoch, List<Integer> isr, long sequence) {}

    private final Consumer<TraceEntry> out;
    private final ArrayDeque<TraceEntry> waiting = new ArrayDeque<>();
    private final ArrayDeque<Insertion> insertions = new ArrayDeque<>();
    private final Map<String, Proposal> proposals = new HashMap<>();
    private final Map<Integer, Long> registrations = new HashMap<>();
    private final Map<Integer, Long> brokerEpochs = new HashMap<>();

    /** By sequence number, the number of insertions up to that entry. Later entries are renumbered by as much. */
    private final NavigableMap<Long, Long> shifts = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    private long shift;
    private long heldAfter = Long.MAX_VALUE;
    private long passedSequence = -1;

    /** The last entry that was passed on because too many were waiting. */
    private long forcedSequence = -1;

    private long passedNanos;
    private long passedEvents;
    private boolean lost;

    MetadataOrder(Consumer<TraceEntry> out) {
        this.out = out;
    }

    /** Keeps the entries after this one waiting, and passes on the others. */
    void holdAfter(long sequence) {
        heldAfter = sequence;
        release();
    }

    void add(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof AlterPartitionApi.Request alter) {
            alter.partitions()
                    .forEach(part -> proposals.put(
                            part.partition(), new Proposal(part.partitionEpoch(), part.isr(), entry.sequence())));
        } else if (entry instanceof TraceMessage message
                && message.body() instanceof BrokerApi.RegistrationRequest registration) {
            registrations.put(registration.broker(), entry.sequence());
        }
        waiting.add(entry);
        release();
    }

    /** Adds a change that has a new sequence number, but can have had effects since an earlier entry. */
    void insert(MetadataChange change, long earliestSequence) {
        long cause = cause(change.state());
        if (lost) {
            return;
        } else if (earliestSequence >= change.sequence()) {
            add(change);
        } else if (earliestSequence < forcedSequence) {
            lost = true;
            String detail = "a change of the metadata was committed too long before a link showed it";
            out.accept(new TraceGap(nextInserted(), passedNanos, passedEvents, TraceGap.Kind.METADATA, "", "", detail));
        } else {
            long previous = insertions.isEmpty() ? -1 : insertions.getLast().after;
            insertions.add(new Insertion(change, Math.max(previous, Math.max(earliestSequence, cause))));
        }
    }

    private long cause(MetadataChange.State state) {
        if (state instanceof MetadataChange.Partition partition) {
            Proposal last = proposals.get(partition.partition());
            if (last != null
                    && last.partitionEpoch + 1 == partition.partitionEpoch()
                    && last.isr.size() == partition.isr().size()
                    && last.isr.containsAll(partition.isr())) {
                return last.sequence;
            }
        } else if (state instanceof MetadataChange.Broker broker) {
            Long before = brokerEpochs.put(broker.broker(), broker.brokerEpoch());
            return before != null && before == broker.brokerEpoch()
                    ? -1
                    : registrations.getOrDefault(broker.broker(), -1L);
        }
        return -1;
    }

    private void release() {
        while (true) {
            TraceEntry next = waiting.peek();
            Insertion insertion = insertions.peek();
            if (insertion != null && (next == null || insertion.after < next.sequence())) {
                MetadataChange change = insertions.remove().change;
                out.accept(new MetadataChange(
                        nextInserted(), passedNanos, passedEvents, change.metadataOffset(), false, change.state()));
            } else if (next != null && (next.sequence() <= heldAfter || waiting.size() > MAX_WAITING_ENTRIES)) {
                passedSequence = next.sequence();
                forcedSequence = passedSequence > heldAfter ? passedSequence : forcedSequence;
                passedNanos = next.timeNanos();
                passedEvents = next.eventsBefore();
                out.accept(renumbered(waiting.remove()));
            } else {
                return;
            }
        }
    }

    private long nextInserted() {
        shifts.put(passedSequence + 1, ++shift);
        return passedSequence + shift;
    }

    private TraceEntry renumbered(TraceEntry entry) {
        long sequence = entry.sequence() + shift;
        if (shift == 0) {
            return entry;
        }
        return switch (entry) {
            case TraceMessage message -> message.numbered(sequence, renumbered(message.request()));
            case MessageDelivery delivery ->
                new MessageDelivery(
                        sequence,
                        entry.timeNanos(),
                        entry.eventsBefore(),
                        renumbered(delivery.message()),
                        delivery.delivered());
            case TraceGap gap ->
                new TraceGap(
                        sequence, gap.timeNanos(), gap.eventsBefore(), gap.kind(), gap.from(), gap.to(), gap.detail());
            case MetadataChange change ->
                new MetadataChange(
                        sequence,
                        change.timeNanos(),
                        change.eventsBefore(),
                        change.metadataOffset(),
                        change.initial(),
                        change.state());
        };
    }

    private long renumbered(long sequence) {
        return sequence < 0 ? sequence : sequence + shifts.floorEntry(sequence).getValue();
    }
}
