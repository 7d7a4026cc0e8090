package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteStartsTest {
    @ParameterizedTest
    @CsvSource({
        "OFFSET_MOVED_TO_TIERED_STORAGE, 6, 9, 3, true",
        "OFFSET_MOVED_TO_TIERED_STORAGE, 8, 9, 3, true",
        "OFFSET_OUT_OF_RANGE,            6, 9, 3, true",
        "OFFSET_MOVED_TO_TIERED_STORAGE, 5, 6, 3, false",
        "OFFSET_MOVED_TO_TIERED_STORAGE, 9, 9, 3, false",
        "OFFSET_MOVED_TO_TIERED_STORAGE, 0, 6, 3, false",
        "OFFSET_MOVED_TO_TIERED_STORAGE, 6, 0, 3, false",
        "OFFSET_MOVED_TO_TIERED_STORAGE, 6, 9, 2, false",
        "NOT_LEADER_OR_FOLLOWER,         6, 9, 3, false"
    })
    void aLeaderLacksATransactionOnlyIfItsLogStartedBetweenTheBatchAndTheMarker(
            String error, long nextOffset, long lastOffset, int leader, boolean separated, @TempDir Path run) {
        TraceBuilder trace = new TraceBuilder().partition("orders-0");
        trace.fetchFailed(trace.fetch(3, 1, 0, 0, -1), error);
        trace.fetch(3, 1, nextOffset, 0, 0);
        trace.fetch(3, 1, lastOffset, 0, 0);
        List<Integer> replicas = List.of(1, 2, 3);
        trace.metadata(new MetadataChange.Partition(
                "orders-0", leader, 1, 1, replicas, replicas, List.of(), List.of(), false));

        RemoteStarts starts = RemoteStarts.in(trace.write(run.resolve(TraceFile.NAME)));

        assertThat(starts.separate("orders-0", 5, 8)).isEqualTo(separated);
        assertThat(starts.separate("orders-1", 5, 8)).isFalse();
    }
}
