package io.sunder.harness.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** A proxy behind a link between brokers that records each fetch and its response, and can corrupt a response. */
final class FetchTap implements AutoCloseable {
    /**
     * A fetch of a single partition. Within a fetch session, the partition is present only if it has changed.
     *
     * @param heldMs the time that the leader took to respond
     */
    record Fetch(
            FetchRequest request, Optional<FetchPartition> requested, Optional<PartitionData> returned, long heldMs) {
        int bytes() {
            return returned.map(FetchResponse::recordsSize).orElse(0);
        }
    }

    private record Exchange(FetchRequest request, FetchResponse response, long heldMs) {}

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Exchange> exchanges = new CopyOnWriteArrayList<>();
    private final AtomicBoolean damages = new AtomicBoolean();

    FetchTap(InetSocketAddress leader) throws IOException {
        // Each thread exits with an exception when one of its sockets is closed.
        var _ = threads.submit(() -> {
            while (!server.isClosed()) {
                Socket follower = server.accept();
                var unusedToo = threads.submit(() -> relay(follower, leader));
            }
            return server;
        });
    }

    InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    private Socket relay(Socket follower, InetSocketAddress to) throws IOException {
        try (follower;
                Socket leader = new Socket(to.getAddress(), to.getPort())) {
            while (!server.isClosed()) {
                ByteBuffer request = read(follower);
                long startNanos = System.nanoTime();
                write(leader, request);
                ByteBuffer response = read(leader);
                long heldMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                RequestHeader header = RequestHeader.parse(request);
                if (header.apiKey() == ApiKeys.FETCH) {
                    exchanges.add(new Exchange(
                            FetchRequest.parse(new ByteBufferAccessor(request), header.apiVersion()),
                            (FetchResponse) AbstractResponse.parseResponse(response.duplicate(), header),
                            heldMs));
                    if (response.limit() > 1000 && damages.getAndSet(false)) {
                        response.put(500, (byte) ~response.get(500));
                    }
                }
                write(follower, response);
            }
            return follower;
        }
    }

    static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    static void write(Socket socket, ByteBuffer frame) throws IOException {
        socket.setTcpNoDelay(true);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(4 + frame.remaining())
                        .putInt(frame.remaining())
                        .put(frame.duplicate())
                        .array());
    }

    /** Flips a byte in the next response that contains a record of 1,000 bytes. */
    void damageOne() {
        damages.set(true);
    }

    void clear() {
        exchanges.clear();
    }

    List<Fetch> fetches(Uuid topic) {
        return exchanges.stream()
                .map(each -> new Fetch(
                        each.request(),
                        each.request().data().topics().stream()
                                .filter(named -> named.topicId().equals(topic))
                                .map(named -> named.partitions().get(0))
                                .findFirst(),
                        each.response().data().responses().stream()
                                .filter(named -> named.topicId().equals(topic))
                                .map(named -> named.partitions().get(0))
                                .findFirst(),
                        each.heldMs()))
                .toList();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
