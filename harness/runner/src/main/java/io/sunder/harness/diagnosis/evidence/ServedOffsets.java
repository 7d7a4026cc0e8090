package io.sunder.harness.diagnosis.evidence;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The Fetch responses without an error in a trace. */
public final class ServedOffsets {
    /** The part of a response for one partition. */
    private record Served(long eventsBefore, long highWatermark) {}

    private record Replica(int broker, String partition) {}

    /** The numbers of events that preceded the responses to consumers. */
    private final Map<Replica, NavigableSet<Long>> toConsumers = new HashMap<>();

    private final Map<String, List<Served>> responses = new HashMap<>();

    private ServedOffsets() {}

    public static ServedOffsets in(TraceFile trace) {
        return TraceSearch.run(trace, ServedOffsets::new, ServedOffsets::accept);
    }

    /** Returns whether a broker had reported a high watermark beyond an offset before an event. */
    public boolean wasCommittedBefore(String partition, long offset, long event) {
        return responses.getOrDefault(partition, List.of()).stream()
                .anyMatch(served -> served.eventsBefore < event && served.highWatermark > offset);
    }

    /** Returns whether a broker answered a consumer between two events. */
    boolean servedConsumer(int broker, String partition, long fromEvent, long toEvent) {
        Long next = toConsumers
                .getOrDefault(new Replica(broker, partition), Collections.emptyNavigableSet())
                .ceiling(fromEvent);
        return next != null && next <= toEvent;
    }

    private void accept(TraceSearch.Cursor cursor) {
        if (cursor.entry() instanceof TraceMessage message && message.body() instanceof FetchApi.Response fetched) {
            for (var result : fetched.partitions()) {
                if (result.error().equals(MessageBody.NO_ERROR)) {
                    String partition = cursor.historyName(result.partition());
                    responses
                            .computeIfAbsent(partition, _ -> new ArrayList<>())
                            .add(new Served(message.eventsBefore(), result.highWatermark()));
                    if (TraceMessage.isClient(message.to())) {
                        toConsumers
                                .computeIfAbsent(new Replica(message.fromNode(), partition), _ -> new TreeSet<>())
                                .add(message.eventsBefore());
                    }
                }
            }
        }
    }
}
