package io.sunder.harness.run.plan;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.error.RunException;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Contract;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/** Derives the contract of a topic from its configuration, and from the clients and the cluster of a run. */
public record TopicContracts(Scenario scenario, RunHeader.EffectiveSettings settings) {
    /** Returns the topics that the header lists. */
    public List<TopicSpec> topics() {
        return Stream.concat(scenario.topics().stream(), settings.internalTopics().stream())
                .toList();
    }

    /** Returns a topic's effective configuration at the start of the run. */
    public Map<String, String> initialConfiguration(TopicSpec topic) {
        return settings.topicConfigurations().getOrDefault(topic.name(), topic.config());
    }

    /** Returns a topic's contract at the start of the run. Fails like {@link #of}. */
    public Contract initial(TopicSpec topic) {
        return of(topic, initialConfiguration(topic), topic.replicationFactor(), Duration.ZERO);
    }

    /**
     * Returns the contract of a topic under a configuration.
     *
     * @param clockSkew how much older than they are records can seem to a broker
     * @throws RunException if the clients reject the scenario's properties
     */
    public Contract of(TopicSpec topic, Map<String, String> config, int replicationFactor, Duration clockSkew) {
        OptionalLong maxRecordBytes = topic.existing()
                        || settings.externalClients()
                        || scenario.workload().application().isPresent()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        (long) scenario.workload().payloads().maxBytes() + WorkloadRecords.MAX_OVERHEAD_BYTES);
        Duration maxAge =
                TopicGuarantees.DEFAULT_MAX_AGE.plus(scenario.limits().time()).plus(clockSkew);
        try {
            return scenario.workload()
                    .contract(Racks.of(scenario), TopicGuarantees.of(replicationFactor, config, maxAge, maxRecordBytes))
                    .withLifetimes(RunLifetimes.of(config, scenario))
                    .withFlushMessages(flushMessages(topic, config))
                    .withEligibleLeaderReplicas(settings.eligibleLeaderReplicas())
                    .withOrderedSends(settings.orderedSends())
                    .withDeliveryCountLimit(RunLifetimes.deliveryCountLimit(scenario))
                    .withResetsToEarliest(resetsToEarliest());
        } catch (ConfigException e) {
            throw new RunException("the scenario's client properties: " + e.getMessage(), e);
        }
    }

    /**
     * The configuration is that of one broker, so it proves nothing if a property gives another a different default.
     */
    private long flushMessages(TopicSpec topic, Map<String, String> config) {
        String name = TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG;
        boolean differs = !topic.config().containsKey(name)
                && scenario.cluster().properties().keySet().stream()
                        .anyMatch(property -> property.startsWith(DynamicSettings.BROKER_NAMES.get(name) + "@"));
        String value = config.getOrDefault(name, "").strip();
        return !differs && value.matches("[1-9]\\d{0,17}") ? Long.parseLong(value) : Contract.NEVER_FLUSHED;
    }

    /** The members of other groups, whose operations the history may also have, can start anywhere. */
    private boolean resetsToEarliest() {
        List<String> coordinators = scenario.workload().kind().coordinatorTopics();
        return coordinators.contains(Topic.GROUP_METADATA_TOPIC_NAME)
                && !coordinators.contains(Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                && !settings.externalClients()
                && ClientDefaults.resetsToEarliest(scenario.workload().get(Workload.CONSUMER));
    }
}
