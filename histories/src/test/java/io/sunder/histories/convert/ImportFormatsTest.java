package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.HistoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every format is detected from its content, and an unreadable file is never reported as imported. */
class ImportFormatsTest {
    /** The start of a file in each format, and an invalid next line. A format that is missing here fails the test. */
    private static final Map<String, List<String>> EXAMPLES = Map.of(
            "jepsen",
            List.of("{:index 0, :time 0, :type :invoke, :process 0, :f :send, :value [[:send 1 10]]}\n", "{:a 1}\n"),
            "csv",
            List.of(
                    CsvOperation.COLUMNS.replace(",details", "") + "\nsend,t-0,0,5,ok,1,send,0,1,0,0\n",
                    "send,t-0,one,6,ok,1,send,2,3,0,0\n"),
            "kafka-verifiable",
            List.of(
                    "[main] INFO a line of logging\n{\"timestamp\":1,\"name\":\"producer_send_success\",\"key\":null,"
                            + "\"value\":\"0\",\"topic\":\"t\",\"partition\":0,\"offset\":0}\n" + ImportRun.TOOL_DATA,
                    "{\"timestamp\":2}\n"),
            "kafka-console-consumer",
            List.of("Partition:0\tOffset:7\t{\"process\":1, \"x\":2}\n", "another line of the value\n"),
            "kcat",
            List.of(
                    "{\"topic\":\"t\",\"partition\":0,\"offset\":0,\"ts\":1,\"key\":null,\"payload\":\"{\\\"process\\\":1}\"}\n",
                    "{\"topic\":\"t\"}\n"),
            "kafka-dump-log",
            List.of(
                    "Dumping /data/t-0/00000000000000000000.log\nLog starting offset: 0\n"
                            + DumpedLogTest.batch(0, 0, 1, 0, false),
                    "| payload: 1\n"),
            "kgo-verifier",
            List.of(
                    "time=\"2024-01-01T07:06:37Z\" level=debug msg=\"Consumed 000000.000000000000000007 on p=0 at o=7\"\n",
                    "time=\"today\" level=debug msg=\"Waiting...\"\n"),
            "redpanda-chaos",
            List.of("1\t0\tstarted\tw1\tproducer\n1\t5\tmsg\t7\n1\t5\tok\t3\t7\n", "1\t5\ttransfer\t7\n"),
            "openchaos",
            List.of(
                    "0\tenqueue\tREQUEST\t0-1\tnull\t1700000000001\tnull\n",
                    "0\tput\tREQUEST\t0-1\tnull\t1700000000002\tnull\n"));

    @TempDir
    Path folder;

    private static Stream<ImportFormat> detectedFormats() {
        return ImportFormats.ALL.stream().filter(format -> !(format instanceof ValueList));
    }

    @TestFactory
    Stream<DynamicTest> aFileFitsItsOwnFormatOnly() {
        return detectedFormats()
                .map(format -> DynamicTest.dynamicTest(format.name(), () -> {
                    List<String> start =
                            EXAMPLES.get(format.name()).get(0).lines().toList();
                    assertEquals(
                            List.of(format),
                            ImportFormats.ALL.stream()
                                    .filter(any -> any.matches(start))
                                    .toList());
                    assertFalse(
                            format.description().isBlank() || format.source().isBlank());
                }));
    }

    @TestFactory
    Stream<DynamicTest> aMalformedLineIsMissingEvidenceOrAnErrorWithItsNumber() {
        return detectedFormats()
                .filter(format -> !(format instanceof SavedHistory)) // see ForeignEventsTest
                .map(format -> DynamicTest.dynamicTest(format.name(), () -> {
                    String good = EXAMPLES.get(format.name()).get(0);
                    ImportedLogs.of(folder, "good", good);
                    if (format instanceof ClientLog log && log.skipsMalformedLines()) {
                        String events = ImportedLogs.of(
                                        folder,
                                        "bad",
                                        good + EXAMPLES.get(format.name()).get(1))
                                .events()
                                .toString();
                        assertTrue(
                                events.contains(
                                        "\"why\":\"line " + (good.lines().count() + 1) + " "),
                                events);
                        return;
                    }
                    HistoryException thrown = assertThrows(
                            HistoryException.class,
                            () -> ImportedLogs.of(
                                    folder,
                                    "bad",
                                    good + EXAMPLES.get(format.name()).get(1)));
                    assertEquals(good.lines().count() + 1, thrown.line(), thrown::getMessage);
                }));
    }

    @TestFactory
    Stream<DynamicTest> aTruncatedLastLineIsMissingEvidence() {
        return detectedFormats()
                .filter(format -> format instanceof ClientLog)
                .map(format -> DynamicTest.dynamicTest(format.name(), () -> {
                    List<String> example = EXAMPLES.get(format.name());
                    ImportedLogs whole = ImportedLogs.of(folder, "whole", example.get(0));
                    ImportedLogs torn = ImportedLogs.of(
                            folder, "torn", example.get(0) + example.get(1).strip());
                    assertEquals(
                            whole.events().stream()
                                    .filter(event -> !event.startsWith("nemesis"))
                                    .toList(),
                            torn.events().stream()
                                    .filter(event -> !event.startsWith("nemesis"))
                                    .toList());
                    assertTrue(
                            torn.events().toString().contains("\"what\":\"the end of torn\""), torn.events()::toString);
                }));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n \n",
                "name: a-scenario\ntarget: kafka\n",
                "one\ntwo\n",
                "17\n18\n",
                "{\"some\":\"json\"}\n",
                "[1, 2]\n",
                "{:some :edn}\n",
                "<html></html>\n",
                "1\tx\ty\n",
                "Offset: 7\n"
            })
    void unknownFormatIsRejected(String text) throws IOException {
        HistoryException thrown = assertThrows(HistoryException.class, () -> ImportedLogs.of(folder, "x.log", text));
        assertTrue(
                thrown.getMessage().contains(text.isBlank() ? "is empty" : "--acknowledged " + folder.resolve("x.log")),
                thrown::getMessage);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"timestamp\":1,\"name\":\"startup_complete\"}\n",
                "time=\"2024-01-01T07:06:37Z\" level=info msg=\"Getting topic metadata...\"\n",
                "1\t0\tstarted\tw1\tproducer\n"
            })
    void aLogWithoutAnyRecordIsRefused(String text) {
        HistoryException thrown = assertThrows(HistoryException.class, () -> ImportedLogs.of(folder, "x.log", text));
        assertTrue(thrown.getMessage().contains("contains no record that was sent or read"), thrown::getMessage);
    }

    @TestFactory
    Stream<DynamicTest> theDocsHaveEveryFormat() throws IOException {
        String docs = Files.readString(Path.of("..", "docs", "reference", "imports.md"));
        return ImportFormats.ALL.stream()
                .map(format -> DynamicTest.dynamicTest(
                        format.name(), () -> assertTrue(docs.contains("| `" + format.name() + "` |"), format.name())));
    }
}
