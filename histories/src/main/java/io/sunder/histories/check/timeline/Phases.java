package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.Observation.Authority;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.event.LoggedChange.AppliedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the observations of a partition into its sequence of phases.
 *
 * <p>The controller's reports are complete and current, and are used for all epochs that they cover. A broker's
 * metadata can skip states, and can show an ISR that the leader has already changed. It therefore bounds only the
 * start of an epoch, and never the end of an ISR.
 */
final class Phases {
    private final ObservedPartition observed;
    private final ReplicaEpochs epochs;
    private final List<Phase> phases = new ArrayList<>();
    private int generation;

    private Phases(ObservedPartition observed, ReplicaEpochs epochs) {
        this.observed = observed;
        this.epochs = epochs;
    }

    static List<Phase> of(ObservedPartition observed, ReplicaEpochs epochs) {
        Phases builder = new Phases(observed, epochs);
        List<Observation> controller = observed.fromController();
        int firstEpoch = controller.isEmpty()
                ? Integer.MAX_VALUE
                : controller.get(0).state().epoch();
        int lastEpoch =
                controller.stream().mapToInt(one -> one.state().epoch()).max().orElse(Integer.MAX_VALUE);
        observed.fromBrokers().stream()
                .filter(one -> one.state().epoch() < firstEpoch)
                .forEach(builder::add);
        controller.forEach(builder::add);
        observed.fromBrokers().stream()
                .filter(one -> one.state().epoch() > lastEpoch)
                .forEach(builder::add);
        return builder.phases;
    }

    /** Dates phases by their leaders' logs, which may show a change before the observer sees it. */
    static List<Phase> dated(List<Phase> phases, String partition, ReplicaTimeline replicas, EventTimes times) {
        TreeSet<Long> applied = replicas.changes(partition, AppliedState.class).stream()
                .map(AppliedState::time)
                .collect(Collectors.toCollection(TreeSet::new));
        Map<Long, List<ReplicaReport>> starts = replicas.inEventOrder(partition).stream()
                .filter(ReplicaReport::leads)
                .collect(Collectors.groupingBy(ReplicaReport::epoch));
        Phase[] dated = new Phase[phases.size()];
        // A phase cannot have begun after the next one.
        long nanos = Long.MAX_VALUE;
        for (int i = phases.size() - 1; i >= 0; i--) {
            Phase phase = phases.get(i);
            ObservedState state = phase.state();
            nanos = Math.min(nanos, phase.observedNanos());
            Optional<Long> logged = Optional.empty();
            if (i > 0 && state.epoch() > phases.get(i - 1).state().epoch()) {
                logged = starts.getOrDefault((long) state.epoch(), List.of()).stream()
                        .filter(start -> start.broker() == state.leader() && start.event() >= phase.earliestEvent())
                        .map(ReplicaReport::time)
                        .findFirst();
            } else if (i > 0) {
                logged = Optional.ofNullable(applied.floor(phase.observedNanos()))
                        .filter(time -> time > times.time(phase.earliestEvent()));
            }
            nanos = Math.min(nanos, logged.orElse(nanos));
            dated[i] = phase.beginningAt(nanos);
        }
        return List.of(dated);
    }

    private void add(Observation observation) {
        ObservedState state = observation.state();
        int previousGeneration = generation;
        generation = observed.generation(observation.event());
        if (phases.isEmpty()) {
            phases.add(phase(observation, EventIndex.NONE, false));
            return;
        }
        Phase last = phases.get(phases.size() - 1);
        boolean sameTopic = generation == previousGeneration;
        if (sameTopic
                && state.equals(last.state())
                && (observation.gap().isEmpty() || (observation.authority() == Authority.CACHE && !last.isCurrent()))) {
            phases.set(phases.size() - 1, last.prolongedBy(phase(observation, last.earliestEvent(), false)));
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
            phases.add(phase(observation, earliestEvent, missed));
        }
    }

    private static Phase phase(Observation observation, long earliestEvent, boolean afterMissedEpochs) {
        boolean current = observation.authority() != Authority.CACHE;
        return new Phase(
                observation.state(),
                earliestEvent,
                observation.event(),
                observation.timeNanos(),
                observation.timeNanos(),
                current ? observation.event() : EventIndex.NEVER,
                observation.authority() == Authority.LEADER ? observation.event() : EventIndex.NEVER,
                current ? observation.asOfEvent() : EventIndex.NONE,
                afterMissedEpochs,
                observation.gap());
    }

    /**
     * Returns an event index before which no broker led in the epoch. After missed epochs, any replica may have led.
     */
    private long epochStart(ObservedState state, int epoch, boolean missed) {
        return (missed || !state.hasLeader() ? observed.replicas().stream() : Stream.of(state.leader()))
                .mapToLong(node -> epochs.notEnteredBefore(node, generation, epoch))
                .min()
                .orElse(EventIndex.NONE);
    }
}
