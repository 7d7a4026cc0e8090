package io.sunder.harness.campaign.runs;

import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.io.files.Ownership;
import io.sunder.harness.io.files.StateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.Set;

/**
 * An exclusive lock on a directory of results. Two processes in one directory would perform every run twice and delete
 * each other's runs. The operating system releases the lock when the process exits.
 */
public final class DirectoryLock implements AutoCloseable {
    /** The entries that are opened or entered for writing. Other files are replaced, which never follows a link. */
    private static final Set<String> WRITTEN_IN_PLACE =
            Set.of("lock", "results.jsonl", "history.jsonl", "runs", "clusters", "coverage");

    /** The depth of the existing files that are written, such as {@code coverage/PACKAGE/CLASS.html}. */
    private static final int WRITTEN_DEPTH = 3;

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * {@linkplain Ownership#claim Claims} and locks a directory, and creates it if it does not exist.
     *
     * @throws UsageException if the directory is already locked, or has files that are not safe to write to
     * @throws RunException if the directory cannot be written
     */
    public static DirectoryLock acquire(Path directory, FolderKind kind, Collection<Path> inputs) {
        Ownership.claim(directory, kind, inputs);
        return RunException.wrapIo(directory + " cannot be used", () -> {
            requireNoOutwardLinks(directory);
            Path file = directory.resolve("lock");
            StandardOpenOption creation = StateFile.exists(file) ? StandardOpenOption.WRITE : StandardOpenOption.CREATE;
            FileChannel channel = FileChannel.open(file, creation, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    return new DirectoryLock(channel);
                }
            } catch (OverlappingFileLockException e) {
                // This process already holds the lock.
            }
            channel.close();
            throw new UsageException(directory
                    + " is in use by another command; wait for it, or choose another directory with --folder");
        });
    }

    /**
     * Rejects links, which may lead out of the directory. The directory may have been downloaded, and the
     * caller would write through them.
     */
    private static void requireNoOutwardLinks(Path directory) throws IOException {
        Path root = directory.toRealPath();
        Files.walkFileTree(root, Set.of(), WRITTEN_DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes file) {
                return path.equals(root) || isWrittenInPlace(path, root)
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes file) throws IOException {
                if (isWrittenInPlace(path, root) && file.isSymbolicLink() && !isOwn(path, root)) {
                    throw new UsageException(path + " is a link that may lead out of " + directory
                            + "; remove it, or choose another directory with --folder");
                }
                return FileVisitResult.CONTINUE;
            }

            // The owner of the lock may be deleting runs.
            @Override
            public FileVisitResult visitFileFailed(Path path, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static boolean isWrittenInPlace(Path path, Path root) {
        return WRITTEN_IN_PLACE.contains(root.relativize(path).getName(0).toString());
    }

    /** Sunder creates only the link {@code latest}, which it replaces without opening it. */
    private static boolean isOwn(Path link, Path root) throws IOException {
        return link.endsWith("latest")
                && (!Files.exists(link) || link.toRealPath().startsWith(root));
    }

    @Override
    public void close() {
        RunException.wrapIo("a directory lock cannot be released", channel::close);
    }
}
