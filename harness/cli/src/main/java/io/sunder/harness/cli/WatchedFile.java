package io.sunder.harness.cli;

import io.sunder.harness.run.plan.Interruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Notices that a file has been saved. It polls the path, because the JDK's watch service misses changes behind a
 * symbolic link, and in directories that are shared with a virtual machine. Not thread-safe.
 */
final class WatchedFile {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** An editor that renames a new file over the old one changes the inode, but may keep the time. */
    private record FileVersion(Optional<Object> inode, FileTime modified, long bytes) {}

    private final Path file;
    private Optional<FileVersion> reported;
    private Optional<FileVersion> polled;

    /** Watches for the saves from now on. */
    WatchedFile(Path file) {
        this.file = file;
        this.reported = version();
        this.polled = reported;
    }

    /** Waits for a save that has not been reported yet, however long ago it was. Returns false on a stop request. */
    boolean awaitSave(Interruption stop) throws InterruptedException {
        while (!stop.await(POLL_INTERVAL)) {
            if (poll()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the file has changed since the last save that was reported. */
    boolean hasUnreportedSave() {
        return !version().equals(reported);
    }

    /** Returns true once for each new version that two consecutive polls see. Editors save in several steps. */
    boolean poll() {
        Optional<FileVersion> previous = polled;
        polled = version();
        if (polled.isEmpty() || !polled.equals(previous) || polled.equals(reported)) {
            return false;
        }
        reported = polled;
        return true;
    }

    private Optional<FileVersion> version() {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Optional.of(new FileVersion(
                    Optional.ofNullable(attributes.fileKey()), attributes.lastModifiedTime(), attributes.size()));
        } catch (IOException e) {
            return Optional.empty(); // some editors remove the file before they write it
        }
    }
}
