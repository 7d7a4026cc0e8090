package io.sunder.simulator.hooks;

import io.sunder.simulator.hooks.Hook.Point;
import java.util.Objects;
import java.util.Timer;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes threads that a simulation starts into fibers. The JDK's locks, queues and pools then work unchanged. */
public final class ThreadHooks {
    private ThreadHooks() {}

    static Fiber current() {
        return Objects.requireNonNull(Fiber.running());
    }

    private static Fiber fiber(Thread thread) {
        return Objects.requireNonNull(Fiber.of(thread));
    }

    public static boolean isSimulating() {
        return Fiber.running() != null;
    }

    public static boolean isFiber(Thread thread) {
        return Fiber.of(thread) != null;
    }

    /** The JDK's own service threads, such as cleaners, outlive a simulation and remain real threads. */
    public static boolean becomesFiber(Thread thread) {
        return isSimulating() && !thread.getClass().getName().equals("jdk.internal.misc.InnocuousThread");
    }

    @Hook(value = "java/lang/Thread.start()V", at = Point.BODY, when = "becomesFiber")
    public static void start(Thread thread) {
        if (isFiber(thread)) {
            throw new IllegalThreadStateException();
        }
        current().spawn(thread);
    }

    @Hook(value = "java/lang/Thread.start(Ljdk/internal/vm/ThreadContainer;)V", at = Point.BODY, when = "becomesFiber")
    public static void startInContainer(Thread thread) {
        start(thread);
    }

    /** A virtual thread would run on the JVM's own scheduler. */
    @Hook(
            value = "java/lang/ThreadBuilders.newVirtualThread(Ljava/util/concurrent/Executor;Ljava/lang/String;I"
                    + "Ljava/lang/Runnable;)Ljava/lang/Thread;",
            at = Point.BODY,
            when = "isSimulating")
    public static Thread newVirtualThread(Object scheduler, @Nullable String name, int flags, Runnable task) {
        Thread thread = new Thread(task, name == null ? "" : name);
        thread.setDaemon(true);
        return thread;
    }

    /** The thread of a timer parks instead, and takes no monitor. Only simulated threads may therefore use timers. */
    @Hook(value = "java/lang/Object.wait(J)V", in = "java/util/TimerThread")
    public static void awaitTask(Object queue, long millis) {
        current().park(millis == 0 ? Fiber.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Hook(value = "java/lang/Object.wait()V", in = "java/util/TimerThread")
    public static void awaitFirstTask(Object queue) {
        awaitTask(queue, 0);
    }

    @Hook(
            value = {"java/util/Timer.sched(Ljava/util/TimerTask;JJ)V", "java/util/Timer.cancel()V"},
            at = Point.EXIT)
    public static void wakeTimer(Timer timer) {
        if (isFiber(JdkInternals.thread(timer))) {
            fiber(JdkInternals.thread(timer)).unpark();
        }
    }

    @Hook(value = "java/lang/Thread.alive()Z", at = Point.BODY, when = "isFiber")
    public static boolean isAlive(Thread thread) {
        return fiber(thread).state() != Thread.State.TERMINATED;
    }

    @Hook(value = "java/lang/Thread.threadState()Ljava/lang/Thread$State;", at = Point.BODY, when = "isFiber")
    public static Thread.State state(Thread thread) {
        return fiber(thread).state();
    }

    @Hook(value = "java/lang/Thread.threadId()J", at = Point.BODY, when = "isFiber")
    public static long id(Thread thread) {
        return fiber(thread).id();
    }

    @Hook(value = "java/lang/Thread.join(J)V", at = Point.BODY, when = "isFiber")
    public static void join(Thread thread, long millis) throws InterruptedException {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        current().join(fiber(thread), millis == 0 ? Fiber.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Hook(value = "java/lang/Thread.interrupt()V", at = Point.BODY, when = "isFiber")
    public static void interrupt(Thread thread) {
        JdkInternals.setInterrupted(thread, true);
        fiber(thread).wake();
    }

    @Hook(value = "java/lang/Thread.yield()V", at = Point.BODY, when = "isSimulating")
    public static void yieldToOthers() {
        current().yieldToOthers();
    }

    @Hook("java/lang/Thread.sleepNanos0(J)V")
    public static void sleep(long nanos) throws InterruptedException {
        if (isSimulating()) {
            current().sleep(nanos);
        } else {
            JdkInternals.sleep(nanos);
        }
    }

    /** Follows {@code Unsafe.park}: an absolute time is in milliseconds, and a relative time of zero means none. */
    @Hook("jdk/internal/misc/Unsafe.park(ZJ)V")
    public static void park(Object unsafe, boolean absolute, long time) {
        if (!isSimulating()) {
            JdkInternals.park(unsafe, absolute, time);
        } else if (absolute) {
            current().park(TimeUnit.MILLISECONDS.toNanos(Math.max(0, time - ValueHooks.currentTimeMillis())));
        } else {
            current().park(time == 0 ? Fiber.NO_TIMEOUT : Math.max(0, time));
        }
    }

    @Hook("jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V")
    public static void unpark(Object unsafe, Object thread) {
        if (thread instanceof Thread parked && isFiber(parked)) {
            fiber(parked).unpark();
        } else {
            JdkInternals.unpark(unsafe, thread);
        }
    }

    /** The common pool lives as long as the JVM, so its threads cannot belong to a simulated process. */
    @Hook("java/util/concurrent/CompletableFuture.ASYNC_POOL")
    public static ForkJoinPool commonPool(ForkJoinPool shared) {
        return isSimulating() ? current().commonPool() : shared;
    }

    /** Parallel streams would use the common pool. */
    @Hook(value = "java/util/stream/AbstractPipeline.isParallel()Z", at = Point.BODY, when = "isSimulating")
    public static boolean isParallel() {
        return false;
    }

    /** Called before the JDK's synchronized collections enter a monitor. */
    public static void enterMonitor(Object monitor) {
        Fiber fiber = Fiber.running();
        if (fiber != null) {
            fiber.enterJdkMonitor(monitor);
        }
    }

    /** Called after the JDK's synchronized collections exit a monitor. */
    public static void exitMonitor() {
        Fiber fiber = Fiber.running();
        if (fiber != null) {
            fiber.exitJdkMonitor();
        }
    }
}
