package io.sunder.workloads.workload;

import static io.sunder.workloads.client.ScriptedConsumer.ends;
import static io.sunder.workloads.client.ScriptedConsumer.orders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.FakeClock;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.RecordedRun;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.ScriptedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.workload.FinalReader.Extent;
import io.sunder.workloads.workload.FinalReader.PartitionExtent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalReaderTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private final WorkloadRecords records = ScriptedConsumer.records(2);
    private final FakeClock clock = new FakeClock(1_000_000);
    private final Deque<ScriptedConsumer> consumers = new ArrayDeque<>();
    private Map<String, Long> acknowledged = Map.of();
    private boolean stopping;
    private RecordedRun run;

    @BeforeEach
    void open() {
        run = new RecordedRun(folder);
    }

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void requestsEndOffsetsThenReadsEveryPartitionUpToThem() {
        consumers.add(new ScriptedConsumer(records).holding(orders(0), 5, 6).ending(ends(2, 0)));
        Extent read = reader().read(LIMIT);
        assertTrue(read.complete());
        assertEquals(
                Map.of("orders-0", new PartitionExtent(2, 2), "orders-1", new PartitionExtent(0, 0)),
                read.partitions());
        assertEquals(
                List.of(
                        "0 invoke end-offsets [\"orders-0\",\"orders-1\"]",
                        "0 ok end-offsets {\"orders-0\":2,\"orders-1\":0}",
                        "0 invoke assign [\"orders-0\",\"orders-1\"]",
                        "0 ok assign [\"orders-0\",\"orders-1\"]",
                        "0 invoke poll [[\"poll\"]]",
                        "0 ok poll [[\"poll\",{\"orders-0\":[[0,5],[1,6]]}]]"),
                run.lines());
    }

    @Test
    void isIncompleteWhenAPartitionIsNotReadToItsEndInTime() {
        consumers.add(new ScriptedConsumer(records)
                .holding(orders(0), 5, 6)
                .holding(orders(1), 7)
                .ending(ends(2, 4)));
        Extent read = reader().read(LIMIT);
        assertFalse(read.complete());
        assertEquals(new PartitionExtent(2, 2), read.partitions().get("orders-0"));
        assertEquals(new PartitionExtent(1, 4), read.partitions().get("orders-1"));
        assertEquals(Optional.empty(), read.lastError());
    }

    @Test
    void continuesBeyondTheTimeoutWhileItAdvances() {
        consumers.add(slowConsumer(4, LIMIT.dividedBy(2)));
        assertTrue(reader().read(LIMIT).complete());
    }

    @Test
    void endsAfterFiveTimeoutsEvenIfItAdvances() {
        consumers.add(slowConsumer(20, LIMIT.dividedBy(2)));
        assertEquals(
                new PartitionExtent(10, 20), reader().read(LIMIT).partitions().get("orders-0"));
    }

    /** Returns a consumer whose polls each take some time, and return one record. */
    private ScriptedConsumer slowConsumer(int count, Duration perPoll) {
        ScriptedConsumer consumer = new ScriptedConsumer(records)
                .holding(orders(0), LongStream.range(0, count).toArray())
                .ending(ends(count, 0));
        consumer.setMaxPollRecords(1);
        for (int i = 0; i < count; i++) {
            consumer.schedulePollTask(() -> clock.advance(perPoll.toNanos()));
        }
        return consumer;
    }

    @Test
    void isIncompleteWhenAnEndOffsetIsMissing() {
        consumers.add(new ScriptedConsumer(records).holding(orders(0), 5).ending(ends(1)));
        assertFalse(reader().read(LIMIT).complete());
    }

    @Test
    void startsOverWithAFreshConsumerAfterAnError() {
        ScriptedConsumer broken = new ScriptedConsumer(records).ending(ends(1, 1));
        broken.setPollException(new KafkaException("corrupt"));
        consumers.add(broken);
        consumers.add(new ScriptedConsumer(records)
                .holding(orders(0), 5)
                .holding(orders(1), 6)
                .ending(ends(1, 1)));
        Extent read = reader().read(LIMIT);
        assertTrue(read.complete());
        assertEquals(2, read.attempts());
        assertEquals(Optional.empty(), read.lastError());
        assertEquals(List.of("0 info crash null KafkaException"), run.lines("crash"));
        assertTrue(run.lines("end-offsets").get(3).startsWith("1 ok"), "requested again by the new process");
        assertTrue(broken.closed());
    }

    @Test
    void aRetriablePollErrorDoesNotRestartTheRead() {
        ScriptedConsumer consumer =
                new ScriptedConsumer(records).holding(orders(0), 5).ending(ends(1, 0));
        consumer.setPollException(new DisconnectException("gone"));
        consumers.add(consumer);
        Extent read = reader().read(LIMIT);
        assertTrue(read.complete());
        assertEquals(1, read.attempts());
    }

    @Test
    void retriesUntilTheTimeoutAndReturnsTheLastError() {
        for (int i = 0; i < 200; i++) {
            consumers.add(new ScriptedConsumer(records).endOffsetsThrow(new TimeoutException("no leader")));
        }
        Extent read = reader().read(LIMIT);
        assertFalse(read.complete());
        assertTrue(read.partitions().isEmpty());
        assertEquals(Optional.of("TimeoutException: no leader"), read.lastError());
        assertTrue(read.attempts() > 50 && read.attempts() < 150, () -> read.attempts() + " tries");
    }

    @Test
    void retriesWhileAnEndOffsetIsBehindAnAcknowledgedSend() {
        acknowledged = Map.of("orders-0", 1L);
        consumers.add(new ScriptedConsumer(records)
                .holding(orders(0), 5, 6)
                .ending(ends(1, 0))
                .ending(ends(1, 0))
                .ending(ends(2, 0)));
        Extent read = reader().read(LIMIT);
        assertTrue(read.complete());
        assertEquals(2, read.partitions().get("orders-0").endOffset());
        assertEquals(6, run.lines("end-offsets").size());
    }

    @Test
    void acceptsEndOffsetsThatStayBehindAcknowledgedSends() {
        acknowledged = Map.of("orders-0", 1L);
        consumers.add(new ScriptedConsumer(records).holding(orders(0), 5).ending(ends(1, 0)));
        long begin = clock.nanoTime();
        Extent read = reader().read(LIMIT);
        assertTrue(read.complete(), "a real loss must be seen by a complete read");
        assertEquals(1, read.partitions().get("orders-0").endOffset());
        assertTrue(Duration.ofNanos(clock.nanoTime() - begin).toMillis() >= 5000);
    }

    @Test
    void doesNotReadOnceTheWorkloadIsClosed() {
        stopping = true;
        Extent read = reader().read(LIMIT);
        assertFalse(read.complete());
        assertEquals(0, read.attempts());
        assertTrue(run.lines().isEmpty());
    }

    @Test
    void closingWakesAReadThatWaits() {
        ScriptedConsumer consumer = new ScriptedConsumer(records).ending(ends(1, 1));
        consumers.add(consumer);
        FinalReader reader = reader();
        consumer.schedulePollTask(() -> {
            stopping = true;
            reader.wakeup();
        });
        Extent read = reader.read(LIMIT);
        assertFalse(read.complete());
        assertEquals(Optional.of("the workload was closed"), read.lastError());
        assertTrue(consumer.closed());
    }

    private FinalReader reader() {
        Recording recording = new Recording(run.recorder(), records);
        return new FinalReader(
                read -> new RecordedConsumer(ConsumerClient.of(consumers.remove(), Map.of()), recording, read),
                records,
                () -> acknowledged,
                clock,
                () -> stopping);
    }
}
