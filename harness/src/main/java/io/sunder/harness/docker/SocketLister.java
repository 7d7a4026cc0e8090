package io.sunder.harness.docker;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.link.EngineSockets;
import io.sunder.harness.target.ClusterException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This machine's {@code ss}, with its libraries and loader, so that it runs in Toxiproxy's otherwise empty image. The
 * daemon runs it inside the container, so the harness needs no privileges and the daemon may be remote.
 *
 * @param files the program and its libraries by name
 */
record SocketLister(Map<String, Path> files) {
    private static final Logger LOG = LoggerFactory.getLogger(SocketLister.class);
    private static final String PROGRAM = "ss";
    private static final String DIRECTORY = "/sunder";

    /** Returns empty if this machine has no {@code ss}. Some systems keep it outside the path of ordinary users. */
    static Optional<SocketLister> find() {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.concat(Stream.of(path.split(File.pathSeparator, -1)), Stream.of("/usr/sbin", "/sbin"))
                .map(directory -> Path.of(directory, PROGRAM))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .flatMap(SocketLister::withLibraries);
    }

    private static Optional<SocketLister> withLibraries(Path program) {
        Map<String, Path> files = new TreeMap<>(Map.of(PROGRAM, program));
        try {
            JavaRuntime.librariesOf(List.of(program))
                    .forEach(library -> files.put(library.getFileName().toString(), library));
        } catch (ClusterException e) {
            LOG.warn("{} cannot be copied into containers", program, e);
            return Optional.empty();
        }
        return Optional.of(new SocketLister(files));
    }

    /** Returns why sockets cannot be listed in containers of an image, for example on another processor type. */
    static Optional<String> problemOf(DockerDaemon daemon, String image) {
        Optional<SocketLister> lister = find();
        if (lister.isEmpty()) {
            return Optional.of("this machine has no ss (iproute2)");
        }
        String output;
        try {
            // A container without a network has no sockets, so any output is an error.
            output = new ProbeContainer(daemon, image).run(lister.get().command(), Map.of(), lister.get()::put);
        } catch (ClusterException e) {
            output = String.valueOf(e.getMessage());
        }
        return output.lines().findFirst().map(line -> "this machine's ss does not run in " + image + ": " + line);
    }

    /** Copies the program into a container, and returns a reader of that container's sockets. */
    EngineSockets copyTo(ContainerFiles container) {
        put(container);
        return new EngineSockets(() -> {
            try {
                CommandOutput output = container.daemon().run(container.container(), "list sockets", command());
                return output.status() == 0 ? Optional.of(output.text().lines().toList()) : Optional.empty();
            } catch (ClusterException e) {
                LOG.warn("the sockets of container {} cannot be listed", container.container(), e);
                return Optional.empty();
            }
        });
    }

    private void put(ContainerFiles container) {
        container.putPrograms(DIRECTORY, files);
    }

    /** The loaders of glibc and musl are both named {@code ld-*}, and take the same option. A static program has none. */
    private List<String> command() {
        List<String> command = new ArrayList<>();
        files.keySet().stream()
                .filter(name -> name.startsWith("ld-"))
                .findFirst()
                .ifPresent(loader -> command.addAll(List.of(DIRECTORY + "/" + loader, "--library-path", DIRECTORY)));
        command.add(DIRECTORY + "/" + PROGRAM);
        command.addAll(EngineSockets.SS_ARGUMENTS);
        return command;
    }
}
