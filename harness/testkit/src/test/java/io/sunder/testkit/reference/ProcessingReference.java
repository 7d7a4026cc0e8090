package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reference for the offsets of one partition that the transactions of a group consumed. */
final class ProcessingReference {
    private record Consumption(long from, long to, int completed, Optional<Boolean> committed) {
        boolean covers(long offset) {
            return from <= offset && offset < to;
        }
    }

    private final ReferenceChecker checker;
    private final GeneratedHistory history;
    private final PartitionEvents story;
    private final Map<String, ReferenceChecker> others = new HashMap<>();

    ProcessingReference(ReferenceChecker checker, GeneratedHistory history, PartitionEvents story) {
        this.checker = checker;
        this.history = history;
        this.story = story;
    }

    void run() {
        Map<String, List<Consumption>> groups = new HashMap<>();
        for (int at = 0; at < history.events().size(); at++) {
            if (history.events().get(at) instanceof GeneratedEvent.Records row
                    && row.consumed().isPresent()) {
                GeneratedEvent.Consumed consumed = row.consumed().get();
                if (consumed.from().containsKey(story.key)) {
                    groups.computeIfAbsent(consumed.group(), name -> new ArrayList<>())
                            .add(new Consumption(
                                    consumed.from().get(story.key),
                                    consumed.to().get(story.key),
                                    at,
                                    committed(row, at)));
                }
            }
        }
        for (List<Consumption> group : groups.values()) {
            List<Consumption> byCompletion = with(group, Optional.of(true));
            for (int i = 0; i < byCompletion.size(); i++) {
                twice(byCompletion.subList(0, i), byCompletion.get(i));
            }
            // the stable sort keeps the order of completion for ties
            group.sort(Comparator.comparingLong(Consumption::from));
            List<Consumption> committed = with(group, Optional.of(true));
            for (int i = 0; i < committed.size(); i++) {

                lost(group, committed.subList(0, i), committed.get(i));
            }
        }
    }

    private static List<Consumption> with(List<Consumption> group, Optional<Boolean> committed) {
        return group.stream().filter(one -> one.committed.equals(committed)).toList();
    }

    /**
     * Returns whether a transaction committed. With an unknown outcome, it did if any output was read, and did not if
     * all output is missing.
     */
    private Optional<Boolean> committed(GeneratedEvent.Records row, int ended) {
        if (row.type() != EventType.INFO) {
            return Optional.of(row.type() == EventType.OK);
        }
        List<MicroOp.Send> outputs = row.ops().stream()
                .filter(MicroOp.Send.class::isInstance)
                .map(MicroOp.Send.class::cast)
                .toList();
        if (history.header().contract().isolation() != Isolation.READ_COMMITTED) {
            return Optional.empty();
        }
        if (outputs.stream().anyMatch(output -> story(output).of(output.value()).anyMatch(Occurrence::wasRead))) {
            return Optional.of(true);
        }
        boolean missing = outputs.stream().allMatch(output -> ended < latestSentRead(output.partition()));
        return missing ? Optional.of(false) : Optional.empty();
    }

    private ReferenceChecker other(String key) {
        return others.computeIfAbsent(key, name -> new ReferenceChecker(name, history));
    }

    private PartitionEvents story(MicroOp.Send output) {
        return other(output.partition()).story();
    }

    /**
     * Returns when the latest record in the final read was sent, if that read is complete and the log deletes nothing.
     */
    private int latestSentRead(String key) {
        ReferenceChecker there = other(key);
        boolean whole = there.finalComplete()
                && history.header().contract().cleanupPolicy() == CleanupPolicy.DELETE
                && history.header().contract().retention() == RecordRetention.UNLIMITED;
        return there.story().occurrences.stream()
                .filter(o -> whole
                        && o.wasRead()
                        && !o.duplicated()
                        && !there.story().sharesOffset(o))
                .mapToInt(Occurrence::invoked)
                .max()
                .orElse(PartitionEvents.NEVER);
    }

    /** Reports the first record that was read in each run of offsets which one earlier transaction consumed last. */
    private void twice(List<Consumption> before, Consumption one) {
        Optional<Consumption> reported = Optional.empty();
        for (long offset = one.from; offset < one.to; offset++) {
            long at = offset;
            Optional<Consumption> last =
                    before.stream().filter(other -> other.covers(at)).reduce((earlier, later) -> later);
            Optional<Occurrence> read =
                    story.between(at, at + 1).filter(Occurrence::wasRead).findFirst();
            if (!last.equals(reported)) {
                reported = read.isPresent() ? last : Optional.empty();
                reported.flatMap(other -> read)
                        .ifPresent(o -> checker.addAnomaly(AnomalyKind.TWICE_PROCESSED, false, o.offset(), o.value()));
            }
        }
    }

    private void lost(List<Consumption> group, List<Consumption> before, Consumption one) {
        long reached = before.stream()
                .mapToLong(Consumption::to)
                .max()
                .orElseGet(() -> with(group, Optional.of(false)).stream()
                        .findFirst()
                        .filter(first -> wentOn(first, one))
                        .map(Consumption::from)
                        .orElse(Long.MAX_VALUE));
        List<Occurrence> skipped = story.between(reached, one.from)
                .filter(checker::sound)
                .filter(o -> with(group, Optional.empty()).stream().noneMatch(c -> c.covers(o.offset())))
                .toList();
        checker.addSkip(AnomalyKind.LOST_PROCESSING, skipped, o -> checker.deleted(false, o, one.completed));
    }

    /**
     * Returns whether the log already extended past the group's position when the group's first transaction aborted.
     */
    private boolean wentOn(Consumption aborted, Consumption next) {
        return checker.standing().stream()
                .anyMatch(o -> o.offset() >= next.from && checker.seen(o) < aborted.completed);
    }
}
