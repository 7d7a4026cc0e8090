package io.sunder.histories.check.outage;

import io.sunder.histories.check.outage.OpenExchanges.Exchange;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the leader of each partition knows about its log and its followers, as far as the trace shows it. */
final class LeaderViews {

    /** Stands for an offset that the trace has not shown. */
    static final long UNKNOWN = -1;

    /** The view of one leader, since its election. Offsets are lower bounds. */
    static final class View {
        final int electedEpoch;
        MetadataChange.Partition state;
        long logEnd = UNKNOWN;
        long highWatermark = UNKNOWN;

        /** The last result of a fetch, whose last stable offset and high watermark are of the same moment. */
        Optional<FetchApi.Result> fetched = Optional.empty();

        /** The last time at which a follower was sent records. Its next fetch updates the high watermark. */
        long replicatedNanos;

        /** When each follower was last caught up, as in Kafka's {@code Replica.updateFetchStateOrThrow}. */
        final Map<Integer, Long> caughtUpNanos = new HashMap<>();

        private final Map<Integer, Long> logEndAtLastFetch = new HashMap<>();

        /** The offsets in the metadata log at which the controller has removed members of the ISR. */
        private final Map<Integer, Long> removals = new HashMap<>();

        private Optional<AlterPartitionApi.Proposal> proposal = Optional.empty();

        /** The latest partition epoch that an AlterPartition response has brought to the leader. */
        private int confirmedEpoch = -1;

        private View(MetadataChange.Partition state) {
            this.state = state;
            this.electedEpoch = state.leaderEpoch();
        }

        /** Returns the ISR that the leader has asked for, or else the committed one. */
        List<Integer> proposedIsr() {
            return proposal.filter(pending -> pending.partitionEpoch() == state.partitionEpoch())
                    .map(AlterPartitionApi.Proposal::isr)
                    .orElse(state.isr());
        }
    }

    private final Map<String, View> views = new HashMap<>();
    private final Set<Integer> activeBrokers = new HashSet<>();

    /** The high watermark of the metadata log that each broker has received. */
    private final Map<Integer, Long> metadataEnds = new HashMap<>();

    Optional<View> of(String partition) {
        return Optional.ofNullable(views.get(partition));
    }

    /** Returns whether a broker is neither fenced nor shutting down. */
    boolean isActive(int broker) {
        return activeBrokers.contains(broker);
    }

    /** Returns whether the controller has removed a follower from the ISR, and the leader has not heard of it. */
    boolean missesRemoval(View view, int follower) {
        return view.confirmedEpoch < view.state.partitionEpoch()
                && view.removals.getOrDefault(follower, UNKNOWN) >= metadataEnds.getOrDefault(view.state.leader(), 0L);
    }

    void onMetadata(MetadataChange change) {
        if (change.state() instanceof MetadataChange.Partition state) {
            onPartition(state, change);
        } else if (change.state() instanceof MetadataChange.Broker broker) {
            activeBrokers.remove(broker.broker());
            if (broker.status() == MetadataChange.Status.ACTIVE) {
                activeBrokers.add(broker.broker());
            }
        }
    }

    private void onPartition(MetadataChange.Partition state, MetadataChange change) {
        View view = views.get(state.partition());
        // The partition epoch starts again if the topic is created again.
        if (view == null || view.state.leader() != state.leader() || state.partitionEpoch() == 0) {
            view = new View(state);
            views.put(state.partition(), view);
            for (int member : state.isr()) {
                view.caughtUpNanos.put(member, change.timeNanos());
            }
        }
        for (int member : view.state.isr()) {
            if (!state.isr().contains(member) && view.confirmedEpoch < state.partitionEpoch()) {
                view.removals.put(member, change.metadataOffset());
            }
        }
        view.state = state;
    }

    /** Records a request that has arrived at its link. */
    void onRequest(TraceMessage request) {
        if (request.body() instanceof AlterPartitionApi.Request alter) {
            for (AlterPartitionApi.Proposal proposal : alter.partitions()) {
                ledBy(request.fromNode(), proposal).ifPresent(view -> {
                    view.proposal = Optional.of(proposal);
                    // A leader removes only followers that it no longer counts as caught up.
                    view.state.isr().stream()
                            .filter(member -> !proposal.isr().contains(member))
                            .forEach(view.caughtUpNanos::remove);
                });
            }
        }
    }

    /** Records a response that a broker has sent. */
    void onResponse(Exchange exchange, TraceMessage response) {
        for (MessageBody.Part part : response.body().partitions()) {
            View view = ledBy(response.fromNode(), part).orElse(null);
            if (view == null || !part.error().equals(MessageBody.NO_ERROR)) {
                continue;
            }
            if (part instanceof FetchApi.Result result) {
                onFetched(view, exchange, response, result);
            } else if (part instanceof ProduceApi.Result result
                    && exchange.request().body() instanceof ProduceApi.Request produce
                    && produce.acks() < 0) {
                view.highWatermark = Math.max(view.highWatermark, result.baseOffset() + 1);
            }
        }
    }

    private static void onFetched(View view, Exchange exchange, TraceMessage response, FetchApi.Result result) {
        view.highWatermark = Math.max(view.highWatermark, result.highWatermark());
        view.fetched = Optional.of(result);
        int follower = response.toNode();
        if (follower < 0) {
            return;
        }
        if (!result.batches().isEmpty()) {
            view.logEnd = Math.max(view.logEnd, result.batches().getLast().lastOffset() + 1);
            view.replicatedNanos = response.timeNanos();
        }
        Long previousEnd = view.logEndAtLastFetch.put(follower, Math.max(view.logEnd, view.highWatermark));
        long offset = exchange.position(result.partition())
                .map(FetchApi.Position::fetchOffset)
                .orElse(UNKNOWN);
        if (offset >= (previousEnd == null ? view.highWatermark : previousEnd)) {
            view.caughtUpNanos.put(follower, exchange.request().timeNanos());
        }
    }

    /** Records that the link has passed a message to its receiver. */
    void onDelivered(TraceMessage message) {
        if (message.body() instanceof AlterPartitionApi.Response altered) {
            for (AlterPartitionApi.Result result : altered.partitions()) {
                ledBy(message.toNode(), result).ifPresent(view -> {
                    view.proposal = Optional.empty();
                    if (result.error().equals(MessageBody.NO_ERROR)) {
                        view.confirmedEpoch = result.partitionEpoch();
                    }
                });
            }
        } else if (message.body() instanceof FetchApi.Response fetched
                && fetched.partitions().size() == 1
                && fetched.partitions().getFirst().partition().equals(MetadataChange.LOG)) {
            metadataEnds.merge(message.toNode(), fetched.partitions().getFirst().highWatermark(), Math::max);
        }
    }

    private Optional<View> ledBy(int broker, MessageBody.Part part) {
        return of(part.partition()).filter(view -> view.state.leader() == broker);
    }
}
