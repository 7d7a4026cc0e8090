package io.sunder.harness.run.plan;

import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.container.ContainerRuntime;
import io.sunder.harness.runtime.process.ProcessRuntime;
import io.sunder.harness.runtime.simulation.SimulationRuntime;
import java.util.List;
import java.util.Optional;

/** The registry of runtimes. Other code gets one by its name or for a purpose, and reads its properties. */
public final class Runtimes {

    private static final ClusterRuntime PROCESS = new ProcessRuntime();
    private static final ClusterRuntime SIMULATION = new SimulationRuntime();
    private static final List<ClusterRuntime> ALL = List.of(
            PROCESS, new ContainerRuntime(Optional.empty()), new ContainerRuntime(Optional.of(PROCESS)), SIMULATION);

    private Runtimes() {}

    /** Returns the runtime of a run for which the user has named none. */
    public static ClusterRuntime byDefault() {
        return PROCESS;
    }

    /** Returns whether a command line can omit a runtime. */
    public static boolean isDefault(ClusterRuntime runtime) {
        return runtime.equals(byDefault());
    }

    /** Returns the runtime on whose real nodes a simulated finding is confirmed. */
    public static ClusterRuntime forConfirmation() {
        return PROCESS;
    }

    /** Returns the runtime that replays exactly, which searches prefer. */
    public static ClusterRuntime forExactReplay() {
        return SIMULATION;
    }

    public static List<String> names() {
        return ALL.stream().map(ClusterRuntime::name).toList();
    }

    /** Returns the runtime with a name, or throws an {@link IllegalArgumentException} with a user-facing message. */
    public static ClusterRuntime named(String name) {
        List<String> names = names();
        if (!names.contains(name)) {
            int last = names.size() - 1;
            throw new IllegalArgumentException("'" + name + "' is not a runtime; expected "
                    + String.join(", ", names.subList(0, last)) + " or " + names.get(last));
        }
        return ALL.get(names.indexOf(name));
    }
}
