package io.sunder.histories.trace;

import io.sunder.histories.history.StrictJson;
import java.util.List;

/** The messages of the Fetch API, as sent by consumers, followers, and readers of the metadata log. */
public final class FetchApi {
    private FetchApi() {}

    /**
     * A Fetch request.
     *
     * @param replicaId the id of the fetching node; negative for a consumer or a debugging client
     * @param brokerEpoch the broker epoch of a follower (KIP-903)
     * @param partitions all partitions of the fetch session (KIP-227), including those that an incremental request
     *     omits because their position did not change
     */
    public record Request(
            int replicaId,
            long brokerEpoch,
            boolean readCommitted,
            int maxWaitMs,
            int minBytes,
            int maxBytes,
            List<Position> partitions)
            implements MessageBody.RequestBody {
        public Request {
            partitions = FetchPositions.of(partitions);
        }

        /** Returns {@link #partitions} as a list that finds a partition quickly. */
        public FetchPositions positions() {
            return (FetchPositions) partitions;
        }

        @Override
        public boolean concerns(String partition) {
            return positions().find(partition).isPresent();
        }

        @Override
        public String api() {
            return "Fetch";
        }
    }

    /** A {@link Request} with a {@link FetchPositions.Increment} in place of its positions. Only the file has it. */
    record IncrementalRequest(
            int replicaId,
            long brokerEpoch,
            boolean readCommitted,
            int maxWaitMs,
            int minBytes,
            int maxBytes,
            List<Position> changed,
            List<String> forgotten)
            implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "Fetch";
        }
    }

    /**
     * The position of the fetcher in one partition.
     *
     * @param fetchOffset for a follower, its log end offset
     * @param lastFetchedEpoch the leader epoch of the record before {@code fetchOffset}
     */
    @StrictJson.Row
    public record Position(
            String partition,
            long fetchOffset,
            int currentLeaderEpoch,
            int lastFetchedEpoch,
            long logStartOffset,
            int maxBytes)
            implements MessageBody.Part {}

    /**
     * A Fetch response.
     *
     * @param partitions as sent: within a fetch session, the server omits a partition that has no records, no error and
     *     the same offsets as in its previous response
     */
    public record Response(String error, int throttleMs, List<Result> partitions) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "Fetch";
        }
    }

    /**
     * The result for one partition.
     *
     * @param divergingEpoch with {@code divergingEndOffset}, instructs a follower to truncate (KIP-595); otherwise -1
     * @param currentLeader with {@code currentLeaderEpoch}, the leader as the server knows it, if it reports one
     * @param bytes the size of the records, including an incomplete last batch
     * @param batches the complete batches; the first can start before the fetch offset
     */
    @StrictJson.Row
    public record Result(
            String partition,
            String error,
            long highWatermark,
            long lastStableOffset,
            long logStartOffset,
            int divergingEpoch,
            long divergingEndOffset,
            int currentLeader,
            int currentLeaderEpoch,
            int preferredReplica,
            int bytes,
            List<TracedBatch> batches,
            List<Aborted> aborted)
            implements MessageBody.Part {}

    /** An aborted transaction that a {@code read_committed} consumer must skip. */
    @StrictJson.Row
    public record Aborted(long producerId, long firstOffset) {}
}
