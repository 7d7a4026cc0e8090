package io.sunder.harness.cli;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills, terminates or suspends the harness at seeded random moments. The recorded history must be readable, no node
 * may be left, and the exit code must match the verdict. For a long test, use {@code -Dsunder.harsh.ends=200
 * -Dsunder.harsh.target=kafka}.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("nodes")
class AbruptTerminationIT {
    private static final int ENDS = Integer.getInteger("sunder.harsh.ends", 6);
    private static final String TARGET = System.getProperty("sunder.harsh.target", "target-broker");
    private static final List<String> SIGNALS =
            List.of(System.getProperty("sunder.harsh.signals", "KILL,TERM,KILL,STOP,KILL,INT")
                    .split(",", -1));
    /** The recorder flushes every 100 ms, but a busy machine may delay it. */
    private static final long MAX_UNWRITTEN_MS = Long.getLong("sunder.harsh.unwritten", 1_000);

    private static final int MAX_DELAY_MS = 9_000;

    @TempDir
    Path folder;

    private final Map<String, Integer> counts = new TreeMap<>();
    private long longestUnwrittenMs;

    @Test
    void aSignalAtAnyMomentLeavesAReadableHistoryNoNodesAndTheRightExitCode() throws IOException, InterruptedException {
        Random random = new Random(Integer.getInteger("sunder.harsh.seed", 18));
        for (int i = 0; i < ENDS; i++) {
            String signal = SIGNALS.get(i % SIGNALS.size());
            Path place = Files.createDirectory(folder.resolve(i + "-" + signal));
            try (SunderProcess sunder =
                    SunderProcess.start(place, "run", scenario(), "--target", TARGET, "--rate=200", "--verbose")) {
                boolean atWork = random.nextInt(4) > 0;
                if (atWork) {
                    await().atMost(90, SECONDS)
                            .until(() -> sunder.output().contains("sends succeeded")
                                    || !sunder.handle().isAlive());
                }
                long moment = 100L + random.nextInt(MAX_DELAY_MS);
                MILLISECONDS.sleep(moment);
                hit(sunder, signal, place, signal + " after " + moment + " ms" + (atWork ? " of work" : ""));
            }
        }
        System.out.println(counts.values().stream().mapToInt(count -> count).sum() + " runs of " + TARGET + " hit: "
                + counts + "; the longest that was not written yet: " + longestUnwrittenMs + " ms");
        assertTrue(longestUnwrittenMs <= MAX_UNWRITTEN_MS, longestUnwrittenMs + " ms were not written yet");
    }

    /** Writes a scenario with one fault and a load that fills a small disk, and returns its file. */
    private String scenario() throws IOException {
        return Files.writeString(folder.resolve("short.yaml"), """
                name: short
                workload: {producers: 4, in-flight: 16, consumers: 3, end-offset-readers: 1, rate: 700, record-size: 100}
                time-limit: 8s
                min-acknowledged: 1000
                faults:
                  - {at: 3s, blackhole: {from: follower(orders-0), to: leader(orders-0), direction: response}, for: 6s}
                """)
                .toAbsolutePath()
                .toString();
    }

    /** Uses a private mount namespace, which requires root. */
    @ParameterizedTest
    @ValueSource(ints = {400, 600})
    void aFullDiskIsAnErrorOfTheHarnessAndTheHistoryStaysReadable(int kilobytes)
            throws IOException, InterruptedException {
        Files.createDirectories(folder.resolve("store"));
        Files.createDirectories(folder.resolve("kept"));
        String run = "mount -t tmpfs -o size=" + kilobytes + "k none store || exit 99; \"$@\"; code=$?;"
                + " cp store/latest/history.jsonl.zst store/latest/verdict.json kept 2>/dev/null; exit $code";
        List<String> command = new ArrayList<>(List.of("unshare", "-m", "sh", "-c", run, "sh"));
        command.addAll(
                SunderProcess.command(List.of("run", scenario(), "--target", "target-broker", "--time-limit", "9s")));
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(90, SECONDS), "still running");
            assumeTrue(process.exitValue() != 99 && !Files.readString(output).startsWith("unshare:"), "no root");
            assertEquals(ExitCode.HARNESS, process.exitValue(), Files.readString(output));
            assertTrue(Files.readString(output).contains("cannot be written"), Files.readString(output));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertFalse(Files.exists(folder.resolve("kept/verdict.json")), "there is no room for a verdict");
        Ended check = SunderProcess.run(folder, Duration.ofMinutes(1), "check", "kept/history.jsonl.zst");
        assertEquals(ExitCode.UNKNOWN, check.exitCode(), check.output());
    }

    private void hit(SunderProcess sunder, String signal, Path place, String what)
            throws IOException, InterruptedException {
        List<ProcessHandle> nodes = sunder.handle().descendants().toList();
        if (!sunder.handle().isAlive()) {
            count("over before");
        } else if (signal.equals("KILL")) {
            boolean recording = sunder.output().contains("sends succeeded")
                    && !sunder.output().contains("final ");
            long killed = System.currentTimeMillis();
            sunder.handle().destroyForcibly();
            killed(place, recording, killed, what);
        } else {
            sunder.signal(signal);
            if (signal.equals("STOP")) {
                SECONDS.sleep(3);
                sunder.signal("CONT");
            }
            ended(sunder.await(Duration.ofSeconds(60)), place, signal, what);
        }
        await(what).atMost(20, SECONDS).until(() -> nodes.stream().noneMatch(ProcessHandle::isAlive));
    }

    private void killed(Path place, boolean recording, long killed, String what)
            throws IOException, InterruptedException {
        Path history = place.resolve("store/latest/history.jsonl.zst");
        count(recording ? "killed while recording" : "killed before or after");
        if (!Files.exists(history)) {
            assertFalse(recording, what);
            return;
        }
        if (recording) {
            longestUnwrittenMs = Math.max(
                    longestUnwrittenMs,
                    killed - Files.getLastModifiedTime(history).toMillis());
        }
        boolean judged = Files.exists(place.resolve("store/latest/verdict.json"));
        Ended check = SunderProcess.run(place, Duration.ofMinutes(1), "check", "store/latest/history.jsonl.zst");
        assertTrue(check.exitCode() == ExitCode.UNKNOWN || judged, () -> what + ": " + check.output());
    }

    private void ended(Ended ended, Path place, String signal, String what) throws IOException {
        if (ended.output().isEmpty()) { // the JVM had barely started, and exited with the signal's code
            assertTrue(ended.exitCode() > 128 && ended.exitCode() < 160, () -> what + ": " + ended);
            count(signal + ", before it began");
            return;
        }
        Path verdict = place.resolve("store/latest/verdict.json");
        boolean judged = Files.exists(verdict);
        String verdictJson = judged ? Files.readString(verdict) : "\"verdict\" : \"unknown\"";
        int right = Stream.of("valid", "invalid", "unknown")
                .filter(word -> verdictJson.contains("\"verdict\" : \"" + word + "\""))
                .mapToInt(List.of("valid", "invalid", "unknown")::indexOf)
                .findFirst()
                .orElseThrow(() -> new AssertionError(verdictJson));
        assertEquals(right, ended.exitCode(), () -> what + ": " + ended.output());
        assertTrue(ended.exitCode() != ExitCode.INVALID, () -> what + ": " + ended.output());
        count(signal + (judged ? ", judged" : ", before the workload"));
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
