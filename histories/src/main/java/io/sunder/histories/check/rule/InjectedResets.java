package io.sunder.histories.check.rule;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The positions at which a link has told consumers that they are out of range, so that {@code auto.offset.reset}
 * applied. The trace is read on first use. See {@code docs/contributing/contract/faults.md#injected-errors}.
 */
public final class InjectedResets {
    private final TraceFile trace;
    private final Map<Long, FetchApi.Request> requests = new HashMap<>();
    /** The number of events before the first such error, by Kafka's name of the partition and by fetch offset. */
    private final Map<String, NavigableMap<Long, Long>> errors = new HashMap<>();

    private boolean read;

    public InjectedResets(TraceFile trace) {
        this.trace = trace;
    }

    /** Returns the lowest fetch offset from a position on that got the error, if it did so before an event. */
    public synchronized OptionalLong firstFrom(String partition, long position, long event) {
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
        return first != null && first.getValue() <= event ? OptionalLong.of(first.getKey()) : OptionalLong.empty();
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
                                .putIfAbsent(position.fetchOffset(), message.eventsBefore()));
            }
        }
    }
}
