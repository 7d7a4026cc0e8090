package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.cluster.evidence.ReplicaDump.EpochStart;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signature of an aborted read, if the cleaner has removed the next offset before anyone fetched it. */
class AcknowledgedBatchesTest {
    private static final String HISTORY = """
            controller: orders-0 1 epoch=0 isr=1,2
            1: txn orders-0 10 of x
            controller: orders-0 -1 epoch=1 isr=1,2
            1: fail
            controller: orders-0 1 epoch=2 isr=1,2
            1: txn orders-0 11 of y @ 2
            2: read orders-0 0=10 2=11
            """;

    @TempDir
    Path run;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the removed offset had a record        | 1 | 100 | NONE              | KAFKA-20734
            that record was rejected               | 1 | 100 | REQUEST_TIMED_OUT | new
            it was written in another leader epoch | 1 | 1   | NONE              | new
            its broker did not lead                | 2 | 100 | NONE              | new
            """)
    void aRemovedOffsetMayHaveBeenTheMarkerUnlessARecordWasAcknowledgedThere(
            String name, int broker, long eventsBefore, String error, String expected) throws IOException {
        TraceBuilder trace = new TraceBuilder().at(1, eventsBefore);
        TraceMessage request = trace.produce(broker, -1, 1);
        trace.respond(request, new ProduceApi.Response(0, List.of(new ProduceApi.Result("orders-0", error, 1, 0))));
        trace.write(run.resolve(TraceFile.NAME));
        String history = "{'contract':{'cleanup-policy':'compact'},"
                + SyntheticRun.header("4.4.0").substring(1) + String.join("\n", HistoryText.lines(HISTORY)) + "\n";
        CheckedHistory checked = SyntheticRun.write(run, history.replace('\'', '"'), List.of());
        List<DumpedBatch> log = List.of(
                new DumpedBatch(0, 0, 0, 0, 70, 0, 0, 0, true, "committed", Map.of(0L, 10L)),
                new DumpedBatch(1, 2, 2, 2, 70, 1, 0, 0, true, "committed", Map.of(2L, 11L)),
                new DumpedBatch(2, 3, 3, 2, 70, 2, -1, 0, true, "COMMIT marker", Map.of()));
        List<EpochStart> epochs = List.of(new EpochStart(0, 0), new EpochStart(2, 1));
        SyntheticRun.writeDump(run, 1, "orders-0", new ReplicaDump(0, 4, 3, epochs, log, List.of()));

        assertThat(Baseline.kafka()
                        .classify(
                                Signatures.of(checked, Optional.of(run)),
                                "any",
                                checked.verdict().provenance()))
                .extracting(group -> group.ticket().orElse("new"))
                .containsExactly(expected);
    }
}
