package io.sunder.harness.broker.metadata;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.MetadataChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;

/** The partition states that result from a prefix of the metadata log, and the changes that led to them. */
public final class PartitionImage {
    /** The dynamic settings that a listener receives, because they affect replication. */
    private static final List<String> REPORTED_SETTINGS = List.of(
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
            TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG);

    /** The dynamic settings that the image keeps. Other settings can be credentials. */
    static final List<String> SETTINGS = Stream.of(
                    REPORTED_SETTINGS, DynamicSettings.BROKER_NAMES.keySet(), DynamicSettings.BROKER_NAMES.values())
            .flatMap(Collection::stream)
            .distinct()
            .sorted()
            .toList();

    /** A new state of a partition. */
    public record Change(TopicPartition partition, PartitionState state) {}

    /** Receives every change, also those of brokers and settings. */
    public interface Listener {
        void topicCreated(Uuid id, String name);

        void changed(MetadataChange.State state);
    }

    private record Setting(String topic, int broker, String name) {}

    private final Optional<Listener> listener;
    private final Map<Uuid, String> topics = new HashMap<>();
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<TopicPartition, MetadataChange.Partition> partitions = new LinkedHashMap<>();
    private final Map<Integer, MetadataChange.Broker> brokers = new HashMap<>();
    private final Map<Setting, String> settings = new HashMap<>();
    private final Map<TopicPartition, List<Uuid>> directories = new HashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private boolean settingsChanged = true;

    /** Creates an image of the partitions and settings, which keeps their changes for {@link #drainChanges}. */
    PartitionImage() {
        this.listener = Optional.empty();
    }

    private PartitionImage(Listener listener) {
        this.listener = Optional.of(listener);
    }

    /** Returns an image that also follows brokers, and passes each change to a listener. */
    public static PartitionImage withBrokers(Listener listener) {
        return new PartitionImage(listener);
    }

    /** Returns whether the records of brokers must be decoded. */
    boolean hasBrokers() {
        return listener.isPresent();
    }

    void addTopic(Uuid id, String name) {
        topics.put(id, name);
        ids.put(name, id);
        settingsChanged = true;
        listener.ifPresent(present -> present.topicCreated(id, name));
    }

    /** Returns the name of a topic, or throws {@link IllegalStateException} if the log has not created it. */
    String topic(Uuid id) {
        String name = topics.get(id);
        if (name == null) {
            throw new IllegalStateException("the metadata log refers to the unknown topic " + id);
        }
        return name;
    }

    void removeTopic(String name) {
        topics.remove(ids.remove(name));
        partitions.keySet().removeIf(partition -> partition.topic().equals(name));
        directories.keySet().retainAll(partitions.keySet());
        settings.keySet().removeIf(setting -> setting.topic().equals(name));
        report(new MetadataChange.DeletedTopic(name));
    }

    /** Returns the state of a partition, or throws {@link IllegalStateException} if the log has not created it. */
    MetadataChange.Partition partition(TopicPartition partition) {
        MetadataChange.Partition state = partitions.get(partition);
        if (state == null) {
            throw new IllegalStateException("the metadata log changes the unknown partition " + partition);
        }
        return state;
    }

    void put(TopicPartition partition, MetadataChange.Partition state) {
        MetadataChange.Partition previous = partitions.put(partition, state);
        if (listener.isPresent()) {
            report(state);
        } else if (previous == null || !summary(previous).equals(summary(state))) {
            changes.add(new Change(partition, summary(state)));
        }
    }

    /** Sets the ids of the log directories of a partition's replicas, in the order of the replicas (KIP-858). */
    void putDirectories(TopicPartition partition, List<Uuid> directoryIds) {
        directories.put(partition, List.copyOf(directoryIds));
    }

    /** Returns whether a broker has the given status. */
    boolean hasStatus(int broker, MetadataChange.Status status) {
        return brokers.containsKey(broker) && brokers.get(broker).status() == status;
    }

    void put(MetadataChange.Broker state) {
        if (!state.equals(brokers.put(state.broker(), state))) {
            report(state);
        }
    }

    /** Sets one of {@link #SETTINGS}, and ignores any other setting. */
    void put(MetadataChange.Config config) {
        Setting setting = new Setting(config.topic(), config.broker(), config.name());
        if (SETTINGS.contains(config.name()) && !config.value().equals(settings.getOrDefault(setting, ""))) {
            settings.put(setting, config.value());
            settingsChanged = true;
            if (REPORTED_SETTINGS.contains(config.name())) {
                report(config);
            }
        }
    }

    private void report(MetadataChange.State state) {
        listener.ifPresent(present -> present.changed(state));
    }

    /** Returns a copy of the current states, in order of creation. */
    Map<TopicPartition, PartitionState> states() {
        Map<TopicPartition, PartitionState> states = new LinkedHashMap<>();
        partitions.forEach((partition, state) -> states.put(partition, summary(state)));
        return Collections.unmodifiableMap(states);
    }

    /** Returns a copy of everything that brokers report about the partitions, by partition. */
    Map<String, CommittedPartition> committed() {
        Map<String, CommittedPartition> committed = new LinkedHashMap<>();
        partitions.forEach((partition, state) -> committed.put(
                partition.toString(),
                new CommittedPartition(
                        summary(state), state.replicas(), directories.getOrDefault(partition, List.of()))));
        return committed;
    }

    private PartitionState summary(MetadataChange.Partition state) {
        return new PartitionState(
                state.leader(),
                state.leaderEpoch(),
                state.isr(),
                state.elr(),
                Objects.requireNonNull(ids.get(PartitionName.topicOf(state.partition()))));
    }

    /** Returns the changes since the previous call, in log order. */
    List<Change> drainChanges() {
        List<Change> drained = List.copyOf(changes);
        changes.clear();
        return drained;
    }

    /** Returns the current settings, unless they and the topics are those of the previous call. */
    Optional<DynamicSettings> changedSettings() {
        if (!settingsChanged) {
            return Optional.empty();
        }
        settingsChanged = false;
        Map<String, DynamicSettings.TopicEntry> ofTopics = new HashMap<>();
        partitions.forEach((partition, state) -> ofTopics.computeIfAbsent(
                partition.topic(),
                name -> new DynamicSettings.TopicEntry(
                        state.replicas().size(), values(name, DynamicSettings.ALL_BROKERS))));
        Map<Integer, Map<String, String>> ofBrokers = new HashMap<>();
        settings.keySet().forEach(setting -> ofBrokers.computeIfAbsent(setting.broker(), id -> values("", id)));
        return Optional.of(new DynamicSettings(ofTopics, ofBrokers));
    }

    private Map<String, String> values(String topic, int broker) {
        Map<String, String> values = new HashMap<>();
        SETTINGS.forEach(name -> values.put(name, settings.getOrDefault(new Setting(topic, broker, name), "")));
        values.values().removeIf(String::isEmpty);
        return values;
    }
}
