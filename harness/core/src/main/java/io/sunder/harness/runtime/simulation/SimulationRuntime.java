package io.sunder.harness.runtime.simulation;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkedCluster;
import io.sunder.simulator.kernel.Isolation;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;

/** Runs the nodes, the links and the clients in a deterministic simulation. Only a worker can create its cluster. */
public final class SimulationRuntime implements ClusterRuntime {

    @Override
    public String name() {
        return "simulation";
    }

    @Override
    public String nodes() {
        return "simulated nodes";
    }

    @Override
    public Optional<String> qualifier() {
        return Optional.of("in simulation");
    }

    @Override
    public LinkedCluster create(ClusterRequest request) {
        return LinkedCluster.withLocalLinks(
                request, mesh -> SimulatedCluster.create(request.spec(), request.directory()));
    }

    @Override
    public void prepare(Console console) {
        WorkerHosts.get().announce(console);
        WorkerInstallation.get(console::progress);
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(Capability.SIMULATED_MACHINES);
    }

    @Override
    public boolean hasRealNodes() {
        return false;
    }

    @Override
    public boolean replaysExactly() {
        return true;
    }

    @Override
    public boolean runsInWorker() {
        return true;
    }

    @Override
    public OptionalInt parallelism() {
        return OptionalInt.of(WorkerHosts.parallelism());
    }

    /** Returns a clock whose reads do not count as the work of a busy loop, and so cannot change the schedule. */
    @Override
    public LongSupplier traceClock(LongSupplier clock) {
        int region = 1;
        return () -> {
            Isolation.enterLogging(region);
            try {
                return clock.getAsLong();
            } finally {
                Isolation.exitLogging(region);
            }
        };
    }
}
