package io.sunder.extension.application.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.workloads.application.TopicLogs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final TopicPartition REPARTITION = new TopicPartition("repartition", 0);

    private final ApplicationSpec application = Applications.reading(Input.of("in", Input.Template.DEFAULT));
    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final Set<String> open = new HashSet<>();

    /** Each topic has one partition, whose last committed record is at offset 9. */
    private final TopicLogs logs = new TopicLogs() {
        @Override
        public List<TopicPartition> partitions(String topic) {
            return List.of(new TopicPartition(topic, 0));
        }

        @Override
        public Map<TopicPartition, Long> stableOffsets(String group) {
            return committed;
        }

        @Override
        public boolean hasOpenTransaction(TopicPartition partition) {
            return open.contains(partition.topic());
        }

        @Override
        public boolean hasRecordFrom(TopicPartition partition, long offset) {
            return offset <= 9;
        }
    };

    private Backlog ofGroup(String... topics) {
        return Backlog.of(application, logs, Map.of("g", Set.of(topics)), Map.of("in-0", 10L));
    }

    @Test
    void aGroupMustCommitWhatItHasFetched() {
        committed.put(IN, 9L);
        assertEquals(
                List.of("group g has committed in-0 only up to offset 9"),
                ofGroup("in").remaining());

        committed.put(IN, 10L);
        assertEquals(
                new Backlog(List.of(), Backlog.State.FINISHED, Map.of("in-0", 10L), true, List.of(), 10),
                ofGroup("in"));
    }

    @Test
    void anIntermediateTopicCountsEvenWithoutACommit() {
        committed.put(IN, 10L);
        assertFalse(ofGroup("in", "repartition").remaining().isEmpty());

        committed.put(REPARTITION, 10L);
        assertTrue(ofGroup("in", "repartition").remaining().isEmpty());
    }

    @Test
    void anOpenTransactionMayStillAddResults() {
        committed.put(IN, 10L);
        open.add("out");

        assertEquals(List.of("out-0 has an open transaction"), ofGroup("in").remaining());
    }

    @Test
    void withoutAGroupTheFetchOffsetsCount() {
        assertFalse(Backlog.of(application, logs, Map.of(), Map.of("in-0", 9L))
                .remaining()
                .isEmpty());
        assertEquals(
                new Backlog(List.of(), Backlog.State.FINISHED, Map.of("in-0", 10L), false, List.of(), 10),
                Backlog.of(application, logs, Map.of(), Map.of("in-0", 10L)));
    }

    @Test
    void uncommittedRecordsCountAsFetchedOnlyIfAllAre() {
        committed.put(IN, 9L);
        assertEquals(Backlog.State.ONE_BEHIND, ofGroup("in").state());
        assertEquals(
                Backlog.State.UNFETCHED,
                Backlog.of(application, logs, Map.of("g", Set.of("in")), Map.of())
                        .state());
        committed.put(IN, 8L);
        assertEquals(Backlog.State.UNCOMMITTED, ofGroup("in").state());
        open.add("out");
        assertEquals(Backlog.State.BLOCKED, ofGroup("in").state());
    }
}
