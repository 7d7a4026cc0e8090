package io.sunder.harness.cli;

import io.sunder.harness.docker.DockerDaemon;
import io.sunder.harness.docker.ImageBuilder;
import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.target.JvmTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code sunder setup images}: builds the container images for {@code --runtime docker}. */
@Command(
        name = "images",
        mixinStandardHelpOptions = true,
        description = {
            "Builds the container images for --runtime docker, without a registry.",
            "Builds a Java runtime image from this machine's Java, and on it Kafka, the built-in broker and the embedded link engine.",
            ""
        })
final class ImagesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            split = ",",
            defaultValue = "kafka,target-broker",
            description = "kafka, kafka:VERSION, kafka-home:DIRECTORY or target-broker; comma-separated"
                    + " (default: ${DEFAULT-VALUE}).")
    private List<String> targets = List.of();

    @Option(
            names = "--base",
            paramLabel = "IMAGE",
            description = "Use this base image instead; it needs java, sh and cat, and is pulled if missing.")
    private Optional<String> base = Optional.empty();

    @Option(
            names = "--toxiproxy",
            paramLabel = "PATH",
            description = "Also build an image from this toxiproxy-server executable (for Linux).")
    private Optional<Path> toxiproxy = Optional.empty();

    @Option(names = "--fresh", description = "Rebuild the Java runtime image even if it exists.")
    private boolean fresh;

    @Override
    public Integer call() {
        List<JvmTarget> selected = targets();
        Optional<Path> program = program();
        DockerDaemon daemon = DockerDaemon.connect();
        ImageBuilder builder = new ImageBuilder(daemon, CacheDirectory.find(), System.out::println);
        builder.build(selected, base, program, fresh).forEach(name -> System.out.println("built " + name));
        return ExitCode.VALID;
    }

    private Optional<Path> program() {
        toxiproxy
                .filter(path -> !Files.isExecutable(path) || Files.isDirectory(path))
                .ifPresent(path -> {
                    throw new ParameterException(command.commandLine(), path + " is not an executable file");
                });
        return toxiproxy;
    }

    private List<JvmTarget> targets() {
        try {
            return targets.stream().map(JvmTarget::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }
}
