package io.sunder.broker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.sunder.broker.replica.BrokerState.Endpoint;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class NetworkServerTest {
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    private final NetworkServer server = new NetworkServer(loops, 1000, 60_000);
    private final DeferredHandler handler = new DeferredHandler();
    private int port;

    /** A handler that responds only when the test triggers it. */
    private static final class DeferredHandler implements RequestHandler {
        final LinkedBlockingQueue<CompletableFuture<Optional<AbstractResponse>>> pending = new LinkedBlockingQueue<>();

        @Override
        public CompletionStage<Optional<AbstractResponse>> handle(Call call) {
            CompletableFuture<Optional<AbstractResponse>> future = new CompletableFuture<>();
            pending.add(future);
            return future;
        }

        void respondToNext(int throttleMs) throws InterruptedException {
            pending.take()
                    .complete(Optional.of(
                            new ListGroupsResponse(new ListGroupsResponseData().setThrottleTimeMs(throttleMs))));
        }
    }

    @BeforeEach
    void listen() {
        port = server.bind(new Endpoint("X", "127.0.0.1", 0));
        server.accept(new ApiTable(Map.of(ApiKeys.LIST_GROUPS, handler)));
    }

    @AfterEach
    void end() {
        server.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private static AbstractRequest listGroupsRequest() {
        return new ListGroupsRequest.Builder(new ListGroupsRequestData()).build((short) 3);
    }

    private NodeConnection connection() {
        return new NodeConnection(loops, "127.0.0.1", port, "test");
    }

    private static int throttleOf(CompletionStage<AbstractResponse> future) throws Exception {
        return future.toCompletableFuture().get(10, TimeUnit.SECONDS).throttleTimeMs();
    }

    @Test
    void startsARequestOnlyAfterThePreviousResponse() throws Exception {
        try (NodeConnection connection = connection()) {
            var first = connection.send(listGroupsRequest(), 10_000);
            var second = connection.send(listGroupsRequest(), 10_000);
            CompletableFuture<Optional<AbstractResponse>> started = handler.pending.take();
            assertNull(handler.pending.poll(300, TimeUnit.MILLISECONDS), "the second request must wait for the first");
            started.complete(Optional.of(new ListGroupsResponse(new ListGroupsResponseData().setThrottleTimeMs(1))));
            assertEquals(1, throttleOf(first));
            handler.respondToNext(2);
            assertEquals(2, throttleOf(second));
        }
    }

    @Test
    void returnsTheRequestsErrorResponseOnFailure() throws Exception {
        try (NodeConnection connection = connection()) {
            var future = connection.send(listGroupsRequest(), 10_000);
            handler.pending.take().completeExceptionally(new UnknownTopicOrPartitionException("none"));
            var response = (ListGroupsResponse) future.toCompletableFuture().get(10, TimeUnit.SECONDS);
            assertEquals(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION.code(), response.data().errorCode());
        }
    }

    @Test
    void advertisesOnlySupportedApis() throws Exception {
        try (NodeConnection connection = connection()) {
            var request = new ApiVersionsRequest.Builder().build(ApiKeys.API_VERSIONS.latestVersion());
            var response = (ApiVersionsResponse)
                    connection.send(request, 10_000).toCompletableFuture().get(10, TimeUnit.SECONDS);
            List<Short> keys = response.data().apiKeys().stream()
                    .map(v -> v.apiKey())
                    .sorted()
                    .toList();
            assertEquals(List.of(ApiKeys.LIST_GROUPS.id, ApiKeys.API_VERSIONS.id), keys);
        }
    }

    @Test
    void respondsToAnUnknownApiVersionsVersionInVersionZero() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            RequestHeader header = new RequestHeader(ApiKeys.API_VERSIONS, (short) 3, "test", 7);
            ByteBuffer bytes = new ApiVersionsRequest.Builder().build((short) 3).serializeWithHeader(header);
            bytes.putShort(2, (short) 99);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.remaining());
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer future = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            assertEquals(7, future.getInt());
            assertEquals(Errors.UNSUPPORTED_VERSION.code(), future.getShort());
            assertEquals(1, future.getInt());
            assertEquals(ApiKeys.API_VERSIONS.id, future.getShort());
        }
    }

    @Test
    void closesTheConnectionOnAnUnsupportedApi() throws Exception {
        for (short api : new short[] {ApiKeys.HEARTBEAT.id, 9999}) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                out.writeInt(10);
                out.writeShort(api);
                out.writeShort(0);
                out.writeInt(1);
                out.writeShort(-1);
                DataInputStream in = new DataInputStream(socket.getInputStream());
                assertThrows(EOFException.class, in::readInt);
            }
        }
    }

    @Test
    void aTimeoutFailsAllInFlightRequestsAndReconnects() throws Exception {
        try (NodeConnection connection = connection()) {
            var inFlight = connection.send(listGroupsRequest(), 60_000);
            handler.pending.take(); // the server has the first request and never responds to it
            var late = connection.send(listGroupsRequest(), 50);
            ExecutionException first = assertThrows(
                    ExecutionException.class, () -> late.toCompletableFuture().get(10, TimeUnit.SECONDS));
            assertInstanceOf(TimeoutException.class, first.getCause());
            assertThrows(
                    ExecutionException.class,
                    () -> inFlight.toCompletableFuture().get(10, TimeUnit.SECONDS));
            var next = connection.send(listGroupsRequest(), 10_000);
            handler.respondToNext(2);
            assertEquals(2, throttleOf(next));
        }
    }
}
