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

/** What a scenario's workload needs of the cluster and the run to work. */
final class RunWorkload {
    /** Few enough that a few seconds bring each of them many values. */
    private static final int KEYS_WHERE_COMPACTED = 50;

    private RunWorkload() {}

    /**
     * Said before anything is started.
     *
     * @throws ScenarioException if the target can't serve the workload
     */
    static void requireServed(Scenario scenario) {
        Workload workload = scenario.workload().kind();
        Set<String> lacking = Target.parse(scenario.target()).lacks();
        if (workload.feature().filter(lacking::contains).isPresent()) {
            List<String> served = Workload.all().stream()
                    .filter(other -> other.feature().filter(lacking::contains).isEmpty())
                    .map(Workload::name)
                    .toList();
            throw new ScenarioException(
                    scenario.name(),
                    0,
                    0,
                    "the workload " + workload.name() + " needs "
                            + workload.feature().get()
                            + ", which the target broker does not have; run it with --target kafka, or the target broker"
                            + " with the workload "
                            + String.join(", ", served.subList(0, served.size() - 1)) + " or "
                            + served.get(served.size() - 1));
        }
    }

    /**
     * The workload's settings. A compacted topic refuses records without a key, so there they have some unless the scenario says how
     * many.
     */
    static WorkloadSettings settings(Scenario scenario) {
        WorkloadSettings given = scenario.workload();
        return given.get(Workload.RECORD_KEYS) == 0 && compacts(scenario)
                ? given.with(Workload.RECORD_KEYS, KEYS_WHERE_COMPACTED)
                : given;
    }

    /** The same for clients that have to log in; what the workload says itself wins. */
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
     * Where the workload finds the cluster.
     *
     * @param bootstrapServers where clients begin, through the mesh
     * @param brokers where each broker listens outside the mesh, for reads of its own log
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
