package io.sunder.harness.search.summary;

import io.sunder.harness.run.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;

/**
 * The files of a store that a server may read: regular files inside the store that are not private. Opening any other
 * file could reveal a secret, or block.
 *
 * @param store the real path of the store
 * @param privateByDefault whether the umask makes every new file private, so that the mode of a file says nothing
 */
record PublicFiles(Path store, boolean privateByDefault) {
    /** The maximum size of a file that is read into memory. */
    private static final long MAX_PARSED_BYTES = 16L << 20;

    static PublicFiles of(Path store) throws IOException {
        Path directory = Files.createTempDirectory("sunder-umask-");
        Path probe = directory.resolve("probe");
        try {
            return new PublicFiles(
                    store.toRealPath(), isPrivate(Files.getPosixFilePermissions(Files.createFile(probe))));
        } finally {
            Files.deleteIfExists(probe);
            Files.delete(directory);
        }
    }

    /** Returns the real path of a file, if it is public. */
    Optional<Path> find(Path path) {
        try {
            Path file = path.toRealPath();
            PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
            return Optional.of(file)
                    .filter(real -> real.startsWith(store) && attributes.isRegularFile() && !isNodeSettings(real))
                    .filter(real -> privateByDefault || !isPrivate(attributes.permissions()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a file is public, and small enough to be read into memory. */
    boolean isParsable(Path path) {
        return find(path)
                .filter(file -> file.toFile().length() <= MAX_PARSED_BYTES)
                .isPresent();
    }

    /** A node's settings have secrets even if an archive has lost their mode. Only its log is public. */
    private static boolean isNodeSettings(Path file) {
        return file.resolveSibling("").resolveSibling("").endsWith("nodes")
                && !file.endsWith("server.log")
                && !RunDirectory.isName(String.valueOf(file.resolveSibling("").getFileName()));
    }

    private static boolean isPrivate(Set<PosixFilePermission> mode) {
        return !mode.contains(PosixFilePermission.GROUP_READ) && !mode.contains(PosixFilePermission.OTHERS_READ);
    }
}
