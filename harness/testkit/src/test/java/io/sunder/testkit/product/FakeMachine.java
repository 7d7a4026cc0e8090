package io.sunder.testkit.product;

import io.sunder.extension.simulation.runtime.SimulatedMachine;
import io.sunder.extension.simulation.runtime.SimulatedScheduler;
import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.FileDamage;
import java.util.List;
import java.util.function.Predicate;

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
    public SimulatedScheduler scheduler() {
        throw new UnsupportedOperationException();
    }
}
