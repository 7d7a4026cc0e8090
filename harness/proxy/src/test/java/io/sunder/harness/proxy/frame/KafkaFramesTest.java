package io.sunder.harness.proxy.frame;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.proxy.ServerFixture;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Kafka-aware toxics between raw client and server sockets. */
@Tag("ci")
class KafkaFramesTest {
    private static final Uuid ORDERS = new Uuid(7, 8);

    private ServerFixture fixture;
    private Socket client;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        fixture = new ServerFixture();
        String body = "{\"name\":\"a\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"" + fixture.upstreamAddress() + "\"}";
        fixture.call("POST", "/proxies", body);
        open();
    }

    private void open() throws IOException {
        client = fixture.connect(fixture.client.getProxy("a").getListen());
        server = fixture.accept();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        fixture.close();
    }

    private void add(String type, String stream, String attributes) throws IOException {
        String body = "{\"name\":\"t\",\"type\":\"" + type + "\",\"stream\":\"" + stream + "\",\"attributes\":{"
                + attributes.replace('\'', '"') + "}}";
        assertEquals(200, fixture.call("POST", "/proxies/a/toxics", body).statusCode(), body);
    }

    private void remove() throws IOException {
        assertEquals(204, fixture.call("DELETE", "/proxies/a/toxics/t", "").statusCode());
    }

    private long counter(String name) throws IOException {
        Matcher line = Pattern.compile("sunder_toxic_" + name + "\\{proxy=\"a\",toxic=\"t\"\\} (\\d+)")
                .matcher(fixture.call("GET", "/metrics", "").body());
        return line.find() ? Long.parseLong(line.group(1)) : -1;
    }

    private void awaitCounter(String name, long value) {
        await().atMost(20, SECONDS).until(() -> counter(name) == value);
    }

    private static byte[] framed(ByteBuffer content) {
        return ByteBuffer.allocate(4 + content.remaining())
                .putInt(content.remaining())
                .put(content)
                .array();
    }

    private static byte[] metadata(int correlation, String clientId) {
        short version = 12;
        MetadataRequestData data = new MetadataRequestData().setTopics(List.of());
        return framed(new MetadataRequest(data, version)
                .serializeWithHeader(new RequestHeader(ApiKeys.METADATA, version, clientId, correlation)));
    }

    private static byte[] fetch(int correlation, int partition) {
        short version = 17;
        FetchRequestData data = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(ORDERS)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartition(partition)))));
        return framed(new FetchRequest(data, version)
                .serializeWithHeader(new RequestHeader(ApiKeys.FETCH, version, "c", correlation)));
    }

    private static byte[] produce(int correlation, String topic, int partition) {
        short version = 9;
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(org.apache.kafka.common.record.internal.MemoryRecords.EMPTY))));
        return framed(new ProduceRequest(data, version)
                .serializeWithHeader(new RequestHeader(ApiKeys.PRODUCE, version, "c", correlation)));
    }

    private static byte[] response(int correlation, int bodyBytes) {
        byte[] body = new byte[bodyBytes];
        Arrays.fill(body, (byte) correlation);
        return framed(
                ByteBuffer.allocate(4 + bodyBytes).putInt(correlation).put(body).flip());
    }

    private static byte[] join(byte[]... parts) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(part -> part.length).sum());
        for (byte[] part : parts) {
            all.put(part);
        }
        return all.array();
    }

    private static void send(Socket from, byte[]... parts) throws IOException {
        from.getOutputStream().write(join(parts));
    }

    private static void assertArrives(Socket at, byte[]... parts) throws IOException {
        byte[] expected = join(parts);
        assertArrayEquals(expected, at.getInputStream().readNBytes(expected.length));
    }

    private static void assertNothingMoreThan(Socket at, byte[] last) throws IOException {
        assertArrives(at, last);
        assertEquals(0, at.getInputStream().available());
    }

    @Test
    void holdsTheNthRequestOfAnApiOnAnOldConnectionAndDeliversItInOrder() throws IOException {
        // The toxic is added in the middle of a frame. That frame passes, as do all before the second Metadata request.
        byte[] begun = metadata(1, "c");
        send(client, Arrays.copyOf(begun, 9));
        assertArrives(server, Arrays.copyOf(begun, 9));
        add("kafka_hold", "upstream", "'api':'Metadata','nth':2,'count':1");
        send(client, Arrays.copyOfRange(begun, 9, begun.length), fetch(2, 0), metadata(3, "c"), metadata(4, "c"));
        assertArrives(server, Arrays.copyOfRange(begun, 9, begun.length), fetch(2, 0));
        assertNothingMoreThan(server, metadata(3, "c"));
        awaitCounter("frames_waiting", 1);

        send(client, fetch(5, 0));
        remove();
        assertArrives(server, metadata(4, "c"), fetch(5, 0));
    }

    @Test
    void matchesResponsesToRequestsAndSkipsRequestsWithoutOne() throws IOException {
        send(client, metadata(1, "c"), fetch(2, 0), metadata(3, "c"));
        assertArrives(server, metadata(1, "c"), fetch(2, 0), metadata(3, "c"));
        add("kafka_hold", "downstream", "'api':'Metadata','count':1");
        // Request 1 never gets a response.
        send(server, response(2, 10), response(3, 20));
        assertArrives(client, response(2, 10));
        awaitCounter("frames_waiting", 1);
        remove();
        assertArrives(client, response(3, 20));
    }

    @Test
    void aFrameInManySmallPiecesIsHeldAsOne() throws IOException {
        // An incomplete first header is forwarded after a timeout, so establish the protocol first.
        send(client, fetch(0, 0));
        assertArrives(server, fetch(0, 0));
        add("kafka_hold", "upstream", "'api':'Metadata'");
        for (byte one : metadata(1, "client")) {
            client.getOutputStream().write(one);
        }
        awaitCounter("frames_waiting", 1);
        assertEquals(0, server.getInputStream().available());
        remove();
        assertArrives(server, metadata(1, "client"));
    }

    @Test
    void choosesByClient() throws IOException {
        add("kafka_hold", "upstream", "'api':'metadata','client_id':'two'");
        send(client, metadata(1, "one"), metadata(2, "two"));
        assertArrives(server, metadata(1, "one"));
        awaitCounter("frames_matched_total", 1);
        awaitCounter("frames_affected_total", 1);
    }

    @Test
    void choosesFetchesByTheTopicsIdAndProducesByItsName() throws IOException {
        add("kafka_hold", "upstream", "'api':'Fetch','partition':'orders-1','topic_id':'" + ORDERS + "'");
        send(client, fetch(1, 0), fetch(2, 1));
        assertArrives(server, fetch(1, 0));
        awaitCounter("frames_waiting", 1);
        remove();
        assertArrives(server, fetch(2, 1));

        add("kafka_hold", "upstream", "'api':'Produce','partition':'orders-1'");
        send(client, produce(3, "orders", 0), produce(4, "other", 1), produce(5, "orders", 1));
        assertArrives(server, produce(3, "orders", 0), produce(4, "other", 1));
        awaitCounter("frames_waiting", 1);
        remove();
        assertArrives(server, produce(5, "orders", 1));
    }

    @Test
    void aMalformedFramePasses() throws IOException {
        add("kafka_hold", "upstream", "'api':'Fetch','partition':'orders-1'");
        byte[] broken = fetch(1, 1);
        Arrays.fill(broken, 20, broken.length, (byte) 0x7f);
        send(client, broken);
        assertArrives(server, broken);
    }

    @Test
    void anEarlierDelayDoesNotLetAFrameEscapeAHold() throws IOException {
        String delay = """
                {"name":"d","type":"kafka_delay","stream":"upstream","attributes":{"api":"Metadata","latency":1,"count":0}}""";
        assertEquals(200, fixture.call("POST", "/proxies/a/toxics", delay).statusCode());
        add("kafka_hold", "upstream", "'api':'Metadata','count':0");
        send(client, fetch(1, 0), metadata(2, "c"));
        assertNothingMoreThan(server, fetch(1, 0));
        awaitCounter("frames_waiting", 1);

        remove();
        assertArrives(server, metadata(2, "c"));
    }

    @Test
    void delaysAndKeepsTheOrder() throws IOException {
        add("kafka_delay", "upstream", "'api':'Metadata','latency':150,'count':1");
        long start = System.nanoTime();
        send(client, metadata(1, "c"), fetch(2, 0));
        assertArrives(server, metadata(1, "c"), fetch(2, 0));
        assertTrue(System.nanoTime() - start >= 148_000_000L);
        assertTrue(counter("frame_longest_wait_milliseconds") >= 148);
        awaitCounter("frames_affected_total", 1);
    }

    @Test
    void affectsTheConfiguredPercentageOfFramesAndKeepsTheirOrder() throws IOException {
        add("kafka_delay", "upstream", "'api':'Metadata','latency':1,'percent':25");
        byte[][] frames =
                IntStream.rangeClosed(1, 400).mapToObj(n -> metadata(n, "c")).toArray(byte[][]::new);
        send(client, frames);
        assertArrives(server, frames);
        // Six standard deviations. The engine's seed is fixed.
        assertTrue(Math.abs(counter("frames_affected_total") - 100) < 52);
    }

    @Test
    void aJitterDelaysSomeFramesLongerThanTheLatency() throws IOException {
        add("kafka_delay", "upstream", "'api':'Metadata','latency':300,'jitter':300");
        byte[][] frames =
                IntStream.rangeClosed(1, 100).mapToObj(n -> metadata(n, "c")).toArray(byte[][]::new);
        long start = System.nanoTime();
        send(client, frames);
        assertArrives(server, frames);
        assertTrue(System.nanoTime() - start >= 500_000_000L);
    }

    @Test
    void dropsTheFrameWithAllThatFollowsAndClosesTheConnectionAtTheEnd() throws IOException {
        add("kafka_drop", "downstream", "'api':'Metadata'");
        send(client, fetch(1, 0), metadata(2, "c"), fetch(3, 0));
        assertArrives(server, fetch(1, 0), metadata(2, "c"), fetch(3, 0));
        send(server, response(1, 5), response(2, 5), response(3, 5));
        assertArrives(client, response(1, 5));
        awaitCounter("frames_affected_total", 1);
        awaitCounter("entered_bytes_total", 26);
        assertEquals(0, client.getInputStream().available());
        remove();
        assertEquals(-1, client.getInputStream().read());
    }

    @Test
    void closesTheConnectionInsteadOfTheFrame() throws IOException {
        add("kafka_close", "upstream", "'api':'Fetch'");
        send(client, metadata(1, "c"), fetch(2, 0));
        assertArrives(server, metadata(1, "c"));
        assertEquals(-1, server.getInputStream().read());
        assertEquals(-1, client.getInputStream().read());
        awaitCounter("affected_connections_total", 1);
    }

    @Test
    void aHeldRequestArrivesEvenWhenItsClientHasGoneAndAHeldResponseIsCountedAsAbandoned() throws IOException {
        add("kafka_hold", "upstream", "'api':'Metadata'");
        send(client, metadata(1, "c"));
        awaitCounter("frames_waiting", 1);
        client.close();
        remove();
        assertArrives(server, metadata(1, "c"));
        assertEquals(-1, server.getInputStream().read());
        server.close();

        open();
        add("kafka_hold", "downstream", "'api':'Metadata'");
        send(client, metadata(1, "c"));
        assertArrives(server, metadata(1, "c"));
        send(server, response(1, 5));
        awaitCounter("frames_waiting", 1);
        client.setSoLinger(true, 0);
        client.close();
        awaitCounter("frames_abandoned_total", 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.1",
                "\u0016\u0003\u0001",
                "\u0000",
                "\u0000\u0000\u0000\u0010",
                "\u0000\u0000\u0000\u0010\u0007\u0007\u0007\u0007"
            })
    void otherProtocolsPassUnchanged(String text) throws IOException {
        for (String api : List.of("Metadata", "Produce")) {
            String name = "t" + api;
            fixture.call(
                    "POST",
                    "/proxies/a/toxics",
                    "{\"name\":\"" + name
                            + "\",\"type\":\"kafka_hold\",\"stream\":\"upstream\",\"attributes\":{\"api\":\"" + api
                            + "\"}}");
        }
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        send(client, bytes);
        assertArrives(server, bytes);
        byte[] more = new byte[300_000];
        Arrays.fill(more, (byte) 0x55);
        Thread sender = new Thread(() -> {
            try {
                send(client, more);
            } catch (IOException seenByTheReader) {
                return;
            }
        });
        sender.start();
        assertArrives(server, more);
    }

    @Test
    void aServerThatSendsFirstIsNotKafka() throws IOException {
        add("kafka_hold", "downstream", "'api':'Metadata'");
        send(server, new byte[] {0, 0, 0, 8, 0, 0, 0, 1});
        assertArrives(client, new byte[] {0, 0, 0, 8, 0, 0, 0, 1});
        awaitCounter("unreadable_connections_total", 1);
    }

    @Test
    void anUnknownApiVersionIsSelectedByItsHeader() throws IOException {
        add("kafka_close", "upstream", "'api':'Metadata'");
        byte[] future = metadata(1, "c");
        future[7] = 90;
        send(client, future);
        assertEquals(-1, server.getInputStream().read());
        assertEquals(1, counter("frames_matched_total"));
    }

    @Test
    void parsingStopsAfterARawSaslHandshake() throws IOException {
        add("kafka_hold", "upstream", "'api':'Metadata'");
        byte[] handshake = metadata(1, "c");
        handshake[5] = (byte) ApiKeys.SASL_HANDSHAKE.id;
        handshake[7] = 0;
        send(client, handshake, metadata(2, "c"));
        assertArrives(server, handshake, metadata(2, "c"));
        awaitCounter("unreadable_connections_total", 1);
    }

    @Test
    void heldBytesAreBoundedAndArriveIntact() throws Exception {
        add("kafka_hold", "downstream", "'api':'Fetch','count':1");
        send(client, fetch(1, 0));
        assertArrives(server, fetch(1, 0));
        int large = 40 << 20;
        byte[] reply = response(1, large);
        Thread sender = new Thread(() -> {
            try {
                send(server, reply);
            } catch (IOException seenByTheReader) {
                return;
            }
        });
        sender.start();
        await().atMost(20, SECONDS).until(() -> counter("held_bytes") >= 4 << 20);
        assertTrue(counter("held_bytes") < 8 << 20, "held " + counter("held_bytes"));
        remove();
        InputStream in = new DataInputStream(client.getInputStream());
        assertArrayEquals(reply, in.readNBytes(reply.length));
        sender.join();
    }

    @Test
    void anErrorReplacesAResponseThatComesInPiecesAlsoWhenItsToxicIsGone() throws IOException {
        add("kafka_error", "upstream", "'api':'Fetch','error':'UNKNOWN_SERVER_ERROR'");
        send(client, fetch(2, 0));
        DataInputStream atServer = new DataInputStream(server.getInputStream());
        RequestHeader placeholder = RequestHeader.parse(ByteBuffer.wrap(atServer.readNBytes(atServer.readInt())));
        assertEquals(ApiKeys.API_VERSIONS, placeholder.apiKey());

        byte[] replaced = response(2, 20);
        send(server, Arrays.copyOf(replaced, 6));
        await().atMost(20, SECONDS).until(() -> fixture.server.metrics().received("a", "downstream") == 6);
        remove();
        send(server, Arrays.copyOfRange(replaced, 6, replaced.length), response(3, 1));
        DataInputStream atClient = new DataInputStream(client.getInputStream());
        AbstractResponse reply = AbstractResponse.parseResponse(
                ByteBuffer.wrap(atClient.readNBytes(atClient.readInt())),
                new RequestHeader(ApiKeys.FETCH, (short) 17, "c", 2));
        assertEquals(Map.of(Errors.UNKNOWN_SERVER_ERROR, 1), reply.errorCounts());
        assertArrives(client, response(3, 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                         | the field 'api' is missing
            {"api":"Fish"}                             | Kafka has no API 'Fish'
            {"api":"Metadata","partition":"orders-0"}  | only Fetch and Produce frames can be selected by partition
            {"api":"Fetch","partition":"orders"}       | 'orders' is not a partition such as orders-0
            {"api":"Fetch","nth":"x"}                  | attributes.nth must be a whole number
            """)
    void aToxicWithAnInvalidFilterIsRejected(String attributes, String reason) throws IOException {
        String body = "{\"type\":\"kafka_hold\",\"attributes\":" + attributes + "}";
        String reply = fixture.statusAndBody("POST", "/proxies/a/toxics", body);
        assertTrue(reply.startsWith("400 ") && reply.contains(reason), reply);
    }

    @Test
    void theApiShowsItsSettings() throws IOException {
        assertEquals(
                "200 {\"attributes\":{\"api\":\"Fetch\",\"client_id\":\"\",\"transactional_id\":\"\",\"partition\":\"o-1\",\"topic_id\":\"\",\"percent\":100,\"nth\":3,"
                        + "\"count\":0},\"name\":\"kafka_drop_upstream\",\"type\":\"kafka_drop\",\"stream\":\"upstream\",\"toxicity\":1}",
                fixture.statusAndBody(
                        "POST",
                        "/proxies/a/toxics",
                        "{\"type\":\"kafka_drop\",\"stream\":\"upstream\",\"attributes\":{\"api\":\"Fetch\",\"partition\":\"o-1\",\"nth\":3}}"));
    }

    @Test
    void manyFramesInOneChunkAreEachCounted() throws IOException {
        add("kafka_hold", "upstream", "'api':'Metadata','nth':51");
        List<byte[]> frames = new ArrayList<>();
        for (int i = 1; i <= 60; i++) {
            frames.add(metadata(i, "c"));
        }
        send(client, frames.toArray(byte[][]::new));
        assertArrives(server, frames.subList(0, 50).toArray(byte[][]::new));
        awaitCounter("frames_waiting", 10);
        remove();
        assertArrives(server, frames.subList(50, 60).toArray(byte[][]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "Produce,9",
        "InitProducerId,4",
        "AddPartitionsToTxn,3",
        "AddPartitionsToTxn,4",
        "AddOffsetsToTxn,3",
        "TxnOffsetCommit,3",
        "EndTxn,3"
    })
    void requestsAreChosenByTheirTransactionalId(String api, short version) throws IOException {
        RequestHeader header = new RequestHeader(ApiNames.api(api).orElseThrow(), version, "c", 1);
        add("kafka_hold", "upstream", "'api':'" + api + "','transactional_id':'pay'");
        send(client, naming("other", header), naming("pay", header));

        assertArrives(server, naming("other", header));
        awaitCounter("frames_waiting", 1);
        remove();
        assertArrives(server, naming("pay", header));
    }

    private static byte[] naming(String id, RequestHeader header) {
        AddPartitionsToTxnRequestData ofBroker = new AddPartitionsToTxnRequestData();
        ofBroker.transactions()
                .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction().setTransactionalId(id));
        var body = switch (header.apiKey()) {
            case PRODUCE -> new ProduceRequestData().setTransactionalId(id);
            case INIT_PRODUCER_ID -> new InitProducerIdRequestData().setTransactionalId(id);
            case ADD_OFFSETS_TO_TXN -> new AddOffsetsToTxnRequestData().setTransactionalId(id);
            case TXN_OFFSET_COMMIT -> new TxnOffsetCommitRequestData().setTransactionalId(id);
            case END_TXN -> new EndTxnRequestData().setTransactionalId(id);
            default ->
                header.apiVersion() > 3
                        ? ofBroker
                        : new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(id);
        };
        return framed(RequestUtils.serialize(header.data(), header.headerVersion(), body, header.apiVersion()));
    }
}
