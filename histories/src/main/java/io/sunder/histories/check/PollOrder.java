package io.sunder.histories.check;

import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Optional;

/**
 * The offsets that one reader gets, from one poll to the next and within one ({@code int-}). {@code poll-skip}: it passed over a
 * record that others had read; one finding per gap. {@code nonmonotonic-poll}: it read an offset again, or a smaller one,
 * without an assignment between. Between the polls of a group's member both are left to {@link GroupOrder}.
 */
final class PollOrder {
    private final KeyCheck key;
    private final Records records;
    private final Gaps gaps;
    private final KeyFindings found;

    private PollOrder(KeyCheck key) {
        this.key = key;
        this.records = key.records();
        this.gaps = key.index().gaps();
        this.found = new KeyFindings(key);
    }

    static KeyFindings check(KeyCheck key) {
        PollOrder check = new PollOrder(key);
        for (int gap = 0; gap < check.gaps.size(); gap++) {
            check.skippedIn(gap);
            if (!key.expected().sends()) {
                check.unknownIn(gap);
            }
        }
        for (KeyIndex.StepBack step : key.index().stepsBack()) {
            boolean ofGroup = step.ofGroup() && !step.withinPoll();
            if (!ofGroup && !key.odd(step.row())) {
                check.wentBack(step);
            }
        }
        return check.found;
    }

    /**
     * What a reader passed over within a poll may have gone to another member of a share group, where nothing says that the
     * group is none. Then it says nothing of an offset in the gap.
     */
    static Optional<String> shared(KeyCheck key, int gap, long offset) {
        Gaps gaps = key.index().gaps();
        return key.index().groups().stream()
                .filter(progress -> gaps.kind(gap) == Gaps.Kind.WITHIN_POLL
                        && progress.group().maybeShared(gaps.process(gap))
                        && progress.received().has(offset))
                .findFirst()
                .map(progress -> "another member of " + progress.group().words()
                        + " received it, as in a share group; the history does not tell that it is none");
    }

    private AnomalyKind skip(int gap) {
        return gaps.kind(gap) == Gaps.Kind.WITHIN_POLL ? AnomalyKind.INT_POLL_SKIP : AnomalyKind.POLL_SKIP;
    }

    private void skippedIn(int gap) {
        if (gaps.kind(gap) == Gaps.Kind.BETWEEN_POLLS_OF_GROUP) {
            return;
        }
        int[] first = {Records.NONE, 0};
        key.forEachPassed(gap, row -> {
            if (key.sound(row)) {
                first[0] = first[1] == 0 ? row : first[0];
                first[1]++;
            }
        });
        if (first[1] > 0) {
            skipped(gap, first[0], first[1]);
        }
    }

    private void skipped(int gap, int row, int count) {
        long shown = gaps.completed(gap);
        Optional<String> shared = shared(key, gap, records.offset(row));
        if (shared.isPresent()) {
            found.note(skip(gap), shared, () -> skipped(gap, row, count, records.firstRead(row)));
            return;
        }
        Optional<String> clause = key.compaction()
                .deletion(gaps.kind(gap), row, shown)
                .or(() -> key.allowances().lossOfCommitted(records.firstRead(row), shown));
        found.judged(skip(gap), clause, () -> skipped(gap, row, count, records.firstRead(row)));
    }

    private AnomalyEvidence skipped(int gap, int row, int count, long read) {
        String more = count == 1 ? "" : " and " + (count - 1) + " more";
        String text = key.howPassed(gap) + " of " + key.name() + ", passing over value " + key.value(row)
                + " at offset " + records.offset(row) + more + ", which " + key.at(read) + " read";
        return found.evidence(records.offset(row), row, text, read, gaps.before(gap), gaps.completed(gap))
                .around(gaps.before(gap), gaps.completed(gap));
    }

    /** Where nobody tells of the sends, offsets of which nothing is known may be markers, compacted away, or lost. */
    private void unknownIn(int gap) {
        if (key.firstBetween(gaps.from(gap) + 1, gaps.to(gap), row -> true) != Records.NONE) {
            return;
        }
        found.note(
                skip(gap),
                Optional.of(
                        "the history tells nothing of sends: a transaction's marker, a record that was deleted, or a lost one"),
                () -> found.evidence(
                        gaps.from(gap) + 1,
                        Records.NONE,
                        key.howPassed(gap) + " of " + key.name() + ", and nobody knows what lies between",
                        gaps.before(gap),
                        gaps.completed(gap)));
    }

    private void wentBack(KeyIndex.StepBack step) {
        if (step.withinPoll()) {
            found.judged(
                    AnomalyKind.INT_NONMONOTONIC_POLL, Optional.empty(), () -> wentBack(step, "", " within one poll"));
            return;
        }
        found.judged(
                AnomalyKind.NONMONOTONIC_POLL,
                key.allowances().stepBack(step.previousOffset() + 1, step.previousEvent(), step.offset(), step.event()),
                () -> wentBack(step, " (" + key.at(step.previousEvent()) + ")", ""));
    }

    private AnomalyEvidence wentBack(KeyIndex.StepBack step, String first, String then) {
        String text = "process " + step.process() + " read offset " + step.previousOffset() + " of " + key.name()
                + first + " and then offset " + step.offset() + then + " (" + key.at(step.event()) + ")";
        return found.evidence(step.offset(), step.row(), text, step.previousEvent(), step.event());
    }
}
