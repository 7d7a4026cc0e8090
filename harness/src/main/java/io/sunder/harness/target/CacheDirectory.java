package io.sunder.harness.target;

import com.sun.security.auth.module.UnixSystem;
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
import java.util.Set;

/**
 * The one directory of a user where things outlive a run: resolved class paths, class data archives, cluster numbers in
 * use and the record of running nodes. Anything in it may be deleted while no cluster runs.
 *
 * <p>Nodes run code from it, so it belongs to the user, and nobody else can enter it.
 */
public final class CacheDirectory {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?> MADE_PRIVATE = PosixFilePermissions.asFileAttribute(PRIVATE);
    private static final int WRITABLE_BY_OTHERS = 022;
    private static final String NAME = "sunder";

    /** Where zstd, snappy and JNA look first for a folder. LZ4 has no such setting, and does without native code. */
    private static final List<String> NATIVE_SETTINGS =
            List.of("ZstdTempFolder", "org.xerial.snappy.tempdir", "jna.tmpdir");

    private static final Duration LONGEST_START = Duration.ofHours(1);

    private CacheDirectory() {}

    /** The same without a word on where it is. */
    public static Path find() {
        return find(ClusterProgress.silent());
    }

    /**
     * {@code $XDG_CACHE_HOME/sunder}, else {@code ~/.cache/sunder}, else one among the temporary files: the first that can
     * be written, and in which nobody else could have put anything. It exists on return.
     *
     * @param progress hears why it is not one of the first two
     * @throws ClusterException if none will do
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
                Files.createDirectories(candidate, MADE_PRIVATE);
                // What a link leads to now is what is looked at and used.
                Path folder = candidate.toRealPath();
                String objection = objection(folder);
                if (objection.isEmpty()) {
                    Files.setPosixFilePermissions(folder, PRIVATE);
                    return folder;
                }
                failures.add(candidate + " " + objection);
            } catch (IOException e) {
                failures.add(candidate + ": " + IoReason.of(e));
            }
        }
        try {
            Path folder = amongTemporaryFiles(temporary.toRealPath());
            progress.step("keeping cached files in " + folder + " (" + String.join("; ", failures) + ")");
            return folder;
        } catch (IOException e) {
            failures.add(temporary + ": " + IoReason.of(e));
        }
        throw new ClusterException("no directory for cached files can be written (" + String.join("; ", failures)
                + "); set XDG_CACHE_HOME to one that can");
    }

    /** Anybody can make a folder of any name there: only one that is the user's own is used again. */
    private static Path amongTemporaryFiles(Path temporary) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(temporary, NAME + "-cache-*")) {
            for (Path folder : folders) {
                if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                        && objection(folder).isEmpty()) {
                    return folder;
                }
            }
        }
        return Files.createTempDirectory(temporary, NAME + "-cache-", MADE_PRIVATE);
    }

    /** Java 17 takes a user without a name, as containers have them, for root. */
    private static long userId() throws IOException {
        UnixSystem system = new UnixSystem();
        return system.getUsername() == null
                ? ((Number) Files.getAttribute(Path.of("/proc/self"), "unix:uid")).longValue()
                : system.getUid();
    }

    /** What speaks against a folder; empty if nothing does. */
    private static String objection(Path folder) throws IOException {
        Map<String, Object> unix = Files.readAttributes(folder, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
        if (((Number) unix.get("uid")).longValue() != userId()) {
            return "belongs to another user";
        }
        if ((((Number) unix.get("mode")).intValue() & WRITABLE_BY_OTHERS) != 0) {
            return "can be written by others, who may have put code there: remove it";
        }
        return Files.isWritable(folder) ? "" : "can't be written";
    }

    /**
     * Makes the libraries of this JVM unpack their native code here, but for those that the user leads elsewhere. By
     * themselves they take the folder for temporary files, which others can write to, and from which some machines let
     * nothing be run ({@code noexec}). None may be loaded yet.
     */
    public static void takeNativeLibraries() {
        try {
            String folder = nativeLibrariesIn(find()).toString();
            NATIVE_SETTINGS.stream()
                    .filter(setting -> System.getProperty(setting) == null)
                    .forEach(setting -> System.setProperty(setting, folder));
        } catch (ClusterException e) {
            // Without a folder of the user's own they do as they always do. Whatever needs the cache itself says why it
            // has none.
            return;
        }
    }

    /**
     * The folder for native code, free of what killed processes left: a library that has been loaded needs its file no more.
     *
     * @throws ClusterException if it can't be written
     */
    public static Path nativeLibrariesIn(Path cacheDirectory) {
        Path folder = cacheDirectory.resolve("native");
        Instant old = Instant.now().minus(LONGEST_START);
        try {
            Files.createDirectories(folder);
            try (DirectoryStream<Path> left = Files.newDirectoryStream(folder)) {
                for (Path file : left) {
                    if (Files.isRegularFile(file)
                            && Files.getLastModifiedTime(file).toInstant().isBefore(old)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
            return folder;
        } catch (IOException e) {
            throw new ClusterException(folder + " can't be written: " + IoReason.of(e), e);
        }
    }
}
