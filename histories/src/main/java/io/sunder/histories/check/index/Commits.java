package io.sunder.histories.check.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Tracks the committed offset of a group in one partition over time. Commits overlap and some have an unknown
 * outcome, so the class keeps a lower bound: an offset fetch returns at least that offset.
 */
public final class Commits {
    /** Maximum number of snapshots. Beyond it, old snapshots are merged, which can only lower their bounds. */
    private static final int MAX_SNAPSHOTS = 512;

    private static final long OPEN = Long.MAX_VALUE;

    private record Commit(long process, long offset, long invoked, long ended, boolean acked) {}

    /**
     * A lower bound for the committed offset.
     *
     * @param offset the minimum that a later offset fetch returns
     * @param event index of the latest commit acknowledgement
     * @param acknowledged the offset of that commit
     * @param existedEvent index of the latest event that proves that the group had any committed offset; before
     *     {@code event} if that is only the start of a member
     * @param writtenEvent index of an event before the coordinator wrote that offset, which a transaction may do long
     *     before its commit
     */
    public record Floor(long offset, long event, long acknowledged, long existedEvent, long writtenEvent) {
        private Floor withOffset(long lower) {
            return new Floor(lower, event, acknowledged, existedEvent, writtenEvent);
        }
    }

    private record FloorSnapshot(long index, Floor floor) {}

    /** The commits that may be in effect. */
    private final List<Commit> candidates = new ArrayList<>();

    private final List<FloorSnapshot> snapshots = new ArrayList<>();
    private final MemberPolls polls;
    private Optional<Commit> newest = Optional.empty();
    private long highest = -1;
    private long existedEvent = -1;
    private long writtenEvent = -1;

    Commits(MemberPolls polls) {
        this.polls = polls;
    }

    void invoked(long process, long offset, long event) {
        candidates.add(new Commit(process, offset, event, OPEN, false));
        highest = Math.max(highest, offset);
        changed(event);
    }

    /** Records a successful commit. It supersedes all commits that completed before it was invoked. */
    void acknowledged(long process, long offset, long invokedAt, long event) {
        existedEvent = event;
        writtenEvent = invokedAt;
        polls.committed(process, event);
        startedAt(process, offset, invokedAt, event);
    }

    /** Records the start offset of a member. That is the committed offset, unless the group has lost its commits. */
    void startedAt(long process, long offset, long invokedAt, long event) {
        candidates.removeIf(commit -> commit.ended < invokedAt || (commit.process == process && commit.ended == OPEN));
        Commit commit = new Commit(process, offset, invokedAt, event, true);
        candidates.add(commit);
        newest = Optional.of(commit);
        highest = Math.max(highest, offset);
        changed(event);
    }

    /**
     * Records an offset that a client library has committed by itself. The library does not wait for its commits,
     * so an earlier one may still replace it. The bound therefore rises only when the group assigns the partition.
     */
    void observed(long process, long offset, long event) {
        existedEvent = event;
        writtenEvent = event;
        highest = Math.max(highest, offset);
        if (newest.isEmpty()) {
            candidates.add(new Commit(process, 0, event, event, true));
            newest = Optional.of(new Commit(process, offset, event, event, true));
            changed(event);
        }
    }

    /**
     * Records that the coordinator returned an offset. If commits had raced, that shows the winner, and the lower
     * ones that were acknowledged before the request cannot take effect any more.
     */
    void returned(long offset, long requestEvent, long event) {
        Optional<Commit> winner = candidates.stream()
                .filter(commit -> commit.acked && commit.offset == offset)
                .findFirst();
        if (winner.isPresent()
                && candidates.removeIf(
                        commit -> commit.acked && commit.ended < requestEvent && commit.offset < offset)) {
            newest = newest.filter(candidates::contains).or(() -> winner);
            changed(event);
        }
    }

    void failed(long process, long event) {
        candidates.removeIf(commit -> commit.process == process && commit.ended == OPEN);
        changed(event);
    }

    /** Records that the outcome of a process's open commit is unknown. */
    void outcomeUnknown(long process, long event) {
        candidates.replaceAll(commit -> commit.process == process && commit.ended == OPEN
                ? new Commit(process, commit.offset, commit.invoked, event, false)
                : commit);
    }

    private void changed(long event) {
        if (newest.isEmpty()) {
            return;
        }
        long lowest = candidates.stream().mapToLong(Commit::offset).min().orElse(newest.get().offset);
        snapshots.add(new FloorSnapshot(
                event,
                new Floor(
                        lowest,
                        newest.get().ended,
                        newest.get().offset,
                        Math.min(existedEvent, newest.get().ended),
                        Math.min(writtenEvent, newest.get().ended))));
        if (snapshots.size() > MAX_SNAPSHOTS) {
            thinOut();
        }
    }

    private void thinOut() {
        List<FloorSnapshot> kept = new ArrayList<>();
        int half = snapshots.size() / 2;
        for (int i = 0; i < half; i += 2) {
            FloorSnapshot snapshot = snapshots.get(i);
            Floor floor = snapshot.floor;
            long lowest = i + 1 < half ? Math.min(floor.offset, snapshots.get(i + 1).floor.offset) : floor.offset;
            kept.add(new FloorSnapshot(snapshot.index, floor.withOffset(lowest)));
        }
        kept.addAll(snapshots.subList(half, snapshots.size()));
        snapshots.clear();
        snapshots.addAll(kept);
    }

    /**
     * Returns the lower bound for an offset fetch between an event and now, or empty if no commit was acknowledged
     * before the event.
     */
    Optional<Floor> floorSince(long event) {
        long lowest = Long.MAX_VALUE;
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            Floor floor = snapshots.get(i).floor;
            lowest = Math.min(lowest, floor.offset);
            if (snapshots.get(i).index < event) {
                return Optional.of(floor.withOffset(lowest));
            }
        }
        return Optional.empty();
    }

    /** Returns the offsets of the commits that were invoked before an event, and have not completed. */
    LongStream openBefore(long event) {
        return candidates.stream()
                .filter(commit -> commit.ended == OPEN && commit.invoked < event)
                .mapToLong(Commit::offset);
    }

    /** Returns the highest offset of any attempted commit, or -1 if there was none. */
    public long highest() {
        return highest;
    }
}
