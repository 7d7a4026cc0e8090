package io.sunder.harness.yaml;

import io.sunder.histories.history.SunderException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A usage error caused by an invalid scenario. The message gives the file, line, column and expected value. */
public final class ScenarioException extends SunderException {
    private static final long serialVersionUID = 1L;

    private final int line;

    /** Creates an exception for one error at a 1-based line and column. Line 0 means that the position is unknown. */
    public ScenarioException(String source, int line, int column, String problem) {
        super(line == 0 ? source + ": " + problem : source + ":" + line + ":" + column + ": " + problem);
        this.line = line;
    }

    /** Creates an exception for one error without a position. {@code source} names the file or the scenario. */
    public ScenarioException(String source, String problem) {
        this(source, 0, 0, problem);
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
