package io.sunder.harness.diagnosis.evidence;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The Fetch responses without an error in a trace. */
public final class ServedOffsets {
    /** The part of a response for one partition. */
    private record Served(int broker, long eventsBefore, long highWatermark, boolean toConsumer) {}

    private final Map<String, List<Served>> responses = new HashMap<>();

    private ServedOffsets() {}

    public static ServedOffsets in(TraceFile trace) {
        return TraceSearch.run(trace, ServedOffsets::new, ServedOffsets::accept);
    }

    /** Returns whether a broker had reported a high watermark beyond an offset before an event. */
    public boolean wasCommittedBefore(String partition, long offset, long event) {
        return of(partition).anyMatch(served -> served.eventsBefore < event && served.highWatermark > offset);
    }

    /** Returns whether a broker answered a consumer between two events. */
    boolean servedConsumer(int broker, String partition, long fromEvent, long toEvent) {
        return of(partition)
                .anyMatch(served -> served.broker == broker
                        && served.toConsumer
                        && fromEvent <= served.eventsBefore
                        && served.eventsBefore <= toEvent);
    }

    private Stream<Served> of(String partition) {
        return responses.getOrDefault(partition, List.of()).stream();
    }

    private void accept(TraceSearch.Cursor cursor) {
        if (cursor.entry() instanceof TraceMessage message && message.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().stream()
                    .filter(result -> result.error().equals(MessageBody.NO_ERROR))
                    .forEach(result -> responses
                            .computeIfAbsent(cursor.historyName(result.partition()), _ -> new ArrayList<>())
                            .add(new Served(
                                    message.fromNode(),
                                    message.eventsBefore(),
                                    result.highWatermark(),
                                    TraceMessage.isClient(message.to()))));
        }
    }
}
