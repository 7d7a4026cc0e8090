package io.sunder.broker.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests compaction on a log with one batch per segment. */
class CompactionTest {
    private static final Map<String, String> COMPACTED = Map.of(
            "segment.bytes",
            "130",
            "cleanup.policy",
            "compact",
            "min.cleanable.dirty.ratio",
            "0",
            "delete.retention.ms",
            "1000");

    @TempDir
    Path path;

    /** Appends records given as {@code a=1}, or {@code a} for a tombstone. */
    private static SimpleRecord record(String text) {
        String[] pair = text.split("=", 2);
        return new SimpleRecord(1_000_000, Utils.utf8(pair[0]), pair.length == 1 ? null : Utils.utf8(pair[1]));
    }

    private static void put(Broker broker, String... records) {
        for (String text : records) {
            broker.lead(MemoryRecords.withRecords(Compression.NONE, record(text)), 0);
        }
    }

    private static String compacted(Broker broker) {
        PartitionLog log = broker.log;
        log.flush();
        log.compact(log.endOffset());
        List<String> seen = new ArrayList<>();
        for (long next = log.startOffset(); next < log.endOffset(); ) {
            RecordBatch batch =
                    log.read(next, 1, log.endOffset(), true).inMemory().firstBatch();
            next = batch.nextOffset();
            for (Record each : batch) {
                seen.add(each.offset() + ":" + Utils.utf8(each.key())
                        + (each.hasValue() ? "=" + Utils.utf8(each.value()) : ""));
            }
        }
        return String.join(" ", seen);
    }

    @Test
    void compactionKeepsTheLastRecordPerKeyAndUnexpiredTombstones() {
        try (Broker broker = new Broker(path, COMPACTED)) {
            put(broker, "a=1", "b=1", "a=2", "b", "c=1", "c=2");
            assertEquals("2:a=2 3:b 4:c=1 5:c=2", compacted(broker));
            broker.restartAfterCrash();
            assertEquals("2:a=2 3:b 4:c=1 5:c=2", compacted(broker));
            broker.nowMs += 1000;
            put(broker, "d=1");
            assertEquals("2:a=2 5:c=2 6:d=1", compacted(broker));
            assertEquals(0, broker.log.startOffset());
            assertThrows(InvalidRecordException.class, () -> broker.lead("no key"));
        }
    }
}
