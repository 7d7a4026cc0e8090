package io.sunder.harness.link.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkIds;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.proxy.ToxiproxyServer;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.trace.EntryText;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Links to a scripted broker, with a recorder, and the messages that tests send through them. */
abstract class TracedLinks {
    static final LinkId FOLLOWER = LinkIds.parse("2>1");
    static final LinkId CLIENT = LinkIds.parse("client>1");
    static final LinkId INSTANCE = LinkIds.parse("instance-1>1");
    static final Uuid ORDERS = new Uuid(7, 8);
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    static final int SESSION = 55;
    static final long NO_LIMIT = 1 << 20;
    static final String PRODUCE = "client>1 Produce request: acks all; orders-0 1 record";

    @TempDir
    Path directory;

    final Deque<AutoCloseable> resources = new ArrayDeque<>();
    final AtomicLong events = new AtomicLong();
    final List<TraceEntry> entries = new ArrayList<>();
    LinkMesh mesh;
    ServerSocket broker;
    final List<String> checksums = new ArrayList<>();
    final List<String> losses = new CopyOnWriteArrayList<>();
    TraceRecorder recorder;
    TraceRecorder.Recording recording;
    TraceSummary summary;
    int correlationId;
    boolean withInstance;

    /** Both ends of a connection through a link. */
    record Wire(Socket client, Socket server) {
        void request(byte[] frame) throws IOException {
            pass(frame, client, server);
        }

        void respond(byte[] frame) throws IOException {
            pass(frame, server, client);
        }

        private static void pass(byte[] frame, Socket from, Socket to) throws IOException {
            from.getOutputStream().write(frame);
            assertThat(to.getInputStream().readNBytes(frame.length)).isEqualTo(frame);
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    <T extends AutoCloseable> T closing(T resource) {
        resources.push(resource);
        return resource;
    }

    void start(LinkMesh links) throws IOException {
        mesh = closing(links);
        broker = closing(new ServerSocket(0, 8, LOOPBACK));
        InetSocketAddress upstream = new InetSocketAddress(LOOPBACK, broker.getLocalPort());
        InetSocketAddress any = new InetSocketAddress(LOOPBACK, 0);
        mesh.add(List.of(new LinkEndpoint(FOLLOWER, any, upstream), new LinkEndpoint(CLIENT, any, upstream)));
        if (withInstance) {
            mesh.add(List.of(new LinkEndpoint(INSTANCE, any, upstream)));
        }
        recorder = closing(new TraceRecorder(System::nanoTime));
        recorder.start(mesh, Optional.empty(), NewerVersions.NONE, TraceRecorder.Mode.BACKGROUND);
        recorder.registerTopicIds(Map.of("orders", ORDERS.toString()));
    }

    void startWithRemoteEngines() throws IOException {
        ToxiproxyServer ofFollower = closing(ToxiproxyServer.start(new InetSocketAddress(LOOPBACK, 0), 1));
        ToxiproxyServer ofClients = closing(ToxiproxyServer.start(new InetSocketAddress(LOOPBACK, 0), 1));
        start(LinkMesh.connect(Map.of("2", ofFollower.address(), "client", ofClients.address()), Optional.empty()));
    }

    void begin(long limitBytes) {
        recording = recorder.begin(
                directory.resolve("trace.jsonl"),
                limitBytes,
                new TraceRecorder.TracedHistory(
                        "a run", System.nanoTime(), events::get, checksums::add, losses::add, losses::add));
    }

    Wire record(LinkId link) throws IOException {
        start(LinkMesh.embedded());
        begin(NO_LIMIT);
        return connect(link);
    }

    Wire connect(LinkId link) throws IOException {
        Socket client =
                closing(new Socket(LOOPBACK, mesh.endpoint(link).listen().getPort()));
        Socket server = closing(broker.accept());
        for (Socket socket : List.of(client, server)) {
            socket.setSoTimeout(30_000);
            socket.setTcpNoDelay(true);
        }
        return new Wire(client, server);
    }

    List<String> finish() {
        recording.close();
        TraceFile file = TraceFile.at(directory.resolve("trace.jsonl"));
        assertThat(file.fingerprint())
                .contains(new TraceFile.Fingerprint(Optional.of("a run"), checksums.getLast(), true));
        summary = file.read(entries::add);
        return entries.stream().map(TraceRecorderTest::describe).toList();
    }

    static String describe(TraceEntry entry) {
        String text = EntryText.of(entry, Optional.empty());
        if (entry instanceof TraceMessage message) {
            boolean forwarded = message.handling() == TraceMessage.Handling.FORWARDED;
            return message.from() + ">" + message.to() + " " + text + (forwarded ? "" : " " + message.handling());
        }
        return text;
    }

    static byte[] framed(ByteBuffer content) {
        return ByteBuffer.allocate(Integer.BYTES + content.remaining())
                .putInt(content.remaining())
                .put(content)
                .array();
    }

    byte[] request(ApiMessage data, int version) {
        var header = new RequestHeader(ApiKeys.forId(data.apiKey()), (short) version, "test", ++correlationId);
        return framed(RequestUtils.serialize(header.data(), header.headerVersion(), data, (short) version));
    }

    byte[] response(ApiMessage data, int version) {
        var header =
                new ResponseHeader(correlationId, ApiKeys.forId(data.apiKey()).responseHeaderVersion((short) version));
        return framed(RequestUtils.serialize(header.data(), header.headerVersion(), data, (short) version));
    }

    static MemoryRecords records(long offset) {
        var value = new SimpleRecord("private-value".getBytes(StandardCharsets.UTF_8));
        return MemoryRecords.withRecords(offset, Compression.NONE, 4, value);
    }

    byte[] produce() {
        var topic = new ProduceRequestData.TopicProduceData().setName("orders");
        topic.partitionData().add(new ProduceRequestData.PartitionProduceData().setRecords(records(0)));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1);
        data.topicData().add(topic);
        return request(data, 9);
    }

    /** Returns a request of the fetch session that has the given offsets, by partition. */
    static FetchRequestData fetch(int sessionEpoch, Map<Integer, Integer> offsets) {
        var topic = new FetchRequestData.FetchTopic().setTopicId(ORDERS);
        offsets.keySet().stream()
                .sorted()
                .forEach(partition -> topic.partitions()
                        .add(new FetchRequestData.FetchPartition()
                                .setPartition(partition)
                                .setFetchOffset(offsets.get(partition))));
        return new FetchRequestData()
                .setSessionId(sessionEpoch == 0 ? 0 : SESSION)
                .setSessionEpoch(sessionEpoch)
                .setTopics(offsets.isEmpty() ? List.of() : List.of(topic));
    }

    static FetchResponseData nothing() {
        return new FetchResponseData().setSessionId(SESSION);
    }

    static FetchResponseData fetched(long offset) {
        var part =
                new FetchResponseData.PartitionData().setHighWatermark(offset).setRecords(records(offset));
        return nothing()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setTopicId(ORDERS)
                        .setPartitions(List.of(part))));
    }

    void exchange(Wire wire, FetchRequestData request, FetchResponseData response) throws IOException {
        wire.request(request(request, 17));
        wire.respond(response(response, 17));
    }
}
