package io.sunder.harness.campaign.runs;

import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and atomically writes the JSON files in which campaigns and hunts save their state. */
public final class JsonFile {

    private JsonFile() {}

    /**
     * Returns the content of a file, or empty if it does not exist.
     *
     * @throws RunException if it cannot be read, or is damaged
     */
    public static <T> Optional<T> read(Path file, StoredFormat format, Class<T> type) {
        try {
            return format.read(file, type);
        } catch (IOException e) {
            throw new RunException(IoReason.of(e) + "; delete it, or choose another directory", e);
        }
    }

    public static void write(Path file, StoredFormat format, Object value) {
        RunDirectory.write(file, format.document(value) + "\n");
    }
}
