package io.sunder.extension.hunt;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.SunderException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs the episodes of one job. Tests substitute an implementation that needs no cluster. Not thread-safe. */
interface EpisodeExecutor extends AutoCloseable {
    /**
     * Runs an episode and checks its history.
     *
     * @param next called once the faults are healed; returns the following episode, so that it can be prepared
     * @throws SunderException if the episode cannot be carried out
     */
    CheckedHistory execute(RunSettings episode, RunDirectory directory, Supplier<Optional<Scenario>> next)
            throws InterruptedException;

    /** Returns the directory below which the last episode has written its code coverage. */
    Path coverageDirectory();

    /** Adds dumps of the partitions with violations to the last episode's directory. This may stop the cluster. */
    void dumpViolated(RunDirectory directory) throws IOException;

    /**
     * Adds the nodes' files to the last episode's directory, and a verdict and an HTML report if it was checked.
     *
     * @param complete whether to include the expensive evidence: a real cluster is stopped, and a simulation is
     *     replayed
     */
    void saveEvidence(RunDirectory directory, boolean complete) throws IOException;

    /** Stops the cluster, if there is one. The next episode starts a new one. */
    @Override
    void close();
}
