package io.sunder.harness.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Replays and shrinks a run of the built-in broker with a planted defect. */
@Isolated("replays inject faults at fixed times")
@Tag("search")
class ReplayIT {
    /** The bug needs the first two faults. */
    private static final String BUGGY = """
            name: buggy
            target: target-broker
            require: contract
            topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
            properties: {replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
            workload: {name: log, producers: 1, in-flight: 8, consumers: 1, end-offset-readers: 0, rate: 300, producer: {acks: 1}}
            unchecked-settings: [rate]
            min-acknowledged: 10
            time-limit: 6s
            faults:
              - {id: fetches-stall, when: {acked: 100}, stall: {from: followers(orders-0), to: leader(orders-0)}, for: 4s}
              - {id: leader-dies, at: 2s, kill: leader(orders-0), restart-after: 3s}
              - {id: noise, at: 500ms, delay: {from: client, to: leader(orders-0), latency: 5ms}, for: 500ms}
            """;

    /** Named explicitly, because some runs show further anomalies. */
    private static final String ANOMALY = "vanished-read";

    @TempDir
    private Path folder;

    @Test
    void replayReproducesTheAnomalyAndShrinkRemovesTheUnneededFault() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("buggy.yaml"), BUGGY);
        Ended run = SunderProcess.run(folder, Duration.ofMinutes(1), "run", "buggy.yaml", "--defect", "RP-14794");
        assertEquals(ExitCode.INVALID, run.exitCode(), run.output());
        Path original = folder.resolve("store/latest").toRealPath();
        assertScheduleIsConcrete(original);

        Ended replay = SunderProcess.run(
                folder, Duration.ofMinutes(2), "replay", "latest", "--anomaly", ANOMALY, "--times", "1", "--json");
        assertEquals(ExitCode.INVALID, replay.exitCode(), replay.output());
        assertTrue(replay.output().contains("\"run\":\"" + original + "\""), replay.output());
        assertTrue(replay.output().contains("\"looked-for\":\"vanished-read\",\"times\":1"), replay.output());
        assertTrue(replay.output().contains("\"verdict\":\"invalid\",\"reproduced\":true"), replay.output());

        assertShrinks(original);
    }

    /** Checks that the schedule includes the command-line options, and a time and node ids for every fault. */
    private static void assertScheduleIsConcrete(Path run) throws IOException {
        Path file = run.resolve("schedule.yaml");
        RecordedSchedule schedule = RecordedSchedule.read("schedule.yaml", Files.readString(file));
        assertEquals("RP-14794", schedule.concrete().cluster().properties().get("sunder.defect"));
        assertEquals(1, schedule.concrete().topics().get(0).replicas().size());
        assertEquals(3, schedule.concrete().faults().size());
        assertTrue(schedule.planned().faults().stream()
                .anyMatch(fault -> fault.fault().toString().contains("leader(orders-0)")));
        assertFalse(schedule.concrete().faults().stream()
                .anyMatch(fault -> fault.fault().toString().contains("leader(orders-0)")));
    }

    /** Interrupts the shrinking at its first smaller scenario, so that the test needs no time budget. */
    private void assertShrinks(Path original) throws IOException, InterruptedException {
        String[] command = {
            "shrink",
            original.toString(),
            "--anomaly",
            ANOMALY,
            "--times",
            "3",
            "--folder",
            "small",
            "--runtime",
            "process"
        };
        try (SunderProcess sunder = SunderProcess.start(folder, command)) {
            await().atMost(Duration.ofMinutes(10))
                    .until(() -> shrunkFaults().size() == 2 || !sunder.handle().isAlive());
            if (sunder.handle().isAlive()) {
                sunder.signal("INT");
            }
            sunder.await(Duration.ofMinutes(1));
        }

        // Without a budget, the command only repeats the saved decisions and writes the results.
        String[] resume =
                Stream.concat(Stream.of(command), Stream.of("--budget", "0s")).toArray(String[]::new);
        Ended shrink = SunderProcess.run(folder, Duration.ofMinutes(1), resume);

        assertEquals(Set.of("fetches-stall", "leader-dies"), shrunkFaults(), shrink.output());
        assertEquals(ExitCode.UNKNOWN, shrink.exitCode(), shrink.output());
        assertTrue(shrink.output().contains("UNFINISHED"), shrink.output());
        assertTrue(Files.readString(folder.resolve("small/summary.md")).contains("| kept | faults |"));
        assertTrue(HistoryCheck.check(folder.resolve("small/history.jsonl")).count(AnomalyKind.VANISHED_READ) > 0);
    }

    private Set<String> shrunkFaults() throws IOException {
        Path file = folder.resolve("small/scenario.yaml");
        return Files.exists(file)
                ? ScenarioFile.parse("small", Files.readString(file)).faults().stream()
                        .map(FaultSpec::id)
                        .collect(Collectors.toSet())
                : Set.of();
    }
}
