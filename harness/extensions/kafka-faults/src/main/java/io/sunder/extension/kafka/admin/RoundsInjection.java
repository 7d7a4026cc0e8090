package io.sunder.extension.kafka.admin;

import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.histories.history.event.FaultEffects;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Base class of injections that change the cluster through the Admin API in {@link Rounds}, until the heal. */
abstract class RoundsInjection extends AdminInjection {
    private final Rounds rounds;

    RoundsInjection(
            FaultContext context, String threadName, List<String> targets, FaultEffects effects, Duration pause) {
        super(context, targets, effects);
        this.rounds = new Rounds(threadName, pause, this::round);
    }

    /** Locks the resources that the rounds change, and saves the state that {@link #restore} needs. */
    abstract void prepare();

    /** Performs one round. It must take at most a few seconds. */
    abstract void round();

    /** Undoes the rounds. Called after the last one, and again if it throws. */
    void restore() {}

    @Override
    public final void start() {
        prepare();
        rounds.start();
    }

    @Override
    public final Optional<String> problem() {
        return rounds.problem();
    }

    @Override
    public final void heal() {
        rounds.stop();
        restore();
        unlockAll();
    }
}
