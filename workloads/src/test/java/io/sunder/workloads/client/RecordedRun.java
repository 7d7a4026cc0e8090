package io.sunder.workloads.client;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.write.HistoryRecorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A history in a temporary directory that can be read at any time as lines of the form {@code process type f value
 * [error]}, such as {@code 3 ok send [["send","orders-0",[17,5]]]}.
 */
public final class RecordedRun implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();

    private final Path file;
    private final HistoryRecorder recorder;

    public RecordedRun(Path folder) {
        file = folder.resolve("history.jsonl");
        HistoryHeader header =
                new HistoryHeader("test", 1, "mock", Contract.strictest(), List.of(), Expectations.none());
        recorder = HistoryRecorder.create(file, header, new AtomicLong()::incrementAndGet);
    }

    public HistoryRecorder recorder() {
        return recorder;
    }

    /** Returns the events so far, without the header. */
    public List<JsonNode> events() {
        recorder.flush();
        try {
            return Files.readAllLines(file).stream()
                    .skip(1)
                    .map(line -> JSON.readTree(line))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the n-th event of one kind, counted from 0, or from the end if n is negative. */
    public JsonNode event(String f, int n) {
        List<JsonNode> all = events().stream()
                .filter(event -> event.get("f").asString().equals(f))
                .toList();
        return all.get(n < 0 ? all.size() + n : n);
    }

    /** Returns the events as short lines. Errors are shortened to their class name. */
    public List<String> lines() {
        return events().stream().map(RecordedRun::line).toList();
    }

    /** Returns the {@link #lines()} of one kind of event. */
    public List<String> lines(String f) {
        return events().stream()
                .filter(event -> event.get("f").asString().equals(f))
                .map(RecordedRun::line)
                .toList();
    }

    private static String line(JsonNode event) {
        String line = event.get("process").asString() + " " + event.get("type").asString() + " "
                + event.get("f").asString() + " " + event.get("value");
        JsonNode error = event.get("error");
        return error == null ? line : line + " " + error.asString().split(":", 2)[0];
    }

    @Override
    public void close() {
        recorder.close();
    }
}
