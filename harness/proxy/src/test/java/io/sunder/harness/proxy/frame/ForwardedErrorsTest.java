package io.sunder.harness.proxy.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.proxy.frame.FrameContents.Partition;
import io.sunder.harness.proxy.frame.Rejection.Replacement;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the errors of orders-0 in requests that the server still gets. */
class ForwardedErrorsTest {
    private static final Uuid ID = new Uuid(7, 8);
    private static final int SESSION = 77;
    private static final MemoryRecords RECORDS =
            MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, new byte[] {1, 2, 3}));

    private final FetchSessionView session = new FetchSessionView();
    private RequestHeader header;

    static List<Short> fetchVersions() {
        return ApiKeys.FETCH.allVersions();
    }

    static List<Short> produceVersions() {
        return ApiKeys.PRODUCE.allVersions();
    }

    private Optional<Rejection> reject(ApiMessage request, int version, Errors error, String partition) {
        header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "c", 5);
        Optional<Partition> chosen =
                partition.isEmpty() ? Optional.empty() : Optional.of(Partition.parse(partition, ID.toString()));
        ByteBuffer frame = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        return InjectedError.parse(header.apiKey(), error.name(), chosen).reject(frame, NewerVersions.NONE, session);
    }

    private Optional<Rejection> fence(FetchRequestData request) {
        return reject(request, 17, Errors.FENCED_LEADER_EPOCH, "orders-0");
    }

    private static ApiMessage atServer(Rejection rejection) {
        return ParsedRequest.of(rejection.request().frame().position(4), NewerVersions.NONE)
                .body()
                .data();
    }

    private Optional<Replacement> respond(Rejection rejection, ApiMessage response) {
        return rejection.response().apply(FrameBytes.serializeResponse(header, response));
    }

    private AbstractResponse atClient(Replacement response) {
        return AbstractResponse.parseResponse(response.frame().position(4), header);
    }

    private static FetchRequestData fetch(int epoch, Integer... partitions) {
        var topic = new FetchRequestData.FetchTopic().setTopic("orders").setTopicId(ID);
        Arrays.stream(partitions)
                .forEach(index -> topic.partitions()
                        .add(new FetchRequestData.FetchPartition()
                                .setPartition(index)
                                .setFetchOffset(9)));
        return new FetchRequestData()
                .setMaxWaitMs(500)
                .setSessionId(epoch > 0 ? SESSION : 0)
                .setSessionEpoch(epoch)
                .setTopics(List.of(topic));
    }

    private static FetchResponseData fetched(Integer... partitions) {
        var topic = new FetchResponseData.FetchableTopicResponse()
                .setTopic("orders")
                .setTopicId(ID);
        Arrays.stream(partitions)
                .forEach(index -> topic.partitions()
                        .add(new FetchResponseData.PartitionData()
                                .setPartitionIndex(index)
                                .setHighWatermark(10)
                                .setRecords(RECORDS)));
        return new FetchResponseData().setResponses(List.of(topic));
    }

    @ParameterizedTest
    @MethodSource("fetchVersions")
    void onePartitionOfAFetchFailsAtOnceAndTheOtherGetsItsRecords(short version) {
        Rejection rejection = reject(fetch(-1, 1, 0), version, Errors.FENCED_LEADER_EPOCH, "orders-0")
                .orElseThrow();
        FetchRequestData forwarded = (FetchRequestData) atServer(rejection);
        assertThat(forwarded.maxWaitMs()).isZero();
        assertThat(FrameContents.partitions(forwarded)).hasSize(2);

        Replacement response = respond(rejection, fetched(1, 0)).orElseThrow();

        assertThat(response.parts()).containsExactly(1);
        FetchResponseData data = (FetchResponseData) atClient(response).data();
        var results = data.responses().get(0).partitions();
        assertThat(data.errorCode()).isZero();
        assertThat(results.get(0).records()).isEqualTo(RECORDS);
        assertThat(results.get(1).errorCode()).isEqualTo(Errors.FENCED_LEADER_EPOCH.code());
        assertThat(results.get(1).highWatermark()).isEqualTo(-1);
        assertThat(results.get(1).records().sizeInBytes()).isZero();
    }

    @Test
    void aPartitionThatBothSidesOmitFailsAndTheSessionContinues() {
        assertThat(fence(fetch(3, 0))).isPresent();
        Rejection rejection = fence(fetch(4, 1)).orElseThrow();
        assertThat(((FetchRequestData) atServer(rejection)).sessionEpoch()).isEqualTo(4);

        Replacement response =
                respond(rejection, fetched(1).setSessionId(SESSION)).orElseThrow();

        AbstractResponse received = atClient(response);
        assertThat(((FetchResponseData) received.data()).sessionId()).isEqualTo(SESSION);
        assertThat(received.errorCounts()).containsEntry(Errors.FENCED_LEADER_EPOCH, 1);
        assertThat(FrameContents.partitions(received.data())
                        .get(response.parts().get(0)))
                .isEqualTo(new Partition("", ID, 0));
    }

    @Test
    void aPartitionThatMayHaveLeftTheSessionDoesNotFail() {
        var forgotten = new FetchRequestData.ForgottenTopic().setTopicId(ID).setPartitions(List.of(0));
        assertThat(fence(fetch(0, 0))).isPresent();
        assertThat(fence(fetch(1))).isPresent();
        assertThat(fence(fetch(2).setForgottenTopicsData(List.of(forgotten)))).isEmpty();
        assertThat(fence(fetch(3, 0))).isPresent();
        assertThat(fence(fetch(5))).as("after an unseen request").isEmpty();
        assertThat(fence(fetch(6, 0))).isPresent();
        assertThat(fence(fetch(0, 1))).as("in a new session").isEmpty();
    }

    @Test
    void theServersOwnSessionErrorPasses() {
        var lost = new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
        assertThat(respond(fence(fetch(3, 0)).orElseThrow(), lost)).isEmpty();
    }

    @Test
    void onlyAnIncrementalFetchGetsASessionError() {
        assertThat(reject(fetch(0, 0), 12, Errors.INVALID_FETCH_SESSION_EPOCH, ""))
                .isEmpty();
        Rejection rejection =
                reject(fetch(1, 0), 12, Errors.INVALID_FETCH_SESSION_EPOCH, "").orElseThrow();
        assertThat(atClient(respond(rejection, fetched()).orElseThrow()).errorCounts())
                .isEqualTo(Map.of(Errors.INVALID_FETCH_SESSION_EPOCH, 1));
    }

    private static ProduceRequestData produce(Integer... partitions) {
        var topic = new ProduceRequestData.TopicProduceData().setName("orders").setTopicId(ID);
        Arrays.stream(partitions)
                .forEach(index -> topic.partitionData()
                        .add(new ProduceRequestData.PartitionProduceData()
                                .setIndex(index)
                                .setRecords(RECORDS)));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.topicData().add(topic);
        return request;
    }

    private static ProduceResponseData appended(Integer... partitions) {
        var topic =
                new ProduceResponseData.TopicProduceResponse().setName("orders").setTopicId(ID);
        Arrays.stream(partitions)
                .forEach(index -> topic.partitionResponses()
                        .add(new ProduceResponseData.PartitionProduceResponse()
                                .setIndex(index)
                                .setBaseOffset(41)));
        ProduceResponseData response = new ProduceResponseData();
        response.responses().add(topic);
        return response;
    }

    @ParameterizedTest
    @MethodSource("produceVersions")
    void theServerDoesNotGetTheRecordsOfAPartitionWithADefiniteError(short version) {
        Rejection rejection = reject(produce(0, 1), version, Errors.NOT_ENOUGH_REPLICAS, "orders-0")
                .orElseThrow();
        var forwarded = ((ProduceRequestData) atServer(rejection))
                .topicData()
                .iterator()
                .next();
        assertThat(forwarded.partitionData())
                .containsExactly(new ProduceRequestData.PartitionProduceData()
                        .setIndex(1)
                        .setRecords(RECORDS));
        assertThat(rejection.request().parts()).containsExactly(0);

        Replacement response = respond(rejection, appended(1)).orElseThrow();

        assertThat(response.parts()).containsExactly(1);
        assertThat(atClient(response).errorCounts()).isEqualTo(Map.of(Errors.NONE, 1, Errors.NOT_ENOUGH_REPLICAS, 1));
    }

    @Test
    void anErrorAfterTheAppendReplacesTheAcknowledgement() {
        Rejection rejection =
                reject(produce(0), 13, Errors.REQUEST_TIMED_OUT, "").orElseThrow();
        assertThat(FrameContents.partitions(atServer(rejection))).hasSize(1);
        assertThat(rejection.request().parts()).isEmpty();
        assertThat(atClient(respond(rejection, appended(0)).orElseThrow()).errorCounts())
                .isEqualTo(Map.of(Errors.REQUEST_TIMED_OUT, 1));
    }

    @Test
    void aMetadataResponseKeepsItsBrokers() {
        Rejection rejection = reject(new MetadataRequestData().setTopics(null), 13, Errors.LEADER_NOT_AVAILABLE, "")
                .orElseThrow();
        MetadataResponseData sent = new MetadataResponseData();
        sent.brokers().add(new MetadataResponseData.MetadataResponseBroker().setHost("h"));
        sent.topics().add(new MetadataResponseData.MetadataResponseTopic().setName("orders"));

        var received = (MetadataResponseData)
                atClient(respond(rejection, sent).orElseThrow()).data();

        assertThat(received.brokers()).hasSize(1);
        assertThat(received.errorCode()).isZero();
        assertThat(received.topics().find("orders").errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
    }
}
