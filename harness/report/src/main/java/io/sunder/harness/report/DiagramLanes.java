package io.sunder.harness.report;

import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.BrokerApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Numbers and names the lanes of the sequence diagram. A node's role is derived from the requests that it serves. */
final class DiagramLanes {
    /**
     * A lane.
     *
     * @param role {@code client}, {@code broker} or {@code controller}; a node with both roles is a broker
     * @param name the client id or the node id
     */
    record Lane(String role, String name) {}

    private final Map<Lane, Integer> numbers = new LinkedHashMap<>();
    private final Set<String> brokers = new HashSet<>();
    private final Set<String> controllers = new HashSet<>();

    void observe(TraceMessage message) {
        MessageBody body = message.body();
        if (body instanceof BrokerApi.HeartbeatRequest) {
            brokers.add(message.from());
            controllers.add(message.to());
        } else if (body instanceof FetchApi.Request && body.concerns(MetadataChange.LOG)) {
            controllers.addAll(List.of(message.from(), message.to()));
        }
    }

    void observe(MetadataChange.State state) {
        if (state instanceof MetadataChange.Broker broker) {
            brokers.add(Integer.toString(broker.broker()));
        } else if (state instanceof MetadataChange.Partition partition) {
            partition.replicas().forEach(replica -> brokers.add(replica.toString()));
        }
    }

    /** Returns the number of the lane of one end of a message. Call it after the entire trace was observed. */
    int of(String end, TraceMessage message) {
        String role = controllers.contains(end) && !brokers.contains(end) ? "controller" : "broker";
        Lane lane = TraceMessage.isSharedByClients(end)
                ? new Lane("client", ArrowLabel.abbreviate(message.clientId()))
                : new Lane(InstanceNames.number(end).isPresent() ? "client" : role, ArrowLabel.abbreviate(end));
        numbers.putIfAbsent(lane, numbers.size());
        return numbers.getOrDefault(lane, 0);
    }

    List<Lane> all() {
        return List.copyOf(numbers.keySet());
    }
}
