package io.sunder.histories.trace;

import java.util.List;

/** The messages of the ShareFetch API (KIP-932), without the acknowledgements that they can carry. */
public final class ShareFetchApi {
    private ShareFetchApi() {}

    /**
     * A ShareFetch request.
     *
     * @param partitions the partitions that the request names. It also fetches those that earlier requests have added
     *     to the member's share session
     */
    public record Request(String group, String member, List<Partition> partitions) implements MessageBody.RequestBody {
        @Override
        public String api() {
            return "ShareFetch";
        }
    }

    /** A partition that a request names. */
    public record Partition(String partition) implements MessageBody.Part {}

    /** A ShareFetch response. */
    public record Response(String error, List<Result> partitions) implements MessageBody.ResponseBody {
        @Override
        public String api() {
            return "ShareFetch";
        }
    }

    /** The result for one partition. */
    public record Result(String partition, String error, List<Acquired> acquired) implements MessageBody.Part {}

    /**
     * A range of offsets that the broker has acquired for the member.
     *
     * @param lastOffset inclusive
     * @param deliveryCount the number of delivery attempts, including this one
     */
    public record Acquired(long firstOffset, long lastOffset, int deliveryCount) {}
}
