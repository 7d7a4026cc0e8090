package io.sunder.harness.proxy.flow;

import java.util.Locale;
import java.util.Optional;

/** The two directions of a proxied connection. */
public enum Stream {
    /** From the client to the upstream server. */
    UPSTREAM,
    /** From the upstream server to the client. */
    DOWNSTREAM;

    /** Parses a case-insensitive stream name. */
    public static Optional<Stream> parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "upstream" -> Optional.of(UPSTREAM);
            case "downstream" -> Optional.of(DOWNSTREAM);
            default -> Optional.empty();
        };
    }

    /** Returns the name used in the API and in metrics. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
