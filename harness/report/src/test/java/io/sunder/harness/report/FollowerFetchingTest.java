package io.sunder.harness.report;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.report.FollowerStatistics.Totals;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerFetchingTest {
    private final TraceBuilder trace = new TraceBuilder();
    private UnaryOperator<TraceMessage> edit = UnaryOperator.identity();
    private String events = "";

    @TempDir
    Path directory;

    private FollowerStatistics follower(int broker) {
        String text = "controller: orders-0 1 epoch=0 isr=1,2,3\n" + events + "@10s\n1: send orders-0 1 @ 0";
        var fetching = new FollowerFetching(HistoryIndex.of(HistoryText.write(directory, text)), List.of("orders-0"));
        fetching.finish(trace.read(
                entry -> fetching.accept(entry instanceof TraceMessage message ? edit.apply(message) : entry)));
        return fetching.statistics("orders-0", broker);
    }

    @Test
    void theLagOfFollowersThatAreCutOffGrowsWithoutAnyMessage() {
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0);
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 0);
        events = "@1s\nobserver: orders-0 1 leo=2 hw=0 epoch=0\n";
        trace.fetched(trace.at(4000, 0).fetch(3, 1, 0, 0, -1), 0, batch(0, 1, 0));
        // The buckets last 200 ms.
        assertThat(follower(3).series().get("lagMs")[15]).isBetween(2190.0, 2200.0);
        assertThat(follower(3).series().get("lag")[15]).isEqualTo(2);
        assertThat(follower(3).series().get("lag")[22]).isZero();
        assertThat(follower(1).hasFollowed()).isFalse();
    }

    @Test
    void aLagThatNothingShowsIsNotDrawn() {
        events = "@1s\nobserver: orders-0 1 leo=2 hw=0 epoch=0\n";
        assertThat(follower(3).series().get("lag")).containsOnly(-1);
    }

    @Test
    void countsFetchesWithTheirSizesAndWaits() {
        TraceMessage held = trace.at(100, 0).next(Handling.HELD).fetch(2, 1, 0, 0, -1);
        trace.at(3000, 0).deliver(held, true);
        trace.at(3010, 0).fetched(held, 0, batch(0, 4, 0), batch(5, 5, 0), batch(6, 6, 0));
        trace.fetched(trace.fetch(2, 1, 7, 0, 0), 7, batch(7, 7, 0));
        TraceMessage idle = trace.at(4000, 0).fetch(2, 1, 8, 0, 0);
        trace.at(4500, 0).respond(idle, new FetchApi.Response(MessageBody.NO_ERROR, 30, List.of()));
        TraceMessage last = trace.at(9000, 0).fetch(2, 1, 8, 0, 0);
        trace.fetchFailed(last, "NOT_LEADER_OR_FOLLOWER");
        edit = message -> message.equals(last) ? message.with(message.body(), 9) : message;
        assertThat(follower(2).totals()).isEqualTo(new Totals(13, 10, 1, 0, 7, 0, 200, 300, 128, 500, 0, 30));
    }

    @Test
    void recordsThatTheLeaderWithholdsCountAsThrottledTime() {
        events = "controller: orders-0 1 epoch=0 isr=1,3\nobserver: orders-0 1 leo=50 hw=50 epoch=0\n";
        TraceMessage first = trace.at(1000, 0).fetch(2, 1, 5, 0, 0);
        trace.at(1500, 0).fetched(first, 50);
        TraceMessage afterFolded = trace.at(4000, 0).fetch(2, 1, 5, 0, 0);
        trace.fetched(afterFolded, 50, batch(5, 49, 0));
        assertThat(follower(2).totals().throttledMs()).isEqualTo(3000);
        assertThat(follower(2).series().get("throttled")).startsWith(0, 0, 0, 0, 0, 100, 100);
    }
}
