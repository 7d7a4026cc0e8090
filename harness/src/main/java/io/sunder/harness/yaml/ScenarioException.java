package io.sunder.harness.yaml;

import io.sunder.histories.history.SunderException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A usage error caused by an invalid scenario. The message gives the file, line, column and expected value. */
public final class ScenarioException extends SunderException {
    private static final long serialVersionUID = 1L;

    private final int line;

    /**
     * Creates an exception for one error.
     *
     * @param source the file name
     * @param line the 1-based line, or 0 if unknown
     * @param column the 1-based column
     * @param problem what is wrong and what was expected
     */
    public ScenarioException(String source, int line, int column, String problem) {
        super(line == 0 ? source + ": " + problem : source + ":" + line + ":" + column + ": " + problem);
        this.line = line;
    }

    /** Combines several errors, one per line, indented to align after the {@code sunder: } prefix of the first. */
    ScenarioException(List<ScenarioException> all) {
        super(all.stream()
                .sorted(Comparator.comparingInt(one -> one.line))
                .map(ScenarioException::getMessage)
                .collect(Collectors.joining("\n        ")));
        this.line = all.stream().mapToInt(one -> one.line).min().orElse(0);
    }
}
