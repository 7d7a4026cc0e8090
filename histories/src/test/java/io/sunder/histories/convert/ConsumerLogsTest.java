package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports the output of consumers as reads. The header records that sends are absent. */
class ConsumerLogsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "CreateTime:5<TAB>Partition:2<TAB>Offset:7<TAB>k<TAB>v7; v7",
                "CreateTime:5|Partition:2|Offset:7|k|v7; v7",
                "Partition:2<TAB>Offset:7<TAB>v7; v7",
                "NO_TIMESTAMP<TAB>Partition:2<TAB>Offset:7<TAB>null; null@7",
                "CreateTime:5:Partition:2:Offset:7:Delivery:1:Epoch:3:NO_HEADERS:k:v7; v7",
                "LogAppendTime:5<TAB>Partition:2<TAB>Offset:7<TAB>; ''"
            })
    void theConsoleConsumerPrintsFieldsInItsOwnOrder(String line, String value) throws IOException {
        ImportedLogs found =
                ImportedLogs.of(folder, "x", line.replace("<TAB>", "\t") + "\nProcessed a total of 1 messages\n");
        assertEquals(
                List.of("0 invoke poll [[\"poll\"]]", "0 ok poll [[\"poll\",{\"topic-2\":[[7,\"" + value + "\"]]}]]"),
                found.events());
        assertFalse(found.hasSends());
        assertEquals(line.contains("Delivery:1") ? "share" : "subscribe", found.contractField("assignment"));
    }

    @Test
    void headersAreNeitherKeyNorValue() throws IOException {
        String text = "Partition:0|Offset:0|h1:x,h2:y|k|a\nPartition:0|Offset:1|NO_HEADERS|k|b\n";
        assertTrue(ImportedLogs.of(folder, "x", text).events().get(1).contains("[[0,\"a\"],[1,\"b\"]]"));
    }

    @Test
    void aValueWithTabsIsNoKeyUnlessEveryLineHasOne() throws IOException {
        String text = "Partition:0\tOffset:0\ta\tb\nPartition:0\tOffset:1\tc\n";
        assertTrue(ImportedLogs.of(folder, "x", text).events().get(1).contains("[[0,\"a\\tb\"],[1,\"c\"]]"));
    }

    @Test
    void offsetsWithoutPartitionsAreIgnored() throws IOException {
        ImportedLogs found = ImportedLogs.of(folder, "x", "Offset:7\ta\nOffset:7\tb\n");
        assertEquals(
                "0 ok poll [[\"poll\",{\"topic-0\":[[null,\"a\"],[null,\"b\"]]}]]",
                found.events().get(1));
        assertEquals(
                List.of("2 times: record(s) have no partition and offset, so their order is not checked"),
                found.notes());
    }

    @Test
    void aNumberMayBeTooLong() throws IOException {
        String text = "Partition:0\tOffset:7\ta\nPartition:0\tOffset:99999999999999999999\tb\n";
        String events = ImportedLogs.of(folder, "x", text).events().toString();
        assertTrue(events.contains("line 2 has a number that is too long"), events);
    }

    @Test
    void aLowerOffsetStartsANewPoll() throws IOException {
        ImportedLogs found = ImportedLogs.of(folder, "x", "Partition:0\tOffset:7\ta\nPartition:0\tOffset:6\tb\n");
        assertEquals(4, found.events().size());
        assertTrue(found.events().get(3).contains("[[6,\"b\"]]"));
    }

    private static String kcat(long offset, String payload) {
        return "{\"topic\":\"t\",\"partition\":0,\"offset\":" + offset
                + ",\"tstype\":\"create\",\"ts\":1700000000001,\"broker\":1,\"key\":null,\"payload\":" + payload
                + "}\n";
    }

    @Test
    void kcatPrintsRecords() throws IOException {
        ImportedLogs found = ImportedLogs.of(folder, "x", kcat(0, "\"5\"") + kcat(1, "null") + kcat(2, "null"));
        assertEquals(
                "0 ok poll [[\"poll\",{\"t-0\":[[0,5],[1,\"null@1\"],[2,\"null@2\"]]}]]",
                found.events().get(3));
        assertEquals("assign", found.contractField("assignment"));
        assertFalse(found.hasSends());
    }

    @Test
    void readsStandardInput() throws IOException {
        HistorySource piped = HistorySource.standardInput(
                new ByteArrayInputStream(kcat(0, "\"5\"").getBytes(StandardCharsets.UTF_8)));
        assertEquals(
                4,
                ImportedLogs.of(new HistoryImport.Sources(List.of(piped)))
                        .events()
                        .size());
        HistorySource bad = HistorySource.standardInput(new ByteArrayInputStream(new byte[] {'x'}));
        HistoryException thrown =
                assertThrows(HistoryException.class, () -> ImportedLogs.of(new HistoryImport.Sources(List.of(bad))));
        assertTrue(thrown.getMessage().startsWith("standard input, line 1: "), thrown::getMessage);
    }

    @Test
    void aLogWithoutATopicUsesTheTopicOfTheOthers() throws IOException {
        String console = "Partition:0\tOffset:0\t5\n";
        ImportedLogs found = ImportedLogs.of(folder, "a", console, "b", kcat(0, "\"5\""));
        assertTrue(found.events().stream().allMatch(row -> row.contains("\"t-0\":") || row.contains("invoke")));
        HistoryException thrown = assertThrows(
                HistoryException.class,
                () -> ImportedLogs.of(
                        folder,
                        "a",
                        console,
                        "b",
                        kcat(0, "\"5\""),
                        "c",
                        kcat(0, "\"5\"").replace("\"t\"", "\"u\"")));
        assertTrue(thrown.getMessage().contains("does not name its topic"), thrown::getMessage);
    }
}
