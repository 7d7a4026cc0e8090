package io.sunder.harness.broker.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings that determine contracts, as one state of the metadata log has them.
 *
 * @param topics all existing topics, by name
 * @param brokers the settings of brokers by node id, and their common defaults under {@link #ALL_BROKERS}
 */
public record DynamicSettings(Map<String, TopicEntry> topics, Map<Integer, Map<String, String>> brokers) {
    /** The one setting of {@link #BROKER_NAMES} that a topic cannot override. */
    public static final String PRODUCER_ID_EXPIRATION = "producer.id.expiration.ms";

    /** For each setting that determines a topic's contract, the setting of brokers from which it is inherited. */
    public static final Map<String, String> BROKER_NAMES = Map.of(
            "min.insync.replicas", "min.insync.replicas",
            "unclean.leader.election.enable", "unclean.leader.election.enable",
            "cleanup.policy", "log.cleanup.policy",
            "retention.ms", "log.retention.ms",
            "retention.bytes", "log.retention.bytes",
            "max.message.bytes", "message.max.bytes",
            "delete.retention.ms", "log.cleaner.delete.retention.ms",
            "min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms",
            "flush.messages", "log.flush.interval.messages",
            "producer.id.expiration.ms", "producer.id.expiration.ms");

    static final int ALL_BROKERS = -1;

    /** A topic with the settings that it overrides. */
    public record TopicEntry(int replicationFactor, Map<String, String> settings) {}

    /**
     * Returns the dynamic values that apply to a topic, under the names of topic settings: first on a broker without
     * settings of its own, then on each other broker.
     */
    public List<Map<String, String>> effective(String topic) {
        Map<String, String> defaults = inherited(brokers.getOrDefault(ALL_BROKERS, Map.of()));
        return Stream.concat(Stream.of(Map.<String, String>of()), new TreeMap<>(brokers).values().stream())
                .map(broker -> {
                    Map<String, String> values = new HashMap<>(defaults);
                    values.putAll(inherited(broker));
                    values.putAll(topics.containsKey(topic) ? topics.get(topic).settings() : Map.of());
                    return values;
                })
                .distinct()
                .toList();
    }

    /** Returns the values that topics inherit from a broker's settings, under the names of topic settings. */
    public static Map<String, String> inherited(Map<String, String> broker) {
        Map<String, String> values = new HashMap<>();
        BROKER_NAMES.forEach((name, brokerName) -> {
            if (broker.containsKey(brokerName)) {
                values.put(name, broker.get(brokerName));
            }
        });
        return values;
    }
}
