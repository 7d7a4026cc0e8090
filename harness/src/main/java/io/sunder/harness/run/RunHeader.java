package io.sunder.harness.run;

import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.config.ConfigException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Builds the history header, which identifies the run and the contract that it is checked against. */
final class RunHeader {
    private RunHeader() {}

    /**
     * Returns the header for a run.
     *
     * @param topicConfigurations the effective configuration of each topic, including defaults
     * @param eligibleLeaderReplicas whether the cluster has eligible leader replicas (KIP-966)
     * @throws RunException if the clients reject the scenario's properties
     */
    static HistoryHeader of(
            Scenario scenario,
            RunDirectory directory,
            Map<String, Map<String, String>> topicConfigurations,
            boolean eligibleLeaderReplicas) {
        Contract effective =
                effective(scenario, topicConfigurations).withEligibleLeaderReplicas(eligibleLeaderReplicas);
        return new HistoryHeader(
                scenario.name() + "/" + directory.path().getFileName(),
                scenario.seed(),
                scenario.target(),
                effective,
                claimed(effective, scenario.claim()),
                scenario.topics().stream()
                        .map(topic -> new HeaderTopic(topic.name(), topic.partitions(), topic.replicationFactor()))
                        .toList(),
                new Expectations(
                        scenario.limits().minAcknowledged(),
                        OptionalLong.of(scenario.limits().unavailable().toMillis())));
    }

    static boolean isIdempotent(Scenario scenario) {
        return effective(scenario.withTopics(scenario.topics().subList(0, 1)), Map.of())
                .idempotence();
    }

    private static Contract effective(Scenario scenario, Map<String, Map<String, String>> topicConfigurations) {
        try {
            List<Contract> byTopic = scenario.topics().stream()
                    .map(topic -> contract(topic, scenario, effectiveConfig(topic, topicConfigurations)))
                    .distinct()
                    .toList();
            // A run has one contract. Using the weakest would permit anomalies in topics that forbid them.
            if (byTopic.size() > 1) {
                throw new RunException(
                        "the scenario's topics have different guarantees, but a run is checked against one contract: "
                                + byTopic + "; run them as separate scenarios");
            }
            Contract weakest = byTopic.get(0);
            for (Contract later : reconfigured(scenario, topicConfigurations)) {
                weakest = weakest.orWeaker(later);
            }
            return weakest;
        } catch (ConfigException e) {
            throw new RunException("the scenario's client properties: " + e.getMessage(), e);
        }
    }

    /** Returns the contracts that apply while faults have changed topic configurations. */
    private static List<Contract> reconfigured(
            Scenario scenario, Map<String, Map<String, String>> topicConfigurations) {
        List<Contract> contracts = new ArrayList<>();
        for (FaultSpec fault : scenario.faults()) {
            if (fault.fault() instanceof ConfigFault change) {
                for (TopicSpec topic : scenario.topics()) {
                    if (change.topic().equals(Optional.of(topic.name()))) {
                        Map<String, String> changed = new HashMap<>(effectiveConfig(topic, topicConfigurations));
                        changed.putAll(change.settings());
                        contracts.add(contract(topic, scenario, changed));
                    }
                }
            }
        }
        return contracts;
    }

    private static Map<String, String> effectiveConfig(
            TopicSpec topic, Map<String, Map<String, String>> topicConfigurations) {
        return topicConfigurations.getOrDefault(topic.name(), topic.config());
    }

    private static Contract contract(TopicSpec topic, Scenario scenario, Map<String, String> settings) {
        return scenario.workload()
                .contract(Racks.of(scenario), TopicGuarantees.of(topic.replicationFactor(), settings));
    }

    /**
     * Returns the effective contract with the scenario's claimed fields replaced, or empty if nothing is claimed.
     *
     * @throws RunException if a field has an invalid value
     */
    private static Optional<Contract> claimed(Contract effective, Map<String, String> claimed) {
        if (claimed.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        claimed.forEach((field, value) -> {
            if (value.equals("true") || value.equals("false")) {
                fields.put(field, Boolean.parseBoolean(value));
            } else if (value.matches("\\d{1,9}") && !field.equals("acks")) {
                fields.put(field, Integer.parseInt(value));
            } else {
                fields.put(field, value);
            }
        });
        try {
            return Optional.of(ContractJson.read(fields, effective));
        } catch (IllegalArgumentException e) {
            throw new RunException("the scenario's claim: " + e.getMessage(), e);
        }
    }
}
