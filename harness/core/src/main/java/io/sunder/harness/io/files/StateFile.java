package io.sunder.harness.io.files;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.sunder.harness.error.UsageException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.function.IOFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the files in which Sunder saves its state. They are copied between machines and restored from caches, so any
 * of them may be empty, truncated, of the wrong shape, or not a regular file. Every error names the file.
 */
public final class StateFile {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .changeDefaultNullHandling(_ -> JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();

    private StateFile() {}

    /**
     * Returns whether a file exists.
     *
     * @throws IOException if it is not a regular file; opening a named pipe, for example, would block
     */
    public static boolean exists(Path file) throws IOException {
        boolean exists = Files.exists(file);
        if (exists && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file");
        }
        return exists;
    }

    /**
     * Returns the parsed content of a file, or empty if it does not exist.
     *
     * @param parser any exception that it throws, other than a {@link UsageException}, means that the file is damaged
     */
    public static <T> Optional<T> read(Path file, IOFunction<byte[], T> parser) throws IOException {
        if (!exists(file)) {
            return Optional.empty();
        }
        byte[] content = Files.readAllBytes(file);
        try {
            return Optional.of(parser.apply(content));
        } catch (UsageException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new IOException(file + " is damaged: " + reason(e), e);
        }
    }

    /** Returns the text of a file, or empty if it does not exist. */
    public static Optional<String> text(Path file) throws IOException {
        return read(file, content -> new String(content, StandardCharsets.UTF_8));
    }

    /** Parses JSON in which neither the document, nor a required field, nor an element may be null. */
    public static <T> T json(byte[] content, Class<T> type) throws IOException {
        T value = JSON.readValue(content, type);
        if (value == null) {
            throw new IOException("it contains only null");
        }
        return value;
    }

    /** Binds a document, with the rules of {@link #json}. */
    static <T> T value(JsonNode document, Class<T> type) {
        return JSON.treeToValue(document, type);
    }

    private static String reason(Exception error) {
        if (error instanceof EOFException) {
            return "it is truncated";
        }
        String message = error instanceof JacksonException json ? json.getOriginalMessage() : error.getMessage();
        // Jackson's details name classes and features that mean nothing to the user.
        return message == null ? "its content is not as expected" : message.split("[;(\n]", 2)[0].strip();
    }
}
