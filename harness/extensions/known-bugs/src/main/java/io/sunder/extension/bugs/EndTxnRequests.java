package io.sunder.extension.bugs;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.diagnosis.evidence.TraceSearch;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.trace.TransactionApi.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** The EndTxn requests of transaction version 1, after which the producer epoch continues. */
final class EndTxnRequests {
    /** From this version on, EndTxn bumps the producer epoch (KIP-890). */
    private static final int FIRST_BUMPING_VERSION = 5;

    private static final Set<Handling> ARRIVING = Set.of(Handling.FORWARDED, Handling.HELD);

    private final Map<ProducerEpoch, Sent> latest = new HashMap<>();
    /** The number of events before the response to each request, by its sequence number. */
    private final Map<Long, Long> answered = new HashMap<>();

    /** The sequence numbers of the messages that a link has held and then discarded. */
    private final Set<Long> discarded = new HashSet<>();

    private final List<Sent> overtaken = new ArrayList<>();

    private record ProducerEpoch(long producerId, int epoch) {}

    private record Outcome(ProducerEpoch producer, boolean commits) {}

    private record Sent(TraceMessage message, Outcome outcome) {}

    private EndTxnRequests() {}

    /** Reads a trace. A damaged trace proves nothing. */
    static EndTxnRequests in(TraceFile trace) {
        return TraceSearch.run(trace, EndTxnRequests::new, EndTxnRequests::accept);
    }

    boolean contain(long producerId, int epoch) {
        return latest.containsKey(new ProducerEpoch(producerId, epoch));
    }

    /**
     * Returns whether a request with a marker's outcome was overtaken by a later one, and was pending between two
     * events.
     */
    boolean wasOvertaken(DumpedBatch marker, long fromEvent, long toEvent, NodeIncarnations nodes) {
        var outcome = new Outcome(new ProducerEpoch(marker.producer(), marker.producerEpoch()), marker.commits());
        return overtaken.stream()
                .anyMatch(late -> late.outcome.equals(outcome)
                        && late.message.eventsBefore() <= toEvent
                        && !discarded.contains(late.message.sequence())
                        && pendingUntilEvent(late.message, nodes) >= fromEvent);
    }

    /** A request is pending until its response, or until the exit of its coordinator. */
    private long pendingUntilEvent(TraceMessage request, NodeIncarnations nodes) {
        return nodes.exits().stream()
                .filter(exit -> exit.node() == request.toNode() && exit.exitedEvent() >= request.eventsBefore())
                .mapToLong(NodeIncarnations.Exit::exitedEvent)
                .reduce(answered.getOrDefault(request.sequence(), EventIndex.NEVER), Math::min);
    }

    private void accept(TraceSearch.Cursor cursor) {
        if (cursor.entry() instanceof MessageDelivery delivery && !delivery.delivered()) {
            discarded.add(delivery.message());
        }
        if (!(cursor.entry() instanceof TraceMessage message)
                || !message.body().api().equals(ApiKeys.END_TXN.name)) {
            return;
        }
        if (!(message.body() instanceof TransactionApi.Request request)) {
            answered.put(message.request(), message.eventsBefore());
        } else if (message.version() < FIRST_BUMPING_VERSION) {
            request.transactions().forEach(step -> onRequest(message, step));
        }
    }

    /** A request that a link has delayed appears late in the trace, on a connection that the producer has replaced. */
    private void onRequest(TraceMessage message, TransactionApi.Step step) {
        var producer = new ProducerEpoch(step.producerId(), step.producerEpoch());
        var sent = new Sent(message, new Outcome(producer, step.action() == Action.COMMIT));
        Sent previous = latest.put(producer, sent);
        if (previous == null) {
            return;
        }
        if (message.to().equals(previous.message.to()) && message.connection() < previous.message.connection()) {
            overtaken.add(sent);
        } else if (!answered.containsKey(previous.message.sequence())
                && ARRIVING.contains(previous.message.handling())) {
            overtaken.add(previous);
        }
    }
}
