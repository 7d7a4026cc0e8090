package io.sunder.extension.simulation.runtime;

import io.sunder.harness.broker.ProgramFiles;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.histories.history.IoReason;
import io.sunder.simulator.application.ApplicationClasses;
import io.sunder.simulator.application.JavaCommand;
import io.sunder.workloads.application.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a worker needs to simulate an application. */
public final class SimulatedApplication {
    private static final Pattern ADDRESS = Pattern.compile("(SUNDER|KAFKA)_BOOTSTRAP|SUNDER_\\w*PORT");

    private SimulatedApplication() {}

    /** Returns everything about an application that a simulation cannot contain. */
    public static List<String> obstacles(Application application) {
        List<String> obstacles = new ArrayList<>();
        application.launches().forEach(launch -> {
            launch.image().ifPresent(image -> obstacles.add("the image " + image));
            try {
                command(application, launch);
            } catch (IllegalArgumentException | IOException e) {
                obstacles.add("the command '"
                        + SecretSettings.maskedText(launch.command().orElseThrow()) + "' ("
                        + (e instanceof IOException io ? IoReason.of(io) : e.getMessage()) + ")");
            }
        });
        Set<String> launched = application.launches().stream()
                .flatMap(launch -> launch.command().stream())
                .collect(Collectors.toSet());
        application.commands().forEach((key, command) -> {
            if (!launched.contains(command) && ADDRESS.matcher(command).find()) {
                obstacles.add("the command of '" + key + "', which would connect from the outside");
            }
        });
        if (application.isSentByCommand()) {
            obstacles.add("a command that sends the input");
        }

        return obstacles;
    }

    /** The variables that a run adds are unknown here. A class path does not need them. */
    private static Optional<JavaCommand> command(Application application, Application.Launch launch)
            throws IOException {
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.putAll(application.environment());
        variables.putAll(launch.environment());
        return launch.command().isEmpty() || launch.image().isPresent()
                ? Optional.empty()
                : Optional.of(JavaCommand.parse(launch.command().get(), application.directory(), variables));
    }

    /** Returns a checksum of the jars and classes of all programs. */
    public static String build(Application application) {
        return ProgramFiles.checksum(commands(application).stream()
                .flatMap(java -> java.classPath().stream())
                .distinct()
                .toList());
    }

    /** Returns the files and directories that a worker needs for an application. */
    public static List<Path> files(Application application) {
        List<Path> files = new ArrayList<>(List.of(agent(), application.directory()));
        files.addAll(application.files());
        commands(application).forEach(java -> files.addAll(java.classPath()));
        return files;
    }

    private static Path agent() {
        return CacheDirectory.find().resolve("application-rewriter.jar");
    }

    private static List<JavaCommand> commands(Application application) {
        return ClusterException.wrapIo("the application's jars cannot be read", () -> {
            List<JavaCommand> commands = new ArrayList<>();
            for (Application.Launch launch : application.launches()) {
                command(application, launch).ifPresent(commands::add);
            }
            return commands;
        });
    }

    /** Returns the options of a worker for one build of an application, whose directory is its working directory. */
    public static List<String> jvmOptions(Application application, String build) {
        Path agent = agent();
        ClusterException.wrapIo(agent + " cannot be written", () -> {
            Manifest manifest = new Manifest();
            manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
            manifest.getMainAttributes().putValue("Premain-Class", ApplicationClasses.class.getName());
            Path written = Files.createTempFile(agent.resolveSibling(""), "agent", ".jar");
            new JarOutputStream(Files.newOutputStream(written), manifest).close();
            return Files.move(written, agent, StandardCopyOption.ATOMIC_MOVE);
        });
        List<String> options = new ArrayList<>(List.of(
                "-javaagent:" + agent + "=" + build,
                "-Duser.dir=" + application.directory(),
                WorkerTask.IN_DIRECTORY + application.directory()));
        commands(application).forEach(java -> options.addAll(java.moduleOptions()));
        return options;
    }
}
