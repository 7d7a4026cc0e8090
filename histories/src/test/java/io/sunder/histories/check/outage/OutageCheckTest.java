package io.sunder.histories.check.outage;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.OutageCause;
import io.sunder.histories.verdict.OutageCause.FollowerWait;
import io.sunder.histories.verdict.OutageCause.NotKnown;
import io.sunder.histories.verdict.OutageCause.Standing;
import io.sunder.histories.verdict.OutageText;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** In each history, the writes or the reads of {@code orders-0}, which broker 1 leads, stop from 40 s to 44 s. */
class OutageCheckTest {

    private static final String START = """
            node: 1 started
            observer: orders-0 1 epoch=0 isr=1,2,3
            1: send orders-0 0 @ 0
            """;

    private final TraceBuilder trace = new TraceBuilder();
    private List<String> lines = List.of();

    @TempDir
    private Path directory;

    private void writesStop(String events) {
        writesStop("min-insync-replicas=2", events);
    }

    private void writesStop(String header, String events) {
        lines = HistoryText.lines(
                "header " + header + "\n" + START + "@40s\n1: send orders-0 1\n" + events + "\n@44s\n1: ok 1");
    }

    private void readsStop(String header) {
        lines = HistoryText.lines("header " + header + "\n2: assign orders-0\n" + START + """
                2: read orders-0 0=0
                @40s
                1: send orders-0 1 @ 1
                @44s
                2: read orders-0 1=1
                """);
    }

    private static String fault(String kind, String effects) {
        return "nemesis: %1$s f begin 1 effects %2$s\nnemesis: %1$s f witness seen".formatted(kind, effects);
    }

    /** Moves the trace to a time of the history. */
    private void at(long millis) {
        trace.at(
                millis,
                lines.stream()
                        .map(JsonMapper.shared()::readTree)
                        .filter(event -> event.has("index") && event.get("time").asLong() <= millis * 1_000_000)
                        .count());
    }

    /** Lets both followers copy the first record by a time, and begins the outage with this ISR. */
    private void caughtUpAt(long millis, Integer... isr) {
        at(millis);
        trace.metadata(new MetadataChange.Broker(3, 1, MetadataChange.Status.ACTIVE));
        trace.state(1, 0, 1, 2, 3);
        for (int follower : List.of(2, 3)) {
            trace.fetched(trace.fetch(follower, 1, 0, 0, -1), 0, batch(0, 0, 0));
            trace.fetched(trace.fetch(follower, 1, 1, 0, 0), 1);
        }
        if (isr.length < 3) {
            trace.state(1, 0, isr);
            metadataFetch(1, 101, 1);
        }
        at(40_100);
    }

    private void metadataFetch(int from, int controller, int epoch) {
        var result = new FetchApi.Result(
                MetadataChange.LOG, "NONE", 99, -1, 0, -1, -1, controller, epoch, -1, 0, List.of(), List.of());
        TraceMessage fetch = trace.partition(MetadataChange.LOG).fetch(from, controller, 0, epoch, -1);
        trace.respond(fetch, new FetchApi.Response(MessageBody.NO_ERROR, 0, List.of(result)));
        trace.partition("orders-0");
    }

    /** Broker 1 appends a record, which only follower 2 copies. */
    private void onlyFollower2Copies() {
        trace.produce(1, -1, 1);
        trace.fetched(trace.fetch(2, 1, 1, 0, 0), 1, batch(1, 1, 0));
        trace.fetch(2, 1, 2, 0, 0);
    }

    private Verdict check() {
        if (!trace.entries().isEmpty()) {
            trace.write(directory.resolve(TraceFile.NAME));
        }
        try {
            return HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), lines));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Outage.Part longest(Outage.Kind kind) {
        List<Outage> outages =
                check().outages().stream().filter(one -> one.kind() == kind).toList();
        assertThat(outages).hasSize(1);
        List<Outage.Part> parts = outages.getFirst().causes();
        assertThat(parts.stream().mapToLong(Outage.Part::ms).sum())
                .isBetween(outages.getFirst().ms() - 1, outages.getFirst().ms() + 1);
        return parts.stream().max(Comparator.comparingLong(Outage.Part::ms)).orElseThrow();
    }

    private void assertWritesWaitFor(OutageCause cause) {
        assertThat(longest(Outage.Kind.WRITES).cause()).isEqualTo(cause);
    }

    @Test
    void theObserverShowsThatThereIsNoLeaderAndThenTooFewReplicas() {
        writesStop("observer: orders-0 -1 epoch=1 isr=1\n@41s\nobserver: orders-0 1 epoch=2 isr=1");

        JsonNode outage = JsonMapper.shared().readTree(check().toJson()).at("/outages/0");

        assertThat(outage.get("kind").asString()).isEqualTo("writes");
        assertThat(outage.get("causes")
                        .valueStream()
                        .map(part -> part.at("/cause/is").asString()))
                .containsExactly("no-leader", "below-min-isr");
        assertThat(outage.at("/causes/1/ms").asLong()).isBetween(2_950L, 3_050L);
        assertThat(outage.get("reason").asString()).contains("no leader", "minimum of 2");
    }

    @Test
    void aSmallIsrDoesNotStopWritesThatOnlyTheLeaderAcknowledges() {
        writesStop("min-insync-replicas=2 acks=1 assume.acks=all", "observer: orders-0 1 epoch=0 isr=1");

        assertWritesWaitFor(new NotKnown());
    }

    @Test
    void aPausedLeader() {
        writesStop(fault("pause", "pause=1"));

        assertWritesWaitFor(new OutageCause.LeaderStopped(1, true));
    }

    @Test
    void aPausedFollowerCountsOnlyInTheIsr() {
        writesStop(fault("pause", "pause=3"));
        assertWritesWaitFor(new FollowerWait(List.of(3), Standing.STOPPED));

        writesStop("observer: orders-0 1 epoch=0 isr=1,2\n" + fault("pause", "pause=3"));
        assertWritesWaitFor(new NotKnown());
    }

    @Test
    void aLinkFaultCountsOnlyIfItBlocksALinkToTheLeader() {
        writesStop(fault("cut", "partition=2>1"));
        assertWritesWaitFor(new FollowerWait(List.of(2), Standing.CUT_OFF));

        writesStop(fault("cut", "partition=client>1"));
        assertWritesWaitFor(new OutageCause.Unreachable(1));

        writesStop(fault("delay", "partition=client>1"));
        assertWritesWaitFor(new NotKnown());

        writesStop(fault("cut", "partition=client>2"));
        assertWritesWaitFor(new NotKnown());

        writesStop(fault("cut", "partition=client-east>1"));
        assertWritesWaitFor(new NotKnown());
    }

    @Test
    void withoutATraceThePollsShowWhichFollowerIsBehind() {
        writesStop("""
                observer: orders-0 1 leo=2 hw=1 epoch=0
                @43.9s
                observer: orders-0 2 leo=2 hw=1 epoch=0
                observer: orders-0 3 leo=1 hw=1 epoch=0
                """);

        assertWritesWaitFor(new FollowerWait(List.of(3), Standing.BEHIND));
    }

    @Test
    void aMemberOfTheIsrDoesNotFetch() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        onlyFollower2Copies();

        assertWritesWaitFor(new FollowerWait(List.of(3), Standing.BEHIND));
    }

    @Test
    void aFollowerIsNotToBlameIfTheLeaderDoesNotAnswerIt() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        trace.fetch(3, 1, 1, 0, 0);
        onlyFollower2Copies();

        assertWritesWaitFor(new OutageCause.NoAnswer(1));
    }

    @Test
    void theLeaderWaitsForAFollowerUntilItHearsOfItsRemoval() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        onlyFollower2Copies();
        TraceMessage shrink = trace.alter(1, 0, 1, 2);
        trace.state(1, 0, 1, 2);
        trace.next(Handling.HELD).altered(shrink, MessageBody.NO_ERROR);

        assertWritesWaitFor(new FollowerWait(List.of(3), Standing.LEAVING));
    }

    @Test
    void theLeaderWaitsForAFollowerThatItHasProposed() {
        writesStop("");
        caughtUpAt(1_000, 1, 2);
        trace.next(Handling.HELD).alter(1, 0, 1, 2, 3);
        onlyFollower2Copies();

        assertWritesWaitFor(new FollowerWait(List.of(3), Standing.JOINING));
    }

    @ParameterizedTest
    @CsvSource({"20000, ACTIVE, true", "5000, ACTIVE, false", "20000, FENCED, false"})
    void theLeaderWaitsForAnUnfencedFollowerThatWasCaughtUpWithinTheLagTime(
            long caughtUpMs, MetadataChange.Status status, boolean waits) {
        writesStop("");
        caughtUpAt(caughtUpMs, 1, 2);
        trace.metadata(new MetadataChange.Broker(3, 2, status));
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 1);
        onlyFollower2Copies();

        assertWritesWaitFor(waits ? new OutageCause.OutsiderWait(3, caughtUpMs, 30_000) : new OutageCause.NoAnswer(1));
    }

    @Test
    void aLostRequest() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        trace.next(Handling.DROPPED).produce(1, -1, 1);

        assertWritesWaitFor(new OutageCause.Unreachable(1));
    }

    @Test
    void aRequestWhoseConnectionMayHaveBeenResetProvesNothing() {
        writesStop(fault("reset", "partition=client>1"));
        caughtUpAt(39_000, 1, 2, 3);
        trace.produce(1, -1, 1);

        assertWritesWaitFor(new NotKnown());
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void anErrorOfTheLeaderOrOfAnotherBroker(int broker) {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        String error = "NOT_LEADER_OR_FOLLOWER";
        trace.respond(
                trace.produce(broker, -1, 1),
                new ProduceApi.Response(0, List.of(new ProduceApi.Result("orders-0", error, -1, -1))));

        assertWritesWaitFor(
                broker == 1 ? new OutageCause.ErrorResponse(1, error, false) : new OutageCause.WrongLeader(2, 1));
    }

    @Test
    void aRequestQueuesBehindOneForAnotherPartition() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        trace.partition("orders-1").state(1, 0, 1);
        trace.produce(1, -1, 1);
        trace.partition("orders-0").produce(1, -1, 1);

        assertWritesWaitFor(new OutageCause.OtherPartition("orders-1", new OutageCause.BelowMinIsr(2)));
    }

    @Test
    void aSilentProducerWaitsForItsCoordinatorOnlyIfThatDoesNotAnswer() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        var records = new ProduceApi.Records("orders-0", List.of(batch(0, 0, -1)));
        trace.produced(trace.request(CLIENT, 1, new ProduceApi.Request(-1, 30_000, "pay", List.of(records))), 1);
        TraceMessage end = trace.request(CLIENT, 2, new TransactionApi.Request("EndTxn", List.of()));
        assertWritesWaitFor(new OutageCause.CoordinatorWait(2));

        trace.respond(end, new TransactionApi.Response("EndTxn", MessageBody.NO_ERROR, 1, 0, List.of()));
        assertWritesWaitFor(new NotKnown());
    }

    @Test
    void theTraceProvesNothingAfterAGapOrItsEnd() {
        writesStop("");
        caughtUpAt(39_000, 1, 2, 3);
        onlyFollower2Copies();
        trace.truncate("it is too large");
        assertWritesWaitFor(new NotKnown());

        trace.truncate("");
        trace.gap(TraceGap.Kind.FRAME, 3, 1);
        assertWritesWaitFor(new NotKnown());
    }

    @Test
    void aRecordThatOnlyTheLeaderHasAcknowledgedIsNotReadUntilTheIsrHasIt() {
        readsStop("acks=1");
        caughtUpAt(39_000, 1, 2, 3);
        onlyFollower2Copies();

        assertThat(longest(Outage.Kind.READS).cause()).isEqualTo(new FollowerWait(List.of(3), Standing.BEHIND));
    }

    @Test
    void aConsumerThatHasTheRecordHidesNoOtherAndIsNoCause() {
        readsStop("");
        caughtUpAt(39_000, 1, 2, 3);
        trace.produced(trace.produce(1, -1, 1), 1);
        trace.next(Handling.DROPPED).fetch(CLIENT, 1, 1, 0, -1);
        assertThat(longest(Outage.Kind.READS).cause()).isEqualTo(new OutageCause.Unreachable(1));

        trace.next(Handling.DROPPED).fetch(CLIENT, 1, 2, 0, -1);
        assertThat(longest(Outage.Kind.READS).cause()).isEqualTo(new NotKnown());
    }

    @Test
    void aConsumerThatTheLeaderSendsBackToAFailingFollowerWaitsForThatFollower() {
        readsStop("follower-reads=true");
        caughtUpAt(39_000, 1, 2, 3);
        trace.produced(trace.produce(1, -1, 1), 1);
        at(40_010);
        trace.fetchFailed(trace.fetch(CLIENT, 2, 1, 0, -1), "OFFSET_OUT_OF_RANGE");
        trace.fetched(trace.fetch(CLIENT, 1, 1, 0, -1), 2);
        assertThat(longest(Outage.Kind.READS).cause())
                .isEqualTo(new OutageCause.ErrorResponse(2, "OFFSET_OUT_OF_RANGE", false));
    }

    @Test
    void anOpenTransactionHoldsBackAConsumerOfCommittedRecords() {
        readsStop("isolation=read_committed");
        caughtUpAt(39_000, 1, 2, 3);
        var result = new FetchApi.Result("orders-0", "NONE", 2, 1, 0, -1, -1, -1, -1, -1, 0, List.of(), List.of());
        trace.respond(trace.fetch(CLIENT, 1, 1, 0, -1), new FetchApi.Response("NONE", 0, List.of(result)));

        assertThat(longest(Outage.Kind.READS).cause()).isEqualTo(new OutageCause.OpenTransaction());
    }

    private void withControllers(int count, String events) {
        String started = IntStream.range(0, count)
                .mapToObj(i -> "node: " + (101 + i) + " started\n")
                .reduce("", String::concat);
        lines =
                HistoryText.lines("header\n" + started + START + "@40s\n1: send orders-0 1\n" + events
                                + "\n@44s\n1: ok 1")
                        .stream()
                        .map(line -> line.replaceFirst("(\"node\":10\\d)", "$1,\"role\":\"controller\""))
                        .toList();
    }

    @Test
    void aStoppedLeaderIsNotReplacedWithoutAController() {
        withControllers(1, fault("pause", "pause=1,pause=101"));

        assertThat(longest(Outage.Kind.CONTROLLER).cause())
                .isEqualTo(new OutageCause.ControllersStopped(List.of(101), true));
        assertThat(longest(Outage.Kind.WRITES).withoutControllerMs()).isGreaterThan(3_900);
    }

    @Test
    void aMissingControllerIsNoCauseOfAnOutageThatNeedsNone() {
        withControllers(1, fault("pause", "pause=101"));

        assertThat(longest(Outage.Kind.WRITES))
                .extracting(Outage.Part::cause, Outage.Part::withoutControllerMs)
                .containsExactly(new NotKnown(), 0L);
    }

    @Test
    void theQuorumLacksAMajority() {
        withControllers(3, fault("pause", "pause=101,pause=102"));
        at(39_900);
        metadataFetch(103, 101, 1);

        assertThat(longest(Outage.Kind.CONTROLLER).cause())
                .isEqualTo(new OutageCause.ControllersStopped(List.of(101, 102), false));
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "5, 3"})
    void epochsWithoutALeaderAreFailedElections(int nextEpoch, int failed) {
        withControllers(3, "");
        at(39_900);
        metadataFetch(103, 101, 1);
        at(42_900);
        metadataFetch(103, 102, nextEpoch);

        Outage.Part part = longest(Outage.Kind.CONTROLLER);

        assertThat(part.cause()).isEqualTo(failed == 0 ? new NotKnown() : new OutageCause.FailedElections(failed));
        assertThat(part.ms()).isEqualTo(3_000);
    }

    @Test
    void outagesShareALineIfTheyOverlapAndHaveTheSameCause() {
        List<Outage> outages = IntStream.range(0, 1_000)
                .mapToObj(i -> {
                    long fromMs = i < 900 ? i : 10_000;
                    var part = new Outage.Part(new OutageCause.LeaderStopped(1 + i % 2, false), fromMs, 2_000, 0);
                    return new Outage(
                            Outage.Kind.WRITES,
                            "orders-" + i,
                            fromMs,
                            fromMs + 2_000,
                            2_000,
                            OptionalLong.empty(),
                            List.of(part));
                })
                .toList();

        List<OutageText.Group> groups = OutageText.grouped(outages);

        assertThat(groups).map(group -> group.outages().size()).containsExactly(450, 450, 50, 50);
        assertThat(groups.getFirst().describe()).contains("450 partitions", "leader 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2000 | 2000 | there is no leader (2.0 s), then leader 1 does not answer (2.0 s)
             500 | 2000 | there is no leader (2.0 s), and at times leader 1 does not answer (2.0 s)
            2000 |  900 | there is no leader (2.0 s)
            """)
    void aReasonHasTheLongCausesAndSaysWhetherTheyAlternate(long secondFromMs, long secondMs, String reason) {
        List<Outage.Part> parts = List.of(
                new Outage.Part(new OutageCause.NoLeader(), 0, 2_000, 0),
                new Outage.Part(new OutageCause.NoAnswer(1), secondFromMs, secondMs, 0));

        assertThat(new Outage(Outage.Kind.WRITES, "a-0", 0, 4_000, 4_000, OptionalLong.empty(), parts).reason())
                .isEqualTo(reason);
    }
}
