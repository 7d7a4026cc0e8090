package io.sunder.harness.broker.metadata;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.FetchSnapshotResponse;

/** A KRaft voter that serves one record per fetch. */
final class FakeController extends ControllerConnection {
    final List<MemoryRecords> log = new ArrayList<>();
    int epoch = 1;
    int leader = 101;
    long highWatermark;
    boolean down;
    /** The records below this offset are served only as a snapshot. */
    int logStart;

    FakeController(int nodeId) {
        super(nodeId, InetSocketAddress.createUnresolved("unused", 1));
    }

    void append(ApiMessage message) {
        short version = message.highestSupportedVersion();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(message, version).buffer();
        ByteBuffer value = ByteBuffer.allocate(3 + body.remaining());
        value.put((byte) 1).put((byte) message.apiKey()).put((byte) version).put(body);
        log.add(MemoryRecords.withRecords(log.size(), Compression.NONE, epoch, new SimpleRecord(value.array())));
    }

    void commit(ApiMessage... messages) {
        List.of(messages).forEach(this::append);
        highWatermark = log.size();
    }

    void commitVoters(Integer... ids) {
        VotersRecord voters = new VotersRecord()
                .setVoters(Stream.of(ids)
                        .map(id -> new VotersRecord.Voter().setVoterId(id))
                        .toList());
        log.add(MemoryRecords.withVotersRecord(log.size(), 0, epoch, ByteBuffer.allocate(1024), voters));
        highWatermark = log.size();
    }

    @Override
    <T extends AbstractResponse> T send(AbstractRequest.Builder<?> builder, Class<T> type) throws IOException {
        if (down) {
            throw new IOException("connection refused");
        }
        AbstractRequest request = builder.build();
        return type.cast(request instanceof FetchRequest fetch ? serve(fetch) : serve((FetchSnapshotRequest) request));
    }

    private FetchResponse serve(FetchRequest request) {
        var requested = request.data().topics().get(0).partitions().get(0);
        var response = new FetchResponseData.PartitionData()
                .setHighWatermark(highWatermark)
                .setRecords(MemoryRecords.EMPTY);
        response.currentLeader().setLeaderId(leader).setLeaderEpoch(epoch);
        if (requested.currentLeaderEpoch() != epoch) {
            response.setErrorCode(Errors.FENCED_LEADER_EPOCH.code());
        } else if (requested.fetchOffset() < logStart) {
            response.snapshotId().setEndOffset(logStart).setEpoch(epoch);
        } else if (requested.fetchOffset() > log.size()) {
            response.divergingEpoch().setEpoch(epoch).setEndOffset(log.size());
        } else if (requested.fetchOffset() < log.size()) {
            response.setRecords(log.get((int) requested.fetchOffset()));
        }
        var topic = new FetchResponseData.FetchableTopicResponse().setPartitions(List.of(response));
        return FetchResponse.of(new FetchResponseData().setResponses(List.of(topic)));
    }

    private FetchSnapshotResponse serve(FetchSnapshotRequest request) {
        var topic = request.data().topics().get(0);
        var part = new FetchSnapshotResponseData.PartitionSnapshot();
        for (MemoryRecords batch : log.subList(0, logStart)) {
            if (part.size() == topic.partitions().get(0).position()) {
                part.setUnalignedRecords(batch);
            }
            part.setSize(part.size() + batch.sizeInBytes());
        }
        return new FetchSnapshotResponse(new FetchSnapshotResponseData()
                .setTopics(List.of(new FetchSnapshotResponseData.TopicSnapshot()
                        .setName(topic.name())
                        .setPartitions(List.of(part)))));
    }
}
