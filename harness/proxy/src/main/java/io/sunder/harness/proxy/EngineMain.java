package io.sunder.harness.proxy;

import io.sunder.harness.proxy.flow.BindScope;
import io.sunder.harness.proxy.frame.ApiNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;

/**
 * The main class of a standalone engine, as used in containers: {@code EngineMain HOST PORT SEED loopback|anywhere}.
 * The token is passed in the environment variable {@value #TOKEN}, because other users can see process arguments.
 */
public final class EngineMain {
    /** The environment variable that holds the token. */
    public static final String TOKEN = "SUNDER_LINKS_TOKEN";

    private static final int USAGE = 254;
    private static final int FAILED = 255;

    private EngineMain() {}

    /** Serves until the process is terminated. Exits with 254 for invalid arguments, and 255 for other errors. */
    public static void main(String[] arguments) throws InterruptedException {
        String token = System.getenv().getOrDefault(TOKEN, "");
        if (arguments.length != 4 || token.isEmpty()) {
            System.err.println(
                    "expected arguments: HOST PORT SEED loopback|anywhere, and a token in the environment as " + TOKEN);
            System.exit(USAGE);
        }
        // Loading Kafka's protocol classes takes a second, which would otherwise delay the first fault on frames.
        var unused = ApiNames.find("Fetch");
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

    private static BindScope bindScope(String text) {
        return switch (text) {
            case "loopback" -> BindScope.LOOPBACK;
            case "anywhere" -> BindScope.ANYWHERE;
            default -> throw new IllegalArgumentException("bind scope " + text + "; loopback or anywhere was expected");
        };
    }
}
