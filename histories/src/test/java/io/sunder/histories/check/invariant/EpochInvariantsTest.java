package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;

import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceMessage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EpochInvariantsTest extends TracedRun {
    @BeforeEach
    void leadershipMovesAndReturns() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        trace.state(1, 2, 1, 2, 3);
    }

    /** Broker 2 requests the end of its epoch 1, which broker 1 has never followed. */
    private TraceMessage epochEnd(int epoch, long endOffset) {
        var query = new EpochEndApi.Query("orders-0", 1, 2);
        var result = new EpochEndApi.Result("orders-0", MessageBody.NO_ERROR, epoch, endOffset);
        return trace.respond(
                trace.request(2, 1, new EpochEndApi.Request(2, List.of(query))),
                new EpochEndApi.Response(List.of(result)));
    }

    @Test
    void theControllerAssignsAnEpochOnce() {
        assertBroken(
                trace.state(3, 2, 1, 2, 3),
                "dual-leadership: broker 3 was elected as the leader of orders-0 in leader epoch 2, in which broker 1"
                        + " is the leader");
    }

    @Test
    void onlyTheLeaderOfAnEpochServesItsFollowers() {
        trace.fetched(trace.fetch(3, 2, 10, 1, 0), 10); // a deposed leader may
        trace.fetchFailed(trace.fetch(3, 2, 10, 2, 0), "NOT_LEADER_OR_FOLLOWER");
        assertLegal();

        assertBroken(
                trace.fetched(trace.fetch(3, 2, 10, 2, 0), 10),
                "dual-leadership: broker 2 served a follower of orders-0 in leader epoch 2, in which broker 1 is the"
                        + " leader");
    }

    @Test
    void aLeaderFencesAFetchThatArrivesAfterItHasShownALaterEpoch() {
        TraceMessage early = trace.fetch(3, 1, 10, 0, 0);
        reportHighWatermark(1, 2, 10);
        trace.fetched(early, 10);
        assertLegal();

        assertBroken(
                trace.fetched(trace.fetch(3, 1, 10, 0, 0), 10),
                "unfenced-fetch: broker 1 served a fetch of orders-0 by broker 3 from leader epoch 0, although it was"
                        + " already in epoch 2");
    }

    @Test
    void aLeaderReturnsOnlyAnEpochOfItsOwnLog() {
        epochEnd(0, 12);
        assertLegal();

        assertBroken(
                epochEnd(1, 12),
                "wrong-epoch-end: broker 1 told broker 2 that leader epoch 1 of orders-0 ends at offset 12, although"
                        + " its log has no record of that epoch there");

        history = "header retention=limited"; // 12 may be the log start offset
        assertLegal();

        history = "header";
        reportLogStart(1, 12);
        assertLegal();
    }

    @Test
    void aLeaderKnowsTheEndOfEveryEarlierEpoch() {
        assertBroken(
                epochEnd(-1, -1),
                "wrong-epoch-end: broker 1 told broker 2 that it does not know where leader epoch 1 of orders-0 ends,"
                        + " although it leads epoch 2");
    }

    @Test
    void outOfRangeForAFollowerIsAnUndefinedEpochEndUnlessItHasAnotherCause() {
        trace.fetchFailed(trace.fetch(2, 1, 12, 2, -1), "OFFSET_OUT_OF_RANGE"); // beyond the log end offset
        assertLegal();

        assertBroken(
                trace.fetchFailed(trace.fetch(2, 1, 12, 2, 1), "OFFSET_OUT_OF_RANGE"),
                "wrong-epoch-end: broker 1 told broker 2 that it does not know where leader epoch 1 of orders-0 ends,"
                        + " although it leads epoch 2");

        reportLogStart(1, 13);
        assertLegal();
    }

    @Test
    void aFollowerActsOnADivergingEpoch() {
        trace.diverged(trace.fetch(2, 1, 10, 2, 1), 10, 0, 10);
        trace.diverged(trace.fetch(2, 1, 10, 2, 1), 10, 0, 10);
        trace.diverged(trace.fetch(2, 1, 10, 2, 1), 10, 0, 10);
        assertLegal();

        assertBroken(
                trace.fetch(2, 1, 10, 2, 1),
                "missed-truncation: broker 2 kept fetching orders-0 at offset 10 with the last epoch 1, although"
                        + " leader 1 had told it repeatedly to truncate");
    }

    @Test
    void aFollowerMayNeedSeveralRoundsToTruncate() {
        trace.diverged(trace.fetch(2, 1, 20, 2, 1), 10, 0, 15);
        trace.fetched(trace.fetch(2, 1, 10, 2, 0), 10, batch(10, 14, 0));
        assertLegal();
    }
}
