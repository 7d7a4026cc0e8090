package io.sunder.harness.broker.metadata;

import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.MetadataChange.Broker;
import io.sunder.histories.trace.MetadataChange.Reassignment;
import io.sunder.histories.trace.MetadataChange.Status;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FenceBrokerRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UnfenceBrokerRecord;
import org.apache.kafka.common.metadata.UnregisterBrokerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/**
 * The metadata records of Apache Kafka (KIP-631): a frame version, a record type and a record version, followed by the
 * message. Only the types that the image needs are parsed, so a newer Kafka may add other types.
 */
public final class KafkaMetadataDecoder implements MetadataDecoder {
    private static final int FRAME_VERSION = 1;

    /** The leader in a {@link PartitionChangeRecord} that does not start a new leader epoch. */
    private static final int NO_LEADER_CHANGE = -2;

    private static final byte NO_RECOVERY_CHANGE = -1;
    private static final byte RECOVERING = 1;

    private static final List<MetadataRecordType> PARTITION_TYPES = List.of(
            MetadataRecordType.TOPIC_RECORD,
            MetadataRecordType.REMOVE_TOPIC_RECORD,
            MetadataRecordType.PARTITION_RECORD,
            MetadataRecordType.PARTITION_CHANGE_RECORD,
            MetadataRecordType.CLEAR_ELR_RECORD,
            MetadataRecordType.CONFIG_RECORD);

    private static final List<MetadataRecordType> ALL_TYPES = Stream.concat(
                    PARTITION_TYPES.stream(),
                    Stream.of(
                            MetadataRecordType.REGISTER_BROKER_RECORD,
                            MetadataRecordType.UNREGISTER_BROKER_RECORD,
                            MetadataRecordType.BROKER_REGISTRATION_CHANGE_RECORD,
                            MetadataRecordType.FENCE_BROKER_RECORD,
                            MetadataRecordType.UNFENCE_BROKER_RECORD))
            .toList();

    private final NewerVersions newer;

    /** Creates a decoder that also reads the given versions of records. */
    public KafkaMetadataDecoder(NewerVersions newer) {
        this.newer = newer;
    }

    @Override
    public void apply(ByteBuffer value, PartitionImage image) {
        parse(new ByteBufferAccessor(value), image.hasBrokers() ? ALL_TYPES : PARTITION_TYPES)
                .ifPresent(message -> apply(message, image));
    }

    private Optional<ApiMessage> parse(ByteBufferAccessor in, List<MetadataRecordType> types) {
        int frameVersion = in.readUnsignedVarint();
        if (frameVersion != FRAME_VERSION) {
            throw new UnsupportedVersionException("a metadata record has the frame version " + frameVersion);
        }
        int typeId = in.readUnsignedVarint();
        int version = in.readUnsignedVarint();
        return types.stream()
                .filter(type -> type.id() == typeId)
                .findFirst()
                .map(type -> newer.read(type.newMetadataRecord(), (short) version, in.buffer()));
    }

    private static void apply(ApiMessage message, PartitionImage image) {
        switch (message) {
            case TopicRecord topic -> image.addTopic(topic.topicId(), topic.name());
            case RemoveTopicRecord removed -> image.removeTopic(image.topic(removed.topicId()));
            case PartitionRecord created -> {
                TopicPartition partition = new TopicPartition(image.topic(created.topicId()), created.partitionId());
                image.put(partition, create(partition, created));
                image.putDirectories(partition, created.directories());
            }
            case PartitionChangeRecord change -> {
                TopicPartition partition = new TopicPartition(image.topic(change.topicId()), change.partitionId());
                image.put(partition, merge(image.partition(partition), change));
                if (change.directories() != null) {
                    image.putDirectories(partition, change.directories());
                }
            }
            case ClearElrRecord clear -> clearElr(clear.topicName(), image);
            case ConfigRecord config -> configure(config, image);
            default -> applyToBroker(message, image);
        }
    }

    private static MetadataChange.Partition create(TopicPartition partition, PartitionRecord created) {
        return new MetadataChange.Partition(
                partition.toString(),
                created.leader(),
                created.leaderEpoch(),
                created.partitionEpoch(),
                List.copyOf(created.replicas()),
                List.copyOf(created.isr()),
                orElse(created.eligibleLeaderReplicas(), List.of()),
                orElse(created.lastKnownElr(), List.of()),
                created.leaderRecoveryState() == RECOVERING,
                Optional.of(new Reassignment(
                        List.copyOf(created.addingReplicas()), List.copyOf(created.removingReplicas()))));
    }

    /** Applies a change like Kafka's {@code PartitionRegistration.merge}: a null field is unchanged. */
    private static MetadataChange.Partition merge(MetadataChange.Partition state, PartitionChangeRecord change) {
        boolean sameEpoch = change.leader() == NO_LEADER_CHANGE;
        byte recovery = change.leaderRecoveryState();
        Optional<Reassignment> reassignment = state.reassignment()
                .map(before -> new Reassignment(
                        orElse(change.addingReplicas(), before.adding()),
                        orElse(change.removingReplicas(), before.removing())));
        return new MetadataChange.Partition(
                state.partition(),
                sameEpoch ? state.leader() : change.leader(),
                sameEpoch ? state.leaderEpoch() : state.leaderEpoch() + 1,
                state.partitionEpoch() + 1,
                orElse(change.replicas(), state.replicas()),
                orElse(change.isr(), state.isr()),
                orElse(change.eligibleLeaderReplicas(), state.elr()),
                orElse(change.lastKnownElr(), state.lastKnownElr()),
                recovery == NO_RECOVERY_CHANGE ? state.recovering() : recovery == RECOVERING,
                reassignment);
    }

    private static List<Integer> orElse(@Nullable List<Integer> ids, List<Integer> otherwise) {
        return ids == null ? otherwise : List.copyOf(ids);
    }

    /** Clears the ELR of a topic's partitions. The empty name stands for all topics. */
    private static void clearElr(String topic, PartitionImage image) {
        PartitionChangeRecord clear =
                new PartitionChangeRecord().setEligibleLeaderReplicas(List.of()).setLastKnownElr(List.of());
        for (TopicPartition partition : image.states().keySet()) {
            MetadataChange.Partition state = image.partition(partition);
            if ((topic.isEmpty() || topic.equals(partition.topic()))
                    && !(state.elr().isEmpty() && state.lastKnownElr().isEmpty())) {
                image.put(partition, merge(state, clear));
            }
        }
    }

    private static void configure(ConfigRecord config, PartitionImage image) {
        String resource = config.resourceName();
        String value = Objects.requireNonNullElse(config.value(), "");
        if (config.resourceType() == ConfigResource.Type.TOPIC.id()) {
            image.put(new MetadataChange.Config(resource, -1, config.name(), value));
        } else if (config.resourceType() == ConfigResource.Type.BROKER.id()) {
            int broker = resource.isEmpty() ? -1 : Integer.parseInt(resource);
            image.put(new MetadataChange.Config("", broker, config.name(), value));
        }
    }

    private static void applyToBroker(ApiMessage message, PartitionImage image) {
        switch (message) {
            case RegisterBrokerRecord broker -> {
                Status unfenced = broker.inControlledShutdown() ? Status.SHUTTING_DOWN : Status.ACTIVE;
                image.put(new Broker(
                        broker.brokerId(), broker.brokerEpoch(), broker.fenced() ? Status.FENCED : unfenced));
            }
            case UnregisterBrokerRecord broker ->
                image.put(new Broker(broker.brokerId(), broker.brokerEpoch(), Status.UNREGISTERED));
            case FenceBrokerRecord broker -> image.put(new Broker(broker.id(), broker.epoch(), Status.FENCED));
            case UnfenceBrokerRecord broker -> image.put(new Broker(broker.id(), broker.epoch(), Status.ACTIVE));
            case BrokerRegistrationChangeRecord change -> {
                // In this record, 1 sets a flag, -1 clears it, and 0 leaves it unchanged.
                if (change.fenced() != 0) {
                    Status status = change.fenced() > 0 ? Status.FENCED : Status.ACTIVE;
                    image.put(new Broker(change.brokerId(), change.brokerEpoch(), status));
                } else if (change.inControlledShutdown() > 0 && image.hasStatus(change.brokerId(), Status.ACTIVE)) {
                    image.put(new Broker(change.brokerId(), change.brokerEpoch(), Status.SHUTTING_DOWN));
                }
            }
            default -> {}
        }
    }
}
