package io.sunder.harness.scenario;

import io.sunder.workloads.workload.Workload;
import java.util.List;

/**
 * The settings of nodes, topics and clients that a run passes on without requiring that they have an effect, such as
 * those of a plug-in.
 *
 * @param patterns names, and prefixes that are followed by {@code *}
 */
public record UncheckedSettings(List<String> patterns) {
    /** The key in a scenario file. */
    public static final String KEY = "unchecked-settings";

    public static final UncheckedSettings ALL = new UncheckedSettings(List.of("*"));

    public UncheckedSettings {
        patterns = patterns.stream().distinct().sorted().toList();
    }

    /** Returns whether a setting need not have an effect. The name has no node, as in {@code NAME@2}. */
    public boolean covers(String name) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.endsWith("*")
                        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                        : name.equals(pattern));
    }

    /** Returns whether a written rate is only an upper limit. It is no setting of Kafka, so no prefix stands for it. */
    public boolean coversRate() {
        return patterns.contains(Workload.RATE.key());
    }
}
