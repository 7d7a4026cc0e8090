package io.sunder.harness.cluster.incident;

import io.sunder.harness.io.LinePattern;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.LoggedChange.Role;
import io.sunder.histories.history.event.LoggedChange.RoleChange;
import io.sunder.histories.history.event.LoggedChange.Truncated;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.MatchResult;

/** Finds the replicas that came back from a crash or on an empty disk, and the log end offsets that they had then. */
final class LoggedRestarts {
    private static final String ALL_PARTITIONS = "";
    private static final String EMPTY_DIRECTORY = "No logs found to be loaded";

    /** Up to Kafka 3.4, the first message is also that of an empty log directory. The group is the partition. */
    private static final LinePattern RECOVERY = new LinePattern(
            "\\Qsince no clean shutdown file was found\\E|partition=([\\w.-]+), [^]]*] \\QRecovering unflushed segment\\E");

    private static final LinePattern LOADED = new LinePattern(
            "\\QCompleted load of Log\\E\\(dir=[^,]*[/\\\\]([\\w.-]+-\\d+), .*?logEndOffset=(\\d{1,18})");

    private static final LinePattern DELETED =
            new LinePattern("Log for partition (\\S+) \\Qis renamed to\\E .* deletion");

    /**
     * The return of a replica. Times are in nanoseconds.
     *
     * @param lastSeen the time of the broker's previous log end offset, or {@link Long#MIN_VALUE}
     * @param cut whether log recovery removed a damaged batch at {@code logEnd}
     * @param shortened whether the log was cut, is on an empty disk, or ends before an offset that it had reached
     */
    record Restart(int broker, long lastSeen, long time, long logEnd, boolean cut, boolean shortened) {}

    private enum Occasion {
        CUT,
        LOAD,
        ROLE_CHANGE,
        TRUNCATION,
        DELETION
    }

    private record LogEnd(int broker, long time, long offset, Occasion occasion) {}

    private record Scope(int broker, String partition) {}

    private final Map<Scope, NavigableSet<Long>> recoveries = new HashMap<>();
    private final Map<Integer, NavigableSet<Long>> emptyStarts = new HashMap<>();
    private final Map<String, List<LogEnd>> loads = new HashMap<>();
    private final Map<String, List<LogEnd>> deletions = new HashMap<>();

    /** Adds a line of a broker, and returns whether it has the log end offset of a partition. */
    boolean add(int broker, long nanos, String text) {
        Optional<MatchResult> recovery = RECOVERY.find(text);
        Optional<MatchResult> load = LOADED.find(text);
        Optional<MatchResult> deletion = DELETED.find(text);
        if (deletion.isPresent()) {
            deletions
                    .computeIfAbsent(deletion.get().group(1), any -> new ArrayList<>())
                    .add(new LogEnd(broker, nanos, 0, Occasion.DELETION));
        } else if (recovery.isPresent()) {
            Scope scope = new Scope(
                    broker,
                    recovery.get().group(1) == null
                            ? ALL_PARTITIONS
                            : recovery.get().group(1));
            recoveries.computeIfAbsent(scope, any -> new TreeSet<>()).add(nanos);
        } else if (text.contains(EMPTY_DIRECTORY)) {
            emptyStarts.computeIfAbsent(broker, any -> new TreeSet<>()).add(nanos);
        } else if (load.isPresent()) {
            loads.computeIfAbsent(load.get().group(1), any -> new ArrayList<>())
                    .add(new LogEnd(broker, nanos, Long.parseLong(load.get().group(2)), Occasion.LOAD));
            return true;
        }
        return false;
    }

    /** Returns the partitions that a broker has loaded. */
    List<String> partitions() {
        return List.copyOf(loads.keySet());
    }

    /** Returns the brokers that have loaded a partition. */
    List<Integer> brokers(String partition) {
        return loads.getOrDefault(partition, List.of()).stream()
                .map(LogEnd::broker)
                .toList();
    }

    /** Returns the restarts of a partition's replicas by time, given the changes that the replicas logged. */
    List<Restart> of(String partition, List<LoggedChange> changes) {
        List<Restart> restarts = new ArrayList<>();
        Map<Map.Entry<Integer, Long>, Restart> lastByPlace = new HashMap<>();
        Map<Integer, LogEnd> latest = new HashMap<>();
        for (LogEnd end : logEnds(partition, changes)) {
            if (end.occasion == Occasion.DELETION) {
                latest.remove(end.broker);
                continue;
            }
            LogEnd before = latest.put(end.broker, end);
            long lastSeen = before == null ? Long.MIN_VALUE : before.time;
            boolean created = end.occasion == Occasion.ROLE_CHANGE && end.offset == 0;
            boolean emptied = created && hasBetween(emptyStarts, end.broker, lastSeen, end.time);
            boolean recovered = hasBetween(recoveries, new Scope(end.broker, ALL_PARTITIONS), lastSeen, end.time)
                    || hasBetween(recoveries, new Scope(end.broker, partition), lastSeen, end.time);
            boolean isNew = created && before == null && !(emptied && succeedsLeader(end, changes));
            if (end.occasion == Occasion.CUT || ((recovered || emptied) && !isNew)) {
                // A broker may crash again before it has fetched anything.
                Map.Entry<Integer, Long> place = Map.entry(end.broker, end.offset);
                Restart same = lastByPlace.get(place);
                boolean cut = end.occasion == Occasion.CUT || (same != null && same.cut);
                boolean shortened = cut
                        || emptied
                        || (same != null && same.shortened)
                        || (before != null && end.offset < before.offset && end.occasion != Occasion.TRUNCATION);
                restarts.add(new Restart(end.broker, lastSeen, end.time, end.offset, cut, shortened));
                lastByPlace.put(place, restarts.getLast());
            }
        }
        return restarts;
    }

    /**
     * Returns whether a replica started as the leader of an epoch after the first. A replica that is new to an existing
     * partition would have been a follower first.
     */
    private static boolean succeedsLeader(LogEnd end, List<LoggedChange> changes) {
        return changes.stream()
                .anyMatch(change -> change instanceof RoleChange role
                        && role.broker() == end.broker
                        && role.time() == end.time
                        && role.role() == Role.LEADER
                        && role.epoch() > 0);
    }

    private List<LogEnd> logEnds(String partition, List<LoggedChange> changes) {
        List<LogEnd> ends = new ArrayList<>(loads.getOrDefault(partition, List.of()));
        ends.addAll(deletions.getOrDefault(partition, List.of()));
        for (LoggedChange change : changes) {
            if (change instanceof RoleChange role) {
                ends.add(new LogEnd(role.broker(), role.time(), role.logEnd(), Occasion.ROLE_CHANGE));
            } else if (change instanceof Truncated cut) {
                Occasion occasion = cut.recovery() ? Occasion.CUT : Occasion.TRUNCATION;
                ends.add(new LogEnd(cut.broker(), cut.time(), cut.truncatedTo(), occasion));
            }
        }
        ends.sort(Comparator.comparingLong(LogEnd::time).thenComparing(LogEnd::occasion));
        return ends;
    }

    private static <K> boolean hasBetween(Map<K, NavigableSet<Long>> times, K key, long after, long until) {
        return times.containsKey(key)
                && !times.get(key).subSet(after, false, until, true).isEmpty();
    }
}
