package io.sunder.histories.check.timeline;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** The observer's reports on one partition, from the brokers' metadata and from the controller. */
final class ObservedPartition {
    private final String name;
    private final Set<Integer> replicas = new TreeSet<>();
    private final List<Observation> fromBrokers = new ArrayList<>();
    private final List<Observation> fromController = new ArrayList<>();
    private final LongArrayList recreatedEvents = new LongArrayList(0);
    private final Map<Integer, Observation> firstByEpoch = new HashMap<>();
    private final Map<Integer, EpochFork> forksByEpoch = new LinkedHashMap<>();
    private String topicId = "";
    private long deletedEvent = EventIndex.NONE;
    private long lastEvent = EventIndex.NONE;

    ObservedPartition(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    void add(Observation observation, boolean ofController) {
        if (!observation.topicId().isEmpty() && !observation.topicId().equals(topicId)) {
            if (!topicId.isEmpty()) {
                recreatedEvents.add(observation.event());
                firstByEpoch.clear();
            }
            topicId = observation.topicId();
        }
        if (observation.state().hasLeader()) {
            deletedEvent = EventIndex.NONE;
            findFork(observation);
            replicas.add(observation.state().leader());
        }
        replicas.addAll(observation.state().isr());
        List<Observation> source = ofController ? fromController : fromBrokers;
        int last = source.size() - 1;
        if (last >= 0 && source.get(last).isRepeatedBy(observation)) {
            source.set(last, source.get(last).confirmedAsOf(observation.asOfEvent()));
        } else {
            source.add(observation);
        }
        lastEvent = observation.event();
    }

    private void findFork(Observation observation) {
        ObservedState state = observation.state();
        Observation first = firstByEpoch.computeIfAbsent(state.epoch(), epoch -> observation);
        if (state.epoch() >= 0 && first.state().leader() != state.leader()) {
            forksByEpoch.putIfAbsent(
                    state.epoch(),
                    new EpochFork(
                            state.epoch(), first.state().leader(), first.event(), state.leader(), observation.event()));
        }
    }

    void deleted(long event) {
        deletedEvent = event;
    }

    List<Observation> fromBrokers() {
        return fromBrokers;
    }

    /** Returns the state in the brokers' last report. */
    Optional<ObservedState> lastState() {
        return fromBrokers.isEmpty()
                ? Optional.empty()
                : Optional.of(fromBrokers.get(fromBrokers.size() - 1).state());
    }

    /** Returns the nodes that were ever reported as leader or in the ISR. */
    Set<Integer> replicas() {
        return replicas;
    }

    List<Observation> fromController() {
        return fromController;
    }

    /** Returns the indexes of the events that reported a new topic id. Leader epochs restart with each. */
    LongList recreatedEvents() {
        return recreatedEvents;
    }

    /** Returns how often the topic had been recreated at an event. */
    int generation(long event) {
        return (int) recreatedEvents
                .longStream()
                .filter(recreated -> recreated <= event)
                .count();
    }

    List<EpochFork> forks() {
        return List.copyOf(forksByEpoch.values());
    }

    /** Returns the index of the event that reported the topic as deleted, unless it has had a leader since. */
    OptionalLong deletedEvent() {
        return deletedEvent == EventIndex.NONE ? OptionalLong.empty() : OptionalLong.of(deletedEvent);
    }

    /** Returns the index of the last report, or {@link EventIndex#NONE}. */
    long lastEvent() {
        return lastEvent;
    }
}
