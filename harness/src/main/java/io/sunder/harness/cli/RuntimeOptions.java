package io.sunder.harness.cli;

import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.run.LinkEngine;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that select how a cluster is started. */
final class RuntimeOptions {
    @Option(
            names = "--ready-timeout",
            paramLabel = "TIME",
            description = "How long a cluster or an application may take to start (default: 60s).")
    private Duration readyTimeout = RunSettings.DEFAULT_READY_TIMEOUT;

    @Option(
            names = "--runtime",
            paramLabel = "RUNTIME",
            description = "Where nodes run: process (local processes), docker (containers), auto (containers if"
                    + " Docker is reachable and has the images, otherwise processes), or simulation (one JVM in virtual"
                    + " time, which a seed replays exactly; needs a JDK 25). Default: process.")
    RuntimeKind kind = RuntimeKind.PROCESS;

    /** Returns the settings of a run, or throws {@link IllegalArgumentException} if its images are invalid. */
    RunSettings settings(Scenario scenario, String text, Path store, LinkEngine engine, Map<String, String> images) {
        ImageSettings all = ImageSettings.of(images, scenario.cluster().images(), System.getenv());
        return new RunSettings(scenario, text, store, engine, readyTimeout, new RunSettings.Containers(kind, all));
    }
}
