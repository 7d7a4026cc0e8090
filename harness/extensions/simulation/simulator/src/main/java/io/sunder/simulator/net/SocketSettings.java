package io.sunder.simulator.net;

import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The options of a socket. Only {@code SO_LINGER}, {@code SO_REUSEPORT} and a small {@code SO_SNDBUF} have an
 * effect; the others are merely stored.
 */
final class SocketSettings {
    private static final Map<SocketOption<?>, Object> DEFAULTS = Map.of(
            StandardSocketOptions.SO_SNDBUF,
            Wire.WINDOW_BYTES,
            StandardSocketOptions.SO_RCVBUF,
            Wire.WINDOW_BYTES,
            StandardSocketOptions.SO_KEEPALIVE,
            false,
            StandardSocketOptions.SO_REUSEADDR,
            false,
            StandardSocketOptions.SO_REUSEPORT,
            false,
            StandardSocketOptions.SO_LINGER,
            -1,
            StandardSocketOptions.TCP_NODELAY,
            false);

    private final Map<SocketOption<?>, Object> values = new HashMap<>();

    static Set<SocketOption<?>> supported() {
        return DEFAULTS.keySet();
    }

    <T> T get(SocketOption<T> option) {
        return option.type().cast(values.getOrDefault(option, defaultOf(option)));
    }

    <T> void set(SocketOption<T> option, T value) {
        defaultOf(option);
        values.put(option, value);
    }

    private static Object defaultOf(SocketOption<?> option) {
        Object value = DEFAULTS.get(option);
        if (value == null) {
            throw new UnsupportedOperationException("'" + option + "' not supported");
        }
        return value;
    }
}
