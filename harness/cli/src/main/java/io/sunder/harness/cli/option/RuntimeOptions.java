package io.sunder.harness.cli.option;

import io.sunder.harness.cli.option.Converters.NameValue;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select how a cluster is started. */
public final class RuntimeOptions {
    @Option(
            names = "--runtime",
            paramLabel = "RUNTIME",
            description =
                    "Where nodes run: process (local processes; needs Linux), docker (containers), or simulation"
                            + " (one JVM in virtual time, which a seed replays exactly). Default: process where it works,"
                            + " otherwise docker; for hunt and assess, simulation if it is possible; for replay and shrink, as in the run.")
    private Optional<ClusterRuntime> runtime = Optional.empty();

    @Option(
            names = "--toxiproxy",
            paramLabel = "PATH|HOST:PORT|embedded|container",
            description =
                    "What injects the faults on bytes: a toxiproxy-server executable, a Toxiproxy that is running on"
                            + " this machine, Sunder's own engine, or Toxiproxy's image. Default: embedded; in containers, container"
                            + " if its image can be had.")
    private Optional<LinkEngine> engine = Optional.empty();

    @Option(
            names = "--image",
            paramLabel = "KIND=IMAGE",
            description =
                    "The image for kafka, target-broker or toxiproxy, in containers, which an image of the nodes implies; may be repeated."
                            + " {version} stands for the Kafka release. Default: the"
                            + " published images, or those built by 'sunder setup images'.")
    private List<NameValue> images = new ArrayList<>();

    @Option(
            names = "--ready-timeout",
            paramLabel = "TIME",
            description =
                    "How long an application may take to start, and a starting cluster may make no progress (default: 60s; for hunt, 2m).")
    private Optional<Duration> readyTimeout = Optional.empty();

    /**
     * Throws a {@link UsageException} if an image is invalid, or if the engine does not fit a runtime that was named.
     */
    public RuntimeChoice choice() {
        Map<String, String> named = NameValue.map(images);
        runtime.ifPresent(chosen -> engine.ifPresent(chosen::requireFits));
        return UsageException.wrapInvalid(() -> new RuntimeChoice(runtime, engine, named, readyTimeout));
    }

    public ClusterRuntime orDefault() {
        return choice().orDefault();
    }

    public RunSettings settings(Scenario scenario, Path store) {
        return choice().settings(scenario, store, RunSettings.DEFAULT_READY_TIMEOUT);
    }
}
