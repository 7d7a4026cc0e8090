package io.sunder.extension.bugs;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.trace.TransactionApi.Action;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Producer 7 sends offset 3 of {@code orders-0} in epoch 1, and that offset later has the wrong outcome. */
class SkippedOffsetMarkersTest {
    private static final String OFFSETS = "__consumer_offsets-0";

    private final TraceBuilder trace = new TraceBuilder().partition(OFFSETS);

    @TempDir
    private Path directory;

    private void commit(int epoch) {
        sendOffset(epoch);
        end(Action.COMMIT, epoch);
    }

    private void sendOffset(int epoch) {
        List<GroupApi.Offset> offsets = List.of(new GroupApi.Offset("orders-0", 3, 0));
        trace.request(CLIENT, 1, new GroupApi.Request("TxnOffsetCommit", "g", "m", 1, "pay", 7, epoch, offsets));
    }

    private void end(Action outcome, int epoch) {
        trace.request(CLIENT, 2, request("EndTxn", outcome, epoch));
    }

    private void marker(Action outcome, int epoch) {
        var written = new TransactionApi.Result(OFFSETS, MessageBody.NO_ERROR, "", 7);
        trace.respond(
                trace.request(2, 1, request("WriteTxnMarkers", outcome, epoch)),
                new TransactionApi.Response("WriteTxnMarkers", MessageBody.NO_ERROR, -1, -1, List.of(written)));
    }

    private static TransactionApi.Request request(String api, Action action, int epoch) {
        return new TransactionApi.Request(api, List.of(new TransactionApi.Step(action, "", 7, epoch, "", List.of())));
    }

    private void outage() {
        trace.state(-1, 1, 1);
        trace.state(1, 2, 1);
    }

    private Optional<Long> causeOfLostCommit(String partition) {
        return SkippedOffsetMarkers.in(trace.write(directory.resolve(TraceFile.NAME)))
                .ofLostCommit(new Violation(AnomalyKind.LOST_COMMIT, partition, -1, Records.NONE, 100, 200));
    }

    @Test
    void aMarkerOfALaterEpochShowsThatOneWasSkipped() {
        commit(1);
        outage();
        marker(Action.ABORT, 3);

        assertThat(causeOfLostCommit("orders-0")).isPresent();
        assertThat(causeOfLostCommit("orders-1")).isEmpty();
    }

    private Optional<Long> causeOfTwiceProcessed(long offset) {
        return SkippedOffsetMarkers.in(trace.write(directory.resolve(TraceFile.NAME)))
                .ofTwiceProcessed(
                        new Violation(AnomalyKind.TWICE_PROCESSED, "orders-0", offset, Records.NONE, 100, 200));
    }

    @Test
    void aDroppedCommitExplainsThatItsRecordsAreProcessedAgain() {
        commit(1);
        outage();
        marker(Action.ABORT, 3);
        commit(3);
        marker(Action.COMMIT, 4);

        assertThat(causeOfTwiceProcessed(2)).isPresent();
        assertThat(causeOfTwiceProcessed(3)).isEmpty();
    }

    @Test
    void aDroppedCommitDoesNotExplainTwoLaterOnes() {
        commit(1);
        outage();
        marker(Action.ABORT, 3);
        commit(3);
        marker(Action.COMMIT, 4);
        commit(4);

        assertThat(causeOfTwiceProcessed(2)).isEmpty();
    }

    @Test
    void aLaterCommitMarkerDropsNoOffset() {
        commit(1);
        outage();
        marker(Action.COMMIT, 3);
        commit(3);

        assertThat(causeOfTwiceProcessed(2)).isEmpty();
    }

    private Optional<Long> causeOfSkipTo(long offset) {
        return SkippedOffsetMarkers.in(trace.write(directory.resolve(TraceFile.NAME)))
                .ofLostProcessing(
                        new Violation(AnomalyKind.LOST_PROCESSING, "orders-0", 0, Records.NONE, 100, 200), offset);
    }

    @Test
    void aSkippedAbortMarkerExplainsOnlyASkipToItsOffset() {
        sendOffset(1);
        end(Action.ABORT, 1);
        outage();
        marker(Action.COMMIT, 5);

        assertThat(causeOfSkipTo(3)).isPresent();
        assertThat(causeOfSkipTo(4)).isEmpty();
        assertThat(causeOfLostCommit("orders-0")).isEmpty();
    }

    @Test
    void aLaterAbortMarkerCommitsNoOffset() {
        sendOffset(1);
        end(Action.ABORT, 1);
        outage();
        marker(Action.ABORT, 3);
        marker(Action.COMMIT, 4);

        assertThat(causeOfSkipTo(3)).isEmpty();
    }

    @Test
    void theMarkerOfATimedOutTransactionPrecedesTheProducersAbort() {
        sendOffset(1);
        marker(Action.ABORT, 2);
        end(Action.ABORT, 1);
        outage();
        marker(Action.COMMIT, 3);

        assertThat(causeOfSkipTo(3)).isEmpty();
    }

    @Test
    void anEarlierOutageDoesNotExplainTheMissingMarker() {
        outage();
        commit(1);
        marker(Action.ABORT, 3);

        assertThat(causeOfLostCommit("orders-0")).isEmpty();
    }

    @Test
    void aLaterCommitWithItsMarkerIsNotExplained() {
        commit(1);
        outage();
        commit(2);
        marker(Action.COMMIT, 3);

        assertThat(causeOfLostCommit("orders-0")).isEmpty();
    }
}
