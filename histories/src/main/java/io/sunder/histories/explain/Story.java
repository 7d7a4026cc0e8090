package io.sunder.histories.explain;

import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.explain.Explanation.TimelineEntry;
import io.sunder.histories.explain.Explanation.TimelineEntry.Kind;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects the few entries of a timeline that tell how a finding came about: the faults before it, the state of the
 * partition, the faulty step or the election, and what the clients saw.
 */
final class Story {
    private static final int MAX_FAULTS = 2;
    private static final int MAX_OBSERVATIONS = 3;

    private Story() {}

    /** Returns the story of the first finding, by time; empty if there is no finding. */
    static List<TimelineEntry> of(Verdict verdict, List<TimelineEntry> timeline, List<Finding> findings) {
        if (findings.isEmpty()) {
            return List.of();
        }
        List<TimelineEntry> observations = observations(timeline, findings);
        Optional<TimelineEntry> cause =
                faultyStep(findings.get(0).example()).or(() -> first(timeline, entry -> entry.kind() == Kind.REPLICA));
        long endNanos = cause.map(TimelineEntry::time)
                .orElseGet(() -> observations.stream()
                        .mapToLong(TimelineEntry::time)
                        .max()
                        .orElse(Long.MAX_VALUE));
        long startNanos = observations.isEmpty()
                ? endNanos
                : Math.min(endNanos, observations.get(0).time());

        List<TimelineEntry> story = new ArrayList<>(
                last(MAX_FAULTS, timeline, entry -> entry.kind() == Kind.FAULT && entry.time() <= endNanos));
        long stateNanos = story.stream().mapToLong(TimelineEntry::time).reduce(startNanos, Math::max);
        story.addAll(last(1, timeline, entry -> entry.kind() == Kind.CLUSTER && entry.time() < stateNanos));
        story.addAll(observations);
        cause.ifPresent(story::add);
        consequence(verdict, findings.get(0)).ifPresent(story::add);
        return story.stream()
                .distinct()
                .sorted(Comparator.comparingLong(TimelineEntry::time))
                .toList();
    }

    /** Returns the acknowledgement, and the events that prove the first finding that clients could see. */
    private static List<TimelineEntry> observations(List<TimelineEntry> timeline, List<Finding> findings) {
        List<Long> proof = findings.stream()
                .filter(finding -> !finding.kind().isInvariant())
                .findFirst()
                .map(finding -> finding.example().events())
                .orElse(List.of());
        Optional<TimelineEntry> completion = first(timeline, entry -> entry.kind() == Kind.COMPLETED);
        List<TimelineEntry> all = timeline.stream()
                .filter(entry -> entry.kind() != Kind.INVOKED && entry.kind() != Kind.OMITTED)
                .filter(entry -> proof.contains(entry.event())
                        || completion.filter(entry::equals).isPresent())
                .toList();
        if (all.size() <= MAX_OBSERVATIONS) {
            return all;
        }
        List<TimelineEntry> ends = new ArrayList<>(all.subList(0, MAX_OBSERVATIONS - 1));
        ends.add(all.get(all.size() - 1));
        return ends;
    }

    private static Optional<TimelineEntry> faultyStep(AnomalyExample example) {
        long event = example.events().stream().reduce(0L, Math::max);
        return example.step()
                .map(step -> new TimelineEntry(event, step.timeNanos(), Kind.REPLICA, example.explanation()));
    }

    /** Returns the election or the truncation that lost records after a broken invariant. */
    private static Optional<TimelineEntry> consequence(Verdict verdict, Finding invariant) {
        AnomalyExample example = invariant.example();
        return verdict.leading().stream()
                .filter(found -> found.kind().isLoss() && invariant.kind().isInvariant())
                .flatMap(found -> found.extents().stream())
                .filter(extent -> extent.partition().equals(example.partition()))
                .flatMap(extent -> extent.causes().stream())
                .filter(cause -> example.step().stream().anyMatch(step -> step.timeNanos() < cause.timeNanos()))
                .findFirst()
                .map(cause -> new TimelineEntry(EventIndex.NONE, cause.timeNanos(), Kind.REPLICA, cause.text()));
    }

    private static Optional<TimelineEntry> first(List<TimelineEntry> timeline, Predicate<TimelineEntry> wanted) {
        return timeline.stream().filter(wanted).findFirst();
    }

    private static List<TimelineEntry> last(int count, List<TimelineEntry> timeline, Predicate<TimelineEntry> wanted) {
        List<TimelineEntry> all = timeline.stream().filter(wanted).toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
