package io.sunder.extension.kafka.admin;

import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.VoterChanges;
import io.sunder.histories.history.event.FaultEffects;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Base class of injections that change the voter set. The quorum rejects a change while it has no leader or commits
 * another change, so the attempts continue in the background. The heal adds every removed controller again.
 */
abstract class VoterInjection extends RoundsInjection {
    final List<Integer> controllers;

    /** The controllers that may have been removed, and have not been added since. */
    final Set<Integer> removed = new TreeSet<>();

    private final FaultContext context;

    /** Creates an injection on these controllers. Each round makes one attempt to change the voter set. */
    VoterInjection(FaultContext context, List<Integer> controllers, Duration pause) {
        super(context, "voter-changes", controllers.stream().map(Node::nameOf).toList(), FaultEffects.NONE, pause);
        this.context = context;
        this.controllers = controllers;
    }

    @Override
    final void prepare() {
        targets().forEach(name -> lock("the membership of " + name));
    }

    final boolean tryRemove(int controller) {
        VoterChanges changes = context.voterChanges();
        removed.add(controller);
        return changes.tryRemove(controller);
    }

    final boolean tryAdd(int controller) {
        return context.voterChanges().tryAdd(controller) && removed.remove(controller);
    }

    @Override
    final void restore() {
        boolean restored = healCheck.awaitEnd(() -> {
            List.copyOf(removed).forEach(this::tryAdd);
            return !removed.isEmpty();
        });
        if (!restored) {
            throw new AdminException("the quorum has not added the controllers " + removed + " as voters again");
        }
    }
}
