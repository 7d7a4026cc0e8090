package io.sunder.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.kernel.SimulationFailure;
import io.sunder.simulator.kernel.StepTrace;
import io.sunder.simulator.kernel.Watchdog;
import io.sunder.simulator.shim.ProcessLog;
import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulatorJvm;
import io.sunder.simulator.testing.RealAndSimulated;
import io.sunder.simulator.testing.Simulations;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Not in the package of the kernel, whose frames a thread dump omits. */
class SimulationFailureTest {
    /** Waits in its initializer, where the JVM cannot suspend a thread. */
    private static final class Sleepy {
        static {
            LockSupport.parkNanos(1_000_000);
        }

        static void load() {}
    }

    private static SimulationFailure failureOf(Simulation.Program driver) {
        SimulationFailure failure = catchThrowableOfType(SimulationFailure.class, () -> Simulations.run(1, driver));
        assertThat(failure).as("the failure of the simulation").isNotNull();
        return failure;
    }

    private static void withMonitor(Object monitor, Simulation.Program inner) throws Exception {
        synchronized (monitor) {
            Thread.sleep(10);
            inner.run();
        }
    }

    private static void withLock(Lock lock, Simulation.Program inner) throws Exception {
        lock.lock();
        try {
            Thread.sleep(10);
            inner.run();
        } finally {
            lock.unlock();
        }
    }

    /** The driver keeps running, so only the cycle itself can end the simulation early. */
    private static void assertDeadlock(Simulation.Program first, Simulation.Program second, String frame) {
        SimulationFailure failure = failureOf(() -> {
            Simulations.start("node", () -> {
                Background.run(first);
                second.run();
            });
            Thread.sleep(60_000);
        });
        assertThat(failure)
                .hasMessageStartingWith("deadlock: ")
                .hasMessageContainingAll("node/main", "node/background");
        assertThat(failure.stacks()).contains("\"node/main\" WAITING", "\"node/background\" WAITING", frame);
    }

    @InSimulatorJvm
    void aCycleOfMonitorsOrLocksEndsWithTheStacks() {
        Lock a = new ReentrantLock();
        Lock b = new ReentrantLock();
        Lock c = new ReentrantLock();
        Object x = new Object();
        Object y = new Object();
        assertDeadlock(
                () -> withMonitor(x, () -> withMonitor(y, () -> {})),
                () -> withMonitor(y, () -> withMonitor(x, () -> {})),
                ".withMonitor(");
        assertDeadlock(
                () -> withLock(a, () -> withLock(b, () -> {})),
                () -> withLock(b, () -> withLock(a, () -> {})),
                ".withLock(");
        assertDeadlock(
                () -> withLock(c, () -> withMonitor(x, () -> {})),
                () -> withMonitor(x, () -> withLock(c, () -> {})),
                ".withLock(");
    }

    @RealAndSimulated
    void aCycleWithATimeoutIsNoDeadlock() throws Exception {
        Lock a = new ReentrantLock();
        Lock b = new ReentrantLock();
        AtomicReference<Background<Boolean>> other = new AtomicReference<>();
        withLock(a, () -> {
            CountDownLatch holding = new CountDownLatch(1);
            other.set(Background.run(() -> withLock(b, () -> {
                holding.countDown();
                withLock(a, () -> {});
            })));
            holding.await();
            assertThat(b.tryLock(10, TimeUnit.MILLISECONDS)).isFalse();
        });
        other.get().result();
    }

    @InSimulatorJvm
    void threadsThatNothingCanWakeEndWithTheStacks() {
        SimulationFailure failure = failureOf(new CountDownLatch(1)::await);
        assertThat(failure).hasMessageStartingWith("all threads wait");
        assertThat(failure.stacks()).contains("\"test/main\" WAITING", "CountDownLatch.await");
    }

    @InSimulatorJvm
    void aBusyLoopEndsAtTheTimeLimitWithItsStack() throws Exception {
        try (StepTrace trace = new StepTrace(OutputStream.nullOutputStream())) {
            Simulation simulation = new Simulation(1, trace);
            SimulationFailure failure = catchThrowableOfType(
                    SimulationFailure.class,
                    () -> simulation.run(
                            Simulations.spec("test"),
                            Duration.ofSeconds(1),
                            () -> spinOn(() -> false, Thread::onSpinWait)));
            assertThat(failure).hasMessage("the simulation did not finish in 1 s of virtual time");
            assertThat(failure.stacks()).contains(".spinOn(");
        }
    }

    private static void spinOn(BooleanSupplier condition, Runnable pause) {
        while (!condition.getAsBoolean()) {
            pause.run();
        }
    }

    @InSimulatorJvm
    void theWatchdogReportsTheStackOfALoopThatTheSimulatorCannotSee() throws Exception {
        CompletableFuture<SimulationFailure> stuck = new CompletableFuture<>();
        Semaphore released = new Semaphore(0);
        try (StepTrace trace = new StepTrace(OutputStream.nullOutputStream())) {
            Simulation simulation = new Simulation(1, trace);
            simulation.run(Simulations.spec("test"), Simulations.TIME_LIMIT, () -> {
                simulation.schedule(0, () -> watch(simulation, stuck, released));
                Thread.sleep(1);
                spinOn(released::tryAcquire, () -> {});
            });
        }
        assertThat(stuck.get()).hasMessageStartingWith("test/main has run for");
        assertThat(stuck.get().stacks()).contains(".spinOn(");
    }

    private static void watch(Simulation simulation, CompletableFuture<SimulationFailure> stuck, Semaphore released) {
        Watchdog watchdog = new Watchdog(simulation, Duration.ofMillis(600), failure -> {
            stuck.complete(failure);
            released.release();
        });
        simulation.schedule(TimeUnit.HOURS.toNanos(1), watchdog::close);
    }

    @InSimulatorJvm
    void aRealThreadMustNotWakeASimulatedOne() {
        CountDownLatch latch = new CountDownLatch(1);
        SimulationFailure failure = failureOf(() -> {
            // An event runs outside all simulated threads, so the thread that it starts is real.
            Simulation.current()
                    .schedule(
                            1_000_000,
                            () -> CompletableFuture.runAsync(latch::countDown, work -> new Thread(work, "real").start())
                                    .join());
            latch.await();
        });

        assertThat(failure).hasMessageContaining("thread real, which is not simulated, has woken test/main");
    }

    @InSimulatorJvm
    void whatIsNotSimulatedFailsEvenIfTheProgramCatchesTheException() {
        Map<String, Simulation.Program> programs = Map.of(
                "UDP", DatagramChannel::open,
                "external programs", new ProcessBuilder("true")::start,
                "class initializer", Sleepy::load);
        programs.forEach((name, program) -> assertThat(failureOf(() -> {
                    Background.run(program);
                    Thread.sleep(100);
                }))
                .hasMessageContaining(name));
    }

    @InSimulatorJvm
    void aMissingClassFailsTheSimulationAndIsNoCrashOfTheProcess() {
        assertThat(failureOf(() -> Simulations.exitStatus(Simulations.start("node", () -> {
                    throw new NoClassDefFoundError("Absent");
                }))))
                .hasMessageContaining("node cannot run in the simulator");
    }

    @InSimulatorJvm
    void aMissingClassFailsTheSimulationEvenIfTheProgramHandlesIt() {
        Throwable handled = new IllegalStateException(new NoClassDefFoundError("Absent"));
        assertThat(failureOf(() -> Simulations.exitStatus(Simulations.start(
                        "node",
                        () -> ProcessLog.write(
                                ProcessLog.LogLevel.ERROR, "handler", () -> "fatal", () -> Optional.of(handled))))))
                .hasMessageContaining("node cannot run in the simulator: java.lang.NoClassDefFoundError");
    }

    @InSimulatorJvm
    void anExceptionOfTheDriverIsTheCause() {
        IOException thrown = new IOException("expected");
        assertThat(failureOf(() -> {
                    throw thrown;
                }))
                .cause()
                .isSameAs(thrown);
    }
}
