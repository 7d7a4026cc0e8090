package io.sunder.harness.signature;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The state of a partition's transactions, as the brokers reported it in their Fetch responses. */
final class ServedOffsets {
    /**
     * One response.
     *
     * @param abortedFrom the first offsets of the transactions that it lists as aborted
     */
    record Served(
            int broker,
            long timeNanos,
            long eventsBefore,
            long highWatermark,
            long lastStableOffset,
            List<Long> abortedFrom) {
        /** Returns the offsets at which the broker may have had an open or an aborted transaction. */
        Stream<Long> transactionStarts() {
            return Stream.concat(Stream.of(lastStableOffset), abortedFrom.stream());
        }
    }

    private final String partition;
    private final List<Served> responses = new ArrayList<>();

    private ServedOffsets(String partition) {
        this.partition = partition;
    }

    /** Reads the responses of a trace, by partition. */
    static Function<String, ServedOffsets> in(TraceFile trace) {
        return TraceSearch.runByPartition(trace, ServedOffsets::new, ServedOffsets::accept);
    }

    /** Returns the responses of a broker from a time on. */
    List<Served> since(int broker, long timeNanos) {
        return responses.stream()
                .filter(served -> served.broker == broker && served.timeNanos >= timeNanos)
                .toList();
    }

    /** Returns whether a broker had reported a high watermark beyond an offset before an event. */
    boolean wasCommittedBefore(long offset, long event) {
        return responses.stream().anyMatch(served -> served.eventsBefore < event && served.highWatermark > offset);
    }

    private void accept(TraceMessage message) {
        if (message.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().stream()
                    .filter(result -> result.partition().equals(partition)
                            && result.error().equals(MessageBody.NO_ERROR))
                    .forEach(result -> responses.add(new Served(
                            message.fromNode(),
                            message.timeNanos(),
                            message.eventsBefore(),
                            result.highWatermark(),
                            result.lastStableOffset(),
                            result.aborted().stream()
                                    .map(FetchApi.Aborted::firstOffset)
                                    .toList())));
        }
    }
}
