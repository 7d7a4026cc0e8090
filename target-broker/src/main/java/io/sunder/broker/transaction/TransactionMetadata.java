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
 * What is known of one transactional id; each record of the log holds all of it.
 *
 * @param producer who may write now; while a transaction is being ended, in whose name its markers are written
 * @param previous who that was before, if it may still ask because an answer was lost; else {@link ProducerIdAndEpoch#NONE}
 * @param nextProducerId the id that follows this transaction because the epochs are used up; else -1
 * @param startMs when the last transaction began, in ms since 1970; -1 before the first
 * @param updateMs when this was written
 * @param bumped whether the markers carry a later epoch than the transaction's records (transaction version 2)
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
    /** The last epoch that a producer gets: one is left to fence it with. */
    static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    private static final short VALUE_VERSION = 1;

    /** Where a transaction stands, with Kafka's numbers and names. */
    public enum TransactionStatus {
        EMPTY(0, "Empty"),
        ONGOING(1, "Ongoing"),
        PREPARE_COMMIT(2, "PrepareCommit"),
        PREPARE_ABORT(3, "PrepareAbort"),
        COMPLETE_COMMIT(4, "CompleteCommit"),
        COMPLETE_ABORT(5, "CompleteAbort");

        private final byte id;
        private final String word;

        TransactionStatus(int id, String word) {
            this.id = (byte) id;
            this.word = word;
        }

        /** Its name in the protocol. */
        public String word() {
            return word;
        }

        /** Decided, and its markers are being written. */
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

    /** Who may write once the transaction has ended. */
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

    TransactionMetadata prepare(boolean commit, boolean bump, ProducerIdAndEpoch mayAskAgain, long nextId, long nowMs) {
        return new TransactionMetadata(
                bump ? nextEpoch() : producer,
                bump ? mayAskAgain : previous,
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

    /** The numbers of its partitions by topic. */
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
        key.getShort(); // the kind of record; there is one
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
        short previousEpoch = previousId == value.producerId() ? (short) (value.producerEpoch() - 1) : LAST_EPOCH;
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
