package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/** Client programs, played by the shell: whatever they do, the history claims no more than is known. */
@Timeout(60)
class ProgramClientsTest {
    private static final WorkloadRecords RECORDS = new WorkloadRecords(List.of(new TopicPartition("orders", 0)), 0, 8);

    /** {@code ok FIELDS} answers the next request. */
    private static final String SHELL = "n=0; ok() { read r; n=$((n+1)); echo \"{\\\"id\\\":$n${1:+,}$1}\"; }; ";

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private Duration patience = ProgramClients.PATIENCE;
    private String deliveryMs = "1";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ok '"offset":7'; ok                 | ok   |
            ok '"offset":null'; ok              | ok   |
            ok '"error":"big","sure":true'; ok  | fail | no 'send' of the client program succeeded: big
            ok '"error":"late"'; ok             | info | succeeded: late
            ok '"error":"late","sure":"no"'; ok | info | succeeded: late
            read r; echo boom >&2; exit 3       | info | ended with exit code 3; its log ends: boom
            read r; echo Connected; ok          | info | logs belong on standard error
            ok; ok                              | info | a whole number from 0 as offset
            ok '"offset":"7"'; ok               | info | a whole number from 0 as offset
            n=40; ok '"offset":7'; ok           | info | no request with this id is open
            """)
    void aSendEndsAsItsProgramProves(String script, String type, @Nullable String problem) throws InterruptedException {
        assertEquals(
                List.of("invoke send", type + " send"),
                play("ok; " + script, clients -> send(clients, Duration.ofSeconds(30))));
        assertTold(problem);
    }

    @Test
    void aProgramThatHangsIsKilledWithItsChildren() throws InterruptedException, IOException {
        patience = Duration.ofMillis(300);
        Path pid = folder.resolve("pid");
        List<String> events = play(
                "sleep 100 & echo $! >" + pid + "; ok; wait",
                clients -> assertTrue(send(clients, Duration.ofSeconds(30))));
        assertEquals(List.of("invoke send", "info send"), events);
        assertTold("did not answer 'send'");
        Optional<ProcessHandle> child =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
        while (child.flatMap(one -> one.info().command()).isPresent()) {
            Thread.sleep(20);
        }
    }

    @Test
    void aHangIsToldOfThoughTheRunEndsBeforeTheSendIsDue() throws InterruptedException {
        patience = Duration.ofMillis(300);
        deliveryMs = "100000";
        assertEquals(
                List.of("invoke send", "info send"),
                play("ok; read r; n=2; ok", clients -> send(clients, patience.multipliedBy(2))));
        assertTold("did not answer");
    }

    @Test
    void aProducerThatNeverOpenedIsAnErrorOfTheRun() {
        ProgramException error = assertThrows(
                ProgramException.class,
                () -> play("ok '\"error\":\"no such property\"'; ok", clients -> send(clients, Duration.ZERO)));
        assertEquals("the client program can't open a producer: no such property", error.getMessage());
    }

    @Test
    void aRebalanceIsRecordedWithThePollThatFollowsIt() throws InterruptedException {
        String script = """
                ok; ok; echo '{"assigned":["orders-0"]}'; ok '"records":[["orders-0",0,"AAAAAAAAAAU="]]'
                echo '{"lost":["orders-0"]}'; ok '"records":[]'; ok""";
        List<String> events = play(script, clients -> {
            RecordedConsumer member = clients.member("member", RECORDS);
            member.subscribe(Optional.empty());
            assertEquals(1, member.poll(Duration.ZERO));
            member.poll(Duration.ZERO);
            member.commit();
        });
        assertEquals(
                List.of("invoke poll", "info rebalance", "ok poll", "invoke poll", "info rebalance", "ok poll"),
                events.subList(2, events.size()));
        assertTold(null);
    }

    @Test
    void aConsumerThatNeverGetsARecordIsToldOf() throws InterruptedException {
        play("ok; ok; ok '\"records\":[]'; ok", ProgramClientsTest::poll);
        assertTold("it brought no record");
    }

    @Test
    void aRecordOfAnotherPartitionIsNonsense() throws InterruptedException {
        play(
                "ok; ok; ok '\"records\":[[\"orders-9\",0,\"\"]]'; ok",
                clients -> assertThrows(ProgramException.Fatal.class, () -> poll(clients)));
        assertTold("orders-9 is no partition of [orders]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ok; ok                               | ok txn
            ok '"error":"x","sure":true'; ok; ok | fail txn
            ok '"error":"x"'; ok                 | info txn
            read r; exit 1                       | info txn
            """)
    void aCommitIsUnknownUnlessTheProgramIsSure(String commit, String end) throws InterruptedException {
        List<String> events = play("ok; ok; ok; ok; ok; ok '\"records\":[]'; ok '\"offset\":0'; " + commit, clients -> {
            TransactionSession session = clients.transactor(0, RECORDS, Optional.empty());
            assertTrue(session.begin());
            session.transact(new TransactionSession.Plan(List.of(0), 5, true), () -> true);
        });
        assertEquals(end, events.get(events.size() - 1));
    }

    private interface Use {
        void of(RecordedClients clients) throws InterruptedException;
    }

    private List<String> play(String script, Use use) throws InterruptedException {
        try (RecordedRun run = new RecordedRun(folder)) {
            try (ProgramClients programs = new ProgramClients(
                    List.of("sh", "-c", SHELL + script),
                    folder,
                    RECORDS.names(),
                    patience,
                    problems::add,
                    Clock.system())) {
                use.of(new RecordedClients(
                        programs,
                        "none:1",
                        Map.of("delivery.timeout.ms", deliveryMs),
                        Map.of(),
                        new Recording(run.recorder(), RECORDS)));
            }
            return run.events().stream()
                    .map(event ->
                            event.get("type").asString() + " " + event.get("f").asString())
                    .toList();
        }
    }

    /** Whether the producer has to be replaced after it. */
    private static boolean send(RecordedClients clients, Duration wait) throws InterruptedException {
        ProducerSession session = clients.producer(Optional.empty(), 1, RECORDS);
        session.send(session.takeIdle(wait).orElseThrow(), 0, 5);
        session.takeIdle(wait);
        session.close(Duration.ofSeconds(10));
        return session.broken();
    }

    private static void poll(RecordedClients clients) {
        RecordedConsumer consumer = clients.consumer("consumer", Optional.empty(), RECORDS);
        consumer.assignFromBeginning();
        consumer.poll(Duration.ZERO);
    }

    private void assertTold(@Nullable String problem) {
        assertEquals(problem == null ? 0 : 1, problems.size(), problems.toString());
        assertTrue(problem == null || problems.get(0).contains(problem), problems.toString());
    }
}
