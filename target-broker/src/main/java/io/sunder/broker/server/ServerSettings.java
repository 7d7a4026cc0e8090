package io.sunder.broker.server;

import io.sunder.broker.controller.ControllerSettings;
import io.sunder.broker.controller.ControllerSettings.LeaderRebalance;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.defect.ProtocolEra;
import io.sunder.broker.group.GroupSettings;
import io.sunder.broker.log.LogConfig;
import io.sunder.broker.replica.ReplicaSettings;
import io.sunder.broker.server.TopicCreation.InternalTopic;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.internals.Topic;

/**
 * The settings of a node, under Kafka's names. Values are validated when they are read, and {@link #check} reads all of
 * them. Every method throws {@link ConfigException} for an invalid value.
 */
public final class ServerSettings {
    private static final String DEFAULT_CLUSTER = "c3VuZGVyLWNsdXN0ZXItMQ";

    /** Kafka settings that this broker does not implement, each with the only value that is accepted. */
    private static final Map<String, String> UNSUPPORTED = Map.ofEntries(
            Map.entry("authorizer.class.name", ""),
            Map.entry("create.topic.policy.class.name", ""),
            Map.entry("alter.config.policy.class.name", ""),
            Map.entry("client.quota.callback.class", ""),
            Map.entry("metric.reporters", ""),
            Map.entry("max.connections", "2147483647"),
            Map.entry("max.connections.per.ip", "2147483647"),
            Map.entry("security.inter.broker.protocol", "PLAINTEXT"),
            Map.entry("remote.log.storage.system.enable", "false"),
            Map.entry("transaction.two.phase.commit.enable", "false"),
            Map.entry("transaction.partition.verification.enable", "true"),
            Map.entry("group.share.enable", "false"),
            Map.entry("delete.topic.enable", "true"),
            Map.entry("controlled.shutdown.enable", "true"),
            Map.entry("log.cleaner.enable", "true"));

    private final SettingValues values;
    private final Listeners listeners;

    /** Creates settings from the given entries. */
    public ServerSettings(Map<String, String> values) {
        this.values = new SettingValues(values);
        this.listeners = new Listeners(this.values);
    }

    /** Returns all entries as given. */
    public Map<String, String> values() {
        return values.all();
    }

    /**
     * Returns a warning for each setting that was never read because it is unsupported or misspelled. Call after
     * startup.
     */
    public List<String> warnings() {
        return values.warnings();
    }

    /** Reads all settings, so that an invalid value is reported before anything starts. */
    public ServerSettings check() {
        UNSUPPORTED.forEach((key, accepted) -> {
            if (!text(key, accepted).equalsIgnoreCase(accepted)) {
                throw new ConfigException(
                        key, text(key, ""), "this broker does not support that value; remove the setting");
            }
        });
        nodeId();
        controllerAddress();
        transactions();
        internalTopics();
        features();
        rackAwareReads();
        autoCreateTopics();
        behaviour();
        logDefaults();
        logDirectory();
        replicas();
        controllerSettings();
        groups();
        if (roles().contains("broker")) {
            listeners.interBroker();
            listeners.advertised();
            shutdownTimeoutMs();
        }
        return this;
    }

    /** Returns {@code node.id}, or the legacy {@code broker.id}. */
    public int nodeId() {
        return SettingValues.parsed("node.id", values.required("node.id", text("broker.id", "")));
    }

    /** Returns {@code process.roles}: broker, controller or both. */
    public Set<String> roles() {
        return listeners.roles();
    }

    Listeners listeners() {
        return listeners;
    }

    /** Returns the address in {@code controller.quorum.bootstrap.servers} or {@code controller.quorum.voters}. */
    public InetSocketAddress controllerAddress() {
        List<String> found = values.list("controller.quorum.bootstrap.servers", "");
        String key = "controller.quorum.bootstrap.servers";
        if (found.isEmpty()) {
            key = "controller.quorum.voters";
            found = values.list(key, "");
        }
        if (found.size() != 1) {
            throw new ConfigException(
                    key,
                    String.join(",", found),
                    "this broker supports exactly one controller; expected one HOST:PORT");
        }
        String address = found.get(0).substring(found.get(0).indexOf('@') + 1);
        int colon = address.lastIndexOf(':');
        if (colon <= 0) {
            throw new ConfigException(key, address, "expected HOST:PORT");
        }
        return InetSocketAddress.createUnresolved(
                address.substring(0, colon), SettingValues.parsed(key, address.substring(colon + 1)));
    }

    /** Returns the single directory in {@code log.dirs}. */
    public Path logDirectory() {
        List<String> directories = values.list("log.dirs", text("log.dir", "/tmp/kafka-logs"));
        if (directories.size() != 1) {
            throw new ConfigException(
                    "log.dirs", String.join(",", directories), "this broker supports only one directory");
        }
        return Path.of(directories.get(0));
    }

    /** Returns the metadata log directory. In a combined node it is separate from the broker's log directory. */
    public Path metadataDirectory() {
        Path shared = logDirectory();
        Path defaultValue = roles().size() == 1 ? shared : shared.resolve("controller");
        String given = text("metadata.log.dir", "");
        return given.isEmpty() || Path.of(given).equals(shared) ? defaultValue : Path.of(given);
    }

    /** Returns the cluster id for a new log directory. An existing directory keeps its own. */
    public String clusterId() {
        return text("sunder.cluster.id", DEFAULT_CLUSTER);
    }

    /** Returns {@code broker.rack}, or "". */
    public String rack() {
        return text("broker.rack", "");
    }

    /** Returns whether consumers are redirected to replicas in their own rack (KIP-392). */
    public boolean rackAwareReads() {
        String selector = text("replica.selector.class", "");
        if (!selector.isEmpty() && !selector.endsWith("RackAwareReplicaSelector")) {
            throw new ConfigException(
                    "replica.selector.class", selector, "this broker supports only RackAwareReplicaSelector");
        }
        return !selector.isEmpty();
    }

    /** Returns {@code sunder.metrics.address}, by default the loopback address. */
    public InetAddress metricsAddress() {
        String given = text("sunder.metrics.address", "");
        try {
            return given.isEmpty() ? InetAddress.getLoopbackAddress() : InetAddress.getByName(given);
        } catch (UnknownHostException e) {
            throw new ConfigException("sunder.metrics.address", given, "the address cannot be resolved");
        }
    }

    /** Returns {@code auto.create.topics.enable}. */
    public boolean autoCreateTopics() {
        return flag("auto.create.topics.enable", true);
    }

    /** Returns the replication settings. */
    public ReplicaSettings replicas() {
        ReplicaSettings defaults = ReplicaSettings.defaults(nodeId());
        return new ReplicaSettings(
                nodeId(),
                duration("replica.lag.time.max.ms", defaults.lagTimeMaxMs()),
                number("replica.fetch.wait.max.ms", defaults.fetchWaitMaxMs()),
                number("replica.fetch.min.bytes", defaults.fetchMinBytes()),
                number("replica.fetch.max.bytes", defaults.fetchMaxBytes()),
                number("replica.fetch.response.max.bytes", defaults.fetchResponseMaxBytes()),
                duration("replica.fetch.backoff.ms", defaults.fetchBackoffMs()),
                number("min.insync.replicas", defaults.minInsyncReplicas()),
                Stream.of("leader.replication.throttled.rate", "follower.replication.throttled.rate")
                        .filter(key -> duration(key, -1) >= 0)
                        .collect(Collectors.toUnmodifiableMap(key -> key, key -> duration(key, -1))));
    }

    /** Returns the group coordinator's settings. */
    public GroupSettings groups() {
        GroupSettings defaults = GroupSettings.defaults();
        return new GroupSettings(
                number("group.min.session.timeout.ms", defaults.minSessionTimeoutMs()),
                number("group.max.session.timeout.ms", defaults.maxSessionTimeoutMs()),
                number("group.initial.rebalance.delay.ms", defaults.initialRebalanceDelayMs()),
                number("group.max.size", defaults.maxSize()),
                number("offset.metadata.max.bytes", defaults.metadataMaxBytes()),
                60_000L * values.atLeast("offsets.retention.minutes", 10_080, 1),
                values.atLeast("offsets.retention.check.interval.ms", 600_000, 1),
                values.atLeast("group.consumer.session.timeout.ms", defaults.consumerSessionMs(), 1),
                values.atLeast("group.consumer.heartbeat.interval.ms", defaults.consumerHeartbeatMs(), 1));
    }

    /** Returns the transaction coordinator's settings. */
    public TransactionSettings transactions() {
        return new TransactionSettings(
                values.atLeast("transaction.max.timeout.ms", 900_000, 1),
                values.atLeast("transaction.abort.timed.out.transaction.cleanup.interval.ms", 10_000, 1),
                values.atLeast("transactional.id.expiration.ms", 604_800_000, 1));
    }

    /** Returns the feature levels that clients use to select their protocols. */
    public Map<String, Short> features() {
        return Map.of(
                "transaction.version", (short) (behaviour().has(Defect.KAFKA_17754) ? 1 : 2), "group.version", (short)
                        1);
    }

    /** Returns the specifications of the internal topics, by topic name. */
    public Map<String, InternalTopic> internalTopics() {
        return Map.of(
                Topic.GROUP_METADATA_TOPIC_NAME,
                internalTopic("offsets.topic", Map.of()),
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                internalTopic(
                        "transaction.state.log",
                        Map.of(
                                "min.insync.replicas",
                                Integer.toString(values.atLeast("transaction.state.log.min.isr", 2, 1)),
                                "unclean.leader.election.enable",
                                "false")));
    }

    private InternalTopic internalTopic(String prefix, Map<String, String> own) {
        Map<String, String> settings = new TreeMap<>(own);
        settings.put("cleanup.policy", "compact");
        settings.put("segment.bytes", Integer.toString(number(prefix + ".segment.bytes", 100 << 20)));
        return new InternalTopic(
                values.atLeast(prefix + ".num.partitions", 50, 1),
                (short) values.atLeast(prefix + ".replication.factor", 3, 1),
                settings);
    }

    /** Returns the controller's settings. */
    public ControllerSettings controllerSettings() {
        return new ControllerSettings(
                duration("broker.session.timeout.ms", 9000),
                number("min.insync.replicas", 1),
                flag("unclean.leader.election.enable", false),
                leaderRebalance());
    }

    private LeaderRebalance leaderRebalance() {
        return new LeaderRebalance(
                flag("auto.leader.rebalance.enable", true),
                1000L * values.atLeast("leader.imbalance.check.interval.seconds", 300, 1),
                values.atLeast("leader.imbalance.per.broker.percentage", 10, 0));
    }

    /** Returns {@code sunder.shutdown.timeout.ms}: the maximum time to wait for a controlled shutdown. */
    public long shutdownTimeoutMs() {
        return values.atLeast("sunder.shutdown.timeout.ms", 8000, 0);
    }

    /** Returns the default log settings. */
    public LogConfig logDefaults() {
        return LogConfig.ofBroker(values.all()).withBehaviour(behaviour());
    }

    /** Returns the protocol era and the planted defects: {@code sunder.protocol.era} and {@code sunder.defect}. */
    public Behaviour behaviour() {
        Behaviour planted = Behaviour.of(
                values.list("sunder.defect", "").stream().map(Defect::parse).toList());
        String era = text("sunder.protocol.era", "");
        if (era.isEmpty()) {
            return planted;
        }
        try {
            ProtocolEra chosen =
                    ProtocolEra.valueOf(era.toUpperCase(Locale.ROOT).replace('-', '_'));
            return new Behaviour(chosen, planted.defects());
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    "sunder.protocol.era", era, "expected one of " + Arrays.toString(ProtocolEra.values()));
        }
    }

    private String text(String key, String defaultValue) {
        return values.text(key, defaultValue);
    }

    /** Returns an {@code int} setting. */
    public int number(String key, int defaultValue) {
        return values.number(key, defaultValue);
    }

    /** Returns a {@code long} setting, usually in milliseconds. */
    public long duration(String key, long defaultValue) {
        return values.duration(key, defaultValue);
    }

    private boolean flag(String key, boolean defaultValue) {
        return values.flag(key, defaultValue);
    }
}
