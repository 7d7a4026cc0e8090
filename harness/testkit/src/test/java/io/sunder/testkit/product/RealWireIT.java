package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.cli.SavedVerdict;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares Sunder's links with the kernel's TCP between two network namespaces; see {@code .ci/wire}. */
@Tag("wire")
@Isolated
class RealWireIT {
    private static final String SCENARIO = """
            defaults: kafka
            brokers: 2
            properties: {%s}
            topics: [{name: orders, replicas: %s}]
            workload: {name: log, rate: 50, record-size: 100000, producers: 1, consumers: 1, producer: {acks: 1}}
            faults:
              - wait: {acked: 50}
            """;
    private static final int FAULT_SECONDS = 20;
    private static final int RECORD_BYTES = 100_000;
    private static final String LAG_LIMIT = "replica.lag.time.max.ms=10000 ";
    private static final List<String> TIMEOUTS = List.of("due to request timeout", "socket connection setup timeout");
    private static final String SIMULATION = "--runtime=simulation";

    @TempDir
    Path folder;

    private record Follower(long bytesPerSecond, boolean leftIsr) {}

    @ParameterizedTest
    @CsvSource(textBlock = """
            40,  1, ''
            10,  1, ''
            40,  1, replica.socket.receive.buffer.bytes=2097152
            40,  1, replica.socket.receive.buffer.bytes=-1 socket.send.buffer.bytes=-1
            125, 1, replica.socket.receive.buffer.bytes=1048576 socket.send.buffer.bytes=1048576
            25,  1, replica.socket.receive.buffer.bytes=32768 replica.fetch.max.bytes=262144
            60,  4, num.replica.fetchers=4
            100, 1, replica.socket.receive.buffer.bytes=-1 socket.send.buffer.bytes=-1 replica.fetch.max.bytes=10485760
            """)
    void aFarFollowerCopiesAsFastAsOnTheWire(int latencyMs, int partitions, String settings) throws Exception {
        Follower wire = onWire(latencyMs + " 0", partitions, LAG_LIMIT + settings);
        String fault = "  - {delay: {from: 2, to: 1, latency: %dms}, for: 20s}".formatted(latencyMs);
        SoftAssertions all = new SoftAssertions();
        for (String option : runtimes()) {
            Follower link = follower(run(option, partitions, LAG_LIMIT + settings, fault));
            IO.println("WIRE %d ms, %s, %s: %s against %s".formatted(latencyMs, settings, option, link, wire));
            all.assertThat(link.bytesPerSecond()).as(option).isCloseTo(wire.bytesPerSecond(), withinPercentage(25));
            all.assertThat(link.leftIsr()).as(option).isEqualTo(wire.leftIsr());
        }
        all.assertAll();
    }

    /** The model has no congestion control. The reference of faults states this error. */
    @ParameterizedTest
    @CsvSource({"10, 1", "10, 5", "40, 1", "40, 5"})
    void lostPacketsSlowAFollowerWithinAFactorOfTwo(int latencyMs, int percent) throws Exception {
        Follower wire = onWire(latencyMs + " " + percent, 1, LAG_LIMIT);
        String faults = """
                  - {at: 1s, packet-loss: {from: 2, to: 1, percent: %d}, for: 20s}
                  - {at: 1s, delay: {from: 2, to: 1, latency: %dms}, for: 20s}
                """.formatted(percent, latencyMs);
        Follower link = follower(run(SIMULATION, 1, LAG_LIMIT, faults));
        IO.println("WIRE %d ms, %d %% lost: %s against %s".formatted(latencyMs, percent, link, wire));

        assertThat(link.bytesPerSecond()).isBetween(wire.bytesPerSecond() / 2, wire.bytesPerSecond() * 2);
    }

    @Test
    void anIsolatedBrokerLogsTheTimeoutsOfDroppedPackets() throws Exception {
        String settings =
                "request.timeout.ms=3000 replica.socket.timeout.ms=3000 socket.connection.setup.timeout.ms=1000";
        onWire("drop", 1, settings);
        assertThat(Files.readString(folder.resolve("broker-2.log"))).contains(TIMEOUTS);

        for (String option : runtimes()) {
            Path run = run(option, 1, settings, "  - {isolate: 2, for: 15s}").resolve("latest");
            assertThat(Files.readString(run.resolve("nodes/broker-2/server.log")))
                    .as(option)
                    .contains(TIMEOUTS);
        }
    }

    private static List<String> runtimes() {
        String toxiproxy = Objects.requireNonNull(System.getenv("SUNDER_TOXIPROXY"), "see .ci/toxiproxy");
        return List.of("--toxiproxy=embedded", "--toxiproxy=" + toxiproxy, SIMULATION);
    }

    private Follower onWire(String fault, int partitions, String settings) throws IOException, InterruptedException {
        String classPath = new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION)
                .jars(CacheDirectory.find(), ClusterProgress.silent()).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        List<String> command =
                new ArrayList<>(List.of("../../.ci/wire", folder.toString(), classPath, fault, "" + partitions));
        command.addAll(List.of(settings.strip().split(" ", -1)));
        Process wire = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(wire.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(wire.waitFor()).as(output).isZero();
        String[] figures = output.split(" ", -1);
        return new Follower(Long.parseLong(figures[0]), figures[1].equals("1"));
    }

    /** Runs the same cluster and load in Sunder, and returns the store. */
    private Path run(String option, int partitions, String settings, String faults)
            throws IOException, InterruptedException {
        String properties = Stream.of(settings.strip().split(" ", -1))
                .map(setting -> setting.replace("=", ": "))
                .collect(Collectors.joining(", "));
        Path directory = Files.createTempDirectory(folder, "run");
        Files.writeString(
                directory.resolve("wire.yaml"),
                SCENARIO.formatted(properties, Collections.nCopies(partitions, List.of(1, 2))) + faults);
        var ended = SunderProcess.run(directory, Duration.ofMinutes(5), "run", "wire.yaml", option);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return directory.resolve("store");
    }

    /** Measures the rate in the trace, because a follower that keeps up has no figures of its own. */
    private static Follower follower(Path store) {
        SavedVerdict verdict = SavedVerdict.latest(store);
        Duration start = verdict.firstFaultTime();
        long records = copiedRecords(store, start.plusSeconds(FAULT_SECONDS)) - copiedRecords(store, start);
        return new Follower(records * RECORD_BYTES / FAULT_SECONDS, verdict.leftIsr(2));
    }

    /** Returns the sum of the offsets that the follower had reached at a time. */
    private static long copiedRecords(Path store, Duration time) {
        Map<String, Long> offsets = new HashMap<>();
        TraceFile.at(store.resolve("latest").resolve(TraceFile.NAME)).read(entry -> {
            if (entry instanceof TraceMessage message
                    && message.body() instanceof FetchApi.Request request
                    && message.from().equals("2")
                    && message.to().equals("1")
                    && message.timeNanos() < time.toNanos()) {
                request.partitions().forEach(position -> offsets.put(position.partition(), position.fetchOffset()));
            }
        });
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }
}
