package io.sunder.workloads.workload;

import static io.sunder.workloads.client.ScriptedConsumer.ends;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.workloads.client.CapturingProducer;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.client.ProducerClient;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.client.RecordedRun;
import io.sunder.workloads.client.Recording.Totals;
import io.sunder.workloads.client.ScriptedConsumer;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import io.sunder.workloads.workload.RunningWorkload.ClusterAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.MockShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Timeout(30)
class RunningWorkloadTest {

    private static final WorkloadRecords RECORDS = ScriptedConsumer.records(2);

    @TempDir
    private Path folder;

    private final Queue<MockProducer<byte[], byte[]>> opened = new ConcurrentLinkedQueue<>();
    private Supplier<MockProducer<byte[], byte[]>> producers = () -> acknowledging();
    private Supplier<MockConsumer<byte[], byte[]>> consumers = () -> new ScriptedConsumer(RECORDS).ending(ends(0, 0));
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
    void everySendHasAUniqueValueAndIsCompletedWhenProducingStopped() throws InterruptedException {
        try (RunningWorkload workload = workload(settings())) {
            workload.start();
            await().until(() -> workload.stats().acknowledged() > 500);
            assertTrue(workload.stopProducing(Duration.ofSeconds(5)));
            Totals sends = workload.stats().send();
            assertEquals(0, sends.inFlight());
            Set<Long> values = new HashSet<>();
            for (JsonNode event : run.events()) {
                if (event.get("f").asString().equals("send")
                        && event.get("type").asString().equals("invoke")) {
                    assertTrue(values.add(event.get("value").get(0).get(2).asLong()), event::toString);
                }
            }
            assertEquals(sends.ok() + sends.fail() + sends.info(), values.size());
        }
        assertEquals(2, opened.size());
        assertTrue(opened.stream().allMatch(MockProducer::closed));
    }

    @Test
    void aGroupIsPendingUntilItReceivesARecordFromEveryPartition() {
        MockConsumer<byte[], byte[]> member = new MockConsumer<>("earliest");
        consumers = () -> member;
        try (RunningWorkload workload = workload(WorkloadSettings.of(new GroupWorkload())
                .with(Workload.RECORD_SIZE, 16)
                .with(Workload.CONSUMERS, 1)
                .with(Workload.END_OFFSET_READERS, 0)
                .with(GroupWorkload.STAY, Duration.ZERO))) {
            workload.start();
            ClientProgress progress = workload.trackProgress();
            await().until(() -> progress.pending().stream()
                    .map(PendingClient::describe)
                    .toList()
                    .equals(List.of("group dummy.group.id (orders-0, orders-1)")));
            member.schedulePollTask(() -> {
                member.updateBeginningOffsets(ends(0, 0));
                member.rebalance(RECORDS.partitions());
                member.addRecord(new ConsumerRecord<>("orders", 0, 0, new byte[0], RECORDS.encode(1)));
            });
            await().until(() -> progress.pending().stream()
                    .map(PendingClient::describe)
                    .toList()
                    .equals(List.of("group dummy.group.id (orders-1)")));
            member.schedulePollTask(
                    () -> member.addRecord(new ConsumerRecord<>("orders", 1, 0, new byte[0], RECORDS.encode(2))));
            await().until(() -> progress.pending().isEmpty());
        }
    }

    @Test
    void pausedProducersResumeWhenProgressIsTracked() {
        try (RunningWorkload workload = workload(settings().with(Workload.CONSUMERS, 0))) {
            workload.pauseSending();
            workload.start();
            await().during(Duration.ofMillis(200)).until(() -> workload.stats().acknowledged() == 0);
            ClientProgress progress = workload.trackProgress();
            await().until(() -> progress.pending().isEmpty());
            assertTrue(workload.stats().acknowledged() >= RECORDS.count());
        }
    }

    @Test
    void equalSeedsStartWithEqualValuesAndOtherSeedsDoNot() throws InterruptedException {
        assertEquals(firstValue(7), firstValue(7));
        assertTrue(firstValue(7) != firstValue(8));
    }

    @Test
    void keepsTheWantedRate() throws InterruptedException {
        try (RunningWorkload workload = workload(settings().with(Workload.RATE, 200))) {
            workload.start();
            await().until(() -> workload.stats().acknowledged() > 0);
            long before = workload.stats().acknowledged();
            long begin = System.nanoTime();
            await().until(() -> workload.stats().acknowledged() >= before + 100);
            double seconds = (System.nanoTime() - begin) / 1e9;
            long sent = workload.stats().acknowledged() - before;
            // Up to 20 accumulated permits may be granted at once.
            assertTrue(sent <= 200 * seconds + 21, () -> sent + " sends in " + seconds + " s");
        }
    }

    @Test
    void afterAFatalErrorTheProducerIsReplacedAndItsProcessesAreNew() {
        producers = () -> opened.isEmpty() ? silent() : acknowledging();
        try (RunningWorkload workload = workload(settings()
                .with(Workload.PRODUCERS, 1)
                .with(Workload.CONSUMERS, 0)
                .with(Workload.END_OFFSET_READERS, 0))) {
            workload.start();
            await().until(() -> opened.size() == 1 && opened.element().history().size() == 2);
            assertTrue(opened.element().errorNext(new OutOfOrderSequenceException("gap")));
            await().until(() -> workload.stats().acknowledged() > 10);
            assertTrue(opened.element().closed());
        }
        Set<Integer> first = new HashSet<>(Set.of(0, 1));
        List<String> sends = run.lines("send");
        long byOldProcesses = sends.stream()
                .filter(line -> first.contains(Integer.valueOf(line.split(" ", 2)[0])))
                .count();
        assertEquals(4, byOldProcesses, "two invocations and their completions");
        assertTrue(sends.stream().anyMatch(line -> line.contains(" info send ") && line.contains("OutOfOrder")));
    }

    @Test
    @Tag("timing")
    void closesWithinItsLimitThoughAProducerHangs() {
        CountDownLatch never = new CountDownLatch(1);
        producers = () -> new CapturingProducer().insideSend((message, callback) -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        });
        RunningWorkload workload = workload(settings());
        workload.start();
        await().until(() -> workload.stats().send().inFlight() >= 1);
        long begin = System.nanoTime();
        workload.close(Duration.ofSeconds(1));
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        assertTrue(took.toMillis() < 1500, () -> "closing took " + took);
        await().until(() -> workload.stats().send().inFlight() == 0);
        workload.close();
    }

    @Test
    void aProducerThatRefusesEveryRecordDoesNotFloodTheHistory() {
        producers = () -> new CapturingProducer()
                .insideSend((message, callback) -> callback.onCompletion(null, new RecordTooLargeException("100")));
        try (RunningWorkload workload =
                workload(settings().with(Workload.RATE, 0).with(Workload.PRODUCERS, 1))) {
            long begin = System.nanoTime();
            workload.start();
            await().until(() -> workload.stats().send().fail() >= 20);
            long fails = workload.stats().send().fail();
            double seconds = (System.nanoTime() - begin) / 1e9;
            assertTrue(fails <= 50 * seconds + 1, () -> fails + " failures in " + seconds + " s");
        }
    }

    @Test
    void aClientThatCanNotBeOpenedIsAFailureOfTheWorkload() {
        producers = () -> {
            throw new ConfigException("acks", "2");
        };
        try (RunningWorkload workload = workload(settings())) {
            workload.start();
            await().until(() -> workload.failure().isPresent());
            assertEquals(
                    ConfigException.class,
                    workload.failure().orElseThrow().getCause().getClass());
        }
    }

    @Test
    void readsEverythingOnceMoreAtTheEnd() throws InterruptedException {
        try (RunningWorkload workload = workload(settings().with(Workload.PRODUCERS, 0))) {
            workload.start();
            FinalReader.Extent read = workload.finalRead(Duration.ofSeconds(5), Set.of());
            assertTrue(read.complete());
            assertEquals(Set.of("orders-0", "orders-1"), read.partitions().keySet());
        }
        assertEquals(
                List.of(),
                run.lines().stream().filter(line -> line.contains(" fail ")).toList());
    }

    @Test
    void readsTheOthersToTheEndWhereAPartitionIsGone() {
        try (RunningWorkload workload = workload(settings())) {
            FinalReader.Extent read = workload.finalRead(Duration.ofSeconds(5), Set.of("orders-1"));
            assertTrue(read.complete());
            assertEquals(Set.of("orders-0"), read.partitions().keySet());
        }
        assertEquals(List.of("0 invoke assign [\"orders-0\"]", "0 ok assign [\"orders-0\"]"), run.lines("assign"));
        assertEquals(
                List.of("0 invoke end-offsets [\"orders-0\"]", "0 ok end-offsets {\"orders-0\":0}"),
                run.lines("end-offsets"));
    }

    private long firstValue(long seed) throws InterruptedException {
        opened.clear();
        WorkloadSettings one = settings().with(Workload.PRODUCERS, 1).with(Workload.IN_FLIGHT, 1);
        try (RunningWorkload workload = workload(one, seed)) {
            workload.start();
            await().until(() -> !opened.isEmpty() && !opened.element().history().isEmpty());
            workload.stopProducing(Duration.ofSeconds(5));
            return RECORDS.decode(opened.element().history().get(0).value());
        }
    }

    private static WorkloadSettings settings() {
        return WorkloadSettings.of(new LogWorkload())
                .with(Workload.PRODUCERS, 2)
                .with(Workload.IN_FLIGHT, 2)
                .with(Workload.CONSUMERS, 1)
                .with(Workload.RATE, 2000)
                .with(Workload.RECORD_SIZE, 16);
    }

    private RunningWorkload workload(WorkloadSettings settings) {
        return workload(settings, 1);
    }

    private RunningWorkload workload(WorkloadSettings settings, long seed) {
        ClusterAddresses unreachable =
                new ClusterAddresses("127.0.0.1:1", RECORDS.partitions(), List.of(), Map.of(), Set.of(), Map.of());
        return new RunningWorkload(
                settings,
                unreachable,
                new CurrentPartitions(List.of()),
                run.recorder(),
                seed,
                clients(),
                Clock.system());
    }

    private KafkaClients clients() {
        return new KafkaClients() {
            @Override
            public ProducerClient producer(Map<String, Object> properties) {
                MockProducer<byte[], byte[]> producer = producers.get();
                opened.add(producer);
                return ProducerClient.of(producer);
            }

            @Override
            public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
                return new MockShareConsumer<>();
            }

            @Override
            public ConsumerClient consumer(Map<String, Object> properties) {
                return ConsumerClient.of(consumers.get(), Map.of());
            }
        };
    }

    private static MockProducer<byte[], byte[]> acknowledging() {
        return new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static MockProducer<byte[], byte[]> silent() {
        return new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
