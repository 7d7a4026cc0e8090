package io.sunder.harness.broker.metadata;

import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.FetchSnapshotResponse;
import org.apache.kafka.common.utils.Utils;

/**
 * Fetches the metadata log from one controller (KIP-595, KIP-630). Requests carry no replica id, so the controller
 * keeps no state about them and does not list the harness as an observer. Tests simulate a controller by overriding
 * {@link #send}.
 */
class ControllerConnection implements Closeable {
    private static final TopicPartition LOG = Topic.CLUSTER_METADATA_TOPIC_PARTITION;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int MAX_SNAPSHOT_BYTES = 64 << 20;

    /** A position in the log: the next offset, and the quorum epoch of the record before it. */
    record Position(long offset, int lastEpoch) {
        static final Position START = new Position(0, 0);
    }

    /** A controller's response to a fetch. */
    sealed interface Reply {
        /** Returns the quorum epoch that the controller is in. */
        int epoch();

        /** The controller is not the active one. */
        record NotLeader(int epoch) implements Reply {}

        /** The log from the requested position. A new leader's high watermark is -1 until it has committed a record. */
        record Batches(int epoch, Records records, long highWatermark) implements Reply {}

        /** A snapshot that ends at {@code end} replaces the log at the requested position. */
        record Snapshot(int epoch, Position end) implements Reply {}

        /** The controller claims to be the leader, but its log does not contain the requested position. */
        record Diverged(int epoch) implements Reply {}
    }

    private final int nodeId;
    private final BrokerConnection connection;
    private int epoch;

    ControllerConnection(int nodeId, InetSocketAddress address) {
        this.nodeId = nodeId;
        this.connection = new BrokerConnection(BrokerEndpoint.plain(address), "sunder-observer", TIMEOUT);
    }

    final int nodeId() {
        return nodeId;
    }

    /** Fetches without waiting for new records. */
    final Reply fetch(Position from) throws IOException {
        int assumedEpoch = epoch;
        FetchResponseData.PartitionData response = fetchOnce(from);
        boolean leads = response.currentLeader().leaderId() == nodeId;
        if (leads && epoch != assumedEpoch) {
            response = fetchOnce(from); // the leader serves only requests that name its epoch
        }
        if (response.currentLeader().leaderId() != nodeId) {
            return new Reply.NotLeader(epoch);
        }
        if (epoch < from.lastEpoch() || FetchResponse.isDivergingEpoch(response)) {
            return new Reply.Diverged(epoch);
        }
        if (response.errorCode() != Errors.NONE.code()) {
            return new Reply.NotLeader(epoch);
        }
        FetchResponseData.SnapshotId snapshot = response.snapshotId();
        return snapshot.endOffset() >= 0
                ? new Reply.Snapshot(epoch, new Position(snapshot.endOffset(), snapshot.epoch()))
                : new Reply.Batches(epoch, FetchResponse.recordsOrFail(response), response.highWatermark());
    }

    private FetchResponseData.PartitionData fetchOnce(Position from) throws IOException {
        var partition = new FetchRequestData.FetchPartition()
                .setPartition(LOG.partition())
                .setCurrentLeaderEpoch(epoch)
                .setFetchOffset(from.offset())
                .setLastFetchedEpoch(from.lastEpoch())
                .setPartitionMaxBytes(MAX_FETCH_BYTES);
        var topic = new FetchRequestData.FetchTopic()
                .setTopic(LOG.topic())
                .setTopicId(Uuid.METADATA_TOPIC_ID)
                .setPartitions(List.of(partition));
        var request = new FetchRequestData().setMaxBytes(MAX_FETCH_BYTES).setTopics(List.of(topic));
        FetchResponseData.PartitionData response =
                send(new FetchRequest.SimpleBuilder(request), FetchResponse.class).data().responses().stream()
                        .flatMap(each -> each.partitions().stream())
                        .filter(each -> each.currentLeader().leaderEpoch() >= 0)
                        .findFirst()
                        .orElseThrow(() -> new IOException("controller " + nodeId + " did not report its epoch"));
        epoch = response.currentLeader().leaderEpoch();
        return response;
    }

    /** Describes the quorum. Returns empty if the controller is not the leader. */
    final Optional<QuorumDescription> describe() throws IOException {
        return QuorumDescription.of(send(QuorumDescription.request(), DescribeQuorumResponse.class));
    }

    /** Downloads the snapshot that the last fetch referred to. */
    final Records fetchSnapshot(Position end) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (bytes.size() < MAX_SNAPSHOT_BYTES) {
            var request = new FetchSnapshotRequest.Builder(snapshotRequest(end, bytes.size()));
            var part = FetchSnapshotResponse.forTopicPartition(
                            send(request, FetchSnapshotResponse.class).data(), LOG)
                    .filter(each -> each.errorCode() == Errors.NONE.code())
                    .filter(each -> each.unalignedRecords().sizeInBytes() > 0)
                    .orElseThrow(() -> new IOException("controller " + nodeId + " did not serve the snapshot " + end));
            bytes.writeBytes(Utils.toArray(
                    part.unalignedRecords() instanceof MemoryRecords aligned
                            ? aligned.buffer()
                            : ((UnalignedMemoryRecords) part.unalignedRecords()).buffer()));
            if (bytes.size() >= part.size()) {
                return MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()));
            }
        }
        throw new IllegalStateException("the snapshot " + end + " exceeds " + MAX_SNAPSHOT_BYTES + " bytes");
    }

    private FetchSnapshotRequestData snapshotRequest(Position end, long bytePosition) {
        var partition = new FetchSnapshotRequestData.PartitionSnapshot()
                .setPartition(LOG.partition())
                .setCurrentLeaderEpoch(epoch)
                .setSnapshotId(new FetchSnapshotRequestData.SnapshotId()
                        .setEndOffset(end.offset())
                        .setEpoch(end.lastEpoch()))
                .setPosition(bytePosition);
        var topic = new FetchSnapshotRequestData.TopicSnapshot()
                .setName(LOG.topic())
                .setPartitions(List.of(partition));
        return new FetchSnapshotRequestData().setMaxBytes(MAX_FETCH_BYTES).setTopics(List.of(topic));
    }

    <T extends AbstractResponse> T send(AbstractRequest.Builder<?> request, Class<T> responseType) throws IOException {
        return connection.send(request, responseType);
    }

    @Override
    public final void close() {
        connection.close();
    }
}
