package io.sunder.workloads.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.ClientRole;
import io.sunder.workloads.client.MemberIdentity;
import io.sunder.workloads.client.ProducerSession;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.RecordedClients;
import io.sunder.workloads.client.RecordedConsumer;
import io.sunder.workloads.client.RecordedRun;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.RunNames;
import io.sunder.workloads.client.TransactionSession;
import io.sunder.workloads.client.TransactionSession.Ending;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses shell scripts as client programs, and checks that the history never claims more than is known. */
@Timeout(60)
class ProgramClientsTest {
    private static final WorkloadRecords RECORDS = new WorkloadRecords(List.of(new TopicPartition("orders", 0)), 0, 8);

    /** {@code ok FIELDS} responds to the next request. */
    private static final String SHELL = "n=0; ok() { read r; n=$((n+1)); echo \"{\\\"id\\\":$n${1:+,}$1}\"; }; ";

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private Duration gracePeriod = ProgramClients.GRACE_PERIOD;
    private String deliveryMs = "1";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ok '"offset":7'; ok                 | ok   |
            ok '"offset":null'; ok              | ok   |
            ok '"error":"big","definite":true'; ok  | fail | no 'send' of the client program succeeded: big
            ok '"error":"late"'; ok             | info | succeeded: late
            ok '"error":"late","definite":"no"'; ok | info | succeeded: late
            read r; echo boom >&2; exit 3       | info | exited with code 3; its log ends: boom
            read r; echo Connected; ok          | info | write logs to standard error
            ok; ok                              | info | a non-negative integer as offset
            ok '"offset":"7"'; ok               | info | a non-negative integer as offset
            n=40; ok '"offset":7'; ok           | info | no request with this id is pending
            """)
    void theOutcomeOfASendFollowsTheResponse(String script, String type, @Nullable String problem)
            throws InterruptedException {
        assertEquals(
                List.of("invoke send", type + " send"),
                runScript("ok; " + script, clients -> send(clients, Duration.ofSeconds(30))));
        assertReported(problem);
    }

    @Test
    void aProgramThatHangsIsKilledWithItsChildren() throws InterruptedException, IOException {
        gracePeriod = Duration.ofMillis(300);
        Path pid = folder.resolve("pid");
        List<String> events = runScript(
                "sleep 100 & echo $! >" + pid + "; ok; wait",
                clients -> assertTrue(send(clients, Duration.ofSeconds(30))));
        assertEquals(List.of("invoke send", "info send"), events);
        assertReported("did not respond to 'send'");
        Optional<ProcessHandle> child =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
        while (child.flatMap(one -> one.info().command()).isPresent()) {
            Thread.sleep(20);
        }
    }

    @Test
    void aHangIsReportedEvenIfTheRunEndsBeforeTheSendTimesOut() throws InterruptedException {
        gracePeriod = Duration.ofMillis(300);
        deliveryMs = "100000";
        assertEquals(
                List.of("invoke send", "info send"),
                runScript("ok; read r; n=2; ok", clients -> send(clients, gracePeriod.multipliedBy(2))));
        assertReported("did not respond to");
    }

    @Test
    void aProducerThatNeverOpenedIsAnErrorOfTheRun() {
        ProgramException error = assertThrows(
                ProgramException.class,
                () -> runScript("ok '\"error\":\"no such property\"'; ok", clients -> send(clients, Duration.ZERO)));
        assertEquals("the client program cannot open a producer: no such property", error.getMessage());
    }

    @Test
    void aRebalanceIsRecordedWithThePollThatFollowsIt() throws InterruptedException {
        String script = """
                ok; ok; echo '{"assigned":["orders-0"]}'; ok '"records":[["orders-0",0,"AAAAAAAAAAU="]]'
                echo '{"lost":["orders-0"]}'; ok '"records":[]'; ok""";
        List<String> events = runScript(script, clients -> {
            RecordedConsumer member = clients.member(new MemberIdentity(0, Optional.empty()), RECORDS, Duration.ZERO);
            member.subscribe(Optional.empty());
            assertEquals(1, member.poll(Duration.ZERO));
            member.poll(Duration.ZERO);
            member.commit(0);
        });
        assertEquals(
                List.of("invoke poll", "info rebalance", "ok poll", "invoke poll", "info rebalance", "ok poll"),
                events.subList(2, events.size()));
        assertReported(null);
    }

    @Test
    void aConsumerThatNeverGetsARecordIsReported() throws InterruptedException {
        runScript("ok; ok; ok '\"records\":[]'; ok", ProgramClientsTest::poll);
        assertReported("it returned no records");
    }

    @Test
    void aRecordOfAnotherPartitionIsAProtocolError() throws InterruptedException {
        runScript(
                "ok; ok; ok '\"records\":[[\"orders-9\",0,\"\"]]'; ok",
                clients -> assertThrows(ProgramException.Fatal.class, () -> poll(clients)));
        assertReported("orders-9 is not a partition of [orders]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ok; ok                               | ok txn
            ok '"error":"x","definite":true'; ok; ok | fail txn
            ok '"error":"x"'; ok                 | info txn
            read r; exit 1                       | info txn
            """)
    void aFailedCommitIsUnknownUnlessTheErrorIsDefinite(String commit, String end) throws InterruptedException {
        List<String> events =
                runScript("ok; ok; ok; ok; ok; ok '\"records\":[]'; ok '\"offset\":0'; " + commit, clients -> {
                    TransactionSession session = clients.transactor(
                            "sunder-transactor-0", new MemberIdentity(0, Optional.empty()), RECORDS, Optional.empty());
                    assertTrue(session.start());
                    session.transact(new TransactionSession.Plan(List.of(0), 5, Ending.COMMIT, 0), () -> true);
                });
        assertEquals(end, events.getLast());
    }

    private interface Use {
        void of(RecordedClients clients) throws InterruptedException;
    }

    private List<String> runScript(String script, Use use) throws InterruptedException {
        try (RecordedRun run = new RecordedRun(folder)) {
            try (ProgramClients programs = new ProgramClients(
                    List.of("sh", "-c", SHELL + script),
                    folder,
                    RECORDS.names(),
                    gracePeriod,
                    problems::add,
                    Clock.system())) {
                use.of(new RecordedClients(
                        programs,
                        "none:1",
                        Map.of("delivery.timeout.ms", deliveryMs),
                        Map.of(),
                        RunNames.PLAIN,
                        new Recording(run.recorder(), RECORDS)));
            }
            return run.events().stream()
                    .map(event ->
                            event.get("type").asString() + " " + event.get("f").asString())
                    .toList();
        }
    }

    /** Sends a record, and returns whether the producer must be replaced. */
    private static boolean send(RecordedClients clients, Duration wait) throws InterruptedException {
        ProducerSession session = clients.producer(Optional.empty(), 1, RECORDS);
        session.send(session.takeIdle(wait).orElseThrow(), 0, 5, 0);
        session.takeIdle(wait);
        session.close(Duration.ofSeconds(10));
        return session.broken();
    }

    private static void poll(RecordedClients clients) {
        RecordedConsumer consumer = clients.consumer(ClientRole.CONSUMER, Optional.empty(), RECORDS);
        consumer.assignFromBeginning();
        consumer.poll(Duration.ZERO);
    }

    private void assertReported(@Nullable String problem) {
        assertEquals(problem == null ? 0 : 1, problems.size(), problems.toString());
        assertTrue(problem == null || problems.get(0).contains(problem), problems.toString());
    }
}
