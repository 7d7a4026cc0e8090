package io.sunder.harness.run.plan;

import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.PartitionNames;
import io.sunder.workloads.client.PollRate;
import io.sunder.workloads.workload.RunningWorkload.BrokerAddress;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import io.sunder.workloads.workload.StallLimit;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Derives the workload's settings and addresses from a scenario. */
public final class RunWorkload {

    /** Exceeds Sunder's default delivery timeout, and the time that a client program has beyond a timeout. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(25);

    private RunWorkload() {}

    /** Returns the longest stall after the last heal that the scenario's timeouts and backoffs explain. */
    public static Duration stallLimit(Scenario scenario) {
        return StallLimit.of(settings(scenario, Map.of()), scenario.cluster().properties());
    }

    public static PollRate pollRate(Scenario scenario) {
        return PollRate.ofPartitions(scenario.plannedPartitions().size());
    }

    /** Returns how long the run waits for the sends in flight before the final read. */
    public static Duration drainTimeout(Scenario scenario) {
        Duration delivery = StallLimit.deliveryTimeout(settings(scenario, Map.of()));
        return scenario.cluster().defaults() == Defaults.KAFKA ? delivery.plus(DRAIN_TIMEOUT) : DRAIN_TIMEOUT;
    }

    /** Returns the settings with the scenario's defaults and with security properties. Its own take precedence. */
    public static WorkloadSettings settings(Scenario scenario, Map<String, String> security) {
        WorkloadSettings settings = scenario.cluster().defaults() == Defaults.KAFKA
                ? scenario.workload().withKafkaDefaults()
                : scenario.workload();
        for (var clients : List.of(Workload.PRODUCER, Workload.CONSUMER)) {
            Map<String, String> properties = new HashMap<>(security);
            properties.putAll(settings.get(clients));
            settings = settings.with(clients, properties);
        }
        return settings;
    }

    /**
     * Returns the addresses that the workload connects to.
     *
     * @param bootstrapServers the bootstrap servers, reached through the links
     * @param brokers the direct address of each broker, for replica reads
     */
    public static ClusterAddresses addresses(
            Scenario scenario, String bootstrapServers, Map<Integer, BrokerEndpoint> brokers) {
        List<String> racks = Racks.of(scenario);
        return new ClusterAddresses(
                bootstrapServers,
                scenario.plannedPartitions().stream().map(PartitionNames::parse).toList(),
                brokers.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(broker ->
                                new BrokerAddress(broker.getKey(), broker.getValue(), racks.get(broker.getKey() - 1)))
                        .toList(),
                Map.of(),
                scenario.topics().stream()
                        .filter(topic -> TopicRules.isCompacted(topic, scenario))
                        .map(TopicSpec::name)
                        .collect(Collectors.toSet()),
                Map.of());
    }
}
