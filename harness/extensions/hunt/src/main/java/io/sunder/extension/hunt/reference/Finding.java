package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The violations of one run that have one {@link FailureMode}.
 *
 * @param sizes their numbers by anomaly, at least one; the most severe first, and broken invariants last
 */
record Finding(FailureMode failureMode, Map<AnomalyKind, Long> sizes) {

    Finding {
        if (sizes.isEmpty() || sizes.values().stream().anyMatch(size -> size < 0)) {
            throw new IllegalArgumentException("a finding needs an anomaly, and no negative size: " + sizes);
        }
        Map<AnomalyKind, Long> sorted =
                new TreeMap<>(Comparator.comparing(AnomalyKind::isInvariant).thenComparing(Comparator.naturalOrder()));
        sorted.putAll(sizes);
        sizes = Collections.unmodifiableMap(sorted);
    }

    /** The violations of a group that have one failure mode. */
    record Part(FailureMode failureMode, ViolationGroup group) {
        AnomalyKind anomaly() {
            return FindingCause.unified(group.signature().anomaly());
        }
    }

    /** Splits the groups of a run by failure mode, and keeps their order. */
    static List<Part> split(RunSummary run) {
        List<ViolationGroup> groups = run.findings().groups();
        List<Part> parts = new ArrayList<>();
        for (ViolationGroup group : groups) {
            Map<FailureMode, Map<String, Long>> split = new LinkedHashMap<>();
            group.counts()
                    .forEach((partition, count) -> split.computeIfAbsent(
                                    FailureMode.of(group, partition, groups), _ -> new HashMap<>())
                            .put(partition, count));
            split.forEach((failureMode, counts) -> parts.add(new Part(failureMode, group.withCounts(counts))));
        }
        return parts;
    }

    /** Returns one finding for each failure mode. */
    static List<Finding> of(List<Part> parts) {
        Map<FailureMode, Map<AnomalyKind, Long>> sizes = new LinkedHashMap<>();
        parts.forEach(part -> sizes.computeIfAbsent(part.failureMode, _ -> new HashMap<>())
                .merge(part.anomaly(), part.group.count(), Long::sum));
        return sizes.entrySet().stream()
                .map(each -> new Finding(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns whether this finding has the failure mode and the anomaly of a part, in any number. */
    boolean includes(Part part) {
        return failureMode.equals(part.failureMode) && sizes.containsKey(part.anomaly());
    }
}
