package io.sunder.harness.cluster;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Node;
import io.sunder.harness.io.console.ClusterProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The remote store that Sunder provides for tiered storage (KIP-405): Kafka's {@code LocalTieredStorage}, in a
 * directory that all brokers share. No fault damages its files. A cluster has it if it enables tiered storage without
 * naming a plug-in of its own.
 */
public final class RemoteStore {
    /** The node property that enables tiered storage. */
    public static final String ENABLE = "remote.log.storage.system.enable";

    /** The node property that names a plug-in. */
    public static final String PLUGIN = "remote.log.storage.manager.class.name";

    /** The topic in which the brokers keep the metadata of remote segments. */
    private static final String METADATA_TOPIC = "__remote_log_metadata";

    private static final String DIRECTORY = "remote-store";
    private static final String METADATA = "rlmm.config.remote.log.metadata.";

    /** Moves a segment within a second, with few threads. With Kafka's defaults, that takes more than five minutes. */
    public static final Map<String, String> TUNING = Map.ofEntries(
            Map.entry("log.initial.task.delay.ms", "100"),
            Map.entry("log.retention.check.interval.ms", "200"),
            Map.entry("remote.log.manager.task.interval.ms", "200"),
            Map.entry("remote.log.manager.copier.thread.pool.size", "2"),
            Map.entry("remote.log.manager.expiration.thread.pool.size", "1"),
            Map.entry("remote.log.reader.threads", "2"),
            Map.entry(METADATA + "topic.num.partitions", "1"),
            Map.entry(METADATA + "common.client.request.timeout.ms", "2000"),
            Map.entry(METADATA + "common.client.reconnect.backoff.max.ms", "200"),
            Map.entry(METADATA + "common.client.retry.backoff.max.ms", "200"));

    private RemoteStore() {}

    /** Returns whether node properties enable tiered storage, with any plug-in. */
    public static boolean isEnabled(Map<String, String> properties) {
        return Boolean.parseBoolean(properties.getOrDefault(ENABLE, "").strip());
    }

    /** Returns whether a cluster with these node properties uses this store. */
    public static boolean isUsed(Map<String, String> properties) {
        return isEnabled(properties) && !properties.containsKey(PLUGIN);
    }

    /** Returns the metadata topic if node properties enable tiered storage. */
    public static List<String> internalTopics(Map<String, String> properties) {
        return isEnabled(properties) ? List.of(METADATA_TOPIC) : List.of();
    }

    /** Returns the store's directory in a run. It is among the nodes' directories, and is kept and moved with them. */
    public static Path directory(NodeFiles anyNode) {
        return anyNode.directory().toAbsolutePath().normalize().resolveSibling(DIRECTORY);
    }

    /** Returns the jars that the nodes of a cluster need in addition to those of their target. */
    public static List<Path> jars(ClusterSpec spec, JvmTarget target, Path cacheDirectory, ClusterProgress progress) {
        return isUsed(spec.properties()) ? target.remoteStoreJars(cacheDirectory, progress) : List.of();
    }

    /**
     * Returns a node's property overrides, with those that connect it to the store if the cluster uses it.
     *
     * @param store the directory of the store, as seen by the node
     * @param home the directory of the node's files, as seen by the node
     */
    public static Map<String, String> propertiesOf(ClusterSpec spec, Node node, String store, String home) {
        Map<String, String> properties = new TreeMap<>();
        if (isUsed(spec.properties())) {
            properties.putAll(TUNING);
            properties.put(PLUGIN, NodeJar.REMOTE_STORAGE_CLASS);
            properties.put("rsm.config.dir", store);
            properties.put("rsm.config.faults.dir", home);
            // Through this listener, the clients of the metadata topic reach other brokers only by the links.
            properties.put("remote.log.metadata.manager.listener.name", "INTERNAL");
            spec.security()
                    .internalClientProperties()
                    .forEach((name, value) -> properties.put(METADATA + "common.client." + name, value));
            properties.put(METADATA + "topic.replication.factor", Integer.toString(Math.min(3, spec.brokers())));
        }
        properties.putAll(spec.propertiesOf(node));
        return properties;
    }

    /** Like {@link #propertiesOf(ClusterSpec, Node, String, String)}, for a node that runs in the run directory. */
    public static Map<String, String> propertiesOf(ClusterSpec spec, Node node, NodeFiles files) {
        return propertiesOf(
                spec,
                node,
                directory(files).toString(),
                files.directory().toAbsolutePath().toString());
    }
}
