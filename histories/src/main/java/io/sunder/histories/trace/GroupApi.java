package io.sunder.histories.trace;

import java.util.List;

/** The messages of OffsetCommit, TxnOffsetCommit, OffsetFetch, Heartbeat and ConsumerGroupHeartbeat. */
public final class GroupApi {
    private GroupApi() {}

    /**
     * A request to a group coordinator.
     *
     * @param group empty for an OffsetFetch request for several groups
     * @param generation the generation, or the member epoch
     * @param transactionalId with {@code producerId} and {@code producerEpoch}, the producer of TxnOffsetCommit
     * @param partitions the offsets to commit
     */
    public record Request(
            String api,
            String group,
            String member,
            int generation,
            String transactionalId,
            long producerId,
            int producerEpoch,
            List<Offset> partitions)
            implements MessageBody.RequestBody {
        /** Returns whether this is an OffsetCommit or a TxnOffsetCommit request. */
        public boolean commitsOffsets() {
            return api.equals("OffsetCommit") || belongsToTransaction();
        }

        /** Returns whether this is a TxnOffsetCommit request. */
        public boolean belongsToTransaction() {
            return api.equals("TxnOffsetCommit");
        }
    }

    /** An offset to commit, which is the offset of the next record to consume. */
    public record Offset(String partition, long offset, int leaderEpoch) implements MessageBody.Part {}

    /** A response of a group coordinator. */
    public record Response(String api, String error, List<Result> partitions) implements MessageBody.ResponseBody {
        /** Returns whether this is an OffsetFetch response. */
        public boolean returnsOffsets() {
            return api.equals("OffsetFetch");
        }
    }

    /** The result for one partition. Only OffsetFetch returns the group and its committed offset. */
    public record Result(String partition, String error, String group, long offset) implements MessageBody.Part {}
}
