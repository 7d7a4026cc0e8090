package io.sunder.harness.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.ExposedPort;
import io.sunder.harness.runtime.container.FakeDaemon.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedHostTest {
    @ParameterizedTest
    @CsvSource({
        "unix:///var/run/docker.sock, false, '', 127.0.0.1, 127.0.0.1",
        "tcp://localhost:2376, true, '', 127.0.0.1, 127.0.0.1",
        "tcp://docker:2375, false, '', docker, 0.0.0.0",
        "tcp://docker:2376, true, docker, docker, 0.0.0.0",
        "tcp://docker:2375, false, localhost, 127.0.0.1, 127.0.0.1",
        "unix:///var/run/docker.sock, false, 172.17.0.1, 172.17.0.1, 0.0.0.0",
    })
    void portsAreOpenOnlyIfTheDaemonIsOnAnotherHost(
            URI daemon, boolean tls, String override, String name, String bound) {
        PublishedHost host = PublishedHost.of(daemon, tls, Map.of(PublishedHost.OVERRIDE, override));

        assertThat(host.name()).isEqualTo(name);
        assertThat(host.bindings(List.of(80))
                        .getBindings()
                        .get(ExposedPort.tcp(80))[0]
                        .getHostIp())
                .isEqualTo(bound);
    }

    @Test
    void aProtectedRemoteHostNeedsConsent() {
        assertThatThrownBy(() -> PublishedHost.of(URI.create("tcp://build-7:2376"), true, Map.of()))
                .hasMessageContaining("set TESTCONTAINERS_HOST_OVERRIDE=build-7");
    }

    @Test
    void waitsUntilAllPortsAreMapped() throws IOException {
        Iterator<String> ports = List.of(
                        "null",
                        "{\"80/tcp\":null,\"81/tcp\":[]}",
                        "{\"80/tcp\":[{\"HostPort\":\"4080\"}],\"81/tcp\":[{\"HostPort\":\"0\"}]}",
                        "{\"80/tcp\":[{\"HostPort\":\"4080\"}],\"81/tcp\":[{\"HostPort\":\"4081\"}]}")
                .iterator();
        try (FakeDaemon fake = new FakeDaemon(request -> new Reply(
                200, "{\"State\":{\"Running\":true},\"NetworkSettings\":{\"Ports\":" + ports.next() + "}}"))) {
            assertThat(PublishedHost.LOOPBACK.awaitMapped(fake.daemon(0), "links", List.of(80, 81)))
                    .isEqualTo(Map.of(
                            80,
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 4080),
                            81,
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 4081)));
        }
    }

    @Test
    void doesNotWaitForAContainerThatHasExited() throws IOException {
        try (FakeDaemon fake = new FakeDaemon(request ->
                new Reply(200, request.contains("/logs") ? "exec format error" : "{\"State\":{\"Running\":false}}"))) {
            assertThatThrownBy(() -> PublishedHost.LOOPBACK.awaitMapped(fake.daemon(0), "links", List.of(80)))
                    .hasMessage("container links exited right after its start: exec format error");
        }
    }
}
