package io.sunder.harness.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Toxicity is a probability per connection, drawn from the server's seed. */
class ToxicityTest {
    private static final int CONNECTIONS = 40;

    /** Returns one character per connection that shows whether the toxic affected it. */
    private static String affected(long seed, float toxicity) throws IOException {
        StringBuilder pattern = new StringBuilder();
        try (ServerFixture fixture = new ServerFixture(seed)) {
            Proxy proxy = fixture.client.createProxy("p", "127.0.0.1:0", fixture.upstreamAddress());
            proxy.toxics().limitData("l", ToxicDirection.UPSTREAM, 0).setToxicity(toxicity);
            for (int i = 0; i < CONNECTIONS; i++) {
                try (Socket client = fixture.connect(proxy.getListen());
                        Socket server = fixture.accept()) {
                    client.getOutputStream().write(1);
                    pattern.append(server.getInputStream().read() == 1 ? '.' : 'x');
                }
            }
        }
        return pattern.toString();
    }

    @Test
    void theSameSeedAffectsTheSameConnections() throws IOException {
        String pattern = affected(42, 0.5f);
        assertEquals(pattern, affected(42, 0.5f));
        assertNotEquals(pattern, affected(43, 0.5f));
        assertTrue(pattern.contains("x") && pattern.contains("."), pattern);
    }

    @Test
    void zeroAffectsNoneAndOneAffectsAll() throws IOException {
        assertEquals(".".repeat(CONNECTIONS), affected(1, 0f));
        assertEquals("x".repeat(CONNECTIONS), affected(1, 1f));
    }
}
