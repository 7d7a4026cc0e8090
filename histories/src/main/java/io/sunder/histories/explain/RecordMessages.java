package io.sunder.histories.explain;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes the responses that acknowledge, replicate, commit or truncate the records at some offsets. */
final class RecordMessages {
    private final String partition;
    private final List<Long> offsets;
    /** The nodes whose last high watermark was above the first offset. */
    private final Set<String> committedOn = new HashSet<>();

    private boolean written;

    /** Creates a recognizer for ascending offsets. */
    RecordMessages(String partition, List<Long> offsets) {
        this.partition = partition;
        this.offsets = offsets;
    }

    /** Returns whether a message is such a response. Call this for each message, in order. */
    boolean matches(TraceMessage message, Optional<TraceMessage> request) {
        boolean matches = false;
        for (MessageBody.Part part : message.body().partitions()) {
            if (!offsets.isEmpty() && part.partition().equals(partition)) {
                matches |= part instanceof FetchApi.Result fetched && matches(message, fetched);
                matches |= part instanceof ProduceApi.Result produced && acknowledges(produced, request);
            }
        }
        written |= matches;
        return matches;
    }

    private boolean acknowledges(ProduceApi.Result result, Optional<TraceMessage> request) {
        long records = request.stream()
                .flatMap(message -> message.body().partitions().stream())
                .filter(part ->
                        part instanceof ProduceApi.Records && part.partition().equals(partition))
                .flatMap(part -> ((ProduceApi.Records) part).batches().stream())
                .mapToLong(batch -> batch.records())
                .sum();
        return result.error().equals(MessageBody.NO_ERROR)
                && covers(result.baseOffset(), result.baseOffset() + records - 1);
    }

    private boolean matches(TraceMessage message, FetchApi.Result result) {
        if (!result.error().equals(MessageBody.NO_ERROR)) {
            return false;
        } else if (result.divergingEndOffset() >= 0) {
            return written && covers(result.divergingEndOffset(), Long.MAX_VALUE);
        }
        boolean crossed = result.highWatermark() > offsets.get(0)
                ? committedOn.add(message.from())
                : result.highWatermark() >= 0 && committedOn.remove(message.from());
        boolean replicated = message.toNode() >= 0
                && result.batches().stream().anyMatch(batch -> covers(batch.baseOffset(), batch.lastOffset()));
        return crossed || replicated;
    }

    private boolean covers(long firstOffset, long lastOffset) {
        return offsets.stream().anyMatch(offset -> firstOffset <= offset && offset <= lastOffset);
    }
}
