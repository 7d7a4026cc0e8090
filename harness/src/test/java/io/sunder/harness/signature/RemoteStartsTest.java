package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.timeline.ReplicaTimeline;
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

    @ParameterizedTest
    @CsvSource({
        "leader start moved,          6, true",
        "leader start moved follower, 8, true",
        "follower start moved leader, 6, true",
        "leader start moved,          5, false",
        "leader start moved,          9, false",
        "leader moved start,          6, false",
        "leader start begun moved,    6, false",
        "leader start follower moved, 6, false"
    })
    void aFutureLogCountsOnlyIfItsBrokerHasLedWithIt(String steps, long offset, boolean separated, @TempDir Path run) {
        StringBuilder history = new StringBuilder(SyntheticRun.header("4.4.0"));
        int index = 0;
        for (String step : steps.split(" ", -1)) {
            String fields = switch (step) {
                case "start" -> "'future-start':" + offset;
                case "begun" -> "'move-begun':true";
                case "moved" -> "'moved':true,'leo':10";
                default -> "'role':'" + step + "','epoch':" + index + ",'leo':10,'hw':10";
            };
            history.append(("{'index':%d,'time':%d,'process':'observer','type':'info','f':'replica',"
                            + "'value':{'orders-0':{'replica':2,%s}}}\n")
                    .formatted(index, index + 1, fields));
            index++;
        }
        ReplicaTimeline replicas = SyntheticRun.write(run, history.toString().replace('\'', '"'), List.of())
                .history()
                .cluster()
                .replicas();

        assertThat(RemoteStarts.separateAfterMove(replicas, "orders-0", 5, 8)).isEqualTo(separated);
    }
}
