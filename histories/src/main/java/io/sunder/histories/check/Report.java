package io.sunder.histories.check;

import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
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
 * Counts findings and keeps the first examples of each kind and class; further ones are not even worded, unless somebody
 * looks out for certain findings.
 */
final class Report {
    /** Of more findings of one kind nobody needs to know each one's circumstances, and wording them takes time. */
    private static final int MOST_LOOKED_AT = 1_000;

    private static final class Cell {
        private long count;
        private long lookedAt;
        private final Map<String, Long> byKey = new HashMap<>();
        private final Map<String, Long> around = new HashMap<>();
        private final List<AnomalyExample> examples = new ArrayList<>();
        private final Map<String, AnomalyPlaces> places = new TreeMap<>();
    }

    private final Map<AnomalyKind, Map<AnomalyClass, Cell>> cells = new EnumMap<>(AnomalyKind.class);
    private final List<Finding> wanted = new ArrayList<>();
    private final int mostExamples;
    private final boolean looking;
    private final Predicate<Finding> lookout;

    /** @param mostExamples how many examples of each kind and class are kept */
    Report(int mostExamples) {
        this.mostExamples = mostExamples;
        looking = false;
        lookout = finding -> false;
    }

    /** Also keeps what the predicate wants, up to {@link CheckedHistory#MOST_WANTED} findings. */
    Report(Predicate<Finding> lookout) {
        mostExamples = Findings.DEFAULT_EXAMPLES;
        looking = true;
        this.lookout = lookout;
    }

    /** Takes a finding in a key. */
    void add(AnomalyKind kind, AnomalyClass anomalyClass, String key, Supplier<AnomalyExample> example) {
        Cell cell = cell(kind, anomalyClass);
        cell.count++;
        cell.byKey.merge(key, 1L, Long::sum);
        boolean room = cell.examples.size() < mostExamples;
        if (room || looking || cell.lookedAt < MOST_LOOKED_AT) {
            AnomalyExample worded = example.get();
            cell.lookedAt++;
            worded.around().forEach(what -> cell.around.merge(what, 1L, Long::sum));
            if (room) {
                cell.examples.add(worded);
            }
            want(new Finding(kind, anomalyClass, worded));
        }
    }

    /** Notes where a finding is that was added, and is more than a note. */
    void place(AnomalyKind kind, AnomalyClass anomalyClass, String key, Supplier<AnomalyEvidence> evidence) {
        if (anomalyClass != AnomalyClass.NOTE) {
            cell(kind, anomalyClass)
                    .places
                    .computeIfAbsent(key, name -> new AnomalyPlaces(kind, anomalyClass, name))
                    .add(evidence.get());
        }
    }

    List<AnomalyPlaces> places() {
        return cells.values().stream()
                .flatMap(classes -> classes.values().stream())
                .flatMap(cell -> cell.places.values().stream())
                .toList();
    }

    private void want(Finding finding) {
        if (wanted.size() < CheckedHistory.MOST_WANTED && lookout.test(finding)) {
            wanted.add(finding);
        }
    }

    /** What was looked out for and found. */
    List<Finding> wanted() {
        return wanted;
    }

    /** Adds another report's findings after this one's. */
    void addAll(Report other) {
        other.cells.forEach((kind, classes) -> classes.forEach((anomalyClass, found) -> {
            Cell cell = cell(kind, anomalyClass);
            cell.count += found.count;
            cell.lookedAt += found.lookedAt;
            found.byKey.forEach((key, count) -> cell.byKey.merge(key, count, Long::sum));
            found.around.forEach((what, count) -> cell.around.merge(what, count, Long::sum));
            found.places.forEach((key, more) -> cell.places.merge(key, more, AnomalyPlaces::and));
            int room = mostExamples - cell.examples.size();
            cell.examples.addAll(found.examples.subList(0, Math.min(room, found.examples.size())));
        }));
        int room = CheckedHistory.MOST_WANTED - wanted.size();
        wanted.addAll(other.wanted.subList(0, Math.min(room, other.wanted.size())));
    }

    private Cell cell(AnomalyKind kind, AnomalyClass anomalyClass) {
        return cells.computeIfAbsent(kind, k -> new EnumMap<>(AnomalyClass.class))
                .computeIfAbsent(anomalyClass, c -> new Cell());
    }

    /** By kind, the gravest class first. */
    List<Findings> findings(HistoryIndex history) {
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
                        cell.byKey,
                        cell.around,
                        cell.lookedAt,
                        cell.examples,
                        cell.places.values().stream()
                                .flatMap(places -> places.extents(history).stream())
                                .toList()));
            }
        });
        return findings;
    }
}
