package io.sunder.extension.application.deployment;

import io.sunder.harness.error.ClusterException;
import io.sunder.workloads.application.Application;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The two parts of {@code SUNDER_DATA} if an application has images: a directory for commands, and a volume for
 * containers. The engine may be on another machine, so files are copied. No copy replaces a file that a program uses.
 */
public final class SharedData {
    private final Path directory;
    private final Path combined;
    private final Optional<ApplicationNetwork> volume;
    private final boolean programsInImages;
    private final boolean programsOnHost;

    /** The entries that {@code setup} has created for the containers. Each has the state of its files at that time. */
    private final Map<Path, Set<String>> handedOver = new ConcurrentHashMap<>();

    SharedData(ApplicationEnvironment environment, Optional<ApplicationNetwork> volume) {
        this.directory = environment.data();
        this.combined = directory.resolve(".containers");
        this.volume = volume;
        List<Application.Program> programs = environment.application().programs();
        this.programsInImages =
                programs.stream().anyMatch(program -> program.launch().image().isPresent());
        this.programsOnHost =
                programs.stream().anyMatch(program -> program.launch().image().isEmpty());
    }

    /** Returns the entries of the directory. */
    public List<Path> entries() {
        return list(directory).stream().filter(entry -> !entry.equals(combined)).toList();
    }

    private static List<Path> list(Path parent) {
        return ClusterException.wrapIo(parent + " cannot be listed", () -> {
            try (Stream<Path> entries = Files.list(parent)) {
                return entries.toList();
            }
        });
    }

    /**
     * Gives the programs in images the entries that are new since an earlier listing.
     *
     * @throws ClusterException if other programs could change them on this machine
     */
    public void handOver(List<Path> earlier) {
        for (Path entry : entries()) {
            if (programsInImages && !earlier.contains(entry)) {
                if (programsOnHost) {
                    throw notShared(entry, "is created by 'setup' for programs with and without 'image'");
                }
                volume.orElseThrow().put(entry);
                handedOver.put(entry, stateOf(entry));
            }
        }
    }

    /**
     * Returns the variables of a command that reads the programs' files. Its directory has a new copy of the volume,
     * and links to the entries on this machine.
     *
     * @throws ClusterException if both parts have an entry, since either would lack some results
     */
    public Map<String, String> forReading(Map<String, String> variables) {
        if (volume.isEmpty()) {
            return variables;
        }
        handedOver.forEach((entry, state) -> {
            if (!stateOf(entry).equals(state)) {
                throw notShared(entry, "was changed on this machine after the containers got their copy");
            }
        });
        volume.get().fetch(combined);
        if (!programsInImages && list(combined).isEmpty()) {
            return variables;
        }
        for (Path entry : entries()) {
            Path link = combined.resolve(entry.getFileName());
            if (!handedOver.containsKey(entry)) {
                if (Files.exists(link)) {
                    throw notShared(entry, "was written both on this machine and in a container");
                }
                ClusterException.wrapIo(
                        link + " cannot be created", () -> Files.createSymbolicLink(link, combined.relativize(entry)));
            }
        }
        return relocated(variables, combined.toString());
    }

    private static Set<String> stateOf(Path entry) {
        return ClusterException.wrapIo(entry + " cannot be listed", () -> {
            try (Stream<Path> tree = Files.walk(entry)) {
                return tree.map(Path::toFile)
                        .map(file -> file + " " + file.length() + " " + file.lastModified())
                        .collect(Collectors.toSet());
            }
        });
    }

    Map<String, String> forContainer(Map<String, String> variables) {
        return relocated(variables, ApplicationNetwork.DATA);
    }

    private Map<String, String> relocated(Map<String, String> variables, String path) {
        Map<String, String> result = new HashMap<>(variables);
        result.replaceAll((name, value) -> value.replace(directory.toString(), path));
        return result;
    }

    private static ClusterException notShared(Path entry, String problem) {
        return new ClusterException(
                "$SUNDER_DATA/" + entry.getFileName() + " " + problem
                        + ", but Sunder cannot share files between them; give all programs an 'image' or none, or let each create its own files");
    }
}
