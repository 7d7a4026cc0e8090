package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each known cause of duplicates has its smallest log, and near misses that must stay new. */
@Tag("ci")
class RejectedBatchesTest {
    private static final String THREE_RESENT = "1:0:0 2:0:1 3:0:2 1:1:0 2:1:1 3:1:2";

    @TempDir
    private Path directory;

    private String tickets(RunResult run) {
        assertThat(run.violations()).isNotEmpty();
        return Baseline.kafka()
                .classify(run.violations(), "synthetic", run.verdict().provenance())
                .stream()
                .map(group -> group.ticket().orElse("new"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the first batch was skipped            | 2:0:1 1:1:0 2:1:1                                     | KAFKA-15591
            the second was acknowledged            | 2:0:1 1:1:0                                           | KAFKA-15591
            five later batches                     | 1:0:0 2:0:1 3:0:2 4:0:3 5:0:4 6:0:5 1:1:0             | new
            four later batches                     | 1:0:0 2:0:1 3:0:2 4:0:3 5:0:4 1:1:0                   | new
            the retry was appended again           | 1:0:0 1:0:0                                           | new
            a sequence was skipped later           | 1:0:0 3:0:2 2:1:0 3:1:1                               | new
            an unrelated first batch is missing    | 1:0:4 2:0:5 2:1:0                                     | new
            reordered within one producer epoch    | 2:0:1 1:0:0                                           | new
            a known and a new cause in a partition | 2:0:1 1:1:0 2:1:1 3:1:2 3:1:2                         | KAFKA-15591 new
            a third copy with a new cause          | 2:0:1 1:1:0 2:1:1 2:1:1                               | KAFKA-15591 new
            a second bump with a new cause         | 2:0:1 1:1:0 2:1:1 3:1:2 3:2:0                         | KAFKA-15591 new
            """)
    void theLogShowsTheCause(String name, String log, String expected) {
        assertEquals(expected, tickets(new SyntheticRun(log).result(directory)), name);
    }

    /** The final log has the first batch, so only the trace can show why broker 2 rejected its retry. */
    @ParameterizedTest
    @CsvSource({
        "later, KAFKA-15591",
        "first appended truncated later, KAFKA-15591",
        "fetched overwritten, KAFKA-15591",
        "later first, KAFKA-15591",
        "fetched later, new",
        "first appended later, new",
        "first later, new",
        "gap later, new",
        "truncated, new"
    })
    void theTraceShowsAFirstBatchThatADeposedLeaderSkipped(String steps, String expected) {
        TraceBuilder trace = new TraceBuilder();
        for (String step : steps.split(" ", -1)) {
            switch (step) {
                case "first" -> produce(trace, 0);
                case "appended" -> trace.produced((TraceMessage) trace.entries().get(0), 0);
                case "later" -> produce(trace, 1);
                case "fetched" -> trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0));
                case "overwritten" -> trace.produced(produce(trace, 1), 0);
                case "truncated" -> trace.fetch(2, 1, 0, 1, -1);
                default -> trace.gap(TraceGap.Kind.FRAME, TraceBuilder.CLIENT, 2);
            }
        }
        var rejection = new ProduceApi.Result("orders-0", "OUT_OF_ORDER_SEQUENCE_NUMBER", -1, 0);
        TraceMessage retry = produce(trace, 0);
        if (steps.startsWith("later")) {
            trace.fetched(trace.fetch(2, 1, 0, 1, -1), 0, batch(0)); // the broker is deposed before it responds
        }
        trace.respond(retry, new ProduceApi.Response(0, List.of(rejection)));
        trace.write(directory.resolve(TraceFile.NAME));

        assertEquals(expected, tickets(new SyntheticRun("1:0:0 1:1:0").result(directory)));
    }

    @ParameterizedTest
    @CsvSource({"OUT_OF_ORDER_SEQUENCE_NUMBER, KAFKA-15591", "NOT_ENOUGH_REPLICAS, new"})
    void aSkippedFirstBatchExplainsItsLateAppendInTheSameEpoch(String error, String expected) {
        TraceBuilder trace = new TraceBuilder();
        trace.produced(produce(trace, 1), 0);
        trace.respond(
                produce(trace, 0),
                new ProduceApi.Response(0, List.of(new ProduceApi.Result("orders-0", error, -1, 0))));
        trace.write(directory.resolve(TraceFile.NAME));

        assertEquals(expected, tickets(new SyntheticRun("2:0:1 1:0:0").result(directory)));
    }

    private static TracedBatch batch(int sequence) {
        return new TracedBatch(0, 0, 0, 0, 1, 7, 0, sequence, TracedBatch.Kind.DATA);
    }

    private static TraceMessage produce(TraceBuilder trace, int sequence) {
        var records = new ProduceApi.Records("orders-0", List.of(batch(sequence)));
        return trace.request(TraceBuilder.CLIENT, 2, new ProduceApi.Request(-1, 1000, "", List.of(records)));
    }

    @ParameterizedTest
    @CsvSource({"1, KAFKA-12207", "2, new"})
    void onlyARestartOfTheLeaderExplainsAForgottenBatch(int node, String expected) {
        SyntheticRun run = new SyntheticRun(THREE_RESENT)
                .observe("node", "{'node':" + node + ",'incarnation':1,'state':'exited','cause':'harness'}")
                .observe("node", "{'node':" + node + ",'incarnation':2,'state':'started'}");

        assertEquals(expected, tickets(run.result(directory)));
    }

    @ParameterizedTest
    @CsvSource({"1, 3, KAFKA-12207", "1, 0, new", "2, 3, new"})
    void onlyATruncationOfTheLeaderBeyondTheBatchExplainsIt(int node, int offset, String expected) {
        SyntheticRun run = new SyntheticRun(THREE_RESENT)
                .observe("replica", "{'orders-0':{'replica':" + node + ",'truncated-to':" + offset + "}}");

        assertEquals(expected, tickets(run.result(directory)));
    }

    @ParameterizedTest
    @CsvSource({"2, 1, kafka-reorder-without-retries", "2, 3, new", "1, 1, new"})
    void onlyAReelectedLeaderExplainsAReorderingWithoutRetries(int second, int third, String expected) {
        SyntheticRun run = new SyntheticRun("2:-1:-1:1 1:-1:-1:2")
                .withoutRetries()
                .observe("controller", "{'orders-0':{'leader':" + second + ",'epoch':1,'isr':[1,2,3]}}")
                .observe("controller", "{'orders-0':{'leader':" + third + ",'epoch':2,'isr':[1,2,3]}}");

        assertEquals(expected, tickets(run.result(directory)));
    }

    @Test
    void aGapInTheDumpMayHideTheProducersFirstBatch() {
        String log = "1:0:0 3:0:2 2:1:0 3:1:1";

        assertEquals("new", tickets(new SyntheticRun(log).omitFromDump(0).result(directory)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "damaged", "of another log"})
    void withoutItsDumpAKnownBugIsNew(String problem, @TempDir Path other) throws IOException {
        CheckedHistory checked = new SyntheticRun(SyntheticRun.KAFKA_15591).writeTo(directory);
        Path dump = directory.resolve("replicas/broker-1/orders-0.json.gz");
        Files.delete(dump);
        if (problem.equals("damaged")) {
            Files.writeString(dump, "damaged");
        } else if (!problem.equals("missing")) {
            new SyntheticRun("5:0:1 1:1:0 5:1:1").writeTo(other);
            Files.copy(other.resolve(directory.relativize(dump)), dump);
        }

        assertEquals("new", tickets(RunResult.of(RunDirectory.of(directory), checked)));
    }

    @Test
    void aNewCauseBeyondTheExamplesOfTheVerdictIsFound() {
        StringBuilder log = new StringBuilder();
        IntStream.rangeClosed(2, 1500).forEach(value -> log.append(value + ":0:" + (value - 1) + " "));
        IntStream.rangeClosed(1, 1501).forEach(value -> log.append(value + ":1:" + (value - 1) + " "));

        assertEquals("KAFKA-15591 new", tickets(new SyntheticRun(log + "1501:1:1500").result(directory)));
    }
}
