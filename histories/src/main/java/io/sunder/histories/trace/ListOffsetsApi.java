package io.sunder.histories.trace;

import io.sunder.histories.history.StrictJson;
import java.util.List;

/** The messages of the ListOffsets API. */
public final class ListOffsetsApi {
    /** The timestamp that requests the end offset. */
    public static final long LATEST = -1;

    /** The timestamp that requests the log start offset. */
    public static final long EARLIEST = -2;

    private ListOffsetsApi() {}

    /**
     * A ListOffsets request.
     *
     * @param replicaId -1 for a consumer, which gets the high watermark or the last stable offset as the end offset;
     *     otherwise the end offset is the log end offset
     */
    public record Request(int replicaId, boolean readCommitted, List<Query> partitions)
            implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "ListOffsets";
        }
    }

    /** The query for one partition. */
    @StrictJson.Row
    public record Query(String partition, long timestamp, int currentLeaderEpoch) implements MessageBody.Part {}

    /** A ListOffsets response. */
    public record Response(List<Result> partitions) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "ListOffsets";
        }
    }

    /** The result for one partition. */
    @StrictJson.Row
    public record Result(String partition, String error, long offset, int leaderEpoch) implements MessageBody.Part {}
}
