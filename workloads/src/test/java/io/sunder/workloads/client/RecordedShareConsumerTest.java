package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedShareConsumerTest {

    private static final Duration POLL = Duration.ofMillis(10);

    @TempDir
    private Path folder;

    private final WorkloadRecords records = ScriptedConsumer.records(2);
    private final Member member = new Member();
    private RecordedRun run;
    private RecordedShareConsumer consumer;

    /** A share consumer whose acknowledgement results the test sets. */
    private static final class Member extends MockShareConsumer<byte[], byte[]> {
        private final Map<Long, AcknowledgeType> acknowledged = new HashMap<>();
        private final Map<TopicIdPartition, Optional<KafkaException>> answers = new HashMap<>();
        private Optional<KafkaException> error = Optional.empty();

        @Override
        public synchronized void acknowledge(ConsumerRecord<byte[], byte[]> message, AcknowledgeType type) {
            acknowledged.put(message.offset(), type);
        }

        @Override
        public synchronized Map<TopicIdPartition, Optional<KafkaException>> commitSync(Duration timeout) {
            error.ifPresent(e -> {
                throw e;
            });
            return answers;
        }

        private void answers(int partition, Optional<KafkaException> answer) {
            answers.put(new TopicIdPartition(Uuid.ONE_UUID, partition, "orders"), answer);
        }
    }

    @BeforeEach
    void open() {
        run = new RecordedRun(folder);
        consumer = new RecordedShareConsumer(member, "sunder", new Recording(run.recorder(), records));
        consumer.subscribe();
        for (int offset = 0; offset < 3; offset++) {
            member.addRecord(
                    new ConsumerRecord<>("orders", offset % 2, offset, new byte[0], records.encode(10 + offset)));
        }
        assertEquals(3, consumer.poll(POLL));
    }

    @AfterEach
    void close() {
        consumer.close();
        run.close();
    }

    @Test
    void recordsAcquiredAndAcceptedRecords() {
        member.answers(0, Optional.empty());
        consumer.acknowledge(offset -> offset != 1);
        assertEquals(
                List.of("0 invoke acknowledge {\"orders-0\":[0,2]}", "0 ok acknowledge {\"orders-0\":[0,2]}"),
                run.lines("acknowledge"));
        assertTrue(
                run.lines("poll").get(1).contains("\"orders-0\":[[0,10],[2,12]]"),
                run.lines("poll").get(1));
        assertEquals(AcknowledgeType.RELEASE, member.acknowledged.get(1L));
        assertEquals("sunder", run.event("subscribe", 0).get("group").asString());
    }

    @Test
    void omitsUnconfirmedAcknowledgementsFromTheCompletion() {
        member.answers(0, Optional.empty());
        member.answers(1, Optional.of(new InvalidRecordStateException("the lock lapsed")));
        consumer.acknowledge(offset -> true);
        assertEquals(
                "0 ok acknowledge {\"orders-0\":[0,2]} InvalidRecordStateException",
                run.lines("acknowledge").get(1));
    }

    @Test
    void anUnknownOutcomeEndsTheProcess() {
        member.error = Optional.of(new TimeoutException("no leader"));
        TimeoutException thrown = assertThrows(TimeoutException.class, () -> consumer.acknowledge(offset -> true));
        consumer.crashed(thrown);
        assertEquals(
                "0 info acknowledge {\"orders-0\":[0,2],\"orders-1\":[1]} TimeoutException",
                run.lines("acknowledge").get(1));
        assertEquals(List.of(), run.lines("crash"));
    }
}
