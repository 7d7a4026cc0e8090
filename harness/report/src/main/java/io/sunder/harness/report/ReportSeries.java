package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.report.PartitionLanes.LeaderState;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.SendSlots;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.Percentile;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/** The time series of the HTML report, computed in one pass over a history and in memory independent of its length. */
final class ReportSeries implements HistoryVisitor {
    private final class PartitionSeries {
        /** The next offset that each process reads. */
        private final Long2LongOpenHashMap positions = new Long2LongOpenHashMap();

        private final long[] lag = new long[buckets];
        private long end;
        private long slowest = Long.MAX_VALUE;
    }

    private final HistoryIndex index;
    private final ReportRecords records;
    private final PartitionLanes lanes;
    private final boolean onlyLogsHaveTimes;
    private final long from;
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
        this.records = records;
        finalReads = IntStream.range(0, index.partitionCount())
                .mapToObj(index::finalRead)
                .toList();
        lanes = new PartitionLanes(
                index.cluster().replicas(),
                drawn,
                logs,
                index.times().time(0),
                index.times().lastTime());
        onlyLogsHaveTimes = !index.times().advances() && !logs.lines().isEmpty();
        from = lanes.from();
        step = lanes.step();
        buckets = (int) ((lanes.to() - from) / step) + 1;
        slowest = new long[buckets];
        List.of("ok", "fail", "info", "read").forEach(name -> counts.put(name, new long[buckets]));
        drawn.forEach(name -> partitions.put(name, new PartitionSeries()));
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
        nodes.observed(event.observed(), event);
    }

    /** Returns the states of a partition, as the checker has found them. Without any, the added logs are used. */
    List<LeaderState> states(String name) {
        List<LeaderState> states = new ArrayList<>();
        for (Phase phase : index.cluster().partition(name).phases()) {
            ObservedState state = phase.state();
            LeaderState now = new LeaderState(phase.beganNanos(), state.leader(), state.epoch(), state.isr());
            if (states.isEmpty() || !states.getLast().isContinuedBy(now)) {
                states.add(now);
            }
        }
        return states.isEmpty() ? lanes.loggedStates(name) : states;
    }

    /** Returns the reports of the drawn partitions' replicas, including those of the added logs. */
    ReplicaTimeline replicas() {
        return lanes.replicas();
    }

    /** Returns the data for run.js, with all times in milliseconds. */
    Map<String, Object> json() {
        Map<String, Object> json = lanes.axis();
        json.put("onlyLogsHaveTimes", onlyLogsHaveTimes);
        json.put("counts", counts);
        json.put(
                "slowest",
                Arrays.stream(slowest).mapToDouble(PartitionLanes::ms).toArray());
        json.put("quantiles", Map.of("p50", quantile(Percentile.P50), "p99", quantile(Percentile.P99)));
        json.put(
                "partitions",
                partitions.entrySet().stream()
                        .map(drawn -> lanes.json(drawn.getKey(), states(drawn.getKey()), drawn.getValue().lag))
                        .toList());
        json.put("nodes", nodes.views(index.cluster().faults().all(), lanes.to()));
        json.put("instances", NodeStates.instances(index.cluster(), lanes.to()));
        return json;
    }

    /** Returns a percentile of the latency in each bucket, or -1. */
    private double[] quantile(Percentile percentile) {
        return IntStream.range(0, buckets)
                .mapToObj(latencies::get)
                .mapToDouble(sends -> sends == null ? -1 : ms(1000 * sends.getValueAtPercentile(percentile.percent())))
                .toArray();
    }
}
