package io.sunder.harness.run.plan;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.ProgressLimits;
import io.sunder.histories.history.Provenance;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Builds the history header, which identifies the run and the contracts that its topics have at the start. */
public final class RunHeader {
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
    public record EffectiveSettings(
            Map<String, Map<String, String>> topicConfigurations,
            List<TopicSpec> internalTopics,
            boolean eligibleLeaderReplicas,
            boolean externalClients,
            boolean orderedSends) {
        /** The settings of a cluster that has not been queried. */
        public static final EffectiveSettings UNKNOWN = new EffectiveSettings(Map.of(), List.of(), false, false, true);
    }

    /**
     * Returns the header for a run. The run's contract is that of the first topic; other topics override it.
     *
     * @throws RunException if the clients reject the scenario's properties
     */
    public static HistoryHeader of(
            Scenario scenario, RunDirectory directory, EffectiveSettings settings, Provenance provenance) {
        TopicContracts contracts = new TopicContracts(scenario, settings);
        Contract common = contracts.initial(scenario.topics().get(0));
        HistoryHeader header = new HistoryHeader(
                scenario.name() + "/" + directory.path().getFileName(),
                scenario.seed(),
                scenario.namedTarget().name(),
                common,
                scenario.requirements()
                        .allowingMissingEvidence(scenario.limits().allowMissingEvidence()),
                contracts.topics().stream()
                        .map(topic -> new HeaderTopic(
                                topic.name(),
                                topic.partitions(),
                                topic.replicationFactor(),
                                ContractOverrides.between(common, contracts.initial(topic))))
                        .toList(),
                new Expectations(
                                scenario.limits().minAcknowledged(),
                                OptionalLong.of(scenario.limits().unavailable().toMillis()))
                        .with(progressLimits(scenario))
                        .requesting(
                                load(scenario),
                                scenario.workload().kind().witness(),
                                RequestedCleanup.topics(contracts))
                        .withEnd(),
                Optional.empty(),
                Optional.of(provenance));
        return scenario.workload()
                .application()
                .map(Application::contract)
                .map(header::with)
                .orElse(header);
    }

    /**
     * Returns how the contract of a topic of external clients, with its effective configuration, differs from the
     * run's.
     */
    public static ContractOverrides overrides(TopicSpec topic, Scenario scenario, Contract common) {
        EffectiveSettings settings =
                new EffectiveSettings(Map.of(), List.of(), common.eligibleLeaderReplicas(), true, true);
        return ContractOverrides.between(common, new TopicContracts(scenario, settings).initial(topic));
    }

    private static ProgressLimits progressLimits(Scenario scenario) {
        return new ProgressLimits(
                OptionalLong.of(RunWorkload.stallLimit(scenario).toMillis()),
                scenario.limits().maxUnavailable().stream()
                        .mapToLong(Duration::toMillis)
                        .findFirst(),
                millis(scenario.limits().maxSendLatency()),
                scenario.limits().followers().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, limit -> millis(limit.getValue()))));
    }

    private static <K> Map<K, Long> millis(Map<K, Duration> limits) {
        return limits.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, limit -> limit.getValue().toMillis()));
    }

    /**
     * Returns the share of the rate that the history shows as sends. Each offset committer takes up to two permits a
     * second.
     */
    private static Optional<HistoryHeader.Load> load(Scenario scenario) {
        WorkloadSettings workload = scenario.workload();
        int percent = workload.application().map(Application::sentPercent).orElse(100);
        long sends = workload.get(Workload.RATE) - 2L * workload.get(TxnWorkload.OFFSET_COMMITTERS);
        return Optional.of(sends * percent / 100)
                .filter(rate -> rate > 0)
                .map(rate -> new HistoryHeader.Load(
                        rate,
                        workload.isOpenLoop(),
                        workload.hasWrittenRate(),
                        scenario.limits().unchecked().coversRate()));
    }

    public static boolean isIdempotent(Scenario scenario) {
        return new TopicContracts(scenario, EffectiveSettings.UNKNOWN)
                .initial(scenario.topics().get(0))
                .idempotence();
    }
}
