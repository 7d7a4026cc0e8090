package io.sunder.harness.run;

import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.workload.RunningWorkload.BrokerAddress;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
            throw new ScenarioException(
                    scenario.name(),
                    0,
                    0,
                    "the workload " + workload.name() + " needs "
                            + workload.feature().get()
                            + ", which the built-in broker does not support; use --target kafka, or run the built-in broker"
                            + " with the workload "
                            + String.join(", ", supported.subList(0, supported.size() - 1)) + " or "
                            + supported.get(supported.size() - 1));
        }
    }

    /**
     * Returns the workload's settings. Compacted topics reject records without a key, so for them keys are enabled by
     * default.
     */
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
        Stream<Map<String, String>> settings = Stream.of(
                        Stream.of(scenario.cluster().properties()),
                        scenario.topics().stream().map(TopicSpec::config),
                        scenario.faults().stream()
                                .map(FaultSpec::fault)
                                .filter(fault -> fault instanceof ConfigFault config
                                        && config.topic().isPresent())
                                .map(fault -> ((ConfigFault) fault).settings()))
                .flatMap(all -> all);
        return settings.flatMap(some -> some.entrySet().stream())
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
