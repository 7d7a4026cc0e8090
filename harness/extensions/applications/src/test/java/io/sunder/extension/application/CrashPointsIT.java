package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.cli.ClientsIT;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.report.CrashPointSummary;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("applications")
class CrashPointsIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @BeforeEach
    void requireSimulator() {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);
    }

    private Ended sunder(String... arguments) throws IOException, InterruptedException {
        return SunderProcess.run(folder, LIMIT, arguments);
    }

    private Ended sweep(String mode, String... options) throws IOException, InterruptedException {
        LedgerScenario.write(folder, "command: " + LedgerScenario.command(mode), "");
        return sunder(Stream.concat(Stream.of("crash-points", "--trust", LedgerScenario.FILE), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Returns the result of each crash of the latest sweep. */
    private List<RunSummary> crashes() {
        return new ResultFile(folder.resolve("store/latest").resolve(CrashPointSummary.DIRECTORY)).latest();
    }

    private void assertACrashCauses(String anomaly, Ended ended) {
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.INVALID);
        assertThat(crashes())
                .as(ended.output())
                .anyMatch(crash -> crash.violations().containsKey(anomaly));
    }

    @Test
    void aCorrectApplicationHasNoWindowAndReplaysExactly() throws IOException, InterruptedException {
        Ended ended = sweep("idempotent");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
        assertThat(crashes()).map(RunSummary::status).containsOnly("valid");
        assertThat(ended.output()).contains("ledgerList (LedgerApplication.java:");
        assertThat(folder.resolve("store/latest/crash-points/junit.xml"))
                .content()
                .contains("failures=\"0\" errors=\"0\"", "ledger: a crash after OffsetCommit");
        Path original = folder.resolve("store/latest").toRealPath();
        Ended replayed = sunder("replay", "latest");
        Path replay = folder.resolve("store/latest").toRealPath();
        assertThat(replay).as(replayed.output()).isNotEqualTo(original);
        assertThat(ReplayComparison.of(original, replay).differences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "early-commit, A crash after OffsetCommit and before a write to ledgerList loses results.",
        "late-commit, A crash after a write to ledgerList and before OffsetCommit duplicates results."
    })
    void thePlantedWindowIsNamedAndConfirmed(String bug, String window) throws IOException, InterruptedException {
        Ended ended = sweep(bug);

        assertThat(ended.output())
                .contains(window, "LedgerApplication.main(LedgerApplication.java:", "  confirmed on processes");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.INVALID);
        assertThat(folder.resolve("store/latest/report.html")).content().contains(window, "crash-unsafe\"");
    }

    @Test
    void theWindowOfTheGuideHasFramesOfKafkaStreams() throws IOException, InterruptedException {
        Path scenario = ExampleApplicationsIT.built("streams").resolve("crash-points.yaml");

        assertThat(sunder("crash-points", "--trust", scenario.toAbsolutePath().toString())
                        .output())
                .contains(
                        "A crash after Produce to invoices and before OffsetCommit duplicates results.",
                        "after Produce to invoices: at org.apache.kafka.streams.");
    }

    @Test
    void aWindowBetweenAWriteAndARenameIsFound() throws IOException, InterruptedException {
        assertThat(sweep("marker").output())
                .contains(
                        "A crash after a write to ledgerList and before the replacement of done-N duplicates results.");
    }

    @Test
    void aCommitInsideABatchIsFoundWithoutAHint() throws IOException, InterruptedException {
        Ended ended = sweep("commit-each");

        assertACrashCauses("lost-result", ended);
        assertThat(ended.output())
                .contains("while the application works off a backlog")
                .doesNotContain("diverged");
    }

    @Test
    void aWorkerThatLagsBehindARareAutomaticCommitIsFoundWithoutAHint() throws IOException, InterruptedException {
        Ended ended = sweep("worker");

        assertACrashCauses("lost-result", ended);
        assertThat(ended.output()).contains("rarely commits offsets", "while its sends are slow");
    }

    @Test
    void aCommitThatAwaitsOnlyOneOfTwoSendsIsFound() throws IOException, InterruptedException {
        LedgerScenario.write(folder, "command: " + LedgerScenario.command("two-topics"), "");
        Path file = folder.resolve(LedgerScenario.FILE);
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst("results: .*", "outputs: [{topic: first}, {topic: second}]")
                        .replace("exactly-once", "at-least-once"));

        Ended ended = sunder("crash-points", "--trust", LedgerScenario.FILE);

        assertACrashCauses("lost-result", ended);
        assertThat(ended.output()).contains("while its sends are slow", "first: ");
    }

    @Test
    void anEffectAfterTheTimeLimitIsUndecided() throws IOException, InterruptedException {
        Ended ended = sweep("rare-commit", "--keep-faults");

        assertThat(ended.output()).containsPattern("before OffsetCommit.*, which occurs only outside the schedule");
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void aProgramWithoutPointsIsUndecided() throws IOException, InterruptedException {
        LedgerScenario.write(
                folder,
                "programs: {ledger: {command: '" + LedgerScenario.command("idempotent")
                        + "'}, web: {command: sleep 600}}",
                "");

        Ended ended = sunder("crash-points", "--trust", LedgerScenario.FILE, "--runtime=process", "--keep-faults");

        assertThat(ended.output()).contains("the program web was never crashed").doesNotContain("program ledger");
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void anInterruptedSweepOfAllPointsContinues() throws IOException, InterruptedException {
        LedgerScenario.simulate(folder, "idempotent", "");
        String[] command = {"crash-points", "store/latest", "--all"};
        try (SunderProcess sunder = SunderProcess.start(folder, command)) {
            await().atMost(LIMIT).until(() -> sunder.output().contains(" safe "));
            sunder.signal("INT");
            assertThat(sunder.await(LIMIT).output()).doesNotContain("no unsafe window");
        }

        Ended ended = sunder(command);

        assertThat(ended.output())
                .contains("results of an interrupted command count")
                .containsPattern("no unsafe window at (\\d+) of \\1 points");
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
    }

    @Test
    void aPointIsNotSafeIfItsRunHasDiverged() throws IOException, InterruptedException {
        LedgerScenario.simulate(folder, "idempotent", "");
        Path points = folder.resolve("store/latest/application/crash-points.jsonl");
        Files.writeString(points, Files.readString(points).replaceAll("\"hash\":-?\\d+", "\"hash\":1"));

        Ended ended = sunder("crash-points", "store/latest");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(crashes()).map(RunSummary::status).containsOnly("unknown");
    }

    @Test
    void thePointsOfAnotherBuildAreRefused() throws IOException, InterruptedException {
        LedgerScenario.simulate(folder, "idempotent", "");
        Path saved = folder.resolve("store/latest/simulation.json");
        Files.writeString(saved, Files.readString(saved).replaceAll("\"application\" *: *\"", "$0old-"));

        Ended ended = sunder("crash-points", "store/latest");

        assertThat(ended.output()).contains("another build of the application");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theEarlyCommitOfThePythonExampleIsFoundOnProcesses() throws IOException, InterruptedException {
        Path scenario = ClientsIT.EXAMPLES.resolve("sqlite/crash-points.yaml").toAbsolutePath();

        try (SunderProcess sunder = SunderProcess.start(
                folder, ExampleApplicationsIT.python(), "crash-points", "--trust", scenario.toString())) {
            assertThat(sunder.await(LIMIT).output())
                    .contains("using real nodes", "A crash just after OffsetCommit loses results.");
        }
    }
}
