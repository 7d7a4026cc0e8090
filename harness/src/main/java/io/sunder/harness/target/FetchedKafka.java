package io.sunder.harness.target;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Kafka releases stored in {@code kafka/VERSION} of the Sunder installation. All users can run them without a network
 * or a Maven repository.
 */
public final class FetchedKafka {
    private FetchedKafka() {}

    private static Path directory(String version) {
        return Path.of(System.getProperty("sunder.home", ""), "kafka", version).toAbsolutePath();
    }

    static Optional<List<Path>> jars(String version) {
        return System.getProperty("sunder.home") == null
                ? Optional.empty()
                : Optional.of(directory(version)).filter(Files::isDirectory).map(ApacheKafka::jarsIn);
    }

    /**
     * Installs a release atomically, unless it is already installed.
     *
     * @return the directory of the release
     * @throws ClusterException if the release cannot be downloaded or written
     */
    public static Path fetch(ApacheKafka.Release release, ClusterProgress progress) {
        Path directory = directory(release.version());
        if (Files.isDirectory(directory)) {
            return directory;
        }
        List<Path> jars = release.jars(CacheDirectory.find(), progress);
        try {
            Path draft = Files.createDirectories(directory.resolveSibling("draft-" + release.version()));
            for (Path jar : jars) {
                Files.write(draft.resolve(jar.getFileName()), Files.readAllBytes(jar));
            }
            return Files.move(draft, directory);
        } catch (IOException e) {
            throw ClusterException.ofIo(
                    directory + " cannot be written", e, "fetch as the user who owns Sunder's directory");
        }
    }
}
