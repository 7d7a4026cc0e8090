package io.sunder.harness.toxiproxy;

import io.sunder.harness.toxiproxy.ToxiproxyServer.Reach;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Main class of an engine that runs by itself, as in a container: {@code EngineMain HOST PORT SEED REACH}, with the
 * reach {@code loopback} or {@code anywhere}. Its token stands in the environment variable {@value #TOKEN}, for others see a
 * process's arguments. Serves until the process is told to end.
 */
public final class EngineMain {
    /** Names the token in the environment. */
    public static final String TOKEN = "SUNDER_LINKS_TOKEN";

    /** As the only argument: makes one link and ends, which shows the classes that an engine needs. */
    public static final String WARM_UP = "--warm-up";

    private static final int USAGE = 254;
    private static final int FAILED = 255;

    private EngineMain() {}

    /** Serves, or says why not and exits with 254 (arguments) or 255. */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        if (List.of(arguments).equals(List.of(WARM_UP))) {
            warmUp();
            return;
        }
        String token = System.getenv().getOrDefault(TOKEN, "");
        if (arguments.length != 4 || token.isEmpty()) {
            System.err.println(
                    "expected arguments: HOST PORT SEED loopback|anywhere, and a token in the environment as " + TOKEN);
            System.exit(USAGE);
        }
        try {
            ToxiproxyServer server = ToxiproxyServer.start(
                    new InetSocketAddress(InetAddress.getByName(arguments[0]), Integer.parseInt(arguments[1])),
                    Long.parseLong(arguments[2]),
                    reach(arguments[3]),
                    token);
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "sunder-engine-end"));
            System.out.println("the link engine serves its API on " + server.address());
            new CountDownLatch(1).await();
        } catch (IllegalArgumentException e) {
            System.err.println("not understood: " + e.getMessage());
            System.exit(USAGE);
        } catch (IOException e) {
            System.err.println(e.getMessage());
            System.exit(FAILED);
        }
    }

    private static void warmUp() throws IOException {
        String token = EngineAddress.newToken();
        try (ToxiproxyServer server = ToxiproxyServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, Reach.LOOPBACK, token)) {
            server.address().client().createProxy("link", "127.0.0.1:0", "127.0.0.1:1");
        }
    }

    private static Reach reach(String text) {
        return switch (text) {
            case "loopback" -> Reach.LOOPBACK;
            case "anywhere" -> Reach.ANYWHERE;
            default -> throw new IllegalArgumentException("reach " + text + "; loopback or anywhere was expected");
        };
    }
}
