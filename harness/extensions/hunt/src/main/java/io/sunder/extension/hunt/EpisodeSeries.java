package io.sunder.extension.hunt;

import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.Verdict;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The episodes of a hunt, one at a time, for comparing runtimes. The plans depend only on the seed, so they have
 * none of the faults that need a simulation. Findings are neither saved nor shrunk. Not thread-safe.
 */
public final class EpisodeSeries {
    private static final int MAX_DRAWS = 50;

    private final HuntSettings settings;
    private final EpisodeGenerator plans;
    private final EpisodeGenerator scenarios;
    private final OngoingRuns runs;
    private int episodes;

    /**
     * Creates a series. The first simulated episode starts its worker.
     *
     * @param directory receives temporary files
     */
    public EpisodeSeries(String target, long seed, ClusterRuntime runtime, Path directory, OngoingRuns runs) {
        this.settings = settings(target, seed, runtime, directory);
        this.plans = new EpisodeGenerator(settings(target, seed, Runtimes.named("process"), directory));
        this.scenarios = new EpisodeGenerator(settings);
        this.runs = runs;
    }

    private static HuntSettings settings(String target, long seed, ClusterRuntime runtime, Path directory) {
        return new HuntSettings(
                target,
                Map.of(),
                List.of(),
                FeatureChoice.RANDOM,
                Duration.ZERO,
                1,
                seed,
                Baseline.NONE,
                false,
                directory,
                Optional.empty(),
                runtime);
    }

    /**
     * Runs and checks the next episode.
     *
     * @throws SunderException if the episode cannot be carried out; the series can continue
     */
    public Verdict next() throws InterruptedException {
        int episode = ++episodes;
        RunDirectory directory = RunDirectory.create(settings.directory().resolve("runs"), Hunt.NAME, Instant.now());
        Optional<NodesInMemory> nodes = NodesInMemory.create(settings.runtime(), directory);
        try {
            return runs.record(settings.episode(scenario(episode)), directory).verdict();
        } finally {
            nodes.ifPresent(NodesInMemory::close);
            directory.delete();
        }
    }

    /** Returns the scenario of an episode: that of its first plan which the target supports. */
    Scenario scenario(int episode) {
        RandomDraws draws = new RandomDraws(Clock.system().random(settings.seed(), episode));
        for (int draw = 1; ; draw++) {
            try {
                return scenarios.scenario(plans.draw(draws), episode);
            } catch (ScenarioException unsupported) {
                if (draw == MAX_DRAWS) {
                    throw unsupported;
                }
            }
        }
    }
}
