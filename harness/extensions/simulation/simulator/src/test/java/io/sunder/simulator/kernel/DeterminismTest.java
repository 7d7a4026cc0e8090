package io.sunder.simulator.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.simulator.kernel.StepReader.Divergence;
import io.sunder.simulator.shim.ProcessLog;
import io.sunder.simulator.shim.ProcessLog.LogLevel;
import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulatorJvm;
import io.sunder.simulator.testing.RealAndSimulated;
import io.sunder.simulator.testing.Simulations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class DeterminismTest {
    private static final Preemption.Intensity EVERYWHERE = new Preemption.Intensity(1, Duration.ofMillis(5));

    private final AtomicInteger shared = new AtomicInteger();

    /** State that every simulation changes. The tests' JVM restores all fields but those named "...Unrestored". */
    private static final class Statics {
        static final AtomicLong COUNTER = new AtomicLong(7);
        static final Random RANDOM = new Random();
        static String name = "initial";
        static int runsUnrestored;
    }

    /** Reads everything in its initializer that could disturb the simulation which happens to run it. */
    private static final class Initialized {
        static final long VALUE = new Random().nextLong() + System.nanoTime();

        static {
            new Thread(() -> {}).start();
        }
    }

    private static List<Integer> race() throws Exception {
        List<Integer> order = new ArrayList<>();
        List<Background<Boolean>> threads = IntStream.range(0, 4)
                .mapToObj(number -> Background.call(() -> order.add(number)))
                .toList();
        for (Background<Boolean> thread : threads) {
            thread.result();
        }
        return order;
    }

    @InSimulatorJvm
    void theSeedDecidesTheOrderOfThreads() throws Exception {
        Set<List<Integer>> orders = new HashSet<>();
        Set<String> hashes = new HashSet<>();
        for (int seed = 0; seed < 30; seed++) {
            List<List<Integer>> both = new ArrayList<>();
            String hash = Simulations.run(seed, () -> both.add(race()));
            assertThat(Simulations.run(seed, () -> both.add(race()))).isEqualTo(hash);
            assertThat(both.get(1)).isEqualTo(both.get(0));
            orders.add(both.get(0));
            hashes.add(hash);
        }
        assertThat(orders).hasSizeGreaterThan(10);
        assertThat(hashes).hasSize(30);
    }

    @InSimulatorJvm
    void theSeedDecidesEverySourceOfRandomness() throws Exception {
        List<Supplier<Object>> sources = List.of(
                () -> new Random().nextLong(),
                () -> Statics.RANDOM.nextLong(),
                () -> ThreadLocalRandom.current().nextLong(),
                () -> new SplittableRandom().nextLong(),
                () -> new SecureRandom().nextLong(),
                Math::random,
                UUID::randomUUID);
        for (Supplier<Object> source : sources) {
            List<Object> values = new ArrayList<>();
            for (int seed : List.of(1, 2, 1)) {
                Simulations.run(seed, () -> values.add(source.get()));
            }
            assertThat(values.get(0)).isEqualTo(values.get(2)).isNotEqualTo(values.get(1));
        }
    }

    @RealAndSimulated
    void aGeneratorWithASeedKeepsItsSequence() {
        assertThat(new Random(42).nextInt()).isEqualTo(-1170105035);
    }

    @InSimulatorJvm
    void anotherProcessDoesNotChangeWhatAProcessDraws() throws Exception {
        List<Long> values = new ArrayList<>();
        for (int others = 0; others < 2; others++) {
            int count = others;
            Simulations.run(1, () -> {
                for (int i = 0; i < count; i++) {
                    Simulations.start("other", DeterminismTest::race);
                }
                Simulations.exitStatus(Simulations.start("observed", () -> values.add(new Random().nextLong())));
            });
        }
        assertThat(values.get(1)).isEqualTo(values.get(0));
    }

    @InSimulatorJvm
    void theSelectedStaticFieldsAreRestored() throws Exception {
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            Simulations.run(1, () -> {
                seen.add(Statics.COUNTER.getAndIncrement() + " " + Statics.name + " " + Statics.runsUnrestored++);
                Statics.name = "changed";
            });
        }
        assertThat(seen).containsExactly("7 initial 0", "7 initial 1");
    }

    @InSimulatorJvm
    void aClassInitializerDoesNotAffectTheSimulationThatRunsIt() throws Exception {
        List<Long> values = new ArrayList<>();
        Simulation.Program program = () -> {
            values.add(Initialized.VALUE + new Random().nextLong());
            race();
        };
        assertThat(Simulations.run(1, program)).isEqualTo(Simulations.run(1, program));
        assertThat(values.get(1)).isEqualTo(values.get(0));
    }

    @InSimulatorJvm
    void debugLoggingDoesNotChangeTheTrace() throws Exception {
        ByteArrayOutputStream quiet = new ByteArrayOutputStream();
        ByteArrayOutputStream verbose = new ByteArrayOutputStream();
        for (int seed = 0; seed < 5; seed++) {
            assertThat(runLogging(seed, LogLevel.DEBUG, verbose)).isEqualTo(runLogging(seed, LogLevel.INFO, quiet));
        }
        assertThat(quiet.size()).isZero();
        assertThat(verbose.toString(StandardCharsets.UTF_8)).contains("DEBUG [background] state ");
    }

    private String runLogging(int seed, LogLevel level, OutputStream details) throws IOException {
        return Simulations.run(seed, () -> {
            SimulatedProcess process = SimulatedProcess.current();
            ProcessLog.configure(process, Set.of(), level, new PrintStream(details, true, StandardCharsets.UTF_8));
            process.preemption().setIntensity(EVERYWHERE);
            Logger log = LoggerFactory.getLogger(DeterminismTest.class);
            Lock lock = new ReentrantLock();
            Background<Boolean> other = Background.run(() -> work(log, lock));
            work(log, lock);
            other.result();
        });
    }

    private void work(Logger log, Lock lock) throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            if (log.isDebugEnabled()) {
                log.debug("state {}", readState(lock, 0));
            }
            try {
                if (log.isDebugEnabled()) {
                    log.debug("state {}", unprintable());
                }
            } catch (UnsupportedOperationException e) {
                log.debug("caught in the same method", e);
            }
            readState(lock, 1);
            try {
                logUnprintable(log);
            } catch (UnsupportedOperationException e) {
                log.debug("caught by the caller", e);
            }
            readState(lock, 1);
        }
    }

    private static void logUnprintable(Logger log) {
        if (log.isDebugEnabled()) {
            log.debug("state {}", unprintable());
        }
    }

    private static String unprintable() {
        return Collections.<String>emptyList().stream().findFirst().orElseThrow(UnsupportedOperationException::new);
    }

    private synchronized int readState(Lock lock, int maxMillis) throws InterruptedException {
        lock.lock();
        try {
            int drawn = ThreadLocalRandom.current().nextInt(1_000);
            TimeUnit.MICROSECONDS.sleep((long) drawn * maxMillis);
            return shared.get() + drawn;
        } finally {
            lock.unlock();
        }
    }

    @InSimulatorJvm
    void theFirstDifferenceOfTwoTracesIsFound(@TempDir Path directory) throws Exception {
        Path original = trace(directory.resolve("original"), 10, 10, 10);

        assertThat(StepReader.firstDifference(original, trace(directory.resolve("same"), 10, 10, 10)))
                .isEmpty();

        Divergence later = StepReader.firstDifference(original, trace(directory.resolve("later"), 10, 500, 10))
                .orElseThrow();
        assertThat(later.original().orElseThrow().describe()).matches("step 3 at 0\\.020\\d+ s: test/main runs");
        assertThat(later.replay().orElseThrow().describe()).matches("step 3 at 0\\.510\\d+ s: test/main runs");

        Divergence longer = StepReader.firstDifference(original, trace(directory.resolve("longer"), 10, 10, 10, 10))
                .orElseThrow();
        assertThat(longer.replay().orElseThrow().index()).isGreaterThan(4);
    }

    private static Path trace(Path file, int... sleepMillis) throws IOException {
        try (StepTrace trace = new StepTrace(Files.newOutputStream(file))) {
            new Simulation(1, trace).run(Simulations.spec("test"), Simulations.TIME_LIMIT, () -> {
                for (int millis : sleepMillis) {
                    Thread.sleep(millis);
                }
            });
        }
        return file;
    }
}
