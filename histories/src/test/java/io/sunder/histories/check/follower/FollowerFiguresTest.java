package io.sunder.histories.check.follower;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.Bottleneck;
import io.sunder.histories.verdict.Bottleneck.Kind;
import io.sunder.histories.verdict.Bottleneck.Trend;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.FollowerText;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.TimeBounds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerFiguresTest {
    private static final String OUTSIDE = "@0.5s\ncontroller: orders-0 1 epoch=0 isr=1,2\n";

    private FollowedRun run;
    private TraceBuilder trace;

    @BeforeEach
    void start(@TempDir Path directory) {
        run = new FollowedRun(directory);
        trace = run.trace;
    }

    private static void assertAbout(TimeBounds time, long millis) {
        assertThat(time.atLeastMs()).isBetween(millis - 20, millis + 20);
        assertThat(time.atMostMs().orElseThrow()).isBetween(millis - 20, millis + 20);
    }

    private Bottleneck onlyBottleneck() {
        List<Bottleneck> all = run.follower(3).bottlenecks();
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    @Test
    void aFollowerThatDoesNotFetchFallsBehindFromTheFirstRecordThatItLacks() {
        IntStream.rangeClosed(1, 4).forEach(second -> run.write(1000L * second, 2));
        trace.at(6000, 0);
        run.copy(3, 0, 4);
        FollowerResult cut = run.follower(3);
        assertAbout(cut.lag(), 5000);
        assertThat(cut.lagRecords()).isEqualTo(4);
        assertThat(cut.lagBytes()).hasValue(100);
        assertThat(onlyBottleneck()).returns(Kind.NO_FETCH, Bottleneck::kind).returns(Trend.GREW, Bottleneck::trend);
        assertAbout(run.follower(2).lag(), 0);
        assertThat(run.verdict().followers().disturbed()).containsExactly(cut);
    }

    @Test
    void aShortPauseWhileItCatchesUpDoesNotHideTheGapOfALongOne() {
        IntStream.rangeClosed(1, 4).forEach(second -> run.write(1000L * second, 2));
        trace.at(6000, 0).fetched(trace.fetch(3, 1, 0, 0, -1), 0, batch(0, 2, 0));
        trace.at(6200, 0);
        run.copy(3, 3, 4);
        assertThat(onlyBottleneck()).returns(4L, Bottleneck::gap).returns(Trend.GREW, Bottleneck::trend);
    }

    @Test
    void aLostResponseIsNotAveragedWithTheSlowOnesBeforeIt() {
        run.write(1000, 2);
        run.write(1010, 2);
        TraceMessage slow = trace.fetch(3, 1, 0, 0, -1);
        TraceMessage response = trace.next(Handling.HELD).fetched(slow, 0, batch(0, 0, 0));
        trace.at(1300, 0).deliver(response, true);
        TraceMessage lost = trace.fetch(3, 1, 1, 0, 0);
        trace.next(Handling.DROPPED).fetched(lost, 0, batch(1, 1, 0));
        trace.at(6000, 0);
        run.copy(3, 1, 2);
        assertThat(onlyBottleneck()).returns(Kind.LINK, Bottleneck::kind).returns(0L, Bottleneck::bytesPerFetch);
    }

    @Test
    void followersThatGetNoRecordsShareARowAndNeedNoSentence() {
        run.write(1000);
        TraceMessage request = trace.fetch(2, 1, 0, 0, -1);
        trace.next(Handling.DROPPED).fetched(request, 0, batch(0, 0, 0));
        trace.at(6000, 0);
        run.copy(2, 0, 1);
        run.copy(3, 0, 1);
        assertThat(run.follower(2).bottlenecks()).map(Bottleneck::kind).containsExactly(Kind.LINK);
        assertThat(onlyBottleneck().kind()).isEqualTo(Kind.NO_FETCH);
        assertThat(FollowerText.brief(run.verdict().followers()))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("2,3");
    }

    @Test
    void aFollowerOfAnIdlePartitionDoesNotLagAndGetsNoRow() {
        run.write(1000, 2, 3);
        assertAbout(run.follower(3).lag(), 0);
        assertThat(FollowerText.brief(run.verdict().followers())).isEmpty();
    }

    @Test
    void recordsThatOnlyTheObserverHasSeenGiveALowerBound() {
        TraceMessage request = trace.at(1000, 0).produce(1, -1, 2);
        run.events = "@2s\nobserver: orders-0 1 leo=2 hw=0 epoch=0\n";
        trace.at(5000, 0);
        run.copy(2, 0, 2);
        run.copy(3, 0, 2);
        trace.produced(request, 0);
        TimeBounds lag = run.follower(3).lag();
        assertThat(lag.atLeastMs()).isBetween(3000L, 3020L);
        assertThat(lag.atMostMs().orElseThrow()).isGreaterThanOrEqualTo(4000);
        assertThat(lag.describe()).isEqualTo("at least 3.0 s");
    }

    @Test
    void aRequestThatWaitsBehindAnotherOnItsConnectionIsNotYetInTheLog() {
        TraceMessage first = trace.at(1000, 0).produce(1, -1, 1);
        TraceMessage second = trace.produce(1, -1, 2);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, withChecksumOf(0, 0));
        trace.fetch(2, 1, 1, 0, 0);
        trace.at(5000, 0).produced(first, 0);
        trace.fetched(trace.fetch(2, 1, 1, 0, 0), 1, withChecksumOf(1, 2));
        trace.fetch(2, 1, 3, 0, 0);
        trace.produced(second, 1);
        assertAbout(run.follower(2).lag(), 0);
    }

    private static TracedBatch withChecksumOf(long first, long last) {
        var sent = batch(0, last - first, -1);
        return new TracedBatch(first, last, 0, sent.checksum(), sent.records(), -1, -1, -1, sent.kind());
    }

    @Test
    void aFollowerThatIsStillBehindAtTheEndHasNoUpperBound() {
        run.write(1000, 2);
        assertThat(run.follower(3).lag().atMostMs()).isEmpty();
        assertThat(run.follower(3).lag().describe()).isEqualTo("at least 19.0 s");
    }

    @Test
    void nobodyLagsBehindADeadLeaderAndItThenLagsBehindItsSuccessor() {
        run.write(1000, 2, 3);
        run.write(2000);
        run.events = "node: 1 started\n@3s\nnode: 1 exited harness\n@8s\ncontroller: orders-0 2 epoch=1 isr=2,3\n";
        trace.at(8100, 0).fetch(3, 2, 1, 1, 0);
        trace.produced(trace.at(9000, 0).produce(2, 1, 1), 1);
        trace.fetched(trace.fetch(3, 2, 1, 1, 0), 1, batch(1, 1, 1));
        trace.fetch(3, 2, 2, 1, 1);
        trace.diverged(trace.at(12000, 0).fetch(1, 2, 2, 1, 0), 2, 0, 1);
        trace.fetched(trace.fetch(1, 2, 1, 1, 0), 2, batch(1, 1, 1));
        trace.fetch(1, 2, 2, 1, 1);
        assertAbout(run.follower(3).lag(), 1000);
        assertAbout(run.follower(1).lag(), 3000);
    }

    @Test
    void theLogEndOfADivergedReplicaSaysNothingAboutTheRecordsOfTheNewLeader() {
        run.write(1000, 2, 3);
        run.write(1100, 3);
        run.events = """
                @2s
                controller: orders-0 2 epoch=1 isr=2
                @3s
                observer: orders-0 2 leo=1 hw=1 epoch=1
                @4s
                observer: orders-0 2 leo=2 hw=2 epoch=1
                observer: orders-0 3 leo=2 hw=1 epoch=1
                """;
        assertThat(run.follower(3).lag().atLeastMs()).isBetween(15_990L, 16_010L);
    }

    @Test
    void aWipedFollowerLacksTheOldestRecord() {
        run.write(1000, 2, 3);
        run.write(7000, 2, 3);
        trace.at(9000, 0);
        run.copy(3, 0, 2);
        assertAbout(run.follower(3).lag(), 8000);
    }

    @Test
    void emptyResponsesToAFollowerOutsideTheIsrAreAThrottle() {
        run.events = OUTSIDE;
        for (int second = 1; second <= 9; second++) {
            run.write(1000L * second, 2);
            TraceMessage request = trace.fetch(3, 1, 0, 0, -1);
            trace.at(1000L * second + 990, 0).fetched(request, second);
        }
        run.copy(3, 0, 9);
        assertThat(onlyBottleneck())
                .returns(Kind.THROTTLE, Bottleneck::kind)
                .returns(Trend.GREW, Bottleneck::trend)
                .returns(0L, Bottleneck::copiedBytesPerSecond);
    }

    @Test
    void theStartOfAFetcherIsNoBottleneck() {
        run.events = OUTSIDE;
        run.write(100, 2);
        trace.at(800, 0);
        run.copy(3, 0, 1);
        assertThat(run.verdict().followers().disturbed())
                .isNotEmpty()
                .flatMap(FollowerResult::bottlenecks)
                .isEmpty();
    }

    @Test
    void oneEmptyResponseIsNoEvidenceOfAThrottle() {
        run.events = OUTSIDE;
        run.write(1000, 2);
        TraceMessage request = trace.fetch(3, 1, 0, 0, -1);
        trace.at(2500, 0).fetched(request, 1);
        run.copy(3, 0, 1);
        assertThat(run.verdict().followers().disturbed())
                .isNotEmpty()
                .flatMap(FollowerResult::bottlenecks)
                .isEmpty();
    }

    @Test
    void aFollowerThatLeavesThePartitionOutForAWhileKeepsToAThrottle() {
        run.events = OUTSIDE;
        IntStream.range(0, 9).forEach(i -> run.write(1000 + 10L * i, 2));
        for (int offset = 0; offset < 9; offset++) {
            trace.fetched(trace.at(2000 + 1000L * offset, 0).fetch(3, 1, offset, 0, 0), 9, batch(offset, offset, 0));
            TraceMessage none = trace.request(3, 1, new FetchApi.Request(3, -1, false, 500, 1, 1 << 20, List.of()));
            trace.respond(none, new FetchApi.Response(MessageBody.NO_ERROR, 0, List.of()));
        }
        trace.fetch(3, 1, 9, 0, 0);
        assertThat(onlyBottleneck())
                .returns(Kind.THROTTLE, Bottleneck::kind)
                .returns(Trend.SHRANK, Bottleneck::trend)
                .returns(100L, Bottleneck::copiedBytesPerSecond);
    }

    @Test
    void theCatchUpAfterADelayDoesNotCountForTheRateDuringIt() {
        IntStream.range(0, 16).forEach(i -> run.write(1000 + 100L * i, 2));
        long now = 1001;
        for (int offset = 0; offset < 16; offset++) {
            var position = new FetchApi.Position("orders-0", offset, 0, 0, 0, 100);
            var body = new FetchApi.Request(3, -1, false, 500, 1, 1 << 20, List.of(position));
            Handling handling = offset < 4 ? Handling.HELD : Handling.FORWARDED;
            long oneWayMs = offset < 4 ? 250 : 5;
            TraceMessage request = trace.at(now, 0).next(handling).request(3, 1, body);
            if (handling == Handling.HELD) {
                trace.at(now + oneWayMs, 0).deliver(request, true);
            }
            TraceMessage response =
                    trace.at(now + oneWayMs, 0).next(handling).fetched(request, 16, batch(offset, offset, 0));
            now += 2 * oneWayMs;
            if (handling == Handling.HELD) {
                trace.at(now, 0).deliver(response, true);
            }
        }
        trace.at(now, 0).fetch(3, 1, 16, 0, 0);
        assertThat(onlyBottleneck())
                .returns(Kind.FETCH_SIZE, Bottleneck::kind)
                .returns(Trend.GREW, Bottleneck::trend)
                .returns(200L, Bottleneck::copiedBytesPerSecond);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 200, 0, 200, FETCH_SIZE",
        "9999, 200, 0, 200, LINK",
        "100, 2, 0, 400, LINK",
        "9999, 2, 400, 2, LEADER"
    })
    void theTimeOfAFetchShowsItsBottleneck(int maxBytes, int requestMs, int leaderMs, int responseMs, Kind expected) {
        IntStream.range(0, 9).forEach(i -> run.write(1000 + 10L * i, 2));
        long now = 1100;
        for (int offset = 0; offset < 9; offset++) {
            var position = new FetchApi.Position("orders-0", offset, 0, 0, 0, maxBytes);
            var body = new FetchApi.Request(3, -1, false, 500, 1, 1 << 20, List.of(position));
            TraceMessage request = trace.at(now, 0).next(Handling.HELD).request(3, 1, body);
            trace.at(now + requestMs, 0).deliver(request, true);
            now += requestMs + leaderMs + 1;
            TraceMessage response = trace.at(now, 0).next(Handling.HELD).fetched(request, 9, batch(offset, offset, 0));
            trace.at(now + responseMs, 0).deliver(response, true);
            now += responseMs + 1;
        }
        trace.fetch(3, 1, 9, 0, 0);
        assertThat(onlyBottleneck()).returns(expected, Bottleneck::kind).returns(100L, Bottleneck::bytesPerFetch);
    }

    @Test
    void aFetcherThatStopsAfterAnErrorIsLimitedByThatError() {
        run.write(1000, 2);
        trace.fetchFailed(trace.fetch(3, 1, 0, 0, -1), "FENCED_LEADER_EPOCH");
        assertThat(onlyBottleneck().error()).hasValue("FENCED_LEADER_EPOCH");
        assertThat(FollowerText.brief(run.verdict().followers()).getLast())
                .contains("it stopped fetching the partition after FENCED_LEADER_EPOCH");
    }

    @Test
    void absencesFromTheIsrAreAddedUpAndCountedByLeader() {
        run.limits = "min-insync-replicas=2";
        run.events = """
                @1s
                controller: orders-0 1 epoch=0 isr=1,2
                @3s
                controller: orders-0 1 epoch=0 isr=1,2,3
                @4s
                controller: orders-0 2 epoch=1 isr=2
                @5s
                controller: orders-0 2 epoch=1 isr=1,2,3
                """;
        assertAbout(run.follower(3).outOfIsr(), 3000);
        assertThat(run.follower(3).isrExits()).isEqualTo(Map.of(1, 1, 2, 1));
        assertAbout(run.verdict().followers().belowMinIsr().get("orders-0"), 1000);
    }

    @Test
    void anExitThatIsSeenWhenThePausedControllerResumesMayHavePrecededThePause() {
        run.events = """
                node: 101 started 1 controller
                @1s
                nemesis: pause f1 begin 101
                @4s
                nemesis: pause f1 end 101
                controller: orders-0 1 epoch=0 isr=1,2
                @5s
                controller: orders-0 1 epoch=0 isr=1,2
                @6s
                controller: orders-0 1 epoch=0 isr=1,2,3
                """;
        assertThat(run.follower(3).outOfIsr().atLeastMs()).isBetween(1990L, 2000L);
        assertThat(run.follower(3).outOfIsr().atMostMs().orElseThrow()).isBetween(4990L, 5010L);
    }

    @Test
    void aReplicaThatAReassignmentRemovesHasNotLeftTheIsr() {
        trace.at(1000, 0).state(List.of(1, 2), Optional.of(MetadataChange.Reassignment.NONE), 1, 0, 1, 2);
        run.events = "@1.1s\ncontroller: orders-0 1 epoch=0 isr=1,2\n";
        run.write(2000, 2);
        assertThat(run.verdict().followers().disturbed()).isEmpty();
        assertAbout(run.follower(3).lag(), 0);
    }

    @Test
    void theTimeToCatchUpRunsFromTheHealUntilTheFollowerIsInTheIsr() {
        run.events = """
                @0.5s
                nemesis: cut f1 begin 3>1
                @2s
                controller: orders-0 1 epoch=0 isr=1,2
                @4s
                nemesis: cut f1 end 3>1
                @6s
                nemesis: pause f2 begin 2
                nemesis: pause f2 end 2
                @7s
                controller: orders-0 1 epoch=0 isr=1,2,3
                """;
        run.write(1000, 2);
        trace.at(6500, 0);
        run.copy(3, 0, 1);
        assertAbout(run.follower(3).catchUp().orElseThrow(), 3000);
    }

    /** The follower restarts at 4 s, and is back at 13 s. Another fault lasts until 10 s. */
    @ParameterizedTest
    @CsvSource({
        "0.5, 3>1, partition=3>1, true, 9000, 9000",
        "0.5, 3>1, partition=3>1, false, 3000, 3000",
        "6, 3>1, partition=3>1, true, 9000, 9000",
        "6, 3>1, partition=3>1, false, 3000, 5000",
        "6, 3>101, controller-partition=3, true, 3000, 9000"
    })
    void anotherFaultShortensThatTimeOnlyIfItBlocksTheFollower(
            double from, String link, String effects, boolean served, long atLeastMs, long atMostMs) {
        String other = "nemesis: slow f1 begin " + link + " effects " + effects + "\n";
        run.events = "@0.5s\n" + (from < 1 ? other : "") + """
                nemesis: kill f2 begin 3
                @2s
                controller: orders-0 1 epoch=0 isr=1,2
                @4s
                nemesis: kill f2 end 3
                @6s
                %s@10s
                nemesis: slow f1 end %s
                @13s
                controller: orders-0 1 epoch=0 isr=1,2,3
                """.formatted(from < 1 ? "" : other, link);
        run.write(1000, 2);
        for (long millis = 4100; millis < 12000; millis += 500) {
            if (served || millis < 1000 * from || millis > 10000) {
                trace.fetched(trace.at(millis, 0).fetch(3, 1, 0, 0, -1), 1);
            }
        }
        run.copy(3, 0, 1);
        TimeBounds time = run.follower(3).catchUp().orElseThrow();
        assertThat(time.atLeastMs()).isBetween(atLeastMs - 20, atLeastMs + 20);
        assertThat(time.atMostMs().orElseThrow()).isBetween(atMostMs - 20, atMostMs + 20);
    }

    @Test
    void aFaultOnItsLinkStartsThatTimeEvenWithoutARecordedEffect() {
        run.events = "@0.5s\nnemesis: slice f1 begin 3>1\n@4s\nnemesis: slice f1 end 3>1\n";
        run.write(1000, 2);
        trace.at(9000, 0);
        run.copy(3, 0, 1);
        assertAbout(run.follower(3).catchUp().orElseThrow(), 5000);
    }

    @Test
    void aFetchThatACutLeavesUnansweredIsNotBlamedOnTheLeader() {
        trace.fetch(3, 1, 0, 0, -1);
        run.write(1000, 2);
        trace.at(4100, 0);
        run.copy(3, 0, 1);
        assertThat(onlyBottleneck().kind()).isEqualTo(Kind.LEADER);
        run.events = "@0.5s\nnemesis: cut f1 begin 3>1\n@4s\nnemesis: cut f1 end 3>1\n";
        assertThat(onlyBottleneck().kind()).isEqualTo(Kind.NO_FETCH);
    }

    @Test
    void aReassignmentAfterTheEndOfTheTraceLeavesNoUpperBound() {
        run.events = "@5s\nnemesis: reassign f1 begin orders-0\n@9s\nnemesis: reassign f1 end orders-0\n";
        assertAbout(run.follower(3).outOfIsr(), 0);
        trace.truncate("it is full");
        assertThat(run.follower(3).outOfIsr().atMostMs()).isEmpty();
        assertThat(run.follower(3).lag().atMostMs()).isEmpty();
    }

    @Test
    void aLeaderThatIsDownIsNoFollower() {
        run.events = "@1s\ncontroller: orders-0 -1 epoch=1 isr=\n@3s\ncontroller: orders-0 1 epoch=2 isr=1,2,3\n";
        assertThat(run.verdict().followers().brokers())
                .map(FollowerResult::broker)
                .containsExactly(2, 3);
    }

    @Test
    void withoutATraceThePollsGiveBoundsAndTheResultSaysWhatIsMissing() {
        run.traced = false;
        run.events = IntStream.range(0, 8)
                .mapToObj(second ->
                        "@%d.5s\nobserver: orders-0 1 leo=%d hw=0 epoch=0\nobserver: orders-0 3 leo=%d hw=0 epoch=0\n"
                                .formatted(second, second, second < 7 ? 0 : 7))
                .collect(Collectors.joining());
        FollowerResult polled = run.follower(3);
        assertThat(polled.lag().atLeastMs()).isBetween(5000L, 5020L);
        assertThat(polled.lag().atMostMs().orElseThrow()).isBetween(7000L, 7020L);
        assertThat(polled.lagBytes()).isEmpty();
        assertThat(polled.bottlenecks()).isEmpty();
        assertThat(run.follower(2).lag().describe()).isEqualTo("not known");
        assertThat(FollowerText.brief(run.verdict().followers()).getLast()).startsWith("there is no protocol trace");
    }

    @Test
    void theTableOfAThousandPartitionsOnManyBrokersFitsOnAScreen() {
        StringBuilder events = new StringBuilder();
        for (int step = 0; step < 2; step++) {
            for (int i = 0; i < 1000; i++) {
                String isr = (i % 30 + 4) + (step == 0 ? "," + ((i + 1) % 30 + 4) : "");
                events.append("controller: many-%d %d epoch=0 isr=%s%n".formatted(i, i % 30 + 4, isr));
            }
        }
        run.events = events.toString();
        Followers followers = run.verdict().followers();
        assertThat(followers.disturbed()).hasSize(1000);
        assertThat(FollowerText.brief(followers)).hasSizeLessThan(12).contains("(and 25 other brokers)");
    }
}
