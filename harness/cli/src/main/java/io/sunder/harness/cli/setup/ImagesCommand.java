package io.sunder.harness.cli.setup;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.cli.option.Converters;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.container.ImageBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code sunder setup images}: builds the container images for {@code --runtime docker}. */
@Command(
        name = "images",
        description = {
            "Builds the container images for --runtime docker, without a registry.",
            "Builds a Java runtime image from this machine's Java, and on it Kafka and the built-in broker.",
            ""
        })
public final class ImagesCommand implements Runnable {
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
            description = "Use this base image instead; it needs java, sh and coreutils, and is pulled if missing.")
    private Optional<String> base = Optional.empty();

    @Option(
            names = "--toxiproxy",
            paramLabel = "PATH",
            description = "Also build an image from this toxiproxy-server executable (for Linux).")
    private Optional<Path> toxiproxy = Optional.empty();

    @Option(names = "--fresh", description = "Rebuild the Java runtime image even if it exists.")
    private boolean fresh;

    @Override
    public void run() {
        List<JvmTarget> selected = UsageException.wrapInvalid(
                () -> targets.stream().map(JvmTarget::parse).toList());
        if (toxiproxy.isPresent() && !Converters.isProgram(toxiproxy.get().toString())) {
            throw new UsageException(toxiproxy.get() + " is not an executable file");
        }
        DockerDaemon daemon = DockerDaemon.connect();
        ImageBuilder builder = new ImageBuilder(daemon, CacheDirectory.find(), System.out::println);
        builder.build(selected, base, toxiproxy, fresh).forEach(name -> System.out.println("built " + name));
    }
}
