package io.sunder.broker.network;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that owns a state machine. Tasks run in submission order. Submitting a task wakes the thread only
 * if it is parked, so a busy thread processes tasks in batches without a wakeup for each.
 */
public final class CoreThread implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoreThread.class);
    private static final int MAX_BATCH_SIZE = 256;

    /** The work that the state machine does between tasks. */
    public interface Machine {
        /** Called after each batch of tasks, before the thread parks. */
        void afterBatch();

        /** Runs time-based work. */
        void tick();

        /** Returns the nanoseconds until the next {@link #tick}. Called after each tick. */
        long nanosToNextTick();
    }

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Machine machine;
    private final Consumer<Throwable> onFatalError;
    private final Thread thread;
    private volatile boolean asleep;
    private volatile boolean stopped;

    /**
     * Creates the thread without starting it.
     *
     * @param onFatalError called with an exception that left the state machine in an unknown state; the thread then
     *     exits
     */
    public CoreThread(String name, Machine machine, Consumer<Throwable> onFatalError) {
        this.machine = machine;
        this.onFatalError = onFatalError;
        this.thread = new Thread(this::run, name);
        this.thread.setDaemon(true);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (asleep) {
            LockSupport.unpark(thread);
        }
    }

    /** Computes a value on the thread. */
    public <T> CompletionStage<T> submit(Supplier<T> supplier) {
        CompletableFuture<T> future = new CompletableFuture<>();
        execute(() -> {
            try {
                future.complete(supplier.get());
            } catch (RuntimeException e) {
                future.completeExceptionally(e);
            }
        });
        return future;
    }

    private void run() {
        try {
            long nextTick = System.nanoTime();
            while (!stopped) {
                for (int i = 0; i < MAX_BATCH_SIZE; i++) {
                    Runnable task = tasks.poll();
                    if (task == null) {
                        break;
                    }
                    runOne(task);
                }
                machine.afterBatch();
                if (System.nanoTime() - nextTick >= 0) {
                    machine.tick();
                    machine.afterBatch();
                    nextTick = System.nanoTime() + Math.max(0, machine.nanosToNextTick());
                }
                sleepUntil(nextTick);
            }
        } catch (RuntimeException | Error e) {
            LOG.error("{} is exiting after a fatal error", thread.getName(), e);
            onFatalError.accept(e);
        }
    }

    /** Runs a task and logs any failure. A task reports errors to its own caller, so the thread can continue. */
    private void runOne(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("{}: a task failed", thread.getName(), e);
        }
    }

    private void sleepUntil(long nanoTime) {
        asleep = true;
        long remainingNanos = nanoTime - System.nanoTime();
        if (tasks.isEmpty() && remainingNanos > 0 && !stopped) {
            LockSupport.parkNanos(remainingNanos);
        }
        asleep = false;
    }

    /** Stops the thread after its current batch of tasks. Later tasks are never run. */
    @Override
    public void close() {
        stopped = true;
        LockSupport.unpark(thread);
        try {
            thread.join(TimeUnit.SECONDS.toMillis(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
