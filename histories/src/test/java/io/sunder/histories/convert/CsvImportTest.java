package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The CSV of an export can be imported, with or without its details. */
class CsvImportTest {
    private static final String SENDS = CsvOperation.COLUMNS.replace(",details", "") + """

            send,q-0,0,10,ok,1,send,0,1,0,1
            send,q-0,1,11,ok,1,send,2,3,2,3
            send,q-0,2,12,ok,1,send,4,5,4,5
            """;

    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files);
    }

    private static String csv(Path history) throws IOException {
        StringWriter text = new StringWriter();
        HistoryExport.export(HistorySource.of(history), ExportFormat.CSV, text);
        return text.toString();
    }

    @TestFactory
    Stream<DynamicTest> everyExampleKeepsItsVerdict() throws IOException {
        return ExportTest.examples().stream()
                .map(file -> DynamicTest.dynamicTest(
                        file.getFileName().toString(),
                        () -> assertEquals(
                                HistoryCheck.check(file)
                                        .toJson()
                                        .replace(file.getFileName().toString(), "imported.jsonl"),
                                run(csv(file)).verdict().toJson())));
    }

    @Test
    void eventsAreRestoredExactly() throws IOException {
        String history = """
                {"format":"sunder-history/1"}
                {"index":0,"time":1,"process":1,"type":"invoke","f":"txn","value":[["poll"],["send",5,"7"]]}
                {"index":1,"time":2,"process":2,"type":"invoke","f":"send","value":[["send","a,b","x\\r\\n\\"y\\""]],"producer":3}
                {"index":2,"time":3,"process":1,"type":"fail","f":"txn","value":[["poll",{"5":[[0,7]]}],["send",5,[4,"7"]]]}
                """;
        Path file = Files.writeString(folder.resolve("odd.jsonl"), history);

        assertEquals(history, ImportedLogs.of(folder, "odd.csv", csv(file)).text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{:index 3, :process 2, :type :ok, :f :poll, :value [[:poll]]}",
                "{:index 3, :process 1, :type :ok, :f :send}",
                "{:index 3, :process 1, :f :send, :value [[:send 0 [0 5]]]}",
                "{:process 1, :type :ok, :f :send, :value [[:send 0 [0 5]]]}"
            })
    void anEventOfJepsenThatCannotBeUsedStaysSo(String odd) throws IOException {
        Path file = Files.writeString(folder.resolve("odd.edn"), """
                {:index 0, :process 1, :type :invoke, :f :send, :value [[:send 0 5]]}
                {:index 1, :process 2, :type :invoke, :f :poll, :value [[:poll]]}
                {:index 2, :process 3, :type :invoke, :f :send, :value [[:send 0 6]]}
                %s
                {:index 4, :process 3, :type :ok, :f :send, :value [[:send 0 [1 6]]]}
                {:index 5, :process 3, :type :invoke, :f :poll, :value [[:poll]]}
                {:index 6, :process 3, :type :ok, :f :poll, :value [[:poll {0 [[0 5] [1 6]]}]]}
                """.formatted(odd));
        Verdict original = HistoryCheck.check(file);

        Verdict imported = run(csv(file)).verdict();

        assertEquals(original.outcome(), imported.outcome());
        assertEquals(original.guarantees().records(), imported.guarantees().records());
    }

    @Test
    void recordsAloneShowALoss() throws IOException {
        String first = "read,q-0,0,10,ok,2,poll,6,7,6,7\n";

        assertEquals(
                "invalid, 1 lost-write",
                run(SENDS + first + "read,q-0,2,12,ok,2,poll,20,21,8,9\n").result());
    }

    @Test
    void recordsAloneDoNotRuleOutAnAssignmentWhereEventsAreOmitted() throws IOException {
        String reads = SENDS + "read,q-0,0,10,ok,2,poll,6,7,6,7\nread,q-0,1,11,ok,2,poll,6,7,6,7\n"
                + "read,q-0,2,12,ok,2,poll,6,7,6,7\n";

        Verdict omitted =
                run(reads + "read,q-0,0,10,ok,2,poll,10,11,8,9\n").waived().verdict();
        assertEquals("valid", ImportRun.summary(omitted));
        assertEquals(1, omitted.guarantees().waived().size(), omitted::toJson);
        assertEquals(
                "invalid, 1 nonmonotonic-poll",
                run(reads + "read,q-0,0,10,ok,2,poll,8,9,8,9\n").result());
    }
}
