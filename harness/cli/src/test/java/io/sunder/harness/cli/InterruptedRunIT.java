package io.sunder.harness.cli;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No process outlives a run, however it ends. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("nodes")
class InterruptedRunIT {
    @TempDir
    private Path folder;

    /** Two faults that last until they are healed: a blackholed link and a killed broker. */
    private static final String SCENARIO = """
            name: interrupted
            topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
            workload: {name: log, rate: 50}
            min-acknowledged: 10
            time-limit: 5m
            faults:
              - {id: swallowed, at: 3s, blackhole: {from: followers(orders-0), to: leader(orders-0), direction: response}}
              - {id: dead, at: 5s, kill: follower(orders-1)}
            """;

    @ParameterizedTest
    @CsvSource({"INT, kafka", "TERM, target-broker", "HUP, target-broker"})
    void healsChecksAndEndsWithinFifteenSecondsOfASignal(String signal, String target)
            throws IOException, InterruptedException {
        Files.writeString(folder.resolve("interrupted.yaml"), SCENARIO);
        try (SunderProcess sunder =
                SunderProcess.start(folder, "run", "interrupted.yaml", "--verbose", "--target", target)) {
            awaitOutput(sunder, "witness dead");
            List<ProcessHandle> nodes = sunder.handle().descendants().toList();
            assertEquals(3, nodes.size(), sunder.output());

            sunder.signal(signal);
            Ended ended = sunder.await(Duration.ofSeconds(15));

            assertTrue(nodes.stream().noneMatch(ProcessHandle::isAlive), "left behind: " + nodes);
            assertEquals(ExitCode.UNKNOWN, ended.exitCode(), ended.output());
            SavedVerdict verdict = SavedVerdict.latest(folder.resolve("store"));
            assertThat(verdict.endedFaults()).as(ended.output()).containsOnly("swallowed", "dead");
            assertThat(verdict.unknownKinds()).contains("stopped-early");
            assertTrue(ended.output().contains("final     read"), ended.output());
        }
    }

    @Test
    void aSuspendedHarnessIsReported() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("still.yaml"), "{name: still, target: target-broker, time-limit: 9s}");
        try (SunderProcess sunder =
                SunderProcess.start(folder, "run", "still.yaml", "--verbose", SunderProcess.LIGHT)) {
            awaitOutput(sunder, "sends succeeded");
            sunder.signal("STOP");
            SECONDS.sleep(4);
            sunder.signal("CONT");
            Ended ended = sunder.await(Duration.ofSeconds(40));

            assertTrue(ended.output().contains("the harness was stopped for 4."), ended.output());
        }
    }

    @Test
    void endsAtOnceWhileTheClusterIsBeingSetUp() throws IOException, InterruptedException {
        try (SunderProcess sunder = SunderProcess.start(folder, "run")) {
            await().atMost(1, MINUTES).until(() -> sunder.handle().descendants().count() >= 4);
            List<ProcessHandle> nodes = sunder.handle().descendants().toList();

            sunder.signal("INT");
            Ended ended = sunder.await(Duration.ofSeconds(6));

            assertEquals(ExitCode.UNKNOWN, ended.exitCode(), ended.output());
            assertTrue(ended.output().contains("stopped before the workload started"), ended.output());
            assertTrue(nodes.stream().noneMatch(ProcessHandle::isAlive), "left behind: " + nodes);
        }
    }

    @Test
    void aKilledHarnessLeavesAReadableHistoryAndNoNodes() throws IOException, InterruptedException {
        try (SunderProcess sunder =
                SunderProcess.start(folder, "run", "--target", "target-broker", "--verbose", SunderProcess.LIGHT)) {
            awaitOutput(sunder, "begin ");
            List<ProcessHandle> nodes = sunder.handle().descendants().toList();

            sunder.handle().destroyForcibly();

            await().atMost(20, SECONDS).until(() -> nodes.stream().noneMatch(ProcessHandle::isAlive));
        }
        Ended check =
                SunderProcess.run(folder, Duration.ofMinutes(1), "check", "--json", "store/latest/history.jsonl.zst");
        assertEquals(ExitCode.UNKNOWN, check.exitCode(), check.output());
        assertTrue(check.output().contains("\"send\":{\"ok\":"), check.output());
    }

    private static void awaitOutput(SunderProcess sunder, String words) {
        await().atMost(3, MINUTES)
                .until(() -> sunder.output().contains(words) || !sunder.handle().isAlive());
    }
}
