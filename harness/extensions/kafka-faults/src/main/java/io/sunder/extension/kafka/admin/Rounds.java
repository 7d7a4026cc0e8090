package io.sunder.extension.kafka.admin;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Repeats the action of a fault on a thread of its own, from the injection until the heal. */
public final class Rounds {
    private static final Duration MIN_PAUSE = Duration.ofMillis(10);

    private final Duration pause;
    private final Runnable round;
    private final Thread thread;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Optional<String> problem = Optional.empty();

    /**
     * Creates the rounds without starting them.
     *
     * @param pause the time between the end of a round and the start of the next
     * @param round must take at most a few seconds, because the heal waits for it
     */
    public Rounds(String threadName, Duration pause, Runnable round) {
        this.pause = pause;
        this.round = round;
        this.thread = Thread.ofPlatform().daemon().name(threadName).unstarted(this::repeat);
    }

    /** Reads the key {@code every}: the pause between two rounds. */
    public static Duration pause(Entries entries) {
        Duration pause = entries.duration("every");
        if (pause.compareTo(MIN_PAUSE) < 0) {
            throw entries.required("every").error("at least " + DurationText.format(MIN_PAUSE) + " was expected");
        }
        return pause;
    }

    public void start() {
        thread.start();
    }

    private void repeat() {
        try {
            do {
                round.run();
            } while (!stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            problem = Optional.of("was aborted: " + e);
        }
    }

    /** Describes the exception that has ended the rounds early, if there was one. */
    public Optional<String> problem() {
        return problem;
    }

    /** Waits for the end of the current round, which is the last. Can be repeated, and needs no {@link #start}. */
    public void stop() {
        stopped.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException("interrupted while waiting for the last round of " + thread.getName(), e);
        }
    }
}
