package io.sunder.histories.check.timeline;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.Extent.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The state of each replica's log over time, from the observer's {@code replica} events. Polled rows are evidence for the rules; the truncations in server logs only explain findings.
 *
 * <pre>
 * {"orders-0":{"replica":3,"leo":64,"hw":60}}                                  polled; no offsets if there was no response
 * {"orders-0":{"replica":3,"at":9500000000,"role":"follower","epoch":1,"leo":64,"hw":0}}   from the server log
 * {"orders-0":{"replica":3,"at":9500000000,"truncated-to":0,"leo":64}}                     likewise; leo is optional
 * {"orders-0":{"replica":3,"at":9500000000,"moved":true,"leo":64}}                         likewise; a move has ended
 * {"orders-0":{"replica":3,"at":9500000000,"move-begun":true}}                             likewise
 * {"orders-0":{"replica":3,"at":9500000000,"future-start":20}}                             likewise; from the remote tier
 * {"orders-0":{"replica":3,"at":9500000000,"promotion-blocked":true}}                      likewise; at startup
 * {"orders-0":{"replica":3,"at":9500000000,"reapplied":14,"hw":60}}                        likewise; a partition epoch
 * {"orders-0":{"replica":3,"at":9500000000,"failed-flush":60}}                             likewise; up to this offset
 * {"__consumer_offsets-0":{"replica":3,"at":9500000000,"resigned-in":1}}                   likewise; the coordinator
 * </pre>
 *
 * <p>Times are nanoseconds since start. {@code at} is the time of the change, if it precedes the event.
 */
public final class ReplicaTimeline {
    /** Represents an offset or epoch that the event does not contain. */
    public static final long ABSENT = -1;

    /** A truncation within this time after a role change is attributed to that change. */
    private static final long ROLE_CHANGE_NANOS = 2_000_000_000L;

    /** The part of a broker that truncated a log. */
    public enum TruncatedBy {
        /** The replica fetcher. Also the value of a report that is no truncation. */
        REPLICATION,
        /** At startup, the broker replaced the log with a shorter future log. */
        FUTURE_LOG,
        /** Log recovery deleted a segment that it had failed to recover, and all later ones. */
        RECOVERY
    }

    /**
     * The start of a move between log directories, at which a broker created a future log.
     *
     * @param time nanoseconds since start
     */
    public record BegunMove(int broker, long time) {}

    /**
     * A future log has started at the end of a remote segment, and has deleted that segment's producer snapshot.
     *
     * @param time nanoseconds since start
     */
    public record FutureStart(int broker, long time, long offset) {}

    /**
     * The end of a move between log directories, at which a running broker replaced its log with the future log.
     *
     * @param time nanoseconds since start
     */
    public record CompletedMove(int broker, long time, long logEnd) {}

    /**
     * A starting broker has tried to promote a future log that is in the same log directory as the current log.
     *
     * @param time nanoseconds since start
     */
    public record BlockedPromotion(int broker, long time) {}

    /**
     * A leader has applied the metadata record of a state that it already had from an AlterPartition response.
     *
     * @param time nanoseconds since start, rounded down to a millisecond
     */
    public record ReappliedState(int broker, long time, long partitionEpoch, long highWatermark) {}

    /**
     * A broker has failed to flush a log up to an offset.
     *
     * @param time nanoseconds since start
     */
    public record FailedFlush(String partition, int broker, long time, long offset) {}

    /** A broker has unloaded the coordinator of a partition, because another broker leads it in {@code epoch}. */
    public record Resignation(long event, int broker, long epoch) {}

    /**
     * One observation of a replica.
     *
     * @param role {@code leader} or {@code follower} for a role change, otherwise empty
     * @param logEnd the log end offset; for a truncation, the offset before it
     */
    public record ReplicaReport(
            long event,
            long time,
            int broker,
            String role,
            long epoch,
            long logEnd,
            long highWatermark,
            long truncatedTo,
            long asOfEvent,
            TruncatedBy truncatedBy) {
        /** Returns whether the observer polled this log end offset, after all events below {@code asOfEvent}. */
        public boolean isPolled() {
            return role.isEmpty() && truncatedTo == ABSENT && logEnd != ABSENT;
        }

        public boolean leads() {
            return role.equals("leader");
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
    private final Map<String, List<BegunMove>> begunMoves = new HashMap<>();
    private final Map<String, List<CompletedMove>> moves = new HashMap<>();
    private final Map<String, List<FutureStart>> futureStarts = new HashMap<>();
    private final List<BlockedPromotion> blockedPromotions = new ArrayList<>();
    private final Map<String, List<ReappliedState>> reapplied = new HashMap<>();
    private final Map<String, List<Resignation>> resignations = new HashMap<>();
    private final List<FailedFlush> failedFlushes = new ArrayList<>();

    void onEvent(Event event, Precision precision) {
        long defaultAsOf = precision == Precision.EXACT ? event.index() : EventIndex.NONE;
        for (Map.Entry<String, JsonNode> field : event.partitions().properties()) {
            JsonNode entry = field.getValue();
            if (entry.path("moved").asBoolean(false)) {
                moves.computeIfAbsent(field.getKey(), partition -> new ArrayList<>())
                        .add(new CompletedMove(
                                entry.path("replica").asInt(-1),
                                entry.path("at").asLong(event.time()),
                                longField(entry, "leo")));
            } else if (entry.path("move-begun").asBoolean(false)) {
                begunMoves
                        .computeIfAbsent(field.getKey(), partition -> new ArrayList<>())
                        .add(new BegunMove(
                                entry.path("replica").asInt(-1),
                                entry.path("at").asLong(event.time())));
            } else if (entry.has("future-start")) {
                futureStarts
                        .computeIfAbsent(field.getKey(), partition -> new ArrayList<>())
                        .add(new FutureStart(
                                entry.path("replica").asInt(-1),
                                entry.path("at").asLong(event.time()),
                                longField(entry, "future-start")));
            } else if (entry.path("promotion-blocked").asBoolean(false)) {
                blockedPromotions.add(new BlockedPromotion(
                        entry.path("replica").asInt(-1), entry.path("at").asLong(event.time())));
            } else if (entry.has("reapplied")) {
                reapplied
                        .computeIfAbsent(field.getKey(), partition -> new ArrayList<>())
                        .add(new ReappliedState(
                                entry.path("replica").asInt(-1),
                                entry.path("at").asLong(event.time()),
                                longField(entry, "reapplied"),
                                longField(entry, "hw")));
            } else if (entry.has("failed-flush")) {
                failedFlushes.add(new FailedFlush(
                        field.getKey(),
                        entry.path("replica").asInt(-1),
                        entry.path("at").asLong(event.time()),
                        longField(entry, "failed-flush")));
            } else if (entry.has("resigned-in")) {
                resignations
                        .computeIfAbsent(field.getKey(), partition -> new ArrayList<>())
                        .add(new Resignation(
                                event.index(), entry.path("replica").asInt(-1), longField(entry, "resigned-in")));
            } else if (entry.path("replica").canConvertToInt()) {
                reports.computeIfAbsent(field.getKey(), partition -> new ArrayList<>())
                        .add(new ReplicaReport(
                                event.index(),
                                entry.path("at").asLong(event.time()),
                                entry.path("replica").asInt(),
                                entry.path("role").asString(""),
                                longField(entry, "epoch"),
                                longField(entry, "leo"),
                                longField(entry, "hw"),
                                longField(entry, "truncated-to"),
                                Math.min(event.index(), entry.path("as-of").asLong(defaultAsOf)),
                                truncatedBy(entry)));
            }
        }
    }

    private static TruncatedBy truncatedBy(JsonNode entry) {
        if (entry.path("future-log").asBoolean(false)) {
            return TruncatedBy.FUTURE_LOG;
        }
        return entry.path("recovery").asBoolean(false) ? TruncatedBy.RECOVERY : TruncatedBy.REPLICATION;
    }

    private static long longField(JsonNode entry, String field) {
        return entry.path(field).isIntegralNumber() ? entry.path(field).asLong(ABSENT) : ABSENT;
    }

    List<ReplicaReport> inEventOrder(String partition) {
        return Collections.unmodifiableList(reports.getOrDefault(partition, List.of()));
    }

    /** Returns the future logs of a partition that started from the remote tier. */
    public List<FutureStart> futureStarts(String partition) {
        return Collections.unmodifiableList(futureStarts.getOrDefault(partition, List.of()));
    }

    /** Returns all observations of a partition, by time. */
    public List<ReplicaReport> of(String partition) {
        return reports.getOrDefault(partition, List.of()).stream()
                .sorted(Comparator.comparingLong(ReplicaReport::time))
                .toList();
    }

    /** Returns the starts of all moves of a partition's replicas between log directories. */
    public List<BegunMove> begunMoves(String partition) {
        return List.copyOf(begunMoves.getOrDefault(partition, List.of()));
    }

    /** Returns the completed moves of a partition's replicas between log directories. */
    public List<CompletedMove> moves(String partition) {
        return List.copyOf(moves.getOrDefault(partition, List.of()));
    }

    /** Returns the blocked promotions of all partitions. */
    public List<BlockedPromotion> blockedPromotions() {
        return List.copyOf(blockedPromotions);
    }

    /** Returns the failed flushes of all partitions. */
    public List<FailedFlush> failedFlushes() {
        return List.copyOf(failedFlushes);
    }

    /** Returns the states that the leaders of a partition have applied twice. */
    public List<ReappliedState> reappliedStates(String partition) {
        return List.copyOf(reapplied.getOrDefault(partition, List.of()));
    }

    /** Returns the resignations of a partition's coordinators, in event order. */
    public List<Resignation> resignations(String partition) {
        return List.copyOf(resignations.getOrDefault(partition, List.of()));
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
            description += (report.time - role.time <= ROLE_CHANGE_NANOS ? ", when it became " : ", as ") + role.role
                    + " in epoch " + role.epoch;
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
                new Cause(false, report.broker, report.time, "broker " + report.broker + " " + description));
    }

    /** Describes a role change in which a broker became leader. */
    public static Cause election(String partition, List<Election> elections, ReplicaReport start) {
        boolean unclean = elections.stream()
                .anyMatch(change -> change.unclean() && change.after().epoch() == start.epoch);
        return new Cause(
                true,
                start.broker,
                start.time,
                "broker " + start.broker + " became leader of " + partition + (unclean ? " by an unclean election" : "")
                        + " in epoch " + start.epoch + " at " + seconds(start.time) + ", with log end offset "
                        + start.logEnd);
    }
}
