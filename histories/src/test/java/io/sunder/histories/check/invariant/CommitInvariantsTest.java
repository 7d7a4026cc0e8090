package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.trace.ListOffsetsApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitInvariantsTest extends TracedRun {
    private static final String WITHOUT_THIRD =
            "premature-commit: broker 1 raised the high watermark of orders-0 to 10, although ISR member 3 lacked"
                    + " offsets 0-9";

    /** Broker 2 has ten records, and broker 3 has none. */
    private void thirdLags() {
        trace.state(1, 0, 1, 2, 3);
        trace.fetch(3, 1, 0, 0, -1);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0, 9, 0));
        trace.fetch(2, 1, 10, 0, 0);
    }

    /** Broker 2 also acknowledges the offsets 10 to 14, and broker 3, which lacks them, is elected. */
    private void thirdIsElectedWithAShorterLog() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 14, 0));
        trace.fetched(trace.fetch(2, 1, 15, 0, 0), 10);
        trace.state(3, 1, 1, 2, 3);
    }

    private void secondTruncates() {
        trace.diverged(trace.fetch(2, 3, 15, 1, 0), 10, 0, 10);
        // Its log becomes longer than the leader's, with other records.
        trace.fetched(trace.fetch(2, 3, 10, 1, 0), 10, batch(10, 19, 1));
        trace.fetch(2, 3, 20, 1, 1);
    }

    private TraceMessage firstCommitsWithTheThird() {
        trace.fetched(trace.fetch(3, 1, 10, 2, 0), 10, batch(10, 14, 0));
        return trace.fetched(trace.fetch(3, 1, 15, 2, 0), 15);
    }

    @Test
    void theHighWatermarkWaitsForEveryIsrMember() {
        thirdLags();
        assertBroken(reportHighWatermark(1, 0, 10), WITHOUT_THIRD);
    }

    @Test
    void aProposalDoesNotShrinkTheIsr() {
        thirdLags();
        trace.alter(1, 0, 1, 2);
        assertBroken(reportHighWatermark(1, 0, 10), WITHOUT_THIRD);
    }

    @Test
    void anAlterPartitionResponseShrinksTheIsrBeforeTheMetadataLogShowsIt() {
        thirdLags();
        trace.altered(trace.alter(1, 0, 1, 2), MessageBody.NO_ERROR);
        reportHighWatermark(1, 0, 10);
        assertLegal();
    }

    @Test
    void aResponseInFlightMayHaveDeliveredTheRecords() {
        thirdLags();
        TraceMessage fetch = trace.fetch(3, 1, 0, 0, -1);
        trace.next(Handling.HELD).fetched(fetch, 0, batch(0, 9, 0));
        reportHighWatermark(1, 0, 10);
        assertLegal();
    }

    @Test
    void aDroppedResponseHasNotDeliveredTheRecords() {
        thirdLags();
        TraceMessage fetch = trace.fetch(3, 1, 0, 0, -1);
        trace.next(Handling.DROPPED).fetched(fetch, 0, batch(0, 9, 0));
        assertBroken(reportHighWatermark(1, 0, 10), WITHOUT_THIRD);
    }

    @Test
    void aLateResponseMayShowWhatASmallerIsrCommitted() {
        trace.state(1, 0, 1);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 10, batch(0, 9, 0));
        trace.fetch(2, 1, 10, 0, 0);
        trace.state(1, 0, 1, 2);
        reportHighWatermark(1, 0, 10);
        assertLegal();

        assertBroken(
                reportHighWatermark(1, 0, 11),
                "premature-commit: broker 1 raised the high watermark of orders-0 to 11, although ISR member 2 lacked"
                        + " offset 10");
    }

    @Test
    void aMemberMayLoseItsDiskAfterItsFetch() {
        history = "header\nnemesis: wipe f begin 3\nnemesis: wipe f end 3";
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.fetch(3, 1, 0, 0, -1);
        reportHighWatermark(1, 0, 10);
        assertLegal();
    }

    @Test
    void aConsumerReadsOnlyCommittedRecords() {
        thirdLags();
        assertBroken(
                trace.fetched(trace.fetch(CLIENT, 1, 0, -1, -1), 0, batch(0, 9, 0)),
                "premature-commit: broker 1 returned offset 9 of orders-0 to a consumer, although ISR member 3 lacked"
                        + " offsets 0-9");
    }

    @Test
    void onlyAcksAllWaitsForTheIsr() {
        thirdLags();
        trace.produced(trace.produce(1, 1, 10), 0);
        assertLegal();

        assertBroken(
                trace.produced(trace.produce(1, -1, 5), 10),
                "premature-commit: broker 1 acknowledged offset 14 of orders-0 with acks=all, although ISR member 2"
                        + " lacked offsets 10-14");
    }

    @Test
    void anAcknowledgementNeedsTheMinimumNumberOfCopies() {
        trace.state(1, 0, 1);
        trace.fetch(2, 1, 0, 0, -1);
        assertBroken(
                trace.produced(trace.produce(1, -1, 5), 0),
                "under-replicated-ack: broker 1 acknowledged offset 4 of orders-0 with acks=all, although at most 1"
                        + " replica had it and min.insync.replicas is 2");

        history = "header min-insync-replicas=1";
        assertLegal();
    }

    @Test
    void aLoweredMinimumAppliesOnlyWhileItMayBeInForce() {
        String lowered = "header\ncontroller: orders-0 1 epoch=0 isr=1\ncontract: orders min-insync-replicas=1\n";
        trace.at(100, 4).state(1, 0, 1);
        trace.fetch(2, 1, 0, 0, -1);
        TraceMessage response = trace.produced(trace.produce(1, -1, 5), 0);
        history = lowered + "contract: orders initial";
        assertLegal();

        history = lowered + "contract: orders initial\ncontract: orders applied 1";
        assertBroken(
                response,
                "under-replicated-ack: broker 1 acknowledged offset 4 of orders-0 with acks=all, although at most 1"
                        + " replica had it and min.insync.replicas is 2");
    }

    @Test
    void aLeaderThatMissedAnEpochMustNotRelyOnEarlierFetches() {
        thirdIsElectedWithAShorterLog();
        secondTruncates();
        trace.state(1, 2, 1, 2, 3);

        FaultyStep step = assertBroken(
                firstCommitsWithTheThird(),
                "premature-commit: broker 1 raised the high watermark of orders-0 to 15, although ISR member 2 lacked"
                        + " offsets 10-14; the leader had missed epoch 1 and relied on a fetch of epoch 0");
        assertEquals(Optional.of(Mechanism.MISSED_EPOCH), step.mechanism());
    }

    @Test
    void theStaleFetchIsNotOneOfAnEpochThatTheLeaderAlsoMissed() {
        thirdIsElectedWithAShorterLog();
        trace.state(1, 2, 1, 2, 3);
        trace.fetch(2, 1, 15, 2, 0);
        trace.state(3, 3, 1, 2, 3);
        trace.diverged(trace.fetch(2, 3, 15, 3, 0), 10, 0, 10);
        trace.fetch(2, 3, 10, 3, 0);
        trace.state(1, 4, 1, 2, 3);
        trace.fetched(trace.fetch(3, 1, 10, 4, 0), 10, batch(10, 14, 0));

        assertBroken(
                trace.fetched(trace.fetch(3, 1, 15, 4, 0), 15),
                "premature-commit: broker 1 raised the high watermark of orders-0 to 15, although ISR member 2 lacked"
                        + " offsets 10-14; the leader had missed epoch 1 and relied on a fetch of epoch 0");
    }

    @Test
    void anUnconfirmedCommitIsAViolationOnceTheMemberLacksTheRecords() {
        thirdIsElectedWithAShorterLog();
        trace.diverged(trace.fetch(2, 3, 15, 1, 0), 10, 0, 10);
        trace.state(1, 2, 1, 2, 3);
        TraceMessage commit = firstCommitsWithTheThird();
        assertLegal();

        trace.fetch(2, 1, 10, 2, 0);
        assertBroken(
                commit,
                "premature-commit: broker 1 raised the high watermark of orders-0 to 15, although ISR member 2 had not"
                        + " confirmed offsets 10-14, and turned out to lack them; the leader had missed epoch 1 and"
                        + " relied on a fetch of epoch 0");
    }

    private void firstCommitsWithoutAConfirmationOfTheSecond() {
        thirdIsElectedWithAShorterLog();
        trace.state(1, 2, 1, 2, 3);
        firstCommitsWithTheThird();
    }

    @Test
    void aLaterLossOfDataDoesNotRefuteAnUnconfirmedCommit() {
        firstCommitsWithoutAConfirmationOfTheSecond();
        trace.at(100, 2).fetch(2, 1, 0, 2, -1);

        history = "header\nnemesis: wipe f begin 2\nnemesis: wipe f end 2";
        assertLegal();

        history = history.replace('2', '3');
        assertEquals(1, verdict().count(AnomalyKind.PREMATURE_COMMIT));
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "3, 1"})
    void onlyALeaderInTheLineageRefutesAnUnconfirmedCommit(int leader, long violations) {
        history = "header unclean-leader-election=true";
        firstCommitsWithoutAConfirmationOfTheSecond();
        trace.state(leader, 3, leader);
        trace.fetch(2, leader, 10, 3, 0);
        assertEquals(violations, verdict().count(AnomalyKind.PREMATURE_COMMIT));
    }

    @Test
    void aDivergingFetchIsNoAcknowledgement() {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        trace.fetch(2, 1, 10, 0, 0);
        trace.state(2, 1, 1, 2);
        assertBroken(
                trace.diverged(trace.fetch(1, 2, 20, 1, 0), 20, 0, 10),
                "premature-commit: broker 2 raised the high watermark of orders-0 to 20, although ISR member 1 lacked"
                        + " offsets 10-19; its fetch at offset 20 came from a diverged log");
    }

    @Test
    void aFollowerTruncatesBeforeItRaisesItsHighWatermark() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 2, 3);
        trace.fetched(trace.fetch(3, 2, 10, 1, 0), 10, batch(10, 19, 1));
        trace.fetched(trace.fetch(3, 2, 20, 1, 1), 20);
        trace.diverged(trace.fetch(1, 2, 15, 1, 0), 20, 0, 10);
        reportHighWatermark(1, 1, 10);
        reportHighWatermark(3, 1, 20);
        assertLegal();

        assertBroken(
                reportHighWatermark(1, 1, 15),
                "premature-commit: broker 1 raised the high watermark of orders-0 to 15 as a follower, before it had"
                        + " truncated offsets 10-14, which leader 2 does not have");
    }

    @Test
    void aReplicaReadShowsTheHighWatermarkOfAFollowerThatHasNotTruncated() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 2);
        TraceMessage diverging = trace.diverged(trace.fetch(1, 2, 15, 1, 0), 20, 0, 10);
        trace.at(100, 2).fetch(1, 2, 10, 1, 0);

        history = "header\n5: replica 1 orders-0 start=9 hw=10 9=1";
        assertLegal();

        history = history.replace("hw=10", "hw=15");
        assertBroken(
                diverging,
                "premature-commit: broker 1 raised the high watermark of orders-0 to 15 as a follower, before it had"
                        + " truncated offsets 10-14, which leader 2 does not have");
    }

    @Test
    void aReplicaReadFromBeforeALossOfDataSaysNothingAboutALaterDivergence() {
        history = """
                header unclean-leader-election=true
                5: replica 1 orders-0 start=14 hw=15 14=1
                nemesis: wipe f begin 1
                nemesis: wipe f end 1
                """;
        trace.state(1, 0, 1);
        trace.at(100, 4).state(2, 1, 2);
        trace.fetched(trace.fetch(3, 2, 0, 1, -1), 0, batch(0, 9, 1));
        trace.fetched(trace.fetch(1, 2, 0, 1, -1), 0, batch(0, 19, 1));
        trace.fetch(1, 2, 20, 1, 1);
        trace.state(2, 1, 1, 2, 3);
        trace.state(3, 2, 1, 3);
        trace.diverged(trace.fetch(1, 3, 20, 2, 1), 0, 1, 10);
        trace.fetch(1, 3, 10, 2, 1);
        assertLegal();
    }

    @Test
    void aNewLeaderReturnsNoEndOffsetBelowACommittedRecord() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        reportHighWatermark(2, 1, 0); // a Fetch response may lag
        trace.fetch(1, 2, 10, 1, 0);
        trace.fetch(3, 2, 10, 1, 0);
        assertLegal();

        TraceMessage low = endOffset(2, 1, 0, false);
        String expected = "premature-end-offset: broker 2, the new leader of orders-0, returned the end offset 0 before"
                + " its high watermark had reached 10, which an earlier leader had committed";
        assertEquals(
                Optional.of(Mechanism.HIGH_WATERMARK_CAUGHT_UP),
                assertBroken(low, expected).mechanism());
        endOffset(2, 1, 0, false);
        assertEquals(
                Optional.of(Mechanism.HIGH_WATERMARK_STILL_BEHIND),
                assertBroken(low, expected).mechanism());
    }

    @Test
    void aLowEndOffsetIsReportedOnceForEachLeader() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        for (int leader = 2; leader <= 3; leader++) {
            trace.state(leader, leader - 1, 1, 2, 3);
            endOffset(leader, leader - 1, 0, false);
            endOffset(leader, leader - 1, 0, false);
        }
        assertEquals(2, verdict().count(AnomalyKind.PREMATURE_END_OFFSET));
    }

    @Test
    void aHighWatermarkIsStillBehindUntilEveryFollowerHasFetched() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        trace.fetch(1, 2, 10, 1, 0);

        TraceMessage low = endOffset(2, 1, 0, false);
        String expected = "premature-end-offset: broker 2, the new leader of orders-0, returned the end offset 0 before"
                + " its high watermark had reached 10, which an earlier leader had committed";
        assertEquals(
                Optional.of(Mechanism.HIGH_WATERMARK_STILL_BEHIND),
                assertBroken(low, expected).mechanism());
    }

    @ParameterizedTest
    @CsvSource({"DATA, 1", "TRANSACTIONAL, 0"})
    void onlyATransactionExplainsALowStableOffset(TracedBatch.Kind kind, long violations) {
        trace.state(1, 0, 1, 2);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, new TracedBatch(0, 9, 0, 1, 10, 7, 0, 0, kind));
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10);
        trace.state(2, 1, 1, 2);
        endOffset(2, 1, 0, true);
        assertEquals(violations, verdict().count(AnomalyKind.PREMATURE_END_OFFSET));
    }

    @Test
    void aCommittedOffsetIsNotOutOfRange() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        trace.fetchFailed(trace.fetch(CLIENT, 2, 11, 1, -1), "OFFSET_OUT_OF_RANGE");
        assertLegal();

        assertBroken(
                trace.fetchFailed(trace.fetch(CLIENT, 2, 10, 1, -1), "OFFSET_OUT_OF_RANGE"),
                "premature-end-offset: broker 2, the new leader of orders-0, told a consumer that offset 10 is out of"
                        + " range, although an earlier leader had raised the high watermark to 10");
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "5, 1"})
    void aRequestedDeletionExplainsAnOffsetOutOfRangeAtTheEndOfTheTrace(long fetchOffset, int violations) {
        history = "header\nnemesis: delete-records f1 begin orders-0 effects record-deletion=orders-0<5";
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        trace.at(1_000, 1);
        trace.fetchFailed(trace.fetch(CLIENT, 2, fetchOffset, 1, -1), "OFFSET_OUT_OF_RANGE");

        assertEquals(violations, verdict().count(AnomalyKind.PREMATURE_END_OFFSET));
    }

    @Test
    void aDeletedOffsetIsOutOfRangeBeforeTheTraceShowsTheDeletion() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.state(2, 1, 1, 2, 3);
        trace.fetchFailed(trace.fetch(CLIENT, 2, 3, 1, -1), "OFFSET_OUT_OF_RANGE");
        reportLogStart(2, 0);
        assertEquals(1, verdict().count(AnomalyKind.PREMATURE_END_OFFSET));

        reportLogStart(2, 5);
        assertLegal();

        assertBroken(
                trace.fetch(3, 2, 7, 1, 0),
                "unsafe-truncation: broker 3 truncated the committed offsets 7-9 of orders-0");
    }

    @Test
    void aStalledHighWatermarkIsReportedOnlyAsTheCauseOfUnavailability() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.at(1000, 0).produce(1, -1, 1);
        TraceMessage shrunk = trace.altered(trace.alter(1, 0, 1), MessageBody.NO_ERROR);
        trace.at(8001, 0);
        trace.fetched(trace.fetch(CLIENT, 1, 10, 0, -1), 10);
        String header = "header min-insync-replicas=1 max-unavailable-ms=6000\n";

        history = header;
        assertLegal();

        history = header + "1: send orders-0 1 @ 9\n@1s\n1: send orders-0 2\n@12s\n1: ok 10";
        assertBroken(
                shrunk,
                "stalled-high-watermark: broker 1 did not raise the high watermark of orders-0 when the ISR became [1]:"
                        + " a write was waiting, and 7.0 s later it was still 10");

        history = history.replace("replicas=1", "replicas=2");
        assertLegal();
    }

    @Test
    void aLastStableOffsetIsCommittedToo() {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        endOffset(1, 0, 10, true);
        assertLegal();

        endOffset(1, 0, 15, true);
        assertEquals(1, verdict().count(AnomalyKind.PREMATURE_COMMIT));
    }

    private TraceMessage endOffset(int leader, int epoch, long offset, boolean readCommitted) {
        var query = new ListOffsetsApi.Query("orders-0", ListOffsetsApi.LATEST, -1);
        var result = new ListOffsetsApi.Result("orders-0", MessageBody.NO_ERROR, offset, epoch);
        return trace.respond(
                trace.request(CLIENT, leader, new ListOffsetsApi.Request(-1, readCommitted, List.of(query))),
                new ListOffsetsApi.Response(List.of(result)));
    }
}
