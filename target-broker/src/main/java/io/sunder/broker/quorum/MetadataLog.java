package io.sunder.broker.quorum;

import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.log.LogConfig;
import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.log.MetaProperties;
import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.replica.MetadataRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The durable metadata log, {@code __cluster_metadata-0}. One thread writes it, and unflushed records are never read. A
 * torn write at the end was therefore never exposed, and is truncated when the log is opened.
 */
public final class MetadataLog implements AutoCloseable {
    /** The name of the log in directories and fetch requests. */
    public static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    /** The topic id that Kafka uses for the metadata log. */
    public static final Uuid TOPIC_ID = Uuid.METADATA_TOPIC_ID;

    private static final int READ_BYTES = 1 << 20;

    private final LogDirectory directory;
    private final PartitionLog log;
    private final LongSupplier clock;
    private final int epoch;
    private volatile long durableEnd;

    private MetadataLog(LogDirectory directory, PartitionLog log, LongSupplier clock) {
        this.clock = clock;
        this.directory = directory;
        this.log = log;
        this.epoch = log.epochs().latest().orElse(0) + 1;
        log.flush();
        this.durableEnd = log.endOffset();
    }

    /**
     * Opens or creates the log in a directory.
     *
     * @throws org.apache.kafka.common.errors.KafkaStorageException if the directory cannot be used
     */
    public static MetadataLog open(Path path, MetaProperties meta, LongSupplier clock) {
        LogConfig config = LogConfig.defaults()
                .overriddenBy(Map.of(
                        "retention.ms", "-1", "retention.bytes", "-1", "max.message.bytes", Integer.toString(1 << 28)));
        LogDirectory directory = LogDirectory.open(path, meta, topic -> config, clock);
        return new MetadataLog(directory, directory.getOrCreate(PARTITION, TOPIC_ID, config), clock);
    }

    /** Returns the cluster id and node id of the directory. */
    public MetaProperties meta() {
        return directory.meta();
    }

    /** Returns the offset after the last durable record. */
    public long endOffset() {
        return durableEnd;
    }

    /** Returns the controller epoch, which is incremented at each startup. */
    public int epoch() {
        return epoch;
    }

    /**
     * Appends and flushes records.
     *
     * @throws org.apache.kafka.common.errors.KafkaStorageException on failure; the disk state is then unknown and the
     *     process must exit
     */
    public void append(List<MetadataRecord> records) {
        if (!records.isEmpty()) {
            log.appendAsLeader(new KafkaBatches(encode(records, clock.getAsLong())), epoch);
            log.flush();
            durableEnd = log.endOffset();
        }
    }

    /** Reads from an offset, returning at least one batch if there is one. */
    public KafkaBatches read(long fromOffset, int maxBytes) {
        return log.read(fromOffset, maxBytes, durableEnd, true);
    }

    /**
     * Reads all records.
     *
     * @throws CorruptRecordException if a record cannot be read
     */
    public List<MetadataRecord> readAll() {
        List<MetadataRecord> all = new ArrayList<>();
        while (all.size() < durableEnd) {
            List<MetadataRecord> part = decode(read(all.size(), READ_BYTES).inMemory(), all.size());
            if (part.isEmpty()) {
                throw new CorruptRecordException("the metadata log has no record at offset " + all.size());
            }
            all.addAll(part);
        }
        return all;
    }

    /** Runs the periodic maintenance of the log directory. */
    public void housekeep() {
        directory.housekeep();
    }

    /** Closes the log cleanly. */
    @Override
    public void close() {
        directory.close(-1);
    }

    /** Releases the files without flushing, as in a crash. */
    public void abandon() {
        directory.abandon();
    }

    /** Stores each metadata record as the value of one Kafka record, so that both have the same offset. */
    private static MemoryRecords encode(List<MetadataRecord> records, long nowMs) {
        SimpleRecord[] values = records.stream()
                .map(record -> new SimpleRecord(nowMs, MetadataFormat.encode(record)))
                .toArray(SimpleRecord[]::new);
        return MemoryRecords.withRecords(Compression.NONE, values);
    }

    /**
     * Decodes the metadata records from an offset onwards, ignoring a partial last batch.
     *
     * @throws CorruptRecordException if a batch is corrupt or offsets are missing
     */
    public static List<MetadataRecord> decode(MemoryRecords batches, long fromOffset) {
        List<MetadataRecord> found = new ArrayList<>();
        long next = fromOffset;
        for (RecordBatch batch : batches.batches()) {
            batch.ensureValid();
            for (Record record : batch) {
                if (record.offset() > next) {
                    throw new CorruptRecordException(
                            "metadata records from " + next + " to " + record.offset() + " are missing");
                }
                if (record.offset() == next) {
                    found.add(MetadataFormat.decode(record.value()));
                    next++;
                }
            }
        }
        return found;
    }
}
