package io.sunder.harness.error;

import io.sunder.histories.history.SunderException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A usage error caused by an invalid scenario. The message gives the file, line, column and expected value. */
public final class ScenarioException extends SunderException {
    private static final long serialVersionUID = 1L;

    private final String source;
    private final int line;
    private final int column;
    private final String path;

    /** The errors that this one combines; empty if it is a single error. */
    private final ScenarioException[] parts;

    /** Creates an exception for one error at a 1-based line and column. Line 0 means that the position is unknown. */
    public ScenarioException(String source, int line, int column, String problem) {
        this(source, line, column, "", problem);
    }

    /** Creates an exception for one error without a position. {@code source} names the file or the scenario. */
    public ScenarioException(String source, String problem) {
        this(source, 0, 0, problem);
    }

    /** Creates an exception for the value at a path such as {@code scenario.faults[0].at}. */
    public ScenarioException(String source, int line, int column, String path, String problem) {
        super(source + (line == 0 ? "" : ":" + line + ":" + column) + ": " + (path.isEmpty() ? "" : path + ": ")
                + problem);
        this.source = source;
        this.line = line;
        this.column = column;
        this.path = path;
        this.parts = new ScenarioException[0];
    }

    /** Combines single errors, one per line, indented to align after the {@code sunder: } prefix of the first. */
    public ScenarioException(List<ScenarioException> all) {
        super(all.stream()
                .sorted(Comparator.<ScenarioException>comparingInt(one -> one.line)
                        .thenComparingInt(one -> one.column))
                .map(ScenarioException::getMessage)
                .distinct()
                .collect(Collectors.joining("\n        ")));
        this.source = "";
        this.line = 0;
        this.column = 0;
        this.path = "";
        this.parts = all.toArray(ScenarioException[]::new);
    }

    private ScenarioException(ScenarioException error, String suffix) {
        super(error.getMessage() + suffix);
        this.source = error.source;
        this.line = error.line;
        this.column = error.column;
        this.path = error.path;
        this.parts = new ScenarioException[0];
    }

    /** Returns a single error with a longer message. */
    public ScenarioException followedBy(String suffix) {
        return new ScenarioException(this, suffix);
    }

    /** Returns the file, scenario or option that a single error names. */
    public String source() {
        return source;
    }

    public String path() {
        return path;
    }

    /** Returns the single errors that this exception reports. */
    public List<ScenarioException> parts() {
        return parts.length == 0 ? List.of(this) : List.of(parts);
    }
}
