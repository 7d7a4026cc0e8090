package io.sunder.extension.simulation;

import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.ScenarioRunner;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Simulates a scenario for a caller in another class loader, so its signature has only types of the JDK. The JUnit
 * extension calls it by reflection.
 */
public final class SimulationEntry {
    private SimulationEntry() {}

    /**
     * Runs a simulation to its end without any output, and saves its verdict and its report.
     *
     * @param scenario the text of a {@linkplain ScenarioWriter#portable portable} document
     * @param directory a new run directory
     */
    public static void run(String scenario, Duration readyTimeout, Path directory) throws InterruptedException {
        RunSettings settings = new RunSettings(
                ScenarioFile.parse("scenario.yaml", scenario),
                directory,
                new LinkEngine.Embedded(),
                readyTimeout,
                Runtimes.forExactReplay(),
                ImageSettings.none());
        ScenarioRunner run =
                new ScenarioRunner(settings, Console.silent(), new Interruption(), Clock.system(), new RunReporter());
        run.conclude(RunDirectory.of(directory), run.recordAndCheck(RunDirectory.of(directory)));
    }
}
