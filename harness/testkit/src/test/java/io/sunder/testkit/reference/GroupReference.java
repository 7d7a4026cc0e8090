package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.DrawnHistory;
import io.sunder.testkit.history.MicroOp;
import io.sunder.testkit.history.Row;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where the members of a drawn history's group start and go on in one key, as the design defines it. Such a group always has two
 * members, so that it may rebalance at any time, unless its rows tell when it does.
 */
final class GroupReference {
    private static final long NOWHERE = -1;

    /** A commit; drawn ones complete at once. */
    private record Commit(long offset, int invoked, EventType type) {
        int ended() {
            return invoked + 1;
        }

        boolean acked() {
            return type == EventType.OK;
        }
    }

    /** Where a member stands: the next offset if known, the last that it read, what says so, and after which event it asked. */
    private record Stand(long next, long last, int event, int asked) {}

    private final ReferenceChecker checker;
    private final List<Row> rows;
    private final KeyStory story;
    private final boolean limited;
    private final boolean told;
    private final List<Commit> commits = new ArrayList<>();
    private final Set<Long> received = new HashSet<>();
    private final Map<Integer, Stand> stands = new HashMap<>();
    private final Map<Integer, Integer> polls = new HashMap<>();
    private final Set<Integer> lostAt = new HashSet<>();
    private long reached = NOWHERE;

    GroupReference(ReferenceChecker checker, DrawnHistory history, KeyStory story) {
        this.checker = checker;
        this.rows = history.rows();
        this.story = story;
        this.limited = history.header().contract().retention() == RecordRetention.LIMITED;
        this.told = rows.stream().anyMatch(row -> row instanceof Row.Rebalance);
        story.reads.stream()
                .filter(read -> story.sessions.get(read.session()).ofGroup())
                .forEach(read -> received.add(read.offset()));
    }

    void run() {
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            if (row instanceof Row.Assignment place && place.type() == EventType.OK) {
                stands.remove(place.process());
                if (place.kind() == OperationKind.SUBSCRIBE) {
                    stands.put(place.process(), new Stand(NOWHERE, NOWHERE, -1, at - 1));
                }
            } else if (row instanceof Row.Rebalance given) {
                given(at, given);
            } else if (row instanceof Row.Commit commit && commit.type() == EventType.INVOKE) {
                committed(at, commit, ((Row.Commit) rows.get(at + 1)).type());
            } else if (row instanceof Row.Records records && stands.containsKey(records.process())) {
                polled(at, records);
            }
        }
    }

    private void polled(int at, Row.Records row) {
        if (row.type() == EventType.INVOKE) {
            polls.put(row.process(), at);
            return;
        }
        int invoked = polls.remove(row.process());
        for (MicroOp op : row.ops()) {
            if (op instanceof MicroOp.Poll poll && poll.records().containsKey(story.key)) {
                List<Long> offsets = poll.records().get(story.key).stream()
                        .map(MicroOp.Polled::offset)
                        .toList();
                Stand stand = stands.get(row.process());
                long least = Collections.min(offsets);
                if (least != stand.next || least <= stand.last) {
                    moved(stand, least, at, false);
                }
                long last = Collections.max(offsets);
                reached = Math.max(reached, last + 1);
                stands.put(row.process(), new Stand(last + 1, last, at, Math.max(stand.asked, invoked)));
            }
        }
    }

    private void given(int at, Row.Rebalance row) {
        Stand stand = stands.get(row.process());
        Stand moved = new Stand(NOWHERE, stand.last, stand.event, stand.asked);
        if (row.assigned().containsKey(story.key)) {
            int asked = Math.max(stand.asked, polls.getOrDefault(row.process(), at));
            long start = row.assigned().get(story.key);
            moved(new Stand(NOWHERE, stand.last, stand.event, asked), start, at, true);
            moved = new Stand(start, stand.last, at, asked);
        }
        stands.put(row.process(), moved);
    }

    private void committed(int at, Row.Commit row, EventType outcome) {
        if (!row.offsets().containsKey(story.key)) {
            return;
        }
        long offset = row.offsets().get(story.key);
        commits.add(new Commit(offset, at, outcome));
        if (outcome == EventType.OK) {
            Stand stand = stands.get(row.process());
            long given = stand.next == NOWHERE ? reached : stand.next;
            if (given != NOWHERE) {
                first(given, offset, false)
                        .ifPresent(v -> checker.add(AnomalyKind.COMMIT_AHEAD, AnomalyClass.NOTE, story.home(v), v));
            }
            stands.put(row.process(), new Stand(stand.next, stand.last, stand.event, at + 2));
        }
    }

    /** The newest commit that was acknowledged before an event. */
    private Optional<Commit> newest(int asked) {
        return commits.stream().filter(c -> c.acked() && c.ended() < asked).reduce((one, next) -> next);
    }

    /** Whether who asks after an event may still be told a commit's offset. */
    private boolean stands(Commit commit, int asked) {
        return commit.type() == EventType.FAIL
                ? commit.ended() >= asked
                : commits.stream().noneMatch(c -> c.acked() && commit.ended() < c.invoked() && c.ended() < asked);
    }

    private void moved(Stand stand, long to, int at, boolean byRebalance) {
        boolean stood = stand.next != NOWHERE;
        Optional<Commit> newest = newest(stand.asked);
        long least = commits.stream()
                .filter(c -> stands(c, stand.asked))
                .mapToLong(Commit::offset)
                .min()
                .orElse(0);
        long highest = commits.stream().mapToLong(Commit::offset).max().orElse(NOWHERE);
        boolean again = !byRebalance && to <= stand.last;
        boolean rebalanced = !stood || !told;
        boolean back = stood ? to < stand.next : again;
        if (newest.isPresent() && to < least && (rebalanced || back)) {
            lostAt.add(at);
            boolean allowed = checker.uncleanAfter(newest.get().ended());
            checker.judge(AnomalyKind.LOST_COMMIT, allowed, to, 0);
        } else if (back) {
            wentBack(stand, to, rebalanced);
        } else {
            if (again && !lostAt.contains(stand.event)) {
                wentBack(stand, to, true);
            }
            if (stood && !rebalanced) {
                skipped(stand, stand.next, to, at);
            } else if (newest.isPresent() && to > highest) {
                skipped(stand, highest, to, at);
            }
        }
    }

    private void wentBack(Stand stand, long to, boolean rebalanced) {
        List<Long> values = checker.valuesAt(to);
        long value = values.get(0);
        if (values.size() > 1
                || checker.atTwoOffsets(value)
                || story.send(value).isEmpty()) {
            return;
        }
        if (rebalanced) {
            checker.add(AnomalyKind.REDELIVERY, AnomalyClass.NOTE, to, value);
        } else {
            checker.judge(AnomalyKind.NONMONOTONIC_POLL, checker.uncleanAfter(stand.event), to, value);
        }
    }

    private void skipped(Stand stand, long from, long to, int at) {
        Optional<Long> unreceived = first(from, to, false);
        boolean between = from == stand.next;
        if (unreceived.isPresent()) {
            long value = unreceived.get();
            boolean end = checker.standing().stream().noneMatch(s -> s.offset() >= to && s.completed() < stand.asked);
            boolean lost = !between && end;
            boolean allowed = checker.deleted(false, value, at)
                    || checker.uncleanAfter(checker.firstRead(value))
                    || (lost && limited && !checker.olderFound(from + 1, at))
                    || (lost
                            && checker.uncleanAfter(
                                    newest(stand.asked).orElseThrow().ended()));
            checker.judge(
                    lost ? AnomalyKind.LOST_COMMIT : AnomalyKind.GROUP_SKIP,
                    allowed,
                    story.home(value),
                    lost ? 0 : value);
        } else if (between) {
            first(from, to, true)
                    .ifPresent(v -> checker.judge(
                            AnomalyKind.POLL_SKIP,
                            checker.deleted(false, v, at) || checker.uncleanAfter(checker.firstRead(v)),
                            story.home(v),
                            v));
        }
    }

    /** The first sound value between two offsets that some member received, or that none did. */
    private Optional<Long> first(long from, long to, boolean byMember) {
        return story.reads.stream()
                .map(KeyStory.Read::value)
                .distinct()
                .filter(checker::sound)
                .filter(v ->
                        from <= story.home(v) && story.home(v) < to && received.contains(story.home(v)) == byMember)
                .min(Comparator.comparingLong(story::home));
    }
}
