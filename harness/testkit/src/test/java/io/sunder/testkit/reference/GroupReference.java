package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.history.MicroOp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The reference for the positions of group members in one partition. A generated group always has two members, so it
 * may rebalance at any time unless the history records its rebalances.
 */
final class GroupReference {
    private static final long NOWHERE = -1;

    /** A commit. Generated commits complete immediately. */
    private record Commit(long offset, int invoked, EventType type) {
        int ended() {
            return invoked + 1;
        }

        boolean acked() {
            return type == EventType.OK;
        }
    }

    /**
     * A member's position: the next offset if known, the last offset read, the event that shows it, and the event after
     * which the member requested it.
     */
    private record Position(long next, long last, int event, int requested) {}

    private final ReferenceChecker checker;
    private final List<GeneratedEvent> rows;
    private final PartitionEvents story;
    private final boolean limited;
    private final boolean reported;
    private final List<Commit> commits = new ArrayList<>();
    private final Set<Long> received = new HashSet<>();
    private final Map<Integer, Position> positions = new HashMap<>();
    private final Map<Integer, Integer> polls = new HashMap<>();
    private final Set<Integer> lostAt = new HashSet<>();
    private final Set<Long> committedAhead = new HashSet<>();
    private final Set<Long> delivered = new HashSet<>();
    private long reached = NOWHERE;

    GroupReference(ReferenceChecker checker, GeneratedHistory history, PartitionEvents story) {
        this.checker = checker;
        this.rows = history.events();
        this.story = story;
        this.limited = history.header().contract().retention() == RecordRetention.LIMITED;
        this.reported = rows.stream().anyMatch(event -> event instanceof GeneratedEvent.Rebalance);
        story.reads.stream()
                .filter(read -> story.sessions.get(read.session()).ofGroup())
                .forEach(read -> received.add(read.offset()));
    }

    void run() {
        for (int at = 0; at < rows.size(); at++) {
            GeneratedEvent event = rows.get(at);
            if (event instanceof GeneratedEvent.Assignment place && place.type() == EventType.OK) {
                positions.remove(place.process());
                if (place.kind() == OperationKind.SUBSCRIBE) {
                    positions.put(place.process(), new Position(NOWHERE, NOWHERE, -1, at - 1));
                }
            } else if (event instanceof GeneratedEvent.Rebalance rebalanced) {
                rebalanced(at, rebalanced);
            } else if (event instanceof GeneratedEvent.Commit commit && commit.type() == EventType.INVOKE) {
                committed(at, commit, ((GeneratedEvent.Commit) rows.get(at + 1)).type());
            } else if (event instanceof GeneratedEvent.Records records && positions.containsKey(records.process())) {
                polled(at, records);
            }
        }
    }

    private void polled(int at, GeneratedEvent.Records event) {
        if (event.type() == EventType.INVOKE) {
            polls.put(event.process(), at);
            return;
        }
        int invoked = polls.remove(event.process());
        for (MicroOp op : event.ops()) {
            if (op instanceof MicroOp.Poll poll && poll.records().containsKey(story.key)) {
                List<Long> offsets = poll.records().get(story.key).stream()
                        .map(MicroOp.Polled::offset)
                        .toList();
                Position position = positions.get(event.process());
                long least = Collections.min(offsets);
                if (least != position.next || least <= position.last) {
                    moved(position, least, at, false);
                }
                long last = Collections.max(offsets);
                reached = Math.max(reached, last + 1);
                delivered.addAll(offsets);
                positions.put(event.process(), new Position(last + 1, last, at, Math.max(position.requested, invoked)));
            }
        }
    }

    private void rebalanced(int at, GeneratedEvent.Rebalance event) {
        Position position = positions.get(event.process());
        Position moved = new Position(NOWHERE, position.last, position.event, position.requested);
        if (event.assigned().containsKey(story.key)) {
            int requested = Math.max(position.requested, polls.getOrDefault(event.process(), at));
            long start = event.assigned().get(story.key);
            moved(new Position(NOWHERE, position.last, position.event, requested), start, at, true);
            moved = new Position(start, position.last, at, requested);
        }
        positions.put(event.process(), moved);
    }

    private void committed(int at, GeneratedEvent.Commit event, EventType outcome) {
        if (!event.offsets().containsKey(story.key)) {
            return;
        }
        long offset = event.offsets().get(story.key);
        commits.add(new Commit(offset, at, outcome));
        if (outcome == EventType.OK) {
            Position position = positions.get(event.process());
            long rebalanced = position.next == NOWHERE ? reached : position.next;
            if (rebalanced != NOWHERE) {
                boolean transactional = story.occurrences.stream().anyMatch(Occurrence::inTransaction);
                if (LongStream.range(rebalanced, offset).anyMatch(skipped -> !delivered.contains(skipped))
                        && !(transactional && story.between(rebalanced, offset).noneMatch(checker::sound))) {
                    committedAhead.add(offset);
                }
                sound(rebalanced, offset, false).stream()
                        .findFirst()
                        .ifPresent(
                                o -> checker.add(AnomalyKind.COMMIT_AHEAD, AnomalyClass.NOTE, o.offset(), o.value()));
            }
            positions.put(event.process(), new Position(position.next, position.last, position.event, at + 2));
        }
    }

    /** Returns the newest commit that was acknowledged before an event. */
    private Optional<Commit> newest(int requested) {
        return commits.stream().filter(c -> c.acked() && c.ended() < requested).reduce((one, next) -> next);
    }

    /** Returns whether an offset fetch after an event may still return a commit's offset. */
    private boolean positions(Commit commit, int requested) {
        return commit.type() == EventType.FAIL
                ? commit.ended() >= requested
                : commits.stream().noneMatch(c -> c.acked() && commit.ended() < c.invoked() && c.ended() < requested);
    }

    private void moved(Position position, long to, int at, boolean byRebalance) {
        boolean positioned = position.next != NOWHERE;
        Optional<Commit> newest = newest(position.requested);
        long least = commits.stream()
                .filter(c -> positions(c, position.requested))
                .mapToLong(Commit::offset)
                .min()
                .orElse(0);
        long highest = commits.stream().mapToLong(Commit::offset).max().orElse(NOWHERE);
        boolean again = !byRebalance && to <= position.last;
        boolean rebalanced = !positioned || !reported;
        boolean back = positioned ? to < position.next : again;
        boolean below = newest.isPresent() && to < least;
        if ((below || back)
                && mayBeOutOfRange(positioned ? position.next : newest.isPresent() ? least : NOWHERE, position)
                && mayBeReset(position, to, at)) {
            if (back) {
                wentBack(to, true);
            }
        } else if (below && (rebalanced || back)) {
            lostAt.add(at);
            checker.addAnomaly(AnomalyKind.LOST_COMMIT, false, to, 0);
        } else if (back) {
            wentBack(to, rebalanced);
        } else {
            if (again && !lostAt.contains(position.event)) {
                wentBack(to, true);
            }
            if (positioned && !rebalanced) {
                skipped(position, position.next, to, at);
            } else if (newest.isPresent() && to > highest) {
                skipped(position, highest, to, at);
            }
        }
    }

    /** Returns whether a client has committed ahead to an offset that the log was not known to have reached. */
    private boolean mayBeOutOfRange(long offset, Position position) {
        return committedAhead.contains(offset)
                && checker.standing().stream()
                        .noneMatch(o -> o.offset() >= offset - 1
                                && checker.seen(o) <= Math.max(position.requested, position.event));
    }

    /** Returns whether an offset may have been the start or the end of the log. */
    private boolean mayBeReset(Position position, long to, int at) {
        return story.between(0, to).noneMatch(o -> checker.sound(o) && !checker.deleted(false, o, at))
                || checker.standing().stream().noneMatch(o -> o.offset() >= to && checker.seen(o) < position.requested);
    }

    private void wentBack(long to, boolean rebalanced) {
        Occurrence record = story.lastReadAt(to);
        if (checker.hasViolation(record)) {
            return;
        }
        if (rebalanced) {
            checker.add(AnomalyKind.REDELIVERY, AnomalyClass.NOTE, to, record.value());
        } else {
            checker.addAnomaly(AnomalyKind.NONMONOTONIC_POLL, false, to, record.value());
        }
    }

    private void skipped(Position position, long from, long to, int at) {
        List<Occurrence> unreceived = sound(from, to, false);
        boolean between = from == position.next;
        if (!unreceived.isEmpty()) {
            boolean end = checker.standing().stream()
                    .noneMatch(o -> o.offset() >= to && checker.seen(o) < position.requested);
            boolean lost = !between && end;
            checker.addSkip(
                    lost ? AnomalyKind.LOST_COMMIT : AnomalyKind.GROUP_SKIP,
                    unreceived,
                    o -> checker.deleted(false, o, at)
                            || (lost && limited && !checker.startFoundAtOrBelow(from + 1, at)));
        } else if (between) {
            checker.addSkip(AnomalyKind.POLL_SKIP, sound(from, to, true), o -> checker.deleted(false, o, at));
        }
    }

    /** Returns the sound records between two offsets that some member received, or that no member received. */
    private List<Occurrence> sound(long from, long to, boolean byMember) {
        return story.between(from, to)
                .filter(o -> checker.sound(o) && received.contains(o.offset()) == byMember)
                .toList();
    }
}
