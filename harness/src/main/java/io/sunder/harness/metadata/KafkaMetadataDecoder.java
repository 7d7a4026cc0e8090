package io.sunder.harness.metadata;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * The metadata records of Apache Kafka (KIP-631): a frame version, a record type and a record version, followed by the
 * message. Only the types that concern partitions are parsed, so a newer Kafka may add other types.
 */
public final class KafkaMetadataDecoder implements MetadataDecoder {
    private static final int FRAME_VERSION = 1;

    /** The leader in a {@link PartitionChangeRecord} that does not start a new leader epoch. */
    private static final int NO_LEADER_CHANGE = -2;

    private static final List<MetadataRecordType> TYPES = List.of(
            MetadataRecordType.TOPIC_RECORD,
            MetadataRecordType.REMOVE_TOPIC_RECORD,
            MetadataRecordType.PARTITION_RECORD,
            MetadataRecordType.PARTITION_CHANGE_RECORD,
            MetadataRecordType.CLEAR_ELR_RECORD);

    @Override
    public void apply(ByteBuffer value, PartitionImage image) {
        parse(new ByteBufferAccessor(value)).ifPresent(message -> apply(message, image));
    }

    private static Optional<ApiMessage> parse(ByteBufferAccessor in) {
        int frameVersion = in.readUnsignedVarint();
        if (frameVersion != FRAME_VERSION) {
            throw new UnsupportedVersionException("a metadata record has the frame version " + frameVersion);
        }
        int typeId = in.readUnsignedVarint();
        int version = in.readUnsignedVarint();
        return TYPES.stream().filter(type -> type.id() == typeId).findFirst().map(type -> {
            if (version > type.highestSupportedVersion()) {
                throw new UnsupportedVersionException("a " + type + " has the version " + version);
            }
            ApiMessage message = type.newMetadataRecord();
            message.read(in, (short) version);
            return message;
        });
    }

    private static void apply(ApiMessage message, PartitionImage image) {
        if (message instanceof TopicRecord topic) {
            image.addTopic(topic.topicId(), topic.name());
        } else if (message instanceof RemoveTopicRecord removed) {
            image.removeTopic(image.topic(removed.topicId()));
        } else if (message instanceof PartitionRecord created) {
            List<Integer> elr = Objects.requireNonNullElse(created.eligibleLeaderReplicas(), List.of());
            image.put(
                    new TopicPartition(image.topic(created.topicId()), created.partitionId()),
                    new PartitionState(created.leader(), created.leaderEpoch(), created.isr(), elr));
        } else if (message instanceof PartitionChangeRecord change) {
            TopicPartition partition = new TopicPartition(image.topic(change.topicId()), change.partitionId());
            image.put(partition, merge(image.state(partition), change));
        } else if (message instanceof ClearElrRecord clear) {
            clearElr(clear.topicName(), image);
        }
    }

    /** Applies a change like Kafka's {@code PartitionRegistration.merge}: a null field is unchanged. */
    private static PartitionState merge(PartitionState state, PartitionChangeRecord change) {
        boolean sameEpoch = change.leader() == NO_LEADER_CHANGE;
        return new PartitionState(
                sameEpoch ? state.leader() : change.leader(),
                sameEpoch ? state.epoch() : state.epoch() + 1,
                Objects.requireNonNullElse(change.isr(), state.isr()),
                Objects.requireNonNullElse(change.eligibleLeaderReplicas(), state.elr()));
    }

    /** Clears the ELR of a topic's partitions. The empty name stands for all topics. */
    private static void clearElr(String topic, PartitionImage image) {
        image.states().forEach((partition, state) -> {
            if (topic.isEmpty() || topic.equals(partition.topic())) {
                image.put(partition, new PartitionState(state.leader(), state.epoch(), state.isr(), List.of()));
            }
        });
    }
}
