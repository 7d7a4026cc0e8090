package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.verdict.Plurals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One of the scenarios that a file stands for. A file in which nothing is varied has one cell, without values.
 *
 * @param text the content of the file, to which the user's consent applies
 * @param document the file with this cell's values in place of {@code matrix(NAME)}
 * @param varied the edits of the keys that {@value MatrixAxis#OPTION} varies
 */
public record MatrixCell(String text, ScenarioDocument document, Overrides varied, Coordinates coordinates) {
    /**
     * The place of a cell in a table.
     *
     * @param scenario the name that all cells of its matrix share
     * @param values its value of each varied key, in the order of the axes
     */
    public record Coordinates(String scenario, Map<String, String> values) {
        public Coordinates {
            values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }

        /** Returns a text such as {@code latency=5ms, buffer=65536}. */
        public String describe() {
            return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
        }
    }

    /** Returns a file as its only cell. If it has a matrix, the cell does not compile. */
    public static MatrixCell of(String source, String text) {
        return new MatrixCell(
                text, ScenarioDocument.parse(source, text), Overrides.NONE, new Coordinates("", Map.of()));
    }

    /** Returns the file, or the name in the library. */
    public String source() {
        return document.root().source();
    }

    public boolean isVaried() {
        return !coordinates.values.isEmpty();
    }

    /** Returns a text such as {@code wan.yaml (latency=5ms)}, or only the source if nothing is varied. */
    public String describe() {
        return source() + (isVaried() ? " (" + coordinates.describe() + ")" : "");
    }

    /** Compiles the cell as {@link Overrides#compile} does. The options apply after the cell's values. */
    public Scenario compile(Overrides options) {
        return varied.andThen(options).compile(document);
    }

    /**
     * Passes each cell of a file to an action, even after it has refused some.
     *
     * @throws ScenarioException with each different error once, and the first cell that has it
     */
    public static void forEach(List<MatrixCell> cells, Consumer<MatrixCell> action) {
        record Refusal(MatrixCell cell, ScenarioException error) {}
        Map<String, List<Refusal>> byMessage = new LinkedHashMap<>();
        for (MatrixCell cell : cells) {
            try {
                action.accept(cell);
            } catch (ScenarioException | UsageException e) {
                if (!cell.isVaried()) {
                    throw e;
                }
                ScenarioException all = e instanceof ScenarioException invalid
                        ? invalid
                        : new ScenarioException(cell.source(), String.valueOf(e.getMessage()));
                all.parts().stream()
                        .collect(Collectors.toMap(
                                Throwable::toString, error -> error, (one, _) -> one, LinkedHashMap::new))
                        .forEach((message, error) -> byMessage
                                .computeIfAbsent(message, _ -> new ArrayList<>())
                                .add(new Refusal(cell, error)));
            }
        }
        List<ScenarioException> errors = new ArrayList<>();
        for (List<Refusal> same : byMessage.values()) {
            String more = same.size() == 1 ? "" : ", and " + Plurals.counted(same.size() - 1, "more cell");
            errors.add(same.getFirst()
                    .error
                    .followedBy(
                            " (in the cell " + same.getFirst().cell.coordinates.describe() + more + ")"));
        }
        if (!errors.isEmpty()) {
            throw new ScenarioException(errors);
        }
    }
}
