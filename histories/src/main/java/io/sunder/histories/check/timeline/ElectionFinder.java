package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the elections of a partition: those in its phases, and those that faults imply although no phase shows them.
 */
final class ElectionFinder {
    /** The effects on a node that can end its leadership. */
    private static final List<Effect> DEPOSING =
            List.of(Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE, Effect.SLOWDOWN, Effect.CONTROLLER_PARTITION);

    private ElectionFinder() {}

    static List<Election> of(String partition, ObservedPartition observed, List<Phase> phases, NodeTimeline nodes) {
        if (phases.isEmpty()) {
            return List.of(Election.unobserved(EventIndex.NONE, EventIndex.NEVER));
        }
        List<Election> elections = inPhases(phases, observed);
        for (RecordedFault fault : nodes.faults()) {
            leaderRestart(fault, phases, elections).ifPresent(elections::add);
        }
        beforeFirstReport(partition, phases.get(0), nodes).ifPresent(elections::add);
        afterLastReport(partition, phases.get(phases.size() - 1), observed.lastEvent(), nodes)
                .ifPresent(elections::add);
        elections.sort(Comparator.comparingLong(Election::observedEvent));
        return elections;
    }

    /** A fault before the first report may have deposed an earlier leader, unless that report shows epoch 0. */
    private static Optional<Election> beforeFirstReport(String partition, Phase first, NodeTimeline nodes) {
        return nodes.faults().stream()
                .filter(fault -> first.state().epoch() != 0 && fault.beginIndex() < first.observedEvent())
                .filter(fault -> DEPOSING.stream().anyMatch(fault.effects()::any) || elects(fault.effects(), partition))
                .findFirst()
                .map(fault -> Election.unobserved(fault.beginIndex(), first.observedEvent()));
    }

    /** A fault that outlasts the last report can still depose the leader, unless it has caused its election. */
    private static Optional<Election> afterLastReport(
            String partition, Phase last, long lastEvent, NodeTimeline nodes) {
        ObservedState state = last.state();
        return nodes.faults().stream()
                .filter(fault -> fault.endEventOrNever() > lastEvent)
                .filter(fault -> !state.hasLeader()
                        || (fault.beginIndex() > last.observedEvent() && elects(fault.effects(), partition))
                        || (fault.beginIndex() > last.earliestEvent()
                                && DEPOSING.stream()
                                        .anyMatch(effect -> fault.effects().on(state.leader(), effect))))
                .findFirst()
                .map(fault ->
                        Election.unobserved(Math.max(fault.beginIndex(), last.earliestEvent()), EventIndex.NEVER));
    }

    private static List<Election> inPhases(List<Phase> phases, ObservedPartition observed) {
        List<Election> elections = new ArrayList<>();
        int led = -1;
        List<Integer> isr = List.of();
        for (int i = 0; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            if (phase.state().hasLeader()) {
                boolean sameTopic = led >= 0
                        && observed.generation(phases.get(led).observedEvent())
                                == observed.generation(phase.observedEvent());
                if (sameTopic) {
                    election(phases.subList(led, i + 1), isr).ifPresent(elections::add);
                }
                led = i;
            }
            isr = phase.state().isr().isEmpty() ? isr : phase.state().isr();
        }
        return elections;
    }

    /** Returns the election, if any, in a list of phases of which only the first and the last have a leader. */
    private static Optional<Election> election(List<Phase> phases, List<Integer> isrBefore) {
        int from = phases.get(0).state().leader();
        Phase after = phases.get(phases.size() - 1);
        Optional<Phase> afterMissed =
                phases.stream().skip(1).filter(Phase::afterMissedEpochs).findFirst();
        boolean offline = phases.size() > 2;
        if (from == after.state().leader() && !offline && afterMissed.isEmpty()) {
            return Optional.empty();
        }
        List<IsrGap> gaps = phases.stream().skip(1).map(Phase::gap).toList();
        int to = after.state().leader();
        boolean mayHaveLedAlone = offline
                || (afterMissed.isPresent()
                        && (!after.isCurrent() || after.state().isr().size() <= 1));
        return Optional.of(new Election(
                from,
                to,
                afterMissed.orElse(after).earliestEvent(),
                after.observedEvent(),
                after.beganNanos(),
                isrBefore,
                phases.get(phases.size() - 2).state().elr(),
                after.state(),
                offline,
                afterMissed.isPresent(),
                afterMissed.isPresent() || (from != to && gaps.stream().anyMatch(gap -> gap.includes(to))),
                mayHaveLedAlone && !gaps.stream().allMatch(IsrGap::isEmpty)));
    }

    /**
     * Returns the return of a leader from a disk fault, if no observed election can have taken place during the fault.
     */
    private static Optional<Election> leaderRestart(RecordedFault fault, List<Phase> phases, List<Election> elections) {
        long endEvent = fault.endEventOrNever();
        boolean elected = elections.stream()
                .anyMatch(election ->
                        election.observedEvent() > fault.beginIndex() && election.earliestEvent() <= endEvent);
        boolean stayedOffline = phases.stream()
                .filter(phase -> phase.observedEvent() > endEvent || phase.confirmedEvent() > endEvent)
                .findFirst()
                .filter(phase -> !phase.state().hasLeader() && phase.state().epoch() >= 0 && !phase.afterMissedEpochs())
                .isPresent();
        return phases.stream()
                .filter(phase ->
                        !elected && !stayedOffline && fault.endIndex().isPresent() && phase.observedEvent() < endEvent)
                .reduce((earlier, later) -> later)
                .map(Phase::state)
                .filter(state -> fault.effects().on(state.leader(), Effect.DATA_LOSS, Effect.CORRUPTION))
                .map(state -> new Election(
                        state.leader(),
                        state.leader(),
                        fault.beginIndex(),
                        endEvent,
                        fault.endTime().orElseThrow(),
                        state.isr(),
                        state.elr(),
                        state,
                        false,
                        false,
                        false,
                        false));
    }

    private static boolean elects(FaultEffects effects, String partition) {
        return Stream.of(Effect.ELECTION, Effect.UNCLEAN_ELECTION, Effect.REASSIGNMENT)
                .anyMatch(effect -> effects.on(partition, effect));
    }
}
