package io.sunder.extension.simulation;

import io.sunder.extension.simulation.runtime.SimulatedCluster;
import io.sunder.extension.simulation.runtime.WorkerContext;
import io.sunder.extension.simulation.runtime.WorkerHost;
import io.sunder.extension.simulation.runtime.WorkerHosts;
import io.sunder.extension.simulation.runtime.WorkerInstallation;
import io.sunder.extension.simulation.runtime.WorkerTuning;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.proxy.HangingAttempts;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.runtime.ClusterRequest;
import io.sunder.harness.runtime.LinkedCluster;
import io.sunder.harness.scenario.Scenario;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.kernel.StepReader;
import io.sunder.simulator.kernel.StepReader.TraceStep;
import io.sunder.simulator.net.SimulatedNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Runs the nodes, the links and the clients in a deterministic simulation. Only a worker can create its cluster. */
public final class SimulationRuntime implements WorkerRuntime {
    private volatile WorkerTuning tuning = WorkerTuning.MANY_SIMULATIONS;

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
        SimulatedNetwork network = SimulatedNetwork.of(Simulation.current());
        HangingAttempts attempts = () -> network.unanswered().entrySet().stream()
                .map(each -> new HangingAttempts.Attempt(each.getKey(), each.getValue()))
                .toList();
        return LinkedCluster.withLinks(
                request,
                LinkMesh.embedded(request.seed(), attempts),
                mesh -> SimulatedCluster.create(request.spec(), request.directory()));
    }

    @Override
    public ClassLoader clientLoader(Supplier<List<Path>> jars) {
        return WorkerContext.clientLoader();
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
    public List<String> firstDifferentSteps(Path original, Path replay) throws IOException {
        return StepReader.firstDifference(original, replay)
                .map(at -> List.of("original: " + describe(at.original()), "replay:   " + describe(at.replay())))
                .orElse(List.of());
    }

    private static String describe(Optional<TraceStep> step) {
        return step.map(TraceStep::describe).orElse("has ended");
    }

    @Override
    public void requireSupported(RunSettings settings) {
        SimulatedRun.requireSupported(settings);
    }

    @Override
    public void record(RunContext run, Scenario written) {
        SimulatedRun.record(run, written, tuning);
    }

    @Override
    public void expectFewRuns() {
        tuning = WorkerTuning.FEW_SIMULATIONS;
    }

    @Override
    public void forgetLocalBuilds() {
        WorkerInstallation.forgetLocalBuilds();
    }

    @Override
    public Optional<String> whyUnavailable(ClusterProgress progress) {
        return WorkerHosts.obstacle(progress);
    }

    @Override
    public String describeWorkers() {
        WorkerHost host = WorkerHosts.get();
        host.missingDownload().ifPresent(what -> {
            throw new ClusterException(what + " is not present; --runtime simulation tries to pull it");
        });
        return host.describe();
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
