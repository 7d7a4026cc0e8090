package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.MessageBody.NO_ERROR;

import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoneLeaderTest extends TracedRun {
    private static final String STALLED =
            "stalled-high-watermark: broker 1 did not raise the high watermark of orders-0"
                    + " when the ISR became [1]: a write was waiting, and 1.1 s later it was still 10";

    @BeforeEach
    void waitForFollowers() {
        history = "header min-insync-replicas=1";
        headerFields = """
                "tested":{"runtime":"simulation","broker":{"name":"kafka"},\
                "settings":{"broker":{"replica.lag.time.max.ms":{"value":"1000"}}}},""";
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
        trace.at(100, 0).produce(1, -1, 1);
    }

    private TraceMessage shrink() {
        return trace.altered(trace.at(1100, 0).alter(1, 0, 1), NO_ERROR);
    }

    private void report(long millis, long highWatermark) {
        trace.at(millis, 0);
        reportHighWatermark(1, 0, highWatermark);
    }

    @Test
    void itMustCommitWithinTheLagTime() {
        TraceMessage shrunk = shrink();
        report(2100, 10);
        assertLegal();

        report(2200, 10);
        assertBroken(shrunk, STALLED);
    }

    @Test
    void aRaisedHighWatermarkIsLegal() {
        shrink();
        report(2200, 11);
        assertLegal();
    }

    @Test
    void timeProvesNothingOnProcesses() {
        headerFields = headerFields.replace("simulation", "processes");
        shrink();
        report(2200, 10);
        assertLegal();
    }

    @Test
    void aPausedLeaderMayBeLate() {
        history += "\nnemesis: pause f begin 1\nnemesis: pause f end 1";
        TraceMessage shrunk = shrink();
        report(2200, 10);
        assertLegal();

        history = history.replace("begin 1", "begin 2").replace("end 1", "end 2");
        assertBroken(shrunk, STALLED);
    }

    @Test
    void aFollowerThatFetchesMayHaveCaughtUpAgain() {
        TraceMessage request = trace.at(1100, 0).alter(1, 0, 1);
        trace.fetch(2, 1, 10, 0, 0);
        trace.altered(request, NO_ERROR);
        report(2200, 10);
        assertLegal();
    }

    @Test
    void aRecentFetchMayHaveFollowedTheDecisionToShrink() {
        trace.at(1000, 0).fetch(2, 1, 10, 0, 0);
        shrink();
        report(2200, 10);
        assertLegal();
    }

    @Test
    void aHeldFetchHasNotReachedTheLeader() {
        trace.at(1000, 0).next(Handling.HELD).fetch(2, 1, 10, 0, 0);
        TraceMessage shrunk = shrink();
        report(2200, 10);
        assertBroken(shrunk, STALLED);
    }

    @Test
    void aLeaderThatRetriesMayNotReadTheResponse() {
        TraceMessage first = trace.at(1100, 0).alter(1, 0, 1);
        trace.alter(1, 0, 1);
        trace.altered(first, NO_ERROR);
        report(2200, 10);
        assertLegal();
    }

    @Test
    void nothingIsCommittedBelowARaisedMinimum() {
        history += "\ncontract: orders min-insync-replicas=2";
        shrink();
        report(2200, 10);
        assertLegal();
    }
}
