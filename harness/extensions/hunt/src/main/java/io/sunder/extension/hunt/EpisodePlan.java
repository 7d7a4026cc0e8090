package io.sunder.extension.hunt;

import io.sunder.extension.hunt.feature.FeatureSet;
import io.sunder.extension.hunt.template.FaultTemplate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The features and the faults of one episode. An {@link EpisodeGenerator} creates plans and
 * turns them into scenarios.
 *
 * @param faults ordered by start time
 */
record EpisodePlan(FeatureSet features, List<PlannedFault> faults) {
    static final int MAX_START_MS = 5_000;
    static final int MAX_END_MS = 8_000;
    private static final int MIN_DURATION_MS = 100;

    /**
     * One fault of a plan. Times outside the episode are clamped.
     *
     * @param startMs the delay after the first sends of the episode were acknowledged
     * @param template the name of a {@link FaultTemplate}
     * @param seed determines the fault that the template generates
     */
    record PlannedFault(int startMs, int durationMs, String template, long seed) {
        PlannedFault {
            startMs = Math.max(0, Math.min(MAX_START_MS, startMs));
            durationMs = Math.max(MIN_DURATION_MS, Math.min(MAX_END_MS - startMs, durationMs));
        }
    }

    EpisodePlan {
        faults = faults.stream()
                .sorted(Comparator.comparingInt(PlannedFault::startMs))
                .toList();
    }

    /** Returns the names of its features and fault templates. */
    Set<String> names() {
        Set<String> names = new HashSet<>(features.names());
        faults.forEach(fault -> names.add(fault.template()));
        return names;
    }
}
