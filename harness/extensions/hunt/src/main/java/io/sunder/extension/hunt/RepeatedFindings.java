package io.sunder.extension.hunt;

import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.Proportion;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The features that keep giving the same finding. Their episodes teach little, and often end early or take long, so a
 * hunt draws them less often.
 *
 * @param hits for each such feature or fault template, the number of its episodes that had the finding
 */
record RepeatedFindings(Map<String, Integer> hits) {
    private static final int MIN_HITS = 3;

    /** A feature is associated with a finding if at least this fraction of its episodes have that finding. */
    private static final double MIN_RATE = 0.25;

    /** The level of Fisher's test that the finding is rarer without the feature. */
    private static final double LEVEL = 0.01;

    /** No feature disappears, because it may also lead to other bugs. */
    private static final double MIN_ACCEPTANCE = 0.1;

    /** The features and fault templates of an episode, and the causes of its findings. */
    record Episode(Set<String> features, List<FindingCause> causes) {}

    /** How often one cause has shown in the episodes with a feature, and in the others. */
    private record Association(String feature, Proportion with, Proportion without) {
        boolean isFrequent() {
            return with.hits() >= MIN_HITS && with.hits() >= MIN_RATE * with.runs();
        }

        double p() {
            return without.pLower(with);
        }
    }

    /** Finds, for each cause, the one feature that goes with it most clearly. */
    static RepeatedFindings of(List<Episode> episodes) {
        Map<String, Long> drawn = count(episodes);
        Map<String, Integer> hits = new TreeMap<>();
        for (FindingCause cause : episodes.stream()
                .flatMap(each -> each.causes.stream())
                .distinct()
                .toList()) {
            List<Episode> found = episodes.stream()
                    .filter(each -> each.causes.contains(cause))
                    .toList();
            count(found).entrySet().stream()
                    .map(feature -> {
                        int with = Objects.requireNonNull(drawn.get(feature.getKey()))
                                .intValue();
                        int shown = feature.getValue().intValue();
                        return new Association(
                                feature.getKey(),
                                new Proportion(shown, with),
                                new Proportion(found.size() - shown, episodes.size() - with));
                    })
                    .filter(association -> association.isFrequent() && association.p() <= LEVEL)
                    .min(Comparator.comparingDouble(Association::p))
                    .ifPresent(best -> hits.merge(best.feature, best.with.hits(), Math::max));
        }
        return new RepeatedFindings(hits);
    }

    /** Returns the number of episodes with each feature, sorted by name. */
    private static Map<String, Long> count(List<Episode> episodes) {
        return episodes.stream()
                .flatMap(each -> each.features.stream())
                .collect(Collectors.groupingBy(feature -> feature, TreeMap::new, Collectors.counting()));
    }

    /** Returns the probability with which a draw with these features is accepted: 1/n after n findings. */
    double acceptance(Set<String> features) {
        int most = features.stream()
                .mapToInt(feature -> hits.getOrDefault(feature, 1))
                .reduce(1, Math::max);
        return Math.max(MIN_ACCEPTANCE, 1.0 / most);
    }
}
