package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;

/** A test that uses both its own Testcontainers container and a Sunder cluster in containers. */
@Tag("docker")
@Testcontainers
@SunderTest(target = "target-broker", runtime = NodeRuntime.DOCKER, rate = 100)
class BesideTestcontainersIT {
    @Container
    private final GenericContainer<?> own = new GenericContainer<>(DockerImageName.parse("sunder/target-broker:local"))
            .withCreateContainerCmdModifier(command -> command.withStdinOpen(true)
                    .withEntrypoint("/bin/sh", "-c", "echo here; exec cat")
                    .withCmd())
            .waitingFor(Wait.forLogMessage("here\\n", 1));

    @Test
    void bothRun(Nemesis nemesis, Run run) {
        assertTrue(own.isRunning());
        run.awaitAcknowledged(200, Duration.ofSeconds(60));
        nemesis.kill(run.partition().leader());
        run.awaitAcknowledged(200, Duration.ofSeconds(60));
        nemesis.heal();

        assertThat(run.history()).isValid().hasNoLostWrites();
        assertTrue(own.isRunning());
    }
}
