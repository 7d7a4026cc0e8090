package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the elections of a partition: those in its phases, and those that faults imply although no phase shows them. */
final class ElectionFinder {
    private ElectionFinder() {}

    static List<Election> of(String partition, ObservedPartition observed, List<Phase> phases, NodeTimeline nodes) {
        if (phases.isEmpty()) {
            return List.of(Election.unobserved(EventIndex.NONE));
        }
        List<Election> elections = inPhases(phases, observed);
        for (RecordedFault fault : nodes.faults()) {
            leaderRestart(fault, phases, elections).ifPresent(elections::add);
        }
        elections.sort(Comparator.comparingLong(Election::observedEvent));
        ObservedState last = phases.get(phases.size() - 1).state();
        nodes.faults().stream()
                .filter(fault -> fault.beginIndex() > observed.lastEvent())
                .filter(fault -> !last.hasLeader() || canDepose(fault.effects(), last.leader(), partition))
                .findFirst()
                .ifPresent(fault -> elections.add(Election.unobserved(fault.beginIndex())));
        return elections;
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
        return Optional.of(new Election(
                from,
                after.state().leader(),
                afterMissed.orElse(after).earliestEvent(),
                after.observedEvent(),
                after.observedNanos(),
                isrBefore,
                phases.get(phases.size() - 2).state().elr(),
                after.state(),
                offline,
                afterMissed.isPresent()));
    }

    /** Returns the return of a leader from a disk fault, if no observed election can have taken place during the fault. */
    private static Optional<Election> leaderRestart(RecordedFault fault, List<Phase> phases, List<Election> elections) {
        long endEvent = fault.endEventOrNever();
        boolean elected = elections.stream()
                .anyMatch(election ->
                        election.observedEvent() > fault.beginIndex() && election.earliestEvent() <= endEvent);
        return phases.stream()
                .filter(phase -> !elected && fault.endIndex().isPresent() && phase.observedEvent() < endEvent)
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
                        false));
    }

    private static boolean canDepose(FaultEffects effects, int leader, String partition) {
        return effects.on(leader, Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE, Effect.CONTROLLER_PARTITION)
                || Stream.of(Effect.ELECTION, Effect.UNCLEAN_ELECTION, Effect.REASSIGNMENT)
                        .anyMatch(effect -> effects.on(partition, effect));
    }
}
