package io.sunder.harness.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.proxy.flow.BindScope;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every local user can reach the engine's port. TOKEN and PORT are replaced by the engine's values. */
class ApiGuardTest {
    private static final String OWN_HOST = "Host: 127.0.0.1:PORT";
    private static final String DISABLE = "{\"enabled\":false}";

    private ServerFixture fixture;

    @BeforeEach
    void start() throws IOException {
        fixture = new ServerFixture();
        fixture.client.createProxy("p", "127.0.0.1:0", fixture.upstreamAddress());
    }

    @AfterEach
    void stop() throws IOException {
        fixture.close();
    }

    /** Sends a raw request to disable the proxy, and returns the status line. */
    private String disable(String path, String headers) throws IOException {
        EngineAddress engine = fixture.server.address();
        String request = ("POST " + path + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\nContent-Length: "
                        + DISABLE.length() + "\r\n\r\n" + DISABLE)
                .replace("TOKEN", engine.token())
                .replace("PORT", Integer.toString(engine.socket().getPort()));
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), engine.socket().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return response.lines().findFirst().orElse("");
        }
    }

    private void assertRefused(String path, String headers) throws IOException {
        assertEquals("HTTP/1.1 403 Forbidden", disable(path, headers));
        assertTrue(fixture.client.getProxy("p").isEnabled());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/TOKEN/proxies/p", "/TOKEN:8474/proxies/p", "/TOKEN/proxies/p?pretty"})
    void aRequestWithTheTokenIsAccepted(String path) throws IOException {
        assertEquals("HTTP/1.1 200 OK", disable(path, OWN_HOST));
        assertFalse(fixture.client.getProxy("p").isEnabled());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/proxies/p",
                "//proxies/p",
                "/:8474/proxies/p",
                "/0123456789abcdef0123456789abcdef/proxies/p",
                "/TOKENa/proxies/p",
                "/proxies/p?TOKEN",
                "/x/TOKEN/proxies/p",
                "http://127.0.0.1:PORT/proxies/p"
            })
    void anotherUserWithoutTheTokenChangesNothing(String path) throws IOException {
        assertRefused(path, OWN_HOST);
    }

    /** After DNS rebinding, a web page's requests still carry its own host name. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host: rebound.example",
                "Host: rebound.example:PORT",
                "Host: 127.0.0.1",
                "Host: 127.0.0.1:1",
                "Host: 127.0.0.1:PORT.rebound.example",
                "Host: 127.0.0.1:PORT\r\nHost: rebound.example",
                "Accept: */*"
            })
    void aForeignHostChangesNothingEvenWithTheToken(String headers) throws IOException {
        assertRefused("/TOKEN/proxies/p", headers);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Origin: http://page.example", "Origin: null", "Sec-Fetch-Site: none", "User-Agent: Mozilla/5.0"
            })
    void aBrowserChangesNothingEvenWithTheToken(String header) throws IOException {
        assertRefused("/TOKEN/proxies/p", OWN_HOST + "\r\n" + header);
    }

    @Test
    void tokensAreUniqueAndOmittedFromToString() throws IOException {
        EngineAddress engine = fixture.server.address();
        try (ServerFixture other = new ServerFixture()) {
            assertNotEquals(engine.token(), other.server.address().token());
        }
        assertFalse(engine.toString().contains(engine.token()));
        assertThrows(IllegalArgumentException.class, () -> new ApiGuard("", BindScope.LOOPBACK));
    }
}
