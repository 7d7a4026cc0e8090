package io.sunder.harness.trial;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and atomically writes the JSON files in which campaigns and hunts save their state. */
public final class JsonFile {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private JsonFile() {}

    /**
     * Returns the content of a file, or empty if it does not exist.
     *
     * @throws RunException if it cannot be read
     */
    public static <T> Optional<T> read(Path file, Class<T> type) {
        try {
            return Files.exists(file) ? Optional.of(JSON.readValue(file, type)) : Optional.empty();
        } catch (JacksonException e) {
            throw new RunException(file + " cannot be read; delete it, or choose another directory", e);
        }
    }

    public static void write(Path file, Object value) {
        RunDirectory.write(file, JSON.writeValueAsString(value) + "\n");
    }
}
