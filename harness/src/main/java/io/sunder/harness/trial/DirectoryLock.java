package io.sunder.harness.trial;

import io.sunder.harness.run.RunException;
import io.sunder.harness.target.StateFile;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An exclusive lock on a directory of results. Two processes in one directory would run every trial twice and delete
 * each other's runs. The operating system releases the lock when the process exits.
 */
public final class DirectoryLock implements AutoCloseable {
    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Locks a directory, and creates it if it does not exist.
     *
     * @throws UsageException if the directory is already locked
     * @throws RunException if the directory cannot be written
     */
    public static DirectoryLock acquire(Path directory) {
        return RunException.wrapIo(directory + " cannot be used", () -> {
            Files.createDirectories(directory);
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

    @Override
    public void close() {
        RunException.wrapIo("a directory lock cannot be released", channel::close);
    }
}
