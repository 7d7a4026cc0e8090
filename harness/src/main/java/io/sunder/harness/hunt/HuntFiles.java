package io.sunder.harness.hunt;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** What a hunt keeps between its calls, as JSON; each file is replaced at once. */
final class HuntFiles {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private HuntFiles() {}

    static <T> Optional<T> read(Path file, Class<T> type) {
        try {
            return Files.exists(file) ? Optional.of(JSON.readValue(file, type)) : Optional.empty();
        } catch (JacksonException e) {
            throw new RunException(file + " can't be read; remove it, or name another folder", e);
        }
    }

    static void write(Path file, Object value) {
        RunDirectory.write(file, JSON.writeValueAsString(value) + "\n");
    }
}
