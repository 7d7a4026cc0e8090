package io.sunder.workloads.client;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** A loopback server for Kafka's protocol, whose responses the test supplies. */
final class FakeBroker implements Closeable {
    /** One request. The test may respond later or never. */
    record Call(Socket socket, RequestHeader header, AbstractRequest request) {
        void respond(AbstractResponse response) throws IOException {
            ByteBuffer bytes = RequestUtils.serialize(
                    header.toResponseHeader().data(),
                    header.toResponseHeader().headerVersion(),
                    response.data(),
                    header.apiVersion());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.remaining());
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }
    }

    interface Handler {
        void take(Call call) throws IOException;
    }

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    FakeBroker(Handler handler) throws IOException {
        inBackground(() -> {
            while (!server.isClosed()) {
                Socket socket = server.accept();
                inBackground(() -> serve(socket, handler));
            }
        });
    }

    InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    private static void serve(Socket socket, Handler handler) throws IOException {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (!socket.isClosed()) {
                ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                RequestHeader header = RequestHeader.parse(frame);
                handler.take(new Call(
                        socket,
                        header,
                        AbstractRequest.parseRequest(
                                        header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame))
                                .request));
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // The client or the test closed the connection.
                    }
                },
                "fake-broker");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
