package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.ReplicaConnection.BatchEpoch;
import io.sunder.workloads.client.ReplicaConnection.FetchResult;
import io.sunder.workloads.client.ReplicaConnection.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ReplicaConnectionTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final BlockingQueue<FetchRequest> asked = new LinkedBlockingQueue<>();
    private volatile Optional<FetchResponseData.PartitionData> response = Optional.empty();
    private volatile short newestFetch = 17;
    private FakeBroker server;

    @BeforeEach
    void open() throws IOException {
        server = new FakeBroker(this::serve);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void fetchesWithTheBrokersRackAndReadsRecordsAndEpochs() throws IOException {
        response = Optional.of(data(Errors.NONE)
                .setHighWatermark(9)
                .setLogStartOffset(3)
                .setRecords(MemoryRecords.withRecords(
                        4L, Compression.NONE, 7, new SimpleRecord(new byte[] {1}), new SimpleRecord(new byte[] {2}))));
        try (ReplicaConnection connection = connection()) {
            FetchResult part = connection.fetch(ORDERS, 5);
            assertEquals(Optional.empty(), part.refusal());
            assertEquals(9, part.highWatermark());
            assertEquals(3, part.start());
            assertEquals(List.of(new BatchEpoch(7, 4)), part.epochs());
            assertEquals(
                    List.of(5L), part.messages().stream().map(Message::offset).toList());
            assertEquals(
                    ByteBuffer.wrap(new byte[] {2}),
                    part.messages().get(0).value().orElseThrow());
            assertEquals(6, part.next());
        }
        FetchRequest request = asked.remove();

        assertEquals(-1, request.replicaId());
        assertEquals("rack-b", request.rackId());
        assertEquals(0, request.maxWait());
        assertEquals(5, request.data().topics().get(0).partitions().get(0).fetchOffset());
    }

    @Test
    void usesAVersionThatTheBrokerSupports() throws IOException {
        newestFetch = 6;
        response = Optional.of(data(Errors.NONE));
        try (ReplicaConnection connection = connection()) {
            connection.fetch(ORDERS, 0);
        }
        assertEquals(6, asked.remove().version());
    }

    @Test
    void batchesThatGoBackFailTheReadAndNotTheRun() {
        ByteBuffer batch = MemoryRecords.withRecords(4L, Compression.NONE, new SimpleRecord(new byte[] {1}))
                .buffer();
        response = Optional.of(data(Errors.NONE)
                .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(1000)
                        .put(batch.duplicate())
                        .put(batch)
                        .flip())));
        try (ReplicaConnection connection = connection()) {
            assertThrows(IOException.class, () -> connection.fetch(ORDERS, 0));
        }
    }

    @Test
    void anErrorIndicatesWhetherTheOffsetIsOutOfRange() throws IOException {
        try (ReplicaConnection connection = connection()) {
            response = Optional.of(data(Errors.OFFSET_OUT_OF_RANGE));
            assertTrue(connection.fetch(ORDERS, 5).outOfRange());
            response = Optional.of(data(Errors.NOT_LEADER_OR_FOLLOWER));
            FetchResult part = connection.fetch(ORDERS, 5);
            assertEquals(Optional.of("NOT_LEADER_OR_FOLLOWER"), part.refusal());
            assertTrue(!part.outOfRange());
        }
    }

    @Test
    void reconnectsAfterAMissingResponse() throws IOException {
        try (ReplicaConnection connection = connection()) {
            assertThrows(IOException.class, () -> connection.fetch(ORDERS, 0));
            response = Optional.of(data(Errors.NONE).setHighWatermark(0).setRecords(MemoryRecords.EMPTY));
            assertEquals(0, connection.fetch(ORDERS, 0).next());
        }
    }

    private ReplicaConnection connection() {
        return new ReplicaConnection(BrokerEndpoint.plain(server.address()), "rack-b", Duration.ofSeconds(5));
    }

    private static FetchResponseData.PartitionData data(Errors error) {
        return new FetchResponseData.PartitionData()
                .setPartitionIndex(0)
                .setErrorCode(error.code())
                .setHighWatermark(-1)
                .setRecords(MemoryRecords.EMPTY);
    }

    /** Responds to each fetch with {@link #response}, or disconnects if there is none. */
    private void serve(FakeBroker.Call call) throws IOException {
        if (!(call.request() instanceof FetchRequest fetch)) {
            var versions = new ApiVersionsResponseData();
            versions.apiKeys()
                    .add(ApiVersionsResponse.toApiVersion(ApiKeys.FETCH).setMaxVersion(newestFetch));
            call.respond(new ApiVersionsResponse(versions));
            return;
        }
        asked.add(fetch);
        if (response.isEmpty()) {
            call.socket().close();
            return;
        }
        LinkedHashMap<TopicIdPartition, FetchResponseData.PartitionData> partitions = new LinkedHashMap<>();
        partitions.put(new TopicIdPartition(Uuid.ZERO_UUID, ORDERS), response.get());
        call.respond(FetchResponse.of(Errors.NONE, 0, 0, partitions, List.of()));
    }
}
