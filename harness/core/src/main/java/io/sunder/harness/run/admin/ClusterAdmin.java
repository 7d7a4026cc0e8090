package io.sunder.harness.run.admin;

import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.ContractListener;
import io.sunder.harness.fault.admin.KafkaAdministrator;
import io.sunder.workloads.client.PartitionNames;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;

/** The admin requests of a run. Each has a timeout. */
public final class ClusterAdmin implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final String ELIGIBLE_LEADERS = "eligible.leader.replicas.version";

    private final Admin admin;
    private final Brokers brokers;
    private final Set<ApiKeys> apis;

    /** Creates the admin client, or throws {@link RunException} if no broker reports its supported APIs. */
    public ClusterAdmin(Brokers brokers) throws InterruptedException {
        this.brokers = brokers;
        this.apis = new RunTopics(brokers).apis();
        Map<String, Object> properties = brokers.clientProperties();
        properties.put(AdminClientConfig.CLIENT_ID_CONFIG, "sunder-admin");
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, "5000");
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, Long.toString(TIMEOUT.toMillis()));
        properties.put(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG, "50");
        // Admin requests go to the one broker named in the metadata, and a fault may have cut that broker off from the
        // controller.
        properties.put(AdminClientConfig.METADATA_MAX_AGE_CONFIG, "1000");
        properties.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, "false");
        admin = Admin.create(properties);
    }

    /** Returns the client, for requests that only one part of a run sends. */
    public Admin client() {
        return admin;
    }

    public Brokers brokers() {
        return brokers;
    }

    /** Returns the admin operations for faults, backed by the same client. {@code nanoTime} is a monotonic clock. */
    public Administrator administrator(LongSupplier nanoTime, ContractListener contracts) {
        return new KafkaAdministrator(admin, brokers.nodeIds(), nanoTime).withContractListener(contracts);
    }

    /** Returns whether the cluster advertises the API. */
    public boolean supports(ApiKeys api) {
        return apis.contains(api);
    }

    /**
     * Sets the configuration of a group. The group need not exist yet.
     *
     * @throws RunException if the request is rejected or times out
     */
    public void configureGroup(String group, Map<String, String> settings) throws InterruptedException {
        List<AlterConfigOp> operations = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        if (!operations.isEmpty()) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
            KafkaFuture<Void> result =
                    admin.incrementalAlterConfigs(Map.of(resource, operations)).all();
            await("group " + group + " cannot be configured", result);
        }
    }

    /**
     * Returns the start offsets that a share group has stored, or none if its coordinator does not respond promptly.
     */
    Map<String, Long> shareStartOffsets(String group, List<String> partitions) {
        var spec = new ListShareGroupOffsetsSpec()
                .topicPartitions(partitions.stream().map(PartitionNames::parse).toList());
        Map<String, Long> offsets = new HashMap<>();
        KafkaAdministrator.tryGet(
                        admin.listShareGroupOffsets(Map.of(group, spec)).partitionsToOffsetInfo(group))
                .ifPresent(response -> response.forEach((partition, found) -> {
                    if (found != null && found.startOffset() >= 0) {
                        offsets.put(partition.toString(), found.startOffset());
                    }
                }));
        return offsets;
    }

    /** Returns the first broker's configuration with synonyms, or nothing if it does not respond promptly. */
    public Collection<ConfigEntry> brokerConfiguration() {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(brokers.nodeId(1)));
        DescribeConfigsOptions options = new DescribeConfigsOptions().includeSynonyms(true);
        return KafkaAdministrator.tryGet(
                        admin.describeConfigs(List.of(resource), options).all())
                .map(all -> Objects.requireNonNull(all.get(resource)).entries())
                .orElse(List.of());
    }

    /** Returns the defaults that a broker reports, by name. They are those of its own version. */
    public static Map<String, Optional<String>> defaults(Collection<ConfigEntry> entries) {
        Map<String, Optional<String>> defaults = new HashMap<>();
        for (ConfigEntry entry : entries) {
            entry.synonyms().stream()
                    .filter(synonym -> synonym.source() == ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                    .forEach(synonym -> defaults.put(synonym.name(), Optional.ofNullable(synonym.value())));
        }
        return defaults;
    }

    /**
     * Returns, for each name in a broker's configuration, whether the broker defines that setting. Others have the type
     * UNKNOWN. If all do, the broker reports no types, and the result is empty.
     */
    public static Map<String, Boolean> defined(Collection<ConfigEntry> entries) {
        Map<String, Boolean> defined = new HashMap<>();
        entries.forEach(entry -> defined.put(entry.name(), entry.type() != ConfigEntry.ConfigType.UNKNOWN));
        return defined.containsValue(true) ? defined : Map.of();
    }

    /** Returns the active controller, or empty if it cannot be determined promptly. */
    public OptionalInt controller() {
        return quorum().filter(info -> info.leaderId() >= 0)
                .map(info -> OptionalInt.of(info.leaderId()))
                .orElseGet(OptionalInt::empty);
    }

    /** Returns when a controller last fetched from the active controller; empty for the active one, or if unknown. */
    public OptionalLong lastFetchMs(int controller) {
        return quorum().stream()
                .flatMap(info -> Stream.concat(info.voters().stream(), info.observers().stream()))
                .filter(voter -> voter.replicaId() == controller)
                .map(QuorumInfo.ReplicaState::lastFetchTimestamp)
                .findFirst()
                .orElseGet(OptionalLong::empty);
    }

    private Optional<QuorumInfo> quorum() {
        return KafkaAdministrator.tryGet(admin.describeMetadataQuorum().quorumInfo());
    }

    /** Returns whether eligible leader replicas (KIP-966) are enabled, as they are by default since Kafka 4.1. */
    public boolean hasEligibleLeaderReplicas() throws InterruptedException {
        FinalizedVersionRange finalized = features().finalizedFeatures().get(ELIGIBLE_LEADERS);
        return finalized != null && finalized.maxVersionLevel() >= 1;
    }

    /**
     * Upgrades or downgrades features. A broker that has seen a topic created afterwards has also seen the new levels,
     * because both are replicated through the metadata log.
     *
     * @throws RunException if the cluster rejects a level
     */
    public void setFeatures(Map<String, Integer> levels) throws InterruptedException {
        Map<String, FeatureUpdate> updates = updates(levels, features().finalizedFeatures());

        await(
                "the scenario's features " + levels + " cannot be set",
                admin.updateFeatures(updates, new UpdateFeaturesOptions()).all());
    }

    /** A feature that is not finalized has level 0. */
    static Map<String, FeatureUpdate> updates(
            Map<String, Integer> levels, Map<String, FinalizedVersionRange> finalized) {
        Map<String, FeatureUpdate> updates = new HashMap<>();
        levels.forEach((name, level) -> {
            FinalizedVersionRange current = finalized.get(name);
            boolean raised = level > (current == null ? 0 : current.maxVersionLevel());
            var type = raised ? FeatureUpdate.UpgradeType.UPGRADE : FeatureUpdate.UpgradeType.SAFE_DOWNGRADE;
            updates.put(name, new FeatureUpdate(level.shortValue(), type));
        });
        return updates;
    }

    private FeatureMetadata features() throws InterruptedException {
        return await(
                "the features cannot be described", admin.describeFeatures().featureMetadata());
    }

    static <T> T await(String problem, KafkaFuture<T> future) throws InterruptedException {
        try {
            return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new RunException(problem + ": " + cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new RunException(problem + ": no response within " + TIMEOUT.toSeconds() + " s", e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
