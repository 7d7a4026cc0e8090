package io.sunder.harness.cli;

import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that {@code run} and {@code up} share. */
final class RunOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--seed", paramLabel = "N", description = "The seed for all random choices of the run.")
    Optional<Long> seed = Optional.empty();

    @Mixin
    StoreOption store = new StoreOption();

    @Option(
            names = "--ready-timeout",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "How long the cluster may take to start (default: ${DEFAULT-VALUE}).")
    Duration readyTimeout = Duration.ofSeconds(60);

    @Option(
            names = "--runtime",
            paramLabel = "RUNTIME",
            defaultValue = "process",
            description =
                    "Where nodes run: process (local processes), docker (containers), or auto (containers if Docker is"
                            + " reachable and has the images, otherwise processes). Default: ${DEFAULT-VALUE}.")
    RunSettings.RuntimeKind runtime = RunSettings.RuntimeKind.PROCESS;
    /** Returns the settings of a run, or throws a usage error if its cluster or images are invalid. */
    RunSettings settings(Scenario scenario, String text, LinkEngine engine, Map<String, String> images) {
        try {
            ImageSettings imageSettings =
                    ImageSettings.of(images, scenario.cluster().images(), System.getenv());
            RunSettings settings = new RunSettings(
                    scenario,
                    text,
                    store.directory,
                    engine,
                    readyTimeout,
                    new RunSettings.Containers(runtime, imageSettings));
            settings.cluster();
            return settings;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }
}
