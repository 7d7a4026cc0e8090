package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the settings with which the faults of a run can lose records of one partition. Whether they do depends on the
 * timing, so a run that has lost nothing has not shown that these settings are safe.
 */
final class PermittedLosses {
    private final PartitionTimeline timeline;
    private final List<RecordedFault> faults;
    private final Contract contract;
    private final Acks acks;
    private final Set<String> settings = new TreeSet<>();

    private PermittedLosses(HistoryIndex history, String partition, Contract contract, Acks acks) {
        this.timeline = history.cluster().partition(partition);
        this.faults = history.faults().all().stream()
                .filter(RecordedFault::tookEffect)
                .toList();
        this.contract = contract;
        this.acks = acks;
    }

    /** Returns texts such as {@code acks=1}, in alphabetical order. */
    static List<String> of(HistoryIndex history, String partition, Contract contract, Acks acks) {
        PermittedLosses losses = new PermittedLosses(history, partition, contract, acks);
        List<Phase> phases = losses.timeline.phases();
        for (int i = 0; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            long fromEvent = i == 0 ? EventIndex.NONE : phase.observedEvent();
            long untilEvent = i + 1 < phases.size() ? phases.get(i + 1).observedEvent() : EventIndex.NEVER;
            losses.faults.stream()
                    .filter(fault -> phase.state().hasLeader() && fault.overlaps(fromEvent, untilEvent))
                    .forEach(fault -> losses.add(fault, phase.state().leader()));
        }
        return List.copyOf(losses.settings);
    }

    private void add(RecordedFault fault, int leader) {
        FaultEffects effects = fault.effects();
        boolean replicated = contract.replicationFactor() > 1;
        boolean deposes = effects.on(leader, Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE, Effect.CONTROLLER_PARTITION)
                || Stream.of(Effect.ELECTION, Effect.UNCLEAN_ELECTION, Effect.REASSIGNMENT)
                        .anyMatch(effect -> effects.on(timeline.name(), effect));
        boolean destroys = effects.on(leader, Effect.DATA_LOSS, Effect.CORRUPTION)
                && !(effects.on(leader, Effect.POWER_LOSS) && contract.flushMessages() == 1);
        boolean losesTail = switch (acks) {
            case NONE -> deposes || destroys || effects.partitionsClients();
            case LEADER -> (deposes && replicated) || destroys;
            case ALL -> false;
        };
        if (losesTail) {
            settings.add("acks=" + acks.json());
        }
        if (deposes && replicated && contract.uncleanLeaderElection() && mayLeadAlone(leader, fault)) {
            settings.add("unclean.leader.election.enable=true");
        }
        if (destroys && contract.effectiveMinIsr() == 1 && mayLeadAlone(leader, fault)) {
            settings.add(replicated ? "min.insync.replicas=1" : "replication.factor=1");
        }
    }

    /** Returns whether faults can have taken all followers out of the ISR by the end of a fault. */
    private boolean mayLeadAlone(int leader, RecordedFault until) {
        return timeline.replicas().stream()
                .filter(node -> node != leader)
                .allMatch(follower -> faults.stream()
                        .anyMatch(fault -> fault.beginIndex() < until.endEventOrNever()
                                && fault.effects().disturbs(follower, Set.of(leader))));
    }
}
