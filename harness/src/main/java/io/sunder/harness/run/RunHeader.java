package io.sunder.harness.run;

import io.sunder.harness.fault.CleanFault;
import io.sunder.harness.fault.ClockSkewFault;
import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.ReassignFault;
import io.sunder.harness.fault.ShuffleReplicasFault;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.ProgressLimits;
import io.sunder.histories.history.Provenance;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.internals.Topic;

/** Builds the history header, which identifies the run and the contracts that its topics are checked against. */
final class RunHeader {
    private RunHeader() {}

    /**
     * The effective settings of a cluster.
     *
     * @param topicConfigurations the configuration of each of the scenario's topics, including defaults
     * @param internalTopics the coordinators' topics whose settings are known
     * @param eligibleLeaderReplicas whether the cluster has eligible leader replicas (KIP-966)
     * @param externalClients whether clients other than the workload's may write to the topics
     * @param orderedSends whether the client keeps the order of sends that overlap
     */
    record EffectiveSettings(
            Map<String, Map<String, String>> topicConfigurations,
            List<TopicSpec> internalTopics,
            boolean eligibleLeaderReplicas,
            boolean externalClients,
            boolean orderedSends) {
        /** The settings of a cluster that has not been queried. */
        static final EffectiveSettings UNKNOWN = new EffectiveSettings(Map.of(), List.of(), false, false, true);
    }

    /**
     * Returns the header for a run. The run's contract is that of the first topic; other topics override it.
     *
     * @throws RunException if the clients reject the scenario's properties
     */
    static HistoryHeader of(
            Scenario scenario, RunDirectory directory, EffectiveSettings settings, Provenance provenance) {
        Contract common = contract(scenario.topics().get(0), scenario, settings);
        HistoryHeader header = new HistoryHeader(
                scenario.name() + "/" + directory.path().getFileName(),
                scenario.seed(),
                scenario.target(),
                common,
                scenario.claim(),
                Stream.concat(scenario.topics().stream(), settings.internalTopics().stream())
                        .map(topic -> new HeaderTopic(
                                topic.name(),
                                topic.partitions(),
                                topic.replicationFactor(),
                                ContractOverrides.between(common, contract(topic, scenario, settings))))
                        .toList(),
                new Expectations(
                                scenario.limits().minAcknowledged(),
                                OptionalLong.of(scenario.limits().unavailable().toMillis()))
                        .with(progressLimits(scenario)),
                Optional.empty(),
                Optional.of(provenance));
        return scenario.workload()
                .application()
                .map(Application::contract)
                .map(header::with)
                .orElse(header);
    }

    /** Returns how the contract of a topic of external clients, with its effective configuration, differs from the run's. */
    static ContractOverrides overrides(TopicSpec topic, Scenario scenario, Contract common) {
        EffectiveSettings settings =
                new EffectiveSettings(Map.of(), List.of(), common.eligibleLeaderReplicas(), true, true);
        return ContractOverrides.between(common, contract(topic, scenario, settings));
    }

    private static ProgressLimits progressLimits(Scenario scenario) {
        return new ProgressLimits(
                OptionalLong.of(RunWorkload.stallLimit(scenario).toMillis()),
                scenario.limits().maxUnavailable().stream()
                        .mapToLong(Duration::toMillis)
                        .findFirst());
    }

    static boolean isIdempotent(Scenario scenario) {
        return contract(scenario.topics().get(0), scenario, EffectiveSettings.UNKNOWN)
                .idempotence();
    }

    /** Returns the settings that each of the scenario's {@code config} and {@code clean} faults applies to a topic. */
    static List<Map<String, String>> configChanges(TopicSpec topic, Scenario scenario) {
        return Stream.concat(
                        faults(scenario, ConfigFault.class)
                                .filter(fault -> fault.topic().equals(Optional.of(topic.name())))
                                .map(ConfigFault::settings),
                        faults(scenario, CleanFault.class)
                                .filter(fault -> fault.topic().equals(topic.name()))
                                .map(CleanFault::settings))
                .distinct()
                .toList();
    }

    /** Returns the weakest contract that a topic has during the run. */
    private static Contract contract(TopicSpec topic, Scenario scenario, EffectiveSettings settings) {
        OptionalLong maxRecordBytes = topic.existing()
                        || settings.externalClients()
                        || scenario.workload().application().isPresent()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        (long) scenario.workload().get(Workload.RECORD_SIZE) + WorkloadRecords.MAX_OVERHEAD_BYTES);
        Map<String, String> initial = settings.topicConfigurations().getOrDefault(topic.name(), topic.config());
        Duration maxAge = maxRecordAge(scenario);
        try {
            return configurations(initial, configChanges(topic, scenario)).stream()
                    .distinct()
                    .flatMap(config -> replicationFactors(topic, scenario)
                            .map(factor -> scenario.workload()
                                    .contract(
                                            Racks.of(scenario),
                                            TopicGuarantees.of(factor, config, maxAge, maxRecordBytes))
                                    .withLifetimes(RunLifetimes.of(config, scenario))))
                    .reduce(Contract::orWeaker)
                    .orElseThrow()
                    .withEligibleLeaderReplicas(settings.eligibleLeaderReplicas())
                    .withOrderedSends(settings.orderedSends())
                    .withDeliveryCountLimit(RunLifetimes.deliveryCountLimit(scenario))
                    .withResetsToEarliest(resetsToEarliest(scenario, settings));
        } catch (ConfigException e) {
            throw new RunException("the scenario's client properties: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the initial configuration, and those that result from one or two changes. Two suffice, because only
     * retention depends on two settings: a limit, and a {@code cleanup.policy} that enables it.
     */
    private static List<Map<String, String>> configurations(
            Map<String, String> initial, List<Map<String, String>> changes) {
        List<Map<String, String>> configurations = new ArrayList<>(List.of(initial));
        for (Map<String, String> first : changes) {
            for (Map<String, String> second : changes) {
                Map<String, String> changed = new HashMap<>(initial);
                changed.putAll(first);
                changed.putAll(second);
                configurations.add(changed);
            }
        }
        return configurations;
    }

    /** The members of other groups, whose operations the history may also have, can start anywhere. */
    private static boolean resetsToEarliest(Scenario scenario, EffectiveSettings settings) {
        List<String> coordinators = scenario.workload().kind().coordinatorTopics();
        return coordinators.contains(Topic.GROUP_METADATA_TOPIC_NAME)
                && !coordinators.contains(Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                && !settings.externalClients()
                && ClientDefaults.resetsToEarliest(scenario.workload().get(Workload.CONSUMER));
    }

    /** Returns the topic's replication factor, and the others that faults may give a partition. */
    private static Stream<Integer> replicationFactors(TopicSpec topic, Scenario scenario) {
        int initial = topic.replicationFactor();
        Stream<Integer> listed = faults(scenario, ReassignFault.class)
                .filter(fault -> PartitionName.topicOf(fault.partition()).equals(topic.name()))
                .map(fault -> fault.goal() instanceof ReassignFault.Replicas replicas
                        ? replicas.ids().size()
                        : initial);
        Stream<Integer> drawn = faults(scenario, ShuffleReplicasFault.class)
                .filter(fault -> fault.topic().equals(topic.name()))
                .flatMap(fault -> Stream.of(
                        ShuffleReplicasFault.minReplicas(initial),
                        Math.min(initial + 1, scenario.cluster().brokers())));
        return Stream.concat(Stream.of(initial), Stream.concat(listed, drawn));
    }

    /** Returns an upper bound of the age of the run's records, by any broker's clock. */
    private static Duration maxRecordAge(Scenario scenario) {
        return faults(scenario, ClockSkewFault.class)
                .map(fault -> fault.by().abs())
                .reduce(TopicGuarantees.DEFAULT_MAX_AGE, Duration::plus)
                .plus(scenario.limits().time());
    }

    private static <F extends Fault> Stream<F> faults(Scenario scenario, Class<F> type) {
        return scenario.faults().stream()
                .map(FaultSpec::fault)
                .filter(type::isInstance)
                .map(type::cast);
    }
}
