package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.CoordinatorTopics;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.ListOffsetsApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageBody.Part;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TransactionApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Pairs the requests and responses of a trace, and passes their parts to the monitors of the partitions. */
final class TraceMonitor implements Consumer<TraceEntry> {
    private static final int MAX_PENDING_REQUESTS = 10_000;
    private static final int CONSUMER = -1;
    private static final int ACKS_ALL = -1;
    private static final String OUT_OF_RANGE = "OFFSET_OUT_OF_RANGE";
    private static final String MOVED_TO_REMOTE_STORE = "OFFSET_MOVED_TO_TIERED_STORAGE";
    private static final String OFFSETS = "__consumer_offsets";
    private static final String TRANSACTION_STATE = "__transaction_state";
    private static final Set<String> COMMIT_APIS = Set.of("OffsetCommit", "TxnOffsetCommit");
    private static final Comparator<Anomaly> BY_STEP =
            Comparator.comparingLong(FaultySteps::sequence).thenComparing(Anomaly::place);

    private final RunFacts run;
    private final long events;
    private final ProducerIdRotations rotations;
    private final ControllerInvariants controller;
    private final Map<String, PartitionMonitor> partitions = new HashMap<>();
    private final FollowerSessions followers = new FollowerSessions(this::onFollowerFetch);
    private final Map<String, Integer> partitionCounts = new HashMap<>();

    /**
     * The monitors of the partitions that faults have deleted, and the number of each recreated topic's incarnation.
     */
    private final List<PartitionMonitor> deletedPartitions = new ArrayList<>();

    private final Map<String, Integer> incarnations = new HashMap<>();
    private final Map<Long, TraceMessage> requests = new LinkedHashMap<>();
    private Optional<TraceGap> gap = Optional.empty();
    private Optional<TraceGap> missedWrite = Optional.empty();
    private long followerFetches;
    private boolean hasFollowers;
    private boolean skippedEntries;

    TraceMonitor(HistoryIndex history) {
        this.run = new RunFacts(history);
        this.rotations = new ProducerIdRotations(run, id -> coordinatorLog(TRANSACTION_STATE, id));
        this.controller = new ControllerInvariants(run);
        this.events = history.summary().events();
    }

    /**
     * Returns the violations in the order of their faulty steps. There are none unless the target replicates as Kafka
     * does: it has a KRaft metadata log, and its followers send Fetch requests.
     *
     * @param unavailable the partitions that have exceeded the scenario's limit on unavailability
     */
    List<Anomaly> violations(Set<String> unavailable) {
        Stream<Anomaly> ofPartitions = Stream.concat(deletedPartitions.stream(), partitions.values().stream())
                .flatMap(partition -> partition.violations(unavailable));
        return Stream.of(ofPartitions, controller.violations(), rotations.violation().stream())
                .flatMap(found -> found)
                .filter(_ -> followerFetches > 0)
                .sorted(BY_STEP)
                .toList();
    }

    /**
     * Returns the number of checked fetches of followers, by partition. There are none without a KRaft metadata log.
     */
    long followerFetches() {
        return followerFetches;
    }

    /** Returns whether the metadata log has shown a partition with several replicas. */
    boolean hasFollowers() {
        return hasFollowers;
    }

    /** Returns, for each partition whose check it ended, the fetch in a leader epoch that the trace does not show. */
    Map<String, TraceMessage> unexplainedFetches() {
        Map<String, TraceMessage> fetches = new TreeMap<>();
        partitions.forEach(
                (name, partition) -> partition.unexplainedFetch().ifPresent(fetch -> fetches.put(name, fetch)));
        return fetches;
    }

    /** Returns the violations after which the check of a partition has not resumed, the earliest first. */
    List<Anomaly> lastingDamage() {
        return Stream.concat(deletedPartitions.stream(), partitions.values().stream())
                .flatMap(partition -> partition.damage().stream())
                .filter(_ -> followerFetches > 0)
                .sorted(BY_STEP)
                .toList();
    }

    /** Returns the first gap that may hide an acknowledgement to a client. The check continues after it. */
    Optional<TraceGap> missedWrite() {
        return missedWrite;
    }

    /** Returns the gap at which the check ended. */
    Optional<TraceGap> gap() {
        return gap;
    }

    @Override
    public void accept(TraceEntry entry) {
        // A history that is still being written may lack the faults that explain a later entry.
        if (gap.isPresent() || entry.eventsBefore() > events) {
            skippedEntries = true;
            return;
        }
        switch (entry) {
            case TraceMessage message -> onMessage(message);
            case MetadataChange change -> onMetadata(change);
            case TraceGap missing -> onGap(missing);
            case MessageDelivery _ -> {}
        }
    }

    private void onMessage(TraceMessage message) {
        controller.onBatchEnd();
        if (message.handling() == Handling.INJECTED) {
            return;
        }
        switch (message.body()) {
            case MessageBody.RequestBody _ -> onRequest(message.withoutInjected());
            case MessageBody.ResponseBody _ -> {
                onResponse(Optional.ofNullable(requests.remove(message.request())), message.withoutInjected());
                onAnyResponse(message);
            }
        }
    }

    /** Applies what follows from a response, even from its injected errors. */
    private void onAnyResponse(TraceMessage response) {
        if (response.body() instanceof ProduceApi.Response produced) {
            forEach(
                    produced.partitions(),
                    (partition, _) -> partition.progress().onWriteCompleted(response));
        } else if (response.body() instanceof FetchApi.Response fetched
                && !response.injected().isEmpty()
                && response.toNode() >= 0) {
            fetched.partitions().stream()
                    .filter(result -> result.error().equals(OUT_OF_RANGE))
                    .flatMap(result -> active(result.partition()).stream())
                    .forEach(partition -> partition.onOffsetUnavailable(response.toNode()));
        }
    }

    private void onGap(TraceGap missing) {
        if (!missing.involvesClient()) {
            // No proof rests on the absence of a client's message.
            gap = Optional.of(missing);
        } else if (missing.kind() == TraceGap.Kind.FRAME && missedWrite.isEmpty()) {
            missedWrite = Optional.of(missing);
        }
    }

    /** Completes the check after the last entry. */
    void finish(TraceSummary summary) {
        followers.touchAll();
        if (gap.isEmpty() && !skippedEntries && summary.earlyEnd().isEmpty()) {
            controller.onBatchEnd();
            controller.onRunEnd();
        }
    }

    private void onMetadata(MetadataChange change) {
        if (!(change.state() instanceof MetadataChange.Partition)) {
            followers.touchAll();
        }
        switch (change.state()) {
            case MetadataChange.Partition state -> {
                followers.touch(state.partition());
                hasFollowers |= state.replicas().size() > 1;
                if (!partitions.containsKey(state.partition())) {
                    partitionCounts.merge(HeaderTopic.nameOf(state.partition()), 1, Integer::sum);
                }
                boolean existed = change.initial() || state.partitionEpoch() > 0;
                MetadataChange.Partition named = state.named(historyName(state.partition()));
                partitions.computeIfAbsent(
                        state.partition(), name -> new PartitionMonitor(new TracedPartition(run, named, existed)));
                active(state.partition()).ifPresent(partition -> partition.onLoggedState(change, named));
                controller.onPartition(change, named);
            }
            case MetadataChange.Broker broker -> {
                run.onBroker(broker, change);
                controller.onBroker(broker);
            }
            case MetadataChange.Config config -> run.onConfig(config);
            case MetadataChange.DeletedTopic deleted -> onDeleted(deleted.topic(), change.eventsBefore());
        }
    }

    /**
     * Ends the checks of a topic. The trace names a deleted topic by its id, but some requests of clients have only the
     * name. A new topic of that name is therefore checked only if a fault creates it, which closes the old clients
     * first.
     */
    private void onDeleted(String topic, long event) {
        List<String> names = partitions.keySet().stream()
                .filter(name -> HeaderTopic.nameOf(name).equals(topic))
                .toList();
        names.forEach(name -> Objects.requireNonNull(partitions.get(name)).onDeleted());
        names.forEach(name -> controller.onDeleted(historyName(name)));
        if (run.isDeletionRequested(historyName(topic + "-0"), event)) {
            names.forEach(name -> deletedPartitions.add(partitions.remove(name)));
            incarnations.put(topic, incarnations.getOrDefault(topic, 1) + 1);
        }
    }

    private String historyName(String partition) {
        return TopicIncarnations.partition(partition, incarnations.getOrDefault(HeaderTopic.nameOf(partition), 1));
    }

    private void onRequest(TraceMessage request) {
        MessageBody body = request.body();
        if (body instanceof FetchApi.Request fetch && isFollower(request, fetch.replicaId())) {
            followers.onRequest(request, fetch);
        } else if (body instanceof AlterPartitionApi.Request alter) {
            forEach(alter.partitions(), (partition, proposal) -> partition.onProposal(request, proposal));
        } else if (body instanceof ProduceApi.Request produce
                && produce.acks() == ACKS_ALL
                && request.handling() == Handling.FORWARDED) {
            forEach(
                    produce.partitions(),
                    (partition, records) -> partition.progress().onWrite(request));
        } else if (body instanceof TransactionApi.Request transactions) {
            rotations.onRequest(request, transactions);
        }
        if (isOffsetCommit(body)) {
            offsetsLog(request).ifPresent(partition -> partition.onCoordinatorWrite(request));
        }
        boolean needed = body instanceof FetchApi.Request
                || isOffsetCommit(body)
                || body instanceof TransactionApi.Request
                || body instanceof EpochEndApi.Request
                || body instanceof ListOffsetsApi.Request
                || (body instanceof ProduceApi.Request produce && produce.acks() == ACKS_ALL);
        if (needed && request.handling() != Handling.DROPPED && request.handling() != Handling.INTERCEPTED) {
            requests.put(request.sequence(), request);
            if (requests.size() > MAX_PENDING_REQUESTS) {
                requests.remove(requests.keySet().iterator().next());
            }
        }
    }

    private void onFollowerFetch(TraceMessage request, FetchApi.Position position) {
        PartitionMonitor partition = partitions.get(position.partition());
        if (partition != null && partition.isActive()) {
            followerFetches++;
            partition.onFollowerFetch(request, (FetchApi.Request) request.body(), position);
        }
    }

    private static boolean isOffsetCommit(MessageBody body) {
        return body instanceof GroupApi.Request request && COMMIT_APIS.contains(request.api());
    }

    private Optional<PartitionMonitor> offsetsLog(TraceMessage commit) {
        return active(coordinatorLog(OFFSETS, ((GroupApi.Request) commit.body()).group()));
    }

    private String coordinatorLog(String topic, String id) {
        return CoordinatorTopics.partitionOf(id, topic, partitionCounts.getOrDefault(topic, 1));
    }

    private static boolean isFollower(TraceMessage request, int replicaId) {
        return replicaId >= 0 && replicaId == request.fromNode();
    }

    private void onResponse(Optional<TraceMessage> request, TraceMessage response) {
        onLogStarts(request, response);
        request.ifPresent(known -> onExchange(known, response));
        if (response.body() instanceof FetchApi.Response fetched && response.toNode() >= 0) {
            forEach(fetched.partitions(), (partition, result) -> {
                if (succeeded(result.error())) {
                    partition.onReplicated(response, result);
                    partition.resumedAt(response).ifPresent(next -> partitions.put(result.partition(), next));
                }
            });
        } else if (response.body() instanceof AlterPartitionApi.Response altered && succeeded(altered.error())) {
            forEach(altered.partitions(), (partition, state) -> {
                if (succeeded(state.error())) {
                    partition.onAltered(response, state);
                }
            });
        }
    }

    private void onLogStarts(Optional<TraceMessage> request, TraceMessage response) {
        if (response.body() instanceof FetchApi.Response fetched) {
            fetched.partitions().forEach(result -> onLogStart(response, result, result.logStartOffset()));
        } else if (response.body() instanceof ProduceApi.Response produced) {
            produced.partitions().forEach(result -> onLogStart(response, result, result.logStartOffset()));
        } else if (response.body() instanceof ListOffsetsApi.Response listed
                && request.isPresent()
                && request.get().body() instanceof ListOffsetsApi.Request list) {
            forEachAnswer(list.partitions(), listed.partitions(), (query, result) -> {
                if (query.timestamp() == ListOffsetsApi.EARLIEST) {
                    onLogStart(response, result, result.offset());
                }
            });
        }
    }

    private void onLogStart(TraceMessage response, Part part, long offset) {
        followers.touch(part.partition());
        Optional.ofNullable(partitions.get(part.partition()))
                .ifPresent(partition -> partition.onLogStart(response.fromNode(), offset));
    }

    private void onExchange(TraceMessage request, TraceMessage response) {
        if (request.body() instanceof FetchApi.Request fetch && response.body() instanceof FetchApi.Response fetched) {
            onFetch(request, response, fetch, fetched);
        } else if (request.body() instanceof ProduceApi.Request produce
                && response.body() instanceof ProduceApi.Response produced) {
            onProduce(request, response, produce, produced);
        } else if (request.body() instanceof TransactionApi.Request asked
                && response.body() instanceof TransactionApi.Response result) {
            rotations.onExchange(request, response, asked, result);
        } else if (isOffsetCommit(request.body())
                && succeeded(response.body().error())
                && response.body().partitions().stream().anyMatch(result -> succeeded(result.error()))) {
            offsetsLog(request).ifPresent(partition -> partition.onCoordinatorWriteAcknowledged(request, response));
        } else if (request.body() instanceof ListOffsetsApi.Request list
                && response.body() instanceof ListOffsetsApi.Response listed
                && list.replicaId() == CONSUMER) {
            forEachAnswer(
                    list.partitions(),
                    listed.partitions(),
                    (query, result) -> active(result.partition())
                            .filter(any -> succeeded(result.error()) && query.timestamp() == ListOffsetsApi.LATEST)
                            .ifPresent(partition -> partition.onEndOffset(
                                    request, response, result.leaderEpoch(), result.offset(), list.readCommitted())));
        } else if (request.body() instanceof EpochEndApi.Request queries
                && response.body() instanceof EpochEndApi.Response ends
                && isFollower(request, queries.replicaId())) {
            forEachAnswer(
                    queries.partitions(),
                    ends.partitions(),
                    (query, result) -> active(result.partition())
                            .filter(any -> succeeded(result.error()))
                            .ifPresent(partition -> partition.onEpochEnd(response, query, result)));
        }
    }

    private void onFetch(
            TraceMessage request, TraceMessage response, FetchApi.Request fetch, FetchApi.Response fetched) {
        forEach(
                fetched.partitions(),
                (partition, result) -> fetch.positions()
                        .find(result.partition())
                        .ifPresent(position -> {
                            boolean consumer = fetch.replicaId() == CONSUMER;
                            if (!succeeded(result.error())) {
                                if (consumer && result.error().equals(OUT_OF_RANGE)) {
                                    partition.onOutOfRange(response, position);
                                } else if (isFollower(request, fetch.replicaId())
                                        && result.error().equals(OUT_OF_RANGE)) {
                                    partition.onFollowerOutOfRange(response, position);
                                } else if (isFollower(request, fetch.replicaId())
                                        && result.error().equals(MOVED_TO_REMOTE_STORE)) {
                                    partition.onMovedToRemoteStore(response, position);
                                }
                            } else if (isFollower(request, fetch.replicaId())) {
                                partition.onFollowerFetched(request, response, position, result);
                            } else {
                                partition.onClientFetched(
                                        request, response, position.currentLeaderEpoch(), result, consumer);
                            }
                        }));
    }

    private void onProduce(
            TraceMessage request, TraceMessage response, ProduceApi.Request produce, ProduceApi.Response produced) {
        forEachAnswer(
                produce.partitions(),
                produced.partitions(),
                (records, result) -> active(result.partition())
                        .filter(any -> succeeded(result.error()) && result.baseOffset() >= 0)
                        .ifPresent(partition ->
                                partition.onAcknowledged(request, response, records.batches(), result.baseOffset())));
    }

    private static boolean succeeded(String error) {
        return error.equals(MessageBody.NO_ERROR);
    }

    /** Pairs each part of a response with the part of its request that has the same partition. */
    private static <Q extends Part, R extends Part> void forEachAnswer(
            List<Q> queries, List<R> results, BiConsumer<Q, R> action) {
        Map<String, Q> byPartition = new HashMap<>();
        queries.forEach(query -> byPartition.putIfAbsent(query.partition(), query));
        for (R result : results) {
            Q query = byPartition.get(result.partition());
            if (query != null) {
                action.accept(query, result);
            }
        }
    }

    private <T extends Part> void forEach(List<T> parts, BiConsumer<PartitionMonitor, T> action) {
        for (T part : parts) {
            active(part.partition()).ifPresent(partition -> action.accept(partition, part));
        }
    }

    private Optional<PartitionMonitor> active(String name) {
        followers.touch(name);
        return Optional.ofNullable(partitions.get(name)).filter(PartitionMonitor::isActive);
    }
}
