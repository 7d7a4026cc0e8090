package io.sunder.harness.run;

import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.workload.RunningWorkload.BrokerAddress;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Derives the workload's settings and addresses from a scenario. */
final class RunWorkload {
    /** Small enough that each record key gets many values within a few seconds. */
    private static final int COMPACTED_TOPIC_KEYS = 50;

    private RunWorkload() {}

    /** Throws {@link ScenarioException} if the target does not support the workload. Starts nothing. */
    static void requireWorkloadSupported(Scenario scenario) {
        Workload workload = scenario.workload().kind();
        Set<String> unsupported = Target.parse(scenario.target()).unsupportedFeatures();
        if (workload.feature().filter(unsupported::contains).isPresent()) {
            List<String> supported = Workload.all().stream()
                    .filter(other ->
                            other.feature().filter(unsupported::contains).isEmpty())
                    .map(Workload::name)
                    .toList();
            int last = supported.size() - 1;
            String feature = workload.feature().get();
            throw new ScenarioException(
                    scenario.name(),
                    "the workload " + workload.name() + " needs " + feature + ", which the built-in broker does not"
                            + " support; use --target kafka, or run the built-in broker with the workload "
                            + String.join(", ", supported.subList(0, last)) + " or " + supported.get(last));
        }
    }

    /** Returns the workload's settings. Record keys are enabled for compacted topics, which require them. */
    static WorkloadSettings settings(Scenario scenario) {
        WorkloadSettings configured = scenario.workload();
        return configured.get(Workload.RECORD_KEYS) == 0 && compacts(scenario)
                ? configured.with(Workload.RECORD_KEYS, COMPACTED_TOPIC_KEYS)
                : configured;
    }

    /** Returns the settings with security properties added. The workload's own client properties take precedence. */
    static WorkloadSettings settings(Scenario scenario, Map<String, String> security) {
        WorkloadSettings settings = settings(scenario);
        for (var clients : List.of(Workload.PRODUCER, Workload.CONSUMER)) {
            Map<String, String> properties = new HashMap<>(security);
            properties.putAll(settings.get(clients));
            settings = settings.with(clients, properties);
        }
        return settings;
    }

    private static boolean compacts(Scenario scenario) {
        List<Map<String, String>> settings = new ArrayList<>();
        settings.add(scenario.cluster().properties());
        scenario.topics().forEach(topic -> settings.add(topic.config()));
        for (FaultSpec spec : scenario.faults()) {
            if (spec.fault() instanceof ConfigFault config && config.topic().isPresent()) {
                settings.add(config.settings());
            }
        }
        return settings.stream()
                .flatMap(map -> map.entrySet().stream())
                .anyMatch(setting -> setting.getKey().endsWith("cleanup.policy")
                        && setting.getValue().toLowerCase(Locale.ROOT).contains("compact"));
    }

    /**
     * Returns the addresses that the workload connects to.
     *
     * @param bootstrapServers the bootstrap servers, reached through the links
     * @param brokers the direct address of each broker, for replica reads
     */
    static ClusterAddresses addresses(
            Scenario scenario, String bootstrapServers, Map<Integer, BrokerEndpoint> brokers) {
        List<String> racks = Racks.of(scenario);
        return new ClusterAddresses(
                bootstrapServers,
                scenario.topics().stream()
                        .flatMap(topic -> IntStream.range(0, topic.partitions())
                                .mapToObj(partition -> new TopicPartition(topic.name(), partition)))
                        .toList(),
                brokers.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(broker ->
                                new BrokerAddress(broker.getKey(), broker.getValue(), racks.get(broker.getKey() - 1)))
                        .toList());
    }
}
