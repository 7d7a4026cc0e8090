package io.sunder.harness.cli;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.run.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Interrupts and resumes a campaign on small clusters of the built-in broker. */
@Tag("integration")
class CampaignIT {
    /** A scenario whose runs end as expected. */
    private static final String CALM = """
            name: calm
            target: target-broker
            brokers: 1
            topics: [{name: orders, partitions: 1, replication-factor: 1}]
            workload: {name: log, rate: 50}
            min-acknowledged: 10
            time-limit: 5s
            """;

    /** A scenario that expects an anomaly that does not occur. */
    private static final String EXPECTS_ANOMALY = CALM.replace("calm", "in-vain") + "expect: invalid\n";

    /** A harness error in the last case. The case must be run again. */
    private static final String NO_RESULT = """
            {"scenario":"calm","seed":2,"status":"harness-error","expected":"valid","message":"no disk","seconds":1.0}
            """;

    private static final String KILLED = "nightly/runs/calm/20261204T220000.001Z";

    private static final String[] COMMAND = {"run", "scenarios", "--seeds", "1..2", "--folder", "nightly"};

    @TempDir
    private Path folder;

    @Test
    void resumesAfterAnInterruptAndReportsUnexpectedResults() throws IOException, InterruptedException {
        Files.createDirectory(folder.resolve("scenarios"));
        Files.writeString(folder.resolve("scenarios/calm.yaml"), CALM);
        Files.writeString(folder.resolve("scenarios/a-in-vain.yaml"), EXPECTS_ANOMALY);

        List<String> before = interruptAfterTheFirstResult();
        Files.createDirectories(folder.resolve(KILLED).resolve("nodes"));
        Files.writeString(folder.resolve("nightly/results.jsonl"), NO_RESULT, StandardOpenOption.APPEND);
        Ended ended = SunderProcess.run(folder, Duration.ofMinutes(3), COMMAND);

        List<String> results = results();
        assertEquals(before, results.subList(0, before.size()));
        assertEquals(5, new HashSet<>(results).size(), ended.output());
        assertEquals(5, results.size());
        assertSummaries(ended);

        Ended other = SunderProcess.run(folder, Duration.ofMinutes(1), withTarget("kafka:4.4.0"));
        assertEquals(ExitCode.USAGE, other.exitCode(), other.output());
        assertContains(other.output(), "has results of other settings");
        assertContains(other.output(), "kafka:4.4.0");
        assertEquals(5, results().size());
    }

    private List<String> interruptAfterTheFirstResult() throws IOException, InterruptedException {
        try (SunderProcess sunder = SunderProcess.start(folder, COMMAND)) {
            await().atMost(2, MINUTES)
                    .until(() -> !results().isEmpty() || !sunder.handle().isAlive());
            List<ProcessHandle> nodes = sunder.handle().descendants().toList();
            sunder.signal("INT");
            Ended ended = sunder.await(Duration.ofSeconds(30));

            assertTrue(nodes.stream().noneMatch(ProcessHandle::isAlive));
            // A failure before the interrupt decides the exit code, although most cases were not run.
            boolean found = results().get(0).contains("\"status\":\"valid\",\"expected\":\"invalid\"");
            assertEquals(found ? ExitCode.INVALID : ExitCode.UNKNOWN, ended.exitCode(), ended.output());
            assertTrue(!results().isEmpty() && results().size() < 4, ended.output());
            return results();
        }
    }

    /** On a slow machine a verdict may be unknown. The summaries must report that too. */
    private void assertSummaries(Ended ended) throws IOException {
        List<String> results = results();
        long failed = results.stream()
                .filter(line -> line.contains("\"status\":\"valid\",\"expected\":\"invalid\""))
                .count();
        long ok = results.stream()
                .filter(line -> line.contains("\"status\":\"valid\",\"expected\":\"valid\""))
                .count();
        assertTrue(failed > 0, ended.output());
        assertEquals(ExitCode.INVALID, ended.exitCode(), ended.output());
        assertContains(
                Files.readString(folder.resolve("nightly/junit.xml")),
                "tests=\"2\" failures=\"1\" errors=\"" + (ok == 2 ? 0 : 1) + "\"");
        String page = Files.readString(folder.resolve("nightly/summary.html"));
        assertContains(page, "in-vain");
        assertContains(page, "calm");
        assertContains(page, "Z/report.html");
        assertFalse(Files.exists(folder.resolve("nightly/runs/latest")), "an artefact would have the run twice");
        try (Stream<Path> kept = Files.list(folder.resolve("nightly/runs/in-vain"))) {
            // Both cases ended unexpectedly. The interrupted run was deleted.
            assertEquals(2, kept.filter(CampaignIT::isRun).count());
        }
        assertFalse(Files.exists(folder.resolve(KILLED)), "the incomplete run of a killed campaign was kept");
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    private static boolean isRun(Path path) {
        return RunDirectory.isName(path.getFileName().toString());
    }

    private static String[] withTarget(String target) {
        return Stream.concat(Stream.of(COMMAND), Stream.of("--target", target)).toArray(String[]::new);
    }

    private List<String> results() throws IOException {
        Path file = folder.resolve("nightly/results.jsonl");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
