package io.sunder.histories.check.timeline;

import io.sunder.histories.history.event.FaultEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns the observations of a partition into its sequence of phases.
 *
 * <p>The controller's reports are complete and current, and are used for all epochs that they cover. A broker's
 * metadata can skip states, and can show an ISR that the leader has already changed. In a recorded history it therefore
 * bounds only the start of an epoch, and never the end of an ISR.
 */
final class Phases {
    private final ObservedPartition observed;
    private final ReplicaEpochs epochs;
    private final Set<Integer> replicas;
    private final List<Phase> phases = new ArrayList<>();
    private final NavigableMap<Long, FaultEffects> heals;
    private long previousEvent = EventIndex.NONE;
    private int generation;

    private Phases(
            ObservedPartition observed,
            ReplicaEpochs epochs,
            Set<Integer> replicas,
            NavigableMap<Long, FaultEffects> heals) {
        this.heals = heals;
        this.observed = observed;
        this.epochs = epochs;
        this.replicas = replicas;
    }

    /** Returns the phases; {@code heals} has the faults whose effects the reports can miss, by their end events. */
    static List<Phase> of(
            ObservedPartition observed,
            ReplicaEpochs epochs,
            Set<Integer> replicas,
            Precision precision,
            NavigableMap<Long, FaultEffects> heals) {
        Phases builder = new Phases(observed, epochs, replicas, heals);
        List<Observation> controller = observed.fromController();
        int firstEpoch = controller.isEmpty()
                ? Integer.MAX_VALUE
                : controller.get(0).state().epoch();
        int lastEpoch =
                controller.stream().mapToInt(one -> one.state().epoch()).max().orElse(Integer.MAX_VALUE);
        observed.fromBrokers().stream()
                .filter(one -> one.state().epoch() < firstEpoch)
                .forEach(one -> builder.add(one, isCurrent(one, precision)));
        controller.forEach(one -> builder.add(one, true));
        observed.fromBrokers().stream()
                .filter(one -> one.state().epoch() > lastEpoch)
                .forEach(one -> builder.add(one, isCurrent(one, precision)));
        return builder.phases;
    }

    private static boolean isCurrent(Observation fromBrokers, Precision precision) {
        return precision == Precision.EXACT
                && fromBrokers.knownTo().contains(fromBrokers.state().leader());
    }

    private void add(Observation observation, boolean current) {
        ObservedState state = observation.state();
        long confirmedEvent = current ? observation.asOfEvent() : EventIndex.NONE;
        long currentEvent = current ? observation.event() : EventIndex.NEVER;
        List<FaultEffects> healed =
                List.copyOf(heals.subMap(Math.min(previousEvent, observation.event()), observation.event())
                        .values());
        previousEvent = observation.event();
        int previousGeneration = generation;
        generation = observed.generation(observation.event());
        if (phases.isEmpty()) {
            phases.add(new Phase(
                    state,
                    EventIndex.NONE,
                    observation.event(),
                    observation.timeNanos(),
                    currentEvent,
                    confirmedEvent,
                    false,
                    List.of()));
            return;
        }
        Phase last = phases.get(phases.size() - 1);
        boolean sameTopic = generation == previousGeneration;
        if (sameTopic && !observation.afterGap() && healed.isEmpty() && state.equals(last.state())) {
            phases.set(phases.size() - 1, last.confirmed(currentEvent, confirmedEvent));
        } else if (!sameTopic
                || state.epoch() < 0
                || state.epoch() >= last.state().epoch()) {
            boolean missed = sameTopic
                    && last.state().epoch() >= 0
                    && state.epoch() > last.state().epoch() + 1;
            // Only the new leader bounds its epoch: its predecessor may have been deposed, or even elected, without
            // knowing.
            boolean newEpoch = sameTopic
                    && last.state().epoch() >= 0
                    && state.epoch() > last.state().epoch();
            long earliestEvent = newEpoch
                    ? Math.min(
                            observation.event(), epochStart(state, last.state().epoch() + 1, missed))
                    : Math.max(last.earliestEvent(), last.confirmedEvent());
            phases.add(new Phase(
                    state,
                    earliestEvent,
                    observation.event(),
                    observation.timeNanos(),
                    currentEvent,
                    confirmedEvent,
                    missed,
                    healed));
        }
    }

    /**
     * Returns an event index before which no broker led in the epoch. After missed epochs, any replica may have led.
     */
    private long epochStart(ObservedState state, int epoch, boolean missed) {
        return (missed || !state.hasLeader() ? replicas.stream() : Stream.of(state.leader()))
                .mapToLong(node -> epochs.notEnteredBefore(node, generation, epoch))
                .min()
                .orElse(EventIndex.NONE);
    }
}
