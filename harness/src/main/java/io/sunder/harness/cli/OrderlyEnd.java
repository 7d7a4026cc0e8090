package io.sunder.harness.cli;

import io.sunder.harness.run.Interruption;
import io.sunder.harness.run.OngoingRuns;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Turns Ctrl-C, SIGTERM and SIGHUP into a question to whatever goes on, and has the JVM wait while that heals, checks and ends. The JVM
 * would exit with the signal's code; the command's own is worth more.
 */
public final class OrderlyEnd implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 14;
    private static final long STAGING_SECONDS = 3;

    /** A command of the user's may take five minutes to strike, and as long to heal. */
    private static final long CLEAN_UP_MINUTES = 12;

    private final OngoingRuns runs = new OngoingRuns();
    private final Optional<Interruption> single;
    private final CountDownLatch done = new CountDownLatch(1);
    private final AtomicInteger exitCode = new AtomicInteger(ExitCode.UNKNOWN);
    private final Thread hook = new Thread(this::end, "shutdown");

    private OrderlyEnd(Optional<Interruption> single) {
        this.single = single;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Of several runs that go on at a time, begun through {@link #runs}. */
    public OrderlyEnd() {
        this(Optional.empty());
    }

    /** Of the one thing that {@code stop} is asked about. */
    OrderlyEnd(Interruption stop) {
        this(Optional.of(stop));
    }

    /** The runs that are ended. */
    public OngoingRuns runs() {
        return runs;
    }

    /** Sets the code to exit with if it has been interrupted; gives it back. */
    public int exitWith(int code) {
        exitCode.set(code);
        return code;
    }

    private void end() {
        runs.stop();
        single.ifPresent(Interruption::ask);
        boolean staging = single.filter(Interruption::isStaging).isPresent();
        if (staging) {
            single.ifPresent(Interruption::force);
        }
        try {
            if (!done.await(staging ? STAGING_SECONDS : PATIENCE_SECONDS, TimeUnit.SECONDS) && !awaitCleanUp()) {
                runs.force();
                single.ifPresent(stop -> giveUp(stop, staging));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        System.out.flush();
        Runtime.getRuntime().halt(exitCode.get());
    }

    /** Killing heals only what is Sunder's own. Returns whether all has ended meanwhile. */
    private boolean awaitCleanUp() throws InterruptedException {
        if (!hasToCleanUp()) {
            return false;
        }
        System.err.println("sunder: still healing and cleaning up, for at most " + CLEAN_UP_MINUTES
                + " min; if you kill it now, run the faults' heal commands and delete the run's topics by hand");
        for (long waited = 0; waited < TimeUnit.MINUTES.toSeconds(CLEAN_UP_MINUTES) && hasToCleanUp(); waited++) {
            if (done.await(1, TimeUnit.SECONDS)) {
                return true;
            }
        }
        return done.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private boolean hasToCleanUp() {
        return runs.hasToCleanUp() || single.filter(Interruption::hasToCleanUp).isPresent();
    }

    private static void giveUp(Interruption stop, boolean staging) {
        try {
            stop.force();
        } finally {
            if (!staging) {
                System.err.println("sunder: could not end in good order in time");
                Runtime.getRuntime().halt(ExitCode.HARNESS);
            }
        }
    }

    @Override
    public void close() {
        done.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is going down: the hook is what waits for us.
            return;
        }
    }
}
