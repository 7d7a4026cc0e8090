package io.sunder.harness.io.files;

import com.sun.security.auth.module.UnixSystem;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The per-user directory for state that outlives a run: resolved class paths, class data archives, cluster number locks
 * and process records. Its contents may be deleted while no cluster is running.
 *
 * <p>Nodes execute code from it, so it must be owned by the user and inaccessible to others.
 */
public final class CacheDirectory {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?> PRIVATE_ATTRIBUTE = PosixFilePermissions.asFileAttribute(PRIVATE);
    private static final int WRITABLE_BY_OTHERS = 022;
    private static final String NAME = "sunder";

    /** The properties for the unpack directory of zstd, snappy and JNA. LZ4 has none, but needs no native code. */
    private static final List<String> NATIVE_SETTINGS =
            List.of("ZstdTempFolder", "org.xerial.snappy.tempdir", "jna.tmpdir");

    private static final Duration MAX_STARTUP_TIME = Duration.ofHours(1);

    private CacheDirectory() {}

    /** Like {@link #find(ClusterProgress)}, without reporting a fallback. */
    public static Path find() {
        return find(ClusterProgress.silent());
    }

    /**
     * Returns the first of {@code $XDG_CACHE_HOME/sunder}, {@code ~/.cache/sunder} and a temporary directory that only
     * this user can write to. Creates it if necessary.
     *
     * @param progress receives a message if a temporary directory is used
     * @throws ClusterException if no candidate is usable
     */
    public static Path find(ClusterProgress progress) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        return find(System.getenv(), System.getProperty("user.home", ""), temporary, progress);
    }

    static Path find(Map<String, String> environment, String home, Path temporary, ClusterProgress progress) {
        List<Path> candidates = new ArrayList<>();
        String xdg = environment.getOrDefault("XDG_CACHE_HOME", "");
        if (!xdg.isEmpty()) {
            candidates.add(Path.of(xdg, NAME));
        }
        if (!home.isEmpty()) {
            candidates.add(Path.of(home, ".cache", NAME));
        }
        List<String> failures = new ArrayList<>();
        for (Path candidate : candidates) {
            try {
                Files.createDirectories(candidate, PRIVATE_ATTRIBUTE);
                // Resolve symbolic links once, so that the checked directory is also the one that is used.
                Path directory = candidate.toRealPath();
                String problem = problem(directory);
                if (problem.isEmpty()) {
                    Files.setPosixFilePermissions(directory, PRIVATE);
                    return directory;
                }
                failures.add(candidate + " " + problem);
            } catch (IOException e) {
                failures.add(candidate + ": " + IoReason.of(e));
            }
        }
        try {
            Path directory = temporaryCache(temporary.toRealPath());
            progress.step("keeping cached files in " + directory + " (" + String.join("; ", failures) + ")");
            return directory;
        } catch (IOException e) {
            failures.add(temporary + ": " + IoReason.of(e));
        }
        throw new ClusterException("no writable cache directory was found (" + String.join("; ", failures)
                + "); set XDG_CACHE_HOME to a writable directory");
    }

    /** Any user can create any name in the temporary directory, so only a directory owned by this user is reused. */
    private static Path temporaryCache(Path temporary) throws IOException {
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(temporary, NAME + "-cache-*")) {
            for (Path directory : directories) {
                if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                        && problem(directory).isEmpty()) {
                    return directory;
                }
            }
        }
        return Files.createTempDirectory(temporary, NAME + "-cache-", PRIVATE_ATTRIBUTE);
    }

    /** Some JDKs report uid 0 for a user without a name, which is common in containers. */
    private static long userId() throws IOException {
        UnixSystem system = new UnixSystem();
        return system.getUsername() == null
                ? ((Number) Files.getAttribute(Path.of("/proc/self"), "unix:uid")).longValue()
                : system.getUid();
    }

    /** Returns why a directory is unusable, or an empty string if it is usable. */
    private static String problem(Path directory) throws IOException {
        Map<String, Object> unix = Files.readAttributes(directory, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
        if (((Number) Objects.requireNonNull(unix.get("uid"))).longValue() != userId()) {
            return "belongs to another user";
        }
        if ((((Number) Objects.requireNonNull(unix.get("mode"))).intValue() & WRITABLE_BY_OTHERS) != 0) {
            return "is writable by other users, who may have put code there: remove it";
        }
        return Files.isWritable(directory) ? "" : "is not writable";
    }

    /**
     * Makes this JVM's libraries unpack native code into the cache directory, unless the user has configured another
     * location. Their default, the temporary directory, is writable by others and may be mounted {@code noexec}. Must
     * be called before the libraries are loaded.
     */
    public static void redirectNativeLibraries() {
        try {
            String directory = nativeLibrariesIn(find()).toString();
            NATIVE_SETTINGS.stream()
                    .filter(setting -> System.getProperty(setting) == null)
                    .forEach(setting -> System.setProperty(setting, directory));
        } catch (ClusterException e) {
            // The libraries keep their defaults. Code that needs the cache directory reports the error.
            return;
        }
    }

    /**
     * Returns the directory for native code, after deleting old files that killed processes left. A loaded library no
     * longer needs its file.
     *
     * @throws ClusterException if the directory is not writable
     */
    public static Path nativeLibrariesIn(Path cacheDirectory) {
        Path directory = cacheDirectory.resolve("native");
        Instant old = Instant.now().minus(MAX_STARTUP_TIME);
        try {
            Files.createDirectories(directory);
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    if (Files.isRegularFile(file)
                            && Files.getLastModifiedTime(file).toInstant().isBefore(old)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
            return directory;
        } catch (IOException e) {
            throw new ClusterException(directory + " cannot be written: " + IoReason.of(e), e);
        }
    }
}
