package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.NodeDisk;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.FileDamage;
import io.sunder.simulator.disk.SimulatedDisk;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The machine of a {@link SimulatedNode}. Faults may overlap, so each ends only its own part. */
final class NodeMachine implements SimulatedMachine, NodeDisk {

    private static final long DEFAULT_DISK_BYTES = 1L << 40;

    private final SimulatedDisk disk;
    private final DiskFault ballast = DiskFault.full();
    private final ThreadScheduler scheduler = new ThreadScheduler();
    private Optional<SimulatedProcess> process = Optional.empty();

    NodeMachine(Node node, NodeFiles files, ClusterSpec spec) {
        long bytes = spec.faultSupport().diskBytes().orElse(DEFAULT_DISK_BYTES);
        this.disk = new SimulatedDisk(Simulation.current(), node.name(), files.data(), bytes);
    }

    /** Makes a new process run on this machine. */
    void host(SimulatedProcess started) {
        process = Optional.of(started);
        started.mount(disk);
        scheduler.host(started);
    }

    <T> T change(SimulatedDisk.OfflineChange<T> change) throws IOException {
        return disk.change(change);
    }

    @Override
    public void fill() {
        disk.attach(ballast);
    }

    @Override
    public void free() {
        disk.detach(ballast);
    }

    @Override
    public void attach(DiskFault fault) {
        disk.attach(fault);
    }

    @Override
    public void detach(DiskFault fault) {
        disk.detach(fault);
    }

    @Override
    public boolean hasUnsyncedWrites(Predicate<String> files) throws IOException {
        return disk.hasUnsyncedWrites(files);
    }

    @Override
    public List<FileDamage> losePower(Predicate<String> files) throws IOException {
        if (process.filter(SimulatedProcess::isAlive).isPresent()) {
            throw new ClusterException("a running node cannot lose the data on its disk");
        }
        return disk.losePower(files);
    }

    @Override
    public SimulatedScheduler scheduler() {
        return scheduler;
    }
}
