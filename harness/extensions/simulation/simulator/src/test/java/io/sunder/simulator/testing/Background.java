package io.sunder.simulator.testing;

import io.sunder.simulator.kernel.Simulation;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A task on a thread of its own, in a real or a simulated JVM. */
public record Background<T>(Thread thread, FutureTask<T> task) {
    /** Starts a daemon thread. */
    public static <T> Background<T> call(Callable<T> body) {
        FutureTask<T> task = new FutureTask<>(body);
        Thread thread = new Thread(task, "background");
        thread.setDaemon(true);
        thread.start();
        return new Background<>(thread, task);
    }

    /** Starts a daemon thread whose result is {@code true}. */
    public static Background<Boolean> run(Simulation.Program body) {
        return call(() -> {
            body.run();
            return true;
        });
    }

    /** Returns once the thread waits for a monitor, a lock, a notification or a timeout. */
    public Background<T> waiting() throws InterruptedException {
        Simulations.until(() -> thread.getState() != Thread.State.RUNNABLE);
        return this;
    }

    /** Waits for the task, and returns its result or throws its exception. */
    public T result() throws Exception {
        try {
            return task.get(1, TimeUnit.HOURS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }
}
