package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * The versions of Kafka's messages and metadata records that a target has, and Sunder's own Kafka classes lack. Such a
 * message is parsed with the target's schema, and converted to the highest version that those classes know. That is
 * refused if the target has removed or changed a field, since the result would have a made-up value. Immutable.
 */
public final class NewerVersions {

    /** For a target that has no newer version. */
    public static final NewerVersions NONE = new NewerVersions(List.of());

    /**
     * One version of one message.
     *
     * @param message the simple name of Kafka's class, such as {@code FetchRequestData}
     * @param known the target's schema of the highest version that Sunder knows, so that both have its names
     */
    public record Definition(String message, short version, FieldSpec schema, FieldSpec known) {}

    private record Key(String message, short version) {}

    private record Conversion(Definition definition, Type newer, Type known) {}

    private final List<Definition> definitions;
    private final Map<Key, Conversion> conversions = new HashMap<>();
    private final Map<Key, String> problems = new HashMap<>();

    public NewerVersions(List<Definition> definitions) {
        this.definitions = List.copyOf(definitions);
        for (Definition each : definitions) {
            Key key = new Key(each.message, each.version);
            try {
                each.schema
                        .firstMissing(each.known)
                        .ifPresentOrElse(
                                field -> problems.put(key, "the target has removed or changed its field " + field),
                                () -> conversions.put(
                                        key, new Conversion(each, each.schema.toType(), each.known.toType())));
            } catch (IllegalArgumentException e) {
                problems.put(key, String.valueOf(e.getMessage()));
            }
        }
    }

    public List<Definition> definitions() {
        return definitions;
    }

    private static Key key(ApiMessage message, short version) {
        return new Key(message.getClass().getSimpleName(), version);
    }

    /** Returns why a version of a message cannot be read, or empty if it can. */
    public Optional<String> problem(ApiMessage message, short version) {
        boolean known = version >= message.lowestSupportedVersion() && version <= message.highestSupportedVersion();
        if (known || conversions.containsKey(key(message, version))) {
            return Optional.empty();
        }
        return Optional.of(problems.getOrDefault(
                key(message, version),
                "Sunder knows only the versions " + message.lowestSupportedVersion() + " to "
                        + message.highestSupportedVersion()));
    }

    /** Returns the schema of the body of a request or a response, or empty if that version cannot be read. */
    Optional<Type> schema(ApiKeys api, short version, boolean request) {
        if (api.isVersionSupported(version)) {
            return Optional.of(
                    (request ? api.messageType.requestSchemas() : api.messageType.responseSchemas())[version]);
        }
        return Optional.ofNullable(conversions.get(key(empty(api, request), version)))
                .map(Conversion::newer);
    }

    /** Returns a new request or response without content. */
    public static ApiMessage empty(ApiKeys api, boolean request) {
        return request ? api.messageType.newRequest() : api.messageType.newResponse();
    }

    /**
     * Reads a message into an empty one, and returns that.
     *
     * @throws RuntimeException if the bytes are malformed, or the version has a {@link #problem}
     */
    public <M extends ApiMessage> M read(M empty, short version, ByteBuffer bytes) {
        empty.read(new FrameReader(toKnown(empty, version, bytes)), knownVersion(empty, version));
        return empty;
    }

    static short knownVersion(ApiMessage message, short version) {
        return (short) Math.min(version, message.highestSupportedVersion());
    }

    /** Returns a message in its {@link #knownVersion}. */
    ByteBuffer toKnown(ApiMessage type, short version, ByteBuffer bytes) {
        if (version <= type.highestSupportedVersion()) {
            return bytes;
        }
        Conversion conversion = conversion(type, version);
        Definition both = conversion.definition;
        return write(conversion.known, both.schema.convert(conversion.newer.read(bytes), both.known, conversion.known));
    }

    /** Returns a message, given in its {@link #knownVersion}, in a version of the target. */
    ByteBuffer fromKnown(ApiMessage type, short version, ByteBuffer bytes) {
        if (version <= type.highestSupportedVersion()) {
            return bytes;
        }
        Conversion conversion = conversion(type, version);
        Definition both = conversion.definition;
        return write(conversion.newer, both.known.convert(conversion.known.read(bytes), both.schema, conversion.newer));
    }

    private Conversion conversion(ApiMessage type, short version) {
        Conversion conversion = conversions.get(key(type, version));
        if (conversion == null) {
            throw new UnsupportedVersionException(
                    "version " + version + " of " + type.getClass().getSimpleName() + " cannot be read: "
                            + problem(type, version).orElseThrow());
        }
        return conversion;
    }

    private static ByteBuffer write(Type type, @Nullable Object value) {
        ByteBuffer bytes = ByteBuffer.allocate(type.sizeOf(value));
        type.write(bytes, value);
        return bytes.flip();
    }
}
