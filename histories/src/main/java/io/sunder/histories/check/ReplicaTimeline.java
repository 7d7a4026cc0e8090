package io.sunder.histories.check;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.Extent.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What became of each replica's log over time, from the observer's {@code replica} rows. They explain findings and never decide one.
 *
 * <pre>
 * {"orders-0":{"replica":3,"leo":64,"hw":60}}                                          asked just now; no offsets: no answer
 * {"orders-0":{"replica":3,"at":9500000000,"role":"follower","epoch":1,"leo":64,"hw":0}}   from its server log
 * {"orders-0":{"replica":3,"at":9500000000,"truncated-to":0,"leo":64}}                     the same; leo is optional
 * </pre>
 *
 * <p>Times are nanoseconds since start; {@code at} says when it happened if that was before the row was written.
 */
public final class ReplicaTimeline {
    /** An offset or an epoch that the row does not tell. */
    public static final long UNTOLD = -1;

    /** A truncation this soon after a new role is part of taking it. */
    private static final long TAKING_A_ROLE_NANOS = 2_000_000_000L;

    /**
     * One row.
     *
     * @param role {@code leader} or {@code follower} if it took that role then; else empty
     * @param logEnd before a truncation, if this is one
     */
    public record ReplicaReport(
            long event,
            long time,
            int broker,
            String role,
            long epoch,
            long logEnd,
            long highWatermark,
            long truncatedTo) {
        public boolean leads() {
            return role.equals("leader");
        }
    }

    /**
     * A log that got shorter.
     *
     * @param from its end before, as the broker told it or as it was last seen; may be {@link #UNTOLD}
     * @param to its end after
     * @param exact whether the broker told {@code from}; a log may have grown since it was last seen
     */
    public record LogCut(long event, long from, long to, boolean exact, Cause cause) {
        /** Whether it took any of these offsets, both included. */
        public boolean takes(long first, long last) {
            return to <= last && (!exact || first < from);
        }
    }

    private final Map<String, List<ReplicaReport>> reports = new HashMap<>();

    void row(Event event) {
        for (Map.Entry<String, JsonNode> field : event.partitions().properties()) {
            JsonNode row = field.getValue();
            if (row.path("replica").canConvertToInt()) {
                reports.computeIfAbsent(field.getKey(), key -> new ArrayList<>())
                        .add(new ReplicaReport(
                                event.index(),
                                row.path("at").asLong(event.time()),
                                row.path("replica").asInt(),
                                row.path("role").asString(""),
                                told(row, "epoch"),
                                told(row, "leo"),
                                told(row, "hw"),
                                told(row, "truncated-to")));
            }
        }
    }

    private static long told(JsonNode row, String field) {
        return row.path(field).isIntegralNumber() ? row.path(field).asLong(UNTOLD) : UNTOLD;
    }

    /** All rows of a partition, by time. */
    public List<ReplicaReport> of(String key) {
        return reports.getOrDefault(key, List.of()).stream()
                .sorted(Comparator.comparingLong(ReplicaReport::time))
                .toList();
    }

    /** The rows in which a broker took a role, by time. */
    public List<ReplicaReport> roles(String key) {
        return of(key).stream().filter(report -> !report.role.isEmpty()).toList();
    }

    /** Those in which one became leader of a new epoch. A broker that starts again may first go through its old roles once more. */
    public List<ReplicaReport> elections(String key) {
        List<ReplicaReport> elections = new ArrayList<>();
        for (ReplicaReport role : roles(key)) {
            if (role.leads()
                    && role.logEnd >= 0
                    && (elections.isEmpty() || role.epoch > elections.get(elections.size() - 1).epoch)) {
                elections.add(role);
            }
        }
        return elections;
    }

    /** The truncations of a partition by time, and the logs that came back shorter without a word: their disk had lost it. */
    public List<LogCut> cuts(String key) {
        List<LogCut> cuts = new ArrayList<>();
        Map<Integer, Long> ends = new HashMap<>();
        Map<Integer, ReplicaReport> roles = new HashMap<>();
        Set<Integer> away = new HashSet<>();
        for (ReplicaReport report : of(key)) {
            long before = ends.getOrDefault(report.broker, UNTOLD);
            if (report.truncatedTo != UNTOLD) {
                long from = report.logEnd == UNTOLD ? before : report.logEnd;
                cuts.add(truncation(key, report, from > report.truncatedTo ? from : UNTOLD, roles.get(report.broker)));
                ends.put(report.broker, report.truncatedTo);
            } else if (report.logEnd == UNTOLD) {
                away.add(report.broker);
            } else {
                if (away.remove(report.broker) && report.logEnd < before) {
                    cuts.add(cut(
                            report,
                            before,
                            report.logEnd,
                            false,
                            "came back at " + seconds(report.time) + " with " + key + " cut from " + before + " to "
                                    + report.logEnd));
                    ends.remove(report.broker);
                }
                // An answer can show a truncation a moment before the log tells of it.
                ends.merge(
                        report.broker,
                        report.logEnd,
                        (known, now) -> report.role.isEmpty() ? Math.max(known, now) : now);
            }
            if (!report.role.isEmpty()) {
                roles.put(report.broker, report);
            }
        }
        return cuts;
    }

    private static LogCut truncation(String key, ReplicaReport report, long from, @Nullable ReplicaReport role) {
        String words = "truncated " + key + (from == UNTOLD ? "" : " from " + from) + " to " + report.truncatedTo
                + " at " + seconds(report.time);
        if (role != null) {
            words += (report.time - role.time <= TAKING_A_ROLE_NANOS ? ", when it became " : ", as ") + role.role
                    + " in epoch " + role.epoch;
        }
        boolean justTold = role != null && role.logEnd == from && report.time - role.time <= TAKING_A_ROLE_NANOS;
        return cut(report, from, report.truncatedTo, from != UNTOLD && (report.logEnd != UNTOLD || justTold), words);
    }

    private static LogCut cut(ReplicaReport report, long from, long to, boolean exact, String words) {
        return new LogCut(
                report.event,
                from,
                to,
                exact,
                new Cause(false, report.broker, report.time, "broker " + report.broker + " " + words));
    }

    /** A row in which a broker became leader, in words. */
    public static Cause election(String key, ReplicaReport start) {
        return new Cause(
                true,
                start.broker,
                start.time,
                "broker " + start.broker + " became leader of " + key + " in epoch " + start.epoch + " at "
                        + seconds(start.time) + ", with log end offset " + start.logEnd);
    }
}
