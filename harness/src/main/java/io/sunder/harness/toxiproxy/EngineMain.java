package io.sunder.harness.toxiproxy;

import io.sunder.harness.toxiproxy.ToxiproxyServer.BindScope;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The main class of a standalone engine, as used in containers: {@code EngineMain HOST PORT SEED loopback|anywhere}.
 * The token is passed in the environment variable {@value #TOKEN}, because other users can see process arguments.
 */
public final class EngineMain {
    /** The environment variable that holds the token. */
    public static final String TOKEN = "SUNDER_LINKS_TOKEN";

    /** As the only argument, creates one proxy and exits, to record the classes that an engine loads. */
    public static final String WARM_UP = "--warm-up";

    private static final int USAGE = 254;
    private static final int FAILED = 255;

    private EngineMain() {}

    /** Serves until the process is terminated. Exits with 254 for invalid arguments, and 255 for other errors. */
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
                    bindScope(arguments[3]),
                    token);
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "sunder-engine-end"));
            System.out.println("the link engine serves its API on " + server.address());
            new CountDownLatch(1).await();
        } catch (IllegalArgumentException e) {
            System.err.println("invalid argument: " + e.getMessage());
            System.exit(USAGE);
        } catch (IOException e) {
            System.err.println(e.getMessage());
            System.exit(FAILED);
        }
    }

    private static void warmUp() throws IOException {
        String token = EngineAddress.newToken();
        try (ToxiproxyServer server = ToxiproxyServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, BindScope.LOOPBACK, token)) {
            server.address().client().createProxy("link", "127.0.0.1:0", "127.0.0.1:1");
        }
    }

    private static BindScope bindScope(String text) {
        return switch (text) {
            case "loopback" -> BindScope.LOOPBACK;
            case "anywhere" -> BindScope.ANYWHERE;
            default -> throw new IllegalArgumentException("bind scope " + text + "; loopback or anywhere was expected");
        };
    }
}
