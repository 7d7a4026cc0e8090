package io.sunder.histories.check.anomaly;

import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the broker that served a record to a consumer. This only describes findings, so the protocol trace is not read
 * until one needs it. Thread-safe.
 */
final class ServedReads {
    private record Reader(String client, String partition) {}

    /** Ascending offsets that one broker served in consecutive responses, the first of them after some events. */
    private record Span(int broker, long firstOffset, long lastOffset, long eventsBefore) {}

    private final TraceFile trace;
    private @Nullable Map<Reader, List<Span>> spans;

    ServedReads(TraceFile trace) {
        this.trace = trace;
    }

    /** Returns the last broker that served an offset to a client before an event; empty if the trace has none. */
    synchronized Optional<Integer> broker(String client, String partition, long offset, long event) {
        if (spans == null) {
            spans = read();
        }
        return spans.getOrDefault(new Reader(client, partition), List.of()).stream()
                .filter(span -> span.eventsBefore <= event && span.firstOffset <= offset && offset <= span.lastOffset)
                .reduce((earlier, later) -> later)
                .map(Span::broker);
    }

    private Map<Reader, List<Span>> read() {
        Map<Reader, List<Span>> all = new HashMap<>();
        trace.read(entry -> {
            if (entry instanceof TraceMessage message
                    && message.body() instanceof FetchApi.Response response
                    && TraceMessage.isClient(message.to())
                    && message.handling() != TraceMessage.Handling.DROPPED) {
                for (FetchApi.Result result : response.partitions()) {
                    if (!result.batches().isEmpty()) {
                        Reader reader = new Reader(ClientNames.ofClientId(message.clientId()), result.partition());
                        add(all.computeIfAbsent(reader, unused -> new ArrayList<>()), message, result);
                    }
                }
            }
        });
        return all;
    }

    private static void add(List<Span> served, TraceMessage message, FetchApi.Result result) {
        long first = result.batches().get(0).baseOffset();
        long last = result.batches().get(result.batches().size() - 1).lastOffset();
        Span previous = served.isEmpty() ? null : served.get(served.size() - 1);
        if (previous != null && previous.broker == message.fromNode() && previous.lastOffset < first) {
            served.set(served.size() - 1, new Span(previous.broker, previous.firstOffset, last, previous.eventsBefore));
        } else {
            served.add(new Span(message.fromNode(), first, last, message.eventsBefore()));
        }
    }
}
