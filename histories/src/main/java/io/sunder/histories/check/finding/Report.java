package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Counts findings, and keeps the first examples of each kind and class. The text of further findings is built only for
 * the context sample, or if a filter needs it.
 */
public final class Report {
    /** Maximum number of findings of one kind and class whose context is sampled. Building their text is expensive. */
    private static final int MAX_CONTEXT_SAMPLE = 1_000;

    /** Maximum number of matching findings to keep. Further ones are only counted. */
    public static final int MAX_MATCHES = 1_000;

    private static final class Cell {
        private long count;
        private long contextSampleSize;
        private final Map<String, Long> byPartition = new HashMap<>();
        private final Map<String, Long> context = new HashMap<>();
        private final List<AnomalyExample> examples = new ArrayList<>();
        private final Map<String, AnomalyLocations> locations = new TreeMap<>();
    }

    private final Map<AnomalyKind, Map<AnomalyClass, Cell>> cells = new EnumMap<>(AnomalyKind.class);
    private final List<Finding> matches = new ArrayList<>();
    private final int maxExamples;
    private final boolean filtering;
    private final Predicate<Finding> filter;

    /** Creates a report without a filter that keeps up to {@code maxExamples} examples of each kind and class. */
    public Report(int maxExamples) {
        this.maxExamples = maxExamples;
        filtering = false;
        filter = finding -> false;
    }

    /** Creates a report that also keeps up to {@link #MAX_MATCHES} findings that match the filter. */
    public Report(Predicate<Finding> filter) {
        maxExamples = Findings.DEFAULT_EXAMPLES;
        filtering = true;
        this.filter = filter;
    }

    /** Adds a finding in a partition. */
    public void add(AnomalyKind kind, AnomalyClass anomalyClass, String partition, Supplier<AnomalyExample> example) {
        Cell cell = cell(kind, anomalyClass);
        cell.count++;
        cell.byPartition.merge(partition, 1L, Long::sum);
        boolean room = cell.examples.size() < maxExamples;
        if (room || filtering || cell.contextSampleSize < MAX_CONTEXT_SAMPLE) {
            AnomalyExample built = example.get();
            cell.contextSampleSize++;
            built.context().forEach(description -> cell.context.merge(description, 1L, Long::sum));
            if (room) {
                cell.examples.add(built);
            }
            keepIfMatching(new Finding(kind, anomalyClass, built));
        }
    }

    /** Records the location of an added finding, unless it is a note. */
    public void addLocation(
            AnomalyKind kind, AnomalyClass anomalyClass, String partition, Supplier<AnomalyEvidence> evidence) {
        if (anomalyClass != AnomalyClass.NOTE) {
            cell(kind, anomalyClass)
                    .locations
                    .computeIfAbsent(partition, name -> new AnomalyLocations(kind, anomalyClass, name))
                    .add(evidence.get());
        }
    }

    public List<AnomalyLocations> locations() {
        return cells.values().stream()
                .flatMap(classes -> classes.values().stream())
                .flatMap(cell -> cell.locations.values().stream())
                .toList();
    }

    /** Keeps a finding if it matches the filter, without counting it. */
    public void keepIfMatching(Finding finding) {
        if (matches.size() < MAX_MATCHES && filter.test(finding)) {
            matches.add(finding);
        }
    }

    /** Returns the findings that matched the filter. */
    public List<Finding> matches() {
        return matches;
    }

    /** Appends the findings of another report. */
    public void addAll(Report other) {
        other.cells.forEach((kind, classes) -> classes.forEach((anomalyClass, found) -> {
            Cell cell = cell(kind, anomalyClass);
            cell.count += found.count;
            cell.contextSampleSize += found.contextSampleSize;
            found.byPartition.forEach((partition, count) -> cell.byPartition.merge(partition, count, Long::sum));
            found.context.forEach((description, count) -> cell.context.merge(description, count, Long::sum));
            found.locations.forEach(
                    (partition, more) -> cell.locations.merge(partition, more, AnomalyLocations::merge));
            int room = maxExamples - cell.examples.size();
            cell.examples.addAll(found.examples.subList(0, Math.min(room, found.examples.size())));
        }));
        int room = MAX_MATCHES - matches.size();
        matches.addAll(other.matches.subList(0, Math.min(room, other.matches.size())));
    }

    private Cell cell(AnomalyKind kind, AnomalyClass anomalyClass) {
        return cells.computeIfAbsent(kind, k -> new EnumMap<>(AnomalyClass.class))
                .computeIfAbsent(anomalyClass, c -> new Cell());
    }

    /** Returns the findings by kind, with the most severe class first. */
    public List<Findings> findings(HistoryIndex history) {
        List<Findings> findings = new ArrayList<>();
        cells.forEach((kind, classes) -> {
            List<AnomalyClass> found = new ArrayList<>(classes.keySet());
            found.sort((a, b) -> b.compareTo(a));
            for (AnomalyClass anomalyClass : found) {
                Cell cell = cell(kind, anomalyClass);
                findings.add(new Findings(
                        kind,
                        anomalyClass,
                        cell.count,
                        cell.byPartition,
                        cell.context,
                        cell.contextSampleSize,
                        cell.examples,
                        cell.locations.values().stream()
                                .flatMap(locations -> locations.extents(history).stream())
                                .toList()));
            }
        });
        return findings;
    }
}
