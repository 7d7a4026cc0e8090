package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.extension.simulation.runtime.WorkerHosts;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulations in containers. The property {@code sunder.jdk.image} names an image with this machine's JDK 25. */
@Tag("docker")
class ContainerWorkerIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String SCENARIO = """
            name: small
            brokers: 1
            topics: [{name: orders, partitions: 1, replication-factor: 1}]
            workload: {name: log, producers: 1, consumers: 1, rate: 20}
            min-acknowledged: 10
            time-limit: 5s
            faults:
              - {at: 1s, kill: leader(orders-0), restart-after: 1s}
            """;

    private static String image;

    @TempDir
    private Path folder;

    @BeforeAll
    static void findImage() throws IOException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
        image = System.getProperty("sunder.jdk.image");
        if (image == null) {
            image = CommandOutput.withoutErrors(List.of("../../../.ci/base-image"))
                    .text();
        }
        assertThat(image).as("the image that .ci/base-image builds").isNotBlank();
    }

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(folder.resolve("small.yaml"), SCENARIO);
    }

    @Test
    void aSeedGivesTheSameHistoryAsInALocalWorker() throws IOException, InterruptedException {
        assertReplaysLocally("small.yaml");
    }

    @Test
    void anApplicationHasItsFilesAndIsReplayedWithoutTrust() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("my settings"), "present");
        LedgerScenario.write(
                folder, "command: " + LedgerScenario.command("idempotent"), "  setup: grep -x present 'my settings'");

        assertReplaysLocally(LedgerScenario.FILE);
    }

    @Test
    void ctrlCKeepsThePartialRunAndRemovesTheContainer() throws IOException, InterruptedException {
        try (SunderProcess sunder = startLongRun()) {
            sunder.signal("INT");
            Ended ended = sunder.await(LIMIT);

            assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.UNKNOWN);
            assertThat(latest().history()).exists();
            assertThat(containersOf(sunder)).isEmpty();
        }
    }

    @Test
    void aLostContainerLeavesNoHistory() throws IOException, InterruptedException {
        try (SunderProcess sunder = startLongRun()) {
            containersOf(sunder).forEach(DockerDaemon.connect()::remove);
            Ended ended = sunder.await(LIMIT);

            assertThat(ended.output()).contains("the simulation worker has failed");
            assertThat(ended.exitCode()).isNotIn(ExitCode.VALID, ExitCode.INVALID);
            assertThat(latest().history()).doesNotExist();
        }
    }

    private void assertReplaysLocally(String scenario) throws IOException, InterruptedException {
        try (SunderProcess sunder = start("run", scenario, "--trust", "--runtime=simulation", "--seed=1")) {
            Ended ended = sunder.await(LIMIT);
            assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
            assertThat(ended.output()).contains("simulation in a container");
        }
        RunDirectory original = latest();
        assertThat(Files.getPosixFilePermissions(original.nodes().resolve("broker-1/server.properties")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Seal.ofThisUser().isOwn(original.schedule(), Files.readString(original.schedule()), true))
                .isTrue();

        Ended replay = SunderProcess.run(folder, LIMIT, "replay", "latest");

        assertThat(replay.output()).doesNotContain("in a container");
        assertThat(ReplayComparison.of(original.path(), latest().path()).differences())
                .isEmpty();
        assertThat(latest().history()).isNotEqualTo(original.history()).hasSameBinaryContentAs(original.history());
    }

    private SunderProcess startLongRun() throws IOException {
        SunderProcess sunder = start(
                "run", "small.yaml", "--runtime=simulation", "--target=target-broker", "--time-limit=60m", "--verbose");
        await().atMost(LIMIT)
                .until(() ->
                        sunder.output().contains("witness") || !sunder.handle().isAlive());
        assertThat(containersOf(sunder)).as(sunder.output()).hasSize(1);
        return sunder;
    }

    private SunderProcess start(String... arguments) throws IOException {
        return SunderProcess.start(folder, Map.of(WorkerHosts.IMAGE_VARIABLE, image), arguments);
    }

    private RunDirectory latest() throws IOException {
        return RunDirectory.of(folder.resolve("store/latest").toRealPath());
    }

    private static List<String> containersOf(SunderProcess sunder) {
        Map<String, String> label =
                Map.of("io.sunder.harness.pid", Long.toString(sunder.handle().pid()));
        return DockerDaemon.connect().client().listContainersCmd().withLabelFilter(label).exec().stream()
                .map(container -> container.getId())
                .toList();
    }
}
