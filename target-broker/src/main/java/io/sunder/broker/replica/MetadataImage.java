package io.sunder.broker.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The cluster state built by applying metadata records in order. Not thread-safe: one state machine owns it. */
public final class MetadataImage {
    private final Map<Integer, BrokerState> brokers = new TreeMap<>();
    private final Map<String, Uuid> topics = new TreeMap<>();
    private final Map<Uuid, String> topicNames = new HashMap<>();
    private final Map<String, Map<Integer, PartitionRegistration>> partitions = new TreeMap<>();
    private final Map<String, Map<String, String>> settings = new TreeMap<>();
    private final Set<TopicPartition> changed = new LinkedHashSet<>();
    private long nextProducerId;
    private long endOffset;

    /** Applies the record at {@link #endOffset()}. */
    public void apply(MetadataRecord record) {
        if (record instanceof MetadataRecord.Broker broker) {
            brokers.put(broker.state().id(), broker.state());
        } else if (record instanceof MetadataRecord.Topic topic) {
            topics.put(topic.name(), topic.id());
            topicNames.put(topic.id(), topic.name());
            partitions.putIfAbsent(topic.name(), new TreeMap<>());
        } else if (record instanceof MetadataRecord.TopicRemoved removed) {
            topicNames.remove(topics.remove(removed.name()));
            settings.remove("topic:" + removed.name());
            partitions(removed.name()).forEach(state -> changed.add(state.id()));
            partitions.remove(removed.name());
        } else if (record instanceof MetadataRecord.Partition partition) {
            TopicPartition id = partition.state().id();
            partitions.computeIfAbsent(id.topic(), t -> new TreeMap<>()).put(id.partition(), partition.state());
            changed.add(id);
        } else if (record instanceof MetadataRecord.Settings values) {
            settings.put(values.scope(), values.values());
        } else if (record instanceof MetadataRecord.ProducerIds ids) {
            nextProducerId = ids.next();
        }
        endOffset++;
    }

    /** Returns the partitions that were created, changed or removed since the previous call. */
    public List<TopicPartition> drainChanged() {
        List<TopicPartition> result = new ArrayList<>(changed);
        changed.clear();
        return result;
    }

    /** Returns the offset of the next record, which equals the number of records applied. */
    public long endOffset() {
        return endOffset;
    }

    /** Returns all registered brokers by id. */
    public Map<Integer, BrokerState> brokers() {
        return Collections.unmodifiableMap(brokers);
    }

    /** Returns a broker, if it has ever registered. */
    public Optional<BrokerState> broker(int id) {
        return Optional.ofNullable(brokers.get(id));
    }

    /** Returns the ids of all topics by name. */
    public Map<String, Uuid> topics() {
        return Collections.unmodifiableMap(topics);
    }

    /** Returns the name of the topic with the given id, if it exists. */
    public Optional<String> topicName(Uuid id) {
        return Optional.ofNullable(topicNames.get(id));
    }

    /** Returns the partitions of a topic in order; empty if the topic does not exist. */
    public Collection<PartitionRegistration> partitions(String topic) {
        return Collections.unmodifiableCollection(
                partitions.getOrDefault(topic, Map.of()).values());
    }

    /** Returns all partitions of all topics. */
    public List<PartitionRegistration> partitions() {
        List<PartitionRegistration> all = new ArrayList<>();
        partitions.values().forEach(of -> all.addAll(of.values()));
        return all;
    }

    /** Returns a partition, if it exists. */
    public Optional<PartitionRegistration> partition(TopicPartition id) {
        return Optional.ofNullable(partitions.getOrDefault(id.topic(), Map.of()).get(id.partition()));
    }

    /** Returns the dynamic settings of a scope: {@code topic:NAME}, {@code broker:ID} or {@code broker:}. */
    public Map<String, String> settings(String scope) {
        return settings.getOrDefault(scope, Map.of());
    }

    /** Returns the topic's {@code min.insync.replicas} or the default, capped at the replica count. */
    public int minInsync(PartitionRegistration state, int defaultValue) {
        String configured = settings("topic:" + state.id().topic()).get("min.insync.replicas");
        return Math.min(
                configured == null ? defaultValue : Integer.parseInt(configured),
                state.replicas().size());
    }

    /** Returns the first unallocated producer id. */
    public long nextProducerId() {
        return nextProducerId;
    }
}
