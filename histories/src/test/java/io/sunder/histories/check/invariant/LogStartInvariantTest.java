package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceMessage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogStartInvariantTest extends TracedRun {
    private static final String FELL =
            "log-start-regression: the log start offset of orders-0 on broker 2 fell from 6 to 0 without a crash";

    @BeforeEach
    void replicate() {
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
    }

    /** Runs the trace after the given events of the history. */
    private TraceMessage fallAfter(String events) {
        history += "\n" + events;
        trace.at(1, events.lines().count());
        fetch(2, 10, 6);
        return fetch(2, 10, 0);
    }

    private TraceMessage fetch(int follower, long offset, long logStartOffset) {
        var position = new FetchApi.Position("orders-0", offset, 0, 0, logStartOffset, 1);
        return trace.request(follower, 1, new FetchApi.Request(follower, -1, false, 500, 1, 1, List.of(position)));
    }

    @Test
    void aGracefulRestartKeepsTheLogStartOffset() {
        assertBroken(fallAfter("nemesis: stop f begin 2\nnemesis: stop f end 2"), FELL);
    }

    @Test
    void aCrashOfAnotherBrokerExplainsNothing() {
        assertBroken(fallAfter("nemesis: kill f begin 3\nnemesis: kill f end 3"), FELL);
    }

    @Test
    void aCrashReturnsToTheLastCheckpoint() {
        fallAfter("nemesis: kill f begin 2\nnemesis: kill f end 2");
        assertLegal();
    }

    private TraceMessage fallAfterStop(String exit) {
        return fallAfter("node: 2 started 1\nnemesis: stop f begin 2 ?\nnode: 2 exited harness 1 " + exit
                + "\nnode: 2 started 2\nnemesis: stop f end 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"143 starting", "137"})
    void aStopDuringStartUpOrWithATimeoutIsACrash(String exit) {
        fallAfterStop(exit);
        assertLegal();
    }

    @ParameterizedTest
    @ValueSource(strings = {"143", "1"})
    void aBrokerThatWasReadyMustShutDown(String exit) {
        assertBroken(fallAfterStop(exit), FELL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill f begin 2 ?", "wipe f begin 2 ?", "error f begin 2 effects exit=2"})
    void aFaultThatDidNotEndTheBrokerExplainsNothing(String begin) {
        assertBroken(fallAfter("node: 2 started 1\nnemesis: " + begin + "\nnemesis: kill f end 2"), FELL);
    }

    @Test
    void aFutureLogHasItsOwnLogStartOffset() {
        fallAfter("nemesis: move-replicas f begin 2 effects log-dir-move=2\nnemesis: move-replicas f end 2");
        assertLegal();
    }

    @Test
    void replicasDeleteIndependently() {
        fetch(2, 10, 6);
        fetch(3, 10, 0);
        assertLegal();
    }

    @Test
    void aFollowerThatRebuildsItsLogAdoptsTheLogStartOffsetOfItsLeader() {
        trace.fetched(fetch(3, 10, 0), 10, batch(10, 19, 0));
        trace.fetchFailed(fetch(2, 10, 6), "OFFSET_MOVED_TO_TIERED_STORAGE");
        fetch(2, 10, 6);
        fetch(2, 15, 0);
        assertLegal();
    }
}
