package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.container.FakeDaemon.Reply;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages for daemon errors, with a fake server that responds as the Docker API documents. */
class RefusingDaemonTest {
    private static final String FULL = "{\"message\":\"mkdir /var/lib/docker/overlay2/4f3k: no space left on device\"}";
    private static final String FORBIDDEN = "{\"message\":\"authorization denied by plugin: not your containers\"}";

    @TempDir
    private Path dockerRoot;

    /** Returns the error for a request that the daemon rejects. The daemon also reports its root directory. */
    private String message(Reply refusal, long scarceBytes) throws IOException {
        Reply info = new Reply(200, "{\"DockerRootDir\":\"" + dockerRoot + "\"}");
        try (FakeDaemon fake = new FakeDaemon(request -> request.endsWith("/info") ? info : refusal)) {
            DockerDaemon daemon = fake.daemon(scarceBytes);
            var refused = assertThrows(
                    ClusterException.class,
                    () -> daemon.call(
                            "create the container of broker-1",
                            docker -> docker.createContainerCmd("sunder/kafka:4.4.0")));
            return String.valueOf(refused.getMessage());
        }
    }

    @Test
    void aFullDiskIsReportedWithTheDaemonsMessageAndAHint() throws IOException {
        String message = message(new Reply(500, FULL), Long.MAX_VALUE);
        assertTrue(message.startsWith("Docker cannot create the container of broker-1: "), message);
        assertTrue(message.contains("no space left on device"), message);
        assertTrue(message.contains("; its directory " + dockerRoot + " has only "), message);
        assertTrue(message.endsWith(" MiB left: free some space; 'docker system df' shows what uses it"), message);
    }

    @Test
    void aRefusalForAnotherReasonBlamesNoDisk() throws IOException {
        String message = message(new Reply(403, FORBIDDEN), 0);
        assertTrue(message.contains("authorization denied by plugin: not your containers"), message);
        assertFalse(message.contains("MiB left"), message);
    }
}
