package io.sunder.harness.proxy.frame;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.proxy.ServerFixture;
import io.sunder.harness.proxy.frame.ErrorPlaces.Place;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code kafka_error} between Kafka's producer and a fake broker that supports the latest API versions. */
class InjectedErrorTest {
    private static final Uuid ORDERS = new Uuid(7, 8);

    private final List<ApiKeys> received = Collections.synchronizedList(new ArrayList<>());
    private ServerFixture fixture;
    private String proxy;
    private volatile int throttleMs;

    @BeforeEach
    void start() throws IOException {
        fixture = new ServerFixture();
        proxy = fixture.client
                .createProxy("a", "127.0.0.1:0", fixture.upstreamAddress())
                .getListen();
        ServerFixture.BACKGROUND.execute(() -> {
            while (true) {
                try {
                    Socket socket = fixture.accept();
                    ServerFixture.BACKGROUND.execute(() -> serve(socket));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    private void serve(Socket socket) {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            while (true) {
                RequestHeader header = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
                received.add(header.apiKey());
                ByteBuffer response = RequestUtils.serialize(
                        header.toResponseHeader().data(),
                        header.toResponseHeader().headerVersion(),
                        response(header.apiKey()),
                        header.apiVersion());
                out.writeInt(response.remaining());
                Channels.newChannel(out).write(response);
            }
        } catch (IOException clientGone) {
            return;
        }
    }

    private ApiMessage response(ApiKeys api) {
        if (api == ApiKeys.API_VERSIONS) {
            ApiVersionsResponseData data = new ApiVersionsResponseData();
            for (ApiKeys known : List.of(ApiKeys.API_VERSIONS, ApiKeys.METADATA, ApiKeys.PRODUCE)) {
                data.apiKeys()
                        .add(new ApiVersionsResponseData.ApiVersion()
                                .setApiKey(known.id)
                                .setMinVersion(known.oldestVersion())
                                .setMaxVersion(known.latestVersion()));
            }
            return data;
        }
        if (api == ApiKeys.METADATA) {
            MetadataResponseData data = new MetadataResponseData().setControllerId(1);
            int colon = proxy.lastIndexOf(':');
            data.brokers()
                    .add(new MetadataResponseData.MetadataResponseBroker()
                            .setNodeId(1)
                            .setHost(proxy.substring(0, colon))
                            .setPort(Integer.parseInt(proxy.substring(colon + 1))));
            data.topics()
                    .add(new MetadataResponseData.MetadataResponseTopic()
                            .setName("orders")
                            .setTopicId(ORDERS)
                            .setPartitions(List.of(new MetadataResponseData.MetadataResponsePartition()
                                    .setPartitionIndex(0)
                                    .setLeaderId(1)
                                    .setReplicaNodes(List.of(1))
                                    .setIsrNodes(List.of(1)))));
            return data;
        }
        if (api == ApiKeys.FETCH) {
            return new FetchResponseData().setThrottleTimeMs(throttleMs);
        }
        ProduceResponseData data = new ProduceResponseData();
        data.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setTopicId(ORDERS)
                        .setPartitionResponses(List.of(new ProduceResponseData.PartitionProduceResponse()
                                .setIndex(0)
                                .setBaseOffset(41))));
        return data;
    }

    private KafkaProducer<String, String> producer(String acks) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                proxy,
                "acks",
                acks,
                "enable.idempotence",
                false,
                "retry.backoff.ms",
                1,
                "linger.ms",
                0);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static RecordMetadata send(KafkaProducer<String, String> producer) throws Exception {
        return producer.send(new ProducerRecord<>("orders", 0, "k", "v")).get(20, TimeUnit.SECONDS);
    }

    private String add(String stream, String attributes) throws IOException {
        String body = "{'name':'t','type':'kafka_error','stream':'" + stream + "','attributes':{" + attributes + "}}";
        return fixture.statusAndBody("POST", "/proxies/a/toxics", body.replace('\'', '"'));
    }

    private void assertInjected(int requests) throws IOException {
        String counter = "sunder_toxic_frames_affected_total{proxy=\"a\",toxic=\"t\"} " + requests + "\n";
        String metrics = fixture.call("GET", "/metrics", "").body();
        assertTrue(metrics.contains(counter), metrics);
    }

    @Test
    void aProducerReceivesTheErrorAndSucceedsOnRetry() throws Exception {
        try (KafkaProducer<String, String> producer = producer("all")) {
            assertEquals(41, send(producer).offset());
            add(
                    "upstream",
                    "'api':'Produce','error':'not_leader_or_follower','partition':'orders-0','topic_id':'" + ORDERS
                            + "','count':2");
            received.clear();
            assertEquals(41, send(producer).offset());
            assertInjected(2);
            // The broker received two placeholders, and then the third attempt.
            assertEquals(
                    List.of(ApiKeys.API_VERSIONS, ApiKeys.API_VERSIONS, ApiKeys.PRODUCE),
                    received.stream().filter(api -> api != ApiKeys.METADATA).toList());
        }
    }

    @Test
    void anErrorCountsOnlyIfTheResponseCarriesIt() throws IOException {
        add("upstream", "'api':'Fetch','error':'NOT_LEADER_OR_FOLLOWER'");
        throttleMs = 100;
        fetch();
        assertInjected(0);
        throttleMs = 0;
        fetch();
        assertInjected(1);
    }

    private void fetch() throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.FETCH, (short) 12, "reader", 1);
        FetchRequestData fetch = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic("orders")
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));
        ByteBuffer request = RequestUtils.serialize(header.data(), header.headerVersion(), fetch, header.apiVersion());
        int port = Integer.parseInt(proxy.substring(proxy.lastIndexOf(':') + 1));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.remaining());
            Channels.newChannel(out).write(request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(in.readInt());
        }
    }

    @Test
    void anErrorThatForbidsRetriesFailsTheSend() throws Exception {
        add("upstream", "'api':'Produce','error':'INVALID_RECORD'");
        try (KafkaProducer<String, String> producer = producer("1")) {
            ExecutionException failure = assertThrows(ExecutionException.class, () -> send(producer));
            assertInstanceOf(InvalidRecordException.class, failure.getCause());
            assertTrue(!received.contains(ApiKeys.PRODUCE));
        }
    }

    @Test
    void aRequestThatExpectsNoResponsePasses() throws Exception {
        add("upstream", "'api':'Produce','error':'NOT_LEADER_OR_FOLLOWER'");
        try (KafkaProducer<String, String> producer = producer("0")) {
            send(producer);
            await().until(() -> received.contains(ApiKeys.PRODUCE));
        }
        assertInjected(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            upstream   | 'api':'Produce'                               | Kafka has no error ''
            upstream   | 'api':'Produce','error':'NONE'                | Kafka has no error 'NONE'
            upstream   | 'api':'LeaderAndIsr','error':'NOT_CONTROLLER' | Kafka has removed this API
            upstream   | 'api':'SaslHandshake','error':'NOT_CONTROLLER' | they are part of authentication
            upstream   | 'api':'Fetch','error':'NOT_ENOUGH_REPLICAS'   | no broker answers Fetch with NOT_ENOUGH_REPLICAS; write one of
            upstream   | 'api':'CreateTopics','error':'INELIGIBLE_REPLICA' | no broker answers CreateTopics
            upstream   | 'api':'Fetch','error':'FETCH_SESSION_ID_NOT_FOUND','partition':'a-0' | fails a whole Fetch request
            upstream   | 'api':'ShareFetch','error':'NOT_LEADER_OR_FOLLOWER' | which a link cannot make up
            downstream | 'api':'Produce','error':'NOT_CONTROLLER'      | the stream must be upstream
            """)
    void anErrorThatCannotBeInjectedIsRejected(String stream, String attributes, String reason) throws IOException {
        String reply = add(stream, attributes);
        assertTrue(reply.startsWith("400 ") && reply.contains(reason), reply);
    }

    static Stream<ApiKeys> apis() {
        return Stream.of(ApiKeys.values()).filter(api -> api.hasValidVersion() && !api.name.startsWith("Sasl"));
    }

    /** These need the server's response; see {@link ForwardedErrorsTest}. */
    private static boolean isForwarded(ApiKeys api, InjectedError error) {
        return error.ofParts()
                && Set.of(ApiKeys.FETCH, ApiKeys.PRODUCE, ApiKeys.METADATA).contains(api);
    }

    @ParameterizedTest
    @MethodSource("apis")
    void everyVersionHasEachKindOfErrorInItsPlace(ApiKeys api) {
        Map<Boolean, InjectedError> kinds = new TreeMap<>();
        for (Errors code : Errors.values()) {
            Set<Place> places = ErrorPlaces.of(api, code);
            if (!places.isEmpty() && !places.contains(Place.STATEFUL)) {
                InjectedError error = InjectedError.parse(api, code.name(), Optional.empty());
                kinds.putIfAbsent(error.ofParts(), error);
            }
        }
        kinds.values().removeIf(error -> isForwarded(api, error));
        for (InjectedError error : kinds.values()) {
            for (short version : api.allVersions()) {
                assertPlace(new RequestHeader(api, version, "c", 9), error);
            }
        }
    }

    private static void assertPlace(RequestHeader header, InjectedError error) {
        ApiKeys api = header.apiKey();
        short version = header.apiVersion();
        Struct body = (Struct) example(api.messageType.requestSchemas()[version]);
        ByteBuffer request = ByteBuffer.allocate(header.size() + body.sizeOf());
        request.put(MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer());
        body.writeTo(request);
        Optional<Rejection> rejection = error.reject(request.flip(), NewerVersions.NONE, new FetchSessionView());
        if (api == ApiKeys.DESCRIBE_LOG_DIRS && version < 3) {
            assertTrue(rejection.isEmpty(), "these versions have no error field");
            return;
        }
        ByteBuffer frame = rejection
                .orElseThrow()
                .response()
                .apply(ByteBuffer.allocate(0))
                .orElseThrow()
                .frame();
        assertEquals(frame.remaining() - 4, frame.getInt());
        String where = api + " " + version + " " + error;
        String received =
                AbstractResponse.parseResponse(frame.duplicate(), header).data().toString();
        assertTrue(received.contains("rrorCode=" + error.error().code()), where);
        ResponseHeader.parse(frame, api.responseHeaderVersion(version));
        Struct response = api.messageType.responseSchemas()[version].read(frame);
        boolean hasParts = Stream.of(response.schema().fields()).anyMatch(field -> field.def.type.isArray());
        if (error.ofParts() && hasParts && response.hasField("error_code")) {
            assertEquals((short) 0, response.get("error_code"), where);
        }
    }

    /** Returns a sample value of the type, with one element in each array. */
    private static Object example(Type type) {
        if (type.arrayElementType().isPresent()) {
            return new Object[] {example(type.arrayElementType().get())};
        }
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            for (BoundField field : schema.fields()) {
                struct.set(field, example(field.def.type));
            }
            return struct;
        }
        if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        }
        if (type.toString().contains("RECORDS")) {
            return MemoryRecords.EMPTY;
        }
        return Stream.of((byte) 1, (short) 1, 1, 1L, 1.0, true, "x", ByteBuffer.allocate(0), Uuid.ONE_UUID)
                .filter(value -> isValid(type, value))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isValid(Type type, Object value) {
        try {
            type.validate(value);
            return true;
        } catch (RuntimeException otherType) {
            return false;
        }
    }
}
