package io.sunder.harness.run;

import io.sunder.harness.run.ObserverConnection.LogEnd;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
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
     * Returns the value of an observer event. A replica that stops responding appears once without offsets.
     *
     * @param asOfEvent the next unused event index before this call
     */
    Map<String, Map<String, Number>> poll(long asOfEvent) {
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
        Map<String, Map<String, Number>> states = new TreeMap<>();
        for (String partition : partitions) {
            LogEnd end = ends.get(partition);
            Map<String, Number> fields = new LinkedHashMap<>(Map.of("replica", broker));
            if (end != null) {
                end.epoch().ifPresent(epoch -> fields.put("epoch", epoch));
                fields.put("leo", Math.max(end.offset(), highWatermarks.getOrDefault(partition, 0L)));
                if (highWatermarks.containsKey(partition)) {
                    fields.put("hw", highWatermarks.get(partition));
                }
                fields.put("as-of", asOfEvent);
                responsive.add(partition);
                states.put(partition, fields);
            } else if (responsive.remove(partition)) {
                states.put(partition, fields);
            }
        }
        return states;
    }
}
