package io.sunder.harness.signature;

import static io.sunder.histories.trace.TraceBuilder.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.signature.ReversedOutcomes.DoubtfulOutcome;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.trace.TransactionApi.Action;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 2 becomes the coordinator at 100 ms, with the high watermark 10 and the log end 12, and truncates at 300 ms. */
class ReversedOutcomesTest {
    private static final String HISTORY = """
            {'index':0,'time':400000000,'process':'observer','type':'info','f':'replica','value':{'__transaction_state-0':\
            {'replica':2,'at':100000000,'role':'leader','epoch':1,'leo':12,'hw':10}}}
            {'index':1,'time':400000000,'process':'observer','type':'info','f':'replica','value':{'__transaction_state-0':\
            {'replica':2,'at':300000000,'truncated-to':%d}}}
            {'index':2,'time':400000000,'process':'observer','type':'info','f':'controller','value':{'__transaction_state-0':\
            {'leader':3,'epoch':2,'isr':[1,2,3]},'__transaction_state-1':{'leader':1,'epoch':2,'isr':[1,2,3]}}}
            """;

    private final TraceBuilder trace = new TraceBuilder();

    @TempDir
    private Path directory;

    private void send(int millis, int from, String api, Action action, int epoch) {
        var step = new TransactionApi.Step(action, "", 7, epoch, "", List.of());
        trace.at(millis, 0).request(from, 1, new TransactionApi.Request(api, List.of(step)));
    }

    private static String role(int index, int partition, int millis, String role) {
        return ("{'index':%d,'time':400000000,'process':'observer','type':'info','f':'replica','value':"
                        + "{'__transaction_state-%d':{'replica':2,'at':%d000000,'role':'%s','epoch':2,'leo':10,'hw':10}}}\n")
                .formatted(index, partition, millis, role);
    }

    private List<DoubtfulOutcome> reversals(int truncatedTo) {
        return reversals(truncatedTo, "");
    }

    private List<DoubtfulOutcome> reversals(int truncatedTo, String laterEvents) {
        TraceFile file = trace.write(directory.resolve(TraceFile.NAME));
        String history = SyntheticRun.header("4.4.0") + HISTORY.formatted(truncatedTo) + laterEvents;
        ClusterTimeline cluster = SyntheticRun.write(directory, history.replace('\'', '"'), List.of())
                .history()
                .cluster();
        return ReversedOutcomes.in(file, cluster, () -> SharedEpochs.in(file)).stream()
                .filter(DoubtfulOutcome::opposed)
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a commit and an abort                | 150 | 2 | COMMIT | ABORT  | 5 | 10 | true
            an abort and a commit                | 150 | 2 | ABORT  | COMMIT | 5 | 11 | true
            the same outcome again               | 150 | 2 | COMMIT | COMMIT | 5 | 10 | false
            the next transaction                 | 150 | 2 | COMMIT | ABORT  | 6 | 10 | false
            a marker before the election         |  50 | 2 | COMMIT | ABORT  | 5 | 10 | false
            a late marker without a resignation  | 350 | 2 | COMMIT | ABORT  | 5 | 10 | false
            a marker of another broker           | 150 | 1 | COMMIT | ABORT  | 5 | 10 | false
            only later records are truncated     | 150 | 2 | COMMIT | ABORT  | 5 | 12 | false
            committed records are also truncated | 150 | 2 | COMMIT | ABORT  | 5 |  9 | false
            """)
    void oppositeMarkersAreExplainedOnlyByTheTruncationOfUncommittedState(
            String name, int millis, int from, Action first, Action second, int epoch, int truncatedTo, boolean found) {
        send(millis, from, "WriteTxnMarkers", first, 5);
        send(380, 3, "WriteTxnMarkers", second, epoch);

        assertThat(reversals(truncatedTo))
                .as(name)
                .isEqualTo(found ? List.of(new DoubtfulOutcome(7, 4, first == Action.COMMIT, 0, true)) : List.of());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            it coordinates nothing           | 2 | 5 | 0 | 390 | true
            it has been elected again        | 2 | 5 | 0 | 320 | false
            it coordinates another partition | 2 | 5 | 1 |  50 | false
            the abort of another transaction | 2 | 6 | 0 | 390 | false
            a marker of another broker       | 1 | 5 | 0 | 390 | false
            """)
    void aFormerCoordinatorMaySendAQueuedMarkerAfterTheOppositeOne(
            String name, int from, int abortEpoch, int partition, int electedMillis, boolean found) {
        send(340, 3, "WriteTxnMarkers", Action.ABORT, abortEpoch);
        send(360, from, "WriteTxnMarkers", Action.COMMIT, 5);

        assertThat(reversals(10, role(3, 0, 290, "follower") + role(4, partition, electedMillis, "leader")))
                .as(name)
                .isEqualTo(found ? List.of(new DoubtfulOutcome(7, 4, true, 0, true)) : List.of());
    }

    private void commitInVersionOne() {
        trace.version(4);
        send(50, CLIENT, "EndTxn", Action.COMMIT, 5);
        send(150, 2, "WriteTxnMarkers", Action.COMMIT, 5);
    }

    @Test
    void inVersionOneTheAbortAfterATimeoutHasTheNextEpoch() {
        commitInVersionOne();
        send(380, 3, "WriteTxnMarkers", Action.ABORT, 6);

        assertThat(reversals(10)).containsExactly(new DoubtfulOutcome(7, 5, true, 0, true));
    }

    @Test
    void inVersionOneTheNextTransactionMayAbortInTheSameEpoch() {
        commitInVersionOne();
        send(200, CLIENT, "AddPartitionsToTxn", Action.ADD, 5);
        send(380, 3, "WriteTxnMarkers", Action.ABORT, 5);

        assertThat(reversals(10)).isEmpty();
    }
}
