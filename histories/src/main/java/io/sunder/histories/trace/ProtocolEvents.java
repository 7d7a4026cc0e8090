package io.sunder.histories.trace;

import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Derives {@link ProtocolEvent}s from the entries of a trace, in their order. Not thread-safe. */
public final class ProtocolEvents {
    private final Map<String, MetadataChange.Partition> partitions = new HashMap<>();
    /** The latest leader of each partition, even if it has none now. */
    private final Map<String, Integer> lastLeaders = new HashMap<>();

    private final Map<Integer, MetadataChange.Broker> brokers = new HashMap<>();

    /** Returns the events of the next entry. */
    public List<ProtocolEvent> next(TraceEntry entry) {
        if (entry instanceof TraceMessage message) {
            return of(message.from(), message.to(), message.body());
        }
        if (!(entry instanceof MetadataChange change)) {
            return List.of();
        }
        List<ProtocolEvent> events = switch (change.state()) {
            case MetadataChange.Partition partition -> changed(partition);
            case MetadataChange.Broker broker -> changed(broker);
            case MetadataChange.Config _ -> List.of();
            case MetadataChange.DeletedTopic deleted -> {
                partitions.keySet().removeIf(name -> PartitionName.topicOf(name).equals(deleted.topic()));
                yield List.of();
            }
        };
        return change.initial() ? List.of() : events;
    }

    /**
     * Returns the events of a message, at least one for each of its partitions. This changes no state.
     *
     * @param from the sender, as {@link TraceMessage#from} names it; likewise {@code to}
     */
    public List<ProtocolEvent> of(String from, String to, MessageBody body) {
        int sender = TraceMessage.node(from);
        int receiver = TraceMessage.node(to);
        Kind kind = body instanceof MessageBody.RequestBody ? Kind.REQUEST : Kind.RESPONSE;
        Map<Role, Integer> ends = nodes(participant(from), participant(to), -1, -1);
        if (body.partitions().isEmpty()) {
            return List.of(new ProtocolEvent(kind, body.api(), "", body.error(), ends));
        }
        List<ProtocolEvent> events = new ArrayList<>();
        for (MessageBody.Part part : body.partitions()) {
            String error = body.error().equals(MessageBody.NO_ERROR) ? part.error() : body.error();
            events.add(new ProtocolEvent(kind, body.api(), part.partition(), error, ends));
            if (part instanceof FetchApi.Result result && instructsBrokerToTruncate(result, receiver)) {
                Map<Role, Integer> nodes = nodes(sender, receiver, sender, receiver);
                events.add(new ProtocolEvent(Kind.TRUNCATION, body.api(), part.partition(), error, nodes));
            } else if (part instanceof AlterPartitionApi.Proposal proposal) {
                events.addAll(proposed(sender, receiver, body.api(), proposal));
            }
        }
        return events;
    }

    /** Returns the id of a node or an instance, or -1 for another client. */
    private static int participant(String name) {
        OptionalInt instance = InstanceNames.number(name);
        return instance.isPresent() ? InstanceNames.id(instance.getAsInt()) : TraceMessage.node(name);
    }

    private static boolean instructsBrokerToTruncate(FetchApi.Result result, int receiver) {
        return result.divergingEpoch() >= 0
                && receiver >= 0
                && !result.partition().equals(MetadataChange.LOG);
    }

    private List<ProtocolEvent> proposed(int leader, int controller, String api, AlterPartitionApi.Proposal proposal) {
        MetadataChange.Partition current = partitions.get(proposal.partition());
        if (current == null) {
            return List.of();
        }
        return isrChanges(current.isr(), proposal.isr())
                .map(broker -> new ProtocolEvent(
                        proposal.isr().contains(broker) ? Kind.ISR_EXPAND_REQUEST : Kind.ISR_SHRINK_REQUEST,
                        api,
                        proposal.partition(),
                        MessageBody.NO_ERROR,
                        nodes(leader, controller, leader, broker)))
                .toList();
    }

    private List<ProtocolEvent> changed(MetadataChange.Partition now) {
        String name = now.partition();
        MetadataChange.Partition before = partitions.put(name, now);
        int lastLeader = lastLeaders.getOrDefault(name, -1);
        if (now.leader() >= 0) {
            lastLeaders.put(name, now.leader());
        }
        if (before == null) {
            return List.of();
        }
        List<ProtocolEvent> events = new ArrayList<>();
        if (now.leader() >= 0 && now.leader() != before.leader()) {
            events.add(committed(Kind.ELECTION, name, now.leader(), lastLeader));
        }
        isrChanges(before.isr(), now.isr())
                .map(broker -> committed(
                        now.isr().contains(broker) ? Kind.ISR_EXPAND : Kind.ISR_SHRINK, name, now.leader(), broker))
                .forEach(events::add);
        return events;
    }

    private List<ProtocolEvent> changed(MetadataChange.Broker now) {
        MetadataChange.Broker before = brokers.put(now.broker(), now);
        if (before == null || before.brokerEpoch() != now.brokerEpoch()) {
            return List.of(committed(Kind.REGISTRATION, "", -1, now.broker()));
        }
        boolean fenced = now.status() == MetadataChange.Status.FENCED;
        if (now.status() == before.status() || !(fenced || now.status() == MetadataChange.Status.ACTIVE)) {
            return List.of();
        }
        return List.of(committed(fenced ? Kind.FENCING : Kind.UNFENCING, "", -1, now.broker()));
    }

    /** Returns the brokers that are in exactly one of two ISRs. */
    private static Stream<Integer> isrChanges(List<Integer> before, List<Integer> after) {
        return Stream.concat(before.stream(), after.stream())
                .filter(broker -> before.contains(broker) != after.contains(broker));
    }

    private static ProtocolEvent committed(Kind kind, String partition, int leader, int broker) {
        return new ProtocolEvent(kind, "", partition, MessageBody.NO_ERROR, nodes(-1, -1, leader, broker));
    }

    private static Map<Role, Integer> nodes(int sender, int receiver, int leader, int broker) {
        Map<Role, Integer> nodes = new EnumMap<>(Role.class);
        nodes.put(Role.SENDER, sender);
        nodes.put(Role.RECEIVER, receiver);
        nodes.put(Role.LEADER, leader);
        nodes.put(Role.BROKER, broker);
        nodes.values().removeIf(id -> id < 0);
        return nodes;
    }
}
