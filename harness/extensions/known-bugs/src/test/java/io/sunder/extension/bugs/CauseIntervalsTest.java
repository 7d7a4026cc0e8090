package io.sunder.extension.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TransactionApi;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The traces of a known bug explain nothing that they cannot have caused, because they came too early or too late. */
class CauseIntervalsTest {
    @TempDir
    private Path directory;

    private String ticket(String history, List<DumpedBatch> log) {
        String text =
                SyntheticRun.header("4.4.0").replace('\'', '"') + String.join("\n", HistoryText.lines(history)) + "\n";
        return Signatures.of(SyntheticRun.write(directory, text, log), Optional.of(directory))
                .get(0)
                .signature()
                .bugs()
                .stream()
                .findFirst()
                .orElse("new");
    }

    /** Value 2 lacks its abort marker, and the next transaction of its producer commits it. */
    @ParameterizedTest
    @CsvSource({"FIRST, KAFKA-20734", "SECOND, new", "THIRD, new"})
    void anOutageSkipsAMarkerOnlyBeforeTheNextCommit(String place, String expected) {
        String history = """
                controller: orders-0 1 epoch=0 isr=1,2
                1: begin orders-0 2
                # FIRST
                1: abort
                1: crash
                2: txn orders-0 3 @ 1
                # SECOND
                20: read orders-0 0=2 1=3
                # THIRD
                """.replace("# " + place, """
                        controller: orders-0 1 epoch=0 isr=1,2
                        controller: orders-0 1 epoch=0 isr=1,2
                        controller: orders-0 -1 epoch=1 isr=1,2
                        controller: orders-0 1 epoch=2 isr=1,2""");

        assertEquals(expected, ticket(history, ShippedBaselineTest.dump("2:0 3:2 COMMIT:3")));
    }

    /** A commit is held and retried. A later transaction that its producer aborts is committed. */
    @ParameterizedTest
    @CsvSource({"true, 2, KAFKA-17754", "false, 2, new", "true, 1, new"})
    void anEndTxnIsPendingUntilItIsDiscardedOrItsCoordinatorExits(boolean delivered, int exitingNode, String expected) {
        var commit = new TransactionApi.Request(
                "EndTxn", List.of(new TransactionApi.Step(TransactionApi.Action.COMMIT, "pay", 7, 0, "", List.of())));
        TraceBuilder trace = new TraceBuilder().version(4).at(0, 1).next(TraceMessage.Handling.HELD);
        TraceMessage held = trace.request(TraceBuilder.CLIENT, 1, commit);
        trace.request(TraceBuilder.CLIENT, 1, commit);
        trace.deliver(held, delivered);
        trace.write(directory.resolve(TraceFile.NAME));
        String history = """
                node: N started
                1: txn orders-1 1 @ 0
                node: N exited harness
                node: N started
                1: begin orders-0 2
                1: abort
                20: read orders-0 0=2
                """.replace("N", Integer.toString(exitingNode));

        assertEquals(expected, ticket(history, ShippedBaselineTest.dump("2:0 COMMIT:0")));
    }

    /** Broker 1 misses epoch 1, and begins epoch 2 with one record. Value 1 is read at offset 0, and then replaced. */
    @ParameterizedTest
    @CsvSource({"FIRST, kafka-missed-epoch", "SECOND, new"})
    void aMissedEpochLosesOnlyEarlierRecords(String place, String expected) {
        String history = """
                controller: orders-0 1 epoch=0 isr=1,2
                observer: orders-0 1 epoch=0 leo=0 hw=0 leader
                # FIRST
                controller: orders-0 2 epoch=1 isr=1,2
                observer: orders-0 2 epoch=1 leo=0 hw=0 leader
                controller: orders-0 1 epoch=2 isr=1,2
                observer: orders-0 1 epoch=2 leo=1 hw=0 leader
                # SECOND
                1: ok 0
                20: read orders-0 0=1
                controller: orders-0 2 epoch=3 isr=1,2
                1: send orders-0 2 @ 0
                21: end orders-0=1
                21: assign-beginning orders-0
                21: read orders-0 0=2
                """.replace("# " + place, "1: send orders-0 1");

        assertEquals(expected, ticket(history, List.of()));
    }
}
