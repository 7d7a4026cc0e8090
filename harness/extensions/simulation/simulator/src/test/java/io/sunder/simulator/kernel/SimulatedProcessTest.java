package io.sunder.simulator.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulation;
import io.sunder.simulator.testing.Simulations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;

class SimulatedProcessTest {
    private final List<String> events = new ArrayList<>();

    private void serveForever() throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            events.add("hook");
        }));
        try {
            new CountDownLatch(1).await();
        } finally {
            events.add("finally");
        }
    }

    @InSimulation
    void aKillRunsNeitherHooksNorFinallyBlocks() throws Exception {
        SimulatedProcess process = Simulations.start("server", this::serveForever);
        Thread.sleep(10);
        process.kill();
        Thread.sleep(5_000);
        assertThat(process.exitStatus()).hasValue(137);
        assertThat(events).isEmpty();
    }

    @InSimulation
    void terminationWaitsForTheShutdownHooksAndRunsThemOnce() throws Exception {
        SimulatedProcess process = Simulations.start("server", this::serveForever);
        Thread.sleep(10);
        process.terminate();
        process.terminate();
        Thread.sleep(900);
        assertThat(process.isAlive()).isTrue();
        assertThat(Simulations.exitStatus(process)).isEqualTo(143);
        assertThat(events).containsExactly("hook");
    }

    @InSimulation
    void aPausedProcessDoesNothingAndThenSeesThatTimeHasPassed() throws Exception {
        SimulatedProcess process = Simulations.start("sleeper", () -> {
            long startNanos = System.nanoTime();
            Thread.sleep(100);
            events.add(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s");
        });
        Thread.sleep(10);
        process.pause();
        Thread.sleep(60_000);
        assertThat(events).isEmpty();
        process.resume();
        assertThat(Simulations.exitStatus(process)).isZero();
        assertThat(events).containsExactly("60 s");
    }

    @InSimulation
    void aStalledThreadMissesNoWakeUp() throws Exception {
        CountDownLatch latch = new CountDownLatch(1);
        SimulatedProcess process = Simulations.start("waiter", latch::await);
        Thread.sleep(10);
        SimulatedThread main = process.threads().get(0);
        main.stall();
        latch.countDown();
        Thread.sleep(1_000);
        assertThat(process.isAlive()).isTrue();
        main.unstall();
        assertThat(Simulations.exitStatus(process)).isZero();
    }

    @InSimulation
    void aProcessWaitsForItsThreadsButNotForDaemons() throws Exception {
        SimulatedProcess process = Simulations.start("parent", () -> {
            Background.run(this::serveForever);
            new Thread(() -> {
                        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));
                        events.add("child");
                    })
                    .start();
        });
        assertThat(Simulations.exitStatus(process)).isZero();
        assertThat(events).containsExactly("child", "hook");
    }

    @InSimulation
    @SuppressWarnings("SystemExitOutsideMain")
    void exitRunsTheHooksAndHaltDoesNot() throws Exception {
        List<Runnable> ends =
                List.of(() -> System.exit(3), () -> Runtime.getRuntime().halt(4));
        for (Runnable end : ends) {
            SimulatedProcess process = Simulations.start("exiting", () -> {
                Background.run(this::serveForever).waiting();
                end.run();
                events.add("returned");
            });
            events.add("status " + Simulations.exitStatus(process));
        }
        assertThat(events).containsExactly("hook", "status 3", "status 4");
    }

    @InSimulation
    void aMainMethodThatThrowsGivesStatusOne() throws Exception {
        List<Simulation.Program> programs = List.of(
                () -> {
                    throw new IOException("expected");
                },
                () -> {
                    throw new AssertionError("expected");
                });
        for (Simulation.Program program : programs) {
            assertThat(Simulations.exitStatus(Simulations.start("failing", program)))
                    .isEqualTo(1);
        }
    }

    @InSimulation
    void anUncaughtExceptionGoesToTheOutputAndHaltsOnlyIfSpecified() throws Exception {
        for (boolean halts : List.of(false, true)) {
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            ProcessSpec spec = new ProcessSpec(
                    "node",
                    InetAddress.getLoopbackAddress(),
                    Map.of(),
                    new PrintStream(output, true, StandardCharsets.UTF_8),
                    getClass().getClassLoader(),
                    halts);
            SimulatedProcess process = Simulation.current().start(spec, () -> {
                new Thread(() -> {
                            throw new IllegalStateException("broken");
                        })
                        .start();
                Thread.sleep(100);
            });
            assertThat(Simulations.exitStatus(process)).isEqualTo(halts ? 1 : 0);
            assertThat(output.toString(StandardCharsets.UTF_8)).contains("IllegalStateException: broken");
        }
    }

    @InSimulation
    void aClockOffsetMovesOnlyTheWallClockOfItsProcess() throws Exception {
        long startNanos = System.nanoTime();
        SimulatedProcess process = Simulations.start("ahead", () -> {
            events.add(Duration.between(Simulation.START, Instant.now()).toHours() + " h");
            events.add(TimeUnit.NANOSECONDS.toHours(System.nanoTime() - startNanos) + " h");
        });
        process.setClockOffset(Duration.ofHours(2));
        Simulations.exitStatus(process);
        assertThat(events).containsExactly("2 h", "0 h");
        assertThat(Instant.now()).isBefore(Simulation.START.plusSeconds(1));
    }

    @InSimulation
    void aKillReleasesFileLocks(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("lock"));
        SimulatedProcess owner = Simulations.start("owner", () -> {
            FileChannel.open(file, StandardOpenOption.WRITE).lock();
            serveForever();
        });
        Thread.sleep(1_000);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertThatThrownBy(channel::tryLock).isInstanceOf(OverlappingFileLockException.class);
            owner.kill();
            assertThat(channel.tryLock()).isNotNull();
        }
    }
}
