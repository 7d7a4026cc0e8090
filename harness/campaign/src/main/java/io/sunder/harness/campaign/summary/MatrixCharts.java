package io.sunder.harness.campaign.summary;

import io.sunder.harness.campaign.summary.Measure.Figure;
import io.sunder.harness.io.yaml.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out the rows of one matrix for the template {@code matrix.html}: as a grid if it has two axes, and as a plot of
 * each {@link Measure} over a numeric axis. The values of that axis are evenly spaced.
 */
final class MatrixCharts {
    /** The number of colours in {@code page.css}. */
    private static final int MAX_LINES = 6;

    private static final int MAX_LABELS = 5;

    // The area of the points in the template's SVG.
    private static final int LEFT = 80;
    private static final int WIDTH = 220;
    private static final int BOTTOM = 130;
    private static final int HEIGHT = 120;

    private final List<ResultRow> rows;
    /** The keys that have several values. */
    private final List<String> axes;

    private MatrixCharts(List<ResultRow> rows) {
        this.rows = rows;
        this.axes = rows.getFirst().cell.values().keySet().stream()
                .filter(key -> values(key).size() > 1)
                .toList();
    }

    /** Returns a model for each matrix of a table that has a grid or a plot. */
    static List<Map<String, Object>> of(ResultTable table) {
        Map<String, List<ResultRow>> byScenario = table.rows().stream()
                .filter(row -> !row.cell.values().isEmpty())
                .collect(Collectors.groupingBy(row -> row.cell.scenario(), LinkedHashMap::new, Collectors.toList()));
        List<Map<String, Object>> models = new ArrayList<>();
        byScenario.forEach((name, rows) -> {
            MatrixCharts charts = new MatrixCharts(rows);
            List<Map<String, Object>> grid = charts.axes.size() == 2 ? List.of(charts.grid()) : List.of();
            List<Map<String, Object>> plots =
                    charts.numericAxis().map(charts::plots).stream().toList();
            if (!grid.isEmpty() || !plots.isEmpty()) {
                models.add(Map.of("name", name, "grid", grid, "plots", plots));
            }
        });
        return models;
    }

    private List<String> values(String key) {
        return rows.stream().map(row -> row.value(key)).distinct().toList();
    }

    private Map<String, Object> grid() {
        String down = axes.getFirst();
        String across = axes.getLast();
        List<Map<String, Object>> lines = new ArrayList<>();
        for (String line : values(down)) {
            // A shard lacks some cells.
            List<Map<String, Object>> cells = values(across).stream()
                    .map(column -> Map.<String, Object>of(
                            "cell",
                            rows.stream()
                                    .filter(row -> row.value(down).equals(line)
                                            && row.value(across).equals(column))
                                    .map(MatrixCharts::gridCell)
                                    .toList()))
                    .toList();
            lines.add(Map.of("value", line, "cells", cells));
        }
        return Map.of("down", down, "across", across, "columns", values(across), "lines", lines);
    }

    private static Map<String, Object> gridCell(ResultRow row) {
        List<String> figures = Stream.of(Measure.values())
                .filter(measure -> !row.figure(measure).equals(new Figure(0, true)))
                .map(measure -> measure.heading + " " + row.text(measure))
                .toList();
        return Map.of("tone", row.tone(), "label", row.label(), "figures", figures);
    }

    /** Returns the numeric axis with the most values, if the other axes make few enough lines. */
    private Optional<String> numericAxis() {
        return axes.stream()
                .filter(key ->
                        values(key).stream().allMatch(value -> number(value).isPresent()))
                .max(Comparator.comparingInt(key -> values(key).size()))
                .filter(key -> series(key).size() <= MAX_LINES);
    }

    private static Optional<Double> number(String value) {
        return value.matches("-?\\d+(\\.\\d+)?")
                ? Optional.of(Double.valueOf(value))
                : DurationText.parse(value).map(Duration::toMillis).map(Long::doubleValue);
    }

    /** Groups the rows by their values of the other axes. */
    private Map<String, List<ResultRow>> series(String axis) {
        return rows.stream()
                .collect(Collectors.groupingBy(
                        row -> axes.stream()
                                .filter(key -> !key.equals(axis))
                                .map(key -> key + "=" + row.value(key))
                                .collect(Collectors.joining(", ")),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private Map<String, Object> plots(String axis) {
        List<String> steps = values(axis).stream()
                .sorted(Comparator.comparing(value -> number(value).orElseThrow()))
                .toList();
        List<Map<String, Object>> ticks = new ArrayList<>();
        for (int i = 0; i < steps.size(); i += Math.ceilDiv(steps.size(), MAX_LABELS)) {
            ticks.add(Map.of("x", x(i, steps), "text", steps.get(i)));
        }
        List<Map<String, Object>> legend = new ArrayList<>();
        series(axis).keySet().forEach(name -> legend.add(Map.of("colour", legend.size(), "text", name)));
        List<Map<String, Object>> charts = new ArrayList<>();
        for (Measure measure : Measure.values()) {
            long highest =
                    rows.stream().mapToLong(row -> row.figure(measure).value()).reduce(0, Math::max);
            if (highest > 0) {
                List<Map<String, Object>> lines = new ArrayList<>();
                series(axis)
                        .values()
                        .forEach(ofLine -> lines.add(line(lines.size(), ofLine, axis, steps, measure, highest)));
                charts.add(Map.of(
                        "heading", measure.heading, "top", measure.format(new Figure(highest, true)), "lines", lines));
            }
        }
        return Map.of("axis", axis, "ticks", ticks, "legend", legend, "charts", charts);
    }

    /** Leaves a gap in the line for a figure that is not known. */
    private static Map<String, Object> line(
            int colour, List<ResultRow> rows, String axis, List<String> steps, Measure measure, long highest) {
        StringBuilder path = new StringBuilder();
        List<Map<String, Object>> points = new ArrayList<>();
        boolean connected = false;
        for (int i = 0; i < steps.size(); i++) {
            String step = steps.get(i);
            Optional<ResultRow> known = rows.stream()
                    .filter(row ->
                            row.value(axis).equals(step) && row.figure(measure).isKnown())
                    .findFirst();
            if (known.isPresent()) {
                Figure figure = known.get().figure(measure);
                int y = BOTTOM - Math.toIntExact(HEIGHT * figure.value() / highest);
                path.append(connected ? 'L' : 'M')
                        .append(x(i, steps))
                        .append(' ')
                        .append(y);
                String text = known.get().cell.describe() + ": " + known.get().text(measure);
                points.add(Map.of("x", x(i, steps), "y", y, "exact", figure.exact(), "text", text));
            }
            connected = known.isPresent();
        }
        return Map.of("colour", colour, "path", path.toString(), "points", points);
    }

    private static int x(int index, List<String> steps) {
        return LEFT + (WIDTH * index / (steps.size() - 1));
    }
}
