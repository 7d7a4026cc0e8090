package io.sunder.extension.application.crash;

import io.sunder.extension.application.crash.SweepSchedule.Phase;
import io.sunder.extension.application.crash.SweepSchedule.Situation;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.deployment.CrashPointLog.Occurrence;
import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.workloads.application.Application.Program;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The crash points of a run, and the choice of those that stand for all. */
final class PointSequence {

    /** A kind that occurs more often for each input is not tried completely. */
    static final int MAX_PER_INPUT = 16;

    /** A count of the inputs is off by those that were in progress. */
    private static final double ROUNDING = 0.1;

    private static final int MIN_RECURRENCES = 5;

    /** A place in the code of a program, and the destination of its effect. */
    record Site(String program, String description, List<String> callSite) {}

    /**
     * Points of one kind have the same site, and the same effect before it. A fetch in between makes another kind,
     * because the first record of a batch cannot stand for the later ones.
     */
    record Kind(Site site, Optional<Site> previous, boolean followsFetch) {}

    private final List<CrashPoint> recorded;
    private final List<CrashPoint> scheduled;
    private final Function<CrashPoint, Situation> situations;
    private final IntFunction<Program> programs;
    private final Map<CrashPoint, Kind> kinds = new HashMap<>();
    private final Map<Kind, Integer> counts = new HashMap<>();
    private final Map<Kind, Integer> longestRows = new HashMap<>();
    private final long inputs;

    /**
     * Creates the sequence of the recorded points.
     *
     * @param canTry selects those at which a fault can be injected
     * @param situations returns the situation of a point
     * @param programs returns the program of an instance's number
     */
    PointSequence(
            List<CrashPoint> recorded,
            Predicate<CrashPoint> canTry,
            Function<CrashPoint, Situation> situations,
            IntFunction<Program> programs) {
        this.recorded = recorded;
        this.situations = situations;
        this.scheduled = recorded.stream().filter(canTry).toList();
        this.programs = programs;
        this.inputs = recorded.stream().mapToLong(CrashPoint::inputs).reduce(1, Math::max);
        Map<Integer, Kind> begun = new HashMap<>();
        for (CrashPoint point : recorded) {
            Optional<Kind> last = Optional.ofNullable(begun.get(point.instance()));
            Kind kind = point.after()
                    ? new Kind(
                            site(point),
                            last.flatMap(Kind::previous),
                            last.filter(Kind::followsFetch).isPresent())
                    : new Kind(site(point), last.map(Kind::site), point.followsFetch());
            if (!point.after()) {
                begun.put(point.instance(), kind);
            }
            kinds.put(point, kind);
            counts.merge(kind, 1, Integer::sum);
        }
        Map<Kind, Set<String>> regularPlaces = new HashMap<>();
        // In the other phases, the length of a row is that of a batch.
        scheduled.stream()
                .filter(point -> situations.apply(point).phase() == Phase.STEADY)
                .collect(Collectors.groupingBy(point -> Map.entry(kind(point), point.place()), Collectors.counting()))
                .forEach((entry, count) -> {
                    if (count >= MIN_RECURRENCES && !entry.getValue().isEmpty()) {
                        regularPlaces
                                .computeIfAbsent(entry.getKey(), _ -> new HashSet<>())
                                .add(entry.getValue());
                    }
                });
        regularPlaces.forEach((kind, places) -> longestRows.put(kind, Math.min(MAX_PER_INPUT, places.size())));
    }

    Site site(CrashPoint point) {
        return new Site(programs.apply(point.instance()).name(), point.describe(), point.callSite());
    }

    Kind kind(CrashPoint point) {
        return Objects.requireNonNull(kinds.get(point));
    }

    /** Returns the points that can be tried. */
    List<CrashPoint> all() {
        return scheduled;
    }

    /** Returns those of one instance. */
    List<CrashPoint> ofInstance(int instance) {
        return scheduled.stream().filter(point -> point.instance() == instance).toList();
    }

    /**
     * Returns how often a kind occurs for each input, rounded up. Requests to a database look alike, so only that many
     * in a row include every statement.
     */
    int perInput(CrashPoint point) {
        int average = (int) Math.ceil((double) counts.getOrDefault(kind(point), 0) / inputs - ROUNDING);
        // If most inputs are filtered out, only the others show how many statements there are.
        int inRow = point.effect().kind() == ProgramEffect.Kind.PRODUCE ? 1 : longestRows.getOrDefault(kind(point), 1);
        return Math.max(1, Math.max(average, inRow));
    }

    /** Returns the number by which another run finds a point again. */
    Occurrence occurrence(CrashPoint point) {
        List<CrashPoint> equal = recorded.stream()
                .filter(other -> other.describe().equals(point.describe()))
                .filter(other -> programs.apply(other.instance()).equals(programs.apply(point.instance())))
                .toList();
        int earlier = equal.stream()
                .filter(other -> other.instance() == point.instance())
                .mapToInt(other -> other.occurrence() - 1)
                .min()
                .orElseThrow();
        int cycle = (int) Math.max(1, Math.round((double) equal.size() / inputs));
        return Occurrence.of(point.occurrence(), earlier, cycle);
    }

    /** Returns whether the {@linkplain CrashPoint#place place} of a point recurs, as that of a step in a cycle does. */
    boolean hasRegularPlace(CrashPoint point) {
        return !point.place().isEmpty()
                && scheduled.stream()
                                .filter(other -> other.place().equals(point.place())
                                        && site(other).equals(site(point)))
                                .count()
                        >= MIN_RECURRENCES;
    }

    /**
     * Returns one whole cycle of the steady phase, and what the other phases add to it.
     *
     * @param exact whether the points are those of a simulation. Otherwise, the kinds do not show where a batch begins
     */
    List<CrashPoint> choose(boolean exact) {
        List<CrashPoint> chosen = new ArrayList<>();
        for (Situation situation : scheduled.stream().map(situations).distinct().toList()) {
            Phase phase = situation.phase();
            Set<Kind> triedKinds = chosen.stream().map(this::kind).collect(Collectors.toSet());
            Predicate<CrashPoint> newKind = point -> !triedKinds.contains(kind(point));
            Predicate<CrashPoint> adds = switch (phase) {
                case STEADY -> point -> true;
                case BACKLOG -> point -> !exact || newKind.test(point);
                // What an instance completes while its sends wait must not depend on them.
                case SLOW_SENDS -> point -> point.after() && point.effect().kind() != ProgramEffect.Kind.PRODUCE;
                case REST -> point -> exact && newKind.test(point);
            };
            List<CrashPoint> points = new ArrayList<>(scheduled.stream()
                    .filter(point -> situations.apply(point).equals(situation))
                    .toList());
            // The edges of a phase shift between real runs.
            Collections.rotate(points, -points.size() / (phase == Phase.BACKLOG ? 3 : 2));
            points.removeIf(point -> kind(point).previous.isEmpty() || !adds.test(point));
            chosen.addAll(firstOfEachKind(points));
        }
        Set<Site> triedSites = chosen.stream().map(this::site).collect(Collectors.toSet());
        chosen.addAll(firstOfEachKind(scheduled.stream()
                .filter(point -> !triedSites.contains(site(point)))
                .toList()));
        return chosen.stream()
                .sorted(Comparator.comparingInt(CrashPoint::number))
                .toList();
    }

    private List<CrashPoint> firstOfEachKind(List<CrashPoint> points) {
        Map<Kind, List<CrashPoint>> byKind = new HashMap<>();
        for (CrashPoint point : points) {
            List<CrashPoint> taken = byKind.computeIfAbsent(kind(point), _ -> new ArrayList<>());
            if (taken.size() < Math.min(MAX_PER_INPUT, perInput(point))
                    && taken.stream().allMatch(first -> first.instance() == point.instance())) {
                taken.add(point);
            }
        }
        return byKind.values().stream().flatMap(List::stream).toList();
    }
}
