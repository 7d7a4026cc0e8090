package io.sunder.extension.application.deployment;

import io.sunder.harness.error.ClusterException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Limits a log to which programs append. Once it is too long, only its beginning and its end are kept. */
record BoundedLog(Path file) {
    static final int MAX_BYTES = 8 << 20;
    private static final int KEPT_BYTES = 1 << 20;

    /** Shortens the log if it is too long. What a program writes meanwhile is lost. */
    void limit() {
        if (file.toFile().length() <= MAX_BYTES) {
            return;
        }
        ClusterException.wrapIo(file + " cannot be shortened", () -> {
            byte[] end = new byte[KEPT_BYTES];
            try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
                log.seek(log.length() - end.length);
                log.readFully(end);
                log.setLength(KEPT_BYTES);
            }
            Files.writeString(file, "\n[Sunder has omitted a part of this log]\n", StandardOpenOption.APPEND);
            Files.write(file, end, StandardOpenOption.APPEND);
        });
    }
}
