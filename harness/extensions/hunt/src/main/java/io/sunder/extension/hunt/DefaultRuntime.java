package io.sunder.extension.hunt;

import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Chooses the runtime of a hunt for which the user has named none. */
public final class DefaultRuntime {
    private DefaultRuntime() {}

    /**
     * Returns the settings for simulation if it is possible. Otherwise returns those for the default runtime, and
     * prints why, unless the workload is an application, which is simulated only on request.
     *
     * @param settings returns the hunt's settings for a runtime
     * @throws UsageException if the hunt cannot run there either
     */
    public static HuntSettings choose(Function<ClusterRuntime, HuntSettings> settings, Console console) {
        return choose(settings, () -> Runtimes.forExactReplay().whyUnavailable(console::progress), console);
    }

    static HuntSettings choose(
            Function<ClusterRuntime, HuntSettings> settings,
            Supplier<Optional<String>> machineObstacle,
            Console console) {
        HuntSettings simulated = settings.apply(Runtimes.forExactReplay());
        if (simulated.base().filter(base -> base.instances() > 0).isPresent()) {
            return settings.apply(Runtimes.byDefault());
        }
        Optional<String> obstacle = obstacle(simulated).or(machineObstacle);
        if (obstacle.isEmpty()) {
            return simulated;
        }
        HuntSettings real = settings.apply(Runtimes.byDefault());
        var _ = Episodes.of(real);
        console.result("note       hunting on " + real.runtime().nodes()
                + ", which is slower than simulation and does not replay exactly: "
                + obstacle.get());
        return real;
    }

    private static Optional<String> obstacle(HuntSettings simulated) {
        boolean resumesOnRealNodes = new JobFile(simulated.directory())
                .read().values().stream().anyMatch(earlier -> !earlier.isOn(simulated.runtime()));
        if (resumesOnRealNodes) {
            return Optional.of("the hunt in " + simulated.directory() + " was started on real nodes");
        }
        try {
            var _ = Episodes.of(simulated);
        } catch (ScenarioException | UsageException e) {
            return Optional.of("the target, a feature or a fault cannot be simulated");
        }
        return Optional.empty();
    }
}
