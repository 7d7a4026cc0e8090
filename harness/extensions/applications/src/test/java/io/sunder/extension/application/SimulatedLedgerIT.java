package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.SavedVerdict;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Simulates an application that commits too early, kills it, and replays the finding. */
@Tag("ci")
class SimulatedLedgerIT {
    @Test
    void aFaultFreeRunOnASecondClusterShowsALoss(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException, InterruptedException {
        assumeTrue(SimulatorJdk.find().isPresent(), SimulatorJdk::advice);

        Ended ended = LedgerScenario.simulate(folder, "early-commit", """
              expected: fault-free-run
            faults:
              - {when: {event: {is: response, api: OffsetCommit, receiver: instance(1)}}, kill: event(receiver), restart-after: 1s}""");

        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(ExitCode.INVALID);
        assertThat(SavedVerdict.latest(folder.resolve("store")).violations()).containsOnly(entry("lost-result", 1L));
        RunDirectory run = RunDirectory.of(folder.resolve("store/latest").toRealPath());
        assertThat(run.faultFree()).isDirectory();
        assertThat(ReplayComparison.read(run.path()).map(ReplayComparison::exact))
                .contains(true);
    }
}
