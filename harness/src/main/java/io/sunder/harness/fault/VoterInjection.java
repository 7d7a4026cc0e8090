package io.sunder.harness.fault;

import io.sunder.histories.history.FaultEffects;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Base class of injections that change the voter set. The quorum rejects a change while it has no leader or commits
 * another change, so the attempts continue in the background. The heal adds every removed controller again.
 */
abstract class VoterInjection extends AdminInjection {
    final List<Integer> controllers;

    /** The controllers that may have been removed, and have not been added since. */
    final Set<Integer> removed = new TreeSet<>();

    private final FaultContext context;
    private final Duration pause;
    private final Thread thread = new Thread(this::run, "voter-changes");
    private final CountDownLatch healed = new CountDownLatch(1);
    private volatile Optional<String> problem = Optional.empty();

    /** Creates an injection on these controllers, which waits for {@code pause} between two steps. */
    VoterInjection(FaultContext context, List<Integer> controllers, Duration pause) {
        super(context, controllers.stream().map(NodeInjection::name).toList(), FaultEffects.NONE);
        this.context = context;
        this.controllers = controllers;
        this.pause = pause;
        thread.setDaemon(true);
    }

    /** Makes the next attempt to change the voter set. */
    abstract void step();

    @Override
    public final void start() {
        targets().forEach(name -> lock("the membership of " + name));
        thread.start();
    }

    private void run() {
        try {
            do {
                step();
            } while (!healed.await(pause.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            problem = Optional.of("was aborted: " + e);
        }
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
    public final Optional<String> problem() {
        return problem;
    }

    @Override
    public final void heal() {
        healed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException("interrupted while the voters were changed", e);
        }
        boolean restored = healCheck.awaitEnd(() -> {
            List.copyOf(removed).forEach(this::tryAdd);
            return !removed.isEmpty();
        });
        if (!restored) {
            throw new AdminException("the quorum has not added the controllers " + removed + " as voters again");
        }
        unlockAll();
    }
}
