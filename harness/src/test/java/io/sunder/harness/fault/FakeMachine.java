package io.sunder.harness.fault;

import io.sunder.harness.cluster.SimulatedMachine;
import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.FileDamage;
import io.sunder.simulator.kernel.Preemption;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A simulated machine on which faults can be prepared, but not started. */
record FakeMachine(boolean unsynced) implements SimulatedMachine {
    @Override
    public boolean hasUnsyncedWrites(Predicate<String> files) {
        return unsynced;
    }

    @Override
    public void attach(DiskFault fault) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void detach(DiskFault fault) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<FileDamage> losePower(Predicate<String> files) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Interference preempt(Preemption.Intensity intensity) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Interference preempt(Preemption.Intensity intensity, Predicate<String> threads, Predicate<String> classes) {
        return preempt(intensity);
    }

    @Override
    public Interference stall(Predicate<String> names, int limit, RandomGenerator random) {
        throw new UnsupportedOperationException();
    }
}
