package io.sunder.simulator.testing;

import io.sunder.simulator.kernel.ProcessSpec;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.kernel.StepTrace;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Starts simulations and processes in tests. What they print is shown if the test fails. */
public final class Simulations {
    /** The virtual time after which a simulation fails. */
    public static final Duration TIME_LIMIT = Duration.ofDays(1);

    private static final int MAX_POLLS = 60_000;

    private Simulations() {}

    /** Runs a simulation, and returns the hash of its trace. */
    public static String run(long seed, Simulation.Program driver) throws IOException {
        try (StepTrace trace = new StepTrace(OutputStream.nullOutputStream())) {
            new Simulation(seed, trace).run(spec("test"), TIME_LIMIT, driver);
            return trace.hash();
        }
    }

    /** Starts another process in the current simulation. */
    public static SimulatedProcess start(String name, Simulation.Program main) {
        return Simulation.current().start(spec(name), main);
    }

    /** Returns the environment of a process whose output goes to that of the JVM. */
    public static ProcessSpec spec(String name) {
        OutputStream output = new FileOutputStream(FileDescriptor.out) {
            @Override
            public void close() {}
        };
        return ProcessSpec.local(name, new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    /** Waits for a process to exit, and returns its status. */
    public static int exitStatus(SimulatedProcess process) throws InterruptedException {
        until(() -> !process.isAlive());
        return process.exitStatus().orElseThrow();
    }

    /** Polls a condition for at least a minute, in real or in virtual time. */
    public static void until(BooleanSupplier condition) throws InterruptedException {
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            if (polls == MAX_POLLS) {
                throw new AssertionError("the condition did not become true");
            }
            Thread.sleep(1);
        }
    }
}
