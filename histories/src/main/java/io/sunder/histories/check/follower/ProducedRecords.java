package io.sunder.histories.check.follower;

import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells the leaders' logs when they can first have had a batch: after its Produce request had arrived, and the previous
 * one on its connection had been answered. Kafka handles one request of a connection at a time.
 */
final class ProducedRecords {
    private static final int MAX_UNANSWERED = 10_000;

    /** The errors that a leader can return after it has appended the batch. */
    private static final Set<String> AFTER_APPEND =
            Set.of("REQUEST_TIMED_OUT", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "NOT_LEADER_OR_FOLLOWER");

    private static final class Connection {
        private long answeredSequence = -1;
        private long answeredNanos;
    }

    private static final class Offer {
        private final TraceMessage request;
        private final Connection connection;
        private long arrivedNanos;

        Offer(TraceMessage request, Connection connection) {
            this.request = request;
            this.connection = connection;
            this.arrivedNanos = request.handling() == Handling.HELD ? LeaderLog.NEVER : request.timeNanos();
        }

        long earliestNanos() {
            return Math.max(
                    arrivedNanos, connection.answeredSequence < request.sequence() ? connection.answeredNanos : 0);
        }
    }

    private final Function<String, @Nullable FollowedPartition> partitions;
    private final Map<Long, Connection> connections = new HashMap<>();
    private final LinkedHashMap<Long, Offer> unanswered = new LinkedHashMap<>();

    ProducedRecords(Function<String, @Nullable FollowedPartition> partitions) {
        this.partitions = partitions;
    }

    void requested(TraceMessage request, ProduceApi.Request body) {
        if (request.handling() != Handling.FORWARDED && request.handling() != Handling.HELD) {
            return;
        }
        Offer offer = new Offer(request, connections.computeIfAbsent(request.connection(), _ -> new Connection()));
        unanswered.put(request.sequence(), offer);
        if (unanswered.size() > MAX_UNANSWERED) {
            unanswered.pollFirstEntry();
        }
        for (ProduceApi.Records records : body.partitions()) {
            FollowedPartition partition = partitions.apply(records.partition());
            if (partition != null && partition.isLedBy(request.toNode()) && !request.isInjected(records.partition())) {
                records.batches().forEach(batch -> partition.log.offered(batch.checksum(), offer::earliestNanos));
            }
        }
    }

    void delivered(MessageDelivery delivery) {
        Offer offer = unanswered.get(delivery.message());
        if (offer != null && delivery.delivered()) {
            offer.arrivedNanos = delivery.timeNanos();
        }
    }

    void responded(TraceMessage response, ProduceApi.Response body) {
        Offer offer = unanswered.remove(response.request());
        if (offer == null) {
            return;
        }
        Map<String, ProduceApi.Result> results = new HashMap<>();
        body.partitions().forEach(result -> results.put(result.partition(), result));
        for (ProduceApi.Records records : ((ProduceApi.Request) offer.request.body()).partitions()) {
            FollowedPartition partition = partitions.apply(records.partition());
            ProduceApi.Result result = results.get(records.partition());
            if (partition == null
                    || result == null
                    || !partition.isLedBy(response.fromNode())
                    || AFTER_APPEND.contains(result.error())) {
                continue;
            }
            boolean appended = result.error().equals(MessageBody.NO_ERROR) && result.baseOffset() >= 0;
            long offset = result.baseOffset();
            for (TracedBatch batch : records.batches()) {
                partition.log.placed(batch.checksum(), appended ? offset : -1);
                offset += batch.records();
            }
            if (appended) {
                partition.log.had(offset, response.timeNanos());
                // The response may have waited for the followers since the append.
                partition.served(
                        result.logStartOffset(),
                        Math.min(offer.earliestNanos(), response.timeNanos()),
                        response.timeNanos());
            }
        }
        offer.connection.answeredSequence = offer.request.sequence();
        offer.connection.answeredNanos = response.timeNanos();
    }
}
