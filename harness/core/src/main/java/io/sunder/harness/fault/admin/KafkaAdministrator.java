package io.sunder.harness.fault.admin;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.Administrator.ReplicaSizes;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.fault.ContractListener;
import io.sunder.harness.fault.LogDirState;
import io.sunder.workloads.client.PartitionNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.AlterReplicaLogDirsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.ElectLeadersOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidPartitionsException;

/** An {@link Administrator} that uses Kafka's admin client. The caller must close the client. */
public final class KafkaAdministrator implements Administrator {
    private static final String METADATA_VERSION = "metadata.version";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration LOG_DIRS_TIMEOUT = Duration.ofSeconds(1);

    private final Admin admin;
    private final PartitionRequests logs;
    private final List<Integer> nativeIds;
    private final LongSupplier nanoTime;
    private ContractListener contracts = ContractListener.NONE;

    /**
     * Creates an administrator.
     *
     * @param admin a client that bypasses the proxied links
     * @param nativeIds the id that the cluster itself uses for each broker, starting with broker 1
     * @param nanoTime a monotonic clock in nanoseconds
     */
    public KafkaAdministrator(Admin admin, List<Integer> nativeIds, LongSupplier nanoTime) {
        this.nativeIds = nativeIds;
        this.admin = admin;
        this.logs = new PartitionRequests(admin);
        this.nanoTime = nanoTime;
    }

    /** Announces the changes of settings and replicas to a listener. Must be called before any request. */
    public KafkaAdministrator withContractListener(ContractListener listener) {
        contracts = listener;
        return this;
    }

    @Override
    public List<Integer> replicas(String partitionName) {
        TopicPartition partition = PartitionNames.parse(partitionName);
        PartitionReassignment move = reassignments(Set.of(partition)).get(partition);
        List<Integer> leaving = move == null ? List.of() : move.removingReplicas();
        return partitions(partition.topic()).get(partition.partition()).replicas().stream()
                .map(Node::id)
                .filter(id -> !leaving.contains(id))
                .map(this::brokerNumber)
                .toList();
    }

    private Map<TopicPartition, PartitionReassignment> reassignments(Set<TopicPartition> partitions) {
        return await(
                "reassignments of " + partitions + " cannot be listed",
                admin.listPartitionReassignments(partitions).reassignments(),
                SHORT_TIMEOUT);
    }

    private List<TopicPartitionInfo> partitions(String topic) {
        Map<String, TopicDescription> topics = await(
                "the topic " + topic + " cannot be described",
                admin.describeTopics(List.of(topic)).allTopicNames(),
                SHORT_TIMEOUT);
        return Objects.requireNonNull(topics.get(topic)).partitions();
    }

    @Override
    public void reassign(String partitionName, List<Integer> replicas) {
        contracts.replicasRequested(partitionName, Optional.of(replicas));
        await(
                partitionName + " cannot be reassigned to " + replicas,
                admin.alterPartitionReassignments(Map.of(
                                PartitionNames.parse(partitionName),
                                Optional.of(new NewPartitionReassignment(toNativeIds(replicas)))))
                        .all(),
                REQUEST_TIMEOUT);
    }

    @Override
    public Set<String> alterReassignments(Map<String, Optional<List<Integer>>> targets) {
        targets.forEach(contracts::replicasRequested);
        Map<TopicPartition, Optional<NewPartitionReassignment>> requested = new LinkedHashMap<>();
        targets.forEach((name, replicas) -> requested.put(
                PartitionNames.parse(name), replicas.map(ids -> new NewPartitionReassignment(toNativeIds(ids)))));
        // Set a client timeout too, or the client would send the request after the fault is healed.
        var options = new AlterPartitionReassignmentsOptions().timeoutMs((int) SHORT_TIMEOUT.toMillis());
        Set<String> confirmed = new TreeSet<>();
        admin.alterPartitionReassignments(requested, options)
                .values()
                .forEach((partition, result) ->
                        tryGet(result.thenApply(done -> partition.toString())).ifPresent(confirmed::add));
        return confirmed;
    }

    @Override
    public Set<String> reassigning(Collection<String> partitions) {
        return reassignments(partitions.stream().map(PartitionNames::parse).collect(Collectors.toSet()))
                .keySet()
                .stream()
                .map(TopicPartition::toString)
                .collect(Collectors.toSet());
    }

    @Override
    public void growTo(String topic, int count) {
        try {
            await(
                    "the topic " + topic + " cannot grow to " + count + " partitions",
                    admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(count)))
                            .all(),
                    REQUEST_TIMEOUT);
        } catch (AdminException e) {
            // The controller returns this error to the retry of a request that it has applied.
            if (!(e.getCause() instanceof InvalidPartitionsException)) {
                throw e;
            }
        }
    }

    @Override
    public Map<String, Long> logStartOffsets(Collection<String> partitions) {
        return logs.offsets(partitions, OffsetSpec.earliest());
    }

    @Override
    public Map<String, Long> highWatermarks(Collection<String> partitions) {
        return logs.offsets(partitions, OffsetSpec.latest());
    }

    @Override
    public void deleteRecords(Map<String, Long> beforeOffsets) {
        logs.deleteRecords(beforeOffsets);
    }

    @Override
    public void electPreferred(String partitionName) {
        elect(
                ElectionType.PREFERRED,
                partitionName,
                "the preferred replica of " + partitionName + " cannot be elected");
    }

    @Override
    public int electFirst(Map<String, List<Integer>> replicas) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> reassignments = new HashMap<>();
        replicas.forEach((partitionName, order) -> reassignments.put(
                PartitionNames.parse(partitionName), Optional.of(new NewPartitionReassignment(toNativeIds(order)))));
        // Set a client timeout too, or the client would send the requests after the cluster is healed.
        int timeoutMs = (int) SHORT_TIMEOUT.toMillis();
        var listing = new ListPartitionReassignmentsOptions().timeoutMs(timeoutMs);
        var ordering = new AlterPartitionReassignmentsOptions().timeoutMs(timeoutMs);
        var electing = new ElectLeadersOptions().timeoutMs(timeoutMs);

        // During a reassignment, brokers report both old and new replicas. Reordering that list would keep all of them.
        var moves = tryGet(admin.listPartitionReassignments(Set.copyOf(reassignments.keySet()), listing)
                .reassignments());
        reassignments.keySet().removeIf(one -> moves.isEmpty() || moves.get().containsKey(one));
        if (reassignments.isEmpty()) {
            return 0;
        }
        return tryGet(admin.alterPartitionReassignments(reassignments, ordering)
                        .all()
                        .thenApply(done -> reassignments.keySet()))
                .flatMap(ordered -> tryGet(admin.electLeaders(ElectionType.PREFERRED, ordered, electing)
                        .partitions()))
                .map(errors -> Collections.frequency(errors.values(), Optional.empty()))
                .orElse(0);
    }

    @Override
    public void electUnclean(String partitionName) {
        elect(ElectionType.UNCLEAN, partitionName, partitionName + " cannot have an unclean election");
    }

    private void elect(ElectionType type, String partitionName, String problem) {
        await(
                problem,
                admin.electLeaders(type, Set.of(PartitionNames.parse(partitionName)))
                        .all(),
                REQUEST_TIMEOUT);
    }

    @Override
    public Map<String, String> settings(SettingsOwner owner) {
        ConfigResource resource = resource(owner);
        Map<ConfigResource, Config> configs = await(
                "the settings of " + owner + " cannot be read",
                admin.describeConfigs(List.of(resource)).all(),
                REQUEST_TIMEOUT);
        Collection<ConfigEntry> entries =
                Objects.requireNonNull(configs.get(resource)).entries();
        Map<String, String> settings = new HashMap<>();
        for (ConfigEntry entry : entries) {
            if (entry.value() != null && isSetOn(entry.source(), owner)) {
                settings.put(entry.name(), entry.value());
            }
        }
        return settings;
    }

    private static boolean isSetOn(ConfigSource source, SettingsOwner owner) {
        if (owner instanceof SettingsOwner.Topic) {
            return source == ConfigSource.DYNAMIC_TOPIC_CONFIG;
        }
        // For the cluster-wide resource, a broker returns only the defaults, whichever source it reports.
        return source == ConfigSource.DYNAMIC_BROKER_CONFIG
                || (owner instanceof SettingsOwner.AllBrokers && source == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    }

    @Override
    public void change(SettingsOwner owner, Map<String, Optional<String>> changes) {
        contracts.settingsRequested(owner, changes);
        List<AlterConfigOp> operations = new ArrayList<>();
        changes.forEach((name, value) -> operations.add(new AlterConfigOp(
                new ConfigEntry(name, value.orElse("")),
                value.isPresent() ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE)));
        await(
                "the settings of " + owner + " cannot be changed",
                admin.incrementalAlterConfigs(Map.of(resource(owner), operations))
                        .all(),
                REQUEST_TIMEOUT);
    }

    private ConfigResource resource(SettingsOwner owner) {
        if (owner instanceof SettingsOwner.Topic topic) {
            return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        }
        return new ConfigResource(
                ConfigResource.Type.BROKER,
                owner instanceof SettingsOwner.Broker broker ? Integer.toString(nativeIds.get(broker.id() - 1)) : "");
    }

    @Override
    public ReplicaSizes sizes(String partitionName, List<Integer> brokers) {
        TopicPartition partition = PartitionNames.parse(partitionName);
        DescribeLogDirsOptions options = new DescribeLogDirsOptions().timeoutMs((int) LOG_DIRS_TIMEOUT.toMillis());
        Map<Integer, Long> bytes = new HashMap<>();
        admin.describeLogDirs(toNativeIds(brokers), options)
                .descriptions()
                .forEach((broker, future) -> tryGet(future)
                        .ifPresent(found -> found.values().stream()
                                .map(directory -> directory.replicaInfos().get(partition))
                                .filter(replica -> replica != null && !replica.isFuture())
                                .forEach(replica -> bytes.merge(brokerNumber(broker), replica.size(), Long::sum))));
        return new ReplicaSizes(nanoTime.getAsLong(), bytes);
    }

    @Override
    public List<LogDirState> logDirs(int broker) {
        int id = nativeIds.get(broker - 1);
        var options = new DescribeLogDirsOptions().timeoutMs((int) LOG_DIRS_TIMEOUT.toMillis());
        Map<String, LogDirDescription> directories = await(
                "the log directories of broker-" + broker + " cannot be described",
                Objects.requireNonNull(admin.describeLogDirs(List.of(id), options)
                        .descriptions()
                        .get(id)),
                SHORT_TIMEOUT);
        List<LogDirState> states = new ArrayList<>();
        new TreeMap<>(directories)
                .forEach((path, directory) -> states.add(new LogDirState(
                        path,
                        directory.error() == null,
                        List.copyOf(sizes(directory, false).keySet()),
                        sizes(directory, true))));
        return states;
    }

    private static Map<String, Long> sizes(LogDirDescription directory, boolean future) {
        Map<String, Long> sizes = new TreeMap<>();
        directory.replicaInfos().entrySet().stream()
                .filter(replica -> replica.getValue().isFuture() == future)
                .forEach(replica -> sizes.put(
                        replica.getKey().toString(), replica.getValue().size()));
        return sizes;
    }

    @Override
    public Set<String> moveReplicas(int broker, Map<String, String> paths) {
        Map<TopicPartitionReplica, String> moves = new LinkedHashMap<>();
        paths.forEach((name, path) -> {
            TopicPartition partition = PartitionNames.parse(name);
            moves.put(
                    new TopicPartitionReplica(partition.topic(), partition.partition(), nativeIds.get(broker - 1)),
                    path);
        });
        var options = new AlterReplicaLogDirsOptions().timeoutMs((int) LOG_DIRS_TIMEOUT.toMillis());
        Set<String> accepted = new TreeSet<>();
        admin.alterReplicaLogDirs(moves, options)
                .values()
                .forEach((replica, result) -> tryGet(
                                result.thenApply(done -> replica.topic() + "-" + replica.partition()))
                        .ifPresent(accepted::add));
        return accepted;
    }

    /** Returns the result of a request, or empty if it fails or takes more than two seconds. */
    public static <T> Optional<T> tryGet(KafkaFuture<T> future) {
        try {
            return Optional.of(future.get(SHORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> finalizeLatest() {
        FeatureMetadata features = await(
                "the features cannot be described", admin.describeFeatures().featureMetadata(), REQUEST_TIMEOUT);
        var finalized = features.finalizedFeatures().get(METADATA_VERSION);
        var supported = features.supportedFeatures().get(METADATA_VERSION);
        if (finalized == null || supported == null) {
            throw new AdminException("the cluster does not report the feature " + METADATA_VERSION);
        }
        short before = finalized.maxVersionLevel();
        short latest = supported.maxVersion();
        if (before >= latest) {
            return Optional.empty();
        }
        FeatureUpdate update = new FeatureUpdate(latest, FeatureUpdate.UpgradeType.UPGRADE);
        await(
                "the request for " + METADATA_VERSION + " " + latest + " failed",
                admin.updateFeatures(Map.of(METADATA_VERSION, update), new UpdateFeaturesOptions())
                        .all(),
                REQUEST_TIMEOUT);
        return Optional.of(METADATA_VERSION + " was raised from " + before + " to " + latest);
    }

    private List<Integer> toNativeIds(List<Integer> brokers) {
        return brokers.stream().map(broker -> nativeIds.get(broker - 1)).toList();
    }

    private int brokerNumber(int nativeId) {
        return nativeIds.indexOf(nativeId) + 1;
    }

    private static <T> T await(String problem, KafkaFuture<T> future, Duration timeout) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new AdminException(problem + ": " + cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new AdminException(problem + ": no response within " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException(problem + ": interrupted", e);
        }
    }
}
