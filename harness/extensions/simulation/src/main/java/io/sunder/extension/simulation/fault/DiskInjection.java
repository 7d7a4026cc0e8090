package io.sunder.extension.simulation.fault;

import io.sunder.extension.simulation.runtime.SimulatedMachine;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.NodeInjection;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.simulator.disk.DiskFault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Attaches a fault to the simulated disks of nodes until the heal. The witness is the operations that it affects. */
abstract class DiskInjection extends NodeInjection {
    final Map<Integer, DiskFault> faults = new LinkedHashMap<>();

    DiskInjection(FaultContext context, Selector nodes, List<Effect> effects) {
        super(context, nodes, effects);
    }

    /** Returns the fault of one disk. */
    abstract DiskFault newFault();

    /** Completes the sentence "the disk of a node ...". */
    abstract String describe(long count, String firstFile);

    @Override
    public void start() {
        for (int id : ids) {
            DiskFault fault = newFault();
            SimulatedMachine.of(cluster.node(id)).attach(fault);
            faults.put(id, fault);
        }
    }

    /** One affected node suffices: without a witness, the checkers would not know what has happened to it. */
    @Override
    public Optional<String> witness() {
        List<String> found = new ArrayList<>();
        faults.forEach((id, fault) -> fault.firstFile()
                .ifPresent(file -> found.add("the disk of " + name(id) + " " + describe(fault.count(), file))));
        return found.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", found));
    }

    @Override
    public void heal() {
        faults.forEach((id, fault) -> SimulatedMachine.of(cluster.node(id)).detach(fault));
    }
}
