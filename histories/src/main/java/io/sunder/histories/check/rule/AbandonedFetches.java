package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Excuse.AbandonedFetch;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.ListOffsetsApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The partitions that followers have given up because of an injected error. Kafka's fetcher retries after every error
 * except FENCED_LEADER_EPOCH. That one marks the partition as failed ({@code AbstractFetcherThread.onPartitionFenced}),
 * until a new leader epoch adds it to a fetcher again ({@code ReplicaManager.applyLocalFollowersDelta}). See
 * {@code docs/contributing/contract/faults.md#injected-errors}.
 */
public final class AbandonedFetches {
    private static final String FENCED = "FENCED_LEADER_EPOCH";

    private final HistoryIndex history;
    private final Map<String, List<AbandonedFetch>> byPartition = new HashMap<>();
    /** The last request of a node on each connection. A fetcher awaits its response before it sends the next. */
    private final Map<Long, MessageBody> requests = new HashMap<>();
    /** The errors after which a node has not fetched the partition, by node and by Kafka's name of the partition. */
    private final Map<Integer, Map<String, AbandonedFetch>> unrefuted = new HashMap<>();

    private final Map<String, Integer> deletions = new HashMap<>();
    private boolean traced;

    /** Reads the trace, but only if a fault has injected errors between two nodes. */
    public AbandonedFetches(HistoryIndex history, TraceFile trace) {
        this.history = history;
        if (history.faults().all().stream().anyMatch(fault -> fault.effects().misleadsNode())) {
            try {
                traced = trace.read(this::accept).status() == TraceSummary.Status.COMPLETE;
            } catch (HistoryException damaged) {
                traced = false;
            }
        }
        if (traced) {
            unrefuted.values().stream()
                    .flatMap(ofNode -> ofNode.values().stream())
                    .forEach(this::keep);
        }
    }

    private void accept(TraceEntry entry) {
        if (entry instanceof MetadataChange change && change.state() instanceof MetadataChange.DeletedTopic deleted) {
            deletions.merge(deleted.topic(), 1, Integer::sum);
            unrefuted
                    .values()
                    .forEach(ofNode -> ofNode.keySet()
                            .removeIf(partition -> HeaderTopic.nameOf(partition).equals(deleted.topic())));
        } else if (entry instanceof TraceMessage message && message.fromNode() >= 0 && message.toNode() >= 0) {
            switch (message.body()) {
                case MessageBody.RequestBody request -> onRequest(message, request);
                case MessageBody.ResponseBody response -> onResponse(message, response);
            }
        }
    }

    private void onRequest(TraceMessage message, MessageBody request) {
        requests.put(message.connection(), request);
        Map<String, AbandonedFetch> ofNode = unrefuted.get(message.fromNode());
        if (ofNode != null && request instanceof FetchApi.Request) {
            request.partitions().forEach(position -> ofNode.remove(position.partition()));
        }
    }

    private void onResponse(TraceMessage message, MessageBody response) {
        MessageBody request = requests.remove(message.connection());
        if (request == null
                || message.handling() == TraceMessage.Handling.DROPPED
                || !response.error().equals(MessageBody.NO_ERROR)) {
            return;
        }
        for (MessageBody.Part result : response.partitions()) {
            String name = result.partition();
            if (result.error().equals(FENCED) && message.isInjected(name) && !name.equals(MetadataChange.LOG)) {
                leaderEpoch(request, name)
                        .ifPresent(epoch -> unrefuted
                                .computeIfAbsent(message.toNode(), _ -> new HashMap<>())
                                .put(name, abandoned(message, name, epoch)));
            }
        }
    }

    /** A fetcher also sends ListOffsets and OffsetForLeaderEpoch, when it must find its offset again. */
    private static Optional<Integer> leaderEpoch(MessageBody request, String partition) {
        if (request instanceof FetchApi.Request fetch) {
            return fetch.positions().find(partition).map(FetchApi.Position::currentLeaderEpoch);
        }
        return request.partitions().stream()
                .filter(part -> part.partition().equals(partition))
                .findFirst()
                .flatMap(part -> switch (part) {
                    case ListOffsetsApi.Query query -> Optional.of(query.currentLeaderEpoch());
                    case EpochEndApi.Query query -> Optional.of(query.currentLeaderEpoch());
                    default -> Optional.empty();
                });
    }

    private AbandonedFetch abandoned(TraceMessage response, String kafkaName, int epoch) {
        String partition =
                TopicIncarnations.partition(kafkaName, 1 + deletions.getOrDefault(HeaderTopic.nameOf(kafkaName), 0));
        long fromEvent = response.eventsBefore();
        LongStream laterEpochs = history.cluster().partition(partition).phases().stream()
                .filter(phase -> phase.state().epoch() > epoch)
                .mapToLong(Phase::observedEvent);
        LongStream exits = history.cluster().incarnations().of(response.toNode()).stream()
                .mapToLong(Incarnation::exitedEvent)
                .filter(event -> event >= fromEvent);
        long untilEvent = LongStream.concat(laterEpochs, exits).min().orElse(EventIndex.NEVER);
        return new AbandonedFetch(response.toNode(), partition, FENCED, epoch, fromEvent, untilEvent);
    }

    private void keep(AbandonedFetch fetch) {
        byPartition.computeIfAbsent(fetch.partition(), _ -> new ArrayList<>()).add(fetch);
    }

    /** Returns the partitions that are still given up at the end of the run. */
    public List<AbandonedFetch> untilTheEnd() {
        return byPartition.values().stream()
                .flatMap(List::stream)
                .filter(fetch -> fetch.untilEvent() == EventIndex.NEVER)
                .sorted(Comparator.comparing(AbandonedFetch::partition).thenComparingInt(AbandonedFetch::node))
                .toList();
    }

    /** Rules on a follower that does not advance at an event. */
    public Ruling ofFollower(String partition, int node, int leader, long event) {
        if (!traced) {
            boolean misled = history.faults().all().stream()
                    .anyMatch(fault -> fault.effects().on(node + ">" + leader, Effect.INJECTED_ERROR));
            return misled
                    ? Ruling.undecided("no complete trace shows whether an injected error has stopped its fetcher")
                    : Ruling.FORBIDDEN;
        }
        return Ruling.anyOf(byPartition.getOrDefault(partition, List.of()).stream()
                .filter(fetch -> fetch.node() == node && fetch.covers(event))
                .map(fetch -> Ruling.permitted(fetch).asNormal()));
    }

    /**
     * Rules on a client that is not served at an event. It may read from the follower, or need it for the minimum ISR
     * of its partition or of its coordinator. That is never proven, so it is at most undecided.
     */
    public Ruling ofClient(String partition, long event) {
        return Ruling.anyOf(byPartition.entrySet().stream()
                .filter(entry ->
                        entry.getKey().equals(partition) || entry.getKey().startsWith("__"))
                .flatMap(entry -> entry.getValue().stream())
                .filter(fetch -> fetch.covers(event))
                .map(fetch -> Ruling.undecided(fetch.describe() + ", and the client may depend on it")));
    }
}
