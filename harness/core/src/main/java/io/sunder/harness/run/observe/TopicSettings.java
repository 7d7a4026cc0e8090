package io.sunder.harness.run.observe;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.run.plan.TopicContracts;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The latest settings of one topic, as far as they are known, and the contract that they give. Not thread-safe. */
final class TopicSettings {
    private final TopicContracts contracts;
    private final TopicSpec topic;
    private final Map<String, String> initial;

    /** The numbers of replicas that each reassigned partition may end up with. */
    private final Map<String, Set<Integer>> replicaCounts = new HashMap<>();

    private final Set<Integer> requestedCounts = new HashSet<>();

    /** The distinct configurations that the brokers have, or will have. */
    private List<Map<String, String>> configurations;

    TopicSettings(TopicContracts contracts, TopicSpec topic) {
        this.contracts = contracts;
        this.topic = topic;
        this.initial = contracts.initialConfiguration(topic);
        this.configurations = List.of(initial);
    }

    Map<String, String> initial() {
        return initial;
    }

    /**
     * Adopts the dynamic values of the metadata log, and returns whether they change the configuration.
     *
     * @param before the dynamic values that the initial configuration includes
     * @param now the dynamic values on each broker
     * @param defaults the values that apply if there is no dynamic one; Kafka's defaults need not be listed
     */
    boolean commit(Map<String, String> before, List<Map<String, String>> now, Map<String, String> defaults) {
        List<Map<String, String>> previous = configurations;
        configurations = now.stream()
                .map(dynamic -> changed(initial, differences(before, dynamic), defaults))
                .toList();
        return !configurations.equals(previous);
    }

    /** Sets the entries that have a value, and restores the initial value of the others. */
    void change(Map<String, Optional<String>> changes) {
        configurations = List.of(changed(configurations.get(0), changes, initial));
    }

    /** Returns the changes of the settings that determine a contract. An empty value stands for a removal. */
    static Map<String, Optional<String>> differences(Map<String, String> before, Map<String, String> after) {
        Map<String, Optional<String>> changes = new HashMap<>();
        DynamicSettings.BROKER_NAMES.keySet().stream()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .forEach(name -> changes.put(name, Optional.ofNullable(after.get(name))));
        return changes;
    }

    private static Map<String, String> changed(
            Map<String, String> config, Map<String, Optional<String>> changes, Map<String, String> defaults) {
        Map<String, String> changed = new HashMap<>(config);
        changes.forEach((name, value) -> changed.compute(name, (key, old) -> value.orElse(defaults.get(key))));
        return changed;
    }

    /** Adds a reassignment. After a cancellation, the partition may have the replicas of any earlier request. */
    void reassign(String partition, Optional<List<Integer>> replicas) {
        replicas.ifPresent(ids -> requestedCounts.add(ids.size()));
        replicaCounts.put(partition, replicas.map(ids -> Set.of(ids.size())).orElse(Set.copyOf(requestedCounts)));
    }

    /** Returns the weakest contract that these settings give any partition on any broker. */
    Contract contract(Duration clockSkew) {
        return contract(
                configurations,
                replicaCounts.values().stream().flatMap(Set::stream).toList(),
                clockSkew);
    }

    /** Returns the weakest contract under some configurations, with the initial or any other number of replicas. */
    Contract contract(List<Map<String, String>> configs, Collection<Integer> counts, Duration clockSkew) {
        Set<Integer> factors = new TreeSet<>(counts);
        factors.add(topic.replicationFactor());
        return configs.stream()
                .flatMap(config -> factors.stream().map(factor -> contracts.of(topic, config, factor, clockSkew)))
                .reduce(Contract::orWeaker)
                .orElseThrow();
    }
}
