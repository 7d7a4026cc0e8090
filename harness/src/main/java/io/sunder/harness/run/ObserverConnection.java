package io.sunder.harness.run;

import io.sunder.harness.run.ClusterView.PartitionView;
import io.sunder.workloads.client.BrokerConnection;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * The observer's questions to one broker, whose answers name brokers by their numbers. One thread asks; any may close.
 */
final class ObserverConnection implements Closeable {

    private static final short LIST_OFFSETS_VERSION = 5;
    private static final short FETCH_VERSION = 11;

    private final Brokers brokers;

    private final BrokerConnection connection;

    ObserverConnection(Brokers brokers, int broker, Duration deadline) {
        this.brokers = brokers;

        this.connection = brokers.connect(broker, deadline);
    }

    /** The broker's view of some topics by key, without those it doesn't know; empty if it gave no answer before the deadline. */
    Optional<Map<String, PartitionView>> describe(List<String> topics) {
        return ask(new MetadataRequest.Builder(topics, false), MetadataResponse.class)
                .map(this::views);
    }

    /** Whom it takes for the controller. Kafka itself names any broker there. */
    OptionalInt controller() {
        return number(ask(new MetadataRequest.Builder(List.of(), true), MetadataResponse.class)
                .map(answer -> answer.data().controllerId()));
    }

    /** Whom it takes for the coordinator of a group or a transactional id. */
    OptionalInt coordinator(FindCoordinatorRequest.CoordinatorType type, String name) {
        var question = new FindCoordinatorRequestData().setKeyType(type.id()).setKey(name);
        return number(ask(new FindCoordinatorRequest.Builder(question), FindCoordinatorResponse.class)
                .flatMap(answer -> answer.coordinators().stream().findFirst())
                .filter(found -> found.errorCode() == 0)
                .map(FindCoordinatorResponseData.Coordinator::nodeId));
    }

    private OptionalInt number(Optional<Integer> ownId) {
        return ownId.map(brokers::number).orElseGet(OptionalInt::empty);
    }

    private List<Integer> numbers(List<Integer> ownIds) {
        return ownIds.stream()
                .flatMapToInt(id -> brokers.number(id).stream())
                .distinct()
                .boxed()
                .toList();
    }

    private Map<String, PartitionView> views(MetadataResponse response) {
        Map<String, PartitionView> views = new HashMap<>();
        for (MetadataResponse.TopicMetadata topic : response.topicMetadata()) {
            for (MetadataResponse.PartitionMetadata partition : topic.partitionMetadata()) {
                views.put(
                        partition.topicPartition.toString(),
                        new PartitionView(
                                number(partition.leaderId),
                                partition.leaderEpoch.orElse(-1),
                                numbers(partition.inSyncReplicaIds),
                                numbers(partition.replicaIds)));
            }
        }
        return views;
    }

    /**
     * The offset after the last record of the broker's own replica, which followers tell a debugger, too; empty if it has none of the
     * partition or gave no answer before the deadline.
     */
    OptionalLong endOffset(String key) {
        return endOffsets(List.of(key)).values().stream()
                .mapToLong(Long::longValue)
                .findFirst();
    }

    /** The same for several partitions, without those for which it would be empty. */
    Map<String, Long> endOffsets(Collection<String> keys) {
        return endOffsets(keys, ListOffsetsRequest.DEBUGGING_REPLICA_ID);
    }

    /** The end offsets that it tells a client. */
    Map<String, Long> served(Collection<String> keys) {
        return keys.isEmpty() ? Map.of() : endOffsets(keys, ListOffsetsRequest.CONSUMER_REPLICA_ID);
    }

    private Map<String, Long> endOffsets(Collection<String> keys, int asker) {
        Map<TopicPartition, ListOffsetsPartition> asked = new HashMap<>();
        keys.stream()
                .map(ObserverConnection::partition)
                .forEach(partition -> asked.put(
                        partition,
                        new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)));
        var request = ListOffsetsRequest.Builder.forReplica(LIST_OFFSETS_VERSION, asker)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked));
        Map<String, Long> ends = new HashMap<>();
        ask(request, ListOffsetsResponse.class).stream()
                .flatMap(answer -> answer.topics().stream())
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() == 0)
                        .forEach(partition ->
                                ends.put(topic.name() + "-" + partition.partitionIndex(), partition.offset())));
        return ends;
    }

    /** The high watermarks of the broker's own replicas, as far as it tells them to a fetch at these end offsets (KIP-392). */
    Map<String, Long> highWatermarks(Map<String, Long> ends) {
        Map<TopicPartition, FetchRequest.PartitionData> asked =
                new TreeMap<>(Comparator.comparing(TopicPartition::toString));
        ends.forEach((key, end) -> asked.put(
                partition(key), new FetchRequest.PartitionData(Uuid.ZERO_UUID, end, -1, 1, Optional.empty())));
        Map<String, Long> marks = new HashMap<>();
        ask(FetchRequest.Builder.forConsumer(FETCH_VERSION, 0, 0, asked).setMaxBytes(1), FetchResponse.class).stream()
                .flatMap(answer -> answer.responseData(Map.of(), FETCH_VERSION).entrySet().stream())
                .filter(told -> told.getValue().highWatermark() >= 0)
                .forEach(told ->
                        marks.put(told.getKey().toString(), told.getValue().highWatermark()));
        return marks;
    }

    private static TopicPartition partition(String key) {
        int dash = key.lastIndexOf('-');
        return new TopicPartition(key.substring(0, dash), Integer.parseInt(key.substring(dash + 1)));
    }

    /** Whatever a broker under test answers, it is asked again. */
    private <T extends AbstractResponse> Optional<T> ask(AbstractRequest.Builder<?> request, Class<T> answer) {
        try {
            return Optional.of(connection.ask(request, answer));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
