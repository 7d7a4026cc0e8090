package io.sunder.harness.cli.option;

import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.runner.OngoingRuns;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Turns Ctrl-C, SIGTERM and SIGHUP into a stop request, and delays the JVM's exit while the runs heal their faults,
 * check their histories and clean up. The JVM then exits with the command's exit code instead of the signal's.
 *
 * <p>A shutdown hook would be too late: it runs concurrently with the one in which Testcontainers removes containers.
 */
public final class GracefulShutdown implements AutoCloseable {
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 14;
    private static final long STARTUP_ABORT_TIMEOUT_SECONDS = 3;

    /** A user's fault command may take five minutes to inject and five more to heal. */
    private static final long CLEANUP_TIMEOUT_MINUTES = 12;

    private static final long HOOK_TIMEOUT_SECONDS = 10;
    private static final Map<String, Integer> EXIT_CODES_OF_SIGNALS = Map.of("HUP", 129, "INT", 130, "TERM", 143);
    private static final Set<GracefulShutdown> OPEN = new HashSet<>();
    private static boolean requested;

    private final OngoingRuns runs = new OngoingRuns(RunReporter::new);
    private final Optional<Interruption> single;
    private final CountDownLatch done = new CountDownLatch(1);
    private final AtomicInteger exitCode = new AtomicInteger(ExitCode.UNKNOWN);
    private final Thread stopper = new Thread(this::shutDown, "shutdown");

    private GracefulShutdown(Optional<Interruption> single) {
        this.single = single;
        synchronized (OPEN) {
            OPEN.add(this);
        }
    }

    /** Creates a handler for any number of concurrent runs, which are started through {@link #runs}. */
    public GracefulShutdown() {
        this(Optional.empty());
    }

    /** Creates a handler for a single activity that observes {@code stop}. */
    public GracefulShutdown(Interruption stop) {
        this(Optional.of(stop));
    }

    /** Replaces the JVM's signal handlers. Uses reflection because the compiler's warning cannot be suppressed. */
    public static void handleSignals() {
        EXIT_CODES_OF_SIGNALS.forEach((name, code) -> {
            try {
                Class<?> signal = Class.forName("sun.misc.Signal");
                Class<?> type = Class.forName("sun.misc.SignalHandler");
                Object handler = Proxy.newProxyInstance(
                        type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                            request(code);
                            return null;
                        });
                signal.getMethod("handle", signal, type)
                        .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
            } catch (ReflectiveOperationException e) {
                System.err.println("sunder: this JVM cannot handle SIG" + name + ", which will end a run at once");
            }
        });
    }

    /**
     * Stops the ongoing activities, which then exit the JVM. If there is none, exits with the given code. Only the
     * first request has an effect.
     */
    public static void request(int code) {
        synchronized (OPEN) {
            if (requested) {
                return;
            }
            requested = true;
            if (OPEN.isEmpty()) {
                exit(code);
            }
            OPEN.forEach(each -> each.stopper.start());
        }
    }

    /** Returns the runs that are stopped on shutdown. */
    public OngoingRuns runs() {
        return runs;
    }

    /** Sets the exit code to use if a signal arrives, and returns it. */
    public int exitWith(int code) {
        exitCode.set(code);
        return code;
    }

    /** Returns the code that was last given to {@link #exitWith}. */
    public int exitCode() {
        return exitCode.get();
    }

    private void shutDown() {
        runs.stop();
        single.ifPresent(Interruption::request);
        boolean starting = single.filter(Interruption::isStarting).isPresent();
        if (starting) {
            single.ifPresent(Interruption::force);
        }
        try {
            if (!done.await(starting ? STARTUP_ABORT_TIMEOUT_SECONDS : SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    && !awaitCleanUp()) {
                forceStop(starting);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        exit(exitCode.get());
    }

    /** Exits even if a shutdown hook hangs, as that of Testcontainers does with an engine that does not respond. */
    private static void exit(int code) {
        System.out.flush();
        CompletableFuture.delayedExecutor(HOOK_TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(code));
        System.exit(code);
    }

    /** Waits for cleanup on an existing cluster, which a kill would not heal. Returns whether the command ended. */
    private boolean awaitCleanUp() throws InterruptedException {
        if (!isCleanupRequired()) {
            return false;
        }
        System.err.println("sunder: still healing and cleaning up, for at most " + CLEANUP_TIMEOUT_MINUTES
                + " min; if you kill it now, run the faults' heal commands and delete the run's topics by hand");
        for (long waited = 0;
                waited < TimeUnit.MINUTES.toSeconds(CLEANUP_TIMEOUT_MINUTES) && isCleanupRequired();
                waited++) {
            if (done.await(1, TimeUnit.SECONDS)) {
                return true;
            }
        }
        return done.await(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private boolean isCleanupRequired() {
        return runs.isCleanupRequired()
                || single.filter(Interruption::isCleanupRequired).isPresent();
    }

    private void forceStop(boolean starting) {
        // The errors that follow from killing a cluster must not change the exit code.
        int code = isCleanupRequired() ? ExitCode.HARNESS : exitCode.get();
        if (!starting) {
            System.err.println("sunder: graceful shutdown timed out");
        }
        try {
            runs.force();
            single.ifPresent(Interruption::force);
        } finally {
            exit(code);
        }
    }

    @Override
    public void close() {
        done.countDown();
        synchronized (OPEN) {
            OPEN.remove(this);
        }
    }
}
