package io.sunder.harness.target;

import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Releases of Kafka in Sunder's own folder, {@code kafka/VERSION}: every user has them, without a network or a Maven repository. */
public final class FetchedKafka {
    private FetchedKafka() {}

    private static Path folder(String version) {
        return Path.of(System.getProperty("sunder.home", ""), "kafka", version).toAbsolutePath();
    }

    static Optional<List<Path>> jars(String version) {
        return System.getProperty("sunder.home") == null
                ? Optional.empty()
                : Optional.of(folder(version)).filter(Files::isDirectory).map(ApacheKafka::jarsIn);
    }

    /**
     * Puts a release there, whole or not at all, unless it is there.
     *
     * @return its folder
     * @throws ClusterException if it can't be downloaded or written
     */
    public static Path fetch(ApacheKafka.Release release, ClusterProgress progress) {
        Path folder = folder(release.version());
        if (Files.isDirectory(folder)) {
            return folder;
        }
        List<Path> jars = release.jars(CacheDirectory.find(), progress);
        try {
            Path draft = Files.createDirectories(folder.resolveSibling("draft-" + release.version()));
            for (Path jar : jars) {
                Files.write(draft.resolve(jar.getFileName()), Files.readAllBytes(jar));
            }
            return Files.move(draft, folder);
        } catch (IOException e) {
            throw new ClusterException(
                    folder + " can't be written: " + IoReason.of(e) + "; fetch as the user who owns Sunder's folder",
                    e);
        }
    }
}
