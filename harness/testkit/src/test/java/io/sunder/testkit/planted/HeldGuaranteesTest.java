package io.sunder.testkit.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.testkit.corpus.CorpusRuns;
import io.sunder.testkit.history.JsonHistory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Wherever a row says {@code held}, a violation that is planted in the operations that it counts must change the row.
 */
class HeldGuaranteesTest {
    private static final Path RUNS = Path.of("src/test/resources/io/sunder/testkit/planted/runs");
    private static final String TRACE = "trace.jsonl.zst";

    @TempDir
    private Path folder;

    /** The library has no such runs: an application that reverses its batches, and a history with only a final read. */
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"application/history.jsonl.zst", "failed-send/history.jsonl"})
    void inRunsThatTestLittle(String history) throws IOException {
        assertThat(requireHeldRowsCanFail(RUNS.resolve(history))).isNotEmpty();
    }

    @Tag("ci")
    @Test
    void requiringOrderChecksTheResultsOfAnApplication() {
        HistorySource source = HistorySource.of(RUNS.resolve("application/history.jsonl.zst"));

        assertThat(HistoryCheck.check(source.requiring(Requirements.parse(List.of("order"))))
                        .guarantees()
                        .headline())
                .startsWith("45 results are out of order");
    }

    /** Needs {@code sunder selftest save}. */
    @Tag("saved")
    @ParameterizedTest
    @MethodSource("io.sunder.testkit.corpus.CorpusRuns#names")
    void inTheSavedRuns(String name) throws IOException {
        Path history = CorpusRuns.history(name);
        System.out.println(name + ": " + requireHeldRowsCanFail(history).size() + " rows held, and each could fail");
    }

    private List<GuaranteeResult> requireHeldRowsCanFail(Path file) throws IOException {
        List<GuaranteeResult> held = HistoryCheck.check(file).guarantees().results().stream()
                .filter(row -> row.status() == Status.HELD)
                .toList();
        JsonHistory history = JsonHistory.read(file);
        RowPlants plants = new RowPlants(history);
        if (plants.hasApplication()) {
            Files.copy(file.resolveSibling(TRACE), folder.resolve(TRACE)); // only the trace has its writes
        }
        Guarantees control = check(history, folder);
        SoftAssertions softly = new SoftAssertions();
        for (GuaranteeResult row : held) {
            boolean changed = row.guarantee() == Guarantee.REPLICATION
                    ? detectsPrematureCommits(history, file.resolveSibling(TRACE))
                    : detectsAny(plants.of(row), history, control.of(row.guarantee()));
            softly.assertThat(changed)
                    .withFailMessage("no plant changes '%s %s'", row.label(), row.summary())
                    .isTrue();
        }
        softly.assertAll();
        return held;
    }

    /**
     * A single plant can be legal, for example the removal of a record that compaction may have deleted.
     *
     * @param control the row without a plant; it is undecided if it needs the trace, which a copy lacks
     */
    private boolean detectsAny(List<Consumer<JsonHistory>> plants, JsonHistory history, GuaranteeResult control)
            throws IOException {
        for (Consumer<JsonHistory> plant : plants) {
            JsonHistory copy = history.copy();
            plant.accept(copy);
            Status planted = check(copy, folder).of(control.guarantee()).status();
            if (planted.compareTo(Status.HELD) > 0 && planted.compareTo(control.status()) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Raises the high watermarks in the trace beyond all fetch offsets, and removes its checksum from the history. */
    private boolean detectsPrematureCommits(JsonHistory history, Path trace) throws IOException {
        Path run = Files.createDirectory(folder.resolve("with-trace"));
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(HistorySource.of(trace).content().bytes(), StandardCharsets.UTF_8))) {
            Files.write(
                    run.resolve(TRACE),
                    lines.lines()
                            .limit(3_000)
                            .map(HeldGuaranteesTest::raiseHighWatermarks)
                            .toList());
        }
        JsonHistory copy = history.copy();
        // The event stays, because the trace's entries count the events before them.
        copy.events().stream()
                .filter(event -> JsonHistory.has(event, "f", "trace"))
                .forEach(event -> event.put("f", "omitted"));
        return check(copy, run).of(Guarantee.REPLICATION).status() == Status.VIOLATED;
    }

    /** A partition of a Fetch response is an object, or an array of its name, error, high watermark and more. */
    private static String raiseHighWatermarks(String line) {
        return line.contains("\"fetch-response\"")
                ? line.replaceAll("(?<mark>(\"high-watermark\":|\\[\"[^\"]+\",\"NONE\",)[1-9]\\d*)", "${mark}000")
                : line;
    }

    private static Guarantees check(JsonHistory history, Path run) throws IOException {
        return HistoryCheck.check(Files.write(run.resolve("history.jsonl"), history.bytes()))
                .guarantees();
    }
}
