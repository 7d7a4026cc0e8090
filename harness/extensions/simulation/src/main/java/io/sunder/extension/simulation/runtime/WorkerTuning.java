package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.Target;
import io.sunder.harness.runtime.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The JVM options that trade a worker's start against its later speed. None of them changes a simulation's steps. */
public enum WorkerTuning {
    /** Only the quick JIT compiler, which needs the least CPU time for the first simulations. */
    FEW_SIMULATIONS("-XX:TieredStopAtLevel=1"),

    /**
     * Also the optimizing compiler, which makes a warm worker more than twice as fast. A simulation spends its time in
     * thousands of methods, and in no loop, so deep inlining would mostly delay their compilation.
     */
    MANY_SIMULATIONS(
            "-XX:MaxInlineLevel=5",
            "-XX:FreqInlineSize=80",
            "-XX:InlineSmallCode=800",
            "-XX:LoopOptsCount=5",
            "-XX:LoopUnrollLimit=0",
            "-XX:-UseLoopPredicate");

    /** Sunder's own tests verify the rewritten classes of these targets. Other jars may meet a bug of the rewriter. */
    private static final Set<Target> VERIFIED_BY_TESTS =
            Set.of(new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION), new BuiltInBroker());

    private static final long WORKER_MEMORY_BYTES = 1_500_000_000L;

    /** The memory of this JVM while it checks small histories. */
    private static final long OWN_MEMORY_BYTES = 700_000_000L;

    @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
    private final List<String> compilerOptions;

    WorkerTuning(String... compilerOptions) {
        this.compilerOptions = List.of(compilerOptions);
    }

    /**
     * Returns the options of a worker that simulates these targets. With many simulations they do not depend on the
     * targets, so that one warm worker serves them all.
     */
    public List<String> jvmOptions(List<Target> targets) {
        List<String> options = new ArrayList<>(compilerOptions);
        if (this == FEW_SIMULATIONS && VERIFIED_BY_TESTS.containsAll(targets)) {
            options.add("-XX:-BytecodeVerificationRemote");
        }
        return options;
    }

    /**
     * Returns how many simulations this machine can run at a time: one for each core, as far as the memory suffices.
     */
    public static int parallelism() {
        return parallelism(Machine.local());
    }

    static int parallelism(Machine machine) {
        return Math.clamp((machine.memoryBytes() - OWN_MEMORY_BYTES) / WORKER_MEMORY_BYTES, 1, machine.cores());
    }
}
