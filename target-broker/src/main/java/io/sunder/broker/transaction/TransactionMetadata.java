package io.sunder.broker.transaction;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue.PartitionsSchema;

/**
 * The state of one transactional id. Each record of the transaction log contains the full state.
 *
 * @param producer the current producer id and epoch, also used for the markers while a transaction is ending
 * @param previous the previous id and epoch, if a retry may still use them; otherwise {@link ProducerIdAndEpoch#NONE}
 * @param nextProducerId the producer id to use after this transaction if the epochs are exhausted; otherwise -1
 * @param startMs the start of the last transaction in milliseconds since the epoch; -1 if there was none
 * @param updateMs the time of this update
 * @param bumped whether the markers have a higher epoch than the transaction's records (transaction version 2)
 */
public record TransactionMetadata(
        ProducerIdAndEpoch producer,
        ProducerIdAndEpoch previous,
        long nextProducerId,
        int timeoutMs,
        TransactionStatus status,
        Set<TopicPartition> partitions,
        long startMs,
        long updateMs,
        boolean bumped) {
    /** The highest epoch given to a producer. One more is reserved for fencing it. */
    static final short MAX_PRODUCER_EPOCH = Short.MAX_VALUE - 1;

    private static final short VALUE_VERSION = 1;

    /** The state of a transaction, with Kafka's ids and names. */
    public enum TransactionStatus {
        EMPTY(0, "Empty"),
        ONGOING(1, "Ongoing"),
        PREPARE_COMMIT(2, "PrepareCommit"),
        PREPARE_ABORT(3, "PrepareAbort"),
        COMPLETE_COMMIT(4, "CompleteCommit"),
        COMPLETE_ABORT(5, "CompleteAbort");

        private final byte id;
        private final String displayName;

        TransactionStatus(int id, String displayName) {
            this.id = (byte) id;
            this.displayName = displayName;
        }

        /** Returns the name used in the protocol. */
        public String displayName() {
            return displayName;
        }

        /** Returns whether the transaction is decided and its markers are being written. */
        boolean prepared() {
            return this == PREPARE_COMMIT || this == PREPARE_ABORT;
        }

        boolean completed() {
            return this == COMPLETE_COMMIT || this == COMPLETE_ABORT;
        }
    }

    /** Copies the set. */
    public TransactionMetadata {
        partitions = Set.copyOf(partitions);
    }

    static TransactionMetadata empty(
            ProducerIdAndEpoch producer, ProducerIdAndEpoch previous, int timeoutMs, long nowMs) {
        return new TransactionMetadata(
                producer, previous, -1, timeoutMs, TransactionStatus.EMPTY, Set.of(), -1, nowMs, false);
    }

    boolean ongoing() {
        return status == TransactionStatus.ONGOING;
    }

    boolean commits() {
        return status == TransactionStatus.PREPARE_COMMIT || status == TransactionStatus.COMPLETE_COMMIT;
    }

    ProducerIdAndEpoch nextEpoch() {
        return new ProducerIdAndEpoch(producer.producerId, (short) (producer.epoch + 1));
    }

    /** Returns the producer id and epoch for the next transaction. */
    ProducerIdAndEpoch successor() {
        return nextProducerId < 0 ? producer : new ProducerIdAndEpoch(nextProducerId, (short) 0);
    }

    TransactionMetadata with(Collection<TopicPartition> more, long nowMs) {
        Set<TopicPartition> all = new HashSet<>(partitions);
        all.addAll(more);
        return new TransactionMetadata(
                producer,
                ProducerIdAndEpoch.NONE,
                -1,
                timeoutMs,
                TransactionStatus.ONGOING,
                all,
                ongoing() ? startMs : nowMs,
                nowMs,
                false);
    }

    TransactionMetadata prepare(
            boolean commit, boolean bump, ProducerIdAndEpoch previousProducer, long nextId, long nowMs) {
        return new TransactionMetadata(
                bump ? nextEpoch() : producer,
                bump ? previousProducer : previous,
                nextId,
                timeoutMs,
                commit ? TransactionStatus.PREPARE_COMMIT : TransactionStatus.PREPARE_ABORT,
                partitions,
                startMs,
                nowMs,
                bump);
    }

    TransactionMetadata complete(long nowMs) {
        return new TransactionMetadata(
                successor(),
                previous,
                -1,
                timeoutMs,
                commits() ? TransactionStatus.COMPLETE_COMMIT : TransactionStatus.COMPLETE_ABORT,
                Set.of(),
                startMs,
                nowMs,
                bumped);
    }

    /** Returns the partition numbers by topic. */
    public Map<String, List<Integer>> byTopic() {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
    }

    static byte[] key(String transactionalId) {
        return MessageUtil.toCoordinatorTypePrefixedBytes(new TransactionLogKey().setTransactionalId(transactionalId));
    }

    static String readKey(ByteBuffer key) {
        key.getShort(); // skip the record type; there is only one
        return new TransactionLogKey(new ByteBufferAccessor(key), (short) 0).transactionalId();
    }

    byte[] value() {
        TransactionLogValue value = new TransactionLogValue()
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)
                .setPreviousProducerId(previous.producerId)
                .setNextProducerId(nextProducerId)
                .setTransactionTimeoutMs(timeoutMs)
                .setTransactionStatus(status.id)
                .setTransactionStartTimestampMs(startMs)
                .setTransactionLastUpdateTimestampMs(updateMs)
                .setClientTransactionVersion((short) (bumped ? 2 : 0));
        byTopic()
                .forEach((topic, numbers) -> value.transactionPartitions()
                        .add(new PartitionsSchema().setTopic(topic).setPartitionIds(numbers)));
        return MessageUtil.toVersionPrefixedBytes(VALUE_VERSION, value);
    }

    static TransactionMetadata readValue(ByteBuffer bytes) {
        short version = bytes.getShort();
        TransactionLogValue value = new TransactionLogValue(new ByteBufferAccessor(bytes), version);
        Set<TopicPartition> partitions = new HashSet<>();
        for (PartitionsSchema topic :
                Optional.ofNullable(value.transactionPartitions()).orElse(List.of())) {
            topic.partitionIds().forEach(number -> partitions.add(new TopicPartition(topic.topic(), number)));
        }
        long previousId = value.previousProducerId();
        short previousEpoch =
                previousId == value.producerId() ? (short) (value.producerEpoch() - 1) : MAX_PRODUCER_EPOCH;
        return new TransactionMetadata(
                new ProducerIdAndEpoch(value.producerId(), value.producerEpoch()),
                previousId < 0 ? ProducerIdAndEpoch.NONE : new ProducerIdAndEpoch(previousId, previousEpoch),
                value.nextProducerId(),
                value.transactionTimeoutMs(),
                TransactionStatus.values()[value.transactionStatus()],
                partitions,
                value.transactionStartTimestampMs(),
                value.transactionLastUpdateTimestampMs(),
                value.clientTransactionVersion() >= 2);
    }
}
