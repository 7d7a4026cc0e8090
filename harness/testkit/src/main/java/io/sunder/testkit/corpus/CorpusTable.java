package io.sunder.testkit.corpus;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The accepted results of the saved runs: a tab-separated file with one {@link CorpusRow} for each. */
public final class CorpusTable {
    private static final String HEADING =
            "# run\thistory\tverdict\tcounts; written by 'sunder selftest recheck --accept'\n";

    private static final String VIOLATION = "violation:";

    private final Path file;
    private final Map<String, CorpusRow> rows = new TreeMap<>();

    /**
     * Reads a table. A missing file is an empty table.
     *
     * @throws ScenarioException if the file is malformed
     */
    public CorpusTable(Path file) {
        this.file = file;
        String text = Files.exists(file) ? ScenarioFile.text(file) : "";
        try {
            text.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(CorpusRow::parse)
                    .forEach(row -> rows.put(row.name(), row));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(file.toString(), String.valueOf(e.getMessage()));
        }
    }

    /** Returns the names of the runs. */
    public Set<String> names() {
        return Set.copyOf(rows.keySet());
    }

    /** Returns the kinds that are violations in the accepted result of a run; none if the table lacks the run. */
    Set<String> violations(String name) {
        return Optional.ofNullable(rows.get(name)).stream()
                .flatMap(row -> row.counts().keySet().stream())
                .filter(count -> count.startsWith(VIOLATION))
                .map(count -> count.substring(VIOLATION.length()))
                .collect(Collectors.toSet());
    }

    /** Returns a line that says how a result differs from the accepted one, or empty if it does not. */
    public Optional<String> change(CorpusRow row) {
        if (!row.hasVerdict()) {
            return Optional.of(row.name() + ": " + row.verdict());
        }
        CorpusRow accepted = rows.getOrDefault(row.name(), new CorpusRow(row.name(), row.history(), "new", Map.of()));
        String remark = accepted.history().equals(row.history()) ? "" : " (the table has another history)";
        return Optional.of(row.changesSince(accepted))
                .filter(changes -> !changes.isEmpty())
                .map(changes -> row.name() + remark + ": " + String.join("; ", changes));
    }

    /** Writes the table with these results, except those without a verdict. Only the rows of {@code names} remain. */
    public void accept(List<CorpusRow> results, List<String> names) {
        results.stream().filter(CorpusRow::hasVerdict).forEach(row -> rows.put(row.name(), row));
        rows.keySet().retainAll(names);
        RunDirectory.write(
                file,
                rows.values().stream().map(row -> row.line() + "\n").collect(Collectors.joining("", HEADING, "")));
    }
}
