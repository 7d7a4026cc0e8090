package io.sunder.extension.hunt;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.random.RandomDraws;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.time.Clock;

/** The source of a hunt's episodes: random features, or the user's scenario. Thread-safe. */
sealed interface Episodes permits EpisodeGenerator, ScenarioEpisodes {
    /** Throws {@link UsageException} or {@link ScenarioException} if no episode can run with these settings. */
    static Episodes of(HuntSettings settings) {
        return settings.base()
                .<Episodes>map(base -> new ScenarioEpisodes(base, settings))
                .orElseGet(() -> new EpisodeGenerator(settings));
    }

    /** Draws the plan of an episode. */
    EpisodePlan draw(RandomDraws draws);

    /** Returns the plan of an episode of the hunt with a seed. It depends on the episode's number, so shards differ. */
    default EpisodePlan plan(long huntSeed, int episode) {
        return draw(new RandomDraws(Clock.system().random(huntSeed, episode)));
    }

    /**
     * Builds the scenario of a plan.
     *
     * @throws ScenarioException if the target supports none of the faults
     */
    Scenario scenario(EpisodePlan plan, long seed);
}
