package io.sunder.harness.run;

import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.KafkaAdministrator;
import io.sunder.harness.yaml.Suggestion;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;

/** What a run asks of the cluster as an administrator, each with a deadline. */
final class ClusterAdmin implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    private static final String ELIGIBLE_LEADERS = "eligible.leader.replicas.version";

    private final Admin admin;
    private final Brokers brokers;
    private final Set<ApiKeys> apis;

    /** @throws RunException if no broker says which requests it takes */
    ClusterAdmin(Brokers brokers) throws InterruptedException {
        this.brokers = brokers;
        this.apis = new RunTopics(brokers).apis();
        Map<String, Object> properties = brokers.clientProperties();
        properties.put(AdminClientConfig.CLIENT_ID_CONFIG, "sunder-admin");
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, "5000");
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, Long.toString(DEADLINE.toMillis()));
        properties.put(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG, "50");
        // Orders go to the one broker that the metadata names, which a fault may have cut off from the controller.
        properties.put(AdminClientConfig.METADATA_MAX_AGE_CONFIG, "1000");
        properties.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, "false");
        admin = Admin.create(properties);
    }

    /**
     * What faults ask through the same client.
     *
     * @param nanoTime a monotonic clock in nanoseconds
     */
    Administrator administrator(LongSupplier nanoTime) {
        return new KafkaAdministrator(admin, brokers.ownIds(), nanoTime);
    }

    /** Whether the cluster says that it takes such requests. */
    boolean has(ApiKeys api) {
        return apis.contains(api);
    }

    /**
     * Sets what a group has, which need not exist yet.
     *
     * @throws RunException if the cluster refuses it or does not answer in time
     */
    void configureGroup(String group, Map<String, String> settings) throws InterruptedException {
        List<AlterConfigOp> operations = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        if (!operations.isEmpty()) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
            await(
                    "the group " + group + " can't be configured",
                    admin.incrementalAlterConfigs(Map.of(resource, operations)).all(),
                    DEADLINE);
        }
    }

    /**
     * A line for each node property that Kafka has taken without knowing it, as it does with any: then the run tries something else than
     * its scenario says. A plug-in of a user's own build may still read it, so it is told of and not refused.
     *
     * @param given the names in the scenario; {@code name@3} is that of node 3 alone
     * @param broker asked for all of its settings; if it doesn't tell them within a moment, nothing is known
     */
    List<String> ignored(Collection<String> given, int broker) {
        ConfigResource resource =
                new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(brokers.ownId(broker)));
        return KafkaAdministrator.soon(admin.describeConfigs(List.of(resource)).all())
                .map(all -> ignored(given, all.get(resource).entries()))
                .orElse(List.of());
    }

    /** One that the broker doesn't know has no type. A broker that gives none of them a type doesn't tell. */
    static List<String> ignored(Collection<String> given, Collection<ConfigEntry> entries) {
        List<String> known = entries.stream()
                .filter(entry -> entry.type() != ConfigEntry.ConfigType.UNKNOWN)
                .map(ConfigEntry::name)
                .toList();
        return known.isEmpty()
                ? List.of()
                : given.stream()
                        .map(name -> name.replaceFirst("@\\d+$", ""))
                        .filter(name -> !name.startsWith("listener.name.") && !known.contains(name))
                        .distinct()
                        .sorted()
                        .map(name -> "Kafka has no setting '" + name + "'; " + Suggestion.of(name, known)
                                + "nothing reads it, unless a plug-in does")
                        .toList();
    }

    /** The active controller, empty if nobody can tell within a moment. */
    OptionalInt controller() {
        return quorum().filter(info -> info.leaderId() >= 0)
                .map(info -> OptionalInt.of(info.leaderId()))
                .orElseGet(OptionalInt::empty);
    }

    /** When a controller last fetched from the active one; empty for the active one, and if nobody can tell. */
    OptionalLong lastFetchMs(int controller) {
        return quorum().stream()
                .flatMap(info -> info.voters().stream())
                .filter(voter -> voter.replicaId() == controller)
                .map(QuorumInfo.ReplicaState::lastFetchTimestamp)
                .findFirst()
                .orElseGet(OptionalLong::empty);
    }

    private Optional<QuorumInfo> quorum() {
        return KafkaAdministrator.soon(admin.describeMetadataQuorum().quorumInfo());
    }

    /**
     * Whether replicas that left the ISR below its minimum stay eligible to lead (KIP-966): a feature that clusters
     * since 4.1 begin with.
     */
    boolean keepsEligibleLeaders() throws InterruptedException {
        FinalizedVersionRange finalized = features().finalizedFeatures().get(ELIGIBLE_LEADERS);
        return finalized != null && finalized.maxVersionLevel() >= 1;
    }

    /**
     * Raises or lowers features. A broker that knows a topic made afterwards knows these levels too: both come by the metadata log.
     *
     * @throws RunException if the cluster refuses a level
     */
    void setFeatures(Map<String, Integer> levels) throws InterruptedException {
        Map<String, FeatureUpdate> updates = updates(levels, features().finalizedFeatures());

        await(
                "the scenario's features " + levels + " can't be set",
                admin.updateFeatures(updates, new UpdateFeaturesOptions()).all(),
                DEADLINE);
    }

    /** A feature that is not finalized has level 0. */
    static Map<String, FeatureUpdate> updates(
            Map<String, Integer> levels, Map<String, FinalizedVersionRange> finalized) {
        Map<String, FeatureUpdate> updates = new HashMap<>();
        levels.forEach((name, level) -> {
            FinalizedVersionRange now = finalized.get(name);
            boolean raised = level > (now == null ? 0 : now.maxVersionLevel());
            updates.put(
                    name,
                    new FeatureUpdate(
                            level.shortValue(),
                            raised ? FeatureUpdate.UpgradeType.UPGRADE : FeatureUpdate.UpgradeType.SAFE_DOWNGRADE));
        });
        return updates;
    }

    private FeatureMetadata features() throws InterruptedException {
        return await("the features can't be described", admin.describeFeatures().featureMetadata(), DEADLINE);
    }

    private static <T> T await(String problem, KafkaFuture<T> answer, Duration limit) throws InterruptedException {
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new RunException(problem + ": " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new RunException(problem + ": no answer within " + limit.toSeconds() + " s", e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
