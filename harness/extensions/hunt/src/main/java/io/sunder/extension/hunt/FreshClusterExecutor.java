package io.sunder.extension.hunt;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs each episode on a cluster of its own. The scenario file of a simulated episode replays it exactly. */
final class FreshClusterExecutor implements EpisodeExecutor {
    private record Executed(RunSettings settings, RunDirectory directory, CheckedHistory checked) {}

    private final OngoingRuns runs;

    /** The last episode, unless it has failed. */
    private Optional<Executed> last = Optional.empty();

    /** The files of the last episode's nodes. Most episodes find nothing, and so never reach the disk. */
    private Optional<NodesInMemory> nodes = Optional.empty();

    FreshClusterExecutor(OngoingRuns runs) {
        this.runs = runs;
    }

    @Override
    public CheckedHistory execute(RunSettings episode, RunDirectory directory, Supplier<Optional<Scenario>> next)
            throws InterruptedException {
        close();
        if (episode.runtime().has(Capability.SIMULATED_MACHINES)) {
            nodes = NodesInMemory.create(directory);
        }
        CheckedHistory checked = runs.record(episode, directory);
        last = Optional.of(new Executed(episode, directory, checked));
        return checked;
    }

    @Override
    public Path coverageDirectory() {
        return last.orElseThrow().directory.path();
    }

    @Override
    public void dumpViolated(RunDirectory directory) throws IOException {
        directory.dumpViolated(last.orElseThrow().checked.verdict());
    }

    @Override
    public void saveEvidence(RunDirectory directory, boolean complete) {
        releaseMemory();
        SimulationOptions options =
                SimulationOptions.DEFAULT.withFollowUp(complete ? FollowUp.REPORT_AND_REPLAY : FollowUp.REPORT);
        last.ifPresent(episode -> runs.conclude(episode.settings.withSimulation(options), directory, episode.checked));
    }

    @Override
    public void close() {
        last = Optional.empty();
        releaseMemory();
    }

    /** Moves the nodes' files to the episode's directory, unless that has been deleted. */
    private void releaseMemory() {
        if (nodes.isPresent()) {
            try (NodesInMemory memory = nodes.get()) {
                nodes = Optional.empty();
                memory.moveToDisk();
            } catch (IOException e) {
                throw new RunException("the nodes' files cannot be saved: " + IoReason.of(e), e);
            }
        }
    }
}
