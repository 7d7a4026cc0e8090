package io.sunder.harness.fault;

import io.sunder.harness.fault.Administrator.SettingsOwner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Learns of each action of a fault that can change the contract of a topic, before it can take effect. */
public interface ContractListener {
    /** Ignores all actions. */
    ContractListener NONE = new ContractListener() {};

    /** Announces a request to set the entries that have a value, and to delete the others. */
    default void settingsRequested(SettingsOwner owner, Map<String, Optional<String>> changes) {}

    /** Announces a request to reassign a partition or, without replicas, to cancel its reassignment. */
    default void replicasRequested(String partition, Optional<List<Integer>> replicas) {}

    /** Announces that clocks are shifted, so that records can seem older by that much. */
    default void clocksSkewed(Duration by) {}
}
