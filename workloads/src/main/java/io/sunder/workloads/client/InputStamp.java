package io.sunder.workloads.client;

import io.sunder.histories.history.PartitionName;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Tells Sunder's input from the records that an application writes to the same topic. The application may copy all
 * headers, so the stamp is a checksum of the value and the timestamp of the one record that it belongs to. It may even
 * write an exact copy, as a retry. In a topic that it writes to, only the first record with a stamp is therefore
 * Sunder's, and a duplicate that a broker adds there goes unnoticed. Thread-safe.
 */
public final class InputStamp {
    private static final String HEADER = "sunder-stamp";

    private final Map<Long, String> partitions = new ConcurrentHashMap<>();
    private final Map<Long, Long> firstOffsets = new ConcurrentHashMap<>();
    private volatile Predicate<String> writtenByApplication = topic -> false;

    /** Sets the test for whether the application has written to a topic so far. */
    public void follow(Predicate<String> isWritten) {
        writtenByApplication = isWritten;
    }

    /** Notes the partition of an input, before it is sent. */
    public void onSend(long number, String partition) {
        partitions.put(number, partition);
    }

    /**
     * Returns whether a stamped record is the application's copy of an input. Readers must see offsets in ascending
     * order.
     */
    boolean isCopy(String partition, long offset, long number) {
        boolean original =
                partition.equals(partitions.get(number)) && firstOffsets.merge(number, offset, Math::min) == offset;
        return !original && writtenByApplication.test(PartitionName.topicOf(partition));
    }

    /** Returns a copy of a record with a timestamp in milliseconds since the epoch, its stamp and its number. */
    public static ProducerRecord<byte[], byte[]> stamped(
            ProducerRecord<byte[], byte[]> message, long number, long timestamp) {
        var copy = new ProducerRecord<>(
                message.topic(), message.partition(), timestamp, message.key(), message.value(), message.headers());
        copy.headers()
                .add(HEADER, Utils.utf8(checksum(Utils.wrapNullable(message.value())) + timestamp))
                .add(WorkloadRecords.NUMBER_HEADER, Utils.utf8(Long.toString(number)));
        return copy;
    }

    /** Returns whether Sunder wrote a record as input. */
    public static boolean isOn(ConsumerRecord<byte[], byte[]> message) {
        return isOn(
                message.headers().toArray(),
                Utils.wrapNullable(message.value()),
                message.timestamp(),
                String.valueOf(message.timestampType()));
    }

    static boolean isOn(Header[] headers, @Nullable ByteBuffer value, long timestamp, String timestampType) {
        Header stamp = headers.length < 2 ? null : headers[headers.length - 2];
        if (stamp == null || !stamp.key().equals(HEADER) || stamp.value() == null) {
            return false;
        }
        String text = Utils.utf8(stamp.value());
        return timestampType.equals("LogAppendTime")
                ? text.startsWith(checksum(value))
                : text.equals(checksum(value) + timestamp);
    }

    private static String checksum(@Nullable ByteBuffer value) {
        CRC32 crc = new CRC32();
        if (value != null) {
            crc.update(value.duplicate());
        }
        return Long.toHexString(crc.getValue()) + "@";
    }
}
