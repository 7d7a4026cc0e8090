package io.sunder.harness.hunt;

import io.sunder.harness.nemesis.RandomDraws;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Plans the episodes of a simulated hunt that replay an earlier one up to a rare state, and continue with other
 * choices. A state that took many episodes to reach is then tried with several faults. Thread-safe.
 */
final class Branches {
    /** The share of the episodes that branch, as long as there are rare states. */
    private static final double SHARE = 0.2;

    /** A state is rare if at most one in this many episodes has reached it, or has branched at it. */
    private static final int RARITY = 10;

    private static final int MAX_BRANCHES_PER_STATE = 4;

    /** The maximum number of branches in one plan. Each makes the episode longer. */
    private static final int MAX_DEPTH = 2;

    /** The place at which an episode reached a state. */
    private record Origin(EpisodePlan plan, long seed, int timeMs) {}

    private final EpisodeGenerator generator;
    private final Map<String, Origin> origins = new TreeMap<>();
    private final Map<String, Integer> reached = new HashMap<>();
    private final Map<String, Integer> branched = new HashMap<>();
    private int episodes;

    Branches(EpisodeGenerator generator) {
        this.generator = generator;
    }

    /** Learns from an episode whose scenario had this seed. A finding is no origin, because a branch would repeat it. */
    void learn(EpisodePlan plan, long seed, CheckedHistory checked) {
        if (checked.verdict().outcome() == Outcome.VALID) {
            int lastBranchMs = plan.branches().stream()
                    .mapToInt(EpisodePlan.Branch::atMs)
                    .max()
                    .orElse(0);
            learn(plan, seed, PartitionStates.firstTimesMs(checked.history(), lastBranchMs));
        }
    }

    synchronized void learn(EpisodePlan plan, long seed, Map<String, Integer> firstTimesMs) {
        episodes++;
        firstTimesMs.keySet().forEach(state -> reached.merge(state, 1, Integer::sum));
        if (plan.branches().size() < MAX_DEPTH && generator.allowsBranches(plan)) {
            firstTimesMs.forEach((state, timeMs) -> origins.put(state, new Origin(plan, seed, timeMs)));
        }
    }

    /** Returns a branch at the rarest state, or empty if the next episode should be a new one. */
    synchronized Optional<EpisodePlan> next(RandomDraws draws) {
        Optional<String> rarest = origins.keySet().stream()
                .filter(state -> visits(state) * RARITY <= episodes)
                .filter(state -> branched.getOrDefault(state, 0) < MAX_BRANCHES_PER_STATE)
                .min(Comparator.comparingInt(this::visits));
        if (rarest.isEmpty() || !draws.happens(SHARE)) {
            return Optional.empty();
        }
        branched.merge(rarest.get(), 1, Integer::sum);
        return rarest.map(origins::get).map(origin -> generator.branch(origin.plan, origin.seed, origin.timeMs, draws));
    }

    private int visits(String state) {
        return reached.getOrDefault(state, 0) + branched.getOrDefault(state, 0);
    }
}
