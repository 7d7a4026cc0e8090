package io.sunder.harness.cluster.incident;

import io.sunder.harness.cluster.incident.LogFinding.Kind;
import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.LoggedChange.Role;
import io.sunder.histories.history.event.LoggedChange.RoleChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the offsets that the replicas of one partition have lost, in the changes that their brokers logged.
 *
 * <p>A broker logs its log end offset and its high watermark only when its role changes, and warns if it truncates
 * below the latter. A high watermark falls only in a truncation, so the last logged one is a lower bound. Each broker's
 * lines are in order, but the brokers' clocks may differ. A truncation is therefore matched with its election by the
 * epoch.
 */
final class LoggedRemovals {
    /**
     * A follower truncates in its first fetch. After this time, it may have fetched more than its role change shows.
     */
    private static final long FIRST_FETCH_NANOS = 60_000_000_000L;

    private final String partition;
    private final Instant start;
    private final List<RoleChange> elections;
    private final Map<Integer, List<RoleChange>> electionsByBroker;
    private final Map<Long, List<RoleChange>> electionsByLogEnd;
    private final Map<Long, List<RoleChange>> electionsByEpoch;
    private final List<LogFinding> removals = new ArrayList<>();

    // By broker: its last role change, the same unless it has truncated since, and its high watermark.
    private final Map<Integer, RoleChange> roles = new HashMap<>();
    private final Map<Integer, RoleChange> untruncated = new HashMap<>();
    private final Map<Integer, Long> highWatermarks = new HashMap<>();

    /**
     * The highest high watermark that any broker logged, unless its loss has been reported, and the epoch of that
     * broker, or -1 if its role change is in an older file.
     */
    private long committedOffset;

    private long committedEpoch;

    private LoggedRemovals(String partition, Instant start, List<LoggedChange> changes) {
        this.partition = partition;
        this.start = start;
        this.elections = changes.stream()
                .filter(RoleChange.class::isInstance)
                .map(RoleChange.class::cast)
                .filter(change -> change.role() == Role.LEADER)
                .toList();
        this.electionsByBroker = elections.stream().collect(Collectors.groupingBy(RoleChange::broker));
        this.electionsByLogEnd = elections.stream().collect(Collectors.groupingBy(RoleChange::logEnd));
        this.electionsByEpoch = elections.stream().collect(Collectors.groupingBy(RoleChange::epoch));
    }

    /**
     * Returns the truncations of followers, and the elections of brokers that lacked committed offsets.
     *
     * @param start the wall-clock time at which the times of the changes are zero
     * @param byTime the result of {@link #inOrder}
     */
    static List<LogFinding> of(String partition, Instant start, List<LoggedChange> byTime) {
        LoggedRemovals finder = new LoggedRemovals(partition, start, byTime);
        for (LoggedChange change : byTime) {
            if (change instanceof RoleChange role) {
                finder.roleChanged(role);
            } else if (change instanceof LoggedChange.AppliedState state) {
                state.highWatermark().ifPresent(offset -> finder.highWatermark(state.broker(), offset));
            } else if (change instanceof LoggedChange.Truncated cut && !cut.recovery()) {
                finder.truncated(cut);
            }
        }
        return finder.removals;
    }

    /**
     * Role changes and truncations are in different files, and timestamps may be as coarse as a second. A truncation
     * follows the other changes of its time, except for a role change that shows its result.
     */
    static List<LoggedChange> inOrder(List<LoggedChange> changes) {
        record LogEnd(int broker, long time, long offset) {}
        Set<LogEnd> truncatedEnds = new HashSet<>();
        for (LoggedChange change : changes) {
            if (change instanceof LoggedChange.Truncated cut) {
                truncatedEnds.add(new LogEnd(cut.broker(), cut.time(), cut.truncatedTo()));
            }
        }
        return changes.stream()
                .sorted(Comparator.comparingLong(LoggedChange::time)
                        .thenComparing(change -> change instanceof RoleChange role
                                && truncatedEnds.contains(new LogEnd(role.broker(), role.time(), role.logEnd())))
                        .thenComparing(change -> change instanceof LoggedChange.Truncated))
                .toList();
    }

    private void roleChanged(RoleChange role) {
        RoleChange previous = roles.put(role.broker(), role);
        boolean replayed = previous != null && previous.epoch() == role.epoch();
        untruncated.put(role.broker(), role);
        // Within epoch 0, an empty follower may merely have lost its disk.
        if (role.epoch() == 0 && role.logEnd() == 0 && (role.role() == Role.LEADER || committedEpoch > 0)) {
            committedOffset = 0; // the topic may have been created again
        } else if (role.role() == Role.LEADER
                && !replayed
                && committedEpoch <= role.epoch()
                && role.logEnd() < committedOffset) {
            String summary = "became leader of " + partition + " without " + range(role.logEnd(), committedOffset)
                    + ", which had been below the high watermark";
            add(role, role.logEnd(), committedOffset - role.logEnd(), summary, "," + describe(role));
            committedOffset = role.logEnd();
        }
        // After a crash, a broker logs the high watermark that it last saved.
        long earlier = Math.min(highWatermarks.getOrDefault(role.broker(), 0L), role.logEnd());
        highWatermarks.put(role.broker(), Math.max(earlier, role.highWatermark()));
        committed(role.highWatermark(), role.epoch());
    }

    private void highWatermark(int broker, long offset) {
        highWatermarks.merge(broker, offset, Math::max);
        RoleChange role = roles.get(broker);
        committed(offset, role == null ? -1 : role.epoch());
    }

    private void committed(long offset, long epoch) {
        if (offset > committedOffset) {
            committedOffset = offset;
            committedEpoch = epoch;
        }
    }

    private void truncated(LoggedChange.Truncated cut) {
        long to = cut.truncatedTo();
        OptionalLong end = cut.logEnd();
        RoleChange before = untruncated.remove(cut.broker());
        if (end.isEmpty() && before != null && before.logEnd() > to && cut.time() - before.time() < FIRST_FETCH_NANOS) {
            end = OptionalLong.of(before.logEnd());
        }
        long committed = highWatermarks.getOrDefault(cut.broker(), 0L) - to;
        String offsets = end.isEmpty() ? "the offsets from " + to + " on" : range(to, end.getAsLong());
        String evidence = committed > 0
                ? String.format(
                        Locale.ROOT, "%,d %s below its high watermark", committed, committed == 1 ? "was" : "were")
                : "the logs do not show whether any had been committed";
        String election = election(cut)
                .map(leader -> ", after broker " + leader.broker() + " had become leader" + describe(leader))
                .orElse("; the logs lack the election, which is in the new leader's state-change.log");
        add(cut, to, committed, "removed " + offsets + " of " + partition + "; " + evidence, election);
        if (committed > 0) {
            highWatermarks.put(cut.broker(), to);
            committedOffset = Math.min(committedOffset, to);
        }
    }

    /**
     * Of the elections since the broker last led, returns the first that started the log at the truncation's offset,
     * or else the last.
     */
    private Optional<RoleChange> election(LoggedChange.Truncated cut) {
        RoleChange role = roles.get(cut.broker());
        List<RoleChange> own = electionsByBroker.getOrDefault(cut.broker(), List.of());
        int led = BinarySearch.countWhile(own.size(), i -> own.get(i).time() < cut.time());
        long ledEpoch = led == 0 ? -1 : own.get(led - 1).epoch();
        Predicate<RoleChange> earlier =
                leader -> (role == null ? leader.time() <= cut.time() : leader.epoch() <= role.epoch())
                        && leader.broker() != cut.broker()
                        && leader.epoch() > ledEpoch;
        List<RoleChange> ofEpoch = role == null ? elections : electionsByEpoch.getOrDefault(role.epoch(), List.of());
        return electionsByLogEnd.getOrDefault(cut.truncatedTo(), List.of()).stream()
                .filter(earlier)
                .findFirst()
                .or(() -> ofEpoch.reversed().stream().filter(earlier).findFirst());
    }

    private void add(LoggedChange change, long first, long committed, String summary, String circumstances) {
        removals.add(new LogFinding(
                committed > 0 ? Kind.LOSS : Kind.TRUNCATION,
                partition,
                change.broker(),
                start.plusNanos(change.time()),
                OptionalLong.of(first),
                "broker " + change.broker() + " " + summary,
                circumstances));
    }

    private static String describe(RoleChange election) {
        return " in epoch " + election.epoch() + ", with log end offset " + election.logEnd();
    }

    private static String range(long first, long end) {
        return first == end - 1 ? "offset " + first : "offsets " + first + "-" + (end - 1);
    }
}
