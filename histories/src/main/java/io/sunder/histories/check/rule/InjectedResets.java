package io.sunder.histories.check.rule;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The positions at which a link has told consumers that they are out of range, so that {@code auto.offset.reset}
 * applied. The trace is read on first use. See {@code docs/contributing/contract/faults.md#injected-errors}.
 */
public final class InjectedResets {
    private final TraceFile trace;
    private final Map<Long, FetchApi.Request> requests = new HashMap<>();
    /** The number of events before each such error, by Kafka's name of the partition and by fetch offset. */
    private final Map<String, NavigableMap<Long, List<Long>>> errors = new HashMap<>();

    private boolean read;

    public InjectedResets(TraceFile trace) {
        this.trace = trace;
    }

    /** A fetch offset, and how often it got the error. */
    public record Errors(long offset, long count) {}

    /** Returns the lowest fetch offset from a position on that got the error, with its errors before an event. */
    public synchronized Optional<Errors> firstFrom(String partition, long position, long event) {
        if (!read) {
            read = true;
            try {
                trace.read(this::accept);
            } catch (HistoryException damaged) {
                errors.clear();
            }
        }
        var first = errors.getOrDefault(TopicIncarnations.kafkaName(partition), Collections.emptyNavigableMap())
                .ceilingEntry(position);
        return Optional.ofNullable(first)
                .map(at -> new Errors(
                        at.getKey(),
                        at.getValue().stream().filter(before -> before <= event).count()));
    }

    private void accept(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Request request) {
            requests.put(message.connection(), request);
        } else if (entry instanceof TraceMessage message && message.body() instanceof FetchApi.Response response) {
            FetchApi.Request request = requests.remove(message.connection());
            if (request != null && message.toNode() < 0 && message.handling() != TraceMessage.Handling.DROPPED) {
                response.partitions().stream()
                        .filter(part ->
                                part.error().equals("OFFSET_OUT_OF_RANGE") && message.isInjected(part.partition()))
                        .flatMap(part -> request.positions().find(part.partition()).stream())
                        .forEach(position -> errors.computeIfAbsent(position.partition(), _ -> new TreeMap<>())
                                .computeIfAbsent(position.fetchOffset(), _ -> new ArrayList<>())
                                .add(message.eventsBefore()));
            }
        }
    }
}
