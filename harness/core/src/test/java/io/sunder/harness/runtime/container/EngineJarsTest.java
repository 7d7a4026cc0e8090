package io.sunder.harness.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkIds;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.EngineMain;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

class EngineJarsTest {
    private static final LinkId LINK = LinkIds.parse("client>1");
    private static final short VERSION = 3;

    @Test
    void theEngineRejectsAKafkaRequestWithOnlyTheseJars() throws IOException {
        String classPath =
                EngineJars.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                EngineMain.class.getName(),
                "127.0.0.1",
                "0",
                "1",
                "loopback");
        String token = EngineAddress.newToken();
        builder.environment().put(EngineMain.TOKEN, token);
        Process engine = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (BufferedReader output = engine.inputReader(StandardCharsets.UTF_8);
                ServerSocket broker = new ServerSocket(0, 1, loopback)) {
            broker.setSoTimeout(60_000);
            int port = Integer.parseInt(output.readLine().replaceFirst(".*:(\\d+).*", "$1"));
            EngineAddress api = new EngineAddress(new InetSocketAddress(loopback, port), token);
            try (LinkMesh mesh = LinkMesh.connect(Map.of(LINK.from(), api), Optional.empty())) {
                InetSocketAddress upstream = new InetSocketAddress(loopback, broker.getLocalPort());
                mesh.add(List.of(new LinkEndpoint(LINK, new InetSocketAddress(loopback, 0), upstream)));
                var filter = new FrameEffect.FrameFilter("EndTxn", 1, 0, "", "");
                var effect = mesh.apply(LINK, FrameEffect.errorResponse(filter, "NOT_COORDINATOR"), Direction.REQUEST);

                assertThat(correlationIdOfResponse(mesh.endpoint(LINK).listen(), broker, 17))
                        .isEqualTo(17);
                assertThat(effect.witness()).contains("1 EndTxn request rejected with NOT_COORDINATOR");
            }
        } finally {
            engine.destroyForcibly();
        }
    }

    /** The engine sends the broker a placeholder request, and replaces its response. */
    private static int correlationIdOfResponse(InetSocketAddress link, ServerSocket broker, int correlationId)
            throws IOException {
        ByteBuffer request = new EndTxnRequest.Builder(new EndTxnRequestData().setTransactionalId("t"), false)
                .build(VERSION)
                .serializeWithHeader(new RequestHeader(ApiKeys.END_TXN, VERSION, "test", correlationId));
        try (Socket socket = new Socket(link.getAddress(), link.getPort());
                Socket upstream = broker.accept()) {
            socket.setSoTimeout(60_000);
            upstream.setSoTimeout(60_000);
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + request.remaining());
            socket.getOutputStream()
                    .write(frame.putInt(request.remaining()).put(request).array());
            DataInputStream placeholder = new DataInputStream(upstream.getInputStream());
            placeholder.skipNBytes(placeholder.readInt());
            upstream.getOutputStream()
                    .write(ByteBuffer.allocate(10)
                            .putInt(6)
                            .putInt(correlationId)
                            .array());
            DataInputStream response = new DataInputStream(socket.getInputStream());
            response.skipNBytes(Integer.BYTES);
            return response.readInt();
        }
    }
}
