package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

    private Ended simulate(String mode) throws IOException, InterruptedException {
        return LedgerScenario.simulate(folder, mode, "");
    }

    private Ended sweep(String mode) throws IOException, InterruptedException {
        Ended base = simulate(mode);
        assertThat(base.exitCode()).as(base.output()).isEqualTo(ExitCode.VALID);
        return SunderProcess.run(folder, LIMIT, "replay", "latest", "--crash-points");
    }

    @Test
    void aCorrectApplicationIsSafeAndReplaysExactly() throws IOException, InterruptedException {
        Ended ended = sweep("idempotent");

        assertThat(ended.output())
                .containsPattern("Safe at (\\d+) of \\1 points")
                .contains("before a write to ledgerList");
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
        assertThat(SunderProcess.run(folder, LIMIT, "replay", "latest").output())
                .contains("exact: the same trace hash");
    }

    @ParameterizedTest
    @CsvSource({
        "early-commit, A crash after OffsetCommit and before a write to ledgerList loses results.",
        "late-commit, A crash after a write to ledgerList and before OffsetCommit duplicates results."
    })
    void thePlantedWindowIsNamedAndConfirmed(String bug, String window) throws IOException, InterruptedException {
        Ended ended = sweep(bug);

        assertThat(ended.output())
                .contains(window, "LedgerApplication.main(LedgerApplication.java:", "    confirmed on processes");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.INVALID);
        assertThat(folder.resolve("store/latest/report.html")).content().contains(window, "crash-unsafe\"");
    }

    @Test
    void theWindowOfTheGuideHasFramesOfKafkaStreams() throws IOException, InterruptedException {
        Path scenario = ExampleApplicationsIT.built("streams").resolve("crash-points.yaml");
        SunderProcess.run(folder, LIMIT, "run", scenario.toAbsolutePath().toString(), "--runtime=simulation");

        assertThat(SunderProcess.run(folder, LIMIT, "replay", "latest", "--crash-points")
                        .output())
                .contains(
                        "Safe at 3 of 8 points.",
                        "A crash after Produce and before OffsetCommit duplicates results.",
                        "after Produce: at org.apache.kafka.streams.");
    }

    @Test
    void aWindowBetweenAWriteAndARenameIsFound() throws IOException, InterruptedException {
        assertThat(sweep("marker").output())
                .contains(
                        "A crash after a write to ledgerList and before the replacement of done-N duplicates results.");
    }

    @Test
    void aCommitInsideABatchIsFoundIfTheRunHasABacklog() throws IOException, InterruptedException {
        LedgerScenario.simulate(folder, "commit-each", "faults: [{at: 1s, pause: instance(1), for: 1600ms}]");

        assertThat(SunderProcess.run(folder, LIMIT, "replay", "latest", "--crash-points")
                        .output())
                .contains("loses results.")
                .doesNotContain("diverged");
    }

    @Test
    void anEffectAfterTheTimeLimitIsUndecided() throws IOException, InterruptedException {
        Ended ended = sweep("rare-commit");

        assertThat(ended.output()).contains("OffsetCommit occurs only outside the schedule");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void aProgramWithoutPointsIsUndecided() throws IOException, InterruptedException {
        LedgerScenario.write(
                folder,
                "programs: {ledger: {command: '" + LedgerScenario.command("idempotent")
                        + "'}, web: {command: sleep 600}}",
                "");
        SunderProcess.run(folder, LIMIT, "run", LedgerScenario.FILE, "--runtime=process");

        Ended ended = SunderProcess.run(folder, LIMIT, "replay", "latest", "--crash-points");

        assertThat(ended.output())
                .contains("the program web has no crash point")
                .doesNotContain("program ledger");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void anInterruptedSweepOfAllPointsContinues() throws IOException, InterruptedException {
        simulate("idempotent");
        String[] command = {"replay", "latest", "--crash-points=all"};
        try (SunderProcess sunder = SunderProcess.start(folder, command)) {
            await().atMost(LIMIT).until(() -> sunder.output().contains(" safe "));
            sunder.signal("INT");
            assertThat(sunder.await(LIMIT).output()).doesNotContain("Safe at");
        }

        Ended ended = SunderProcess.run(folder, LIMIT, command);

        assertThat(ended.output())
                .contains("results of an interrupted command count")
                .containsPattern("(?s)trying (\\d+) of \\1\n.*Safe at \\1 of \\1 points");
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.VALID);
    }

    @Test
    void aPointIsNotSafeIfItsRunHasDiverged() throws IOException, InterruptedException {
        simulate("idempotent");
        Path points = folder.resolve("store/latest/application/crash-points.jsonl");
        Files.writeString(points, Files.readString(points).replaceAll("\"hash\":-?\\d+", "\"hash\":1"));

        Ended ended = SunderProcess.run(folder, LIMIT, "replay", "latest", "--crash-points");

        assertThat(ended.output()).contains("Safe at 0 of", "the run diverged before the crash");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void thePointsOfAnotherBuildAreRefused() throws IOException, InterruptedException {
        simulate("idempotent");
        Path saved = folder.resolve("store/latest/simulation.json");
        Files.writeString(saved, Files.readString(saved).replaceAll("\"application\" *: *\"", "$0old-"));

        Ended ended = SunderProcess.run(folder, LIMIT, "replay", "latest", "--crash-points");

        assertThat(ended.output()).contains("another build of the application");
        assertThat(ended.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theEarlyCommitOfThePythonExampleIsFoundOnProcesses() throws IOException, InterruptedException {
        String scenario = ClientsIT.EXAMPLES
                .resolve("sqlite/crash-points.yaml")
                .toAbsolutePath()
                .toString();
        String output = "";
        for (String[] command : new String[][] {{"run", scenario}, {"replay", "latest", "--crash-points"}}) {
            try (SunderProcess sunder = SunderProcess.start(folder, ExampleApplicationsIT.python(), command)) {
                output = sunder.await(LIMIT).output();
            }
        }

        assertThat(output).contains("A crash just after OffsetCommit loses results.", "only the requests OffsetCommit");
    }
}
