package io.sunder.harness.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.metadata.MetadataLogFollower.Update;
import io.sunder.harness.broker.metadata.PartitionImage.Change;
import io.sunder.harness.proxy.frame.NewerVersions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetadataLogFollowerTest {
    private static final Uuid ORDERS = new Uuid(7, 7);

    private final FakeController first = new FakeController(101);
    private final FakeController second = new FakeController(102);
    private final FakeController third = new FakeController(103);
    private final MetadataLogFollower follower =
            new MetadataLogFollower(List.of(first, second, third), new KafkaMetadataDecoder(NewerVersions.NONE));

    @BeforeEach
    void createTopic() {
        first.commit(
                new TopicRecord().setName("orders").setTopicId(ORDERS),
                new PartitionRecord()
                        .setTopicId(ORDERS)
                        .setPartitionId(0)
                        .setLeader(1)
                        .setLeaderEpoch(0)
                        .setIsr(List.of(2, 1)));
        assertTrue(poll().afterGap());
    }

    @Test
    void reportsEveryChangeInOrder() {
        first.commit(
                change().setIsr(List.of(1)).setEligibleLeaderReplicas(List.of(2)),
                new NoOpRecord(),
                change().setLeader(1),
                new ClearElrRecord().setTopicName("other"),
                change().setLeader(-1),
                new ClearElrRecord());

        Update update = poll();
        assertEquals(
                List.of(
                        new PartitionState(1, 0, List.of(1), List.of(2), ORDERS),
                        new PartitionState(1, 1, List.of(1), List.of(2), ORDERS),
                        new PartitionState(-1, 2, List.of(1), List.of(2), ORDERS),
                        new PartitionState(-1, 2, List.of(1), List.of(), ORDERS)),
                changes(update));
        assertTrue(update.upToDate());
        assertFalse(update.afterGap());
    }

    @Test
    void anUncommittedChangeThatAnElectionReplacesIsNeverReported() {
        second.log.addAll(first.log);
        first.append(change().setIsr(List.of(1)));
        assertEquals(List.of(), changes(poll()));

        first.down = true;
        electSecond();
        second.commit(change().setLeader(2));
        assertEquals(List.of(new PartitionState(2, 1, List.of(1, 2), List.of(), ORDERS)), changes(poll()));
    }

    @Test
    void aDeposedLeaderDoesNotProveThatAStateIsTheLatest() {
        electSecond();
        second.down = true;
        assertFalse(poll().upToDate());
    }

    @Test
    void onlyVotersConfirmALeader() {
        first.commitVoters(101, 103);
        third.down = true;
        assertFalse(poll().upToDate());
        assertEquals(new QuorumView(OptionalInt.of(101), List.of(101, 103), false), follower.quorum());

        first.commitVoters(101);
        second.down = true;
        assertTrue(poll().upToDate());
    }

    @Test
    void aNewLeaderWithoutAHighWatermarkDoesNotProveThatAStateIsTheLatest() {
        first.highWatermark = -1;
        assertFalse(poll().upToDate());
    }

    @Test
    void aSnapshotInPlaceOfUnreadRecordsIsAGap() {
        first.commit(change().setLeader(2), change().setLeader(1));
        first.logStart = 4;

        Update update = poll();
        assertTrue(update.afterGap());
        assertEquals(List.of(), changes(update));
        assertEquals(
                List.of(new PartitionState(1, 2, List.of(1, 2), List.of(), ORDERS)),
                List.copyOf(update.states().values()));
        assertFalse(poll().afterGap());
    }

    @Test
    void aQuorumThatLostItsLogIsReadAgainAfterAGap() {
        first.log.clear();
        first.commit(new NoOpRecord());

        Update update = poll();
        assertTrue(update.afterGap());
        assertTrue(update.states().isEmpty());
    }

    @Test
    void aDeletedTopicHasNoStates() {
        first.commit(new RemoveTopicRecord().setTopicId(ORDERS));
        assertTrue(poll().states().isEmpty());
    }

    @Test
    void nothingIsReportedAfterARecordThatCannotBeApplied() {
        first.commit(change().setPartitionId(9), change().setLeader(2));
        assertEquals(Optional.empty(), follower.poll());
        assertEquals(Optional.empty(), follower.poll());
    }

    private void electSecond() {
        for (FakeController voter : List.of(second, third)) {
            voter.epoch = 2;
            voter.leader = 102;
        }
    }

    private Update poll() {
        return follower.poll().orElseThrow();
    }

    private static PartitionChangeRecord change() {
        return new PartitionChangeRecord().setTopicId(ORDERS).setPartitionId(0);
    }

    private static List<PartitionState> changes(Update update) {
        return update.changes().stream().map(Change::state).toList();
    }
}
