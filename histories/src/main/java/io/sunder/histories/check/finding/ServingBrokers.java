package io.sunder.histories.check.finding;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the broker that acknowledged or served a record. This only describes findings, so the protocol trace is not
 * read until one needs it. Thread-safe.
 */
public final class ServingBrokers {
    private record Client(String name, String partition, boolean producer) {}

    /** Ascending offsets that one broker served in consecutive responses, the first of them after some events. */
    private record Span(int broker, long firstOffset, long lastOffset, long eventsBefore) {}

    private final TraceFile trace;
    private @Nullable Map<Client, List<Span>> spans;

    public ServingBrokers(TraceFile trace) {
        this.trace = trace;
    }

    /** Returns the last broker that served an offset to a consumer before an event; empty if the trace has none. */
    public Optional<Integer> served(String client, String partition, long offset, long event) {
        return last(
                new Client(client, partition, false),
                span -> span.eventsBefore <= event && span.firstOffset <= offset && offset <= span.lastOffset);
    }

    /** The same for the acknowledgement to a producer. A response has only the first offset of its records. */
    Optional<Integer> acknowledged(String client, String partition, long offset, long event) {
        return last(
                new Client(client, partition, true), span -> span.eventsBefore <= event && span.firstOffset <= offset);
    }

    private synchronized Optional<Integer> last(Client client, Predicate<Span> fits) {
        if (spans == null) {
            try {
                spans = read();
            } catch (HistoryException damaged) {
                spans = Map.of(); // the checks of the trace report that
            }
        }
        return spans.getOrDefault(client, List.of()).stream()
                .filter(fits)
                .reduce((earlier, later) -> later)
                .map(Span::broker);
    }

    private Map<Client, List<Span>> read() {
        Map<Client, List<Span>> all = new HashMap<>();
        trace.read(entry -> {
            if (entry instanceof TraceMessage message
                    && TraceMessage.isClient(message.to())
                    && message.handling() != TraceMessage.Handling.DROPPED) {
                message.body().partitions().forEach(part -> add(all, message, part));
            }
        });
        return all;
    }

    private static void add(Map<Client, List<Span>> all, TraceMessage message, MessageBody.Part part) {
        Client client = new Client(
                ClientNames.ofClientId(message.clientId()), part.partition(), part instanceof ProduceApi.Result);
        if (part instanceof FetchApi.Result result && !result.batches().isEmpty()) {
            long first = result.batches().getFirst().baseOffset();
            long last = result.batches().getLast().lastOffset();
            add(all.computeIfAbsent(client, _ -> new ArrayList<>()), message, first, last);
        } else if (part instanceof ProduceApi.Result result && result.baseOffset() >= 0) {
            add(all.computeIfAbsent(client, _ -> new ArrayList<>()), message, result.baseOffset(), result.baseOffset());
        }
    }

    private static void add(List<Span> served, TraceMessage message, long first, long last) {
        Span previous = served.isEmpty() ? null : served.get(served.size() - 1);
        if (previous != null && previous.broker == message.fromNode() && previous.lastOffset < first) {
            served.set(served.size() - 1, new Span(previous.broker, previous.firstOffset, last, previous.eventsBefore));
        } else {
            served.add(new Span(message.fromNode(), first, last, message.eventsBefore()));
        }
    }
}
