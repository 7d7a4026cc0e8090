package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.HistoryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the logs of other test tools, and plain lists. */
class TesterLogsTest {
    @TempDir
    Path folder;

    private static String kgo(String... messages) {
        return List.of(messages).stream()
                .map(message -> "time=\"2024-01-01T07:06:37Z\" level=debug msg=\"" + message + "\"\n")
                .collect(Collectors.joining());
    }

    @Test
    void kgoVerifierNamesRecordsAfterTheirOffsets() throws IOException {
        ImportedLogs found = ImportedLogs.of(
                folder,
                "kgo.log",
                kgo(
                        "Producing 3 messages (100 bytes), rate limit=0",
                        "Writing partition 3 at 7",
                        "Writing partition 3 at 8",
                        "Wrote partition 3 at 7",
                        "Produced at unexpected offset 9 (expected 8) on partition 3",
                        "Consumed 000000.000000000000000007 on p=3 at o=7 leaderEpoch=1",
                        "Read OK (000000.000000000000000007) on p=3 at o=7"));
        assertEquals(
                List.of(
                        "0 invoke send [[\"send\",\"topic-3\",7]] producer=1",
                        "1 invoke send [[\"send\",\"topic-3\",8]] producer=1",
                        "0 ok send [[\"send\",\"topic-3\",[7,7]]]",
                        "1 ok send [[\"send\",\"topic-3\",[9,8]]]",
                        "2 invoke poll [[\"poll\"]]",
                        "2 ok poll [[\"poll\",{\"topic-3\":[[7,7]]}]]"),
                found.events());
    }

    @Test
    void recordsOfOtherProducersAreNotPhantoms() throws IOException {
        ImportedLogs found = ImportedLogs.of(
                folder,
                "kgo.log",
                kgo(
                        "Writing partition 0 at 7",
                        "Wrote partition 0 at 7",
                        "Consumed user-1 on p=0 at o=8",
                        "Ignoring read validation at offset outside valid range t/0 8",
                        "Consumed key-5 on p=0 at o=7",
                        "Read OK (000000.000000000000000007) on p=0 at o=7",
                        "Consumed 000000.000000000000000012 on p=0 at o=12"));
        assertEquals(
                "0 invoke send [[\"send\",\"topic-0\",\"user-1@8\"]]",
                found.events().get(0),
                "it was sent");
        String rows = String.join("\n", found.events());
        assertTrue(rows.contains("[7,7]") && rows.contains("[8,\"user-1@8\"]"), rows);
        assertFalse(
                rows.contains("\"send\",\"topic-0\",12"),
                "12 was never sent, and other producers do not use such names");
    }

    @Test
    void aNewPassOfKgoVerifierStartsANewConsumer() throws IOException {
        String read = "Consumed 000000.000000000000000007 on p=0 at o=7";
        String pass = "Starting sequential read pass";
        ImportedLogs passes = ImportedLogs.of(folder, "kgo.log", kgo(pass, read, pass, read));
        assertEquals(
                "1 ok poll [[\"poll\",{\"topic-0\":[[7,7]]}]]", passes.events().get(3), "another process");
        ImportedLogs random = ImportedLogs.of(folder, "kgo.log", kgo("Reading 2 random offsets", read, read));
        assertEquals(passes.events(), random.events());
    }

    @Test
    void abortedSendsOfKgoVerifierFail() throws IOException {
        ImportedLogs found = ImportedLogs.of(
                folder,
                "kgo.log",
                kgo(
                        "Started transaction; will abort = true",
                        "Writing partition 0 at 0",
                        "Wrote partition 0 at 0",
                        "Started transaction; will abort = false",
                        "Writing partition 0 at 2",
                        "Wrote partition 0 at 2"));
        assertEquals(
                "0 fail send [[\"send\",\"topic-0\",0]] error=\"its transaction is aborted\"",
                found.events().get(1));
        assertEquals("0 ok send [[\"send\",\"topic-0\",[2,2]]]", found.events().get(3));
    }

    @Test
    void twoLogsWithSendTimesAreRejected() {
        String log = kgo("Writing partition 0 at 0", "Wrote partition 0 at 0");
        HistoryException thrown =
                assertThrows(HistoryException.class, () -> ImportedLogs.of(folder, "a.log", log, "b.log", log));
        assertTrue(thrown.getMessage().contains("b.log, line 1: another log also records"), thrown::getMessage);
    }

    @Test
    void openChaosHasNoOffsets() throws IOException {
        ImportedLogs found = ImportedLogs.of(folder, "history", """
                0	enqueue	REQUEST	0-1	k0	1700000000001	null
                0	enqueue	RESPONSE	SUCCESS	0-1	k0	1700000000005	4	null	0
                0	enqueue	REQUEST	0-2	null	1700000000006	null
                0	enqueue	RESPONSE	FAILURE	0-2	null	1700000000007	1	null	0
                fault	random-loss	start	1700000000008
                1	dequeue	REQUEST	null	null	1700000000009	null
                1	dequeue	RESPONSE	SUCCESS	0-1	k0	1700000000010	1	null	5
                1	dequeue	RESPONSE	FAILURE	null	null	1700000000011	1	null	0
                """);
        assertEquals(
                List.of(
                        "0 invoke send [[\"send\",\"k0-0\",\"0-1\"]] producer=0",
                        "0 ok send [[\"send\",\"k0-0\",[null,\"0-1\"]]]",
                        "0 invoke send [[\"send\",\"queue-0\",\"0-2\"]] producer=0",
                        "0 info send [[\"send\",\"queue-0\",\"0-2\"]] error=\"FAILURE\"",
                        "nemesis info random-loss \"start\"",
                        "1 invoke poll [[\"poll\"]]",
                        "1 ok poll [[\"poll\",{\"k0-0\":[[null,\"0-1\"]]}]]",
                        "1 invoke poll [[\"poll\"]]",
                        "1 ok poll [[\"poll\",{}]]"),
                found.events());
        assertEquals(9, found.millis(6));
    }

    @Test
    void aChaosWorkloadWritesReadsAndCommits() throws IOException {
        ImportedLogs found = ImportedLogs.of(folder, "workload.log", """
                1	500	started	w1	producing
                1	1	constructing
                1	1	constructed
                1	1	send	2	7
                1	1	ok	40
                1	1	send	2	8
                1	1	err	1
                2	1	started	w1	consuming
                2	1	log	assign	2
                2	1	poll
                2	1	ok
                2	1	read	2	40	w1	7
                2	1	read	2	41	w2	7
                2	1	commit	2	42
                2	1	ok
                2	1	seen	7	100
                """);
        assertEquals(
                List.of(
                        "0 invoke send [[\"send\",\"topic-2\",\"w2/7\"]]",
                        "1 invoke send [[\"send\",\"topic-2\",\"w1/7\"]] producer=1",
                        "1 ok send [[\"send\",\"topic-2\",[40,\"w1/7\"]]]",
                        "1 invoke send [[\"send\",\"topic-2\",\"w1/8\"]] producer=1",
                        "1 info send [[\"send\",\"topic-2\",\"w1/8\"]] error=\"1\""),
                found.events().subList(0, 5));
        assertEquals(
                List.of(
                        "2 ok poll [[\"poll\",{\"topic-2\":[[40,\"w1/7\"],[41,\"w2/7\"]]}]]",
                        "2 invoke commit {\"topic-2\":42} group=\"imported\"",
                        "2 ok commit {\"topic-2\":42}"),
                found.events().subList(found.events().size() - 3, found.events().size()));
    }

    @Test
    void aForwardingChaosWorkloadBecomesAConsumingTransaction() throws IOException {
        String log = """
                3	500	started	w1	streaming
                3	25	read	5083	w1	1	3308
                3	1	tx
                3	106	cmt
                3	74	err	1
                3	25	read	5083	w1	1	3308
                3	1	tx
                3	11	brt	2
                3	2	ok
                3	25	read	5083	w1	1	3308
                3	1	tx
                3	11	cmt
                3	2	ok
                4	62	seen	19467	w2	w1	1	3308
                4	46	violation	seen twice
                """;
        ImportedLogs found = ImportedLogs.of(folder, "workload.log", log);
        String value =
                " txn [[\"poll\",{\"source-1\":[[5083,\"w1/3308\"]]}]] consumed={\"group\":\"imported\",\"source-1\":"
                        + "[5083,5084]}";
        List<String> ended =
                found.events().stream().filter(row -> !row.contains("invoke")).toList();
        assertEquals("0 info" + value, ended.get(0));
        assertEquals("1 fail" + value, ended.get(1));
        assertEquals("1 ok" + value, ended.get(2));
        assertTrue(ended.get(3).contains("{\"target-0\":[[19467,\"w1/1/3308\"]]}"), ended::toString);
        assertEquals(
                List.of(
                        "the tool itself reported a problem, so the history cannot be valid: workload.log: violation seen twice"),
                found.notes());
        String events = ImportedLogs.of(folder, "workload.log", log + "3\t1\ttx\t7\n")
                .events()
                .toString();
        assertTrue(events.contains("line 16 belongs to the workload tx_single"), events);
    }
}
