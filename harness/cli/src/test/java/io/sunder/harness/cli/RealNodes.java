package io.sunder.harness.cli;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.process.ProcessRuntime;
import org.junit.jupiter.api.Assumptions;

/** The requirement of a test that starts a run in the default runtime. */
final class RealNodes {
    private RealNodes() {}

    /** Skips the test, with both reasons, if this machine can run neither processes nor containers. */
    static void assumeAvailable() {
        ProcessRuntime.obstacle().ifPresent(obstacle -> {
            try {
                DockerDaemon.connect();
            } catch (ClusterException e) {
                Assumptions.abort(obstacle + ", and " + e.getMessage());
            }
        });
    }
}
