package io.sunder.extension.simulation.runtime;

import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.error.ClusterException;
import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.FileDamage;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * The disk and the scheduler of a simulated node. They outlive the node's processes. Predicates on files test a path
 * relative to the node's data directory.
 */
public interface SimulatedMachine {

    /** A node that runs on a simulated machine. */
    interface Owner {
        SimulatedMachine machine();
    }

    /** Returns the machine of a node, or throws {@link ClusterException} if it is not simulated. */
    static SimulatedMachine of(ClusterNode node) {
        if (node instanceof Owner simulated) {
            return simulated.machine();
        }
        throw new ClusterException(node.node() + " is not simulated; use --runtime simulation");
    }

    void attach(DiskFault fault);

    /** Ends a fault of the disk. Has no effect if it is not attached. */
    void detach(DiskFault fault);

    /** Returns whether any of the files has writes that were not fsynced. */
    boolean hasUnsyncedWrites(Predicate<String> files) throws IOException;

    /** Drops or tears the writes to the files that were not fsynced. The node must not be running. */
    List<FileDamage> losePower(Predicate<String> files) throws IOException;

    SimulatedScheduler scheduler();
}
