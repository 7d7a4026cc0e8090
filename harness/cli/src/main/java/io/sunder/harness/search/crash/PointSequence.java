package io.sunder.harness.search.crash;

import io.sunder.harness.application.CrashPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The crash points of a run. Two points are of one kind if the same effect precedes them in the same program. A fetch in
 * between makes another kind, because the first record of a batch cannot stand for the later ones.
 */
final class PointSequence {
    private final Map<CrashPoint, String> kinds = new LinkedHashMap<>();

    /** {@code programs} returns the name of the program of an instance's number. */
    PointSequence(List<CrashPoint> points, IntFunction<String> programs) {
        Map<Integer, String> previous = new HashMap<>();
        Map<Integer, String> current = new HashMap<>();
        for (CrashPoint point : points) {
            if (!point.after()) {
                previous.put(
                        point.instance(),
                        current.getOrDefault(point.instance(), "") + (point.followsFetch() ? ", Fetch" : ""));
                current.put(point.instance(), point.effect());
            }
            kinds.put(
                    point,
                    programs.apply(point.instance()) + ": " + previous.get(point.instance()) + ", " + point.describe());
        }
    }

    List<CrashPoint> all() {
        return List.copyOf(kinds.keySet());
    }

    /** Returns the first point of each kind. */
    List<CrashPoint> distinct() {
        Set<String> seen = new HashSet<>();
        return all().stream().filter(point -> seen.add(kinds.get(point))).toList();
    }

    /** Returns for each point itself if it was tried, and otherwise the first of its kind that was. */
    Map<CrashPoint, CrashPoint> representatives(Set<CrashPoint> tried) {
        Map<String, CrashPoint> byKind = new HashMap<>();
        all().stream().filter(tried::contains).forEach(point -> byKind.putIfAbsent(kinds.get(point), point));
        Map<CrashPoint, CrashPoint> found = new HashMap<>();
        kinds.forEach(
                (point, kind) -> found.compute(point, (key, none) -> tried.contains(point) ? point : byKind.get(kind)));
        return found;
    }

    /** Returns the longest sequences of successive points of one instance that have equal, non-empty labels. */
    List<List<CrashPoint>> runs(Function<CrashPoint, String> label) {
        List<List<CrashPoint>> runs = new ArrayList<>();
        Map<Integer, List<CrashPoint>> open = new HashMap<>();
        for (CrashPoint point : all()) {
            List<CrashPoint> run = open.remove(point.instance());
            if (!label.apply(point).isEmpty()) {
                if (run == null || !label.apply(run.get(0)).equals(label.apply(point))) {
                    run = new ArrayList<>();
                    runs.add(run);
                }
                run.add(point);
                open.put(point.instance(), run);
            }
        }
        return runs;
    }

    /** Returns the points of an instance from {@code margin} before one of its points until as many after another. */
    List<CrashPoint> around(CrashPoint first, CrashPoint last, int margin) {
        List<CrashPoint> own = all().stream()
                .filter(point -> point.instance() == first.instance())
                .toList();
        return own.subList(
                Math.max(0, own.indexOf(first) - margin), Math.min(own.size(), own.indexOf(last) + 1 + margin));
    }
}
