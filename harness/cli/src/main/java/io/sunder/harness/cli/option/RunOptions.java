package io.sunder.harness.cli.option;

import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code run} and {@code up} share. */
public final class RunOptions {
    @Mixin
    public ScenarioOverrides overrides = new ScenarioOverrides();

    @Option(names = "--seed", paramLabel = "N", description = "The seed for all random choices of the run.")
    private Optional<Long> seed = Optional.empty();

    @Mixin
    public StoreOption store = new StoreOption();

    @Mixin
    public RuntimeOptions runtime = new RuntimeOptions();

    /** Returns what the options, including the seed, change in a scenario's YAML. */
    public Overrides all() {
        return overrides.overrides().setIfGiven("--seed", seed, "seed");
    }

    /** Like {@link ScenarioOverrides#parse}, with the seed. */
    public Scenario parse(String source, String text) {
        return overrides.parse(source, text, all());
    }

    /** Returns the settings of a run, or throws a usage error if its cluster or images are invalid. */
    public RunSettings settings(Scenario scenario, String text) {
        return settings(scenario, text, runtime.choice());
    }

    /** Like {@link #settings(Scenario, String)}, with another choice of the runtime than that of the options. */
    public RunSettings settings(Scenario scenario, String text, RuntimeChoice choice) {
        return UsageException.wrapInvalid(() -> {
            RunSettings settings = choice.settings(scenario, text, store.directory, RunSettings.DEFAULT_READY_TIMEOUT);
            settings.runtime().requireFits(settings.engine());
            settings.cluster();
            return settings;
        });
    }
}
