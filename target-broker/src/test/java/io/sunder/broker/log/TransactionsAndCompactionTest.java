package io.sunder.broker.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.log.TransactionIndex.AbortedRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests transactions and compaction on a log with one batch per segment. */
class TransactionsAndCompactionTest {
    private static final Map<String, String> SMALL = Map.of("segment.bytes", "130");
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

    private static void write(Broker broker, long producer, int sequence, String text) {
        broker.lead(
                MemoryRecords.withTransactionalRecords(Compression.NONE, producer, (short) 0, sequence, record(text)),
                0);
    }

    private static void end(Broker broker, long producer, ControlRecordType how, int coordinatorEpoch) {
        broker.log.appendAsLeader(
                new KafkaBatches(
                        MemoryRecords.withEndTransactionMarker(
                                broker.nowMs, producer, (short) 0, new EndTransactionMarker(how, coordinatorEpoch)),
                        true),
                0);
    }

    private static String compacted(Broker broker) {
        PartitionLog log = broker.log;
        log.flush();
        log.compact(log.lastStableOffset(log.endOffset()));
        List<String> seen = new ArrayList<>();
        for (long next = log.startOffset(); next < log.endOffset(); ) {
            RecordBatch batch =
                    log.read(next, 1, log.endOffset(), true).inMemory().firstBatch();
            next = batch.nextOffset();
            for (Record each : batch) {
                seen.add(each.offset() + ":"
                        + (batch.isControlBatch()
                                ? ControlRecordType.parse(each.key())
                                : Utils.utf8(each.key()) + (each.hasValue() ? "=" + Utils.utf8(each.value()) : "")));
            }
        }
        return String.join(" ", seen);
    }

    @Test
    void aTransactionHoldsTheLastStableOffsetUntilItsMarkerIsCommitted() {
        try (Broker broker = new Broker(path, SMALL)) {
            put(broker, "a=1");
            write(broker, 7, 0, "b=1");
            put(broker, "c=1");
            assertEquals(1, broker.log.lastStableOffset(3));
            end(broker, 7, ControlRecordType.COMMIT, 0);
            assertEquals(1, broker.log.lastStableOffset(3));
            assertEquals(4, broker.log.lastStableOffset(4));
        }
    }

    @ParameterizedTest
    @CsvSource({"130, true", "130, false", "100000, true", "100000, false"})
    void openAndAbortedTransactionsSurviveARestart(String segmentBytes, boolean crash) throws Exception {
        try (Broker broker = new Broker(path, Map.of("segment.bytes", segmentBytes))) {
            write(broker, 7, 0, "a=1");
            write(broker, 8, 0, "b=1");
            end(broker, 7, ControlRecordType.ABORT, 0);
            put(broker, "c=1");
            broker.nowMs += 2 * broker.config.producerExpirationMs();
            broker.housekeepIn(0);
            if (crash) {
                broker.restartAfterCrash();
            } else {
                broker.restart();
            }
            assertEquals(1, broker.log.lastStableOffset(4));
            assertEquals(List.of(new AbortedRange(7, 0, 2, 1)), broker.log.aborted(0, 4));
            assertEquals(List.of(), broker.log.aborted(3, 4));
            broker.restart();
            String dump = KafkaDump.of(broker.files(".txnindex"));
            assertTrue(dump.contains("producerId: 7 firstOffset: 0 lastOffset: 2 lastStableOffset: 1"), dump);
        }
    }

    @Test
    void aTruncatedMarkerOpensItsTransactionAgain() {
        try (Broker broker = new Broker(path, SMALL)) {
            write(broker, 7, 0, "a=1");
            end(broker, 7, ControlRecordType.ABORT, 0);
            put(broker, "b=1");
            broker.log.truncateTo(1);
            assertEquals(0, broker.log.lastStableOffset(1));
            end(broker, 7, ControlRecordType.COMMIT, 0);
            put(broker, "b=1");
            broker.restart();
            assertEquals(List.of(), broker.log.aborted(0, 3));
        }
    }

    @Test
    void aStaleCoordinatorAndANonTransactionalWriteAreRejected() {
        try (Broker broker = new Broker(path, SMALL)) {
            end(broker, 7, ControlRecordType.ABORT, 5);
            write(broker, 7, 0, "a=1");
            assertThrows(TransactionCoordinatorFencedException.class, () -> end(broker, 7, ControlRecordType.ABORT, 4));
            assertThrows(InvalidTxnStateException.class, () -> broker.lead(Batches.idempotent(7, 0, 1, "b"), 0));
        }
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

    @Test
    void abortedAndOpenTransactionsDoNotSupersedeAValue() {
        try (Broker broker = new Broker(path, COMPACTED)) {
            put(broker, "a=1");
            write(broker, 7, 0, "a=2");
            end(broker, 7, ControlRecordType.ABORT, 0);
            write(broker, 7, 1, "a=3");
            put(broker, "b=1");
            assertEquals("0:a=1 2:ABORT 3:a=3 4:b=1", compacted(broker));
            end(broker, 7, ControlRecordType.COMMIT, 0);
            assertEquals("2:ABORT 3:a=3 4:b=1 5:COMMIT", compacted(broker));
        }
    }
}
