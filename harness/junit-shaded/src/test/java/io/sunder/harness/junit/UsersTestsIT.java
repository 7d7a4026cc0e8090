package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs example test classes with JUnit's engine, and checks what their author would see. */
@ResourceLock("Kafka clients of this JVM")
@Tag("integration")
class UsersTestsIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path store;

    private EngineTestKit.Builder engine(Class<?> tests) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(tests))
                .configurationParameter("sunder.store", store.toString());
    }

    @Test
    void onlyAFailedTestKeepsAndNamesItsRunDirectory() throws IOException {
        EngineExecutionResults results = engine(OneOfTwoFails.class).execute();

        results.testEvents().assertStatistics(all -> all.started(2).succeeded(1).failed(1));
        String message = failureOf(results).getMessage();
        List<Path> kept = runDirectories();
        assertEquals(1, kept.size(), "only the failed run's directory is kept");
        assertTrue(message.startsWith("the test's own complaint"), message);
        assertTrue(message.endsWith("run directory (kept): " + kept.get(0)), message);
        assertTrue(Files.exists(kept.get(0).resolve("history.jsonl.zst")));
    }

    @SunderTest(target = "target-broker")
    static class OneOfTwoFails {
        @Test
        void fails(Run run) {
            run.awaitAcknowledged(50, LIMIT);
            Assertions.fail("the test's own complaint");
        }

        /** Even an empty test runs long enough for a verdict. */
        @Test
        void passes() {}
    }

    @Test
    void aViolationFailsATestThatNeverRequestedItsHistory() throws IOException {
        EngineExecutionResults results = engine(OnADefectiveBroker.class).execute();

        results.testEvents().assertStatistics(all -> all.started(1).failed(1));
        String message = failureOf(results).getMessage();
        assertTrue(message.contains("vanished-read"), message);
        assertTrue(message.endsWith("report: " + runDirectories().get(0).resolve("report.html")), message);
    }

    /** This defect exposes unreplicated records to consumers, and they are lost with the leader. */
    @SunderTest(target = "target-broker", settings = """
            topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
            properties: {sunder.defect: RP-14794, replica.lag.time.max.ms: 20000, replica.socket.timeout.ms: 30000}
            workload: {name: log, producers: 2, in-flight: 8, consumers: 2, rate: 400, producer: {acks: 1}}
            unchecked-settings: [rate]
            require: contract
            """)
    static class OnADefectiveBroker {
        @Test
        void runs(Links links, Nemesis nemesis, Run run) {
            run.awaitAcknowledged(100, LIMIT);
            links.stall(run.partition().followers().linkTo(run.partition().leader()));
            run.awaitAcknowledged(400, LIMIT);
            nemesis.kill(run.partition().leader());
            run.continueFor(Duration.ofSeconds(3));
            nemesis.heal();
            run.awaitAcknowledged(100, LIMIT);
        }
    }

    @Test
    void anUnknownVerdictFailsATestThatOnlyPrintedIt() {
        EngineExecutionResults results = engine(PrintsTheVerdict.class).execute();

        assertTrue(failureOf(results).getMessage().startsWith("UNKNOWN"), failureOf(results)::getMessage);
    }

    /** The run is vacuous: the fault is on an unused link, since broker 1 has the only replica. */
    @SunderTest(
            target = "target-broker",
            settings = "topics: [{name: orders, partitions: 1, replication-factor: 1, replicas: [[1]]}]")
    static class PrintsTheVerdict {
        @Test
        void runs(Links links, Run run) {
            links.stall(new Broker(2).linkTo(new Broker(3))).heal();
            System.out.println(run.history().verdict().outcome());
        }
    }

    @Test
    void anExpectedViolationDoesNotHideWritesThatWereNotChecked() {
        String message = failureOf(engine(WritesToTheWorkload.class).execute()).getMessage();

        assertTrue(message.startsWith("UNKNOWN"), message);
        assertTrue(message.contains("client intruder wrote to a topic of Sunder's workload"), message);
    }

    @SunderTest(target = "target-broker", brokers = 1)
    static class WritesToTheWorkload {
        @Test
        void runs(Cluster cluster, Run run) throws InterruptedException, ExecutionException {
            Map<String, Object> settings =
                    Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "intruder");
            try (var intruder = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                intruder.send(new ProducerRecord<>(run.partition().topic(), 0, null, "not a value of the workload"))
                        .get();
            }
            SunderAssertions.assertThat(run.history()).isInvalid();
        }
    }

    @Test
    void aTestFailsIfItsClientsNeverWrote() {
        String message = failureOf(engine(ForgetsToConnect.class).execute()).getMessage();

        assertTrue(message.contains("the test has clientTopics, but no acknowledged write"), message);
    }

    @SunderTest(target = "target-broker", brokers = 1, clientTopics = "payments")
    static class ForgetsToConnect {
        @Test
        void runs(Run run) {
            assertThat(run.history()).isValid().hasNoLostWrites();
        }
    }

    @Test
    void aWaiverDoesNotStandForWrites() {
        String message = failureOf(engine(WaivesAndForgets.class).execute()).getMessage();

        assertTrue(message.contains("the test has clientTopics"), message);
    }

    @SunderTest(
            target = "target-broker",
            brokers = 1,
            clientTopics = "payments",
            settings = "allow-missing-evidence: true")
    static class WaivesAndForgets extends ForgetsToConnect {}

    @Test
    void aClassWithASharedClusterFailsIfItsClientsNeverWrote() {
        EngineExecutionResults results = engine(SharesAndForgets.class).execute();

        results.testEvents().assertStatistics(all -> all.succeeded(1));
        results.containerEvents().assertStatistics(all -> all.failed(1));
    }

    @SunderTest(target = "target-broker", brokers = 1, clientTopics = "payments")
    static class SharesAndForgets extends ForgetsToConnect {
        @BeforeAll
        static void share(Cluster cluster) {}
    }

    @Test
    void aFaultAfterTheRunIsRejectedWithTheRunDirectory() throws IOException {
        Throwable failure = failureOf(engine(InjectsTooLate.class).execute());

        assertInstanceOf(IllegalStateException.class, failure);
        assertTrue(
                failure.getMessage().startsWith("the run has ended, since run.history() was called"),
                failure::getMessage);
        assertEquals("run directory (kept): " + runDirectories().get(0), failure.getSuppressed()[0].getMessage());
    }

    @SunderTest(target = "target-broker")
    static class InjectsTooLate {
        @Test
        void runs(Nemesis nemesis, Run run) {
            assertThat(run.history()).isValid();
            nemesis.heal();
            nemesis.kill(new Broker(1));
        }
    }

    @Test
    void nestedTestsInheritTheAnnotationAndLifecycleMethods() throws IOException {
        EngineExecutionResults results = engine(Inherits.class).execute();

        results.testEvents().assertStatistics(all -> all.started(1).failed(1));
        String message = failureOf(results).getMessage();
        assertTrue(message.startsWith("afterwards 3 brokers"), message);
        assertTrue(message.endsWith("run directory (kept): " + runDirectories().get(0)), message);
    }

    @SunderTest(target = "target-broker")
    abstract static class Annotated {
        @BeforeEach
        void awaitWrites(Run run) {
            run.awaitAcknowledged(50, LIMIT);
        }

        @AfterEach
        void complain(Cluster cluster) {
            Assertions.fail("afterwards " + cluster.brokers().size() + " brokers");
        }
    }

    static class Inherits extends Annotated {
        @Nested
        class Inside {
            @Test
            void isServed(Run run) {
                assertTrue(run.acknowledged() >= 50);
            }
        }
    }

    @Test
    void testsThatShareAClusterEachHaveAVerdict() throws IOException {
        EngineExecutionResults results = engine(SharesACluster.class).execute();

        results.testEvents().assertStatistics(all -> all.started(3).succeeded(2).failed(1));
        assertTrue(failureOf(results).getMessage().startsWith("leaves a broker down"), failureOf(results)::getMessage);
        assertEquals(1, runDirectories().size());
    }

    @SunderTest(target = "target-broker", clientTopics = "payments")
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class SharesACluster {
        private static final Partition PAYMENTS = new Partition("payments", 0);
        private static KafkaProducer<String, String> producer;

        @BeforeAll
        static void connect(Cluster cluster) throws Exception {
            assertEquals(
                    cluster.bootstrapServers(), Cluster.of(SharesACluster.class).bootstrapServers());
            producer = new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer());
            producer.send(new ProducerRecord<>("payments", 0, "k", "before")).get();
        }

        @AfterAll
        static void disconnect() {
            producer.close();
        }

        @Test
        void aKillsTheLeader(Cluster cluster, Nemesis nemesis, Run run) throws Exception {
            producer.send(new ProducerRecord<>("payments", 0, "k", "first")).get();
            run.awaitAcknowledged(50, LIMIT);
            Broker old = cluster.awaitLeader(PAYMENTS);
            nemesis.kill(old);
            cluster.awaitNewLeader(PAYMENTS, old);
            producer.send(new ProducerRecord<>("payments", 0, "k", "second")).get();
        }

        @Test
        void bFails(Nemesis nemesis) {
            nemesis.kill(new Broker(1));
            Assertions.fail("leaves a broker down");
        }

        @Test
        void cFindsAHealedCluster(Cluster cluster, Run run) throws Exception {
            assertEquals(3, cluster.isr(PAYMENTS).size());
            producer.send(new ProducerRecord<>("payments", 0, "k", "third")).get();
            assertThat(run.history()).isValid().hasNoLostWrites();
        }
    }

    @Test
    void parallelTestsHaveSeparateRuns() throws IOException {
        EngineExecutionResults results = engine(AtTheSameTime.class)
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "2")
                .execute();

        results.testEvents().assertStatistics(all -> all.started(2).succeeded(2));
        assertArrayEquals(new String[0], store.toFile().list(), "passed tests leave no run directories");
    }

    @SunderTest(target = "target-broker")
    static class AtTheSameTime {
        /** Both tests must reach this barrier. */
        private static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @Test
        void killsALeader(Nemesis nemesis, Run run) throws Exception {
            BOTH.await(60, TimeUnit.SECONDS);
            run.awaitAcknowledged(200, LIMIT);
            nemesis.kill(run.partition().leader());
            run.awaitAcknowledged(200, LIMIT);
            nemesis.heal();
            BOTH.await(60, TimeUnit.SECONDS);
            assertThat(run.history()).isValid().hasNoLostWrites();
        }

        @Test
        void findsAllNodesOfItsOwnClusterAlive(Cluster cluster, Run run) throws Exception {
            BOTH.await(60, TimeUnit.SECONDS);
            run.awaitAcknowledged(200, LIMIT);
            BOTH.await(60, TimeUnit.SECONDS);
            for (Broker broker : cluster.brokers()) {
                assertEquals("RUNNING", cluster.state(broker).name());
            }
            assertThat(run.history()).isValid();
        }
    }

    private static Throwable failureOf(EngineExecutionResults results) {
        return results.testEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow())
                .findFirst()
                .orElseThrow();
    }

    private List<Path> runDirectories() throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(file -> file.endsWith("scenario.yaml"))
                    .map(Path::getParent)
                    .toList();
        }
    }
}
