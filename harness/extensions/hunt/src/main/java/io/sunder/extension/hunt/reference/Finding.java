package io.sunder.extension.hunt.reference;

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
import java.util.function.UnaryOperator;

/**
 * The violations of one run that have one cause.
 *
 * @param sizes their numbers by anomaly, at least one; the most severe first, and broken invariants last
 */
record Finding(ComparedCause cause, Map<AnomalyKind, Long> sizes) {

    Finding {
        if (sizes.isEmpty() || sizes.values().stream().anyMatch(size -> size < 0)) {
            throw new IllegalArgumentException("a finding needs an anomaly, and no negative size: " + sizes);
        }
        Map<AnomalyKind, Long> sorted =
                new TreeMap<>(Comparator.comparing(AnomalyKind::isInvariant).thenComparing(Comparator.naturalOrder()));
        sorted.putAll(sizes);
        sizes = Collections.unmodifiableMap(sorted);
    }

    /** The violations of a group that have one cause. */
    record Part(ComparedCause cause, ViolationGroup group) {}

    /** Splits the groups of a run by cause, and keeps their order. */
    static List<Part> split(List<ViolationGroup> groups, UnaryOperator<String> topicName) {
        List<Part> parts = new ArrayList<>();
        for (ViolationGroup group : groups) {
            Map<ComparedCause, Map<String, Long>> byCause = new LinkedHashMap<>();
            group.counts()
                    .forEach((partition, count) -> byCause.computeIfAbsent(
                                    ComparedCause.of(group, partition, groups, topicName), unused -> new HashMap<>())
                            .put(partition, count));
            byCause.forEach((cause, counts) -> parts.add(new Part(cause, group.withCounts(counts))));
        }
        return parts;
    }

    /** Returns one finding for each cause. */
    static List<Finding> of(List<Part> parts) {
        Map<ComparedCause, Map<AnomalyKind, Long>> sizes = new LinkedHashMap<>();
        parts.forEach(part -> sizes.computeIfAbsent(part.cause, unused -> new HashMap<>())
                .merge(unified(part.group.signature().anomaly()), part.group.count(), Long::sum));
        return sizes.entrySet().stream()
                .map(each -> new Finding(each.getKey(), each.getValue()))
                .toList();
    }

    /** Whether a lost record had been read depends on timing, so all kinds of loss count as one. */
    static AnomalyKind unified(AnomalyKind anomaly) {
        return anomaly.isLoss() ? AnomalyKind.LOST_WRITE : anomaly;
    }

    /** Returns whether this finding has the cause and the anomaly of a part, in any number. */
    boolean includes(Part part) {
        return cause.equals(part.cause)
                && sizes.containsKey(unified(part.group.signature().anomaly()));
    }
}
