package io.sunder.harness.proxy;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.sunder.harness.proxy.flow.BindScope;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects API requests from other local users and from web pages. A web page can use DNS rebinding to send arbitrary
 * requests to 127.0.0.1, but their Host header still names the page's host.
 */
final class ApiGuard {
    private static final Pattern PATH = Pattern.compile("/([^/?:]*)(?::\\d+)?(/[^?]*)?(?:\\?.*)?");

    private final byte[] token;
    private final BindScope bindScope;

    /**
     * Takes the token that must start every path. Only a loopback engine checks the Host header, because the external
     * names and ports of other engines are unknown.
     */
    ApiGuard(String token, BindScope bindScope) {
        if (token.isEmpty()) {
            throw new IllegalArgumentException("the token must not be empty");
        }
        this.token = token.getBytes(StandardCharsets.UTF_8);
        this.bindScope = bindScope;
    }

    /**
     * Returns the path after the token; empty if the request must be rejected with {@link ToxiproxyApi#forbidden}.
     *
     * @param localAddress the address on which the request was received
     */
    Optional<String> path(HttpRequest request, InetSocketAddress localAddress) {
        HttpHeaders headers = request.headers();
        boolean fromBrowser = headers.contains(HttpHeaderNames.ORIGIN) || headers.contains("sec-fetch-site");
        boolean validHost = bindScope == BindScope.ANYWHERE
                || headers.getAll(HttpHeaderNames.HOST).equals(List.of(EngineAddress.hostAndPort(localAddress)));
        Matcher path = PATH.matcher(request.uri());
        boolean validToken =
                path.matches() && MessageDigest.isEqual(token, path.group(1).getBytes(StandardCharsets.UTF_8));
        return validToken && validHost && !fromBrowser
                ? Optional.of(Optional.ofNullable(path.group(2)).orElse("/"))
                : Optional.empty();
    }
}
