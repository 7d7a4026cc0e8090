package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ClientSuspicion;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests histories of a third-party client: its declared order of sends, and the suspicion that it is at fault. */
class ClientUnderTestTest {
    private final List<String> events = new ArrayList<>();

    @TempDir
    Path directory;

    private void event(int process, String type, String f, String value) {
        events.add("{\"index\":%d,\"process\":%d,\"producer\":7,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}"
                .formatted(events.size(), process, type, f, value));
    }

    private void send(int process, int value) {
        event(process, "invoke", "send", "[[\"send\",\"t-0\"," + value + "]]");
    }

    private void acknowledge(int process, int value, int offset) {
        event(process, "ok", "send", "[[\"send\",\"t-0\",[" + offset + "," + value + "]]]");
    }

    private void overlappingSendsSwap() {
        send(1, 10);
        send(2, 11);
        acknowledge(2, 11, 0);
        acknowledge(1, 10, 1);
    }

    private Verdict check(boolean ordered, boolean builtIn) throws IOException {
        List<String> lines = new ArrayList<>(List.of("""
                {"format":"sunder-history/1","contract":{"ordered-sends":%s},"tested":{"broker":{"name":"kafka"},\
                "client":{"name":"kafkajs","version":"2.2.4","built-in":%s}}}""".formatted(ordered, builtIn)));
        lines.addAll(events);
        return HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), lines));
    }

    private static List<AnomalyKind> violations(Verdict verdict) {
        return verdict.violations().stream().map(Findings::kind).toList();
    }

    @Test
    void overlappingSendsMaySwapOnlyIfTheContractSaysSo() throws IOException {
        overlappingSendsSwap();

        assertEquals(List.of(AnomalyKind.NONMONOTONIC_SEND), violations(check(true, false)));
        Verdict unordered = check(false, false);
        assertEquals(List.of(), violations(unordered));
        assertEquals(1, unordered.count(AnomalyKind.NONMONOTONIC_SEND));
        assertTrue(unordered.toJson().contains("\"ordered-sends\":false"));
    }

    @Test
    void sendsOfOneProcessAreOrderedRegardless() throws IOException {
        send(1, 10);
        acknowledge(1, 10, 1);
        send(1, 11);
        acknowledge(1, 11, 0);

        assertEquals(List.of(AnomalyKind.NONMONOTONIC_SEND), violations(check(false, false)));
    }

    @Test
    void anOverlappingSendBetweenTwoThatDoNotOverlapHidesNothing() throws IOException {
        send(1, 10);
        send(2, 11);
        acknowledge(1, 10, 1);
        send(3, 12);
        acknowledge(2, 11, 2);
        acknowledge(3, 12, 0);

        assertEquals(List.of(AnomalyKind.REALTIME_REORDER), violations(check(false, false)));
    }

    @Test
    void theSendsOfOneTransactionOverlap() throws IOException {
        event(1, "invoke", "txn", "[[\"send\",\"t-0\",10],[\"send\",\"t-0\",11]]");
        event(1, "ok", "txn", "[[\"send\",\"t-0\",[1,10]],[\"send\",\"t-0\",[0,11]]]");

        assertEquals(List.of(AnomalyKind.INT_NONMONOTONIC_SEND), violations(check(true, false)));
        assertEquals(List.of(), violations(check(false, false)));
    }

    @Test
    void onlyAClientUnderTestIsSuspectedAndOnlyOfAViolation() throws IOException {
        overlappingSendsSwap();

        Verdict verdict = check(true, false);
        assertTrue(VerdictText.render(verdict, false).contains("may be at fault: kafkajs 2.2.4"));
        assertTrue(verdict.toJson().contains("\"client-may-be-at-fault\":[\"nonmonotonic-send\"]"));
        assertFalse(check(true, true).toJson().contains("client-may-be-at-fault"));
        assertEquals(Optional.empty(), ClientSuspicion.of(check(false, false)));
    }

    @Test
    void aClientIsNotSuspectedOfWhatTheBrokersReport() throws IOException {
        for (int leader = 1; leader <= 2; leader++) {
            events.add("""
                    {"index":%d,"process":"observer","type":"info","f":"controller",\
                    "value":{"t-0":{"leader":%d,"epoch":3,"isr":[1,2]}}}""".formatted(events.size(), leader));
        }

        Verdict verdict = check(true, false);

        assertEquals(List.of(AnomalyKind.EPOCH_FORK), violations(verdict));
        assertEquals(Optional.empty(), ClientSuspicion.of(verdict));
    }
}
