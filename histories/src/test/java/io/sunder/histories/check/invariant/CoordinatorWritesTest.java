package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CoordinatorWritesTest extends TracedRun {
    private static final String PREMATURE = "premature-commit: broker 1 acknowledged OffsetCommit, whose record is at"
            + " offset 10 or later of __consumer_offsets-0, although ISR member 2 lacked offset 10";

    /** Broker 1 is the coordinator, and broker 2 has all ten records when a commit arrives. */
    private TraceMessage commit() {
        trace.partition("__consumer_offsets-0").state(1, 0, 1, 2);
        commitTen(2);
        return requestCommit();
    }

    private TraceMessage requestCommit() {
        var offsets = List.of(new GroupApi.Offset("orders-0", 5, 0));
        return trace.request(
                TraceBuilder.CLIENT, 1, new GroupApi.Request("OffsetCommit", "g", "m", 1, "", -1, -1, offsets));
    }

    private TraceMessage respond(TraceMessage commit, String error) {
        var results = List.of(new GroupApi.Result("orders-0", error, "", -1));
        return trace.respond(commit, new GroupApi.Response("OffsetCommit", MessageBody.NO_ERROR, results));
    }

    /** Broker 2 is elected without the commit's record, and broker 1 replaces it with one of the new epoch. */
    private void coordinatorTruncatesAndCatchesUp() {
        trace.state(2, 1, 1, 2);
        trace.diverged(trace.fetch(1, 2, 11, 1, 0), 10, 0, 10);
        trace.fetched(trace.fetch(1, 2, 10, 1, 0), 10, batch(10, 10, 1));
        trace.fetched(trace.fetch(1, 2, 11, 1, 1), 11);
    }

    /** A commit arrives after offset 12 was sent. Broker 1 truncates to 10, is elected again, and sends offset 10. */
    private TraceMessage commitThatWaitsForReelection() {
        trace.partition("__consumer_offsets-0").state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.fetched(trace.fetch(3, 1, 10, 0, 0), 10, batch(10, 12, 0));
        TraceMessage commit = requestCommit();
        trace.state(2, 1, 1, 2);
        trace.diverged(trace.fetch(1, 2, 13, 1, 0), 10, 0, 10);
        trace.fetched(trace.fetch(1, 2, 10, 1, 0), 10);
        trace.state(1, 2, 1, 2);
        trace.fetched(trace.fetch(2, 1, 10, 2, 0), 10, batch(10, 10, 2));
        return commit;
    }

    @Test
    void aCommitThatWaitsForReelectionMayGetALowerOffset() {
        TraceMessage commit = commitThatWaitsForReelection();
        trace.fetch(2, 1, 11, 2, 2);
        respond(commit, MessageBody.NO_ERROR);
        assertLegal();
    }

    @Test
    void reelectionAloneDoesNotCompleteACommit() {
        assertBroken(
                respond(commitThatWaitsForReelection(), MessageBody.NO_ERROR),
                "premature-commit: broker 1 acknowledged OffsetCommit, whose record is at offset 13 or later of"
                        + " __consumer_offsets-0, although ISR member 2 lacked offsets 11-13; it had become a follower"
                        + " in between");
    }

    @Test
    void aCommitIsNotAcknowledgedBeforeItIsReplicated() {
        FaultyStep step = assertBroken(respond(commit(), MessageBody.NO_ERROR), PREMATURE);
        assertEquals(Optional.empty(), step.mechanism());
    }

    @Test
    void aReplicatedCommitMayBeAcknowledgedEvenAfterAnElection() {
        TraceMessage commit = commit();
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 10, 0));
        trace.fetch(2, 1, 11, 0, 0);
        trace.state(2, 1, 1, 2);
        trace.fetched(trace.fetch(1, 2, 11, 1, 0), 11);
        respond(commit, MessageBody.NO_ERROR);
        assertLegal();
    }

    @Test
    void aCoordinatorThatIsAloneInTheIsrNeedsNoFollower() {
        TraceMessage commit = commit();
        trace.state(1, 0, 1);
        respond(commit, MessageBody.NO_ERROR);
        assertLegal();
    }

    /** As in KAFKA-20634. */
    @Test
    void theHighWatermarkOfASuccessorDoesNotCompleteATruncatedCommit() {
        TraceMessage commit = commit();
        coordinatorTruncatesAndCatchesUp();
        FaultyStep step = assertBroken(
                respond(commit, MessageBody.NO_ERROR), PREMATURE + "; it had become a follower in between");
        assertEquals(Optional.of(Mechanism.ACKNOWLEDGED_AS_FOLLOWER), step.mechanism());
    }

    @Test
    void aTruncatedCommitMayFail() {
        TraceMessage commit = commit();
        coordinatorTruncatesAndCatchesUp();
        respond(commit, "NOT_COORDINATOR");
        assertLegal();
    }
}
