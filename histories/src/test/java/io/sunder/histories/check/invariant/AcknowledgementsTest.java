package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import org.junit.jupiter.api.Test;

/** Acknowledgements by a broker that was deposed and elected again while the request waited. */
class AcknowledgementsTest extends TracedRun {
    private static final TracedBatch OF_ANOTHER_PRODUCER =
            new TracedBatch(10, 14, 1, 0, 5, 7, 0, 0, TracedBatch.Kind.DATA);

    /** Broker 1 receives five records, truncates them for broker 2, fetches a batch instead, and leads again. */
    private TraceMessage requestBefore(TracedBatch replacement, boolean unclean) {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        TraceMessage request = trace.produce(1, -1, 5);
        if (unclean) {
            trace.state(1, 0, 1);
            trace.state(2, 1, 2);
        } else {
            trace.state(2, 1, 1, 2);
        }
        trace.diverged(trace.fetch(1, 2, 15, 1, 0), 10, 0, 10);
        trace.fetched(trace.fetch(1, 2, 10, 1, 0), 10, replacement);
        trace.fetched(trace.fetch(1, 2, 15, 1, 1), 15);
        trace.state(2, 1, 1, 2);
        trace.state(1, 2, 1, 2);
        trace.fetched(trace.fetch(2, 1, 15, 2, 1), 15);
        return request;
    }

    private void assertViolations(int expected, AnomalyKind kind) {
        assertEquals(expected, verdict().count(kind), verdict()::toPrettyJson);
    }

    @Test
    void aBatchThatWasReplacedIsNotCommitted() {
        trace.produced(requestBefore(OF_ANOTHER_PRODUCER, false), 10);
        assertViolations(1, AnomalyKind.PREMATURE_COMMIT);
    }

    @Test
    void aRetryMayHaveWrittenTheSameBatchToItsOffset() {
        trace.produced(requestBefore(batch(10, 14, 1), false), 10);
        assertLegal();
    }

    @Test
    void theRequestMayHaveBeenHandledInTheNewEpoch() {
        TraceMessage request = requestBefore(OF_ANOTHER_PRODUCER, false);
        trace.fetched(trace.fetch(2, 1, 15, 2, 1), 15, batch(15, 19, 2));
        trace.fetch(2, 1, 20, 2, 2);
        trace.produced(request, 15);
        assertLegal();
    }

    @Test
    void aLateResponseMayAcknowledgeWhatAnUncleanElectionRemoved() {
        history = "header unclean-leader-election=true min-insync-replicas=1";
        trace.produced(requestBefore(OF_ANOTHER_PRODUCER, true), 10);
        assertLegal();
    }

    @Test
    void oneOfThePossibleLeadershipsMustHaveHadEnoughCopies() {
        trace.state(1, 0, 1, 2);
        commitTen(2);
        TraceMessage request = trace.produce(1, -1, 5);
        trace.state(2, 1, 1, 2);
        trace.fetched(trace.fetch(1, 2, 10, 1, 0), 10);
        trace.state(1, 2, 1);
        trace.produced(request, 10);
        assertViolations(1, AnomalyKind.UNDER_REPLICATED_ACK);

        history = "header min-insync-replicas=1";
        assertLegal();
    }
}
