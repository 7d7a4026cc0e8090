package io.sunder.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.LeaderEpochs.EpochEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class LeaderEpochsTest {
    private static LeaderEpochs epochs(int... epochsAndOffsets) {
        LeaderEpochs epochs = new LeaderEpochs();
        for (int i = 0; i < epochsAndOffsets.length; i += 2) {
            epochs.assign(epochsAndOffsets[i], epochsAndOffsets[i + 1]);
        }
        return epochs;
    }

    @Test
    void anEpochEndsWhereTheNextOneBegins() {
        LeaderEpochs epochs = epochs(2, 10, 4, 20, 5, 30);
        assertEquals(new EpochEnd(1, 10), epochs.endOffsetFor(1, 40));
        assertEquals(new EpochEnd(2, 20), epochs.endOffsetFor(2, 40));
        assertEquals(
                new EpochEnd(2, 20), epochs.endOffsetFor(3, 40), "KIP-279: the largest epoch up to the requested one");
        assertEquals(new EpochEnd(4, 30), epochs.endOffsetFor(4, 40));
        assertEquals(new EpochEnd(5, 40), epochs.endOffsetFor(5, 40));
        assertEquals(EpochEnd.UNDEFINED, epochs.endOffsetFor(6, 40));
        assertEquals(EpochEnd.UNDEFINED, epochs.endOffsetFor(-1, 40));
        assertEquals(EpochEnd.UNDEFINED, epochs().endOffsetFor(0, 40));
    }

    @Test
    void conflictingEntriesAreRemoved() {
        LeaderEpochs epochs = epochs(2, 10, 4, 20, 5, 30);
        epochs.assign(5, 35);
        assertEquals(3, epochs.entries().size(), "an epoch does not begin twice");
        epochs.assign(3, 15);
        assertEquals(List.of(new EpochEntry(2, 10), new EpochEntry(3, 15)), epochs.entries());
        epochs.assign(6, 15);
        assertEquals(List.of(new EpochEntry(2, 10), new EpochEntry(6, 15)), epochs.entries());
    }

    @Test
    void truncationCutsBothEnds() {
        LeaderEpochs epochs = epochs(2, 10, 4, 20, 5, 30);
        epochs.truncateFromEnd(30);
        epochs.truncateFromStart(15);
        assertEquals(List.of(new EpochEntry(2, 15), new EpochEntry(4, 20)), epochs.entries());
        assertEquals(OptionalInt.of(2), epochs.epochForOffset(19));
        assertEquals(OptionalInt.empty(), epochs.epochForOffset(14));
        epochs.truncateFromStart(20);
        assertEquals(List.of(new EpochEntry(4, 20)), epochs.entries());
    }

    @Test
    void theCheckpointIsWrittenOnlyOnChanges() {
        List<List<EpochEntry>> kept = new ArrayList<>();
        LeaderEpochs epochs = new LeaderEpochs(List.of(new EpochEntry(1, 5)), kept::add);
        epochs.assign(1, 7);
        epochs.truncateFromEnd(9);
        epochs.truncateFromStart(5);
        assertEquals(List.of(), kept);
        epochs.assign(2, 9);
        assertEquals(List.of(List.of(new EpochEntry(1, 5), new EpochEntry(2, 9))), kept);
    }
}
