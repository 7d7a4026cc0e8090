package io.sunder.harness.report;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.SendSlots;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.Percentile;
import io.sunder.histories.history.event.ObserverEvent;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/** The time series of the HTML report, computed in one pass over a history and in memory independent of its length. */
final class ReportSeries implements HistoryVisitor {
    private static final int MAX_BUCKETS = 1_500;
    private static final long MIN_BUCKET_NANOS = 250_000_000;

    /** The state of a partition from {@code time} (in nanoseconds) onwards. {@code leader} is -1 if there is none. */
    record LeaderState(long time, int leader, int epoch, List<Integer> isr) {}

    private final class PartitionSeries {
        private final List<LeaderState> ofController = new ArrayList<>();
        private final List<LeaderState> ofBrokers = new ArrayList<>();
        /** The next offset that each process reads. */
        private final Long2LongOpenHashMap positions = new Long2LongOpenHashMap();

        private final long[] lag = new long[buckets];
        private long end;
        private long slowest = Long.MAX_VALUE;
    }

    private final HistoryIndex index;
    private final ReportRecords records;
    private final BrokerLogs logs;
    private final ReplicaTimeline replicas;
    private final long from;
    private final long to;
    private final long step;
    private final int buckets;
    private final Map<String, long[]> counts = new LinkedHashMap<>();
    private final long[] slowest;

    /** The microseconds until each acknowledgement, by the bucket in which its send was due. */
    private final Map<Integer, IntCountsHistogram> latencies = new HashMap<>();

    private final Map<String, PartitionSeries> partitions = new LinkedHashMap<>();
    private final List<Optional<PartitionFinalRead>> finalReads;
    private final NodeStates nodes = new NodeStates();
    private int bucket;

    /** Creates empty series. {@code drawn} are the partitions that are drawn individually. */
    ReportSeries(HistoryIndex index, List<String> drawn, ReportRecords records, BrokerLogs logs) {
        this.index = index;
        this.logs = logs;
        this.replicas = index.cluster().replicas().with(drawn, logs::changes);
        this.records = records;
        finalReads = IntStream.range(0, index.partitionCount())
                .mapToObj(index::finalRead)
                .toList();
        long first = index.times().time(0);
        long last = Math.max(index.times().lastTime(), first + 1_000_000);
        LongSummaryStatistics logged = logs.lines().stream()
                .mapToLong(line -> TimeUnit.MILLISECONDS.toNanos(line.ms()))
                .summaryStatistics();
        from = Math.min(first < last / 2 ? 0 : first, logged.getMin());
        // The margin leaves room for the state after the last line.
        to = logged.getCount() == 0 ? last : Math.max(last, logged.getMax() + (logged.getMax() - from) / 20);
        step = Math.max((to - from) / MAX_BUCKETS + 1, Math.min(MIN_BUCKET_NANOS, (to - from) / 20));
        buckets = (int) ((to - from) / step) + 1;
        slowest = new long[buckets];
        List.of("ok", "fail", "info", "read").forEach(name -> counts.put(name, new long[buckets]));
        drawn.forEach(name -> partitions.put(name, new PartitionSeries()));
    }

    /** Converts nanoseconds to the report's unit: milliseconds with one decimal place. */
    static double ms(long nanos) {
        return Math.round(nanos / 1e5) / 10.0;
    }

    /** Closes the buckets before a time. Lag is measured from the slowest consumer to the last acknowledged record. */
    private void advance(long time) {
        for (; bucket < Math.min(buckets - 1, (time - from) / step); bucket++) {
            for (PartitionSeries partition : partitions.values()) {
                // While no consumer is reading, lag is measured from the last known position.
                partition.slowest =
                        partition.positions.values().longStream().min().orElse(partition.slowest);
                partition.lag[bucket] = Math.max(0, partition.end - partition.slowest);
            }
        }
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        records.invoked(event, operation);
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        advance(event.time());
        records.completed(event, operation);
        count(event.type().json(), operation.notes());
        if (operation.notes() > 0) {
            slowest[bucket] = Math.max(slowest[bucket], event.time() - operation.invokeTime());
        }
        if (operation.notes() > 0 && event.type() == EventType.OK) {
            int due = (int) Math.max(0, Math.min(bucket, (operation.dueNanos() - from) / step));
            latencies
                    .computeIfAbsent(due, _ -> SendSlots.newHistogram())
                    .recordValueWithCount(Math.max(0, event.time() - operation.dueNanos()) / 1000, operation.notes());
        }
        for (int i = 0; i < event.sends() && event.type() == EventType.OK; i++) {
            PartitionSeries partition = partition(event.sendPartition(i));
            if (partition != null) {
                partition.end = Math.max(partition.end, event.sendOffset(i) + 1);
            }
        }
        for (int group = 0; group < event.groups(); group++) {
            polled(event, group);
        }
        if (event.type() == EventType.INFO
                || event.kind() == OperationKind.ASSIGN
                || event.kind() == OperationKind.SUBSCRIBE) {
            crashed(event);
        }
    }

    private void polled(Event event, int group) {
        // Exclude the final read, whose rate would dwarf all others.
        if (finalReads
                .get(event.groupPartition(group))
                .filter(read -> read.includesPoll(event.process(), event.index()))
                .isPresent()) {
            return;
        }
        count("read", event.groupEnd(group) - event.groupStart(group));
        PartitionSeries partition = partition(event.groupPartition(group));
        long last = event.recordOffset(event.groupEnd(group) - 1);
        if (partition != null && last >= 0) {
            partition.positions.put(event.process(), last + 1);
        }
    }

    private void count(String series, int more) {
        Objects.requireNonNull(counts.get(series))[bucket] += more;
    }

    private @Nullable PartitionSeries partition(int id) {
        return partitions.get(index.partitionIds().name(id));
    }

    @Override
    public void crashed(Event event) {
        partitions.values().forEach(partition -> partition.positions.remove(event.process()));
    }

    @Override
    public void rebalanced(Event event) {
        crashed(event);
    }

    @Override
    public void observed(Event event) {
        ObserverEvent value = event.observed();
        nodes.observed(value, event);
        if (!(value instanceof ObserverEvent.PartitionReports all)) {
            return;
        }
        partitions.forEach((name, partition) -> {
            if (all.reports().get(new PartitionName(name)) instanceof Leadership state) {
                LeaderState now = new LeaderState(event.time(), state.leader(), state.epoch(), state.isr());
                List<LeaderState> states =
                        all.source() == ObserverEvent.Source.CONTROLLER ? partition.ofController : partition.ofBrokers;
                LeaderState before = states.isEmpty() ? null : states.getLast();
                // Ignore older epochs, which come from brokers with stale metadata.
                if (before == null
                        || (now.epoch >= before.epoch
                                && !now.equals(new LeaderState(now.time, before.leader, before.epoch, before.isr)))) {
                    states.add(now);
                }
            }
        });
    }

    /**
     * Returns the observed states of a partition, or an empty list if it is not drawn. The brokers' metadata lags
     * behind the controller and skips states, so it is used only for epochs after the controller's last known one.
     * Without either, the added logs are used.
     */
    List<LeaderState> states(String name) {
        PartitionSeries partition = partitions.get(name);
        if (partition == null) {
            return List.of();
        }
        List<LeaderState> states = new ArrayList<>(partition.ofController);
        Optional<LeaderState> last = states.stream().reduce((one, later) -> later);
        partition.ofBrokers.stream()
                .filter(state -> last.isEmpty() || (state.epoch > last.get().epoch && state.time >= last.get().time))
                .forEach(states::add);
        return states.isEmpty()
                ? logs.states(name).stream()
                        .map(state -> new LeaderState(
                                TimeUnit.MILLISECONDS.toNanos(state.ms()), state.leader(), state.epoch(), state.isr()))
                        .toList()
                : states;
    }

    /** Returns the reports of the drawn partitions' replicas, including those of the added logs. */
    ReplicaTimeline replicas() {
        return replicas;
    }

    /** Returns the data for run.js, with all times in milliseconds. */
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("from", ms(from));
        json.put("to", ms(to));
        json.put("onlyLogsHaveTimes", !index.times().advances() && !logs.lines().isEmpty());
        json.put("step", step / 1e6);
        json.put("counts", counts);
        json.put("slowest", Arrays.stream(slowest).mapToDouble(ReportSeries::ms).toArray());
        json.put("quantiles", Map.of("p50", quantile(Percentile.P50), "p99", quantile(Percentile.P99)));
        json.put("partitions", partitions.keySet().stream().map(this::json).toList());
        json.put("nodes", nodes.views(index.cluster().faults().all(), to));
        json.put("instances", NodeStates.instances(index.cluster(), to));
        return json;
    }

    /** Returns a percentile of the latency in each bucket, or -1. */
    private double[] quantile(Percentile percentile) {
        return IntStream.range(0, buckets)
                .mapToObj(latencies::get)
                .mapToDouble(sends -> sends == null ? -1 : ms(1000 * sends.getValueAtPercentile(percentile.percent())))
                .toArray();
    }

    private Map<String, Object> json(String partition) {
        PartitionSeries series = Objects.requireNonNull(partitions.get(partition));
        var states = states(partition).stream()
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
                series.lag,
                "states",
                states,
                "offsets",
                offsets(partition),
                "cuts",
                cuts,
                "requests",
                logs.requests(partition).stream()
                        .map(request -> List.of((double) request.ms(), request.leader(), request.isr()))
                        .toList(),
                "leaders",
                leaders(partition));
    }

    /**
     * Returns {@code [broker, epoch, from, to]} for each period in which a broker considered itself the leader. The
     * period ends when the broker reports another epoch. A broker that was deposed without reporting it, for example
     * because its replica was removed, is shown until its last response.
     */
    private List<List<Number>> leaders(String name) {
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
        List<LeaderState> states = states(name);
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
