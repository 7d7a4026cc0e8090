package io.sunder.histories.explain;

import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells how findings came about: the faults before them, the state of the partition, the faulty step or the election
 * that decided, and the findings' own events up to the one that shows the violation.
 */
final class Story {
    private static final int MAX_FAULTS = 2;
    private static final int MAX_GUARANTEES = 2;
    private static final int MAX_EVENTS = 3;

    private Story() {}

    /** Returns the story of the first finding, and of one that breaks another guarantee, by time. */
    static List<TimelineEntry> of(Verdict verdict, List<TimelineEntry> timeline, List<Finding> findings) {
        if (findings.isEmpty()) {
            return List.of();
        }
        List<Finding> told = told(findings);
        List<TimelineEntry> events = told.stream()
                .flatMap(finding -> events(finding, timeline).stream())
                .toList();
        List<TimelineEntry> causes = Stream.concat(
                        faultyStep(findings.get(0).example()).stream(),
                        told.stream().flatMap(finding -> decision(verdict, finding)))
                .toList();
        long endNanos = causes.stream()
                .mapToLong(TimelineEntry::time)
                .min()
                .orElseGet(() ->
                        events.stream().mapToLong(TimelineEntry::time).max().orElse(Long.MAX_VALUE));
        long startNanos = events.stream().mapToLong(TimelineEntry::time).reduce(endNanos, Math::min);

        List<TimelineEntry> story = new ArrayList<>(
                last(MAX_FAULTS, timeline, entry -> entry.kind() == Kind.FAULT && entry.time() <= endNanos));
        long stateNanos = story.stream().mapToLong(TimelineEntry::time).reduce(startNanos, Math::max);
        story.addAll(last(1, timeline, entry -> entry.kind() == Kind.CLUSTER && entry.time() < stateNanos));
        timeline.stream()
                .filter(entry -> entry.kind() == Kind.COMPLETED)
                .findFirst()
                .ifPresent(story::add);
        story.addAll(events);
        story.addAll(causes);
        return story.stream()
                .distinct()
                .sorted(Comparator.comparingLong(TimelineEntry::time))
                .toList();
    }

    /** Returns the findings whose events the story has: the first of each guarantee that clients could see broken. */
    static List<Finding> told(List<Finding> findings) {
        Set<Guarantee> guarantees = new HashSet<>();
        List<Finding> visible = findings.stream()
                .filter(finding -> !finding.kind().isInvariant())
                .filter(finding ->
                        finding.anomalyClass().compareTo(findings.get(0).anomalyClass()) >= 0)
                .filter(finding -> guarantees.add(finding.kind().guarantee()))
                .limit(MAX_GUARANTEES)
                .toList();
        return visible.isEmpty() ? findings.stream().limit(1).toList() : visible;
    }

    /**
     * Returns the first and the last events that prove a finding. No single event shows a stall or an exit, so such a
     * finding ends with its own description.
     */
    private static List<TimelineEntry> events(Finding finding, List<TimelineEntry> timeline) {
        AnomalyExample example = finding.example();
        List<TimelineEntry> all = new ArrayList<>(timeline.stream()
                .filter(entry -> entry.kind() != Kind.INVOKED && entry.kind() != Kind.OMITTED)
                .filter(entry -> example.events().contains(entry.event())
                        && !finding.kind().isInvariant())
                .toList());
        if (all.size() > MAX_EVENTS) {
            all.subList(MAX_EVENTS - 1, all.size() - 1).clear();
        }
        if (example.offset().isEmpty()
                && example.value().isEmpty()
                && example.step().isEmpty()
                && !all.isEmpty()) {
            TimelineEntry end = all.remove(all.size() - 1);
            all.add(new TimelineEntry(end.event(), end.time(), end.kind(), example.explanation()));
        }
        return all;
    }

    private static Optional<TimelineEntry> faultyStep(AnomalyExample example) {
        long event = example.events().stream().reduce(0L, Math::max);
        return example.step()
                .map(step -> new TimelineEntry(event, step.timeNanos(), Kind.REPLICA, example.explanation()));
    }

    /**
     * Returns the election that decided a finding, what a replaced leader did after it, and the first truncation. For a
     * broken invariant, these are the ones of the loss that followed.
     */
    private static Stream<TimelineEntry> decision(Verdict verdict, Finding finding) {
        AnomalyExample example = finding.example();
        boolean invariant = finding.kind().isInvariant();
        return verdict.breaches().stream()
                .filter(found -> invariant ? found.kind().isLoss() : found.kind() == finding.kind())
                .flatMap(found -> found.extents().stream())
                .filter(extent -> extent.partition().equals(example.partition()))
                .filter(extent -> invariant
                        ? example.step().stream().anyMatch(step -> step.timeNanos() <= extent.detectedNanos())
                        : example.offset().stream().anyMatch(extent::covers))
                .limit(1)
                .flatMap(extent -> Stream.concat(
                                extent.decisive().stream(),
                                extent.causes().stream()
                                        .filter(cause -> !cause.election())
                                        .limit(1))
                        .flatMap(cause -> entries(verdict, cause)));
    }

    private static Stream<TimelineEntry> entries(Verdict verdict, Extent.Cause cause) {
        return Stream.concat(
                Stream.of(new TimelineEntry(EventIndex.NONE, cause.timeNanos(), Kind.REPLICA, cause.text())),
                verdict.replacedLeader(cause).stream()
                        .map(replaced -> new TimelineEntry(
                                EventIndex.NONE, replaced.lastNanos(), Kind.REPLICA, replaced.describe())));
    }

    private static List<TimelineEntry> last(int count, List<TimelineEntry> timeline, Predicate<TimelineEntry> wanted) {
        List<TimelineEntry> all = timeline.stream().filter(wanted).toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
