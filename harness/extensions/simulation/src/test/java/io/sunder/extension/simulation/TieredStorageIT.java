package io.sunder.extension.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("features")
class TieredStorageIT {
    /**
     * A valid verdict implies the witnesses of both faults of the remote store, and a read from it after their heals.
     */
    @ParameterizedTest
    @ValueSource(strings = {"simulation", "process"})
    void anEmptyFollowerRebuildsItsStateFromTheRemoteStore(String runtime, @TempDir Path folder)
            throws IOException, InterruptedException {
        assumeTrue(runtime.equals("process") || SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        Ended ended =
                SunderProcess.run(folder, Duration.ofMinutes(10), "run", "tiered-storage", "--runtime=" + runtime);

        assertThat(ended.exitCode()).as(ended.output()).isZero();
        Path run = folder.resolve("store/latest").toRealPath();
        assertThat(sentToTheRemoteStore(run)).contains(2);
        assertThat(ReplicaDump.read(ReplicaDump.files(run).get("orders-0").get(2))
                        .start())
                .isZero();
    }

    private static Set<Integer> sentToTheRemoteStore(Path run) {
        Set<Integer> followers = new TreeSet<>();
        TraceFile.at(run.resolve(TraceFile.NAME)).read(entry -> {
            if (entry instanceof TraceMessage message
                    && message.body() instanceof FetchApi.Response response
                    && response.partitions().stream()
                            .anyMatch(result -> result.error().equals("OFFSET_MOVED_TO_TIERED_STORAGE"))) {
                followers.add(message.toNode());
            }
        });
        return followers;
    }
}
