package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DockerDaemonTest {
    private static FakeDaemon engine(String info) throws IOException {
        String bridge = "{\"IPAM\":{\"Config\":[{\"Gateway\":\"172.17.0.1\"}]}}";
        return new FakeDaemon(request -> new FakeDaemon.Reply(200, request.endsWith("/info") ? info : bridge));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost  | {}                                    | 127.0.0.1
            172.17.0.1 | {}                                    | 172.17.0.1
            172.17.0.1 | {"OperatingSystem":"Docker Desktop"}  | 0.0.0.0
            172.17.0.1 | {"SecurityOptions":["name=rootless"]} | 0.0.0.0
            docker     | {}                                    | 0.0.0.0
            """)
    void publishesPortsNoMoreWidelyThanNecessaryAndOnAllAddressesOnlyWithConsent(String host, String info, String bound)
            throws IOException {
        try (FakeDaemon fake = engine(info)) {
            DockerDaemon daemon = fake.daemon(host, 0);
            assertEquals(bound, daemon.bindAddress());

            daemon.requireConsentToPublish(Map.of(DockerDaemon.HOST_OVERRIDE, host));
            if (bound.equals("0.0.0.0")) {
                var refused = assertThrows(ClusterException.class, () -> daemon.requireConsentToPublish(Map.of()));
                assertTrue(refused.getMessage().endsWith("set TESTCONTAINERS_HOST_OVERRIDE=" + host));
            } else {
                daemon.requireConsentToPublish(Map.of());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.41", "1.52", "2.0"})
    void takesDocker2010AndLater(String api) {
        DockerDaemon.requireApi(api, "x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.40", "1.9", "0.99", "", "new"})
    void refusesOlderOnesAndSaysWhichIsNeeded(String api) {
        var refused = assertThrows(ClusterException.class, () -> DockerDaemon.requireApi(api, "19.03"));
        assertTrue(String.valueOf(refused.getMessage()).contains("20.10 (API 1.41)"), refused.getMessage());
    }

    @Test
    void aSocketThatIsMissingIsNamedWithWhatToDo() {
        Path missing = Path.of("/nowhere/docker.sock");
        var refused = assertThrows(ClusterException.class, () -> DockerDaemon.requireSocket(missing, path -> true));
        String message = String.valueOf(refused.getMessage());
        assertTrue(message.contains("no Docker daemon: DOCKER_HOST names /nowhere/docker.sock"), message);
        assertTrue(message.contains("start the daemon"), message);
    }

    @Test
    void aSocketThatThisUserMayNotOpenIsNamedWithWhatToDo(@TempDir Path folder) throws IOException {
        Path socket = Files.createFile(folder.resolve("docker.sock"));
        DockerDaemon.requireSocket(socket, path -> true);
        var refused = assertThrows(ClusterException.class, () -> DockerDaemon.requireSocket(socket, path -> false));
        assertEquals(
                "no permission to use Docker: " + socket + " cannot be opened by " + System.getProperty("user.name")
                        + "; add this user to the group docker and log in again",
                refused.getMessage());
    }
}
