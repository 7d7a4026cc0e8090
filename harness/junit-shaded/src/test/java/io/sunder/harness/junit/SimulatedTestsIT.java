package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/**
 * Runs example test classes in simulation. Maven gives this test the jar with relocated libraries, as a user has it.
 */
@Tag("integration")
class SimulatedTestsIT {
    @TempDir
    Path store;

    private Events execute(Class<?> tests) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(tests))
                .configurationParameter("sunder.store", store.toString())
                .execute()
                .testEvents();
    }

    private static List<String> failures(Events events) {
        return events.failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().getMessage())
                .toList();
    }

    @Test
    void eachRepetitionSimulatesTheFaultsOfTheScenario() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        Events events = execute(KillsALeader.class);

        assertThat(failures(events)).isEmpty();
        events.assertStatistics(all -> all.succeeded(2));
        assertThat(store).isEmptyDirectory();
    }

    @SunderTest(target = "kafka", runtime = NodeRuntime.SIMULATION, settings = """
            time-limit: 12s
            workload: {name: log, rate: 50}
            faults: [{at: 2s, kill: leader(orders-0), restart-after: 3s}]
            """)
    static class KillsALeader {
        @RepeatedTest(2)
        void losesNothing(Run run) {
            assertThat(run.history()).isValid().hasNoLostWrites();
            assertThat(run.directory().resolve("schedule.yaml")).content().contains("kill");
            assertThatThrownBy(() -> run.continueFor(Duration.ofSeconds(1))).hasMessageContaining("in simulation");
        }
    }

    @Test
    void theCommandLineReplaysAFailedTestExactly() throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        List<String> failures = failures(execute(WipesTheOnlyReplica.class));
        Path kept = store.resolve("latest").toRealPath();
        assertThat(failures).singleElement().asString().contains("expected durability to hold", "report: " + kept);

        Path output = store.resolve("output");
        Process replay = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dsunder.home=" + System.getProperty("sunder.home"),
                        "-cp",
                        System.getProperty("sunder.home") + "/harness/distribution/target/sunder/lib/*",
                        "io.sunder.harness.cli.Main",
                        "replay",
                        kept.toString(),
                        "--store",
                        store.resolve("replays").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(replay.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            replay.destroyForcibly();
        }
        assertThat(store.resolve("replays/latest/simulation.json"))
                .as(Files.readString(output))
                .hasSameTextualContentAs(kept.resolve("simulation.json"));
    }

    @SunderTest(target = "target-broker", runtime = NodeRuntime.SIMULATION, brokers = 1, seed = 7, settings = """
            time-limit: 8s
            workload: {name: log, rate: 50}
            faults: [{at: 3s, wipe: 1, restart-after: 1s}]
            """)
    static class WipesTheOnlyReplica {
        @Test
        void runs(Run run) {
            assertThat(run.history()).hasNoLostWrites();
        }
    }

    @Test
    void whatCannotBeSimulatedIsRefusedByNameBeforeItStarts() {
        assertThat(failures(execute(NeedsALiveCluster.class)))
                .singleElement()
                .asString()
                .contains("NeedsALiveCluster.runs cannot have parameters of type Cluster, Nemesis in simulation");
        assertThat(failures(execute(UsesAnExistingCluster.class)))
                .singleElement()
                .asString()
                .contains("cannot contain the existing cluster");
        assertThat(store).isEmptyDirectory();
    }

    @SunderTest(runtime = NodeRuntime.SIMULATION)
    static class NeedsALiveCluster {
        @Test
        void runs(Cluster cluster, Run run, Nemesis nemesis) {}
    }

    @SunderTest(target = "bootstrap:localhost:9092", runtime = NodeRuntime.SIMULATION)
    static class UsesAnExistingCluster {
        @Test
        void runs() {}
    }

    @Test
    void aDirectoryWithOtherJarsIsNoInstallation() throws IOException {
        Files.createFile(Files.createDirectory(store.resolve("lib")).resolve("other.jar"));

        assertThatThrownBy(() -> InstalledSunder.jars(store)).hasMessageContaining("sunder.home");
    }
}
