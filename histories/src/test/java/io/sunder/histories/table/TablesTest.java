package io.sunder.histories.table;

import static io.sunder.histories.table.Tables.select;
import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.NamedCsvRecord;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.TraceFile;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of records, operations and fetches. */
class TablesTest {
    private static final Path RUN = Path.of("examples/recorded-run/history.jsonl.zst");

    @TempDir
    private Path folder;

    private static List<NamedCsvRecord> operations(Path history) throws IOException {
        StringWriter out = new StringWriter();
        ClientOperations.write(HistorySource.of(history), HistoryIndex.of(history), out);
        return Tables.rows(out.toString());
    }

    @Test
    void eachRecordHasOneRowWithItsFate() throws IOException {
        Path history = HistoryText.write(folder, """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 3
                1: send a 13
                1: fail
                1: send b 14 @ 0
                2: assign-beginning a
                2: read a 0=10 1=11 2=12
                3: end a=4
                3: assign-beginning a
                3: read a 0=10 2=12 3=12
                """);

        List<NamedCsvRecord> rows = Tables.records(history);

        assertThat(select(rows, "partition", "offset", "value", "fate", "other_offset", "outcome"))
                .containsExactly(
                        "a 0 10 kept -1 ok",
                        "a 1 11 lost -1 ok",
                        "a 3 12 duplicated 2 ok",
                        "a -1 13 unacknowledged -1 fail",
                        "b 0 14 unknown -1 ok");
        assertThat(select(rows, "producer", "sent_s", "acknowledged_s", "first_read_s", "first_reader", "last_read_s"))
                .contains(
                        "producer 1 0.004000000 0.005000000 0.013000000 consumer 2 0.019000000",
                        "producer 1 0.006000000");
        Tables.requireCountsOfVerdict(history);
    }

    @Test
    void theCountsAreThoseOfTheVerdictInEveryExample() throws IOException {
        Set<String> fates = new HashSet<>(Tables.requireCountsOfVerdict(RUN));
        try (DirectoryStream<Path> examples = Files.newDirectoryStream(Path.of("examples"), "*.jsonl")) {
            for (Path example : examples) {
                fates.addAll(Tables.requireCountsOfVerdict(example));
            }
        }
        assertThat(fates).contains("kept", "lost", "duplicated", "deleted", "unknown", "unacknowledged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention", "older-value-compacted"})
    void aRecordThatTheCleanupPolicyRemovedIsNotLost(String example) throws IOException {
        assertThat(select(Tables.records(Path.of("examples", example + ".jsonl")), "fate"))
                .contains("deleted")
                .doesNotContain("lost");
    }

    @Test
    void anOperationHasARowForEachRecordOrPartition() throws IOException {
        Path history = HistoryText.write(folder, """
                1: whole a 10 @ 0 | b 11 @ 4
                5: send a 12
                2: read a 0=10
                2: rebalanced a=5 -c
                2: throws TimeoutException
                3: end a=1
                3: assign-beginning a
                3: read a 0=10
                """);

        assertThat(select(
                        operations(history),
                        "client",
                        "operation",
                        "outcome",
                        "final_read",
                        "action",
                        "partition",
                        "offset",
                        "value",
                        "error"))
                .containsExactly(
                        "producer 1 txn ok false send a 0 10",
                        "producer 1 txn ok false send b 4 11",
                        "consumer 2 poll ok false read a 0 10",
                        "consumer 2 rebalance info false assign a 5",
                        "consumer 2 rebalance info false revoke c -1",
                        "consumer 2 poll fail false   -1  TimeoutException",
                        "consumer 3 end-offsets ok false end-offsets a 1",
                        "consumer 3 assign ok true assign a -1",
                        "consumer 3 poll ok true read a 0 10",
                        "producer 5 send info false send a -1 12");
    }

    @Test
    void clientsHaveTheNamesOfTheTerminal() throws IOException {
        assertThat(select(Tables.records(RUN), "producer", "first_reader")).containsOnly("producer-1 consumer-3");
        assertThat(select(operations(RUN), "action", "client", "final_read"))
                .filteredOn(row -> row.startsWith("read "))
                .containsOnly("read consumer-3 false", "read final-4 true");
    }

    @Test
    void aFetchHasItsRequestAndItsResponse() throws IOException {
        StringWriter out = new StringWriter();
        FetchTable.write(TraceFile.of(RUN), out);
        List<NamedCsvRecord> rows = Tables.rows(out.toString());

        assertThat(select(rows, "client", "replica", "server", "partition", "fetch_offset", "last_offset", "records"))
                .contains("broker 3 3 1 orders-0 0 0 1", "final-4 -1 2 orders-0 0 20 21");
        assertThat(select(rows, "responded_s", "high_watermark")).endsWith("-1");
    }

    @Test
    void noCellIsAFormula() throws IOException {
        Path history = Files.writeString(folder.resolve("formulas.jsonl"), """
                {"index":0,"process":1,"client-id":"@me","type":"invoke","f":"send","value":[["send","+a","=1+1"]]}
                {"index":1,"process":1,"type":"fail","f":"send","error":"-cmd|calc"}
                {"index":2,"process":1,"type":"invoke","f":"=f"}
                {"index":3,"process":2,"type":"invoke","f":"send","value":[["send","a",-5]]}
                """);

        assertThat(select(Tables.records(history), "partition", "value", "producer"))
                .containsExactly("'+a '=1+1 '@me", "a -5 producer 2");
        assertThat(select(operations(history), "client", "operation", "partition", "value", "error"))
                .startsWith("'@me send '+a '=1+1 '-cmd|calc", "'@me '=f");
    }
}
