package io.sunder.harness.report;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.report.FollowerStatistics.Totals;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.util.List;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowerFetchingTest {
    private final TraceBuilder trace = new TraceBuilder();
    private UnaryOperator<TraceMessage> edit = UnaryOperator.identity();

    @BeforeEach
    void electBroker1() {
        trace.state(1, 0, 1, 2, 3);
    }

    private SortedMap<Integer, FollowerStatistics> followers() {
        List<String> partitions = List.of("orders-0");
        FollowerFetching fetching = new FollowerFetching(partitions, 10_000_000_000L);
        var reader = new ReportTrace(new SequenceDiagram(List.of(), List.of(), partitions, 0), fetching);
        trace.read(entry -> reader.accept(entry instanceof TraceMessage message ? edit.apply(message) : entry));
        return fetching.followers("orders-0");
    }

    private Totals totals(int broker) {
        return followers().get(broker).totals();
    }

    @Test
    void theLagOfAStoppedFollowerGrowsFromTheFirstRecordThatItLacks() {
        trace.fetch(3, 1, 0, 0, -1);
        TraceMessage first = trace.fetch(2, 1, 0, 0, -1);
        trace.at(1000, 0).fetched(first, 0, batch(0, 4, 0));
        TraceMessage second = trace.fetch(2, 1, 5, 0, 0);
        trace.at(2000, 0).fetched(second, 0, batch(5, 6, 0));
        trace.fetch(2, 1, 7, 0, 0);
        trace.at(4000, 0).fetch(3, 1, 7, 0, 0);
        trace.at(5000, 0).fetch(2, 1, 7, 0, 0);
        assertThat(totals(3)).returns(7L, Totals::maxLag).returns(3000.0, Totals::maxLagMs);
        assertThat(totals(2)).returns(5L, Totals::maxLag).returns(1.0, Totals::maxLagMs);
        // No message falls into the bucket from 3.0 s to 3.2 s.
        assertThat(followers().get(3).series().get("lagMs")[15]).isEqualTo(2200);
        assertThat(followers().get(3).series().get("lag")[22]).isZero();
    }

    @Test
    void aStoppedFollowerOfAnIdlePartitionDoesNotLag() {
        trace.fetched(trace.fetch(3, 1, 5, 0, 0), 5);
        trace.fetched(trace.at(9000, 0).fetch(2, 1, 5, 0, 0), 5);
        assertThat(totals(3)).returns(0L, Totals::maxLag).returns(0.0, Totals::maxLagMs);
    }

    @Test
    void anAcknowledgementShowsTheLeadersLogEndButAConsumerIsNoFollower() {
        trace.fetch(2, 1, 10, 0, 0);
        trace.produced(trace.produce(1, 1, 4), 10);
        trace.fetched(trace.fetch(CLIENT, 1, 0, 0, -1), 10, batch(0, 9, 0));
        assertThat(followers()).containsOnlyKeys(2);
        assertThat(totals(2).maxLag()).isEqualTo(4);
    }

    @Test
    void afterAnElectionLagIsMeasuredFromTheNewLeader() {
        trace.fetch(2, 1, 10, 0, 0);
        trace.fetch(3, 1, 10, 0, 0);
        trace.produced(trace.produce(1, 1, 5), 10);
        trace.state(2, 1, 2, 3);
        trace.at(1000, 0).produced(trace.produce(1, 1, 100), 15);
        trace.diverged(trace.fetch(1, 2, 115, 1, 0), 10, 0, 10);
        trace.at(2000, 0).produced(trace.produce(2, 1, 2), 10);
        trace.at(3000, 0).fetch(3, 2, 10, 1, 0);
        assertThat(followers().get(3).series().get("lag")[7]).isZero();
        assertThat(followers().get(3).series().get("lag")[12]).isEqualTo(2);
        assertThat(followers().get(2).series().get("lag")[12]).isEqualTo(-1);
        assertThat(totals(1)).returns(2L, Totals::maxLag).returns(1L, Totals::truncations);
    }

    @Test
    void aRecreatedTopicStartsAgain() {
        trace.state(1, 5, 1, 2, 3);
        trace.fetched(trace.fetch(2, 1, 900, 5, 5), 900);
        trace.metadata(new MetadataChange.DeletedTopic("orders"));
        trace.state(3, 0, 1, 2, 3);
        trace.fetched(trace.fetch(2, 3, 0, 0, -1), 0, batch(0, 2, 0));
        assertThat(totals(2).maxLag()).isEqualTo(3);
    }

    @Test
    void countsFetchesWithTheirSizesAndWaits() {
        TraceMessage held = trace.at(100, 0).next(Handling.HELD).fetch(2, 1, 0, 0, -1);
        trace.at(3000, 0).deliver(held, true);
        trace.at(3010, 0).fetched(held, 0, batch(0, 4, 0), batch(5, 5, 0), batch(6, 6, 0));
        trace.fetched(trace.fetch(2, 1, 7, 0, 0), 7, batch(7, 7, 0));
        TraceMessage idle = trace.at(4000, 0).fetch(2, 1, 8, 0, 0);
        trace.at(4500, 0).fetched(idle, 8);
        TraceMessage last = trace.at(9000, 0).fetch(2, 1, 8, 0, 0);
        trace.fetchFailed(last, "NOT_LEADER_OR_FOLLOWER");
        edit = message -> message.equals(last) ? message.with(message.body(), 9) : message;
        assertThat(totals(2)).isEqualTo(new Totals(13, 10, 1, 0, 7, 988, 200, 300, 128, 500, 0, 0, 0));
    }

    @Test
    void anEmptyResponseBelowTheHighWatermarkIsWithheld() {
        TraceMessage first = trace.at(1000, 0).fetch(2, 1, 5, 0, 0);
        trace.at(1500, 0).fetched(first, 50);
        TraceMessage second = trace.fetch(2, 1, 5, 0, 0);
        trace.at(2001, 0).respond(second, new FetchApi.Response(MessageBody.NO_ERROR, 0, List.of()));
        TraceMessage caughtUp = trace.fetch(3, 1, 50, 0, 0);
        trace.at(2600, 0).fetched(caughtUp, 50);
        TraceMessage afterFolded = trace.at(4001, 0).fetch(2, 1, 5, 0, 0);
        edit = message -> message.equals(afterFolded) ? message.with(message.body(), 4) : message;
        assertThat(totals(2)).returns(3000.0, Totals::withheldMs).returns(0.0, Totals::pausedMs);
        assertThat(followers().get(2).series().get("throttled")).startsWith(0, 0, 0, 0, 0, 100, 100);
        assertThat(totals(3).withheldMs()).isZero();
    }

    @Test
    void aFollowerPausesOnlyIfItKnowsThatItIsBehind() {
        trace.at(999, 0).fetched(trace.fetch(2, 1, 0, 0, -1), 50, batch(0, 9, 0));
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 50, batch(0, 49, 0));
        TraceMessage next = trace.at(2000, 0).fetch(2, 1, 10, 0, 0);
        TraceMessage delayed = trace.next(Handling.HELD).fetched(next, 50, batch(10, 19, 0));
        trace.at(5000, 0).deliver(delayed, true);
        trace.fetch(2, 1, 20, 0, 0);
        trace.fetch(3, 1, 50, 0, 0);
        assertThat(totals(2).pausedMs()).isEqualTo(1000);
        assertThat(totals(3).pausedMs()).isZero();
    }

    @Test
    void addsUpTheThrottleTimesOfResponses() {
        for (int throttleMs : List.of(30, 70)) {
            trace.respond(
                    trace.fetch(2, 1, 0, 0, -1), new FetchApi.Response(MessageBody.NO_ERROR, throttleMs, List.of()));
        }
        assertThat(totals(2).reportedMs()).isEqualTo(100);
    }

    @Test
    void theLagInTimeStaysExactBehindManyRecords() {
        LeaderLog log = new LeaderLog();
        for (int offset = 1; offset <= 100_000; offset++) {
            log.reach(offset, offset);
        }
        assertThat(log.lagNanos(0, 100_000)).isEqualTo(99_999);
        assertThat(log.lagNanos(99_000, 100_000)).isBetween(990L, 999L);
    }
}
