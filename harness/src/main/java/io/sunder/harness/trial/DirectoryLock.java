package io.sunder.harness.trial;

import io.sunder.harness.run.RunException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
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
     * @throws SettingsException if the directory is already locked
     * @throws RunException if the directory cannot be written
     */
    public static DirectoryLock acquire(Path directory) {
        try {
            Files.createDirectories(directory);
            FileChannel channel =
                    FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    return new DirectoryLock(channel);
                }
            } catch (OverlappingFileLockException e) {
                // This process already holds the lock.
            }
            channel.close();
            throw new SettingsException(directory
                    + " is in use by another command; wait for it, or choose another directory with --folder");
        } catch (IOException e) {
            throw new RunException(directory + " cannot be used: " + IoReason.of(e), e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new RunException("a directory lock cannot be released: " + IoReason.of(e), e);
        }
    }
}
