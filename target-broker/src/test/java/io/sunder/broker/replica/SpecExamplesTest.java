package io.sunder.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.LeaderEpochs.EpochEntry;
import io.sunder.broker.replica.LeaderEpochs.Truncation;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The examples of sections 4 and 5 of the specification, with its offsets 1000-1010. Where the specification
 * simplifies, these tests follow Kafka, KIP-101 and KIP-279: a leader responds with the largest epoch up to the
 * requested one and that epoch's END offset, and the follower truncates to the end of the largest common epoch. The
 * specification's own example ("the leader says: epoch 1 doesn't exist; the follower truncates everything from offset
 * 1000 on") would also remove the committed offsets 1000-1008.
 */
class SpecExamplesTest {
    /** Returns a cache with epoch 0 up to offset 999 and epoch 1 after that. */
    private static LeaderEpochs epochsTo(long end) {
        LeaderEpochs epochs = new LeaderEpochs();
        epochs.assign(0, 0);
        epochs.assign(1, 1000);
        epochs.truncateFromEnd(end);
        return epochs;
    }

    @Test
    void aCheckpointDeterminesEpochEndOffsets() {
        LeaderEpochs epochs = epochsTo(1011);
        epochs.assign(2, 1011);
        assertEquals(new EpochEnd(0, 1000), epochs.endOffsetFor(0, 1020));
        assertEquals(new EpochEnd(1, 1011), epochs.endOffsetFor(1, 1020));
        assertEquals(new EpochEnd(2, 1020), epochs.endOffsetFor(2, 1020));
        assertFalse(epochs.endOffsetFor(3, 1020).defined());
    }

    @Test
    void anUnknownEpochResolvesToThePreviousOne() {
        LeaderEpochs leader = epochsTo(1000);
        leader.assign(2, 1000);
        assertEquals(new EpochEnd(0, 1000), leader.endOffsetFor(1, 1005));
    }

    @Test
    void theOldLeaderTruncatesTo1009AndKeepsTheCommonPart() {
        LeaderEpochs newLeader = epochsTo(1009);
        newLeader.assign(2, 1009);
        LeaderEpochs oldLeader = epochsTo(1011);
        assertEquals(new Truncation(1009, true), oldLeader.truncation(newLeader.endOffsetFor(1, 1015), 1011, 1000));
    }

    @Test
    void followerBTruncatesTo1009() {
        LeaderEpochs newLeader = epochsTo(1009);
        newLeader.assign(2, 1009);
        LeaderEpochs followerB = epochsTo(1010);
        assertEquals(new Truncation(1009, true), followerB.truncation(newLeader.endOffsetFor(1, 1009), 1010, 1000));
    }

    @Test
    void aReplicaThatHasLessTruncatesNothing() {
        LeaderEpochs newLeader = epochsTo(1009);
        newLeader.assign(2, 1009);
        LeaderEpochs behind = epochsTo(1005);
        assertEquals(new Truncation(1005, true), behind.truncation(newLeader.endOffsetFor(1, 1009), 1005, 1000));
    }

    @Test
    void aFollowerWithAnEpochThatTheLeaderLacksNeedsAnotherRequest() {
        // Follower: epoch 0 to offset 1000, epoch 1 to 1005, then epoch 3. Leader: epoch 0 to 1000, then epoch 2. The
        // leader responds to a request for epoch 3 with epoch 2.
        LeaderEpochs ours = epochsTo(1010);
        ours.assign(3, 1005);
        LeaderEpochs leader = new LeaderEpochs();
        leader.assign(0, 0);
        leader.assign(2, 1000);
        leader.assign(4, 1020);
        Truncation first = ours.truncation(leader.endOffsetFor(3, 1030), 1010, 900);
        assertEquals(new Truncation(1005, false), first);
        ours.truncateFromEnd(first.offset());
        Truncation second = ours.truncation(leader.endOffsetFor(1, 1030), first.offset(), 900);
        assertEquals(new Truncation(1000, true), second);
        ours.truncateFromEnd(second.offset());
        assertEquals(List.of(new EpochEntry(0, 0)), ours.entries());
    }

    @Test
    void withoutAnyEpochOnlyTheHighWatermarkIsSafe() {
        LeaderEpochs log = epochsTo(1011);
        assertEquals(new Truncation(1004, true), log.truncation(EpochEnd.UNDEFINED, 1011, 1004));
    }

    @Test
    void aTruncatedStartMovesTheEpochThatCoversIt() {
        LeaderEpochs epochs = epochsTo(1011);
        epochs.truncateFromStart(1003);
        assertEquals(List.of(new EpochEntry(1, 1003)), epochs.entries());
        assertTrue(epochs.endOffsetFor(1, 1011).defined());
    }
}
