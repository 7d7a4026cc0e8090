package io.sunder.workloads.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.event.TransactionEntry;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.FakeClock;
import io.sunder.workloads.client.RecordedRun;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.ReplicaConnection;
import io.sunder.workloads.client.ReplicaConnection.BatchEpoch;
import io.sunder.workloads.client.ReplicaConnection.FetchResult;
import io.sunder.workloads.client.ReplicaConnection.Message;
import io.sunder.workloads.client.ScriptedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaReaderTest {

    @TempDir
    private Path folder;

    private final WorkloadRecords records = ScriptedConsumer.records(2);
    private RecordedRun run;

    /**
     * A broker whose log of {@code orders-0} holds value 100 + n at offset n, in batches of one, epoch 1 from offset 2.
     */
    private final class Log extends ReplicaConnection {
        private final List<Long> asked = new ArrayList<>();
        private final List<TransactionEntry> transactions = new ArrayList<>();
        private LongPredicate cleaned = offset -> false;
        private long start;
        private long end = 3;
        private long highWatermark = 3;
        private boolean reachable = true;
        private int lostConnections;
        private boolean serving = true;

        Log() {
            super(BrokerEndpoint.plain(InetSocketAddress.createUnresolved("unreachable", 1)), "", Duration.ZERO);
        }

        @Override
        public FetchResult fetch(TopicPartition partition, long offset) throws IOException {
            if (!reachable || lostConnections-- > 0) {
                throw new IOException("refused");
            }
            asked.add(offset);
            if (!serving || partition.partition() == 1) {
                return FetchResult.refused("NOT_LEADER_OR_FOLLOWER", false, offset);
            }
            if (offset > end || offset < start) {
                return FetchResult.refused("OFFSET_OUT_OF_RANGE", true, offset);
            }
            boolean more = offset < Math.min(end, highWatermark);
            return new FetchResult(
                    Optional.empty(),
                    false,
                    start,
                    highWatermark,
                    more && !cleaned.test(offset)
                            ? List.of(new Message(
                                    offset, Optional.of(ByteBuffer.wrap(records.encode(100 + offset))), false))
                            : List.of(),
                    more ? List.of(new BatchEpoch(offset < 2 ? 0 : 1, offset)) : List.of(),
                    transactions.stream()
                            .filter(entry -> entry.offset() == offset)
                            .toList(),
                    more ? offset + 1 : offset);
        }

        @Override
        public OptionalLong logStartOffset(TopicPartition partition) {
            return OptionalLong.of(start);
        }

        @Override
        public void close() {
            reachable = false;
        }
    }

    @BeforeEach
    void open() {
        run = new RecordedRun(folder);
    }

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void recordsTheLogWithItsEpochsAndOmitsUnservedPartitions() {
        Log log = new Log();
        reader(log, 2).readIncrement();
        assertEquals(
                List.of(
                        "0 invoke replica-read {\"replica\":2,\"keys\":[\"orders-0\",\"orders-1\"]}",
                        "0 ok replica-read {\"replica\":2,\"orders-0\":{\"start\":0,\"hw\":3,"
                                + "\"records\":[[0,100],[1,101],[2,102]],\"epochs\":[[0,0],[1,2]]}}"),
                run.lines());
    }

    @Test
    void recordsWhichOffsetsBelongToTransactions() {
        Log log = new Log();
        log.transactions.add(new TransactionEntry(1, 7, TransactionEntry.Type.RECORD));
        log.transactions.add(new TransactionEntry(2, 7, TransactionEntry.Type.ABORT));

        reader(log, 1).readIncrement();

        String line = run.lines().get(1);
        assertTrue(line.contains("\"transactions\":[[1,7,\"record\"],[2,7,\"abort\"]]"), line);
    }

    @Test
    void overlapsThePreviousReadAndOmitsEpochsWithAnUnknownStart() {
        Log log = new Log();
        log.end = 1000;
        log.highWatermark = 1000;
        ReplicaReader reader = reader(log, 1);
        reader.readIncrement();
        log.asked.clear();
        log.end = 1001;
        log.highWatermark = 1001;
        reader.readIncrement();
        assertEquals(800, log.asked.get(0));
        String line = run.lines().get(3);
        assertTrue(line.contains("\"start\":800,\"hw\":1001,\"log-start\":0") && line.contains("[[800,900],"), line);
        assertTrue(!line.contains("epochs"), line);
    }

    @Test
    void atTheEndItReadsEachLogFromItsBeginningAndNothingAfterwards() {
        Log log = new Log();
        log.end = 1000;
        log.highWatermark = 1000;
        ReplicaReader reader = reader(log, 2);
        reader.readIncrement();
        reader.readFully();
        log.reachable = true;
        reader.readIncrement();
        reader.run();
        List<String> lines = run.lines();
        assertEquals(6, lines.size());
        assertTrue(lines.get(3).contains("\"orders-0\":{\"start\":0,\"hw\":1000,"), lines.get(3));
        assertEquals(
                "0 fail replica-read {\"replica\":2,\"keys\":[\"orders-1\"]} orders-1 NOT_LEADER_OR_FOLLOWER",
                lines.get(5));
    }

    @Test
    void defersALargeBacklogToTheFinalRead() {
        Log log = new Log();
        log.end = ReplicaReader.MAX_PERIODIC_OFFSETS + 1000;
        log.highWatermark = log.end;
        ReplicaReader reader = reader(log, 1);
        reader.readIncrement();
        reader.readFully();
        assertTrue(
                run.lines().get(1).contains("\"start\":1000,"),
                run.lines().get(1).substring(0, 80));
        assertTrue(
                run.lines().get(3).contains("\"start\":0,"), run.lines().get(3).substring(0, 80));
    }

    @Test
    void findsTheBeginningOfALogThatRetentionShortened() {
        Log log = new Log();
        log.end = 1000;
        log.highWatermark = 1000;
        ReplicaReader reader = reader(log, 1);
        reader.readIncrement();
        log.start = 990;
        reader.readIncrement();
        log.start = 995;
        reader.readFully();
        assertTrue(
                run.lines().get(3).contains("\"start\":990,\"hw\":1000,\"log-start\":990,"),
                run.lines().get(3));
        assertTrue(
                run.lines().get(5).contains("\"start\":995,\"hw\":1000,"),
                run.lines().get(5));
    }

    @Test
    void findsALogStartBeyondEverythingThatItHasRead() {
        Log log = new Log();
        log.start = 2;
        reader(log, 1).readFully();
        assertTrue(
                run.lines().get(1).contains("\"start\":2,\"hw\":3,"),
                run.lines().get(1));
    }

    @Test
    void readsALogAgainThatTheCleanerChangedDuringTheRead() {
        Log log = new Log();
        log.cleaned = offset -> offset < 2 && log.asked.size() > 1;
        WorkloadRecords keyed = new WorkloadRecords(List.of(records.partition(0)), 5, records.encode(0).length);
        new ReplicaReader(2, log, new Recording(run.recorder(), keyed), Duration.ZERO, Clock.system()).readFully();
        assertTrue(
                run.lines().get(1).contains("\"records\":[[2,102]]"),
                run.lines().get(1));
    }

    @Test
    void theFinalReadRetriesOnceAfterALostConnection() {
        Log log = new Log();
        log.lostConnections = 1;
        reader(log, 1).readFully();
        assertTrue(
                run.lines().get(3).startsWith("0 ok replica-read"), run.lines().get(3));
        Log dead = new Log();
        dead.reachable = false;
        reader(dead, 2).readFully();
        assertEquals(8, run.lines().size(), "two attempts on the first log, none on the second");
    }

    @Test
    void followsAHighWatermarkThatWentBackBelowWhereItWasAboutToRead() {
        Log log = new Log();
        log.end = 1000;
        log.highWatermark = 1000;
        ReplicaReader reader = reader(log, 1);
        reader.readIncrement();
        log.highWatermark = 10;
        reader.readIncrement();
        String line = run.lines().get(3);
        assertTrue(line.contains("\"start\":0,\"hw\":10,"), line);
    }

    @Test
    void restartsWhenTheReadPositionIsOutOfRange() {
        Log log = new Log();
        log.end = 1000;
        log.highWatermark = 1000;
        ReplicaReader reader = reader(log, 1);
        reader.readIncrement();
        log.end = 5;
        log.highWatermark = 5;
        reader.readIncrement();
        assertTrue(
                run.lines().get(3).contains("\"start\":0,\"hw\":5,"),
                run.lines().get(3));
    }

    @Test
    void aBrokerThatCanNotBeReachedOrServesNothingIsAFailedRead() {
        Log log = new Log();
        ReplicaReader reader = reader(log, 1);
        log.serving = false;
        reader.readIncrement();
        log.reachable = false;
        reader.readIncrement();
        assertEquals(
                "0 fail replica-read {\"replica\":2,\"keys\":[\"orders-0\"]} orders-0 NOT_LEADER_OR_FOLLOWER",
                run.lines().get(1));
        assertEquals(
                "0 fail replica-read {\"replica\":2,\"keys\":[\"orders-0\"]} IOException",
                run.lines().get(3));
    }

    @Test
    void aLogThatEndsBelowItsHighWatermarkFailsTheRead() {
        Log log = new Log();
        log.highWatermark = 9;
        reader(log, 1).readIncrement();
        assertTrue(
                run.lines().get(1).startsWith("0 fail replica-read"),
                run.lines().get(1));
    }

    private ReplicaReader reader(Log log, int partitions) {
        Recording recording = new Recording(run.recorder(), ScriptedConsumer.records(partitions));
        return new ReplicaReader(2, log, recording, Duration.ofSeconds(1), new FakeClock());
    }
}
