package io.sunder.simulator.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulation;
import io.sunder.simulator.testing.RealAndSimulated;
import io.sunder.simulator.testing.Simulations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

class SchedulerTest {
    private static final long TEN_MILLIS = TimeUnit.MILLISECONDS.toNanos(10);

    @RealAndSimulated
    void sleepAdvancesBothClocks() throws Exception {
        long startNanos = System.nanoTime();
        long startMillis = System.currentTimeMillis();
        Instant start = Instant.now();
        Thread.sleep(11);
        assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(TEN_MILLIS);
        assertThat(System.currentTimeMillis() - startMillis).isGreaterThanOrEqualTo(10);
        assertThat(Instant.now()).isAfter(start.plusMillis(10));
    }

    @InSimulation
    void anHourOfSleepTakesExactlyAnHour() throws Exception {
        TimeUnit.HOURS.sleep(1);
        Instant expected = Simulation.START.plus(Duration.ofHours(1));
        assertThat(Instant.now()).isBetween(expected, expected.plusMillis(1));
    }

    @RealAndSimulated
    void aThreadOfAnySubclassGoesThroughItsStates() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        AtomicReference<Thread> current = new AtomicReference<>();
        Thread thread = new Thread() {
            @Override
            public void run() {
                current.set(Thread.currentThread());
                while (end.getCount() > 0) {
                    LockSupport.park();
                }
            }
        };
        thread.join();
        assertThat(thread.getState()).isEqualTo(Thread.State.NEW);
        thread.start();
        Simulations.until(() -> thread.getState() == Thread.State.WAITING);
        thread.join(5);
        assertThat(thread.isAlive()).isTrue();
        end.countDown();
        LockSupport.unpark(thread);
        thread.join();
        assertThat(thread.getState()).isEqualTo(Thread.State.TERMINATED);
        assertThat(current.get()).isSameAs(thread);
        assertThatThrownBy(thread::start).isInstanceOf(IllegalThreadStateException.class);
    }

    @RealAndSimulated
    void anInterruptEndsEachKindOfWaitAndIsCleared() throws Exception {
        Thread main = Thread.currentThread();
        List<Simulation.Program> waits = List.of(
                () -> Thread.sleep(Long.MAX_VALUE),
                main::join,
                new CountDownLatch(1)::await,
                new SynchronousQueue<>()::take,
                new CompletableFuture<>()::get);
        for (Simulation.Program wait : waits) {
            Background<Boolean> waiter = Background.call(() -> {
                assertThatThrownBy(wait::run).isInstanceOf(InterruptedException.class);
                Thread.currentThread().interrupt();
                assertThatThrownBy(wait::run).isInstanceOf(InterruptedException.class);
                return Thread.interrupted();
            });
            waiter.waiting().thread().interrupt();
            assertThat(waiter.result()).isFalse();
        }
    }

    @RealAndSimulated
    void parkReturnsForAPermitAnInterruptOrADeadline() {
        LockSupport.unpark(Thread.currentThread());
        LockSupport.park();
        Thread.currentThread().interrupt();
        LockSupport.park();
        assertThat(Thread.interrupted()).isTrue();
        LockSupport.parkNanos(1_000);
        LockSupport.parkUntil(System.currentTimeMillis() + 2);
        LockSupport.parkUntil(1);
    }

    @RealAndSimulated
    void aPermitDoesNotEndASleep() throws Exception {
        Background<Long> sleeper = Background.call(() -> {
            long startNanos = System.nanoTime();
            Thread.sleep(11);
            return System.nanoTime() - startNanos;
        });
        LockSupport.unpark(sleeper.waiting().thread());
        assertThat(sleeper.result()).isGreaterThanOrEqualTo(TEN_MILLIS);
    }

    @RealAndSimulated
    void threadsInheritDaemonStatusAndInheritableValuesOnly() throws Exception {
        ThreadLocal<String> plain = ThreadLocal.withInitial(() -> "own");
        ThreadLocal<String> inherited = new InheritableThreadLocal<>();
        plain.set("parent");
        inherited.set("parent");
        assertThat(Background.call(() -> plain.get() + " " + inherited.get() + " " + new Thread(() -> {}).isDaemon())
                        .result())
                .isEqualTo("own parent true");
    }

    @RealAndSimulated
    void theHandlerGetsAnyThrowableEvenAnUndeclaredOne() throws Exception {
        for (Throwable thrown : List.of(new IllegalStateException(), new IOException(), new Throwable("from Scala"))) {
            AtomicReference<Throwable> handled = new AtomicReference<>();
            Thread thread = new Thread(() -> SchedulerTest.<RuntimeException>throwUndeclared(thrown));
            thread.setUncaughtExceptionHandler((ended, exception) -> handled.set(exception));
            thread.start();
            thread.join();
            assertThat(handled.get()).isSameAs(thrown);
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }

    @RealAndSimulated
    void anExecutorRunsTasksConcurrentlyAndInterruptsThemOnShutdown() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(3);
        CyclicBarrier all = new CyclicBarrier(3);
        List<Integer> arrivals = new ArrayList<>();
        for (Future<Integer> task : pool.invokeAll(Collections.<Callable<Integer>>nCopies(3, all::await))) {
            arrivals.add(task.get());
        }
        assertThat(arrivals).containsExactlyInAnyOrder(0, 1, 2);

        Future<Integer> alone = pool.submit(() -> all.await());
        Simulations.until(() -> all.getNumberWaiting() == 1);
        assertThatThrownBy(() -> alone.get(2, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        pool.shutdownNow();
        assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThatThrownBy(alone::get).hasCauseInstanceOf(InterruptedException.class);
    }

    @RealAndSimulated
    void aScheduledExecutorRepeatsAndCancels() throws Exception {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        CountDownLatch ticks = new CountDownLatch(3);
        long startNanos = System.nanoTime();
        Future<?> never = timer.schedule(() -> {}, 1, TimeUnit.HOURS);
        Future<?> periodic = timer.scheduleAtFixedRate(ticks::countDown, 4, 4, TimeUnit.MILLISECONDS);
        ticks.await();
        assertThat(System.nanoTime() - startNanos).isGreaterThan(TEN_MILLIS);
        assertThat(List.of(never.cancel(false), periodic.cancel(false))).containsOnly(true);
        timer.shutdown();
        assertThat(timer.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @RealAndSimulated
    void completableFuturesRunAsynchronouslyAndTimeOut() throws Exception {
        assertThat(CompletableFuture.supplyAsync(() -> 20)
                        .thenApplyAsync(value -> value + 1)
                        .get())
                .isEqualTo(21);
        assertThatThrownBy(new CompletableFuture<>().orTimeout(5, TimeUnit.MILLISECONDS)::get)
                .hasCauseInstanceOf(TimeoutException.class);
        assertThat(new CompletableFuture<>()
                        .completeOnTimeout("late", 5, TimeUnit.MILLISECONDS)
                        .get())
                .isEqualTo("late");
        Executor delayed = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);
        assertThat(CompletableFuture.supplyAsync(() -> "delayed", delayed).get())
                .isEqualTo("delayed");
    }

    @RealAndSimulated
    void aParallelStreamHasItsResult() {
        assertThat(IntStream.range(0, 1_000).parallel().sum()).isEqualTo(499_500);
    }

    @RealAndSimulated
    void locksAndConditionsExcludeSignalAndTimeOut() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        Condition changed = lock.newCondition();
        lock.lock();
        try {
            assertThat(Background.call(() -> lock.tryLock(2, TimeUnit.MILLISECONDS))
                            .result())
                    .isFalse();
            assertThat(awaitOnce(changed, Duration.ofMillis(2))).isFalse();
            Background<Boolean> signaller = Background.run(() -> {
                lock.lock();
                try {
                    changed.signal();
                } finally {
                    lock.unlock();
                }
            });
            assertThat(awaitOnce(changed, Duration.ofMinutes(1))).isTrue();
            signaller.result();
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("WaitNotInLoop")
    private static boolean awaitOnce(Condition condition, Duration timeout) throws InterruptedException {
        return condition.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @RealAndSimulated
    @SuppressWarnings("ThreadPriorityCheck")
    void busyLoopsLetOtherThreadsAndTimeAdvance() throws Exception {
        AtomicInteger stage = new AtomicInteger();
        Background<Boolean> other = Background.run(() -> {
            for (int i = 0; i < 2; i++) {
                Thread.sleep(5);
                stage.incrementAndGet();
            }
        });
        while (stage.get() < 1) {
            Thread.onSpinWait();
        }
        while (!other.task().isDone()) {
            Thread.yield();
        }
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < TEN_MILLIS) {
            Thread.onSpinWait();
        }
        assertThat(stage).hasValue(2);
    }
}
