package io.sunder.broker.log;

import io.sunder.broker.log.ProducerStates.ProducerBatch;
import io.sunder.broker.log.ProducerStates.ProducerState;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.utils.internals.Crc32C;

/**
 * Reads and writes {@code .snapshot} files: version 1, a CRC-32C of the rest, and entries that each hold a producer id,
 * its epoch and one batch. The file name is the first offset that the snapshot does not cover.
 *
 * <p>Kafka writes only the last batch of each producer. After a restart it therefore rejects the retry of an earlier
 * batch as out of order, and the producer writes that batch again (KAFKA-12207). This class writes an entry for every
 * retained batch, oldest first.
 */
final class ProducerSnapshot {

    private static final short VERSION = 1;
    private static final int HEADER_BYTES = 10;
    private static final int CRC_START_POSITION = 6;
    private static final int ENTRY_BYTES = 46;
    private static final int NO_COORDINATOR_EPOCH = -1;
    private static final long NO_OPEN_TRANSACTION = -1;

    private ProducerSnapshot() {}

    static void write(Path path, Collection<ProducerState> producers) throws IOException {
        int entries = producers.stream()
                .mapToInt(producer -> producer.batches().size())
                .sum();
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + entries * ENTRY_BYTES);
        bytes.putShort(VERSION).putInt(0).putInt(entries);
        producers.forEach(producer -> producer.batches().forEach(batch -> put(bytes, producer, batch)));
        bytes.putInt(2, (int) checksum(bytes.array()));
        LogFiles.replace(path, bytes.array());
    }

    private static void put(ByteBuffer bytes, ProducerState producer, ProducerBatch batch) {
        bytes.putLong(producer.producerId())
                .putShort(producer.epoch())
                .putInt(batch.lastSequence())
                .putLong(batch.lastOffset())
                .putInt(batch.offsetDelta())
                .putLong(producer.lastTimestampMs())
                .putInt(NO_COORDINATOR_EPOCH)
                .putLong(NO_OPEN_TRANSACTION);
    }

    /** Reads a snapshot. Throws if its version, checksum or length is invalid. */
    static List<ProducerState> read(Path path) throws IOException {
        byte[] content = Files.readAllBytes(path);
        ByteBuffer bytes = ByteBuffer.wrap(content);
        try {
            short version = bytes.getShort();
            long checksum = bytes.getInt() & 0xffffffffL;
            int count = bytes.getInt();
            if (version != VERSION || checksum != checksum(content) || count < 0) {
                throw new IOException("corrupt snapshot " + path + ": version " + version + ", checksum " + checksum
                        + ", " + count + " entries");
            }
            Map<Long, ProducerState> producers = new LinkedHashMap<>();
            for (int i = 0; i < count; i++) {
                ProducerState next = get(bytes, producers);
                producers.put(next.producerId(), next);
            }
            return List.copyOf(producers.values());
        } catch (BufferUnderflowException e) {
            throw new IOException("corrupt snapshot " + path + ": " + content.length + " bytes is too short", e);
        }
    }

    /** Reads the next entry and returns the updated state of its producer. */
    private static ProducerState get(ByteBuffer bytes, Map<Long, ProducerState> before) {
        long producerId = bytes.getLong();
        short epoch = bytes.getShort();
        int lastSequence = bytes.getInt();
        long lastOffset = bytes.getLong();
        int offsetDelta = bytes.getInt();
        long timestampMs = bytes.getLong();
        bytes.getInt(); // the coordinator epoch
        bytes.getLong(); // the first offset of the open transaction
        List<ProducerBatch> batches = new ArrayList<>(before.getOrDefault(producerId, ProducerState.unknown(producerId))
                .batches());
        int firstSequence = DefaultRecordBatch.decrementSequence(lastSequence, offsetDelta);
        batches.add(new ProducerBatch(firstSequence, lastSequence, lastOffset, offsetDelta, timestampMs));
        return new ProducerState(producerId, epoch, batches, timestampMs);
    }

    private static long checksum(byte[] content) {
        return Crc32C.compute(content, CRC_START_POSITION, content.length - CRC_START_POSITION);
    }
}
