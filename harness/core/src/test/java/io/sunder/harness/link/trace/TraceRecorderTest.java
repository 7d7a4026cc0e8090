package io.sunder.harness.link.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.link.AppliedEffect;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.Limit;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.ProtocolEvent;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records the frames between raw sockets on both sides of real links. */
class TraceRecorderTest extends TracedLinks {
    @Test
    void resolvesAFetchSessionThatIsOlderThanTheTrace() throws IOException {
        start(LinkMesh.embedded());
        Wire wire = connect(FOLLOWER);
        exchange(wire, fetch(0, Map.of(0, 10, 1, 20, 2, 30)), nothing());
        begin(NO_LIMIT);
        var forgotten = new FetchRequestData.ForgottenTopic().setTopicId(ORDERS).setPartitions(List.of(2));
        events.set(9);

        exchange(wire, fetch(1, Map.of(1, 21)).setForgottenTopicsData(List.of(forgotten)), fetched(10));

        assertThat(finish())
                .containsExactly(
                        "2>1 Fetch request: orders-0 offset 10; orders-1 offset 21",
                        "1>2 Fetch response: orders-0 offset 10 of epoch 4, high watermark 10");
        assertThat(((TraceMessage) entries.get(1)).request())
                .isEqualTo(entries.get(0).sequence());
        assertThat(entries).allMatch(entry -> entry.eventsBefore() == 9);
    }

    @Test
    void foldsRepeatedEmptyFetchesButKeepsTheOneThatReturnsRecords() throws IOException {
        Wire wire = record(FOLLOWER);
        exchange(wire, fetch(0, Map.of(0, 10)), nothing());
        for (int epoch = 1; epoch <= 20; epoch++) {
            exchange(wire, fetch(epoch, Map.of()), nothing());
        }
        exchange(wire, fetch(21, Map.of()), fetched(10));

        List<String> lines = finish();
        assertThat(summary.folded()).isPositive().isEqualTo(44 - summary.messages());
        assertThat(entries.stream()
                        .mapToInt(entry -> ((TraceMessage) entry).folded())
                        .sum())
                .isEqualTo(summary.folded() / 2);
        assertThat(lines.get(lines.size() - 2)).startsWith("2>1 Fetch request: orders-0 offset 10");
        assertThat(lines).last().asString().contains("offset 10 of epoch 4");
    }

    @Test
    void recordsTheOffsetsThatAShareFetchAcquires() throws IOException {
        Wire wire = record(CLIENT);
        var wanted = new ShareFetchRequestData.FetchTopic().setTopicId(ORDERS);
        wanted.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(1));
        var request = new ShareFetchRequestData().setGroupId("g").setMemberId("m");
        request.topics().add(wanted);
        var range = new ShareFetchResponseData.AcquiredRecords()
                .setFirstOffset(10)
                .setLastOffset(12)
                .setDeliveryCount((short) 3);
        var topic = new ShareFetchResponseData.ShareFetchableTopicResponse().setTopicId(ORDERS);
        topic.partitions()
                .add(new ShareFetchResponseData.PartitionData()
                        .setPartitionIndex(1)
                        .setRecords(records(10))
                        .setAcquiredRecords(List.of(range)));
        var response = new ShareFetchResponseData();
        response.responses().add(topic);

        wire.request(request(request, 1));
        wire.respond(response(response, 1));

        assertThat(finish())
                .containsExactly(
                        "client>1 ShareFetch request: group g; orders-1",
                        "1>client ShareFetch response: orders-1 offsets 10-12 in attempt 3");
    }

    @Test
    void recordsWhenAHeldFrameIsDelivered() throws IOException {
        Wire wire = record(CLIENT);
        AppliedEffect stall = mesh.apply(CLIENT, new Stall(), Direction.REQUEST);
        byte[] frame = produce();
        wire.client().getOutputStream().write(frame);
        await().until(() -> stall.witness().isPresent());
        stall.heal();
        assertThat(wire.server().getInputStream().readNBytes(frame.length)).isEqualTo(frame);
        wire.request(produce());

        assertThat(finish()).containsExactly(PRODUCE + " HELD", "message 0 is delivered", PRODUCE);
    }

    @Test
    @Tag("ci")
    void aFrameThatTheEngineHoldsInFrontOfToxiproxyIsHeld() throws IOException {
        start(LinkMesh.throughToxiproxy(realToxiproxy(), 1));
        begin(NO_LIMIT);
        Wire wire = connect(CLIENT);
        mesh.apply(CLIENT, new Throttle(1).on(CLIENT, 1), Direction.REQUEST);
        wire.request(produce());

        assertThat(finish()).containsExactly(PRODUCE + " HELD", "message 0 is delivered");
    }

    @Test
    void marksTheFramesThatABlackholeDiscards() throws IOException {
        Wire wire = record(CLIENT);
        wire.request(produce());
        AppliedEffect blackhole = mesh.apply(CLIENT, new Blackhole(), Direction.REQUEST);
        wire.client().getOutputStream().write(produce());
        await().until(() -> blackhole.witness().isPresent());
        blackhole.heal();

        assertThat(finish()).containsExactly(PRODUCE, PRODUCE + " DROPPED");
    }

    @Test
    void marksOnlyTheSecondOfTwoFramesInOneSegmentAsDropped() throws IOException {
        Wire wire = record(CLIENT);
        var second = new FrameEffect(FrameEffect.Action.DROP, new FrameFilter("Produce", 2, 1, "", ""), Duration.ZERO);
        AppliedEffect drop = mesh.apply(CLIENT, second, Direction.REQUEST);
        byte[] first = produce();
        wire.client()
                .getOutputStream()
                .write(ByteBuffer.allocate(2 * first.length)
                        .put(first)
                        .put(produce())
                        .array());
        await().until(() -> drop.witness().isPresent());
        drop.heal();

        assertThat(finish()).containsExactly(PRODUCE, PRODUCE + " DROPPED");
    }

    @Test
    void doesNotAttributeAnInjectedErrorToTheBroker() throws IOException {
        Wire wire = record(CLIENT);
        var filter = new FrameFilter("Produce", 1, 1, "", "");
        var _ = mesh.apply(CLIENT, FrameEffect.errorResponse(filter, "NOT_ENOUGH_REPLICAS"), Direction.REQUEST);
        wire.client().getOutputStream().write(produce());
        skipFrame(wire.server());
        wire.server().getOutputStream().write(response(new ApiVersionsResponseData(), 0));
        skipFrame(wire.client());
        wire.request(produce());

        assertThat(finish())
                .containsExactly(
                        PRODUCE + " INTERCEPTED",
                        "1>client Produce response: orders-0 NOT_ENOUGH_REPLICAS INJECTED",
                        PRODUCE);
    }

    @Test
    void marksThePartitionWhoseResultTheLinkHasMadeUp() throws IOException {
        Wire wire = record(FOLLOWER);
        exchange(wire, fetch(0, Map.of(0, 10, 1, 20)), nothing());
        var filter = new FrameFilter("Fetch", 1, 1, "", "");
        var _ = mesh.apply(FOLLOWER, FrameEffect.errorResponse(filter, "FENCED_LEADER_EPOCH"), Direction.REQUEST);
        wire.client().getOutputStream().write(request(fetch(1, Map.of(1, 21)), 17));
        skipFrame(wire.server());
        wire.server().getOutputStream().write(response(nothing(), 17));
        skipFrame(wire.client());

        assertThat(finish()).last().isEqualTo("1>2 Fetch response: orders-1 FENCED_LEADER_EPOCH");
        TraceMessage response = (TraceMessage) entries.getLast();
        assertThat(response.injected()).containsExactly("orders-1");
        assertThat(response.withoutInjected().body().partitions()).isEmpty();
    }

    @Test
    void omitsTheDiscardedResponseToThePlaceholderOfAnInterceptedRequest() throws IOException {
        Wire wire = record(CLIENT);
        var dropFirst =
                new FrameEffect(FrameEffect.Action.DROP, new FrameFilter("Produce", 1, 1, "", ""), Duration.ZERO);
        AppliedEffect drop = mesh.apply(CLIENT, dropFirst, Direction.RESPONSE);
        wire.request(produce());
        byte[] first = response(new ProduceResponseData(), 9);
        var filter = new FrameFilter("Produce", 1, 1, "", "");
        var _ = mesh.apply(CLIENT, FrameEffect.errorResponse(filter, "NOT_ENOUGH_REPLICAS"), Direction.REQUEST);
        wire.client().getOutputStream().write(produce());
        skipFrame(wire.server());
        byte[] second = response(new ApiVersionsResponseData(), 0);
        wire.server()
                .getOutputStream()
                .write(ByteBuffer.allocate(first.length + second.length)
                        .put(first)
                        .put(second)
                        .array());
        await().until(() -> drop.witness().isPresent());
        drop.heal();

        assertThat(finish()).containsExactly(PRODUCE, PRODUCE + " INTERCEPTED", "1>client Produce response DROPPED");
    }

    private static void skipFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
    }

    @Test
    void countsAMalformedFrameAndForwardsItUnchanged() throws IOException {
        Wire wire = record(CLIENT);
        byte[] whole = produce();
        wire.request(framed(ByteBuffer.wrap(whole, Integer.BYTES, whole.length - 40)));
        for (byte each : produce()) {
            wire.client().getOutputStream().write(each);
        }
        skipFrame(wire.server());

        assertThat(finish()).hasSize(2).endsWith(PRODUCE).first().asString().contains("cannot be parsed");
        assertThat(summary.describe()).isEqualTo("1 messages, 1 not parsed");
    }

    @Test
    void recordsNeitherValuesNorCredentials() throws IOException {
        Wire wire = record(CLIENT);
        byte[] password = "private-password".getBytes(StandardCharsets.UTF_8);
        wire.request(request(new SaslAuthenticateRequestData().setAuthBytes(password), 2));
        wire.request(produce());

        assertThat(finish()).containsExactly(PRODUCE);
        assertThat(Files.readString(directory.resolve("trace.jsonl"))).doesNotContain("private");
    }

    @Test
    void saysThatTlsPreventsATrace() throws IOException {
        record(CLIENT).request(new byte[] {0x16, 3, 1, 0, 4, 1, 0, 0, 0});

        finish();
        assertThat(summary.describe()).isEqualTo("no trace: the traffic is encrypted with TLS");
        assertThat(losses).isEmpty();
    }

    @Test
    void namesAnUnknownVersionAtOnceEvenIfTheRequestPrecedesTheTrace() throws IOException {
        start(LinkMesh.embedded());
        Wire follower = connect(FOLLOWER);
        byte[] next = request(fetch(0, Map.of(0, 0)), 17);
        short version = (short) (ApiKeys.FETCH.latestVersion() + 1);
        ByteBuffer.wrap(next).putShort(Integer.BYTES + Short.BYTES, version);
        follower.request(next);
        begin(NO_LIMIT);
        follower.respond(response(nothing(), 17));

        await().until(() -> !losses.isEmpty());
        assertThat(losses).singleElement().asString().contains("a response of Fetch version " + version);
        connect(CLIENT).request(next);
        finish();
        assertThat(entries)
                .extracting(entry -> ((TraceGap) entry).kind())
                .containsExactly(TraceGap.Kind.FRAME, TraceGap.Kind.CONSUMER_FRAME);
    }

    @Test
    void theStartOfAPostgresConnectionLosesNoEvidence() throws IOException {
        withInstance = true;
        Wire wire = record(INSTANCE);
        String startup = "\0\3\0\0user\0postgres\0application_name\0" + "a".repeat(200);
        wire.request(framed(StandardCharsets.US_ASCII.encode(startup)));
        wire.request("password".getBytes(StandardCharsets.US_ASCII));

        finish();
        assertThat(losses).isEmpty();
    }

    @Test
    void aConnectionThatBecomesUnreadableLosesEvidence() throws IOException {
        Wire wire = record(CLIENT);
        exchange(wire, fetch(0, Map.of(0, 0)), nothing());
        wire.request(new byte[] {-1, -1, -1, -1});

        finish();
        assertThat(losses).singleElement().asString().contains("not made of Kafka frames");
    }

    @Test
    void endsAtItsSizeLimitAndCountsTheRest() throws IOException {
        start(LinkMesh.embedded());
        begin(1);
        Wire wire = connect(CLIENT);
        for (int i = 0; i < 400; i++) {
            wire.request(produce());
        }

        finish();
        assertThat(summary.status()).isEqualTo(TraceSummary.Status.TRUNCATED);
        assertThat(summary.reason()).contains("trace-limit-mb");
        assertThat(losses).containsExactly(summary.earlyEnd().orElseThrow());
        assertThat(summary.omitted()).isPositive().isEqualTo(400 - entries.size());
        assertThat(entries.getLast().sequence()).isEqualTo(entries.size() - 1);
    }

    @Test
    void noBacklogEndsTheTrace() throws IOException {
        start(LinkMesh.embedded());
        begin(NO_LIMIT);
        var value = new SimpleRecord(new byte[50 << 20]);
        FetchResponseData backlog = fetched(10);
        backlog.responses()
                .get(0)
                .partitions()
                .get(0)
                .setRecords(MemoryRecords.withRecords(10, Compression.NONE, 4, value));
        List<Wire> wires = List.of(connect(CLIENT), connect(CLIENT), connect(CLIENT), connect(CLIENT));
        List<CompletableFuture<Void>> received = new ArrayList<>();
        byte[] request = request(fetch(0, Map.of(0, 10)), 17);
        byte[] response = response(backlog, 17);
        ExecutorService readers = Executors.newCachedThreadPool();
        closing(readers::shutdownNow);

        // All four responses are under way at once.
        for (Wire wire : wires) {
            wire.request(request);
            received.add(CompletableFuture.runAsync(
                    () -> assertThatNoException().isThrownBy(() -> skipFrame(wire.client())), readers));
            wire.server().getOutputStream().write(response, 0, response.length - 1);
        }
        for (Wire wire : wires) {
            wire.server().getOutputStream().write(response[response.length - 1]);
        }
        received.forEach(CompletableFuture::join);

        assertThat(finish())
                .filteredOn("1>client Fetch response: orders-0 offset 10 of epoch 4, high watermark 10"::equals)
                .hasSize(4);
        assertThat(losses).isEmpty();
    }

    @Test
    void trafficPassesIfTheTraceCannotBeCreated() throws IOException {
        Files.createDirectory(directory.resolve("trace.jsonl"));

        record(CLIENT).request(produce());

        recording.close();
        assertThat(losses).singleElement().asString().contains("cannot be created");
    }

    @Test
    void readsALargeFrameThroughTheApiOfAnEngine() throws IOException {
        startWithRemoteEngines();
        begin(NO_LIMIT);
        Wire wire = connect(CLIENT);
        byte[] padded = Arrays.copyOf(produce(), 10 << 20);
        ByteBuffer.wrap(padded).putInt(padded.length - Integer.BYTES);
        var received =
                CompletableFuture.runAsync(() -> assertThatNoException().isThrownBy(() -> skipFrame(wire.server())));
        wire.client().getOutputStream().write(padded);
        received.join();

        assertThat(finish()).containsExactly(PRODUCE);
    }

    @Test
    void mergesEnginesThatAreReadThroughTheirApisInCausalOrder() throws IOException {
        startWithRemoteEngines();
        begin(NO_LIMIT);
        Wire follower = connect(FOLLOWER);
        Wire client = connect(CLIENT);
        List<String> expected = new ArrayList<>();
        for (int offset = 0; offset < 50; offset++) {
            events.incrementAndGet();
            client.request(produce());
            follower.request(request(fetch(0, Map.of(0, offset)), 17));
            expected.addAll(List.of(PRODUCE, "2>1 Fetch request: orders-0 offset " + offset));
        }

        assertThat(finish()).isEqualTo(expected);
        assertThat(entries).allMatch(entry -> entry.eventsBefore() <= entry.sequence() / 2 + 1);
    }

    @Test
    void theRequestOfAnInstanceWaitsForItsFaultAndIsThenDropped() throws IOException, InterruptedException {
        withInstance = true;
        Wire wire = record(INSTANCE);
        CountDownLatch arrived = new CountDownLatch(1);
        CompletableFuture<FrameHandling> injection = new CompletableFuture<>();
        recorder.subscribe(new EventFeed.Subscriber() {
            @Override
            public void recorded(List<ProtocolEvent> entry) {}

            @Override
            public boolean awaits(String api, boolean request) {
                return true;
            }

            @Override
            public Optional<CompletableFuture<FrameHandling>> arrived(List<ProtocolEvent> message) {
                arrived.countDown();
                return Optional.of(injection);
            }
        });

        wire.client().getOutputStream().write(produce());
        assertThat(arrived.await(30, TimeUnit.SECONDS)).isTrue();
        // Other links would deliver the request after 500 ms.
        Thread.sleep(700);
        injection.complete(FrameHandling.DROPPED);

        assertThat(wire.server().getInputStream().read()).isEqualTo(-1);
        assertThat(finish()).containsExactly(PRODUCE.replace("client", "instance-1") + " DROPPED");
    }

    @Tag("ci")
    @Test
    void aMessageIsDeliveredOnlyOnceItHasLeftToxiproxy() throws IOException {
        start(LinkMesh.throughToxiproxy(realToxiproxy(), 1));
        begin(NO_LIMIT);
        Wire wire = connect(CLIENT);
        wire.request(produce());

        AppliedEffect stall = mesh.apply(CLIENT, new Stall(), Direction.REQUEST);
        byte[] held = produce();
        wire.client().getOutputStream().write(held);
        await().until(() -> stall.witness().isPresent());
        stall.heal();
        assertThat(wire.server().getInputStream().readNBytes(held.length)).isEqualTo(held);

        AppliedEffect limit = mesh.apply(CLIENT, new Limit(held.length - 1), Direction.REQUEST);
        wire.client().getOutputStream().write(produce());
        assertThat(wire.server().getInputStream().readAllBytes()).hasSize(held.length - 1);
        assertThat(wire.client().getInputStream().read()).isEqualTo(-1);

        limit.heal(); // waits for the connection's event loop, which reports the loss

        assertThat(finish()).startsWith(PRODUCE, PRODUCE + " HELD");
        assertThat(entries.stream()
                        .filter(MessageDelivery.class::isInstance)
                        .map(entry -> ((MessageDelivery) entry).delivered()))
                .containsExactly(true, false);
    }

    private static Path realToxiproxy() {
        String program = System.getenv().getOrDefault("SUNDER_TOXIPROXY", "");
        Assumptions.assumeFalse(
                program.isBlank(), "the environment variable SUNDER_TOXIPROXY names no toxiproxy-server");
        return Path.of(program);
    }
}
