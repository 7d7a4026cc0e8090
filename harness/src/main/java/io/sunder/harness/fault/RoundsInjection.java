package io.sunder.harness.fault;

import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Base class of injections that change the assignments of partitions in rounds, on a thread of their own, until the heal. */
abstract class RoundsInjection extends AdminInjection {
    private static final Duration MIN_PAUSE = Duration.ofMillis(10);

    private final Duration pause;
    private final Thread thread;
    private final CountDownLatch healed = new CountDownLatch(1);
    private volatile Optional<String> problem = Optional.empty();

    RoundsInjection(FaultContext context, FaultKind kind, List<String> partitions, Effect effect, Duration pause) {
        super(context, partitions, effect.on(partitions));
        this.pause = pause;
        this.thread = new Thread(this::repeat, kind.name());
        thread.setDaemon(true);
    }

    /** Reads the key {@code every}: the pause between two rounds. */
    static Duration pause(Entries entries) {
        Duration pause = entries.duration("every");
        if (pause.compareTo(MIN_PAUSE) < 0) {
            throw entries.required("every").error("at least " + DurationText.format(MIN_PAUSE) + " was expected");
        }
        return pause;
    }

    /** Performs one round. It must take at most a few seconds. */
    abstract void round();

    /** Saves the state that {@link #restore} needs. Called with the assignments locked. */
    void save() {}

    /** Undoes the rounds. Called after the last one, and again if it throws. */
    void restore() {}

    @Override
    public final void start() {
        targets().forEach(this::lockAssignment);
        save();
        thread.start();
    }

    private void repeat() {
        try {
            do {
                round();
            } while (!healed.await(pause.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            problem = Optional.of("was aborted: " + e);
        }
    }

    @Override
    public final Optional<String> problem() {
        return problem;
    }

    /** Waits for the current round. */
    @Override
    public final void heal() {
        healed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        restore();
        unlockAll();
    }
}
