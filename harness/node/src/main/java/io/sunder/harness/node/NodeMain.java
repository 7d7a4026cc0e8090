package io.sunder.harness.node;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The main class of a node: formats the data directory if necessary, then runs the server. Using one JVM for both saves
 * a third of a small cluster's startup time.
 *
 * <p>Arguments: the server's main class, its properties file, the data directory, and the arguments of
 * {@code kafka-storage format} except {@code --config} (none if the server formats the directory itself). Kafka's own
 * tool does the formatting, so features and ELR are set as in a production cluster.
 */
public final class NodeMain {
    /** The exit code if formatting fails. */
    private static final int FORMAT_FAILED = 85;

    /** The exit code if the harness has exited. */
    private static final int HARNESS_EXITED = 86;

    /** Stands for a password in an argument, since a node's command is saved in the run directory. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(\\w+)}");

    private NodeMain() {}

    public static void main(String[] args) throws ReflectiveOperationException, IOException {
        // A container has no pipe to the harness and does not share its terminal.
        if (!Boolean.getBoolean("sunder.node.container")) {
            startDaemon("sunder-harness-guard", NodeMain::exitWithHarness);
            ignoreTerminalSignals();
        }
        String clockFile = System.getProperty("sunder.node.clock", "");
        if (!clockFile.isEmpty()) {
            startDaemon("sunder-clock", () -> ClockReporter.report(Path.of(clockFile)));
        }
        if (Boolean.getBoolean("sunder.node.coverage")) {
            startDaemon("sunder-coverage", CoverageReporter::report);
        }
        String properties = args[1];
        List<String> format = Arrays.asList(args).subList(3, args.length);
        if (!format.isEmpty() && needsFormatting(args[2], properties)) {
            Set<Path> existing = files(Path.of(args[2]));
            int code = format(properties, format);
            if (code != 0) {
                System.err.println("Formatting " + args[2] + " failed with code " + code);
                Runtime.getRuntime().halt(FORMAT_FAILED);
            }
            syncNewFiles(Path.of(args[2]), existing);
        }
        invoke(args[0], "main", new Class<?>[] {String[].class}, (Object) new String[] {properties});
    }

    /** A log directory is formatted again after its disk was replaced. One that has failed is not a directory. */
    private static boolean needsFormatting(String data, String propertiesFile) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = new FileInputStream(propertiesFile)) {
            properties.load(in);
        }
        for (String directory : (data + "," + properties.getProperty("log.dirs", data)).split(",", -1)) {
            if (!new File(directory).isFile() && !new File(directory, "meta.properties").exists()) {
                return true;
            }
        }
        return false;
    }

    /** Kafka's tool does not fsync all files. An operator runs it long before the node, so they are on the disk. */
    private static void syncNewFiles(Path directory, Set<Path> existing) throws IOException {
        for (Path file : files(directory)) {
            if (!existing.contains(file)) {
                try (FileChannel channel = FileChannel.open(file)) {
                    channel.force(true);
                }
            }
        }
    }

    private static Set<Path> files(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static int format(String properties, List<String> formatArguments) throws ReflectiveOperationException {
        List<String> command = new ArrayList<>(List.of("format", "--ignore-formatted", "--config", properties));
        for (String argument : formatArguments) {
            command.add(VARIABLE.matcher(argument).replaceAll(found -> System.getenv(found.group(1))));
        }
        String tool = "kafka.tools.StorageTool";
        String[] arguments = command.toArray(String[]::new);
        try {
            return (Integer)
                    invoke(tool, "execute", new Class<?>[] {String[].class, PrintStream.class}, arguments, System.out);
        } catch (NoSuchMethodException olderKafka) {
            return ExitingTool.run(tool, arguments);
        }
    }

    /**
     * Halts the node when the harness exits. The harness holds the other end of standard input and never writes to it,
     * so the read returns only when the harness dies. A paused node cannot react; the next run kills it.
     */
    private static void exitWithHarness() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("The pipe to the harness broke: " + e);
        }
        // Skip the graceful shutdown: it could be slow, and its result would not be used.
        Runtime.getRuntime().halt(HARNESS_EXITED);
    }

    private static void startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Ignores Ctrl-C, which a terminal sends to its entire foreground process group. Nodes must stay up for healing and
     * the final reads. Uses reflection because the compiler's warning about {@code sun.misc.Signal} cannot be
     * suppressed.
     */
    private static void ignoreTerminalSignals() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object noOp = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> null);
            for (String name : List.of("INT", "HUP")) {
                Object named = signal.getConstructor(String.class).newInstance(name);
                signal.getMethod("handle", signal, handler).invoke(null, named, noOp);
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
