package io.sunder.histories.check.timeline;

import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Ending;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Derives what each fault did, from the effects that it declared before it began and from how the incarnations of its
 * nodes ended. A shutdown may turn out to be a crash, a node may survive a fault or be down already, and a fault
 * without a witness may still have killed a node.
 *
 * <p>Every crash belongs to a fault. A node that exits by itself, or that is ready and skips the shutdown for which it
 * was asked, has not crashed in this sense.
 */
final class ActualFaults {
    private final NodeIncarnations incarnations;

    private ActualFaults(NodeIncarnations incarnations) {
        this.incarnations = incarnations;
    }

    /**
     * Returns the faults that had an effect, in order of injection. Each is followed by a copy for every crash that it
     * caused without declaring it. The copy has only that effect, and ends when the node is started again.
     */
    static List<RecordedFault> of(List<RecordedFault> recorded, NodeIncarnations incarnations) {
        ActualFaults derivation = new ActualFaults(incarnations);
        List<RecordedFault> actual = new ArrayList<>();
        for (RecordedFault fault : recorded) {
            FaultEffects effects =
                    fault.effects().retaining((effect, node) -> derivation.hadEffect(fault, effect, node));
            if (fault.tookEffect() || effects.any(Effect.CRASH)) {
                actual.add(fault.withEffects(effects, fault.endIndex()));
            }
            derivation.undeclaredCrashes(fault).forEach(actual::add);
        }
        return List.copyOf(actual);
    }

    private boolean hadEffect(RecordedFault fault, Effect effect, int node) {
        FaultEffects declared = fault.effects();
        if (!declared.on(node, Effect.CRASH) || incarnations.of(node).isEmpty()) {
            return fault.tookEffect();
        }
        boolean injected = fault.witness().isPresent()
                || (!fault.optional() && fault.problem().isEmpty());
        if (injected) {
            // Sunder does not kill a node that may exit, so it may also survive.
            return effect != Effect.CRASH
                    || !declared.on(node, Effect.EXIT)
                    || endedBy(fault, node).findAny().isPresent();
        }
        boolean killed = endedBy(fault, node)
                .anyMatch(one -> one.startedEvent() < fault.beginIndex() && one.ending() != Ending.SHUTDOWN);
        // The other faults damage a disk only after they have killed all their nodes, and then have a witness.
        boolean losesDataAtOnce = declared.on(node, Effect.POWER_LOSS, Effect.LOG_DIR_FAILURE);
        return killed && (losesDataAtOnce || (effect != Effect.DATA_LOSS && effect != Effect.CORRUPTION));
    }

    private Stream<RecordedFault> undeclaredCrashes(RecordedFault fault) {
        return incarnations.nodes().stream()
                .filter(node -> fault.effects().on(node, Effect.SHUTDOWN, Effect.EXIT)
                        && !fault.effects().on(node, Effect.CRASH))
                .flatMap(node -> endedBy(fault, node))
                .filter(one -> one.ending() == Ending.CRASH)
                .map(one -> fault.withEffects(Effect.CRASH.on(List.of(one.node())), restartAfter(one)));
    }

    /** Returns the incarnations of a node that a fault can have ended. */
    private Stream<Incarnation> endedBy(RecordedFault fault, int node) {
        return incarnations.of(node).stream()
                .filter(one -> one.exitedEvent() > fault.beginIndex() && one.exitedEvent() != EventIndex.NEVER)
                .filter(one -> one.endedByHarness()
                        ? fault.effects().on(node, Effect.CRASH, Effect.SHUTDOWN)
                                && one.exitedEvent() < fault.endEventOrNever()
                        // A node may take longer to exit than the fault lasts.
                        : fault.effects().on(node, Effect.EXIT)
                                && (one.exitedEvent() < fault.endEventOrNever()
                                        || one.startedEvent() < fault.beginIndex()));
    }

    private OptionalLong restartAfter(Incarnation ended) {
        return incarnations.of(ended.node()).stream()
                .mapToLong(Incarnation::startedEvent)
                .filter(event -> event > ended.exitedEvent())
                .min();
    }
}
