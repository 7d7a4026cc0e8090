package io.sunder.harness.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fault lasts from 10 s to 20 s, and broker 2 exits at 40 s. */
class StallErrorsTest {
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final long SECOND = 1_000_000_000L;
    private static final String DISCONNECTED = "java.io.IOException: Connection to 3 was disconnected";
    private static final String HISTORY = """
            {"format":"sunder-history/1","started":"2027-01-01T00:00:00Z"}
            {"index":0,"time":0,"process":"observer","type":"info","f":"node",\
            "value":{"node":2,"incarnation":1,"role":"broker","state":"started"}}
            {"index":1,"time":10000000000,"process":"nemesis","type":"info","f":"cut",\
            "value":{"id":"a","phase":"begin","targets":["1>3"]}}
            {"index":2,"time":20000000000,"process":"nemesis","type":"info","f":"cut",\
            "value":{"id":"a","phase":"end","targets":["1>3"]}}
            {"index":3,"time":40000000000,"process":"observer","type":"info","f":"node",\
            "value":{"node":2,"incarnation":1,"role":"broker","state":"exited","cause":"self","status":1}}
            """;

    @TempDir
    private Path run;

    private final StringBuilder log = new StringBuilder();
    private final List<TraceMessage> responses = new ArrayList<>();

    @Test
    void showsTheRootCauseWithItsCountNodeAndFirstTime() throws IOException {
        logs("java.lang.RuntimeException: x\n\tat a.B.c(B.java:1)\nCaused by: a.b.OddException: epoch -5", 12);
        logs("a.b.OddException: epoch -6", 13);

        assertThat(errors()).singleElement().asString().contains("epoch -5", "broker-2", "2 times", "12.0 s");
    }

    @Test
    void leavesOutWhatWasRoutineOrCameLater() throws IOException {
        logs("a.b.StartupException: x", -2, 15);
        logs("a.b.SteadyException: x", 2, 7, 12, 17, 22, 27, 32, 37);
        logs("a.b.SurgingException: x", 2, 7, 31, 32, 33, 34, 35, 36, 37, 38, 39);
        logs("a.b.LaterException: x", 45);

        assertThat(errors()).singleElement().asString().contains("SurgingException");
    }

    @Test
    void showsWhatFaultsCauseOnlyIfItOutlastsThem() throws IOException {
        logs(DISCONNECTED, 11, 15, 21);
        assertThat(errors()).isEmpty();

        logs(DISCONNECTED, 35);
        assertThat(errors()).singleElement().asString().contains("4 times");
    }

    @Test
    void showsTheProtocolErrorsThatNoSuccessFollows() throws IOException {
        receives("a", "NOT_COORDINATOR", 11, 33);
        receives("a", "NONE", 34);
        receives("b", "UNSTABLE_OFFSET_COMMIT", 1);
        receives("b", "NONE", 2);
        receives("b", "UNSTABLE_OFFSET_COMMIT", 21, 30, 39);
        receives("gone", "FENCED_INSTANCE_ID", 11, 12);

        assertThat(errors()).singleElement().asString().contains("UNSTABLE_OFFSET_COMMIT", "3 times", "21.0 s");
    }

    @Test
    void theErrorOfTheStallIsAnUnusualExceptionOrElseAProtocolError() throws IOException {
        logs(DISCONNECTED, 11, 35);
        assertThat(clues().stallError()).isEmpty();

        receives("b", "UNSTABLE_OFFSET_COMMIT", 21, 30, 39);
        assertThat(clues().stallError().orElseThrow()).contains("UNSTABLE_OFFSET_COMMIT");

        logs("a.b.OddException: epoch -5", 36);
        assertThat(clues().stallError().orElseThrow()).contains("OddException");
    }

    private void logs(String stackTrace, int... seconds) {
        for (int second : seconds) {
            log.append("[" + START.plusSeconds(second) + "] ERROR failed\n" + stackTrace + "\n");
        }
    }

    private void receives(String client, String error, int... seconds) {
        for (int second : seconds) {
            responses.add(new TraceMessage(
                    responses.size(),
                    second * SECOND,
                    0,
                    "2",
                    TraceMessage.CLIENT,
                    1,
                    client,
                    9,
                    -1,
                    10,
                    TraceMessage.Handling.FORWARDED,
                    0,
                    new GroupApi.Response("OffsetFetch", error, List.of())));
        }
    }

    private List<String> errors() throws IOException {
        return clues().lines();
    }

    private Clues clues() throws IOException {
        Files.writeString(Files.createDirectories(run.resolve("nodes/broker-2")).resolve("server.log"), log);
        Path trace = run.resolve("responses.jsonl");
        try (TraceWriter writer = new TraceWriter(Files.newOutputStream(trace), Optional.empty())) {
            for (TraceMessage response : responses) {
                writer.write(response);
            }
            writer.finish(
                    new TraceSummary(TraceSummary.Status.COMPLETE, "", responses.size(), 0, 0, 0, 0, 40 * SECOND));
        }
        CheckedHistory checked = HistoryCheck.examine(Files.writeString(run.resolve("history.jsonl"), HISTORY));
        return StallErrors.of(checked.verdict(), checked.history(), TraceFile.at(trace), Optional.of(run));
    }
}
