package io.sunder.extension.simulation;

import io.sunder.extension.simulation.runtime.SimulationWorker;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/** One of the two passes of {@code ExactReplayIT}. Its JVM options are unique, so it has a worker of its own. */
public final class ReplayPass {
    /** A finished run. It has either a verdict, or the message of the simulator's failure. */
    public record Run(RunDirectory directory, Optional<Verdict> verdict, String failure) {}

    private final OngoingRuns runs = new OngoingRuns(RunReporter::new);
    private final String name;
    private final Path store;
    private final String marker;
    private final List<String> jvmOptions;
    private int count;

    public ReplayPass(String name, Path store, List<String> jvmOptions) {
        this.name = name;
        this.store = store;
        this.marker = "-Dsunder.replay.pass=" + name;
        this.jvmOptions = Stream.concat(Stream.of(marker), jvmOptions.stream()).toList();
    }

    /** Simulates a scenario and checks its history, without a replay or a report. */
    public Run run(String scenario, Level level) {
        RunSettings settings = new RunSettings(
                ScenarioFile.parse("scenario.yaml", scenario),
                store,
                new LinkEngine.Embedded(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                Runtimes.named("simulation"),
                ImageSettings.none(),
                jvmOptions,
                new SimulationOptions(level, OptionalInt.empty(), FollowUp.NONE));
        RunDirectory directory = RunDirectory.create(store, settings.scenario().name(), Instant.now());
        count++;
        try {
            return new Run(
                    directory, Optional.of(runs.simulate(settings, directory).verdict()), "");
        } catch (SunderException e) {
            return new Run(directory, Optional.empty(), String.valueOf(e.getMessage()));
        }
    }

    public int count() {
        return count;
    }

    /** Describes the memory of the worker. Its process id changes if a failure has ended the previous one. */
    public String describeMemory() {
        return SimulationWorker.processes().stream()
                .filter(this::owns)
                .map(worker -> "worker " + worker.pid() + " has " + residentMemory(worker))
                .collect(Collectors.joining(", ", name + " pass, after " + count + " runs: ", ""));
    }

    private static String residentMemory(ProcessHandle worker) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(worker.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .map(line ->
                            "an RSS of " + line.substring("VmRSS:".length()).strip())
                    .findFirst()
                    .orElse("exited");
        } catch (IOException e) {
            return "exited";
        }
    }

    /** {@link ProcessHandle#info} truncates long command lines. */
    private boolean owns(ProcessHandle worker) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(worker.pid()), "cmdline"))
                    .contains(marker);
        } catch (IOException exited) {
            return false;
        }
    }
}
