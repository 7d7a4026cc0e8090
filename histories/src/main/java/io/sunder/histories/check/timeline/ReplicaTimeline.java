package io.sunder.histories.check.timeline;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.LoggedChange.Role;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.verdict.Extent.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of each replica's log over time, from the observer's {@code replica} events. Polled rows are evidence for
 * the rules; the truncations in server logs only explain findings. Times are nanoseconds since start.
 */
public final class ReplicaTimeline {
    /** Represents an offset or epoch that the event does not contain. */
    public static final long ABSENT = -1;

    /** A truncation within this time after a role change is attributed to that change. */
    private static final long ROLE_CHANGE_NANOS = 2_000_000_000L;

    /** A change that a broker has logged for a partition, and the index of its event. */
    public record Logged<T extends LoggedChange>(long event, T change) {}

    /**
     * One observation of a replica.
     *
     * @param role present for a role change
     * @param logEnd the log end offset; for a truncation, the offset before it
     * @param inRecovery whether log recovery deleted a segment that it had failed to recover, and all later ones
     */
    public record ReplicaReport(
            long event,
            long time,
            int broker,
            Optional<Role> role,
            long epoch,
            long logEnd,
            long highWatermark,
            long truncatedTo,
            long asOfEvent,
            boolean inRecovery) {
        /** Returns whether the observer polled this log end offset, after all events below {@code asOfEvent}. */
        public boolean isPolled() {
            return role.isEmpty() && truncatedTo == ABSENT && logEnd != ABSENT;
        }

        public boolean leads() {
            return role.equals(Optional.of(Role.LEADER));
        }
    }

    /**
     * A truncation of a log.
     *
     * @param from the previous log end offset, as reported or last observed; may be {@link #ABSENT}
     * @param to the new log end offset
     * @param exact whether the broker reported {@code from}; otherwise the log may have grown since it was last
     *     observed
     */
    public record LogTruncation(long event, long from, long to, boolean exact, Cause cause) {
        /** Returns whether the truncation removed any offset from {@code first} to {@code last}, both inclusive. */
        public boolean removes(long first, long last) {
            return to <= last && (!exact || first < from);
        }
    }

    private final Map<String, List<ReplicaReport>> reports = new HashMap<>();
    /** The logged changes that are no {@link ReplicaReport}, in event order. */
    private final Map<String, List<Logged<?>>> otherChanges = new TreeMap<>();

    /** Returns the reports of some partitions with further changes, which belong to no event of the history. */
    public ReplicaTimeline with(List<String> partitions, Function<String, List<LoggedChange>> changes) {
        ReplicaTimeline both = new ReplicaTimeline();
        for (String partition : partitions) {
            both.reports.put(partition, new ArrayList<>(inEventOrder(partition)));
            changes.apply(partition)
                    .forEach(change -> both.add(partition, change, EventIndex.NONE, change.time(), EventIndex.NONE));
        }
        return both;
    }

    void add(String partition, PartitionReport report, long index, long time, long asOf) {
        List<ReplicaReport> all = reports.computeIfAbsent(partition, name -> new ArrayList<>());
        switch (report) {
            case PartitionReport.Polled polled ->
                all.add(new ReplicaReport(
                        index,
                        time,
                        polled.broker(),
                        Optional.empty(),
                        polled.epoch().orElse(ABSENT),
                        polled.logEnd().orElse(ABSENT),
                        polled.highWatermark().orElse(ABSENT),
                        ABSENT,
                        asOf,
                        false));
            case LoggedChange.RoleChange role ->
                all.add(new ReplicaReport(
                        index,
                        role.time(),
                        role.broker(),
                        Optional.of(role.role()),
                        role.epoch(),
                        role.logEnd(),
                        role.highWatermark(),
                        ABSENT,
                        asOf,
                        false));
            case LoggedChange.Truncated cut ->
                all.add(new ReplicaReport(
                        index,
                        cut.time(),
                        cut.broker(),
                        Optional.empty(),
                        ABSENT,
                        cut.logEnd().orElse(ABSENT),
                        ABSENT,
                        cut.truncatedTo(),
                        asOf,
                        cut.recovery()));
            case LoggedChange change ->
                otherChanges
                        .computeIfAbsent(partition, name -> new ArrayList<>())
                        .add(new Logged<>(index, change));
            case PartitionReport.Leadership _, PartitionReport.Gone _ -> {}
        }
    }

    /**
     * Returns the changes of one type in a partition, in event order. Role changes and truncations are in {@link #of}.
     */
    public <T extends LoggedChange> Stream<Logged<T>> logged(String partition, Class<T> type) {
        return otherChanges.getOrDefault(partition, List.of()).stream()
                .filter(one -> type.isInstance(one.change()))
                .map(one -> new Logged<>(one.event(), type.cast(one.change())));
    }

    /** Like {@link #logged(String, Class)}, without the indexes of the events. */
    public <T extends LoggedChange> List<T> changes(String partition, Class<T> type) {
        return logged(partition, type).map(Logged::change).toList();
    }

    List<ReplicaReport> inEventOrder(String partition) {
        return Collections.unmodifiableList(reports.getOrDefault(partition, List.of()));
    }

    /** Returns all observations of a partition, by time. */
    public List<ReplicaReport> of(String partition) {
        return reports.getOrDefault(partition, List.of()).stream()
                .sorted(Comparator.comparingLong(ReplicaReport::time))
                .toList();
    }

    /** Returns the role changes of a partition, by time. */
    public List<ReplicaReport> roles(String partition) {
        return of(partition).stream().filter(report -> !report.role.isEmpty()).toList();
    }

    /** Returns the role changes that start a new leader epoch. A restarted broker may first replay its old roles. */
    public List<ReplicaReport> elections(String partition) {
        List<ReplicaReport> elections = new ArrayList<>();
        for (ReplicaReport role : roles(partition)) {
            if (role.leads()
                    && role.logEnd >= 0
                    && (elections.isEmpty() || role.epoch > elections.get(elections.size() - 1).epoch)) {
                elections.add(role);
            }
        }
        return elections;
    }

    /**
     * Returns the truncations of a partition by time, including logs that were shorter after an outage because of data
     * loss.
     */
    public List<LogTruncation> truncations(String partition) {
        List<LogTruncation> truncations = new ArrayList<>();
        Map<Integer, Long> ends = new HashMap<>();
        Map<Integer, ReplicaReport> roles = new HashMap<>();
        Set<Integer> unreachable = new HashSet<>();
        for (ReplicaReport report : of(partition)) {
            long before = ends.getOrDefault(report.broker, ABSENT);
            if (report.truncatedTo != ABSENT) {
                long from = report.logEnd == ABSENT ? before : report.logEnd;
                truncations.add(truncation(
                        partition, report, from > report.truncatedTo ? from : ABSENT, roles.get(report.broker)));
                ends.put(report.broker, report.truncatedTo);
            } else if (report.logEnd == ABSENT) {
                unreachable.add(report.broker);
            } else {
                if (unreachable.remove(report.broker) && report.logEnd < before) {
                    truncations.add(newTruncation(
                            report,
                            before,
                            report.logEnd,
                            false,
                            "was reachable again at " + seconds(report.time) + " with " + partition + " shortened from "
                                    + before + " to " + report.logEnd));
                    ends.remove(report.broker);
                }
                // A response can reveal a truncation shortly before the server log reports it.
                ends.merge(
                        report.broker,
                        report.logEnd,
                        (known, now) -> report.role.isEmpty() ? Math.max(known, now) : now);
            }
            if (!report.role.isEmpty()) {
                roles.put(report.broker, report);
            }
        }
        return truncations;
    }

    private static LogTruncation truncation(
            String partition, ReplicaReport report, long from, @Nullable ReplicaReport role) {
        String description = "truncated " + partition + (from == ABSENT ? "" : " from " + from) + " to "
                + report.truncatedTo + " at " + seconds(report.time);
        if (role != null) {
            description += (report.time - role.time <= ROLE_CHANGE_NANOS ? ", when it became " : ", as ")
                    + role.role.orElseThrow() + " in epoch " + role.epoch;
        }
        boolean recentlyReported = role != null && role.logEnd == from && report.time - role.time <= ROLE_CHANGE_NANOS;
        return newTruncation(
                report,
                from,
                report.truncatedTo,
                from != ABSENT && (report.logEnd != ABSENT || recentlyReported),
                description);
    }

    private static LogTruncation newTruncation(
            ReplicaReport report, long from, long to, boolean exact, String description) {
        return new LogTruncation(
                report.event,
                from,
                to,
                exact,
                new Cause(
                        report.broker,
                        OptionalLong.empty(),
                        report.time,
                        "broker " + report.broker + " " + description));
    }

    /** Describes a role change in which a broker became leader. */
    public static Cause election(String partition, List<Election> elections, ReplicaReport start) {
        boolean unclean = elections.stream()
                .anyMatch(change -> change.unclean() && change.after().epoch() == start.epoch);
        return new Cause(
                start.broker,
                OptionalLong.of(start.epoch),
                start.time,
                "broker " + start.broker + " became leader of " + partition + (unclean ? " by an unclean election" : "")
                        + " in epoch " + start.epoch + " at " + seconds(start.time) + ", with log end offset "
                        + start.logEnd);
    }
}
