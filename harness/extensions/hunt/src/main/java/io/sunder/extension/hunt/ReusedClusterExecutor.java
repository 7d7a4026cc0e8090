package io.sunder.extension.hunt;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.ReusableCluster;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs episodes on one cluster, and replaces it after many episodes or if it cannot run and trace the next one. */
final class ReusedClusterExecutor implements EpisodeExecutor {
    /** Bounds the disk space of a cluster. */
    static final int MAX_EPISODES_PER_CLUSTER = 40;

    private final OngoingRuns runs;
    private @Nullable ReusableCluster cluster;
    private Optional<CheckedHistory> checked = Optional.empty();
    private int episodes;

    ReusedClusterExecutor(OngoingRuns runs) {
        this.runs = runs;
    }

    @Override
    public CheckedHistory execute(RunSettings episode, RunDirectory directory, Supplier<Optional<Scenario>> next)
            throws InterruptedException {
        checked = Optional.empty();
        if (cluster != null
                && (episodes >= MAX_EPISODES_PER_CLUSTER
                        || !cluster.supports(episode.scenario())
                        || cluster.hasTraceFailed())) {
            close();
        }
        if (cluster == null) {
            cluster = new ReusableCluster(episode, runs, directory);
        }
        episodes++;
        checked = Optional.of(cluster.execute(episode.scenario(), directory, new UntilHealed(next)));
        return checked.get();
    }

    @Override
    public Path coverageDirectory() {
        return Objects.requireNonNull(cluster).nodes();
    }

    @Override
    public void dumpViolated(RunDirectory directory) throws IOException {
        if (Objects.requireNonNull(cluster).hasSmallDisks()) {
            saveEvidence(directory, true);
        } else {
            cluster.dumpViolated(directory, checked.orElseThrow());
        }
    }

    @Override
    public void saveEvidence(RunDirectory directory, boolean complete) throws IOException {
        if (cluster == null || Files.exists(directory.nodes())) {
            return;
        }
        if (complete || checked.isEmpty() || cluster.hasSmallDisks()) {
            cluster.stopAndSaveTo(directory, checked);
            close();
        } else {
            cluster.copyInto(directory, checked.get());
        }
    }

    @Override
    public void close() {
        ReusableCluster closing = cluster;
        cluster = null;
        episodes = 0;
        if (closing != null) {
            closing.close();
        }
    }

    /** Stops the load shortly after the last fault is healed. */
    private final class UntilHealed implements RunListener {
        private final Supplier<Optional<Scenario>> next;
        private Optional<LiveRun> live = Optional.empty();

        UntilHealed(Supplier<Optional<Scenario>> next) {
            this.next = next;
        }

        @Override
        public void started(LiveRun run) {
            live = Optional.of(run);
        }

        @Override
        public boolean isOver(Duration elapsed) {
            LiveRun run = live.orElseThrow();
            boolean healed = run.nemesis()
                    .lastHeal()
                    .filter(end -> elapsed.minus(end).compareTo(EpisodeGenerator.LOAD_AFTER_LAST_HEAL) > 0)
                    .isPresent();
            return elapsed.compareTo(run.scenario().limits().time()) >= 0 || (healed && elapsed.toSeconds() >= 1);
        }

        /** Creates the next episode's topic during the final read and the check. Its faults would disturb the read. */
        @Override
        public void healed() {
            if (episodes < MAX_EPISODES_PER_CLUSTER) {
                ReusableCluster running = Objects.requireNonNull(cluster);
                next.get().filter(running::supports).ifPresent(running::prepare);
            }
        }

        /** Sending would slow down the restarts on a small machine. */
        @Override
        public void healing(Runnable pauseSending) {
            pauseSending.run();
        }
    }
}
