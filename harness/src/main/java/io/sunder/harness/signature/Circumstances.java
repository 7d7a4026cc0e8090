package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.QuorumEvent.CommittedVoterSet;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Derives what happened to the cluster between the first and the last event that prove a violation. */
final class Circumstances {
    private static final Map<Effect, Fact> BY_EFFECT = Map.ofEntries(
            Map.entry(Effect.CRASH, Fact.AFTER_CRASH),
            Map.entry(Effect.SHUTDOWN, Fact.AFTER_SHUTDOWN),
            Map.entry(Effect.PAUSE, Fact.AFTER_PAUSE),
            Map.entry(Effect.SLOWDOWN, Fact.AFTER_PAUSE),
            Map.entry(Effect.PARTITION, Fact.AFTER_NETWORK_FAULT),
            Map.entry(Effect.DATA_LOSS, Fact.AFTER_DATA_LOSS),
            Map.entry(Effect.CORRUPTION, Fact.AFTER_DATA_LOSS),
            Map.entry(Effect.LOG_DIR_FAILURE, Fact.AFTER_LOG_DIR_FAILURE),
            Map.entry(Effect.LOG_DIR_MOVE, Fact.AFTER_LOG_DIR_MOVE),
            Map.entry(Effect.CLOCK_SKEW, Fact.AFTER_CLOCK_SKEW),
            Map.entry(Effect.REASSIGNMENT, Fact.AFTER_REASSIGNMENT));

    /** On a controller, this kind of fault has the effects of a kill, because nothing excuses a loss of its data. */
    private static final String POWER_LOSS = "power-loss";

    private Circumstances() {}

    static Set<Fact> of(ViolatedPartition partition, Violation violation) {
        // A stall is proved by events after the last heal, so any earlier fault may have caused it.
        boolean stall =
                violation.kind() == AnomalyKind.NO_PROGRESS || violation.kind() == AnomalyKind.HANGING_TRANSACTION;
        long fromEvent = stall ? 0 : violation.firstEvent();
        Set<Fact> facts = ofFaults(partition.history(), fromEvent, violation.lastEvent());
        for (Election election : partition.timeline().leaderChanges()) {
            if (election.observedEvent() > fromEvent && election.earliestEvent() <= violation.lastEvent()) {
                facts.add(election.unclean() ? Fact.AFTER_UNCLEAN_ELECTION : Fact.AFTER_ELECTION);
            }
        }
        if (violation.kind().canResultFromTruncation()
                && partition
                        .truncations(fromEvent, violation.lastEvent())
                        .anyMatch(cut -> cut.truncatedTo() <= violation.offset())) {
            facts.add(Fact.AFTER_TRUNCATION);
        }
        return facts;
    }

    /** Returns the circumstances of a node's exit. */
    static Set<Fact> ofExit(HistoryIndex history, Exit exit) {
        Set<Fact> facts = ofFaults(history, 0, EventIndex.NEVER);
        Set<Integer> controllers = history.cluster().incarnations().controllers();
        if (controllers.size() == 1) {
            facts.add(Fact.SINGLE_VOTER);
        }
        if (history.cluster().nodes().faults().stream()
                .filter(fault -> fault.kind().equals(POWER_LOSS) && fault.beginIndex() < exit.exitedEvent())
                .anyMatch(fault -> fault.effects().nodes(Effect.CRASH).stream().anyMatch(controllers::contains))) {
            facts.add(Fact.AFTER_CONTROLLER_POWER_LOSS);
        }
        if (history.cluster().nodes().faults().stream()
                .anyMatch(fault -> fault.effects().on(exit.node(), Effect.LOG_DIR_FAILURE)
                        && exit.startedEvent() < fault.beginIndex()
                        && fault.beginIndex() < exit.exitedEvent())) {
            facts.add(Fact.DIR_FAILED_SINCE_START);
        }
        if (history.cluster().quorum().values().stream()
                        .filter(CommittedVoterSet.class::isInstance)
                        .count()
                > 1) {
            facts.add(Fact.AFTER_VOTER_CHANGE);
        }
        return facts;
    }

    /** Returns the effects of the faults that were active between two events. */
    static Set<Fact> ofFaults(HistoryIndex history, long fromEvent, long toEvent) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        for (RecordedFault fault : history.cluster().nodes().faults()) {
            BY_EFFECT.forEach((effect, fact) -> {
                if (fault.overlaps(fromEvent, toEvent) && fault.effects().any(effect)) {
                    facts.add(fact);
                }
            });
        }
        return facts;
    }
}
