package io.sunder.harness.report;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The time axis of a report, and what it draws of each partition: leaders, ISRs, offsets and truncations. */
final class PartitionLanes {
    private static final int MAX_BUCKETS = 1_500;
    private static final long MIN_BUCKET_NANOS = 250_000_000;

    /** The state of a partition from {@code time} (in nanoseconds) onwards. {@code leader} is -1 if there is none. */
    record LeaderState(long time, int leader, int epoch, List<Integer> isr) {
        boolean isContinuedBy(LeaderState later) {
            return leader == later.leader && epoch == later.epoch && isr.equals(later.isr);
        }
    }

    private final ReplicaTimeline replicas;
    private final BrokerLogs logs;
    private final long from;
    private final long to;
    private final long step;

    /** Creates lanes that span the added logs, and a history from {@code first} to {@code last}, in nanoseconds. */
    PartitionLanes(ReplicaTimeline observed, List<String> drawn, BrokerLogs logs, long first, long last) {
        this.replicas = observed.with(drawn, logs::changes);
        this.logs = logs;
        long end = Math.max(last, first + 1_000_000);
        LongSummaryStatistics logged = logs.lines().stream()
                .mapToLong(line -> TimeUnit.MILLISECONDS.toNanos(line.ms()))
                .summaryStatistics();
        from = Math.min(first < end / 2 ? 0 : first, logged.getMin());
        // The margin leaves room for the state after the last line.
        to = logged.getCount() == 0 ? end : Math.max(end, logged.getMax() + (logged.getMax() - from) / 20);
        step = Math.max((to - from) / MAX_BUCKETS + 1, Math.min(MIN_BUCKET_NANOS, (to - from) / 20));
    }

    /** Converts nanoseconds to the report's unit: milliseconds with one decimal place. */
    static double ms(long nanos) {
        return Math.round(nanos / 1e5) / 10.0;
    }

    long from() {
        return from;
    }

    long to() {
        return to;
    }

    /** Returns the length of a bucket of the time series. */
    long step() {
        return step;
    }

    /** Returns the reports of the drawn partitions' replicas, including those of the added logs. */
    ReplicaTimeline replicas() {
        return replicas;
    }

    /** Returns the states of a partition according to the added logs. */
    List<LeaderState> loggedStates(String partition) {
        return logs.states(partition).stream()
                .map(state -> new LeaderState(
                        TimeUnit.MILLISECONDS.toNanos(state.ms()), state.leader(), state.epoch(), state.isr()))
                .toList();
    }

    /** Returns the axis for run.js, in milliseconds. The caller adds the other data to the map. */
    Map<String, Object> axis() {
        return new TreeMap<>(Map.of("from", ms(from), "to", ms(to), "step", step / 1e6));
    }

    /** Returns a partition for run.js. {@code lag} is that of its slowest consumer in each bucket. */
    Map<String, Object> json(String partition, List<LeaderState> states, long[] lag) {
        var rows = states.stream()
                .map(state -> List.of(ms(state.time), state.leader, state.epoch, state.isr))
                .toList();
        List<List<Object>> cuts = new ArrayList<>();
        for (var truncation : replicas.truncations(partition)) {
            var cause = truncation.cause();
            cuts.add(List.of(ms(cause.timeNanos()), truncation.from(), truncation.to(), cause.text(), cause.broker()));
        }
        return Map.of(
                "key",
                partition,
                "lag",
                lag,
                "states",
                rows,
                "offsets",
                offsets(partition),
                "cuts",
                cuts,
                "requests",
                logs.requests(partition).stream()
                        .map(request -> List.of((double) request.ms(), request.leader(), request.isr()))
                        .toList(),
                "leaders",
                leaders(partition, states));
    }

    /**
     * Returns {@code [broker, epoch, from, to]} for each period in which a broker considered itself the leader. The
     * period ends when the broker reports another epoch. A broker that was deposed without reporting it, for example
     * because its replica was removed, is shown until its last response.
     */
    private List<List<Number>> leaders(String name, List<LeaderState> states) {
        List<List<Number>> rows = new ArrayList<>();
        Map<Integer, ReplicaReport> leading = new TreeMap<>();
        Map<Integer, Long> lastSeen = new HashMap<>();
        for (ReplicaReport report : replicas.of(name)) {
            ReplicaReport start = leading.get(report.broker());
            if (start != null && (!report.role().isEmpty() || report.epoch() > start.epoch())) {
                rows.add(List.of(start.broker(), start.epoch(), ms(start.time()), ms(report.time())));
                leading.remove(report.broker());
            }
            if (report.leads()) {
                leading.put(report.broker(), report);
            }
            lastSeen.put(report.broker(), report.time());
        }
        leading.forEach((broker, start) -> {
            boolean deposed = states.stream().anyMatch(state -> state.epoch > start.epoch() && state.leader != broker);
            rows.add(List.of(
                    broker, start.epoch(), ms(start.time()), ms(deposed ? lastSeen.getOrDefault(broker, to) : to)));
        });
        return rows;
    }

    /**
     * Returns {@code [time, broker, log end, high watermark]} for each election, truncation and missing response. Other
     * reports are sampled once per bucket.
     */
    private List<List<Number>> offsets(String name) {
        List<List<Number>> rows = new ArrayList<>();
        Map<Integer, Long> due = new HashMap<>();
        for (ReplicaReport report : replicas.of(name)) {
            boolean truncation = report.truncatedTo() >= 0;
            boolean decisive =
                    truncation || report.logEnd() < 0 || !report.role().isEmpty();
            if (decisive || report.time() >= due.getOrDefault(report.broker(), Long.MIN_VALUE)) {
                due.put(report.broker(), report.time() + (decisive ? 0 : step));
                rows.add(List.of(
                        ms(report.time()),
                        report.broker(),
                        truncation ? report.truncatedTo() : report.logEnd(),
                        report.highWatermark()));
            }
        }
        return rows;
    }
}
