package io.sunder.histories.check.follower;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.FetchApi.Position;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.PendingExchanges;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the Fetch requests of followers, and their responses, to the replicas that they concern. */
final class FollowerFetches {
    private record FetcherId(String from, String to, String clientId) {}

    private record Member(FollowedPartition partition, FollowedReplica replica, Position position) {
        boolean isIdle(int leader) {
            return partition.isLedBy(leader) && replica.isIdleAt(position.fetchOffset());
        }
    }

    /** One thread of a follower. It has one request at a time, so the next one ends the last exchange. */
    private static final class Fetcher {
        private List<Member> members = List.of();
        private @Nullable FetchExchange open;
    }

    private final Function<String, @Nullable FollowedPartition> partitions;
    private final Map<FetcherId, Fetcher> fetchers = new HashMap<>();
    private final PendingExchanges<FetchExchange> pending = new PendingExchanges<>();
    private boolean any;

    FollowerFetches(Function<String, @Nullable FollowedPartition> partitions) {
        this.partitions = partitions;
    }

    /** Returns whether a follower has fetched one of the partitions. */
    boolean any() {
        return any;
    }

    void requested(TraceMessage request, FetchApi.Request body) {
        Fetcher fetcher = fetcher(request);
        end(fetcher, request.timeNanos());
        FetchExchange exchange = new FetchExchange(request);
        List<Member> members = new ArrayList<>(fetcher.members.size());
        int kept = 0;
        for (Position position : body.partitions()) {
            // A fetch session repeats its positions in the same order, and nothing has happened to most of them.
            Member last = kept < fetcher.members.size() ? fetcher.members.get(kept) : null;
            boolean same = last != null && last.position.partition().equals(position.partition());
            kept += same ? 1 : 0;
            if (last != null && same && last.position.equals(position) && last.isIdle(request.toNode())) {
                last.replica.repeated(exchange, position);
                members.add(last);
            } else {
                requested(exchange, position).ifPresent(members::add);
            }
        }
        for (Member member : fetcher.members.subList(kept, fetcher.members.size())) {
            if (!body.concerns(member.position.partition())) {
                member.replica.leftOut();
            }
        }
        fetcher.members = members;
        fetcher.open = exchange;
        pending.add(exchange);
    }

    private Optional<Member> requested(FetchExchange exchange, Position position) {
        FollowedPartition partition = partitions.apply(position.partition());
        if (partition == null) {
            return Optional.empty();
        }
        TraceMessage request = exchange.request();
        long nanos = request.timeNanos();
        if (position.currentLeaderEpoch() >= 0) {
            partition.elect(request.toNode(), position.currentLeaderEpoch(), nanos);
        }
        FollowedReplica replica = partition.replica(request.fromNode());
        if (partition.isLedBy(request.toNode())) {
            replica.requested(exchange, position, partition.firstEpoch());
            partition.running(replica.broker, nanos, nanos);
        }
        any = true;
        return Optional.of(new Member(partition, replica, position));
    }

    private Fetcher fetcher(TraceMessage request) {
        return fetchers.computeIfAbsent(
                new FetcherId(request.from(), request.to(), request.clientId()), _ -> new Fetcher());
    }

    void responded(TraceMessage response, FetchApi.Response body) {
        FetchExchange exchange = pending.responded(response).orElse(null);
        if (exchange == null) {
            return;
        }
        Fetcher fetcher = fetcher(exchange.request());
        for (FetchApi.Result result : body.partitions()) {
            FollowedPartition partition = partitions.apply(result.partition());
            if (partition != null
                    && partition.isLedBy(response.fromNode())
                    && result.error().equals(MessageBody.NO_ERROR)) {
                long end = result.highWatermark();
                for (TracedBatch batch : result.batches()) {
                    partition.log.placed(batch.checksum(), batch.baseOffset());
                    end = Math.max(end, batch.lastOffset() + 1);
                }
                partition.log.had(end, response.timeNanos());
                partition.served(result.logStartOffset(), response.timeNanos(), response.timeNanos());
            } else if (partition != null && !result.batches().isEmpty()) {
                // A deposed leader goes on until it knows, and its records may reach the next one.
                ReplicaLag deposed = partition.replica(response.fromNode()).lag;
                deposed.mayHave(
                        Math.max(deposed.mayHave(), result.batches().getLast().lastOffset() + 1));
            }
        }
        for (Member member : fetcher.members) {
            if (member.partition.log.mayLoseStart()
                    && member.partition.isLedBy(response.fromNode())
                    && body.error().equals(MessageBody.NO_ERROR)
                    && exchange.result(member.position.partition()).isEmpty()) {
                member.partition.served(-1, response.timeNanos(), response.timeNanos());
            }
        }
        if (exchange.isDelivered()) {
            end(fetcher, response.timeNanos());
        }
    }

    void delivered(MessageDelivery delivery) {
        pending.delivered(delivery)
                .filter(FetchExchange::isDelivered)
                .ifPresent(exchange -> end(fetcher(exchange.request()), delivery.timeNanos()));
    }

    private void end(Fetcher fetcher, long nanos) {
        FetchExchange exchange = fetcher.open;
        if (exchange != null) {
            fetcher.open = null;
            pending.abandon(exchange);
            fetcher.members.forEach(
                    member -> member.replica.ended(exchange, member.position, member.partition.leader(), nanos));
        }
    }
}
