package io.sunder.extension.application.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.LoopbackPorts;
import io.sunder.harness.proxy.TcpRelay;
import io.sunder.harness.proxy.TunnelMain;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs both ends of a tunnel in this process. */
class TunnelTest {
    private final List<AutoCloseable> open = new ArrayList<>();
    private ServerSocket inside;
    private Tunnel tunnel;

    @BeforeEach
    void start() throws IOException {
        ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        inside = listen(0);
        open.add(TunnelMain.serve(entrance, "secret", List.of(inside)));
        tunnel = new Tunnel(LoopbackPorts.address(entrance.getLocalPort()), "secret");
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private ServerSocket listen(int port) throws IOException {
        ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(30_000);
        open.add(listener);
        return listener;
    }

    private static Socket connect(int port) throws IOException {
        return TcpRelay.connect(LoopbackPorts.address(port));
    }

    @Test
    void eachConnectionFromInsideContinuesOutside() throws IOException {
        ServerSocket link = listen(0);
        open.add(tunnel.forward(0, client -> connect(link.getLocalPort())));

        for (int number = 1; number <= 3; number++) {
            try (Socket program = connect(inside.getLocalPort());
                    Socket accepted = link.accept()) {
                accepted.getOutputStream().write(number);
                assertThat(program.getInputStream().read()).isEqualTo(number);
                program.getOutputStream().write(7);
                program.shutdownOutput();
                assertThat(accepted.getInputStream().readAllBytes()).containsExactly(7);
            }
        }
    }

    @Test
    void aPublishedPortIsOpenOnlyFromTheProgramsListeningToItsEnd() throws IOException, InterruptedException {
        int port = LoopbackPorts.next();
        int outside = LoopbackPorts.next();
        TcpRelay published = tunnel.publish(port, LoopbackPorts.address(outside));
        open.add(published);
        Thread.sleep(200);
        assertThatThrownBy(() -> connect(outside)).isInstanceOf(ConnectException.class);

        listen(port);
        assertThat(Deadline.after(Duration.ofSeconds(30)).await(() -> tunnel.reaches(outside), Duration.ofMillis(10)))
                .isTrue();

        published.close();
        assertThat(Deadline.after(Duration.ofSeconds(30)).await(() -> !tunnel.reaches(outside), Duration.ofMillis(10)))
                .isTrue();
    }

    @Test
    void aRequestNeedsTheToken() {
        assertThat(tunnel.reaches(inside.getLocalPort())).isTrue();
        assertThat(new Tunnel(tunnel.entrance(), "guess").reaches(inside.getLocalPort()))
                .isFalse();
    }
}
