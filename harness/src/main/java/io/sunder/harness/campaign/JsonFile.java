package io.sunder.harness.campaign;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** What campaigns and hunts keep between their calls, as JSON; each file is replaced at once. */
public final class JsonFile {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private JsonFile() {}

    /**
     * Empty if there is no such file.
     *
     * @throws RunException if it can't be read
     */
    public static <T> Optional<T> read(Path file, Class<T> type) {
        try {
            return Files.exists(file) ? Optional.of(JSON.readValue(file, type)) : Optional.empty();
        } catch (JacksonException e) {
            throw new RunException(file + " can't be read; remove it, or name another folder", e);
        }
    }

    public static void write(Path file, Object value) {
        RunDirectory.write(file, JSON.writeValueAsString(value) + "\n");
    }
}
