package io.sunder.broker.server;

import static io.sunder.broker.server.Clients.send;
import static io.sunder.broker.server.Clients.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a follower copies a log whose records were deleted or compacted while it was stopped. */
@Timeout(120)
@Tag("integration")
class CleanedLogsIT {
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    @TempDir
    Path directory;

    private TestCluster cluster;
    private Clients clients;
    private Admin admin;

    private void start(Map<String, String> topicSettings) throws Exception {
        cluster = new TestCluster(directory, 3, Map.of("log.cleaner.backoff.ms", "100"));
        clients = new Clients(cluster.bootstrap());
        admin = clients.admin();
        admin.createTopics(List.of(
                        new NewTopic("out", Map.of(0, List.of(2, 1, 3), 1, List.of(1, 2, 3))).configs(topicSettings)))
                .all()
                .get();
        TestCluster.awaitTopics(admin, Set.of(1, 2, 3), Set.of("out"));
    }

    @AfterEach
    void end() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void aFollowerCopiesALogThatBeginsWithinABatch() throws Exception {
        start(Map.of());
        cluster.stop(3);
        try (var producer = clients.producer(Map.of("linger.ms", 300))) {
            send(producer, "out", "a=1");
            send(producer, "out", "b=1", "c=1", "d=1");
        }
        assertInstanceOf(
                OffsetOutOfRangeException.class,
                assertThrows(
                                ExecutionException.class,
                                () -> admin.deleteRecords(Map.of(OUT, RecordsToDelete.beforeOffset(5)))
                                        .all()
                                        .get())
                        .getCause());
        assertEquals(
                2,
                admin.deleteRecords(Map.of(OUT, RecordsToDelete.beforeOffset(2)))
                        .lowWatermarks()
                        .get(OUT)
                        .get()
                        .lowWatermark());
        assertEquals(List.of("c=1", "d=1"), clients.read("out"));
        leaveItToTheThird();
        assertEquals(List.of("c=1", "d=1"), clients.read("out"));
    }

    @Test
    void aFollowerCopiesALogThatWasCompactedWhileItWasAway() throws Exception {
        start(Map.of("cleanup.policy", "compact", "segment.bytes", "100", "min.cleanable.dirty.ratio", "0"));
        cluster.stop(3);
        try (var producer = clients.producer(Map.of())) {
            for (String record : List.of("a=1", "b=1", "a=2", "a=3", "c=1")) {
                send(producer, "out", record);
            }
        }
        soon().untilAsserted(() -> assertEquals(List.of("b=1", "a=3", "c=1"), clients.read("out")));
        leaveItToTheThird();
        assertEquals(List.of("b=1", "a=3", "c=1"), clients.read("out"));
    }

    private void leaveItToTheThird() throws Exception {
        cluster.start(3);
        soon().until(() -> admin.describeTopics(List.of("out"))
                        .allTopicNames()
                        .get()
                        .get("out")
                        .partitions()
                        .get(0)
                        .isr()
                        .size()
                == 3);
        cluster.stop(1);
        cluster.stop(2);
    }
}
