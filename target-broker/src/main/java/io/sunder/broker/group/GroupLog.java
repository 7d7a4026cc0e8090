package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.replica.CoordinatorLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/** Writes group metadata and offsets to the log, and maps write failures to group protocol errors. */
record GroupLog(CoordinatorLog log, GroupClock clock) {
    /** Writes the group's current metadata with the given assignments. */
    CompletionStage<Errors> save(Group group, Function<Member, byte[]> assignment) {
        return append(List.of(GroupRecords.group(group, assignment, clock.wallMs())));
    }

    CompletionStage<Errors> save(
            Group group, Map<TopicPartition, CommittedOffset> offsets, ProducerIdAndEpoch producer) {
        List<SimpleRecord> records = new ArrayList<>();
        offsets.forEach((id, offset) -> records.add(GroupRecords.offset(group.id, id, offset, clock.wallMs())));
        CompletionStage<Void> appended = producer.isValid()
                ? log.append(MemoryRecords.withTransactionalRecords(
                        Compression.NONE, producer.producerId, producer.epoch, 0, records.toArray(SimpleRecord[]::new)))
                : log.append(records);
        return outcome(appended, Errors.INVALID_COMMIT_OFFSET_SIZE);
    }

    CompletionStage<Errors> deleteOffsets(Group group, Collection<TopicPartition> offsets) {
        return append(tombstones(group, offsets));
    }

    /** Writes tombstones for the group and all its offsets, including pending ones, which precede them in the log. */
    CompletionStage<Errors> remove(Group group) {
        List<SimpleRecord> records = new ArrayList<>(tombstones(group, group.partitionsInLog()));
        records.addAll(group.consumers()
                .orElseGet(() -> new ConsumerGroup(group.id))
                .records(Optional.empty(), clock.wallMs()));
        records.add(GroupRecords.groupTombstone(group.id, clock.wallMs()));
        return append(records);
    }

    private List<SimpleRecord> tombstones(Group group, Collection<TopicPartition> offsets) {
        return offsets.stream()
                .map(id -> GroupRecords.offsetTombstone(group.id, id, clock.wallMs()))
                .toList();
    }

    CompletionStage<Errors> append(List<SimpleRecord> records) {
        return outcome(log.append(records), Errors.UNKNOWN_SERVER_ERROR);
    }

    private static CompletionStage<Errors> outcome(CompletionStage<Void> append, Errors tooLarge) {
        return append.handle((ok, failure) -> {
            Errors error = failure == null ? Errors.NONE : CoordinatorLog.toClientError(failure);
            return error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE ? tooLarge : error;
        });
    }

    /**
     * The records of {@code __consumer_offsets} in Kafka's format. A key starts with a two-byte record type, and a
     * value with a two-byte version.
     */
    static final class GroupRecords {
        private static final short VALUE_VERSION = 3;

        private GroupRecords() {}

        /** A parsed record. */
        sealed interface Entry {
            /** Group metadata; empty for a tombstone. */
            record OfGroup(String id, Optional<GroupMetadataValue> value) implements Entry {}

            /** A committed offset; empty for a tombstone. */
            record OfOffset(String group, TopicPartition partition, Optional<CommittedOffset> value) implements Entry {}

            /** A change to a group that uses the consumer protocol. */
            record OfConsumers(String id, Consumer<ConsumerGroup> change) implements Entry {}

            /** A record type that this coordinator does not support. */
            record Other() implements Entry {}
        }

        static SimpleRecord group(Group group, Function<Member, byte[]> assignment, long wallMs) {
            String protocol = group.protocolName().orElse("");
            GroupMetadataValue value = new GroupMetadataValue()
                    .setProtocolType(group.protocolType().orElse(""))
                    .setGeneration(group.generation())
                    .setProtocol(group.protocolName().orElse(null))
                    .setLeader(group.leaderId().orElse(null))
                    .setCurrentStateTimestamp(group.stateSinceMs())
                    .setMembers(group.members().stream()
                            .map(member -> member.toStored(protocol).setAssignment(assignment.apply(member)))
                            .toList());
            return new SimpleRecord(
                    wallMs, groupKey(group.id), MessageUtil.toVersionPrefixedBytes(VALUE_VERSION, value));
        }

        static SimpleRecord groupTombstone(String group, long wallMs) {
            return new SimpleRecord(wallMs, groupKey(group), null);
        }

        static SimpleRecord offset(String group, TopicPartition id, CommittedOffset offset, long wallMs) {
            OffsetCommitValue value = new OffsetCommitValue()
                    .setOffset(offset.offset())
                    .setLeaderEpoch(offset.leaderEpoch())
                    .setMetadata(offset.metadata())
                    .setCommitTimestamp(offset.commitTimestampMs());
            return new SimpleRecord(
                    wallMs, offsetKey(group, id), MessageUtil.toVersionPrefixedBytes(VALUE_VERSION, value));
        }

        static SimpleRecord offsetTombstone(String group, TopicPartition id, long wallMs) {
            return new SimpleRecord(wallMs, offsetKey(group, id), null);
        }

        private static byte[] groupKey(String group) {
            return MessageUtil.toCoordinatorTypePrefixedBytes(new GroupMetadataKey().setGroup(group));
        }

        private static byte[] offsetKey(String group, TopicPartition id) {
            return MessageUtil.toCoordinatorTypePrefixedBytes(
                    new OffsetCommitKey().setGroup(group).setTopic(id.topic()).setPartition(id.partition()));
        }

        static Entry read(Record record) {
            if (!record.hasKey()) {
                return new Entry.Other();
            }
            ByteBuffer key = record.key();
            short kind = key.getShort();
            if (kind == CoordinatorRecordType.GROUP_METADATA.id()) {
                GroupMetadataKey group = new GroupMetadataKey(new ByteBufferAccessor(key), (short) 0);
                return new Entry.OfGroup(group.group(), value(record, GroupMetadataValue::new));
            }
            if (kind == CoordinatorRecordType.OFFSET_COMMIT.id()
                    || kind == CoordinatorRecordType.LEGACY_OFFSET_COMMIT.id()) {
                OffsetCommitKey offset = new OffsetCommitKey(new ByteBufferAccessor(key), (short) 0);
                return new Entry.OfOffset(
                        offset.group(),
                        new TopicPartition(offset.topic(), offset.partition()),
                        value(record, OffsetCommitValue::new)
                                .map(v -> new CommittedOffset(
                                        v.offset(), v.leaderEpoch(), v.metadata(), v.commitTimestamp())));
            }
            return ofConsumers(kind, new ByteBufferAccessor(key), record);
        }

        private static Entry ofConsumers(short kind, ByteBufferAccessor bytes, Record record) {
            if (kind == CoordinatorRecordType.CONSUMER_GROUP_METADATA.id()) {
                return new Entry.OfConsumers(
                        new ConsumerGroupMetadataKey(bytes, (short) 0).groupId(),
                        group -> value(record, ConsumerGroupMetadataValue::new)
                                .ifPresent(value -> group.restore(value.epoch())));
            }
            if (kind == CoordinatorRecordType.CONSUMER_GROUP_MEMBER_METADATA.id()) {
                var key = new ConsumerGroupMemberMetadataKey(bytes, (short) 0);
                return new Entry.OfConsumers(
                        key.groupId(),
                        group -> group.restore(key.memberId(), value(record, ConsumerGroupMemberMetadataValue::new)));
            }
            if (kind == CoordinatorRecordType.CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT.id()) {
                var key = new ConsumerGroupCurrentMemberAssignmentKey(bytes, (short) 0);
                return new Entry.OfConsumers(
                        key.groupId(),
                        group -> value(record, ConsumerGroupCurrentMemberAssignmentValue::new)
                                .ifPresent(value -> group.member(key.memberId()).restore(value)));
            }
            return new Entry.Other();
        }

        private static <V> Optional<V> value(Record record, BiFunction<ByteBufferAccessor, Short, V> reader) {
            if (!record.hasValue()) {
                return Optional.empty();
            }
            ByteBuffer bytes = record.value();
            short version = bytes.getShort();
            return Optional.of(reader.apply(new ByteBufferAccessor(bytes), version));
        }
    }
}
