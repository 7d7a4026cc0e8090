package io.sunder.harness.proxy.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what Kafka's own classes read from a copy with what they wrote to the frame. */
class FrameCopyTest {
    private static final short LATEST_FETCH = ApiKeys.FETCH.latestVersion();
    private static final MemoryRecords DATA = MemoryRecords.withRecords(
            10, Compression.NONE, 4, new SimpleRecord(new byte[5000]), new SimpleRecord(new byte[5000]));
    private static final MemoryRecords MARKER = MemoryRecords.withEndTransactionMarker(
            12, 0, 4, 7, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 3));

    static List<Short> fetchVersions() {
        return ApiKeys.FETCH.allVersions();
    }

    static List<Short> produceVersions() {
        return ApiKeys.PRODUCE.allVersions();
    }

    @ParameterizedTest
    @MethodSource("fetchVersions")
    void keepsHeadersAndMarkersHoweverTheFrameIsDivided(short version) {
        ByteBuffer incomplete = DATA.buffer().limit(100);
        MemoryRecords sent = joined(DATA.buffer(), MARKER.buffer(), incomplete);
        ByteBuffer frame = fetchResponse("orders", new Uuid(7, 8), sent, version);

        for (int chunkBytes : List.of(1, 7, 4096, frame.remaining())) {
            ByteBuffer copy = copy(ApiKeys.FETCH, version, false, frame, chunkBytes);
            assertThat(copy.remaining()).isLessThan(700);
            List<FetchResponseData.PartitionData> parts = fetched(copy, version);

            assertThat(parts)
                    .extracting(FetchResponseData.PartitionData::highWatermark)
                    .containsExactly(13L, 14L);
            for (FetchResponseData.PartitionData part : parts) {
                MemoryRecords records = (MemoryRecords) part.records();
                assertThat(headers(records)).hasSize(2).isEqualTo(headers(sent));
                assertThat(records.lastBatch().orElseThrow()).isEqualTo(MARKER.firstBatch());
                assertThat(FrameCopy.originalSize(records)).isEqualTo(sent.sizeInBytes());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("fetchVersions")
    void keepsTheRecordsOfTheMetadataLog(short version) {
        ByteBuffer frame = fetchResponse("__cluster_metadata", Uuid.METADATA_TOPIC_ID, DATA, version);

        var records = fetched(copy(ApiKeys.FETCH, version, false, frame, 7), version)
                .get(0)
                .records();

        assertThat(((MemoryRecords) records).firstBatch()).isEqualTo(DATA.firstBatch());
    }

    @ParameterizedTest
    @MethodSource("produceVersions")
    void keepsTheHeadersOfAProduceRequest(short version) {
        var topic = new ProduceRequestData.TopicProduceData().setName("orders").setTopicId(new Uuid(7, 8));
        topic.partitionData().add(new ProduceRequestData.PartitionProduceData().setRecords(DATA));
        ProduceRequestData data = new ProduceRequestData().setTransactionalId("t");
        data.topicData().add(topic);
        var header = new RequestHeader(ApiKeys.PRODUCE, version, "test", 5);
        ByteBuffer frame = RequestUtils.serialize(header.data(), header.headerVersion(), data, version);

        ByteBuffer copy = copy(ApiKeys.PRODUCE, version, true, frame, 7);

        assertThat(copy.remaining()).isLessThan(200);
        assertThat(RequestHeader.parse(copy)).isEqualTo(header);
        var read = new ProduceRequestData(new ByteBufferAccessor(copy), version);
        var records = read.topicData().iterator().next().partitionData().get(0).records();
        assertThat(read.transactionalId()).isEqualTo("t");
        assertThat(headers((MemoryRecords) records)).isEqualTo(headers(DATA));
    }

    @Test
    void theCopyOfATruncatedFrameCannotBeParsedEither() {
        ByteBuffer whole = fetchResponse("orders", new Uuid(7, 8), MARKER, LATEST_FETCH);
        for (int size = FrameSplitter.HEAD_BYTES; size < whole.remaining(); size++) {
            ByteBuffer copy = copy(ApiKeys.FETCH, LATEST_FETCH, false, whole.slice(0, size), 7);

            assertThatThrownBy(() -> fetched(copy, LATEST_FETCH)).isInstanceOf(RuntimeException.class);
        }
    }

    private static MemoryRecords joined(ByteBuffer... batches) {
        return MemoryRecords.readableRecords(Unpooled.copiedBuffer(batches).nioBuffer());
    }

    private static List<String> headers(MemoryRecords records) {
        List<String> headers = new ArrayList<>();
        records.batches()
                .forEach(batch -> headers.add(batch.baseOffset() + "-" + batch.lastOffset() + " of epoch "
                        + batch.partitionLeaderEpoch() + ", checksum " + batch.checksum()));
        return headers;
    }

    private static ByteBuffer fetchResponse(String name, Uuid id, MemoryRecords records, short version) {
        var topic =
                new FetchResponseData.FetchableTopicResponse().setTopic(name).setTopicId(id);
        IntStream.range(0, 2)
                .mapToObj(partition -> new FetchResponseData.PartitionData()
                        .setPartitionIndex(partition)
                        .setHighWatermark(13 + partition)
                        .setRecords(records))
                .forEach(topic.partitions()::add);
        var header = new ResponseHeader(5, ApiKeys.FETCH.responseHeaderVersion(version));
        return RequestUtils.serialize(
                header.data(), header.headerVersion(), new FetchResponseData().setResponses(List.of(topic)), version);
    }

    private static List<FetchResponseData.PartitionData> fetched(ByteBuffer copy, short version) {
        ResponseHeader.parse(copy, ApiKeys.FETCH.responseHeaderVersion(version));
        return new FetchResponseData(new ByteBufferAccessor(copy), version)
                .responses()
                .get(0)
                .partitions();
    }

    private static ByteBuffer copy(ApiKeys api, short version, boolean request, ByteBuffer frame, int chunkBytes) {
        FrameCopy copy = new FrameCopy(api, version, request, frame.remaining(), NewerVersions.NONE);
        for (int at = 0; at < frame.remaining(); at += chunkBytes) {
            copy.add(Unpooled.wrappedBuffer(frame), at, Math.min(chunkBytes, frame.remaining() - at));
        }
        return copy.finish();
    }
}
