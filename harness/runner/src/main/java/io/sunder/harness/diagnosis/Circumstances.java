package io.sunder.harness.diagnosis;

import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Derives what happened between the first and the last event that prove a violation, and can have caused it. */
public final class Circumstances {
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

    private static final String UPGRADE = "upgrade";

    private Circumstances() {}

    /**
     * Returns the circumstances of a violation. A fault counts if it obeys
     * {@linkplain BugOccurrence#covers the rule of bugs}.
     */
    public static Set<Fact> of(Violation violation, ViolatedRun run) {
        // A stall is proved by events after the last heal, so any earlier fault may have caused it.
        boolean stall =
                violation.kind() == AnomalyKind.NO_PROGRESS || violation.kind() == AnomalyKind.HANGING_TRANSACTION;
        long fromEvent = stall || violation.exit().isPresent() ? 0 : violation.firstEvent();
        OptionalInt node = violation.exit().stream().mapToInt(Exit::node).findFirst();
        Set<Fact> facts = ofUpgrades(run.history(), node, violation.lastEvent());
        for (RecordedFault fault : run.history().cluster().nodes().faults()) {
            BY_EFFECT.forEach((effect, fact) -> {
                if (fault.overlaps(fromEvent, violation.lastEvent()) && canHaveCaused(fault, effect, violation, run)) {
                    facts.add(fact);
                }
            });
        }
        if (violation.step().isEmpty() && violation.exit().isEmpty() && violation.lastEvent() != EventIndex.NEVER) {
            addOfPartition(run.partition(violation.subject()), violation, fromEvent, facts);
        }
        return facts;
    }

    private static boolean canHaveCaused(RecordedFault fault, Effect effect, Violation violation, ViolatedRun run) {
        return effect == Effect.REASSIGNMENT
                ? fault.effects().on(violation.subject(), effect)
                : fault.effects().nodes(effect).stream()
                        .anyMatch(node -> BugOccurrence.at(violation, OptionalInt.of(node), fault.beginIndex())
                                .covers(violation, run));
    }

    private static void addOfPartition(
            ViolatedPartition partition, Violation violation, long fromEvent, Set<Fact> facts) {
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
    }

    /**
     * Returns a modifiable set, with {@link Fact#AFTER_UPGRADE} if a node, or any if none is given, may have been
     * switched by an event.
     */
    public static Set<Fact> ofUpgrades(HistoryIndex history, OptionalInt node, long event) {
        boolean upgraded = history.faults().all().stream()
                .anyMatch(fault -> fault.kind().equals(UPGRADE)
                        && fault.beginIndex() < event
                        && (affects(fault, Effect.SHUTDOWN, node) || affects(fault, Effect.CRASH, node)));
        return upgraded ? EnumSet.of(Fact.AFTER_UPGRADE) : EnumSet.noneOf(Fact.class);
    }

    private static boolean affects(RecordedFault fault, Effect effect, OptionalInt node) {
        return node.isPresent()
                ? fault.effects().on(node.getAsInt(), effect)
                : fault.effects().any(effect);
    }
}
