package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that a history of Jepsen is judged by what Jepsen's client does, however it is read. */
class JepsenClientTest {
    private static final String REBALANCED =
            ", :rebalance-log ({:type :revoked, :keys [0]} {:type :assigned, :keys [0]})";
    private static final String ALL = "[:poll {0 [[0 10] [1 11] [2 12]]}]";

    @TempDir
    private Path directory;

    private final StringBuilder edn = new StringBuilder();

    @Test
    void aLoggedRebalanceExplainsARepetitionInATransaction() throws IOException {
        twoMembers();
        operation(1, "txn", "[:poll] [:poll]", "[:poll {0 [[0 10]]}] " + ALL, REBALANCED);
        expect("valid redelivery/note");
    }

    @Test
    void aRepetitionWithoutARebalanceIsNoConflictOfTheTransactionWithItself() throws IOException {
        twoMembers();
        operation(1, "txn", "[:poll] [:poll]", "[:poll {0 [[0 10]]}] " + ALL, "");
        expect("invalid nonmonotonic-poll/violation");
    }

    @Test
    void aSkipBetweenThePollsOfATransactionNeedsALoggedRebalance() throws IOException {
        skipInTransaction("");
        expect("invalid poll-skip/violation");
        skipInTransaction(REBALANCED.replace("[0]", "[1]"));
        expect("invalid poll-skip/violation");
        skipInTransaction(REBALANCED);
        expect("valid");
    }

    @Test
    void aSkipWithinAPollIsAViolationAlthoughAnotherMemberReceivedTheRecord() throws IOException {
        twoMembers();
        operation(1, "poll", "[:poll]", "[:poll {0 [[0 10] [2 12]]}]", REBALANCED);
        operation(2, "poll", "[:poll]", ALL, REBALANCED);
        expect("invalid int-poll-skip/violation");
    }

    /** Jepsen listens for rebalances only in a test with transactions. It then logs at least the first assignment. */
    @Test
    void aStepBackBetweenOperationsNeedsALoggedRebalanceIfAnyIsLogged() throws IOException {
        stepBack("", "");
        expect("valid redelivery/note");
        stepBack(REBALANCED, "");
        expect("valid redelivery/note"); // it may have followed the poll of its operation
        stepBack("", REBALANCED);
        expect("valid redelivery/note");
        twoMembers();
        operation(1, "poll", "[:poll]", "[:poll {}]", REBALANCED);
        operation(1, "poll", "[:poll]", ALL, "");
        operation(1, "poll", "[:poll]", "[:poll {0 [[2 12]]}]", "");
        expect("invalid nonmonotonic-poll/violation");
    }

    @Test
    void aConsumerRewindsAfterAnAbort() throws IOException {
        afterAbort("[2 12]");
        expect("invalid poll-skip/violation");
        afterAbort("[0 10] [2 12]");
        expect("invalid int-poll-skip/violation");
        afterAbort("[0 10] [1 11] [2 12]");
        expect("valid");
    }

    private void afterAbort(String records) {
        twoMembers();
        operation(3, "assign", "0", "0", "");
        event(3, "invoke", "txn", "[:poll]", "");
        event(3, "fail", "txn", "[:poll {0 [[0 10] [1 11]]}]", "");
        operation(3, "txn", "[:poll]", "[:poll {0 [" + records + "]}]", "");
        operation(4, "assign", "0", "0", "");
        operation(4, "poll", "[:poll]", ALL, "");
    }

    @Test
    void anUnreadRecordOfATransactionThatMustHaveCommittedIsUnseen() throws IOException {
        operation(1, "send", "[:send 0 10]", "[:send 0 [0 10]]", "");
        event(0, "invoke", "txn", "[:send 0 11] [:send 1 20]", "");
        event(0, "info", "txn", "[:send 0 [1 11]] [:send 1 [0 20]]", "");
        operation(2, "assign", "0 1", "0 1", ", :seek-to-beginning? true");
        operation(2, "poll", "[:poll]", "[:poll {0 [[0 10] [1 11]]}]", "");
        expect("unknown unseen/note");
        operation(2, "poll", "[:poll]", "[:poll {1 [[0 20]]}]", "");
        expect("valid");
    }

    /** In a test with transactions, the commit of a single send may time out after the broker has given its offset. */
    @Test
    void theOffsetOfASingleSendCountsOnceItsRecordIsRead() throws IOException {
        event(0, "invoke", "send", "[:send 0 10]", "");
        event(0, "info", "send", "[:send 0 [0 10]]", "");
        operation(1, "send", "[:send 0 11]", "[:send 0 [1 11]]", "");
        operation(2, "assign", "0", "0", ", :seek-to-beginning? true");
        operation(2, "poll", "[:poll]", "[:poll {0 [[1 11]]}]", "");
        expect("valid");
        operation(2, "poll", "[:poll]", "[:poll {0 [[2 10]]}]", "");
        expect("invalid duplicate/violation");
    }

    @Test
    void aSendOfSeveralRecordsIsATransactionOnlyForJepsensClient() throws IOException {
        event(0, "invoke", "send", "[:send 0 10] [:send 1 20]", "");
        event(0, "info", "send", "[:send 0 [0 10]] [:send 1 [0 20]]", "");
        operation(1, "send", "[:send 1 21]", "[:send 1 [1 21]]", "");
        operation(2, "assign", "0 1", "0 1", ", :seek-to-beginning? true");
        operation(2, "poll", "[:poll]", "[:poll {0 [[0 10]], 1 [[1 21]]}]", "");
        expect("invalid torn-txn/violation");
        assertEquals("valid", summary(imported(Map.of("transactional-batches", "false"))));
        edn.insert(0, "{:format \"sunder-history/1\", :expect {:final-read false}}\n");
        assertEquals("valid", summary(file()));
    }

    private void skipInTransaction(String log) {
        twoMembers();
        operation(2, "poll", "[:poll]", ALL, "");
        operation(1, "txn", "[:poll] [:poll]", "[:poll {0 [[0 10]]}] [:poll {0 [[2 12]]}]", log);
    }

    private void stepBack(String firstLog, String secondLog) {
        twoMembers();
        operation(1, "poll", "[:poll]", ALL, firstLog);
        operation(1, "poll", "[:poll]", "[:poll {0 [[2 12]]}]", secondLog);
    }

    private void twoMembers() {
        edn.setLength(0);
        for (int offset = 0; offset < 3; offset++) {
            operation(0, "send", "[:send 0 1" + offset + "]", "[:send 0 [" + offset + " 1" + offset + "]]", "");
        }
        operation(1, "subscribe", "0", "0", "");
        operation(2, "subscribe", "0", "0", "");
    }

    private void operation(int process, String f, String invoked, String completed, String fields) {
        event(process, "invoke", f, invoked, "");
        event(process, "ok", f, completed, fields);
    }

    private void event(int process, String type, String f, String value, String fields) {
        edn.append("{:type :%s, :process %d, :f :%s, :value [%s]%s}\n".formatted(type, process, f, value, fields));
    }

    /** Checks the history itself, its import, and its conversion to JSON Lines. */
    private void expect(String expected) throws IOException {
        assertEquals(expected, summary(file()));
        assertEquals(expected, summary(imported(Map.of())));
        Path exported = directory.resolve("exported.jsonl");
        try (Writer out = Files.newBufferedWriter(exported)) {
            HistoryExport.export(HistorySource.of(file()), ExportFormat.JSONL, out);
        }
        assertEquals(expected, summary(exported));
    }

    private Path file() throws IOException {
        return Files.writeString(directory.resolve("history.edn"), edn);
    }

    private Path imported(Map<String, String> contract) throws IOException {
        Path imported = directory.resolve("imported.jsonl");
        try (Writer out = Files.newBufferedWriter(imported)) {
            HistoryImport.run(
                    new HistoryImport.Sources(List.of(HistorySource.of(file()))),
                    ContractJson.parseFields(contract),
                    out);
        }
        return imported;
    }

    private static String summary(Path history) {
        JsonNode verdict =
                JsonMapper.shared().readTree(HistoryCheck.check(history).toJson());
        StringBuilder summary = new StringBuilder(verdict.get("verdict").asString());
        verdict.path("anomalies")
                .forEachEntry((kind, found) ->
                        summary.append(" " + kind + "/" + found.get("class").asString()));
        return summary.toString();
    }
}
