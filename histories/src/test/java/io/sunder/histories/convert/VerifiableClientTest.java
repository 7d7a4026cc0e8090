package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs of verifiable clients keep their meaning, and missing information causes no false positives. */
class VerifiableClientTest {
    @TempDir
    Path folder;

    private static String event(String name, long at, String rest) {
        return "{\"timestamp\":" + at + ",\"name\":\"" + name + "\"" + rest + "}\n";
    }

    private static String record(String name, int value, int partition, int offset, long at) {
        return event(
                name,
                at,
                ",\"key\":null,\"value\":\"" + value + "\",\"topic\":\"t\",\"partition\":" + partition + ",\"offset\":"
                        + offset);
    }

    private static String acked(int value, int partition, int offset, long at) {
        return record("producer_send_success", value, partition, offset, at);
    }

    private static String failed(int value, long at) {
        return event(
                "producer_send_error",
                at,
                ",\"key\":null,\"value\":\"" + value + "\",\"topic\":\"t\",\"exception\":\"class TimeoutException\","
                        + "\"message\":\"late\"");
    }

    private static String read(int value, int partition, int offset, long at) {
        return record("record_data", value, partition, offset, at);
    }

    private static String consumed(int first, int last, int count, long at) {
        return event(
                "records_consumed",
                at,
                ",\"count\":" + count + ",\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"count\":" + count
                        + ",\"minOffset\":" + first + ",\"maxOffset\":" + last + "}]");
    }

    private static String partitions(String name, long at, int... partitions) {
        return event(
                name,
                at,
                java.util.Arrays.stream(partitions)
                        .mapToObj(partition -> "{\"topic\":\"t\",\"partition\":" + partition + "}")
                        .collect(Collectors.joining(",", ",\"partitions\":[", "]")));
    }

    private static String committed(long offset, long at, String result) {
        return event(
                "offsets_committed",
                at,
                ",\"offsets\":[{\"topic\":\"t\",\"partition\":0,\"offset\":" + offset + "}]," + result);
    }

    private Verdict check(ImportedLogs found) throws IOException {
        return HistoryCheck.check(Files.writeString(folder.resolve("history.jsonl"), found.text()));
    }

    private static String findings(Verdict verdict) {
        return verdict.findings().stream()
                .map(f -> f.count() + " " + f.kind().json() + " "
                        + f.anomalyClass().json())
                .collect(Collectors.joining(", "));
    }

    @Test
    void aMalformedLineLeavesTheRangesOfOtherLines() throws IOException {
        ImportedLogs found = ImportedLogs.of(
                folder,
                "consumer.log",
                partitions("partitions_assigned", 1002, 0)
                        + consumed(0, 1, 2, 1020)
                        + event("records_consumed", 1030, ",\"partitions\":[{")
                        + consumed(4, 5, 2, 1040));
        assertEquals(2, check(found).operations().get("poll").ok());
    }

    @Test
    void logsOfOneRunAreMergedByTime() throws IOException {
        // Acknowledged out of order and read before the acknowledgement, with logging statements in between.
        ImportedLogs found = ImportedLogs.of(
                folder,
                "producer.log",
                "[main] INFO a line of logging\n" + event("startup_complete", 1000, "") + acked(1, 0, 0, 1030)
                        + acked(3, 0, 2, 1031) + acked(2, 0, 1, 1032) + event("shutdown_complete", 1100, "")
                        + ImportRun.TOOL_DATA,
                "consumer.log",
                event("startup_complete", 1001, "")
                        + partitions("partitions_assigned", 1002, 0, 1)
                        + read(1, 0, 0, 1020)
                        + consumed(0, 0, 1, 1020)
                        + committed(1, 1021, "\"success\":true")
                        + read(2, 0, 1, 1040)
                        + read(3, 0, 2, 1040)
                        + consumed(1, 2, 2, 1040));
        Verdict verdict = check(found);
        assertEquals("valid", verdict.outcome().json(), verdict::toPrettyJson);
        assertEquals("", findings(verdict));
        assertEquals(3, verdict.operations().get("send").ok());
        assertEquals(2, verdict.operations().get("poll").ok());
        assertTrue(
                found.events().indexOf("3 ok poll [[\"poll\",{\"t-0\":[[0,1]]}]]")
                        < found.events().indexOf("0 ok send [[\"send\",\"t-0\",[0,1]]]"),
                found.events()::toString);
        assertEquals("false", found.contractField("retries"), "the producer sets retries=0");
        String unstated = found.text().replaceFirst(",\"retries\":false", "");
        assertFalse(unstated.contains("retries"), unstated);
        Path file = Files.writeString(folder.resolve("unstated.jsonl"), unstated);
        assertFalse(HistoryCheck.check(file).contract().retries(), "the default for this tool");
        assertEquals("false", found.contractField("idempotence"), "and so switches idempotence off");
        assertTrue(found.hasSends());
    }

    @Test
    void aLossIsFound() throws IOException {
        String producer = acked(1, 0, 0, 1030) + acked(2, 0, 1, 1031) + acked(3, 0, 2, 1032);
        String consumer = read(1, 0, 0, 1020) + read(3, 0, 2, 1040) + consumed(0, 2, 2, 1040);
        Verdict verdict = check(ImportedLogs.of(folder, "producer.log", producer, "consumer.log", consumer));
        assertEquals("1 lost-write violation", findings(verdict), verdict::toPrettyJson);
    }

    @Test
    void aLossIsFoundFromCountsAndOffsetsAlone() throws IOException {
        String producer = acked(1, 0, 0, 1030) + acked(2, 0, 1, 1031) + acked(3, 0, 2, 1032) + acked(4, 0, 3, 1033);
        ImportedLogs lost = ImportedLogs.of(folder, "producer.log", producer, "consumer.log", consumed(0, 3, 3, 1040));
        assertEquals("1 lost-write violation", findings(check(lost)));
        assertTrue(lost.events().toString().contains("missing-evidence"), lost.events()::toString);
        ImportedLogs whole = ImportedLogs.of(folder, "producer.log", producer, "consumer.log", consumed(0, 3, 4, 1040));
        assertEquals("", findings(check(whole)));
        assertTrue(whole.events().toString().contains("{\"t-0\":[[0,1],[1,2],[2,3],[3,4]]}"), whole.events()::toString);
        ImportedLogs alone = ImportedLogs.of(folder, "consumer.log", consumed(5, 6, 2, 1040));
        assertTrue(alone.events().get(1).contains("[[5,\"offset 5\"],[6,\"offset 6\"]]"), alone.events()::toString);
        assertFalse(alone.hasSends());
    }

    @Test
    void impossibleCountsAreRejected() {
        HistoryException thrown = assertThrows(
                HistoryException.class, () -> ImportedLogs.of(folder, "consumer.log", "\n" + consumed(5, 6, 3, 1040)));
        assertTrue(
                thrown.getMessage().contains("line 2: there cannot be 3 records from offset 5 to 6"),
                thrown::getMessage);
    }

    @Test
    void aValueWithoutALoggedSendIsNotAPhantom() throws IOException {
        String producer = acked(1, 0, 0, 1030) + failed(4, 1033) + failed(5, 1034) + ImportRun.TOOL_DATA;
        String consumer = read(1, 0, 0, 1020) + read(9, 0, 1, 1040) + consumed(0, 1, 2, 1040) + read(4, 1, 0, 1041);
        ImportedLogs found = ImportedLogs.of(folder, "producer.log", producer, "consumer.log", consumer);
        assertEquals("valid", check(found).outcome().json());
        assertTrue(
                found.notes().toString().contains("1 value(s) were read without a logged send"),
                found.notes()::toString);
        assertTrue(found.events().contains("1 invoke send [[\"send\",\"t-1\",4]]"), "it went where it was read");
        assertTrue(
                found.events().contains("2 info send [[\"send\",\"t-0\",5]] error=\"class TimeoutException: late\""));
    }

    @Test
    void rebalancesAndCommitsAreImported() throws IOException {
        ImportedLogs found = ImportedLogs.of(
                folder,
                "consumer.log",
                event("startup_complete", 1, "")
                        + partitions("partitions_assigned", 2, 0, 1)
                        + read(7, 0, 5, 3)
                        + consumed(5, 5, 1, 3)
                        + committed(6, 4, "\"success\":true")
                        + committed(6, 5, "\"success\":false,\"error\":\"late\"")
                        + partitions("partitions_revoked", 6, 0, 1)
                        + partitions("partitions_assigned", 7));
        String rebalance = " info rebalance {\"group\":\"imported\",\"assigned\":";
        assertEquals(
                List.of(
                        "0 invoke subscribe [\"t\"] group=\"imported\"",
                        "0 ok subscribe [\"t\"]",
                        "0" + rebalance + "{\"t-0\":null,\"t-1\":null},\"revoked\":[],\"lost\":[]}",
                        "0 invoke poll [[\"poll\"]]",
                        "0 ok poll [[\"poll\",{\"t-0\":[[5,7]]}]]",
                        "0 invoke commit {\"t-0\":6} group=\"imported\"",
                        "0 ok commit {\"t-0\":6}",
                        "1 invoke commit {\"t-0\":6} group=\"imported\"",
                        "1 info commit {\"t-0\":6} error=\"late\"",
                        "0" + rebalance + "{},\"revoked\":[\"t-0\",\"t-1\"],\"lost\":[]}",
                        "0" + rebalance + "{},\"revoked\":[],\"lost\":[]}"),
                found.events());
        assertEquals("subscribe", found.contractField("assignment"));
        assertEquals(1, found.millis(3), "a poll starts at the time of the previous line");
    }

    @Test
    void consumersThatReadTheSameAreOfSeveralGroups() throws IOException {
        String one = partitions("partitions_assigned", 1, 0) + read(1, 0, 0, 2) + read(2, 0, 1, 2) + read(3, 0, 2, 2);
        String other = partitions("partitions_assigned", 5, 0) + read(3, 0, 2, 6) + read(4, 0, 3, 6);
        ImportedLogs again = ImportedLogs.of(folder, "one.log", one, "other.log", one);
        assertTrue(again.events().toString().contains("group=\"other.log\""), again.events()::toString);
        ImportedLogs further = ImportedLogs.of(folder, "one.log", one, "other.log", other);
        assertFalse(further.events().toString().contains("other.log"), "one record came twice, as after a rebalance");
    }

    @Test
    void aGroupIsNotHeldToWhatAnotherOneCommitted() throws IOException {
        String read = partitions("partitions_assigned", 1, 0) + read(1, 0, 0, 2) + read(2, 0, 1, 2);
        ImportedLogs found = ImportedLogs.of(
                folder,
                "one.log",
                read + committed(2, 3, "\"success\":true"),
                "other.log",
                partitions("partitions_assigned", 5, 0) + read(1, 0, 0, 6) + read(2, 0, 1, 6));
        assertEquals("", findings(check(found)));
    }

    @Test
    void shareConsumersAcknowledgeRecordByRecord() throws IOException {
        String partition =
                ",\"count\":2,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"count\":2,\"offsets\":[0,2]}]";
        String consumer = event("records_consumed", 1, partition)
                + event("offsets_acknowledged", 2, partition + ",\"success\":true");
        ImportedLogs found = ImportedLogs.of(folder, "share.log", consumer);
        assertEquals(
                List.of(
                        "0 ok poll [[\"poll\",{\"t-0\":[[0,\"offset 0\"],[2,\"offset 2\"]]}]]",
                        "0 invoke acknowledge {\"t-0\":[0,2]}",
                        "0 ok acknowledge {\"t-0\":[0,2]}"),
                found.events().subList(1, 4));
        assertEquals("share", found.contractField("assignment"));
    }

    @Test
    void twoProducersWithEqualValuesAreRefused() {
        HistoryException thrown = assertThrows(
                HistoryException.class,
                () -> ImportedLogs.of(
                        folder, "one.log", acked(1, 0, 0, 1030), "other.log", "\n" + acked(1, 0, 1, 1031)));
        assertTrue(
                thrown.getMessage().contains("other.log, line 2: value 1 was sent to t-0 before"), thrown::getMessage);
        HistoryException failedToo = assertThrows(
                HistoryException.class,
                () -> ImportedLogs.of(folder, "one.log", acked(1, 0, 0, 1030), "other.log", failed(1, 1031)));
        assertTrue(failedToo.getMessage().contains("both failed and was acknowledged"), failedToo::getMessage);
    }

    @Test
    void logsAreDistinguishedFromHistories() throws IOException {
        Path log = Files.writeString(folder.resolve("log"), acked(1, 0, 0, 1030));
        HistoryException unchecked = assertThrows(HistoryException.class, () -> HistoryCheck.check(log));
        assertTrue(unchecked.getMessage().contains("convert it with 'sunder import'"), unchecked::getMessage);
        HistoryException mixed = assertThrows(
                HistoryException.class,
                () -> ImportedLogs.of(
                        folder, "log", acked(1, 0, 0, 1030), "h", "{:process 1, :type :invoke, :f :poll}"));
        assertTrue(mixed.getMessage().contains("is a complete history"), mixed::getMessage);
    }
}
