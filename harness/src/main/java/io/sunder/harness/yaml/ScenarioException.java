package io.sunder.harness.yaml;

import io.sunder.histories.history.SunderException;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A scenario that can't be used: a usage error. The message says file, line, column and what was expected. */
public final class ScenarioException extends SunderException {
    private static final long serialVersionUID = 1L;

    private final int line;

    /**
     * @param source name of the file
     * @param line 1-based line, 0 where none is known
     * @param column 1-based column
     * @param problem what is wrong and what was expected
     */
    public ScenarioException(String source, int line, int column, String problem) {
        super(line == 0 ? source + ": " + problem : source + ":" + line + ":" + column + ": " + problem);
        this.line = line;
    }

    /** Several mistakes, one below the other; the indent is as wide as the {@code sunder: } before the first. */
    ScenarioException(List<ScenarioException> all) {
        super(all.stream()
                .sorted(Comparator.comparingInt(one -> one.line))
                .map(ScenarioException::getMessage)
                .collect(Collectors.joining("\n        ")));
        this.line = all.stream().mapToInt(one -> one.line).min().orElse(0);
    }
}
