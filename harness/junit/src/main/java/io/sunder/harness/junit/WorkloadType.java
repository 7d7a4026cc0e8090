package io.sunder.harness.junit;

import io.sunder.harness.io.yaml.YamlValue;
import java.util.Optional;

/** What Sunder's own clients do during a test; see {@link SunderTest#workload}. */
public enum WorkloadType {
    /** That of the scenario, or {@link #LOG}. */
    DEFAULT,
    /** Producers write, consumers read assigned partitions, and other clients request end offsets. */
    LOG,
    /** Like {@link #LOG}, with clients that consume and produce in transactions. */
    TXN,
    /** Like {@link #LOG}, but the consumers form a group. */
    GROUP,
    /** Like {@link #LOG}, but the consumers form a share group (KIP-932). */
    SHARE,
    /** Like {@link #LOG}, but each consumer reads from the replica in its rack. It needs {@link SunderTest#racks}. */
    FOLLOWER_READ;

    /** Returns the name in scenario files, or empty for the default. */
    Optional<String> scenarioName() {
        return this == DEFAULT ? Optional.empty() : Optional.of(YamlValue.keyword(this));
    }
}
