package io.sunder.extension.simulation;

import io.sunder.extension.simulation.fault.DiskErrorFault;
import io.sunder.extension.simulation.fault.MachineTemplates;
import io.sunder.extension.simulation.fault.PowerLossFault;
import io.sunder.extension.simulation.fault.PreemptFault;
import io.sunder.extension.simulation.fault.SlowDiskFault;
import io.sunder.extension.simulation.fault.StallThreadsFault;
import io.sunder.harness.broker.InternalNames;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisProvider;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.RuntimeProvider;
import java.util.List;

/** The deterministic simulation, and the faults that only it has. */
public final class SimulationExtension
        implements RuntimeProvider, FaultProvider, NemesisProvider, InternalNames.Provider {
    @Override
    public String name() {
        return "simulation";
    }

    @Override
    public List<ClusterRuntime> runtimes() {
        return List.of(new SimulationRuntime());
    }

    @Override
    public List<FaultKind> faults() {
        return List.of(
                PowerLossFault.KIND,
                SlowDiskFault.KIND,
                DiskErrorFault.KIND,
                PreemptFault.KIND,
                StallThreadsFault.KIND);
    }

    @Override
    public List<NemesisKind> nemeses() {
        return MachineTemplates.KINDS;
    }

    @Override
    public List<InternalNames.Group> internalNames() {
        return List.of(HookedMembers.names());
    }
}
