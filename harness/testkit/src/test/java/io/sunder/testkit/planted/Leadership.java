package io.sunder.testkit.planted;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The bounds that the observer's events put on the leader epochs and the ISR of one partition. */
final class Leadership {
    private static final long NEVER = -1;

    /**
     * A partition state from the controller or from the metadata of brokers.
     *
     * @param asOfEvent the event index at which the state was still current, or {@link #NEVER}
     */
    record State(long event, long asOfEvent, int leader, int epoch, Set<Integer> isr, Set<Integer> reportedBy) {}

    /** The response of one replica to a poll of the observer, which started at {@code asOfEvent}. */
    record ReplicaPoll(long event, long asOfEvent, int replica, long logEndOffset) {}

    /** A replica was in this leader epoch before the event. */
    private record KnownEpoch(long event, int replica, int epoch) {}

    private final List<State> controllerStates = new ArrayList<>();
    private final List<State> brokerStates = new ArrayList<>();
    private final List<ReplicaPoll> replicaPolls = new ArrayList<>();
    private final List<KnownEpoch> knownEpochs = new ArrayList<>();

    void add(long event, String f, JsonNode row) {
        long asOfEvent = row.path("as-of").asLong(NEVER);
        if (f.equals("replica")) {
            int replica = row.path("replica").asInt();
            if (row.has("epoch")) {
                knownEpochs.add(new KnownEpoch(event, replica, row.get("epoch").asInt()));
            }
            if (row.has("leo") && asOfEvent != NEVER) {
                replicaPolls.add(new ReplicaPoll(
                        event, asOfEvent, replica, row.get("leo").asLong()));
            }
        } else if (row.has("isr") && row.has("epoch")) {
            State state = new State(
                    event,
                    asOfEvent,
                    row.path("leader").asInt(-1),
                    row.get("epoch").asInt(),
                    nodes(row.path("isr")),
                    nodes(row.path("reported-by")));
            (f.equals("controller") ? controllerStates : brokerStates).add(state);
        }
    }

    private static Set<Integer> nodes(JsonNode list) {
        Set<Integer> nodes = new HashSet<>();
        list.forEach(node -> nodes.add(node.asInt()));
        return nodes;
    }

    List<State> controllerStates() {
        return controllerStates;
    }

    List<State> brokerStates() {
        return brokerStates;
    }

    List<ReplicaPoll> replicaPolls() {
        return replicaPolls;
    }

    /** Returns the highest leader epoch that can have started before an event. */
    int maxEpoch(long event) {
        return controllerStates.stream()
                .filter(state -> state.asOfEvent() > event)
                .findFirst()
                .map(State::epoch)
                .orElse(Integer.MAX_VALUE);
    }

    /** Returns the lowest leader epoch whose leader had not been seen in a later epoch before an event. */
    int minEpoch(long event) {
        return controllerStates.stream()
                .filter(state -> state.leader() >= 0)
                .filter(state -> knownEpochs.stream()
                        .noneMatch(known -> known.event() < event
                                && known.replica() == state.leader()
                                && known.epoch() > state.epoch()))
                .findFirst()
                .map(State::epoch)
                .orElse(0);
    }

    /** Returns whether every state that the controller can have had between two events satisfies a condition. */
    boolean throughout(long fromEvent, long toEvent, Predicate<State> condition) {
        boolean holds = false;
        for (State state : controllerStates) {
            holds = condition.test(state) && (holds || state.event() < fromEvent);
            if (state.asOfEvent() > toEvent) {
                return holds;
            }
        }
        return false;
    }
}
