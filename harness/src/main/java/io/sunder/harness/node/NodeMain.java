package io.sunder.harness.node;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Main class of a node: formats the node's directory if that hasn't been done, then becomes the server. Doing
 * both in one JVM saves the start of another one, which is a third of a small cluster's time to ready.
 *
 * <p>Arguments: the server's main class, its properties file, the directory that {@code log.dirs} names, then the arguments of
 * {@code kafka-storage format} apart from {@code --config}; none for a server that formats its directory itself. Kafka's own
 * tool is called, so features and ELR are set as a user's cluster has them.
 */
public final class NodeMain {
    /** Exit code of a node whose directory could not be formatted. */
    private static final int FORMAT_FAILED = 85;

    /** Exit code of a node that lost its harness. */
    private static final int HARNESS_GONE = 86;

    private NodeMain() {}

    public static void main(String[] args) throws ReflectiveOperationException {
        // A container has neither a pipe to the harness nor its terminal.
        if (!Boolean.getBoolean("sunder.node.container")) {
            endWithHarness(System.in);
            ignoreTerminalSignals();
        }
        ClockTeller.start();
        CoverageTeller.start();
        String properties = args[1];
        List<String> format = Arrays.asList(args).subList(3, args.length);
        if (!format.isEmpty() && !new File(args[2], "meta.properties").exists()) {
            int code = format(properties, format);
            if (code != 0) {
                System.err.println("Formatting " + args[2] + " failed with code " + code);
                Runtime.getRuntime().halt(FORMAT_FAILED);
            }
        }
        invoke(args[0], "main", new Class<?>[] {String[].class}, (Object) new String[] {properties});
    }

    private static int format(String properties, List<String> formatArguments) throws ReflectiveOperationException {
        List<String> command = new ArrayList<>(List.of("format", "--config", properties));
        command.addAll(formatArguments);
        Object code = invoke(
                "kafka.tools.StorageTool",
                "execute",
                new Class<?>[] {String[].class, PrintStream.class},
                command.toArray(String[]::new),
                System.out);
        return (Integer) code;
    }

    /**
     * Ends the node when the harness is gone. The harness holds the other end of the node's standard input and never writes
     * to it; the kernel closes that end when the harness dies, however it dies, and the read here returns. A frozen node
     * can't notice; the harness's next start ends those.
     */
    private static void endWithHarness(InputStream fromHarness) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (fromHarness.read() >= 0) {
                            // Nothing is ever said on this pipe; only its end matters.
                        }
                    } catch (IOException e) {
                        System.err.println("The pipe to the harness broke: " + e);
                    }
                    // No orderly shutdown: it could take long, and nobody is left to see its outcome.
                    Runtime.getRuntime().halt(HARNESS_GONE);
                },
                "sunder-harness-guard");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Ctrl-C in a terminal goes to every process of the foreground group. The harness decides what happens to its
     * nodes; if each node shut itself down as well, healing and the last reads would meet a dead cluster. The class is
     * reached by reflection since the compiler warns of it in a way that can't be answered; a JVM without it merely
     * lacks this comfort.
     */
    private static void ignoreTerminalSignals() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object nothing = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> null);
            for (String name : List.of("INT", "HUP")) {
                Object named = signal.getConstructor(String.class).newInstance(name);
                signal.getMethod("handle", signal, handler).invoke(null, named, nothing);
            }
        } catch (ReflectiveOperationException e) {
            System.err.println("Ctrl-C will reach this node: " + e);
        }
    }

    private static Object invoke(String className, String method, Class<?>[] types, Object... arguments)
            throws ReflectiveOperationException {
        try {
            return Class.forName(className).getMethod(method, types).invoke(null, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
