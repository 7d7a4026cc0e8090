package io.sunder.harness.io.files;

import io.sunder.harness.error.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A format of stored JSON, which names its version in the field {@value #FIELD}, as in {@code sunder-shard/1}. A
 * document is migrated to today's form before it is parsed, so only the migration knows an earlier form.
 *
 * @param migration changes a document that names no version, as earlier releases wrote them
 */
public record StoredFormat(String name, int version, Consumer<ObjectNode> migration) {
    public static final String FIELD = "format";

    /** Creates a format whose earlier documents lack only the version. */
    public StoredFormat(String name, int version) {
        this(name, version, _ -> {});
    }

    /** Returns the JSON of a value, with the version. */
    public ObjectNode document(Object value) {
        ObjectNode document = JsonMapper.shared().valueToTree(value);
        return document.put(FIELD, toString());
    }

    /**
     * Returns the value in a file, or empty if the file does not exist.
     *
     * @throws IOException if the file is unreadable or damaged
     * @throws UsageException if it has a later version
     */
    public <T> Optional<T> read(Path file, Class<T> type) throws IOException {
        return StateFile.read(
                file, content -> StateFile.value(current(file, StateFile.json(content, JsonNode.class)), type));
    }

    /**
     * Returns a document of a file in today's form.
     *
     * @throws IllegalArgumentException if it is not of this format
     * @throws UsageException if it has a later version
     */
    public JsonNode current(Path file, JsonNode stored) {
        if (!(stored instanceof ObjectNode document)) {
            throw new IllegalArgumentException("a JSON object was expected");
        }
        if (document.has(FIELD)) {
            require(file.toString(), document.get(FIELD).asString(""));
        } else {
            migration.accept(document);
        }
        return document;
    }

    /** Checks the format that a file states, with the exceptions of {@link #current}. */
    public void require(String file, String stated) {
        if (stated.matches(name + "/\\d{1,9}") && Integer.parseInt(stated.substring(name.length() + 1)) > version) {
            throw new UsageException(file + " was written by a later version of Sunder, in the format " + stated
                    + "; this version reads " + this + ". Upgrade Sunder");
        }
        if (!stated.equals(toString())) {
            throw new IllegalArgumentException("the format " + this + " was expected, but found '" + stated + "'");
        }
    }

    @Override
    public String toString() {
        return name + "/" + version;
    }
}
