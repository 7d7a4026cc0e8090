package io.sunder.harness.cli.option;

import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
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

    /** Applies the overrides and the seed to a scenario that {@link ScenarioOverrides#parse} returned. */
    public Scenario applyTo(Scenario scenario) {
        return overrides.applyTo(scenario).withSeed(seed.orElse(scenario.seed()));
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
