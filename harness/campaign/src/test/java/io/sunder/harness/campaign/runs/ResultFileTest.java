package io.sunder.harness.campaign.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.RunException;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ResultFileTest {
    @TempDir
    Path directory;

    private ResultFile file;

    @BeforeEach
    void createFile() {
        file = new ResultFile(directory.resolve("nightly"));
    }

    private static List<Map.Entry<RunKey, RunOutcome>> outcomes(List<RunSummary> results) {
        return results.stream().map(run -> Map.entry(run.key(), run.outcome())).toList();
    }

    private List<RunSummary> reopened() {
        return new ResultFile(directory.resolve("nightly")).read();
    }

    @Test
    void readsTheResultsThatWereAdded() {
        List<RunSummary> results = List.of(
                Results.valid("a", 1),
                Results.invalid("a", 2),
                Results.stalled("a", 3, false, "OddException"),
                Results.allowedLoss("a", 4),
                Results.inconclusive("a", 5, Status.HARNESS_ERROR));
        results.forEach(file::add);

        assertEquals(outcomes(results), outcomes(reopened()));
        assertEquals(60, reopened().getFirst().seconds());
        assertEquals("store/a", reopened().get(1).runPath());
    }

    @Test
    void triageChangesTheFindingsOfTheLastLineButNotItsOutcome() throws IOException {
        ViolationGroup loss = Results.violation(AnomalyKind.LOST_WRITE, "orders-0");
        RunSummary found = file.add(Results.found("a", 1, loss));
        file.append(
                found.key(),
                new TriageRecord.Enqueued(new Origin("work", -3, 4, 5)),
                new TriageRecord.Simulated(900),
                new TriageRecord.Compared(Map.of(loss, answer(ReferenceAnswer.PENDING)), 1),
                new TriageRecord.OutageCompared(Optional.of("unfinished")),
                new TriageRecord.Remark("first"));
        RunSummary triaged = file.append(
                found.key(),
                new TriageRecord.Classified(List.of(loss.withTicket(Optional.of("BUG-1")))),
                new TriageRecord.Compared(Map.of(loss, answer(ReferenceAnswer.PRE_EXISTING)), 2),
                new TriageRecord.FollowedUp(TriageRecord.Stage.SHRUNK, 2.5),
                new TriageRecord.Remark("second"));

        assertEquals(outcomes(List.of(found, found, found)), outcomes(reopened()));
        assertEquals(triaged.findings(), reopened().getLast().findings());
        JsonNode line = JsonMapper.shared()
                .readTree(Files.readAllLines(directory.resolve("nightly/results.jsonl"))
                        .getLast());
        assertEquals("invalid", line.get("status").asString());
        assertEquals("BUG-1", line.at("/findings/0/ticket").asString());
        assertEquals("pre-existing", line.at("/findings/0/comparison").asString());
        assertEquals("[\"unfinished\"]", line.get("gaps").toString());
        assertEquals("[\"second\",\"first\"]", line.get("details").toString());
        assertEquals("shrunk", line.get("triage").asString());
        assertEquals(5.5, line.get("triage-seconds").asDouble());
        assertEquals(-3, line.at("/origin/work-seed").asLong());
    }

    private static FindingAttribution answer(ReferenceAnswer kind) {
        return new FindingAttribution(kind, "lost-write", "1 of 1");
    }

    @Test
    void aRecordThatChangesNothingAddsNoLine() {
        RunKey key = file.add(Results.valid("a", 1)).key();

        file.append(key, new TriageRecord.Compared(Map.of(), 0), new TriageRecord.OutageCompared(Optional.empty()));

        assertEquals(1, reopened().size());
    }

    @Test
    void anOutageThatAnEarlierReleaseLeftUnfinishedCanStillBeDismissed() throws IOException {
        Files.createDirectories(directory.resolve("nightly"));
        Files.writeString(directory.resolve("nightly/results.jsonl"), """
                {"scenario":"a","seed":1,"status":"valid","expected":"valid","seconds":5,"gaps":["its outage may be"]}
                """);
        assertEquals(Result.UNKNOWN, file.latest().getFirst().result());

        file.append(new RunKey("a", 1), new TriageRecord.OutageCompared(Optional.empty()));

        assertEquals(Result.PASSED, reopened().getLast().result());
    }

    @Test
    void anIncompleteLastLineIsIgnoredAndReplaced() throws IOException {
        file.add(Results.valid("a", 1));
        Path path = directory.resolve("nightly/results.jsonl");
        Files.writeString(path, "{\"scenario\":\"a\",\"se", StandardOpenOption.APPEND);
        assertEquals(1, file.read().size());
        file.add(Results.valid("a", 2));
        assertEquals(outcomes(List.of(Results.valid("a", 1), Results.valid("a", 2))), outcomes(file.read()));
    }

    @Test
    void anIncompleteLineMayEndWithinACharacter() throws IOException {
        file.add(Results.valid("a", 1));
        Path path = directory.resolve("nightly/results.jsonl");
        Files.write(path, new byte[] {'{', '"', (byte) 0xC3}, StandardOpenOption.APPEND);
        assertEquals(1, file.read().size());
        file.add(Results.valid("a", 2));
        assertEquals(outcomes(List.of(Results.valid("a", 1), Results.valid("a", 2))), outcomes(file.read()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"seed\":1}", "{\"scena", "[", "{\"scenario\":\"a\",\"seed\":1,\"status\":\"well\"}"})
    void aCorruptLineIsReportedWithItsNumberAndAdvice(String line) throws IOException {
        file.add(Results.valid("a", 1));
        Files.writeString(directory.resolve("nightly/results.jsonl"), line + "\n", StandardOpenOption.APPEND);
        String message = assertThrows(RunException.class, file::read).getMessage();
        assertTrue(message.contains("results.jsonl, line 2, is not the result of a run ("), message);
        assertTrue(message.endsWith("); remove the line to repeat its run"), message);
        assertFalse(message.contains("Source") || message.contains("\n"), message);
    }

    @Test
    void returnsTheLatestResultOfEachRequestedKey() {
        file.add(Results.invalid("a", 1));
        file.add(Results.valid("b", 1));
        file.add(Results.valid("a", 1));
        List<RunKey> keys = List.of(new RunKey("a", 1), new RunKey("a", 2));
        assertEquals(outcomes(List.of(Results.valid("a", 1))), outcomes(file.latest(keys)));
        file.clear();
        assertEquals(List.of(), file.read());
    }
}
