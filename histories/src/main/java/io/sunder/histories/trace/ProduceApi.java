package io.sunder.histories.trace;

import io.sunder.histories.history.StrictJson;
import java.util.List;

/** The messages of the Produce API. */
public final class ProduceApi {
    private ProduceApi() {}

    /**
     * A Produce request.
     *
     * @param acks -1 for {@code all}; with 0 there is no response
     */
    public record Request(int acks, int timeoutMs, String transactionalId, List<Records> partitions)
            implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "Produce";
        }
    }

    /** The batches for one partition. */
    @StrictJson.Row
    public record Records(String partition, List<TracedBatch> batches) implements MessageBody.Part {}

    /** A Produce response. */
    public record Response(int throttleMs, List<Result> partitions) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "Produce";
        }
    }

    /** The result for one partition. The request gives the number of records from {@code baseOffset} on. */
    @StrictJson.Row
    public record Result(String partition, String error, long baseOffset, long logStartOffset)
            implements MessageBody.Part {}
}
