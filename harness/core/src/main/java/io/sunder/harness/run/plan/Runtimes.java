package io.sunder.harness.run.plan;

import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.RuntimeProvider;
import io.sunder.harness.runtime.container.ContainerRuntime;
import io.sunder.harness.runtime.process.ProcessRuntime;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/** The registry of runtimes. Other code gets one by its name or for a purpose, and reads its properties. */
public final class Runtimes {

    private static final ClusterRuntime PROCESS = new ProcessRuntime();

    private static final ClusterRuntime CONTAINERS = new ContainerRuntime();
    private static final List<ClusterRuntime> ALL = Extensions.extend(
            "runtime",
            List.of(PROCESS, CONTAINERS),
            RuntimeProvider.class,
            RuntimeProvider::runtimes,
            ClusterRuntime::name);

    private Runtimes() {}

    /** Returns where real nodes run unless the user chooses: as processes where they work, otherwise in containers. */
    public static ClusterRuntime byDefault() {
        return ProcessRuntime.obstacle().isEmpty() ? PROCESS : CONTAINERS;
    }

    /** Returns the default for a scenario. An existing cluster needs only local links, which work on any machine. */
    public static ClusterRuntime byDefault(Scenario scenario) {
        return scenario.startsNodes() ? byDefault() : PROCESS;
    }

    /** Returns the runtime that repeats a saved run, which may be from a machine that could run processes. */
    public static ClusterRuntime forRepeating(ClusterRuntime recorded, Scenario scenario) {
        return recorded.equals(PROCESS) ? byDefault(scenario) : recorded;
    }

    /** Returns whether a command line can omit a runtime. */
    public static boolean isDefault(ClusterRuntime runtime) {
        return runtime.equals(byDefault());
    }

    /** Returns all runtimes: those of the core, and then those of the extensions. */
    public static List<ClusterRuntime> all() {
        return ALL;
    }

    /** Returns the runtime that replays exactly, which searches prefer; empty if no extension has one. */
    public static Optional<ClusterRuntime> findForExactReplay() {
        return ALL.stream().filter(ClusterRuntime::replaysExactly).findFirst();
    }

    /** Returns the runtime that replays exactly, or throws a {@link UsageException} that names its extension. */
    public static ClusterRuntime forExactReplay() {
        return findForExactReplay().orElseGet(() -> UsageException.wrapInvalid(() -> named("simulation")));
    }

    /** Returns the runtime whose nodes come from images. */
    static ClusterRuntime forImages() {
        return CONTAINERS;
    }

    public static List<String> names() {
        return ALL.stream().map(ClusterRuntime::name).toList();
    }

    /** Returns the runtime with a name, or throws an {@link IllegalArgumentException} with a user-facing message. */
    public static ClusterRuntime named(String name) {
        List<String> names = names();
        if (!names.contains(name)) {
            int last = names.size() - 1;
            throw new IllegalArgumentException(BundledExtensions.whyMissing(Term.RUNTIME, name)
                    .orElse("'" + name + "' is not a runtime; expected " + String.join(", ", names.subList(0, last))
                            + " or " + names.get(last)));
        }
        return ALL.get(names.indexOf(name));
    }
}
