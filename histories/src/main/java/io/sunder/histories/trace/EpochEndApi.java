package io.sunder.histories.trace;

import java.util.List;

/** The messages of the OffsetForLeaderEpoch API (KIP-101, KIP-279, KIP-320). */
public final class EpochEndApi {
    private EpochEndApi() {}

    /** A request for the offsets at which leader epochs end. */
    public record Request(int replicaId, List<Query> partitions) implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "OffsetForLeaderEpoch";
        }
    }

    /** The query for the end of {@code leaderEpoch} in one partition. */
    public record Query(String partition, int leaderEpoch, int currentLeaderEpoch) implements MessageBody.Part {}

    /** An OffsetForLeaderEpoch response. */
    public record Response(List<Result> partitions) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "OffsetForLeaderEpoch";
        }
    }

    /** The leader's latest epoch that is not above the requested one, and the offset after its last record. */
    public record Result(String partition, String error, int leaderEpoch, long endOffset) implements MessageBody.Part {}
}
