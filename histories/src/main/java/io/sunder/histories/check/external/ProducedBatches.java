package io.sunder.histories.check.external;

import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.ProducedBatch.Identity;
import io.sunder.histories.check.index.ProducedBatch.Moment;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Collects the writes of external clients from the entries of a trace. A response counts only if a broker sent it and
 * the link passed it on, because a client retries a write whose acknowledgement it did not receive.
 */
public final class ProducedBatches implements Consumer<TraceEntry> {
    /** The leader of an epoch, and the sequence number of the entry before which no broker was in that epoch. */
    public record Epoch(int leader, long sequence) {}

    /** The writes to one partition. */
    public static final class Writes {
        private final Map<Identity, Moment> firstAttempts = new HashMap<>();
        private final Map<Place, ProducedBatch> acknowledged = new LinkedHashMap<>();
        private final Map<Identity, Integer> refused = new HashMap<>();
        private long unacknowledgedRecords;

        /**
         * Returns the acknowledged batches in order. A batch that was acknowledged twice at one offset appears once.
         */
        public List<ProducedBatch> acknowledged() {
            return List.copyOf(acknowledged.values());
        }

        /** Returns whether any request had a batch with this identity. */
        public boolean wasSent(Identity identity) {
            return firstAttempts.containsKey(identity);
        }

        /** Returns the batch with this identity that was acknowledged at an offset, if there is one. */
        public Optional<ProducedBatch> acknowledged(Identity identity, long baseOffset) {
            return Optional.ofNullable(acknowledged.get(new Place(identity, baseOffset)));
        }

        /** Returns the number of records in the batches that were refused, and that no retry got acknowledged. */
        public long refusedRecords() {
            Map<Identity, Integer> never = new HashMap<>(refused);
            acknowledged.keySet().forEach(place -> never.remove(place.identity));
            return never.values().stream().mapToLong(Integer::longValue).sum();
        }

        /** Returns the number of records that were sent with acks=0. */
        public long unacknowledgedRecords() {
            return unacknowledgedRecords;
        }
    }

    private record Place(Identity identity, long baseOffset) {}

    private record Producer(long id, int epoch) {}

    private record PartitionEpoch(String partition, int epoch) {}

    /** An EndTxn request, and the batches that it commits. */
    private record Commit(Producer producer, List<ProducedBatch> batches) {}

    private final BiPredicate<TraceMessage, String> isExternal;
    private final SortedMap<String, Writes> writes = new TreeMap<>();
    private final Map<Long, TraceMessage> requests = new HashMap<>();
    private final Map<Long, TraceMessage> heldResponses = new HashMap<>();
    private final Map<Producer, Set<ProducedBatch>> openTransactions = new HashMap<>();
    private final Map<Long, Commit> commits = new HashMap<>();
    private final Set<ProducedBatch> committed = new HashSet<>();
    private final Map<PartitionEpoch, Epoch> epochs = new HashMap<>();
    private final Map<String, Long> deletionSequences = new HashMap<>();

    private Optional<TraceGap> gap = Optional.empty();

    /** {@code isExternal} returns whether the write of a Produce request to a partition is to be collected. */
    public ProducedBatches(BiPredicate<TraceMessage, String> isExternal) {
        this.isExternal = isExternal;
    }

    @Override
    public void accept(TraceEntry entry) {
        switch (entry) {
            case TraceMessage message -> message(message);
            case MessageDelivery delivery ->
                Optional.ofNullable(heldResponses.remove(delivery.message()))
                        .filter(response -> delivery.delivered())
                        .ifPresent(this::response);
            case MetadataChange change -> metadata(change);
            case TraceGap missing -> {
                if (missing.involvesClient()
                        && missing.kind() != TraceGap.Kind.CONSUMER_FRAME
                        && gap.filter(TraceGap::losesEvidence).isEmpty()) {
                    gap = Optional.of(missing);
                }
            }
        }
    }

    private void message(TraceMessage message) {
        if (message.body() instanceof ProduceApi.Request request && message.fromNode() < 0) {
            produce(message, request);
        } else if (message.body() instanceof TransactionApi.Request request && message.fromNode() < 0) {
            request.transactions().forEach(step -> transaction(message, step));
        } else if (requests.containsKey(message.request()) || commits.containsKey(message.request())) {
            noteRefusals(message);
            if (message.handling() == TraceMessage.Handling.FORWARDED) {
                response(message);
            } else if (message.handling() == TraceMessage.Handling.HELD) {
                heldResponses.put(message.sequence(), message);
            }
        }
    }

    /** An error that a fault has injected counts too, because the client cannot tell. */
    private void noteRefusals(TraceMessage message) {
        TraceMessage request = requests.get(message.request());
        if (request != null && request.body() instanceof ProduceApi.Request produce) {
            Set<String> failed = message.body().partitions().stream()
                    .filter(result -> !result.error().equals(MessageBody.NO_ERROR))
                    .map(MessageBody.Part::partition)
                    .collect(Collectors.toSet());
            produce.partitions().stream()
                    .filter(part -> failed.contains(part.partition()) && isExternal.test(request, part.partition()))
                    .forEach(part -> part.batches()
                            .forEach(batch -> Objects.requireNonNull(writes.get(part.partition()))
                                    .refused
                                    .put(Identity.of(batch), records(batch))));
        }
    }

    private void produce(TraceMessage message, ProduceApi.Request request) {
        for (ProduceApi.Records part : request.partitions()) {
            if (isExternal.test(message, part.partition())) {
                Writes partition = writes.computeIfAbsent(part.partition(), name -> new Writes());
                for (TracedBatch batch : part.batches()) {
                    partition.firstAttempts.putIfAbsent(Identity.of(batch), Moment.of(message));
                    partition.unacknowledgedRecords += request.acks() == 0 ? records(batch) : 0;
                }
                if (request.acks() != 0) {
                    requests.put(message.sequence(), message);
                }
            }
        }
    }

    /** A message of the formats before Kafka 0.11 does not state its number of records. */
    private static int records(TracedBatch batch) {
        return Math.max(1, batch.records());
    }

    /** A transaction that the coordinator aborts by itself ends its producer epoch, so no later commit includes it. */
    private void transaction(TraceMessage message, TransactionApi.Step step) {
        Producer producer = new Producer(step.producerId(), step.producerEpoch());
        if (step.action() == TransactionApi.Action.ABORT) {
            openTransactions.remove(producer);
        } else if (step.action() == TransactionApi.Action.COMMIT && openTransactions.containsKey(producer)) {
            commits.put(message.sequence(), new Commit(producer, List.copyOf(openTransactions.get(producer))));
        }
    }

    private void response(TraceMessage message) {
        TraceMessage request = requests.remove(message.request());
        Commit commit = commits.remove(message.request());
        if (request != null && message.body() instanceof ProduceApi.Response response) {
            response.partitions().stream()
                    .filter(result -> result.error().equals(MessageBody.NO_ERROR) && result.baseOffset() >= 0)
                    .filter(result -> isExternal.test(request, result.partition()))
                    .forEach(result -> acknowledged(request, message, result));
        } else if (commit != null
                && message.body() instanceof TransactionApi.Response response
                && response.error().equals(MessageBody.NO_ERROR)) {
            committed.addAll(commit.batches);
            commit.batches.forEach(openTransactions.getOrDefault(commit.producer, new HashSet<>())::remove);
        }
    }

    private void acknowledged(TraceMessage request, TraceMessage response, ProduceApi.Result result) {
        ProduceApi.Request body = (ProduceApi.Request) request.body();
        List<TracedBatch> batches = body.partitions().stream()
                .filter(part -> part.partition().equals(result.partition()))
                .flatMap(part -> part.batches().stream())
                .toList();
        long offset = result.baseOffset();
        for (TracedBatch batch : batches) {
            Writes partition = Objects.requireNonNull(writes.get(result.partition()));
            Identity identity = Identity.of(batch);
            ProducedBatch produced = new ProducedBatch(
                    result.partition(),
                    client(request),
                    body.acks() == 1 ? Acks.LEADER : Acks.ALL,
                    identity,
                    batch.kind() == TracedBatch.Kind.TRANSACTIONAL,
                    Objects.requireNonNull(partition.firstAttempts.get(identity)),
                    Moment.of(response),
                    response.fromNode(),
                    offset,
                    records(batch));
            if (partition.acknowledged.putIfAbsent(new Place(identity, offset), produced) == null
                    && produced.transactional()) {
                openTransactions
                        .computeIfAbsent(
                                new Producer(batch.producerId(), batch.producerEpoch()), any -> new HashSet<>())
                        .add(produced);
            }
            offset += records(batch);
        }
    }

    /** Describes the sender of a request, as in {@code client billing-1} or {@code client billing of instance-2}. */
    public static String client(TraceMessage request) {
        return (request.clientId().isEmpty() ? "a client without an id" : "client " + request.clientId())
                + (TraceMessage.isSharedByClients(request.from()) ? "" : " of " + request.from());
    }

    private void metadata(MetadataChange change) {
        if (change.state() instanceof MetadataChange.Partition state) {
            epochs.putIfAbsent(
                    new PartitionEpoch(state.partition(), state.leaderEpoch()),
                    new Epoch(state.leader(), change.sequence()));
        } else if (change.state() instanceof MetadataChange.DeletedTopic deleted) {
            deletionSequences.put(deleted.topic(), change.sequence());
            epochs.keySet().removeIf(key -> HeaderTopic.nameOf(key.partition).equals(deleted.topic()));
        }
    }

    /** Returns the writes by partition. */
    public SortedMap<String, Writes> writes() {
        return writes;
    }

    /** Returns whether the client received the acknowledgement of the commit of a batch's transaction. */
    public boolean isCommitted(ProducedBatch batch) {
        return committed.contains(batch);
    }

    /** Returns a leader epoch, if the trace has the metadata of the partition. */
    public Optional<Epoch> epoch(String partition, int leaderEpoch) {
        return Optional.ofNullable(epochs.get(new PartitionEpoch(partition, leaderEpoch)));
    }

    /** Returns the sequence number of a topic's last deletion, or -1. */
    public long deletionSequence(String topic) {
        return deletionSequences.getOrDefault(topic, -1L);
    }

    /** Returns a gap that may hide writes: the first that loses evidence, if any does. */
    public Optional<TraceGap> gap() {
        return gap;
    }
}
