package io.sunder.testkit.oracle;

import io.sunder.testkit.oracle.SegmentJournal.FileChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** What the only controller decided, and when: leaders, ISRs, registrations and the settings of topics. */
final class ControllerDecisions {
    static final int CONTROLLER = 101;
    static final String PARTITION = "__cluster_metadata-0";
    static final int NO_LEADER = -1;

    private static final int SAME_LEADER = -2;

    /** The state of a partition from a time on. */
    record IsrState(long nanos, int leader, int epoch, List<Integer> isr, List<Integer> elr) {
        /** Returns the replicas that a clean election can choose. */
        Set<Integer> candidates() {
            Set<Integer> candidates = new TreeSet<>(isr);
            candidates.addAll(elr);
            return candidates;
        }
    }

    private final Map<Uuid, String> topics = new HashMap<>();
    private final Map<String, List<IsrState>> states = new TreeMap<>();
    private final Map<String, List<Integer>> replicas = new HashMap<>();
    private final Map<Integer, NavigableSet<Long>> registrations = new HashMap<>();
    private final Map<List<String>, NavigableMap<Long, Optional<String>>> settings = new HashMap<>();
    private boolean eligibleLeaders;

    /** A batch takes effect when it is written. One that a power failure removed was never committed. */
    ControllerDecisions(List<FileChange> changes) {
        ReplicaFiles files = new ReplicaFiles();
        IdentityHashMap<RecordBatch, Long> written = new IdentityHashMap<>();
        for (FileChange change : changes) {
            if (change.node() != CONTROLLER) {
                throw new IllegalArgumentException("the oracle supports only the controller " + CONTROLLER);
            }
            files.apply(change);
            files.batches().forEach(batch -> written.putIfAbsent(batch, change.nanos()));
        }
        for (RecordBatch batch : files.batches()) {
            if (!batch.isControlBatch()) {
                batch.forEach(record -> apply(decode(record), written.get(batch)));
            }
        }
    }

    private static ApiMessage decode(Record record) {
        ByteBufferAccessor in = new ByteBufferAccessor(record.value());
        in.readUnsignedVarint(); // the frame version
        ApiMessage message =
                MetadataRecordType.fromId((short) in.readUnsignedVarint()).newMetadataRecord();
        message.read(in, (short) in.readUnsignedVarint());
        return message;
    }

    private void apply(ApiMessage message, long nanos) {
        if (message instanceof TopicRecord topic) {
            topics.put(topic.topicId(), topic.name());
        } else if (message instanceof RemoveTopicRecord) {
            throw new IllegalArgumentException("the oracle does not support the deletion of a topic");
        } else if (message instanceof PartitionRecord created) {
            String name = topics.get(created.topicId()) + "-" + created.partitionId();
            replicas.put(name, created.replicas());
            states.put(
                    name,
                    new ArrayList<>(List.of(
                            new IsrState(nanos, created.leader(), created.leaderEpoch(), created.isr(), List.of()))));
        } else if (message instanceof PartitionChangeRecord change) {
            List<IsrState> all = states.get(topics.get(change.topicId()) + "-" + change.partitionId());
            all.add(changed(all.getLast(), change, nanos));
        } else if (message instanceof RegisterBrokerRecord broker) {
            registrations
                    .computeIfAbsent(broker.brokerId(), _ -> new TreeSet<>())
                    .add(nanos);
        } else if (message instanceof ConfigRecord config && config.resourceType() == ConfigResource.Type.TOPIC.id()) {
            settings.computeIfAbsent(List.of(config.resourceName(), config.name()), _ -> new TreeMap<>())
                    .put(nanos, Optional.ofNullable(config.value()));
        } else if (message instanceof FeatureLevelRecord feature
                && feature.name().equals("eligible.leader.replicas.version")) {
            eligibleLeaders = feature.featureLevel() > 0;
        }
    }

    private static IsrState changed(IsrState state, PartitionChangeRecord change, long nanos) {
        boolean sameLeader = change.leader() == SAME_LEADER;
        return new IsrState(
                nanos,
                sameLeader ? state.leader : change.leader(),
                sameLeader ? state.epoch : state.epoch + 1,
                Objects.requireNonNullElse(change.isr(), state.isr),
                Objects.requireNonNullElse(change.eligibleLeaderReplicas(), state.elr));
    }

    List<IsrState> states(String partition) {
        return states.get(partition);
    }

    List<Integer> replicas(String partition) {
        return replicas.get(partition);
    }

    /** Returns whether the cluster keeps eligible leader replicas (KIP-966). */
    boolean hasEligibleLeaders() {
        return eligibleLeaders;
    }

    /** Returns the first registration of a broker after a time, or {@link LogEntry#NEVER}. */
    long registeredAfter(int broker, long nanos) {
        return Objects.requireNonNullElse(registrations.get(broker).higher(nanos), LogEntry.NEVER);
    }

    /** Returns the values that a setting of a partition's topic had in a period. The brokers must have the defaults. */
    List<String> setting(String partition, String name, String byDefault, long fromNanos, long toNanos) {
        String topic = partition.substring(0, partition.lastIndexOf('-'));
        NavigableMap<Long, Optional<String>> changes = settings.getOrDefault(List.of(topic, name), new TreeMap<>());
        List<String> values = new ArrayList<>();
        values.add(Optional.ofNullable(changes.floorEntry(fromNanos))
                .flatMap(Map.Entry::getValue)
                .orElse(byDefault));
        changes.subMap(fromNanos, false, toNanos, true).values().forEach(value -> values.add(value.orElse(byDefault)));
        return values;
    }
}
