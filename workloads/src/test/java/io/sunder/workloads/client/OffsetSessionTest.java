package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.RecordedClients.ClientPair;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OffsetSessionTest {
    private static final TopicPartition PARTITION = new TopicPartition("in", 0);

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final Coordinator consumer = new Coordinator();
    private RecordedRun run;
    private OffsetSession session;

    /** Stores the offsets of a consumer without an assignment. */
    private static final class Coordinator extends MockConsumer<byte[], byte[]> {
        private Map<TopicPartition, OffsetAndMetadata> offsets = Map.of();
        private boolean responds = true;

        Coordinator() {
            super("earliest");
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> committed, Duration timeout) {
            offsets = committed;
            awaitResponse();
        }

        @Override
        public synchronized Map<TopicPartition, OffsetAndMetadata> committed(
                Set<TopicPartition> partitions, Duration timeout) {
            awaitResponse();
            return offsets;
        }

        private void awaitResponse() {
            if (!responds) {
                throw new TimeoutException("no response");
            }
        }
    }

    @BeforeEach
    void open(@TempDir Path folder) {
        run = new RecordedRun(folder);
        session = new OffsetSession(
                new ClientPair(ProducerClient.of(producer), ConsumerClient.of(consumer, Map.of())),
                "t",
                "g",
                new Recording(run.recorder(), new WorkloadRecords(List.of(PARTITION), 0, 16)));
        session.start();
    }

    @AfterEach
    void close() {
        session.close();
        run.close();
    }

    /** Returns the type and the function of each event after the start. */
    private List<String> steps() {
        return run.events().stream()
                .skip(2)
                .map(event ->
                        event.get("type").asString() + " " + event.get("f").asString())
                .toList();
    }

    @Test
    void aPlainCommitRacesWithThePendingOffsetOfTheTransaction() throws InterruptedException {
        session.commitInTransaction(1, () -> {
            assertTrue(producer.sentOffsets() && producer.transactionInFlight());
            session.commit(2);
        });

        assertEquals(List.of("invoke txn", "invoke commit", "ok commit", "ok txn"), steps());
        assertEquals(
                "{\"group\":\"g\",\"in-0\":[0,1]}",
                run.event("txn", 1).get("consumed").toString());
        assertEquals(run.event("txn", 1).get("index"), run.event("txn", 1).get("commit-invoked"));
        assertTrue(producer.transactionCommitted());
    }

    @Test
    void aPlainCommitWithoutAResponseIsUnknownAndFailsTheTransaction() {
        consumer.responds = false;

        assertThrows(TimeoutException.class, () -> session.commitInTransaction(1, () -> session.commit(2)));
        assertEquals(List.of("invoke txn", "invoke commit", "info commit", "fail txn"), steps());
        assertFalse(producer.transactionCommitted());
    }

    @Test
    void aTransactionWhoseCommitTimesOutIsUnknown() {
        producer.commitTransactionException = new TimeoutException("no response");

        assertThrows(TimeoutException.class, () -> session.commitInTransaction(1, () -> {}));
        assertEquals(List.of("invoke txn", "info txn"), steps());
    }

    @Test
    void aFetchRecordsTheOffsetItsAbsenceOrItsFailure() {
        session.fetch();
        session.commit(2);
        session.fetch();
        consumer.responds = false;
        assertThrows(TimeoutException.class, session::fetch);

        assertEquals(
                List.of(
                        "1 ok committed-offsets {\"in-0\":null}",
                        "1 ok committed-offsets {\"in-0\":2}",
                        "1 fail committed-offsets {\"in-0\":null} TimeoutException"),
                run.lines("committed-offsets").stream()
                        .filter(line -> !line.contains("invoke"))
                        .toList());
    }
}
