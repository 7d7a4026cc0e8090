package io.sunder.harness.cli;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ports;
import io.sunder.harness.broker.BrokerProbe;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.run.RecordedTraces;
import io.sunder.harness.runtime.container.DockerDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs in containers through the command line: shutdown, isolation of concurrent runs, and error messages. */
@Tag("docker")
@Execution(ExecutionMode.CONCURRENT)
class DockerRunsIT {
    private static final String ONE_NODE = """
            name: small
            target: target-broker
            brokers: 1
            topics: [{name: orders, partitions: 1, replication-factor: 1}]
            workload: {name: log, producers: 1, consumers: 1, rate: 100}
            min-acknowledged: 10
            time-limit: %s
            faults:
              - {id: paused, at: 2s, pause: leader(orders-0), for: 1s}
            """;

    @TempDir
    private Path folder;

    private final DockerDaemon daemon = DockerDaemon.connect();

    @Test
    void ctrlCHealsChecksAndRemovesEveryContainer() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("small.yaml"), ONE_NODE.formatted("5m"));

        try (SunderProcess sunder = SunderProcess.start(
                folder, "run", "small.yaml", "--verbose", "--runtime", "docker", "--ready-timeout", "3m")) {
            await().atMost(5, MINUTES)
                    .until(() -> sunder.output().contains("witness paused")
                            || !sunder.handle().isAlive());
            assertFalse(containersOf(sunder).isEmpty(), sunder.output());

            sunder.signal("INT");
            Ended ended = sunder.await(Duration.ofSeconds(60));

            assertEquals(ExitCode.UNKNOWN, ended.exitCode(), ended.output());
            assertThat(SavedVerdict.latest(folder.resolve("store")).unknownKinds())
                    .as(ended.output())
                    .contains("stopped-early")
                    .doesNotContain("no-final-read", "incomplete-final-read");
            assertEquals(Set.of(), containersOf(sunder), ended.output());
        }
    }

    @Test
    void theEnginesOfAllContainersGiveOneTraceWithAndWithoutToxiproxy() throws IOException, InterruptedException {
        String replicated =
                ONE_NODE.formatted("8s").replace("brokers: 1", "brokers: 3").replace("factor: 1", "factor: 3");
        Files.writeString(folder.resolve("small.yaml"), replicated);
        for (String engine : List.of("embedded", "container")) {
            List<String> arguments = List.of(
                    "run",
                    "small.yaml",
                    "--runtime",
                    "docker",
                    "--ready-timeout",
                    "3m",
                    "--toxiproxy",
                    engine,
                    "--store");
            try (SunderProcess sunder = SunderProcess.start(folder, with(arguments, engine))) {
                Ended ended = sunder.await(Duration.ofMinutes(5));
                assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
            }
        }

        RecordedTraces.assertComplete(folder.resolve("embedded/latest"));
        RecordedTraces.assertComplete(folder.resolve("container/latest"));
    }

    @Test
    void twoRunsAtOnceLeaveEachOtherAlone() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("small.yaml"), ONE_NODE.formatted("8s"));
        List<String> arguments =
                List.of("run", "small.yaml", "--verbose", "--runtime", "docker", "--ready-timeout", "3m", "--store");
        try (SunderProcess one = SunderProcess.start(folder, with(arguments, "one"));
                SunderProcess two = SunderProcess.start(folder, with(arguments, "two"))) {
            for (SunderProcess each : List.of(one, two)) {
                Ended ended = each.await(Duration.ofMinutes(5));
                assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
                assertTrue(ended.output().contains("sunder/target-broker:local"), ended.output());
            }
        }
    }

    @Test
    void brokersStartAfterTheQuorumHasCommitted() throws IOException, InterruptedException {
        Files.writeString(
                folder.resolve("small.yaml"),
                ONE_NODE.formatted("15s").replace("target: target-broker", "controllers: 3"));

        Ended ended = SunderProcess.run(
                folder,
                Duration.ofMinutes(8),
                "run",
                "small.yaml",
                "--verbose",
                "--runtime",
                "docker",
                "--ready-timeout",
                "3m");

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        Instant committed = firstLogged("controller-*", "High watermark set");
        Instant started = firstLogged("broker-1", "");
        assertTrue(started.isAfter(committed), "the broker started at " + started + ", before " + committed);
    }

    /** Returns the time at which one of the nodes that match a glob first logged a text. */
    private Instant firstLogged(String glob, String text) throws IOException {
        List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> nodes = Files.newDirectoryStream(folder.resolve("store/latest/nodes"), glob)) {
            for (Path node : nodes) {
                lines.addAll(Files.readAllLines(node.resolve("server.log")));
            }
        }
        return lines.stream()
                .filter(line -> line.startsWith("[") && line.contains(text))
                .map(line -> Instant.parse(line.substring(1, line.indexOf(']'))))
                .min(Instant::compareTo)
                .orElseThrow();
    }

    @Test
    void theBuiltInBrokersImageRunsStandalone() throws Exception {
        var docker = daemon.client();
        ExposedPort port = ExposedPort.tcp(9092);
        String id = docker.createContainerCmd("sunder/target-broker:local")
                .withHostConfig(
                        HostConfig.newHostConfig().withPortBindings(new Ports(port, Ports.Binding.bindIp("127.0.0.1"))))
                .exec()
                .getId();
        try {
            docker.startContainerCmd(id).exec();
            String outside = docker.inspectContainerCmd(id)
                    .exec()
                    .getNetworkSettings()
                    .getPorts()
                    .getBindings()
                    .get(port)[0]
                    .getHostPortSpec();
            BrokerProbe probe = new BrokerProbe(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(outside)), 2000);
            await().atMost(1, MINUTES).until(() -> probe.knownBrokers().equals(Optional.of(Set.of(1))));
        } finally {
            daemon.remove(id);
        }
    }

    private static String[] with(List<String> arguments, String last) {
        String[] all = arguments.toArray(new String[arguments.size() + 1]);
        all[arguments.size()] = last;
        return all;
    }

    @Test
    void aMissingImageIsReportedWithAdvice() throws IOException, InterruptedException {
        Map<String, String> environment = Map.of("TESTCONTAINERS_PULL_TIMEOUT", "1");
        Ended ended;
        try (SunderProcess sunder = SunderProcess.start(
                folder, environment, "run", "--runtime", "docker", "--image", "kafka=localhost:1/nowhere/kafka:0")) {
            ended = sunder.await(Duration.ofMinutes(3));
        }
        assertEquals(ExitCode.HARNESS, ended.exitCode(), ended.output());
        for (String words : Arrays.asList(
                "localhost:1/nowhere/kafka:0 is not present and cannot be pulled",
                "sunder setup images",
                "--image kafka=")) {
            assertTrue(ended.output().contains(words), ended.output());
        }
        assertFalse(ended.output().contains("\tat "), ended.output());
    }

    private Set<String> containersOf(SunderProcess sunder) {
        Set<String> names = new TreeSet<>();
        daemon.client()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(
                        List.of("io.sunder.harness.pid=" + sunder.handle().pid()))
                .exec()
                .forEach(container -> names.add(container.getNames()[0]));
        return names;
    }
}
