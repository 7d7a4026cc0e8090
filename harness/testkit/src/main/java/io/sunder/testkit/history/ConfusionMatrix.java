package io.sunder.testkit.history;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.history.ConfusionMatrix.KindRow;
import io.sunder.testkit.history.SelfTest.Sample;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the planted anomalies with the anomalies that the checkers found.
 *
 * @param rows one row per planted kind, in report order
 * @param valid the number of unmodified histories that were checked
 * @param falseAlarms the number of unmodified histories whose verdict was not valid
 * @param saved the histories that got a wrong verdict
 */
public record ConfusionMatrix(List<KindRow> rows, long valid, long falseAlarms, List<Misjudged> saved) {
    private static final int MAX_LISTED = 5;

    public ConfusionMatrix {
        rows = List.copyOf(rows);
        saved = List.copyOf(saved);
    }

    /**
     * A history that got a wrong verdict.
     *
     * @param file the saved history
     * @param complaint the expected and the actual result
     */
    public record Misjudged(Path file, String complaint) {}

    static ConfusionMatrix of(List<Sample> samples) {
        Map<AnomalyKind, List<Sample>> byKind = new EnumMap<>(AnomalyKind.class);
        List<Misjudged> saved = new ArrayList<>();
        for (Sample sample : samples) {
            byKind.computeIfAbsent(sample.planted().kind(), kind -> new ArrayList<>())
                    .add(sample);
            saved.addAll(sample.saved());
        }
        List<KindRow> rows = new ArrayList<>();
        byKind.forEach((kind, samplesOfKind) -> rows.add(row(kind, samplesOfKind)));
        long alarms =
                samples.stream().filter(sample -> !sample.alarms().isEmpty()).count();
        return new ConfusionMatrix(rows, samples.size(), alarms, saved);
    }

    private static KindRow row(AnomalyKind kind, List<Sample> samples) {
        Map<AnomalyKind, Long> also = new EnumMap<>(AnomalyKind.class);
        samples.forEach(sample -> sample.alsoFound().forEach((other, count) -> also.merge(other, count, Long::sum)));
        return new KindRow(
                kind, samples.size(), samples.stream().filter(Sample::found).count(), also);
    }

    public long planted() {
        return rows.stream().mapToLong(KindRow::planted).sum();
    }

    public long found() {
        return rows.stream().mapToLong(KindRow::found).sum();
    }

    /** Returns whether every planted anomaly was found at its location, and nothing else was found. */
    public boolean diagonal() {
        return falseAlarms == 0 && rows.stream().allMatch(KindRow::clean);
    }

    /** Formats the matrix for a terminal: one row per planted kind, then the commands to check misjudged histories. */
    public String toText() {
        StringBuilder text = new StringBuilder();
        text.append(line("planted", "times", "found", "missed", "also found"));
        for (KindRow row : rows) {
            text.append(line(
                    row.kind().json(),
                    number(row.planted()),
                    number(row.found()),
                    number(row.missed()),
                    additional(row)));
        }
        text.append(line("all", number(planted()), number(found()), number(planted() - found()), ""));
        text.append(String.format(
                Locale.ROOT,
                "  %-26s%9s%9s%9s%n",
                "nothing (valid)",
                number(valid),
                "",
                number(falseAlarms) + (falseAlarms == 1 ? " false alarm" : " false alarms")));
        saved.stream()
                .limit(MAX_LISTED)
                .forEach(one -> text.append("  ")
                        .append(one.complaint())
                        .append(System.lineSeparator())
                        .append("      sunder check ")
                        .append(one.file())
                        .append(System.lineSeparator()));
        if (saved.size() > MAX_LISTED) {
            text.append("  ... and ")
                    .append(saved.size() - MAX_LISTED)
                    .append(" more in the same directory")
                    .append(System.lineSeparator());
        }
        text.append(
                diagonal()
                        ? "All found, no false alarms."
                        : "FAILED: anomalies were missed, or there were false alarms.");
        return text.toString();
    }

    private static String additional(KindRow row) {
        return row.alsoFound().entrySet().stream()
                .map(other -> other.getValue() + " " + other.getKey().json())
                .collect(Collectors.joining(", "));
    }

    private static String line(String name, String planted, String found, String missed, String additional) {
        return String.format(Locale.ROOT, "  %-26s%9s%9s%9s   %s%n", name, planted, found, missed, additional)
                .replaceAll(" +(\\R)", "$1");
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /**
     * Returns one line of JSON in the format {@code sunder-selftest/1}: {@code {"format":...,"diagonal":true,
     * "planted":1140,"found":1140,"kinds":{"lost-write":{"planted":30,"found":30,"missed":0,"also-found":{}}},
     * "valid":1140,"false-alarms":0,"saved":[]}}.
     */
    public String toJson() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("format", "sunder-selftest/1");
        node.put("diagonal", diagonal());
        node.put("planted", planted()).put("found", found());
        ObjectNode kinds = node.putObject("kinds");
        for (KindRow row : rows) {
            ObjectNode kind = kinds.putObject(row.kind().json());
            kind.put("planted", row.planted()).put("found", row.found()).put("missed", row.missed());
            ObjectNode additional = kind.putObject("also-found");
            row.alsoFound().forEach((other, count) -> additional.put(other.json(), count));
        }
        node.put("valid", valid).put("false-alarms", falseAlarms);
        ArrayNode misjudged = node.putArray("saved");
        saved.forEach(history ->
                misjudged.addObject().put("file", history.file().toString()).put("complaint", history.complaint()));
        return node.toString();
    }

    /**
     * The results for one kind of anomaly.
     *
     * @param kind the planted kind
     * @param planted the number of histories in which it was planted
     * @param found the number of those in which it was found at its location
     * @param alsoFound the additional findings, by kind
     */
    public record KindRow(AnomalyKind kind, long planted, long found, Map<AnomalyKind, Long> alsoFound) {
        public KindRow {
            Map<AnomalyKind, Long> sorted = new EnumMap<>(AnomalyKind.class);
            sorted.putAll(alsoFound);
            alsoFound = Collections.unmodifiableMap(sorted);
        }

        public long missed() {
            return planted - found;
        }

        /** Returns whether every planted anomaly was found, with no additional findings. */
        public boolean clean() {
            return missed() == 0 && alsoFound.isEmpty();
        }
    }
}
