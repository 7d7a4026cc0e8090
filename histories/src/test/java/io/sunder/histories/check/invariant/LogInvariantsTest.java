package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogInvariantsTest extends TracedRun {
    private static final String UNCLEAN = """

            observer: orders-0 1 epoch=0 isr=1,2
            observer: orders-0 3 epoch=1 isr=3
            """;

    private void commitOnAll() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
    }

    @Test
    void aFollowerKeepsCommittedRecordsThatItDoesNotKnowToBeCommitted() {
        commitOnAll();
        trace.state(2, 1, 2, 3);
        assertBroken(
                trace.next(Handling.DROPPED).fetch(3, 2, 4, 1, 0),
                "unsafe-truncation: broker 3 truncated the committed offsets 4-9 of orders-0");
    }

    @Test
    void aFollowerMayTruncateUncommittedRecordsThatALaterLeaderReplaces() {
        commitOnAll();
        trace.fetched(trace.fetch(3, 1, 10, 0, 0), 10, batch(10, 14, 0));
        trace.fetched(trace.fetch(3, 1, 15, 0, 0), 10);
        trace.state(2, 1, 2);
        reportHighWatermark(2, 1, 30);
        trace.diverged(trace.fetch(3, 2, 15, 1, 0), 30, 0, 10);
        trace.fetch(3, 2, 10, 1, 0);
        assertLegal();
    }

    private void deleteBefore(long offset) {
        var result = new FetchApi.Result(
                "orders-0", MessageBody.NO_ERROR, 10, 10, offset, -1, -1, -1, -1, -1, 0, List.of(), List.of());
        trace.respond(trace.fetch(3, 1, 10, 0, 0), new FetchApi.Response(MessageBody.NO_ERROR, 0, List.of(result)));
    }

    @Test
    void aFollowerMayTruncateRecordsThatAreDeleted() {
        commitOnAll();
        deleteBefore(10);
        trace.fetch(3, 1, 6, 0, -1);
        assertLegal();
    }

    @Test
    void aFollowerKeepsTheCommittedRecordsAfterTheDeletedOnes() {
        commitOnAll();
        deleteBefore(9);
        assertBroken(
                trace.fetch(3, 1, 6, 0, -1),
                "unsafe-truncation: broker 3 truncated the committed offsets 6-9 of orders-0");
    }

    @Test
    void aHeldFetchOfAnEarlierEpochSaysNothingAboutThePresentLog() {
        commitOnAll();
        trace.state(2, 1, 2, 3);
        trace.fetch(3, 2, 10, 1, 0);
        trace.fetch(3, 1, 0, 0, -1);
        assertLegal();
    }

    @Test
    void aWipeExcusesAShortLogOnlyOnItsNodeAndUntilItRejoins() {
        history = "header\nnemesis: wipe f begin 3\nnemesis: wipe f end 3";
        commitOnAll();
        trace.at(100, 2).state(1, 0, 1, 2);
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 10, batch(0, 9, 0));
        trace.fetch(3, 1, 10, 0, 0);
        trace.state(1, 0, 1, 2, 3);
        assertLegal();

        assertBroken(
                trace.fetch(3, 1, 0, 0, -1),
                "unsafe-truncation: broker 3 truncated the committed offsets 0-9 of orders-0");
    }

    @Test
    void afterARejoinOnlyACrashWithAnUnreadLogRevealsCorruption() {
        String corrupt = "header\nnemesis: corrupt f begin 3\nnemesis: corrupt f end 3\n";
        String kills = "nemesis: kill g begin 3\nnemesis: kill g end 3\n";
        String read = "5: replica 3 orders-0 start=0 hw=1 0=1\n";
        String truncated = "unsafe-truncation: broker 3 truncated the committed offsets 0-9 of orders-0";
        commitOnAll();
        trace.at(100, 2).state(1, 0, 1, 2);
        trace.fetch(3, 1, 10, 0, 0);
        trace.state(1, 0, 1, 2, 3);
        TraceMessage fetch = trace.at(200, 6).fetch(3, 1, 0, 0, -1);

        history = corrupt + kills + read;
        assertLegal();

        history = corrupt + read + kills;
        assertBroken(fetch, truncated);

        history = corrupt + kills.replace('3', '2') + read;
        assertBroken(fetch, truncated);
    }

    @Test
    void aJoinByAFetchFromBeforeAWipeDoesNotEndTheExcuse() {
        history = "header\nnemesis: wipe f begin 3\nnemesis: wipe f end 3";
        trace.state(1, 0, 1, 2);
        commitTen(2, 3);
        trace.at(100, 2).state(1, 0, 1, 2, 3);
        trace.state(1, 0, 1, 2);
        trace.fetch(3, 1, 0, 0, -1);
        assertLegal();
    }

    @Test
    void aReplicaThatLeftTheAssignmentStartsAgainWithAnEmptyLog() {
        commitOnAll();
        for (List<Integer> replicas : List.of(List.of(1, 2), List.of(1, 2, 3))) {
            trace.metadata(new MetadataChange.Partition(
                    "orders-0",
                    1,
                    1,
                    replicas.size(),
                    replicas,
                    List.of(1, 2),
                    List.of(),
                    List.of(),
                    false,
                    Optional.empty()));
        }
        trace.fetch(3, 1, 0, 1, -1);
        assertLegal();
    }

    @Test
    void aStaleDivergingResponseIsNamed() {
        trace.state(1, 0, 1, 2, 3);
        trace.fetch(2, 1, 0, 0, -1);
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 0, batch(0, 9, 0));
        trace.state(2, 1, 2, 3);
        TraceMessage fetch = trace.fetch(3, 2, 10, 1, 0);
        TraceMessage held = trace.next(Handling.HELD).diverged(fetch, 0, 0, 0);
        trace.state(3, 2, 2, 3);
        trace.fetched(trace.fetch(2, 3, 0, 2, -1), 0, batch(0, 9, 0));
        trace.fetched(trace.fetch(2, 3, 10, 2, 0), 10);
        trace.state(2, 3, 2, 3);
        trace.deliver(held, true);

        FaultyStep step = assertBroken(
                trace.fetch(3, 2, 0, 3, -1),
                "unsafe-truncation: broker 3 truncated the committed offsets 0-9 of orders-0: it applied a Fetch"
                        + " response of leader epoch 1 in epoch 3");
        assertEquals(Optional.of(Mechanism.STALE_DIVERGENCE), step.mechanism());
        assertEquals(true, step.messages().contains(held.sequence()));
    }

    @Test
    void aLeaderDoesNotTruncateItsOwnLog() {
        commitOnAll();
        assertBroken(
                trace.diverged(trace.fetch(2, 1, 10, 0, 0), 4, 0, 4),
                "unsafe-truncation: broker 1 truncated the committed offsets 4-9 of orders-0 while it was the leader");
    }

    @Test
    void aLeaderThatLostItsEpochHasAppliedALateResponse() {
        trace.state(1, 0, 1, 2);
        trace.state(2, 1, 1, 2);
        TraceMessage fetch = trace.fetch(1, 2, 10, 1, 0);
        trace.next(Handling.HELD).diverged(fetch, 0, 0, 0);
        trace.state(1, 2, 1, 2);
        trace.fetched(trace.fetch(2, 1, 0, 2, -1), 0, batch(0, 9, 0));
        trace.fetched(trace.fetch(2, 1, 10, 2, 0), 10);
        var query = new EpochEndApi.Query("orders-0", 2, 2);
        var undefined = new EpochEndApi.Result("orders-0", MessageBody.NO_ERROR, -1, -1);

        assertBroken(
                trace.respond(
                        trace.request(2, 1, new EpochEndApi.Request(2, List.of(query))),
                        new EpochEndApi.Response(List.of(undefined))),
                "unsafe-truncation: broker 1 truncated the committed offsets 0-9 of orders-0 while it was the leader:"
                        + " it applied a Fetch response of leader epoch 1 in epoch 2");
    }

    @Test
    void aFollowerIsNotBlamedForTruncatingAfterItsLeaderHasLostTheEpoch() {
        trace.state(1, 0, 1, 2);
        trace.state(2, 1, 1, 2);
        TraceMessage fetch = trace.fetch(1, 2, 10, 1, 0);
        trace.next(Handling.HELD).diverged(fetch, 0, 0, 0);
        trace.state(1, 2, 1, 2);
        trace.fetched(trace.fetch(2, 1, 0, 2, -1), 0, batch(0, 9, 0));
        trace.fetched(trace.fetch(2, 1, 10, 2, 0), 10);
        TraceMessage outOfRange = trace.fetchFailed(trace.fetch(2, 1, 10, 2, 0), "OFFSET_OUT_OF_RANGE");
        trace.fetch(2, 1, 0, 2, -1);

        assertBroken(
                outOfRange,
                "unsafe-truncation: broker 1 truncated the committed offsets 0-9 of orders-0 while it was the leader:"
                        + " it applied a Fetch response of leader epoch 1 in epoch 2");
    }

    @Test
    void aTruncationThatNoFetchShowsIsFoundAfterTheElection() {
        commitOnAll();
        MetadataChange election = trace.state(3, 1, 2, 3);
        trace.diverged(trace.fetch(2, 3, 10, 1, 0), 4, 0, 4);
        assertBroken(
                election,
                "unsafe-truncation: broker 3 truncated the committed offsets 4-9 of orders-0, and was elected without"
                        + " them");
    }

    @Test
    void anUncleanElectionMayLoseRecordsOnlyIfTheContractAllowsIt() {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        MetadataChange election = trace.at(100, 1).state(3, 1, 3);
        trace.diverged(trace.fetch(2, 3, 10, 1, 0), 0, 0, 0);
        trace.fetch(2, 3, 0, 1, -1);
        trace.state(3, 1, 3, 2);
        trace.state(2, 2, 3, 2);
        reportHighWatermark(2, 2, 0);

        history = "header unclean-leader-election=true" + UNCLEAN;
        assertLegal();

        history = "header" + UNCLEAN;
        assertBroken(
                election,
                "incomplete-leader: the controller elected broker 3 as the leader of orders-0 from outside the ISR,"
                        + " although it lacked the committed offsets 0-9");
    }

    @Test
    void theLastIsrMemberMayLeadAfterLosingDataOnlyWithoutEligibleLeaderReplicas() {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        trace.state(1, 0, 1);
        trace.at(100, 3).state(-1, 1, 1);
        MetadataChange election = trace.at(200, 4).state(1, 2, 1);
        trace.diverged(trace.fetch(2, 1, 10, 2, 0), 0, 0, 0);
        String events = """

                observer: orders-0 1 epoch=0 isr=1,2
                observer: orders-0 1 epoch=0 isr=1
                nemesis: wipe f begin 1
                nemesis: wipe f end 1
                observer: orders-0 -1 epoch=1 isr=1
                observer: orders-0 1 epoch=2 isr=1
                """;

        history = "header eligible-leader-replicas=false" + events;
        assertLegal();

        history = "header" + events;
        assertBroken(
                election,
                "incomplete-leader: the controller elected broker 1 as the leader of orders-0 after it had lost data,"
                        + " although it lacked the committed offsets 0-9");
    }

    @Test
    void aFollowerTruncatesBeforeItAppendsToADivergentLog() {
        commitOnAll();
        trace.state(2, 1, 1, 2, 3);
        TraceMessage fetch = trace.fetch(1, 2, 15, 1, -1);
        trace.fetched(fetch, 10);
        assertBroken(
                fetch,
                "missed-truncation: broker 1 continued to replicate orders-0 without truncating offsets 10-14, where"
                        + " its log differs from that of leader 2");
    }

    /** Broker 3 leads epoch 1 without offsets 10-14, which are in a response from broker 1 that is still held. */
    private void leadWhileAResponseIsHeld() {
        commitOnAll();
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 14, 0));
        TraceMessage fetch = trace.fetch(3, 1, 10, 0, 0);
        trace.next(Handling.HELD).fetched(fetch, 10, batch(10, 14, 0));
        trace.state(3, 1, 1, 2, 3);
        trace.diverged(trace.fetch(2, 3, 15, 1, 0), 10, 0, 10);
    }

    @Test
    void aFollowerMayAppendALateResponseOfALeaderThatHasReturned() {
        leadWhileAResponseIsHeld();
        trace.state(1, 2, 1, 2, 3);
        trace.fetched(trace.fetch(3, 1, 15, 2, 0), 10);
        assertLegal();
    }

    @Test
    void aLeaderMayHaveAppendedALateResponseOfALeaderThatHadReturned() {
        leadWhileAResponseIsHeld();
        trace.state(1, 2, 1, 2, 3);
        trace.state(3, 3, 1, 2, 3);
        trace.fetched(trace.fetch(1, 3, 15, 3, 0), 10);
        assertLegal();
    }

    @Test
    void aLateResponseOfALeaderThatHasNotReturnedExplainsNoRecords() {
        leadWhileAResponseIsHeld();
        trace.state(2, 2, 1, 2, 3);
        trace.state(3, 3, 1, 2, 3);
        TraceMessage fetch = trace.fetch(1, 3, 15, 3, 0);
        trace.fetched(fetch, 10);
        assertBroken(
                fetch,
                "missed-truncation: broker 1 continued to replicate orders-0 without truncating offsets 10-14, where"
                        + " its log differs from that of leader 3");
    }

    private TraceMessage divergentFetchIsServedFrom(long logStartOffset) {
        commitOnAll();
        trace.state(2, 1, 1, 2, 3);
        TraceMessage fetch = trace.fetch(1, 2, 15, 1, -1);
        var result = new FetchApi.Result(
                "orders-0", "NONE", 10, 10, logStartOffset, -1, -1, -1, -1, -1, 0, List.of(), List.of());
        trace.respond(fetch, new FetchApi.Response("NONE", 0, List.of(result)));
        return fetch;
    }

    @Test
    void aFollowerWithAnEmptyLogStartsAgainAtAnOverlappingBatch() {
        commitOnAll();
        trace.state(2, 1, 1, 2, 3);
        var empty = new FetchApi.Position("orders-0", 15, 1, -1, 15, 1000);
        TraceMessage fetch = trace.request(1, 2, new FetchApi.Request(1, -1, false, 500, 1, 1000, List.of(empty)));
        trace.fetched(fetch, 10, batch(10, 19, 1));
        assertLegal();
    }

    @Test
    void logsMayDifferBelowTheLogStartOffsetOfTheLeader() {
        divergentFetchIsServedFrom(15);
        assertLegal();
    }

    @Test
    void logsMustMatchFromTheLogStartOffsetOfTheLeader() {
        assertBroken(
                divergentFetchIsServedFrom(13),
                "missed-truncation: broker 1 continued to replicate orders-0 without truncating offsets 13-14, where"
                        + " its log differs from that of leader 2");
    }

    /** Broker 1 deletes all that it wrote alone, and then follows broker 2, whose own records reach further. */
    private TraceMessage emptyFollowerFetchesAfterAnUncleanElection(long leaderLogStart) {
        commitOnAll();
        trace.state(1, 0, 1);
        reportLogStart(1, 15);
        trace.state(2, 1, 2);
        reportLogStart(2, leaderLogStart);
        reportLogStart(1, 15);
        var position = new FetchApi.Position("orders-0", 15, 1, -1, 15, 1);
        TraceMessage fetch = trace.request(1, 2, new FetchApi.Request(1, -1, false, 500, 1, 1, List.of(position)));
        trace.fetched(fetch, 20);
        return fetch;
    }

    @Test
    void aDeletionInADiscardedLogDoesNotStandForTheRecordsOfTheLeader() {
        assertBroken(
                emptyFollowerFetchesAfterAnUncleanElection(5),
                "missed-truncation: broker 1 continued to replicate orders-0 without truncating offsets 10-14, where"
                        + " its log differs from that of leader 2");
    }

    @Test
    void aFollowerNeedsNoRecordsThatTheLeaderHasDeleted() {
        emptyFollowerFetchesAfterAnUncleanElection(15);
        assertLegal();
    }

    @Test
    void logsMatchAcrossAGapThatCompactionLeft() {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        trace.state(2, 1, 2);
        trace.fetched(trace.fetch(3, 2, 0, 1, -1), 20, batch(15, 19, 1));
        trace.fetch(3, 2, 20, 1, 1);
        trace.state(2, 1, 2, 3);
        trace.state(3, 2, 2, 3);
        trace.fetched(trace.fetch(1, 3, 10, 2, 0), 20, batch(15, 19, 1));
        assertLegal();
    }
}
