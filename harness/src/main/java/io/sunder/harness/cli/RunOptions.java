package io.sunder.harness.cli;

import io.sunder.harness.run.RunSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that {@code run} and {@code up} share. */
final class RunOptions {
    @Option(names = "--seed", paramLabel = "N", description = "The seed for all random choices of the run.")
    Optional<Long> seed = Optional.empty();

    @Option(
            names = "--store",
            paramLabel = "DIR",
            defaultValue = "store",
            description = "Folder of all runs (default: '${DEFAULT-VALUE}' in the current directory).")
    Path store = Path.of("store");

    @Option(
            names = "--ready-timeout",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "How long the cluster may take to start (default: ${DEFAULT-VALUE}).")
    Duration readyTimeout = Duration.ofSeconds(60);

    @Option(
            names = "--runtime",
            paramLabel = "WHERE",
            defaultValue = "process",
            description =
                    "process: nodes are local processes; docker: containers; auto: containers where Docker answers"
                            + " and has the images, else processes (default: ${DEFAULT-VALUE}).")
    RunSettings.RuntimeKind runtime = RunSettings.RuntimeKind.PROCESS;
}
