package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Kafka releases stored in {@code kafka/VERSION} of the Sunder installation, and those of its Java client in
 * {@code kafka/clients-VERSION}. All users can run them without a network or a Maven repository.
 */
public final class FetchedKafka {
    private FetchedKafka() {}

    private static Path directory(String name) {
        return Path.of(System.getProperty("sunder.home", ""), "kafka", name).toAbsolutePath();
    }

    static Optional<List<Path>> jars(String name) {
        return System.getProperty("sunder.home") == null
                ? Optional.empty()
                : Optional.of(directory(name)).filter(Files::isDirectory).map(ApacheKafka::jarsIn);
    }

    /**
     * Installs a release and its store for tiered storage, each atomically, unless it is already installed.
     *
     * @return the directory of the release
     * @throws ClusterException if the release cannot be downloaded or written
     */
    public static Path fetch(ApacheKafka.Release release, ClusterProgress progress) {
        Path directory = install(release.version(), () -> release.jars(CacheDirectory.find(), progress));
        install(remoteStoreName(release.version()), () -> release.remoteStoreJars(CacheDirectory.find(), progress));
        return directory;
    }

    /** Installs a release of kafka-clients, as {@link #fetch} installs one of the broker. */
    public static Path fetchClients(String version, ClusterProgress progress) {
        return install(clientsName(version), () -> ApacheKafka.clients(version, CacheDirectory.find(), progress));
    }

    static String remoteStoreName(String version) {
        return "remote-store-" + version;
    }

    static String clientsName(String version) {
        return "clients-" + version;
    }

    private static Path install(String name, Supplier<List<Path>> download) {
        Path directory = directory(name);
        if (Files.isDirectory(directory)) {
            return directory;
        }
        List<Path> jars = download.get();
        try {
            Path draft = Files.createDirectories(directory.resolveSibling("draft-" + name));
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
