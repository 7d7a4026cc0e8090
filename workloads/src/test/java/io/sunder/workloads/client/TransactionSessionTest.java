package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.TransactionSession.Ending;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class TransactionSessionTest {

    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final String INVOKED = "0 invoke txn [[\"poll\"],[\"send\",\"out-0\",7],[\"send\",\"out-1\",8]]";
    private static final String DONE =
            "0 ok txn [[\"poll\",{\"in-0\":[[0,5]]}],[\"send\",\"out-0\",[0,7]],[\"send\",\"out-1\",[1,8]]]";
    private static final TransactionSession.Plan COMMIT_NEXT =
            new TransactionSession.Plan(List.of(1), 9, Ending.COMMIT, 0);
    /** The group id that the mock consumer reports. */
    private static final String GROUP = "dummy.group.id";

    private static final TransactionSession.Plan COMMIT =
            new TransactionSession.Plan(List.of(1, 2), 7, Ending.COMMIT, 0);

    @TempDir
    private Path folder;

    private static final List<TopicPartition> PARTITIONS =
            List.of(INPUT, new TopicPartition("out", 0), new TopicPartition("out", 1));

    private MockProducer<byte[], byte[]> producer;
    private MockConsumer<byte[], byte[]> consumer;
    private RecordedRun run;
    private TransactionSession session;

    @BeforeEach
    void open() {
        run = new RecordedRun(folder);
        open(0, Optional.empty());
    }

    private void reopen(Mistake mistake) {
        open(0, Optional.of(mistake));
    }

    private void open(int recordKeys, Optional<Mistake> mistake) {
        producer = new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        consumer = new MockConsumer<>("earliest");
        WorkloadRecords records = new WorkloadRecords(PARTITIONS, recordKeys, 16);
        Recording recording = new Recording(run.recorder(), records);
        session = new TransactionSession(
                "t",
                ProducerClient.of(producer),
                new RecordedConsumer(ConsumerClient.of(consumer, Map.of()), recording, records.ofFirstTopic()),
                mistake,
                recording);
        assertTrue(session.start());
        consumer.updateBeginningOffsets(Map.of(INPUT, 0L));
        consumer.rebalance(List.of(INPUT));
        consumer.addRecord(new ConsumerRecord<>(
                "in", 0, 0, new byte[0], ScriptedConsumer.records(1).encode(5)));
    }

    @AfterEach
    void close() {
        session.close();
        run.close();
    }

    @Test
    void aCommittedTransactionRecordsItsReadsWritesAndCommitInvocation() {
        assertTrue(session.transact(COMMIT, () -> true));
        assertEquals(List.of(INVOKED, DONE), run.lines("txn"));
        JsonNode committed = run.event("txn", 1);
        assertEquals(6, committed.get("commit-invoked").asLong());
        assertEquals(
                "{\"group\":\"" + GROUP + "\",\"in-0\":[0,1]}",
                committed.get("consumed").toString());
        assertTrue(producer.sentOffsets() && producer.transactionCommitted());
        assertEquals(2, producer.history().size());
    }

    @Test
    void onlyAFatalErrorOfThePollEndsTheSession() {
        consumer.setPollException(new TimeoutException("late"));
        assertTrue(session.transact(COMMIT, () -> true));

        consumer.setPollException(new GroupIdNotFoundException("Consumer group orders not found."));
        assertFalse(session.transact(COMMIT_NEXT, () -> true));
        assertTrue(producer.transactionAborted());
    }

    @Test
    void aCrashLeavesTheTransactionOpen() {
        assertFalse(session.transact(new TransactionSession.Plan(List.of(1, 2), 7, Ending.CRASH, 0), () -> true));
        assertTrue(producer.closed() && producer.transactionInFlight());
        assertEquals(List.of(INVOKED, DONE.replace("ok", "fail") + " left open deliberately"), run.lines("txn"));
    }

    @Test
    void anAbortRewindsTheConsumer() {
        assertTrue(session.transact(new TransactionSession.Plan(List.of(1, 2), 7, Ending.ABORT, 0), () -> true));
        assertTrue(producer.transactionAborted());
        assertEquals(List.of(INVOKED, DONE.replace("ok", "fail") + " aborted deliberately"), run.lines("txn"));
        assertEquals(0, consumer.position(INPUT));
        consumer.addRecord(new ConsumerRecord<>(
                "in", 0, 0, new byte[0], ScriptedConsumer.records(1).encode(5)));
        assertTrue(session.transact(COMMIT_NEXT, () -> true));
        assertTrue(
                run.lines("txn").get(3).startsWith("0 ok txn [[\"poll\",{\"in-0\":[[0,5]]}]"),
                run.lines("txn").get(3));
        assertEquals("[0,1]", run.event("txn", 3).get("consumed").get("in-0").toString());
    }

    @Test
    void consumedRangesOfCommittedTransactionsFollowOneAnotherThoughOffsetsAreMissing() {
        assertTrue(session.transact(COMMIT, () -> true));
        consumer.addRecord(new ConsumerRecord<>(
                "in", 0, 3, new byte[0], ScriptedConsumer.records(1).encode(6)));
        assertTrue(session.transact(COMMIT_NEXT, () -> true));
        assertEquals("[1,4]", run.event("txn", 3).get("consumed").get("in-0").toString());
    }

    @Test
    void aTransactionThatPolledNothingConsumesNothing() {
        assertTrue(session.transact(COMMIT, () -> true));
        assertTrue(session.transact(COMMIT_NEXT, () -> true));
        assertFalse(run.event("txn", 3).has("consumed"));
    }

    @Test
    void recordsTheStartOffsetsOfAnAssignment() {
        assertEquals(
                List.of("0 info rebalance {\"group\":\"" + GROUP
                        + "\",\"assigned\":{\"in-0\":0},\"revoked\":[],\"lost\":[]}"),
                run.lines("rebalance"));
    }

    @Test
    void aTransactorThatSkipsProcessingDoesNotRewindAfterAnAbort() {
        reopen(Mistake.SKIP_PROCESSING);
        assertTrue(session.transact(new TransactionSession.Plan(List.of(1), 7, Ending.ABORT, 0), () -> true));
        consumer.addRecord(new ConsumerRecord<>(
                "in", 0, 1, new byte[0], ScriptedConsumer.records(1).encode(6)));
        assertTrue(session.transact(COMMIT_NEXT, () -> true));
        assertEquals("[1,2]", run.event("txn", -1).get("consumed").get("in-0").toString());
    }

    @Test
    void aTransactorThatProcessesTwiceConsumesACommittedRangeAgain() {
        reopen(Mistake.PROCESS_TWICE);
        List<String> ranges = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            assertTrue(session.transact(new TransactionSession.Plan(List.of(1), 7 + i, Ending.COMMIT, 0), () -> true));
            ranges.add(run.event("txn", -1).get("consumed").get("in-0").toString());
            long next = Math.max(1, i);
            consumer.addRecord(new ConsumerRecord<>(
                    "in", 0, next, new byte[0], ScriptedConsumer.records(1).encode(20 + next)));
        }
        assertEquals(List.of("[0,1]", "[1,2]", "[1,2]", "[2,3]"), ranges);
    }

    @Test
    void recordKeysAreRecorded() {
        run.close();
        run = new RecordedRun(folder);
        open(4, Optional.empty());
        assertTrue(session.transact(COMMIT, () -> true));
        assertEquals(
                "[null,\"user-1\",\"user-2\"]",
                run.event("txn", 0).get("record-keys").toString());
        assertFalse(run.event("txn", 1).has("record-keys"));
        assertEquals("user-1", new String(producer.history().get(0).key(), StandardCharsets.UTF_8));
    }

    @Test
    void aFailureBeforeCommitIsDefinite() {
        producer.sendOffsetsToTransactionException = new KafkaException("the group moved on");
        assertTrue(session.transact(COMMIT, () -> true));
        assertTrue(producer.transactionAborted());
        assertEquals(
                DONE.replace("ok", "fail") + " KafkaException", run.lines("txn").get(1));
        assertFalse(run.event("txn", 1).has("consumed"), "its progress was refused");
    }

    @Test
    void aFencedProducerIsReplacedWithoutAnAbort() {
        producer.sendException = new ProducerFencedException("another one has the id");
        assertFalse(session.transact(COMMIT, () -> true));
        assertFalse(producer.transactionAborted());
        assertTrue(run.lines("txn").get(1).startsWith("0 fail txn"));
    }

    @Test
    void aTimedOutAbortIsLeftToTheNextSession() {
        producer.abortTransactionException = new TimeoutException("no coordinator");
        assertFalse(session.transact(new TransactionSession.Plan(List.of(1), 7, Ending.ABORT, 0), () -> true));
        assertTrue(run.lines("txn").get(1).startsWith("0 fail txn"));
    }

    @Test
    void aTimedOutCommitIsRetriedAndThenUnknown() {
        producer.commitTransactionException = new TimeoutException("no coordinator");
        int[] tries = {3};
        assertFalse(session.transact(COMMIT, () -> --tries[0] > 0));
        assertEquals(0, tries[0]);
        String line = run.lines("txn").get(1);
        assertTrue(line.startsWith("0 info txn") && line.contains("[\"send\",\"out-0\",[0,7]]"), line);
        assertTrue(
                run.event("txn", 1).has("commit-invoked") && run.event("txn", 1).has("consumed"));
        session.close();
        assertEquals(1, run.lines("rebalance").size(), "an operation of unknown outcome ends its process");
    }

    @Test
    void aCommitThatTheCoordinatorRefusesIsUnknown() {
        producer.commitTransactionException = new ProducerFencedException("another one has the id");
        assertFalse(session.transact(COMMIT, () -> true));
        assertTrue(run.lines("txn").get(1).startsWith("0 info txn"));
    }
}
