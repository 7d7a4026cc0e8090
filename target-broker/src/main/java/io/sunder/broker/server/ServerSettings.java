package io.sunder.broker.server;

import io.netty.channel.EventLoopGroup;
import io.sunder.broker.controller.ControllerSettings;
import io.sunder.broker.controller.ControllerSettings.LeaderRebalance;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.defect.ProtocolEra;
import io.sunder.broker.log.LogConfig;
import io.sunder.broker.network.NetworkServer;
import io.sunder.broker.replica.ReplicaSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of a node, under Kafka's names. Values are validated when they are read, and {@link #check} reads all of
 * them. Every method throws {@link ConfigException} for an invalid value.
 */
final class ServerSettings extends SettingValues {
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
            Map.entry("group.share.enable", "false"),
            Map.entry("delete.topic.enable", "true"),
            Map.entry("controlled.shutdown.enable", "true"),
            Map.entry("log.cleaner.enable", "true"));

    ServerSettings(Map<String, String> values) {
        super(values);
    }

    /** Reads all settings, so that an invalid value is reported before anything starts. */
    ServerSettings check() {
        UNSUPPORTED.forEach((key, accepted) -> {
            if (!text(key, accepted).equalsIgnoreCase(accepted)) {
                throw new ConfigException(
                        key, text(key, ""), "this broker does not support that value; remove the setting");
            }
        });
        nodeId();
        controllerAddress();
        rackAwareReads();
        autoCreateTopics();
        behaviour();
        logDefaults();
        logDirectory();
        replicas();
        controllerSettings();
        if (listeners().roles().contains("broker")) {
            listeners().interBroker();
            listeners().advertised();
            shutdownTimeoutMs();
        }
        return this;
    }

    /** Returns {@code node.id}, or the legacy {@code broker.id}. */
    int nodeId() {
        String id = text("node.id", text("broker.id", ""));
        if (id.isEmpty()) {
            throw new ConfigException("node.id", id, "a value is required");
        }
        return parseInt("node.id", id);
    }

    Listeners listeners() {
        return new Listeners(this);
    }

    InetSocketAddress controllerAddress() {
        String key = "controller.quorum.bootstrap.servers";
        List<String> found = list(key, "");
        if (found.isEmpty()) {
            key = "controller.quorum.voters";
            found = list(key, "");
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
                address.substring(0, colon), parseInt(key, address.substring(colon + 1)));
    }

    Path logDirectory() {
        List<String> directories = list("log.dirs", text("log.dir", "/tmp/kafka-logs"));
        if (directories.size() != 1) {
            throw new ConfigException(
                    "log.dirs", String.join(",", directories), "this broker supports only one directory");
        }
        return Path.of(directories.get(0));
    }

    /** Returns the metadata log directory. In a combined node it is separate from the broker's log directory. */
    Path metadataDirectory() {
        Path shared = logDirectory();
        Path defaultValue = listeners().roles().size() == 1 ? shared : shared.resolve("controller");
        String configured = text("metadata.log.dir", "");
        return configured.isEmpty() || Path.of(configured).equals(shared) ? defaultValue : Path.of(configured);
    }

    /** Returns the cluster id for a new log directory. An existing directory keeps its own. */
    String clusterId() {
        return text("sunder.cluster.id", DEFAULT_CLUSTER);
    }

    NetworkServer newNetworkServer(EventLoopGroup loops) {
        return new NetworkServer(
                loops, number("socket.request.max.bytes", 100 << 20), duration("connections.max.idle.ms", 600_000));
    }

    String rack() {
        return text("broker.rack", "");
    }

    /** Returns whether consumers are redirected to replicas in their own rack (KIP-392). */
    boolean rackAwareReads() {
        String selector = text("replica.selector.class", "");
        if (!selector.isEmpty() && !selector.endsWith("RackAwareReplicaSelector")) {
            throw new ConfigException(
                    "replica.selector.class", selector, "this broker supports only RackAwareReplicaSelector");
        }
        return !selector.isEmpty();
    }

    InetAddress metricsAddress() {
        String configured = text("sunder.metrics.address", "");
        try {
            return configured.isEmpty() ? InetAddress.getLoopbackAddress() : InetAddress.getByName(configured);
        } catch (UnknownHostException e) {
            throw new ConfigException("sunder.metrics.address", configured, "the address cannot be resolved");
        }
    }

    boolean autoCreateTopics() {
        return flag("auto.create.topics.enable", true);
    }

    ReplicaSettings replicas() {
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

    ControllerSettings controllerSettings() {
        return new ControllerSettings(
                duration("broker.session.timeout.ms", 9000),
                number("min.insync.replicas", 1),
                flag("unclean.leader.election.enable", false),
                leaderRebalance());
    }

    private LeaderRebalance leaderRebalance() {
        return new LeaderRebalance(
                flag("auto.leader.rebalance.enable", true),
                1000L * atLeast("leader.imbalance.check.interval.seconds", 300, 1),
                atLeast("leader.imbalance.per.broker.percentage", 10, 0));
    }

    /** Returns {@code sunder.shutdown.timeout.ms}: the maximum time to wait for a controlled shutdown. */
    long shutdownTimeoutMs() {
        return atLeast("sunder.shutdown.timeout.ms", 8000, 0);
    }

    LogConfig logDefaults() {
        return LogConfig.ofBroker(all()).withBehaviour(behaviour());
    }

    /** Returns the protocol era and the planted defects: {@code sunder.protocol.era} and {@code sunder.defect}. */
    Behaviour behaviour() {
        Behaviour planted = Behaviour.of(
                list("sunder.defect", "").stream().map(Defect::parse).toList());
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
}
