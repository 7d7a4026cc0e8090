package io.sunder.harness.runner;

import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.histories.history.SunderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The automatic replay of a simulated run with a violation, which shows whether its seed reproduces it. */
final class FindingReplay {
    /** The directory of the replay within the run's. It is kept only if the replay has diverged. */
    private static final String DIRECTORY = "diverged-replay";

    /** Its name until the comparison, so that a killed process leaves no claim that a replay has diverged. */
    private static final String DRAFT = "unfinished-replay";

    private FindingReplay() {}

    /**
     * Replays a run, and saves the {@link ReplayComparison} in its directory. Saves nothing if a stop is requested.
     *
     * @param simulation records the run again, in the context that it is given
     */
    static void save(RunContext run, Consumer<RunContext> simulation) throws IOException {
        Path original = run.directory().path();
        DirectoryTree.delete(original.resolve(DIRECTORY));
        DirectoryTree.delete(original.resolve(DRAFT));
        Path replay = Files.createDirectory(original.resolve(DRAFT));
        run.console().progressIfSlow("replaying the finding");
        ReplayComparison comparison;
        try {
            RunSettings settings = run.settings().withSimulation(SimulationOptions.DEFAULT);
            simulation.accept(
                    new RunContext(settings, RunDirectory.of(replay), Console.silent(), run.stop(), run.clock()));
            comparison = ReplayComparison.of(original, replay);
        } catch (StoppedException e) {
            DirectoryTree.delete(replay);
            return;
        } catch (SunderException e) {
            comparison = ReplayComparison.failed(String.valueOf(e.getMessage()));
        }
        comparison.write(original);
        if (comparison.exact()) {
            DirectoryTree.delete(replay);
        } else {
            NodeData.condense(Files.move(replay, original.resolve(DIRECTORY)), List.of(), false);
        }
    }
}
