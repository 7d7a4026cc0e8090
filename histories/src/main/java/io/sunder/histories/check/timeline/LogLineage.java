package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.ReplicaTimeline.LogTruncation;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows who wrote each part of each replica's log in one partition. After truncations, several leaders have written
 * at one offset, so a log end offset alone does not show which record a replica has. Like Kafka's cache of leader
 * epochs (KIP-101), this keeps the offset at which each leader began, and a follower that fetches adopts its leader's.
 */
public final class LogLineage {
    /** A log, whose records from {@code start} on were written in the term with the number {@code writer}. */
    private record Log(long start, int writer, @Nullable Log before) {
        /** The first term stands for all leaders before the first one that was logged. */
        static final Log INITIAL = new Log(0, 0, null);

        /** Returns the log without the parts that begin at or beyond an offset. */
        Log below(long offset) {
            Log log = this;
            while (log.before != null && log.start >= offset) {
                log = log.before;
            }
            return log;
        }

        int writerAt(long offset) {
            return below(offset + 1).writer;
        }
    }

    /** The time from a broker's role change to leader until its next one. */
    private static final class Term {
        private final @Nullable ReplicaReport start;
        private final Log log;

        /** By log end offset, the first and the last time at which the leader was seen with it. */
        private final NavigableMap<Long, Long> firstSeen = new TreeMap<>();

        private final NavigableMap<Long, Long> lastSeen = new TreeMap<>();
        private long endNanos = Long.MAX_VALUE;

        /** The log end offset at which the leader resigned, if that is known. */
        private long endOffset = Long.MAX_VALUE;

        /** Whether its log was truncated or out of sight, so that a short log says nothing about its writes. */
        private boolean interrupted;

        Term(@Nullable ReplicaReport start, Log log) {
            this.start = start;
            this.log = log;
        }

        long startNanos() {
            return start == null ? Long.MIN_VALUE : start.time();
        }

        void observe(ReplicaReport report) {
            interrupted |= report.logEnd() == ReplicaTimeline.ABSENT || report.truncatedTo() != ReplicaTimeline.ABSENT;
            if (report.logEnd() != ReplicaTimeline.ABSENT) {
                firstSeen.putIfAbsent(report.logEnd(), report.time());
            }
            if (!interrupted) {
                lastSeen.put(report.logEnd(), report.time());
            }
        }

        /** Returns whether the leader's log can have passed an offset between two times. */
        boolean grewPast(long offset, long fromNanos, long toNanos) {
            Map.Entry<Long, Long> before = lastSeen.floorEntry(offset);
            Map.Entry<Long, Long> after = firstSeen.higherEntry(offset);
            return (before == null || before.getValue() <= toNanos) && (after == null || fromNanos <= after.getValue());
        }
    }

    private static final class Replica {
        private Log log = Log.INITIAL;

        /** The offset below which it has that log. It has fetched or written whatever lies beyond. */
        private long end;

        private long epoch;
        private boolean hadRole;
        private @Nullable Term leading;
    }

    /**
     * What a client knows of a record.
     *
     * @param fromNanos the start of the send or the read
     * @param toNanos its end
     * @param written whether it is a send
     * @param broker the broker that responded; asked only if the times do not decide
     */
    public record Sighting(
            long offset, long fromNanos, long toNanos, boolean written, Supplier<Optional<Integer>> broker) {}

    private final List<Term> terms = new ArrayList<>(List.of(new Term(null, Log.INITIAL)));
    private final Map<Integer, Replica> replicas = new HashMap<>();
    private long firstLoggedEpoch;

    /** Replays the reports and the truncations of a partition, which must be ordered by time. */
    public LogLineage(List<ReplicaReport> reports, List<LogTruncation> truncations) {
        int next = 0;
        for (ReplicaReport report : reports) {
            for (; next < truncations.size() && truncations.get(next).cause().timeNanos() <= report.time(); next++) {
                Replica replica = replica(truncations.get(next).cause().broker());
                replica.end = Math.min(replica.end, truncations.get(next).to());
            }
            Replica replica = replica(report.broker());
            if (replica.leading != null) {
                replica.leading.observe(report);
            }
            if (report.role().isPresent()) {
                changeRole(replica, report);
            }
        }
    }

    private Replica replica(int broker) {
        return replicas.computeIfAbsent(broker, id -> new Replica());
    }

    private void changeRole(Replica replica, ReplicaReport role) {
        Term led = replica.leading;
        if (led != null) {
            led.endNanos = role.time();
            led.endOffset = led.interrupted ? Long.MAX_VALUE : role.logEnd();
        }
        Log source = (led == null ? leaderOf(replica.epoch) : led).log;
        replica.log = (role.logEnd() > replica.end ? source : replica.log).below(role.logEnd());
        replica.end = role.logEnd();
        replica.epoch = role.epoch();
        replica.leading = null;
        if (terms.size() == 1 || (!replica.hadRole && role.logEnd() > 0 && firstLoggedEpoch > 0)) {
            // Until now, it may have led in an epoch whose start was not logged.
            terms.get(0).endNanos = role.time();
        }
        replica.hadRole = true;
        if (role.leads() && role.logEnd() >= 0) {
            firstLoggedEpoch = terms.size() == 1 ? role.epoch() : firstLoggedEpoch;
            replica.leading = new Term(role, new Log(role.logEnd(), terms.size(), replica.log));
            replica.leading.observe(role);
            terms.add(replica.leading);
        }
    }

    private Term leaderOf(long epoch) {
        for (int i = terms.size() - 1; i > 0; i--) {
            ReplicaReport start = terms.get(i).start;
            if (start != null && start.epoch() <= epoch) {
                return terms.get(i);
            }
        }
        return terms.get(0);
    }

    /**
     * Returns the role changes with which a leader took over without a record, although its predecessor had it. Each
     * but the first follows a leader that had kept the record, and so restored it. A restart can be among them.
     */
    public List<ReplicaReport> takeoversWithout(Sighting record) {
        List<ReplicaReport> takeovers = List.of();
        for (int writer : writers(record)) {
            takeovers = takeovers.isEmpty() ? takeoversWithout(writer, record.offset) : takeovers;
        }
        return takeovers;
    }

    private List<ReplicaReport> takeoversWithout(int writer, long offset) {
        List<ReplicaReport> takeovers = new ArrayList<>();
        boolean held = true;
        for (Term term : terms.subList(writer + 1, terms.size())) {
            boolean holds = term.log.writerAt(offset) == writer;
            if (held && !holds && term.start != null) {
                takeovers.add(term.start);
            }
            held = holds;
        }
        return takeovers;
    }

    /**
     * Returns the terms that may have written a record, the most likely first. There can be several, because a leader
     * that does not know of its successor still serves.
     */
    private List<Integer> writers(Sighting record) {
        List<Term> begun = terms.reversed().stream()
                .filter(term -> term.startNanos() <= record.toNanos)
                .toList();
        List<Term> serving = narrowed(begun, term -> term.endNanos >= record.fromNanos);
        if (writersOf(serving, record.offset).size() > 1) {
            Optional<Integer> broker = record.broker.get();
            Optional<Term> responding = serving.stream()
                    .filter(term -> term.start != null && broker.equals(Optional.of(term.start.broker())))
                    .findFirst();
            serving = responding.map(List::of).orElse(serving);
            // This is weaker evidence: a leader whose disk has lost records resigns with less than it had written.
            serving = narrowed(serving, term -> term.endOffset > record.offset);
            serving = narrowed(
                    serving,
                    term -> term.grewPast(
                            record.offset, record.written ? record.fromNanos : Long.MIN_VALUE, record.toNanos));
            serving = narrowed(serving, term -> term.start != null || term.endNanos >= record.fromNanos);
        }
        return writersOf(serving, record.offset);
    }

    /** Returns the terms that fit some evidence, or all if none does. */
    private static List<Term> narrowed(List<Term> terms, Predicate<Term> fits) {
        List<Term> fitting = terms.stream().filter(fits).toList();
        return fitting.isEmpty() ? terms : fitting;
    }

    private static List<Integer> writersOf(List<Term> terms, long offset) {
        return terms.stream().map(term -> term.log.writerAt(offset)).distinct().toList();
    }
}
