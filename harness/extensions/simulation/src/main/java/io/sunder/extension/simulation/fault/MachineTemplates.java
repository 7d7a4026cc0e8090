package io.sunder.extension.simulation.fault;

import io.sunder.extension.simulation.fault.DiskErrorFault.ErrorCode;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.random.FaultDraw;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKind.Trait;
import io.sunder.simulator.disk.DiskFault.Operation;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** The random faults on the disks and threads of simulated nodes, for {@code --nemesis} and for hunts. */
public final class MachineTemplates {
    public static final List<NemesisKind> KINDS = List.of(
            NemesisKind.of(
                    "power-loss",
                    "cuts the power of a broker or the active controller (only in simulation)",
                    List.of(MachineTemplates::powerLoss),
                    Trait.DISABLES_BROKERS,
                    Trait.LOSES_DATA,
                    Trait.NEEDS_SIMULATION),
            NemesisKind.of(
                    "storage",
                    "slows the disk of a node, or fails one of its writes or fsyncs (only in simulation)",
                    List.of(MachineTemplates::slowDisk, MachineTemplates::diskError),
                    Trait.DISABLES_BROKERS,
                    Trait.NEEDS_SIMULATION),
            NemesisKind.of(
                    "threads",
                    "preempts the threads of a node heavily, or stalls some of them (only in simulation)",
                    List.of(MachineTemplates::preemption, MachineTemplates::stalledThreads),
                    Trait.NEEDS_SIMULATION));

    private MachineTemplates() {}

    public static Fault powerLoss(FaultDraw d) {
        return new PowerLossFault(anyNode(d));
    }

    public static Fault slowDisk(FaultDraw d) {
        return new SlowDiskFault(
                anyNode(d), Duration.ofMillis(d.oneOf(1, 10, 100)), Duration.ofMillis(d.oneOf(20, 200, 1_500)));
    }

    /** Appends far outnumber other writes, and a broker without elections hardly ever calls fsync. */
    public static Fault diskError(FaultDraw d) {
        ErrorCode error = d.oneOf(ErrorCode.values());
        return d.happens(0.7)
                ? new DiskErrorFault(anyNode(d), Operation.WRITE, d.oneOf(1, 2, 5), "*", error)
                : new DiskErrorFault(anyNode(d), Operation.FSYNC, d.oneOf(1, 2), "*", error);
    }

    public static Fault preemption(FaultDraw d) {
        return new PreemptFault(anyNode(d), d.oneOf(2, 5, 20), Duration.ofMillis(d.oneOf(20, 100, 500)));
    }

    public static Fault stalledThreads(FaultDraw d) {
        return new StallThreadsFault(anyNode(d), "*", OptionalInt.of(d.oneOf(3, 5, 10)));
    }

    private static Selector anyNode(FaultDraw d) {
        return d.happens(0.2) ? d.controller : d.broker;
    }
}
