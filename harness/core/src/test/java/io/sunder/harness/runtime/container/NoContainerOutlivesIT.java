package io.sunder.harness.runtime.container;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("docker")
@Isolated
class NoContainerOutlivesIT {
    @TempDir
    Path directory;

    private final DockerDaemon daemon = DockerDaemon.connect();
    private Process harness;

    @AfterEach
    void endHarness() {
        harness.destroyForcibly();
    }

    @Test
    void theContainersOfAKilledHarnessRemoveThemselvesEvenIfNodesArePausedOrDown() throws Exception {
        String dead = startHarness();
        try (RunningContainers other = RunningContainers.prepare(1, directory.resolve("other"))) {
            String live = other.cluster().network().name();
            assertTrue(has(dead) && has(live), "two runs at once");
            harness.destroyForcibly().waitFor();
            await().atMost(Duration.ofMinutes(1)).until(() -> !has(dead));
            Leftovers.remove(daemon, Leftovers.MIN_AGE);
            assertTrue(RunningContainers.networks(daemon).contains(dead), "a new network may be about to be used");
            Leftovers.remove(daemon, Duration.ofSeconds(1));
            assertFalse(RunningContainers.networks(daemon).contains(dead));
            assertTrue(has(live) && RunningContainers.networks(daemon).contains(live), "a live run is left alone");
            other.cluster().start();
            assertTrue(!other.cluster().checkMesh().isEmpty());
        }
    }

    @Test
    void afterSigtermOfTheHarnessNothingIsLeft() throws Exception {
        String run = startHarness();
        harness.destroy();
        harness.waitFor();
        assertFalse(has(run), "the shutdown hook removed the containers");
        assertFalse(RunningContainers.networks(daemon).contains(run), "and the network");
    }

    private boolean has(String run) {
        return RunningContainers.containers(daemon).stream().anyMatch(name -> name.startsWith(run));
    }

    private String startHarness() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        AbandonedContainers.class.getName(),
                        directory.resolve("abandoned").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // As for a user. No image of Ryuk is needed, and no shutdown hook of Testcontainers cleans up.
        builder.environment().remove("TESTCONTAINERS_RYUK_DISABLED");
        harness = builder.start();
        BufferedReader output = harness.inputReader();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("run ")) {
                return line.substring("run ".length());
            }
        }
        throw new IllegalStateException("the harness exited before its cluster was ready");
    }
}
