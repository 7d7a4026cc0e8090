package io.sunder.harness.proxy;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The address and secret token of an engine's API. {@code toString} omits the token, to keep it out of logs.
 *
 * @param token the first segment of every path
 */
public record EngineAddress(InetSocketAddress socket, String token) {
    private static final int TOKEN_BYTES = 16;

    /** Returns a secure random token that is independent of the run's seed. */
    public static String newToken() {
        byte[] bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the base URL of the API. It contains the token, and so grants control of the engine. */
    public URI root() {
        return URI.create("http://" + hostAndPort(socket) + "/" + token + "/");
    }

    /**
     * Returns a client of the engine. The client does not support a path prefix, so the token is passed as part of the
     * host: with host {@code 127.0.0.1:8474/TOKEN}, it requests {@code /TOKEN:8474/proxies}. {@link ApiGuard} ignores
     * that port.
     */
    public ToxiproxyClient client() {
        return new ToxiproxyClient(hostAndPort(socket) + "/" + token, socket.getPort());
    }

    /** Formats an address as in a URL or Host header. */
    static String hostAndPort(InetSocketAddress socket) {
        String host = socket.getHostString();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + socket.getPort();
    }

    @Override
    public String toString() {
        return socket.toString();
    }
}
