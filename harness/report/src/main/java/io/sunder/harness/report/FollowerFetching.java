package io.sunder.harness.report;

import io.sunder.harness.report.FollowerStatistics.Buckets;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.ListOffsetsApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Computes each follower's lag, fetch sizes, waits and throttling from the trace, in bounded memory. */
final class FollowerFetching {
    private final Buckets buckets;
    private final Map<String, PartitionFollowers> partitions = new LinkedHashMap<>();
    private int bucket;

    /** Creates empty statistics of some partitions, for a run that ends at the given time. */
    FollowerFetching(List<String> names, long endNanos) {
        buckets = Buckets.until(endNanos);
        names.forEach(name -> partitions.put(name, new PartitionFollowers(buckets)));
    }

    void changed(MetadataChange change) {
        advance(change.timeNanos());
        if (change.state() instanceof MetadataChange.Partition state) {
            with(state.partition(), followers -> followers.changed(change, state));
        } else if (change.state() instanceof MetadataChange.DeletedTopic deleted) {
            partitions.keySet().stream()
                    .filter(name -> PartitionName.topicOf(name).equals(deleted.topic()))
                    .forEach(name -> with(name, PartitionFollowers::deleted));
        }
    }

    void sent(PairedMessage paired) {
        TraceMessage message = paired.message();
        advance(message.timeNanos());
        if (message.body() instanceof FetchApi.Request request && message.fromNode() >= 0) {
            forEachShown(request, (followers, position) -> followers.requested(message, position));
        } else if (message.body() instanceof FetchApi.Response response && message.toNode() >= 0) {
            paired.requestBody(FetchApi.Request.class).ifPresent(request -> responded(paired, request, response));
            released(paired);
        } else {
            paired.request().ifPresent(request -> served(paired, request.message()));
        }
    }

    /** Handles a message that its link may have passed on. */
    void released(PairedMessage paired) {
        if (paired.hasArrived() && paired.message().toNode() >= 0) {
            paired.requestBody(FetchApi.Request.class)
                    .ifPresent(request -> forEachShown(request, (followers, position) -> followers.arrived(paired)));
        }
    }

    private void responded(PairedMessage paired, FetchApi.Request request, FetchApi.Response response) {
        long bytes =
                response.partitions().stream().mapToLong(FetchApi.Result::bytes).sum();
        Map<String, FetchApi.Result> results = new HashMap<>();
        response.partitions().forEach(result -> results.putIfAbsent(result.partition(), result));
        forEachShown(
                request,
                (followers, position) -> followers.responded(
                        paired,
                        position,
                        Optional.ofNullable(results.get(position.partition())),
                        bytes > 0 && bytes + position.maxBytes() > request.maxBytes()));
    }

    private void forEachShown(FetchApi.Request request, BiConsumer<PartitionFollowers, FetchApi.Position> action) {
        partitions.forEach((name, followers) ->
                request.positions().find(name).ifPresent(position -> action.accept(followers, position)));
    }

    /** Takes the leader's log end offset from a response to a client. */
    private void served(PairedMessage paired, TraceMessage request) {
        for (MessageBody.Part part : paired.message().body().partitions()) {
            with(
                    part.partition(),
                    followers -> followers.served(
                            request, endOffset(part, paired), paired.message().timeNanos()));
        }
    }

    private static long endOffset(MessageBody.Part part, PairedMessage paired) {
        if (part instanceof ProduceApi.Result result && result.error().equals(MessageBody.NO_ERROR)) {
            return result.baseOffset() + ArrowLabel.produced(paired, part.partition());
        } else if (part instanceof FetchApi.Result result) {
            return result.highWatermark();
        }
        return part instanceof ListOffsetsApi.Result result ? result.offset() : -1;
    }

    /** Measures the lag at the end of each bucket before a time, since the lag in time grows without any message. */
    private void advance(long timeNanos) {
        for (; bucket < buckets.of(timeNanos); bucket++) {
            long endNanos = (bucket + 1) * buckets.stepNanos() - 1;
            partitions.values().forEach(followers -> followers.sample(endNanos));
        }
    }

    private void with(String partition, Consumer<PartitionFollowers> action) {
        Optional.ofNullable(partitions.get(partition)).ifPresent(action);
    }

    /** Returns the statistics of the followers of one of the partitions, by node id. */
    SortedMap<Integer, FollowerStatistics> followers(String partition) {
        return Optional.ofNullable(partitions.get(partition)).orElseThrow().followers();
    }

    /** Returns the data for followers.js, with all times in milliseconds. */
    Map<String, Object> json() {
        List<Map<String, Object>> all = new ArrayList<>();
        for (String partition : partitions.keySet()) {
            followers(partition)
                    .forEach((broker, statistics) -> all.add(Map.of(
                            "partition",
                            partition,
                            "broker",
                            broker,
                            "totals",
                            statistics.totals(),
                            "series",
                            statistics.series())));
        }
        return Map.of("step", buckets.stepNanos() / 1e6, "followers", all);
    }
}
