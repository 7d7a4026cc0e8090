package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.verdict.Extent.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the records at one offset through the replicas of a partition. After truncations, several leaders may have
 * written there, so a log end offset alone does not show which record a replica has. A record is identified by the
 * term of the leader that wrote it, and a follower gets that of the leader which it follows.
 */
public final class OffsetLineage {
    private static final int NONE = -1;

    private final long offset;
    private final List<Term> terms = new ArrayList<>();
    private final Map<Integer, Replica> replicas = new HashMap<>();

    /** The record that each truncation has removed. */
    private final Map<Cause, Integer> removed = new HashMap<>();

    /** The time from a broker's role change to leader until its next one. */
    private static final class Term {
        private final ReplicaReport start;
        private final boolean elected;

        /** The record that the leader began with, or else the one that it may write. */
        private final int record;

        private long endNanos = Long.MAX_VALUE;

        /** The last time at which the leader's log is known to have ended at or before the offset. */
        private long shortNanos;

        /** The first time at which it is known to have reached beyond. */
        private long longNanos = Long.MAX_VALUE;

        /** Whether the leader resigned without having reached the offset. */
        private boolean stayedShort;

        /** Whether its log was truncated or out of sight, so that later reports say nothing about its writes. */
        private boolean interrupted;

        void observe(ReplicaReport report, long offset) {
            interrupted |= report.logEnd() == ReplicaTimeline.ABSENT || report.truncatedTo() != ReplicaTimeline.ABSENT;
            if (report.logEnd() > offset) {
                longNanos = Math.min(longNanos, report.time());
            } else if (!interrupted && longNanos == Long.MAX_VALUE) {
                shortNanos = report.time();
                stayedShort = report.role().isPresent() && !report.equals(start);
            }
        }

        Term(ReplicaReport start, boolean elected, int record) {
            this.start = start;
            this.elected = elected;
            this.record = record;
        }
    }

    private static final class Replica {
        private int record = NONE;
        /** Until its first role change, a replica is assumed to follow the newest leader. */
        private long epoch = Long.MAX_VALUE;

        private Optional<Term> leading = Optional.empty();
    }

    /** Replays the reports and the truncations of a partition, which must be ordered by time. */
    public OffsetLineage(long offset, List<ReplicaReport> reports, List<LogTruncation> truncations) {
        this.offset = offset;
        int next = 0;
        for (ReplicaReport report : reports) {
            while (next < truncations.size() && truncations.get(next).cause().timeNanos() <= report.time()) {
                truncated(truncations.get(next++));
            }
            replica(report.broker()).leading.ifPresent(term -> term.observe(report, offset));
            if (report.role().isPresent()) {
                changed(report);
            }
        }
        truncations.subList(next, truncations.size()).forEach(this::truncated);
    }

    private Replica replica(int broker) {
        return replicas.computeIfAbsent(broker, id -> new Replica());
    }

    private void truncated(LogTruncation cut) {
        Replica replica = replica(cut.cause().broker());
        if (cut.to() <= offset) {
            if (cut.from() > offset || cut.from() == ReplicaTimeline.ABSENT || replica.record != NONE) {
                removed.put(cut.cause(), recordIfLongEnough(replica));
            }
            replica.record = NONE;
        }
    }

    private void changed(ReplicaReport role) {
        Replica replica = replica(role.broker());
        replica.record = role.logEnd() > offset ? recordIfLongEnough(replica) : NONE;
        replica.leading.ifPresent(term -> term.endNanos = role.time());
        replica.leading = Optional.empty();
        replica.epoch = role.epoch();
        if (role.leads()) {
            boolean elected = terms.stream().allMatch(earlier -> earlier.start.epoch() < role.epoch());
            Term term = new Term(role, elected, replica.record == NONE ? terms.size() : replica.record);
            term.observe(role, offset);
            terms.add(term);
            replica.leading = Optional.of(term);
        }
    }

    /** Returns the record that a replica has, given that its log reaches beyond the offset. */
    private int recordIfLongEnough(Replica replica) {
        if (replica.record != NONE) {
            return replica.record;
        }
        return replica.leading
                .or(() -> terms.stream()
                        .filter(term -> term.start.epoch() <= replica.epoch)
                        .reduce((earlier, later) -> later.start.epoch() >= earlier.start.epoch() ? later : earlier))
                .map(term -> term.record)
                .orElse(NONE);
    }

    /**
     * Returns the records that fit one which was written, or else read, between two times, the newest first. There
     * may be several, because a leader that does not know of its successor still serves.
     */
    private List<Integer> candidates(long fromNanos, long toNanos, boolean written) {
        List<Integer> records = new ArrayList<>();
        for (Term term : terms) {
            boolean served = term.start.time() <= toNanos && term.endNanos >= fromNanos;
            boolean grewThen = term.shortNanos <= toNanos && (!written || fromNanos <= term.longNanos);
            if (served && grewThen && !term.stayedShort) {
                records.add(0, term.record);
            }
        }
        return records;
    }

    /** Returns the elections of a leader that lacked a record, although its predecessor had it. */
    private List<ReplicaReport> electedWithout(int record) {
        List<ReplicaReport> elections = new ArrayList<>();
        boolean held = false;
        for (Term term : terms) {
            if (term.elected && held && term.record != record) {
                elections.add(term.start);
            }
            held = term.record == record || (held && !term.elected);
        }
        return elections;
    }

    /**
     * Returns the election that lost a record, if the logs refute another cause.
     *
     * @param fromNanos the earliest time at which a leader can have written the record, or else served it
     * @param toNanos the latest such time
     * @param written whether these are the times of its send
     * @param lostNanos the time by which the record was found missing
     */
    public Optional<ReplicaReport> insteadOf(
            Cause cause, long fromNanos, long toNanos, boolean written, long lostNanos) {
        List<Integer> records = candidates(fromNanos, toNanos, written);
        if (records.stream().anyMatch(record -> hasLost(cause, record))) {
            return Optional.empty();
        }
        // Another record at the offset can reveal a loss before it is final.
        return records.stream()
                .flatMap(
                        record -> electedWithout(record).stream()
                                .reduce((earlier, later) -> later.time() <= lostNanos ? later : earlier)
                                .stream())
                .findFirst();
    }

    private boolean hasLost(Cause cause, int record) {
        return cause.election()
                ? electedWithout(record).stream()
                        .anyMatch(start -> start.epoch() == cause.epoch().getAsLong())
                : removed.getOrDefault(cause, NONE) == record;
    }
}
