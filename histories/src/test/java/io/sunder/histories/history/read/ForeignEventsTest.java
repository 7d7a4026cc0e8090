package io.sunder.histories.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the events of Jepsen and Maelstrom that Sunder's own format does not allow. */
class ForeignEventsTest {
    @TempDir
    private Path directory;

    private final List<String> events = new ArrayList<>();

    private void operation(int process, String f, String invoked, String result) {
        events.add(":type :invoke, :process %d, :f :%s, :value %s".formatted(process, f, invoked));
        events.add(":type :ok, :process %d, :f :%s, :value %s".formatted(process, f, result));
    }

    private void send(int count) {
        for (int i = 0; i < count; i++) {
            operation(0, "send", "[[:send 3 %d]]".formatted(i), "[[:send 3 [%d %d]]]".formatted(i, i));
        }
    }

    private void poll(int process, String records) {
        operation(process, "poll", "[[:poll]]", "[[:poll {3 [" + records + "]}]]");
    }

    private Path file() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < events.size(); i++) {
            text.append("{:index %d, :time %d, %s}\n".formatted(i, i, events.get(i)));
        }
        return Files.writeString(directory.resolve("history.edn"), text);
    }

    private Verdict check() throws IOException {
        return HistoryCheck.check(file());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[:poll]]", "[[:poll]], :poll-ms 1000", "nil"})
    void anOkPollWithoutAResultHasAnUnknownOutcome(String result) throws IOException {
        send(3);
        poll(1, "[0 0]");
        operation(1, "poll", "[[:poll]]", result);
        poll(1, "[2 2]"); // no skip: the poll before may have returned offset 1
        poll(2, "[0 0] [1 1] [2 2]");
        assertEquals(Outcome.VALID, check().outcome());
    }

    @Test
    void aPollWithoutAResultDoesNotExcuseAStepBack() throws IOException {
        send(3);
        operation(1, "assign", "[3]", "[3]");
        poll(1, "[0 0] [1 1] [2 2]");
        operation(1, "poll", "[[:poll]]", "[[:poll]]");
        assertEquals(Outcome.VALID, check().outcome());
        poll(1, "[1 1] [2 2]");
        assertEquals(Outcome.INVALID, check().outcome());
    }

    @Test
    void inSundersFormatAnOkPollNeedsItsResult() throws IOException {
        Path file = Files.writeString(directory.resolve("history.jsonl"), """
                {"index":0,"time":0,"process":1,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":1,"time":1,"process":1,"type":"ok","f":"poll","value":[["poll"]]}
                """);
        assertThrows(HistoryException.class, () -> HistoryCheck.check(file));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":type :ok, :process 0, :f :send, :value [[:send 3 [-7 {:a [1]}]]], :node 1",
                ":type :invoke, :process 1, :f :poll, :value [[:peek]]",
                ":type :maybe, :process 0, :f :send",
                ":type :ok, :process :other, :f :send",
                ":type :ok, :process 9, :f :send, :value [[:send 3 [9 9]]]",
                ":note 1"
            })
    void anOddEventIsMissingEvidenceWhereverItIs(String odd) throws IOException {
        send(3);
        poll(1, "[0 0]");
        poll(1, "[1 1]");
        poll(1, "[2 2]");
        assertEquals(Outcome.VALID, check().outcome());
        for (int i = 0; i < events.size(); i++) {
            String replaced = events.set(i, odd);
            Verdict verdict = check();
            assertEquals(Outcome.UNKNOWN, verdict.outcome(), "line " + (i + 1));
            assertTrue(verdict.unknown().toString().contains("line " + (i + 1) + ":"), verdict.unknown()::toString);
            events.set(i, replaced);
        }
    }

    @Test
    void aLineThatIsNotEdnIsMissingEvidence() throws IOException {
        send(2);
        poll(1, "[0 0] [1 1]");
        events.set(2, ":type :invoke, :process 0, :value [[:send");
        Verdict verdict = check();
        assertEquals(Outcome.UNKNOWN, verdict.outcome());
        assertTrue(verdict.unknown().toString().contains("line 3:"), verdict.unknown()::toString);
    }

    @Test
    void anOddEventHidesNoViolation() throws IOException {
        send(3);
        events.add(":type :ok, :process 9, :f :poll, :value 7");
        poll(1, "[0 0] [2 2] [1 1]");
        assertEquals(Outcome.INVALID, check().outcome());
    }

    @Test
    void aNemesisMayHaveAnyName() throws IOException {
        events.add(":type :info, :process :nemesis, :f [:stop :partition], :value nil");
        send(1);
        poll(1, "[0 0]");
        assertEquals(Outcome.VALID, check().outcome());
    }
}
