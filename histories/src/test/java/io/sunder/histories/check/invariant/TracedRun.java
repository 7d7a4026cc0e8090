package io.sunder.histories.check.invariant;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A base for tests that write a trace of {@code orders-0} and a history without operations, and check them. */
abstract class TracedRun {
    final TraceBuilder trace = new TraceBuilder();

    /** The history in the notation of {@link HistoryText}; the first line is the header. */
    String history = "header";

    /** Further fields of the header as JSON, each followed by a comma. */
    String headerFields = "";

    @TempDir
    Path directory;

    /** Lets followers replicate the offsets 0 to 9 from broker 1 in epoch 0, until it reports them as committed. */
    void commitTen(Integer... followers) {
        for (int follower : followers) {
            trace.fetched(trace.fetch(follower, 1, 0, 0, -1), 0, batch(0, 9, 0));
        }
        List<TraceMessage> fetches = new ArrayList<>();
        for (int follower : followers) {
            fetches.add(trace.fetch(follower, 1, 10, 0, 0));
        }
        fetches.forEach(fetch -> trace.fetched(fetch, 10));
    }

    /** Adds a consumer's fetch, and a response without records. */
    TraceMessage reportHighWatermark(int broker, int epoch, long highWatermark) {
        return trace.fetched(trace.fetch(TraceBuilder.CLIENT, broker, 0, epoch, -1), highWatermark);
    }

    /** Adds a response to a consumer that shows a log start offset. */
    void reportLogStart(int broker, long logStartOffset) {
        var result = new FetchApi.Result(
                "orders-0", MessageBody.NO_ERROR, -1, -1, logStartOffset, -1, -1, -1, -1, -1, 0, List.of(), List.of());
        trace.respond(
                trace.fetch(TraceBuilder.CLIENT, broker, logStartOffset, -1, -1),
                new FetchApi.Response(MessageBody.NO_ERROR, 0, List.of(result)));
    }

    Path write() {
        List<String> lines = new ArrayList<>(HistoryText.lines(history));
        String topics = "\"topics\":[{\"name\":\"orders\",\"partitions\":1,\"replication-factor\":3}],";
        lines.set(0, lines.get(0).replace("\"seed\"", topics + headerFields + "\"seed\""));
        trace.write(directory.resolve(TraceFile.NAME));
        try {
            return Files.write(directory.resolve("history.jsonl"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Verdict verdict() {
        return HistoryCheck.check(write());
    }

    void assertLegal() {
        Verdict verdict = verdict();
        assertEquals("", verdict.cause().map(Finding::toString).orElse(""));
        assertEquals(false, verdict.hasUnknown(UnknownReason.Category.HARNESS), verdict::toJson);
    }

    /** Asserts the cause in the headline as {@code kind: explanation}, and its place in the trace. */
    FaultyStep assertBroken(TraceEntry step, String expected) {
        Verdict verdict = verdict();
        Finding cause = verdict.cause().orElseThrow(() -> new AssertionError("no cause"));
        assertEquals(expected, cause.kind().json() + ": " + cause.example().explanation());
        assertEquals(step.sequence(), cause.example().step().orElseThrow().sequence());
        assertEquals(Verdict.Outcome.INVALID, verdict.outcome());
        return cause.example().step().orElseThrow();
    }
}
