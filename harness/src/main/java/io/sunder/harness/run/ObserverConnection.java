package io.sunder.harness.run;

import io.sunder.harness.run.ClusterView.PartitionView;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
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
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Asks one broker, and nobody else, on a connection that is opened when it is needed. Kafka's own clients would go on to whichever
 * broker they like; here it matters who said it. One thread asks, one question after the other; any may close.
 */
final class ObserverConnection implements Closeable {
    /** Has leader epochs, and every broker since 2.4 speaks it. */
    private static final short METADATA_VERSION = 9;

    private static final short LIST_OFFSETS_VERSION = 5;
    private static final short FETCH_VERSION = 12;
    private static final int MAX_ANSWER_BYTES = 64 * 1024 * 1024;

    private final InetSocketAddress broker;
    private final int deadlineMs;
    private int correlation;
    private volatile @Nullable Socket connection;

    ObserverConnection(InetSocketAddress broker, Duration deadline) {
        this.broker = broker;
        this.deadlineMs = Math.toIntExact(deadline.toMillis());
    }

    /** The broker's view of some topics by key, without those it doesn't know; empty if it gave no answer before the deadline. */
    Optional<Map<String, PartitionView>> describe(List<String> topics) {
        MetadataRequest request =
                new MetadataRequest.Builder(topics, false, METADATA_VERSION, METADATA_VERSION).build(METADATA_VERSION);
        return ask(request, ApiKeys.METADATA).map(answer -> views((MetadataResponse) answer));
    }

    private static Map<String, PartitionView> views(MetadataResponse response) {
        Map<String, PartitionView> views = new HashMap<>();
        for (MetadataResponse.TopicMetadata topic : response.topicMetadata()) {
            for (MetadataResponse.PartitionMetadata partition : topic.partitionMetadata()) {
                views.put(
                        partition.topicPartition.toString(),
                        new PartitionView(
                                partition.leaderId.map(OptionalInt::of).orElseGet(OptionalInt::empty),
                                partition.leaderEpoch.orElse(-1),
                                partition.inSyncReplicaIds,
                                partition.replicaIds));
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
        Map<TopicPartition, ListOffsetsPartition> asked = new HashMap<>();
        keys.stream()
                .map(ObserverConnection::partition)
                .forEach(partition -> asked.put(
                        partition,
                        new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)));
        ListOffsetsRequest request = ListOffsetsRequest.Builder.forReplica(
                        LIST_OFFSETS_VERSION, ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked))
                .build(LIST_OFFSETS_VERSION);
        Map<String, Long> ends = new HashMap<>();
        ask(request, ApiKeys.LIST_OFFSETS).stream()
                .flatMap(answer -> ((ListOffsetsResponse) answer).topics().stream())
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
        ask(
                        FetchRequest.Builder.forConsumer(FETCH_VERSION, 0, 0, asked)
                                .setMaxBytes(1)
                                .build(FETCH_VERSION),
                        ApiKeys.FETCH)
                .stream()
                .flatMap(answer -> ((FetchResponse) answer).responseData(Map.of(), FETCH_VERSION).entrySet().stream())
                .filter(told -> told.getValue().highWatermark() >= 0)
                .forEach(told ->
                        marks.put(told.getKey().toString(), told.getValue().highWatermark()));
        return marks;
    }

    private static TopicPartition partition(String key) {
        int dash = key.lastIndexOf('-');
        return new TopicPartition(key.substring(0, dash), Integer.parseInt(key.substring(dash + 1)));
    }

    /** Whatever a broker under test answers, it is asked again; a late answer on this connection would be taken for the next question's. */
    private Optional<AbstractResponse> ask(AbstractRequest request, ApiKeys api) {
        try {
            return Optional.of(exchange(request, api));
        } catch (IOException | RuntimeException e) {
            close();
            return Optional.empty();
        }
    }

    private AbstractResponse exchange(AbstractRequest request, ApiKeys api) throws IOException {
        Socket socket = connection();
        RequestHeader header = new RequestHeader(api, request.version(), "sunder-observer", ++correlation);
        ByteBuffer frame = request.serializeWithHeader(header);
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.write(ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array());
        out.flush();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > MAX_ANSWER_BYTES) {
            throw new IOException("answer of " + length + " bytes");
        }
        byte[] answer = in.readNBytes(length);
        if (answer.length < length) {
            throw new IOException("connection ended within an answer");
        }
        return AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header);
    }

    private Socket connection() throws IOException {
        Socket open = connection;
        if (open != null) {
            return open;
        }
        Socket fresh = new Socket();
        connection = fresh;
        fresh.setTcpNoDelay(true);
        fresh.setSoTimeout(deadlineMs);
        fresh.connect(broker, deadlineMs);
        return fresh;
    }

    @Override
    public void close() {
        Socket open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // Nothing is left to be said on this connection, whether or not it closed cleanly.
                return;
            }
        }
    }
}
