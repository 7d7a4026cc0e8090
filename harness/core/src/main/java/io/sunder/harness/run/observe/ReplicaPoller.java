package io.sunder.harness.run.observe;

import io.sunder.harness.run.observe.ObserverConnection.LogEnd;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.PartitionReport;
import io.sunder.histories.history.event.PartitionReport.Polled;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Polls one broker for the leader epoch, log end offset and high watermark of its replicas. */
final class ReplicaPoller {
    private final int broker;
    private final ObserverConnection connection;
    private final List<String> partitions;
    private final Set<String> responsive = new HashSet<>();

    ReplicaPoller(int broker, ObserverConnection connection, List<String> partitions) {
        this.broker = broker;
        this.connection = connection;
        this.partitions = List.copyOf(partitions);
    }

    /**
     * Returns the reports for the history. A replica that stops responding appears once without offsets.
     *
     * @param asOfEvent the next unused event index before this call
     */
    Map<PartitionName, PartitionReport> poll(long asOfEvent) {
        Map<String, LogEnd> ends = new HashMap<>(connection.logEnds(partitions));
        Map<String, Long> highWatermarks = new HashMap<>(connection.highWatermarks(ends));
        // The fetch fails if the replica has entered another epoch. Its high watermark is then recorded without one.
        Map<String, LogEnd> retries = new HashMap<>();
        ends.forEach((partition, end) -> {
            if (end.epoch().isPresent() && !highWatermarks.containsKey(partition)) {
                retries.put(partition, new LogEnd(end.offset(), OptionalInt.empty()));
            }
        });
        connection.highWatermarks(retries).forEach((partition, highWatermark) -> {
            ends.put(partition, retries.get(partition));
            highWatermarks.put(partition, highWatermark);
        });
        Map<PartitionName, PartitionReport> states = new TreeMap<>(Comparator.comparing(PartitionName::text));
        OptionalLong none = OptionalLong.empty();
        for (String partition : partitions) {
            LogEnd end = ends.get(partition);
            if (end != null) {
                OptionalLong highWatermark =
                        highWatermarks.containsKey(partition) ? OptionalLong.of(highWatermarks.get(partition)) : none;
                OptionalLong epoch = end.epoch().stream().asLongStream().findAny();
                OptionalLong logEnd = OptionalLong.of(Math.max(end.offset(), highWatermark.orElse(0)));
                responsive.add(partition);
                states.put(
                        new PartitionName(partition),
                        new Polled(broker, epoch, logEnd, highWatermark, OptionalLong.of(asOfEvent)));
            } else if (responsive.remove(partition)) {
                states.put(new PartitionName(partition), new Polled(broker, none, none, none, none));
            }
        }
        return states;
    }
}
