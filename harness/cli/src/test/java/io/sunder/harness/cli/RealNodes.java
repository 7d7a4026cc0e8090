package io.sunder.harness.cli;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.process.ProcessRuntime;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** The requirement of a test that starts a run in the default runtime. */
final class RealNodes {
    private RealNodes() {}

    /** Fails the integration test if this machine can run neither processes nor containers. */
    static void require() {
        obstacle()
                .ifPresent(obstacle -> Assertions.fail(
                        "cannot start a cluster: " + obstacle + "\nTo skip the tests that need one, add -DskipITs."));
    }

    /** Skips the unit test if this machine can run neither processes nor containers. */
    static void assumeAvailable() {
        obstacle().ifPresent(Assumptions::abort);
    }

    private static Optional<String> obstacle() {
        return ProcessRuntime.obstacle().flatMap(obstacle -> {
            try {
                DockerDaemon.connect();
                return Optional.empty();
            } catch (ClusterException e) {
                return Optional.of(obstacle + ", and " + e.getMessage());
            }
        });
    }
}
