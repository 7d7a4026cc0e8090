package io.sunder.workloads.client;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a client program declares in its response to {@code hello}. All fields of the response are optional.
 *
 * @param library the name of the client library
 * @param version the version of the client library
 */
public record AdapterHello(Optional<String> library, Optional<String> version) {
    /** Parses a response, or throws {@link IllegalArgumentException} if a field is malformed. */
    static AdapterHello parse(JsonNode response) {
        return new AdapterHello(text(response, "library"), text(response, "version"));
    }

    private static Optional<String> text(JsonNode response, String field) {
        if (!response.hasNonNull(field)) {
            return Optional.empty();
        }
        ClientProgram.require(response.get(field).isString(), "a string as " + field);
        return Optional.of(response.get(field).asString());
    }
}
