package io.sunder.harness.report;

import io.sunder.harness.report.FollowerStatistics.Buckets;
import io.sunder.harness.report.FollowerStatistics.Throttle;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Follows the replicas of one partition through the trace. A follower's position is its latest fetch offset. Its lag is
 * measured from the highest offset that a message of the current leader has shown.
 */
final class PartitionFollowers {
    private static final int MAX_REPLICAS = 16;
    /** A follower needs less than this to append a response, unless it is throttled or stalled. */
    private static final long MIN_PAUSE_NANOS = 100_000_000;

    private static final class Replica {
        private final FollowerStatistics statistics;
        private long offset = -1;
        private long connection = -1;
        /** The last one on the connection: a fetch session omits a partition if nothing has changed. */
        private long highWatermark = -1;
        /** Whether the last response left the follower below the high watermark. */
        private boolean behind;
        /** Whether the leader withheld records in the last response. */
        private boolean withheld;
        /** The arrival of the last response; -1 while a request is open. */
        private long respondedNanos = -1;

        Replica(Buckets buckets) {
            statistics = new FollowerStatistics(buckets);
        }
    }

    private final Buckets buckets;
    private final SortedMap<Integer, Replica> replicas = new TreeMap<>();
    private LeaderLog log = new LeaderLog();
    private int leader = -1;
    private int leaderEpoch = -1;
    private long electionSequence;

    PartitionFollowers(Buckets buckets) {
        this.buckets = buckets;
    }

    void changed(MetadataChange change, MetadataChange.Partition state) {
        elect(state.leader(), state.leaderEpoch(), change.sequence(), change.timeNanos());
        replicas.forEach((id, replica) -> replica.offset = state.replicas().contains(id) ? replica.offset : -1);
    }

    /** Starts again at epoch 0 and offset 0, as a topic with the same name does. */
    void deleted() {
        log = new LeaderLog();
        leader = -1;
        leaderEpoch = -1;
        replicas.values().forEach(replica -> replica.offset = -1);
    }

    private void elect(int node, int epoch, long sequence, long timeNanos) {
        if (epoch <= leaderEpoch) {
            return;
        }
        leaderEpoch = epoch;
        if (node != leader) {
            sample(timeNanos);
            replica(leader).ifPresent(deposed -> deposed.offset = log.endOffset());
            replica(node).ifPresent(elected -> log.replace(elected.offset, timeNanos));
            leader = node;
            electionSequence = sequence;
        }
    }

    private Optional<Replica> replica(int node) {
        if (node >= 0 && replicas.size() < MAX_REPLICAS) {
            replicas.computeIfAbsent(node, id -> new Replica(buckets));
        }
        return Optional.ofNullable(replicas.get(node));
    }

    /** Notes that the response to a request shows the server to have the records below an offset. */
    void served(TraceMessage request, long offset, long timeNanos) {
        if (request.toNode() == leader && request.sequence() >= electionSequence && offset > log.endOffset()) {
            log.reach(offset, timeNanos);
            sample(timeNanos);
        }
    }

    void requested(TraceMessage request, FetchApi.Position position) {
        long now = request.timeNanos();
        elect(request.toNode(), position.currentLeaderEpoch(), request.sequence(), now);
        replica(request.fromNode()).ifPresent(follower -> {
            if (follower.connection != request.connection()) {
                follower.highWatermark = -1;
            } else if (follower.behind && follower.respondedNanos >= 0) {
                if (request.folded() > 0 && follower.withheld) {
                    follower.statistics.throttled(Throttle.WITHHELD, follower.respondedNanos, now);
                } else if (now - follower.respondedNanos >= MIN_PAUSE_NANOS) {
                    follower.statistics.throttled(Throttle.PAUSED, follower.respondedNanos, now);
                }
            }
            follower.statistics.requested(request.folded());
            sample(now);
            follower.offset = position.fetchOffset();
            follower.connection = request.connection();
            follower.respondedNanos = -1;
        });
    }

    /**
     * Handles the response to a follower's request.
     *
     * @param result empty if the response omits the partition
     * @param full whether other partitions may have used up the size limit of the response
     */
    void responded(PairedMessage response, FetchApi.Position position, Optional<FetchApi.Result> result, boolean full) {
        TraceMessage message = response.message();
        PairedMessage request = response.request().orElseThrow();
        FetchApi.Response body = (FetchApi.Response) message.body();
        long now = message.timeNanos();
        replica(message.toNode()).ifPresent(follower -> {
            FollowerStatistics statistics = follower.statistics;
            statistics.waited(now, now - request.arrivalNanos());
            statistics.throttled(Throttle.REPORTED, now, now + TimeUnit.MILLISECONDS.toNanos(body.throttleMs()));
            follower.behind = false;
            if (!body.error().equals(MessageBody.NO_ERROR)
                    || !result.map(FetchApi.Result::error)
                            .orElse(MessageBody.NO_ERROR)
                            .equals(MessageBody.NO_ERROR)) {
                statistics.failed();
                return;
            }
            long divergingOffset =
                    result.map(FetchApi.Result::divergingEndOffset).orElse(-1L);
            if (divergingOffset >= 0) {
                statistics.diverged();
                follower.offset = Math.min(follower.offset, divergingOffset);
                return;
            }
            var batches = result.map(FetchApi.Result::batches).orElse(List.of());
            long endOffset = batches.isEmpty()
                    ? position.fetchOffset()
                    : batches.getLast().lastOffset() + 1;
            int bytes = result.map(FetchApi.Result::bytes).orElse(0);
            result.ifPresent(present -> follower.highWatermark = present.highWatermark());
            served(request.message(), Math.max(endOffset, follower.highWatermark), now);
            statistics.returned(now, bytes);
            follower.behind = endOffset < follower.highWatermark;
            follower.withheld = follower.behind && bytes == 0 && !full;
            if (follower.withheld) {
                statistics.throttled(Throttle.WITHHELD, request.arrivalNanos(), now);
            }
        });
    }

    /** Notes that a response has reached the follower, which can now send its next request. */
    void arrived(PairedMessage response) {
        replica(response.message().toNode())
                .filter(follower -> follower.connection == response.message().connection())
                .ifPresent(follower -> follower.respondedNanos = response.arrivalNanos());
    }

    /** Measures the lag of each follower whose position is known. */
    void sample(long timeNanos) {
        long slowest = Long.MAX_VALUE;
        for (var entry : replicas.entrySet()) {
            Replica replica = entry.getValue();
            if (leader >= 0 && entry.getKey() != leader && replica.offset >= 0) {
                replica.statistics.lagged(timeNanos, log.lag(replica.offset), log.lagNanos(replica.offset, timeNanos));
                slowest = Math.min(slowest, replica.offset);
            }
        }
        log.forgetBelow(slowest);
    }

    /** Returns the statistics of each replica that fetched or lagged, by node id. */
    SortedMap<Integer, FollowerStatistics> followers() {
        SortedMap<Integer, FollowerStatistics> followers = new TreeMap<>();
        replicas.forEach((id, replica) -> {
            var totals = replica.statistics.totals();
            if (totals.fetches() > 0 || totals.maxLag() > 0) {
                followers.put(id, replica.statistics);
            }
        });
        return followers;
    }
}
