package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static io.sunder.histories.trace.TraceBuilder.batch;

import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceMessage;
import org.junit.jupiter.api.Test;

/** Tests what the invariants permit only because of tiered storage. */
class TieredInvariantsTest extends TracedRun {
    private static final String READ_OF_NINE =
            "premature-commit: broker 2 returned offset 9 of orders-0 to a consumer, although ISR member 3 lacked"
                    + " offsets 5-9";

    private void tier() {
        trace.metadata(new MetadataChange.Config("orders", -1, "remote.storage.enable", "true"));
    }

    /** Broker 1 has committed ten records without broker 3, which is then elected with none of its own. */
    private void thirdIsElectedAfter(String error) {
        tier();
        trace.state(1, 0, 1, 2);
        commitTen(2);
        trace.fetchFailed(trace.fetch(3, 1, 0, 0, -1), error);
        trace.state(3, 1, 3);
    }

    @Test
    void aFollowerCanHaveRecordsThatItTookFromTheRemoteStore() {
        thirdIsElectedAfter("OFFSET_MOVED_TO_TIERED_STORAGE");
        trace.fetched(trace.fetch(2, 3, 10, 1, 0), 10);
        assertLegal();
    }

    @Test
    void anotherErrorGivesAFollowerNoRecords() {
        thirdIsElectedAfter("UNKNOWN_SERVER_ERROR");
        TraceMessage fetch = trace.fetch(2, 3, 10, 1, 0);
        trace.fetched(fetch, 10);
        assertBroken(
                fetch,
                "missed-truncation: broker 2 continued to replicate orders-0 without truncating offsets 0-9, where"
                        + " its log differs from that of leader 3");
    }

    @Test
    void theNextFetchShowsThatAFollowerHasNotRebuiltItsState() {
        tier();
        trace.state(1, 0, 1, 2, 3);
        trace.fetchFailed(trace.fetch(3, 1, 0, 0, -1), "OFFSET_MOVED_TO_TIERED_STORAGE");
        trace.fetch(3, 1, 0, 0, -1);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0, 9, 0));
        assertBroken(
                trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10),
                "premature-commit: broker 1 raised the high watermark of orders-0 to 10, although ISR member 3 lacked"
                        + " offsets 0-9");
    }

    /**
     * Broker 3 has five of ten records. Broker 2 becomes the leader with the high watermark 5, and returns all ten.
     *
     * @param committed whether broker 1 committed all ten while broker 3 was outside the ISR
     */
    private TraceMessage secondReadsBeyondItsHighWatermark(boolean committed) {
        trace.state(1, 0, 1, 2, 3);
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 0, batch(0, 4, 0));
        trace.fetch(3, 1, 5, 0, 0);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0, 4, 0));
        trace.fetched(trace.fetch(2, 1, 5, 0, 0), 5, batch(5, 9, 0));
        trace.fetch(2, 1, 10, 0, 0);
        if (committed) {
            trace.state(1, 0, 1, 2);
        }
        trace.state(2, 1, 2, 3);
        return trace.fetched(trace.fetch(CLIENT, 2, 0, 1, -1), 5, batch(0, 4, 0), batch(5, 9, 0));
    }

    @Test
    void aRemoteSegmentCanEndBeyondTheHighWatermarkOfTheBrokerThatReadsIt() {
        tier();
        secondReadsBeyondItsHighWatermark(true);
        assertLegal();
    }

    @Test
    void aRemoteSegmentHasOnlyCommittedRecords() {
        tier();
        assertBroken(secondReadsBeyondItsHighWatermark(false), READ_OF_NINE);
    }

    @Test
    void aTopicWithoutTieringIsReadOnlyBelowTheHighWatermark() {
        assertBroken(secondReadsBeyondItsHighWatermark(true), READ_OF_NINE);
    }
}
