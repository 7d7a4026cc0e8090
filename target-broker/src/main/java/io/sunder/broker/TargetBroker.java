package io.sunder.broker;

import io.sunder.broker.server.EmbeddedBroker;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.LoggerFactory;

/** The {@code sunder broker} command, and the main class of cluster nodes. See {@link #HELP}. */
public final class TargetBroker {
    private static final String HELP = """
            Usage: sunder broker [--port N] [--override KEY=VALUE]... [--defect DEFECT]... [server.properties]
            Starts a small Kafka-compatible broker, and prints bootstrap.servers=HOST:PORT once it is ready.
            Logs to standard error. Ctrl-C or SIGTERM shuts it down gracefully.

              server.properties      Kafka settings (default: one node on localhost:9092, temporary data directory)
              --port N               the client port; 0 selects free ports for all listeners
              --override KEY=VALUE   overrides a setting in the file
              --defect DEFECT        enables a planted defect; see 'sunder list defects'
              --sample               prints the default server.properties as a template

            Exit codes: 254 invalid arguments or settings, 255 startup or disk failure.
            """;

    private static final int USAGE = 254;
    private static final int FAILED = 255;

    private TargetBroker() {}

    /** Runs a node until the process is terminated. */
    public static void main(String[] args) throws InterruptedException {
        List<String> arguments = List.of(args);
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.print(HELP);
            return;
        }
        if (arguments.contains("--sample")) {
            System.out.writeBytes(EmbeddedBroker.sample());
            System.out.flush();
            return;
        }
        // These properties must be set before the first logger is created.
        Map.of(
                        "showDateTime",
                        "true",
                        "dateTimeFormat",
                        "[yyyy-MM-dd'T'HH:mm:ss.SSSXXX]",
                        "showThreadName",
                        "false",
                        "showShortLogName",
                        "true")
                .forEach((key, value) -> System.getProperties().putIfAbsent("org.slf4j.simpleLogger." + key, value));
        try {
            EmbeddedBroker node = EmbeddedBroker.launch(settings(arguments), TargetBroker::halt);
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            // Cluster nodes send all output to one stream, in which every line must have a timestamp.
            if (System.getProperty("org.slf4j.simpleLogger.logFile") == null) {
                node.ready().thenAccept(servers -> System.out.println("bootstrap.servers=" + servers));
            }
        } catch (KafkaException | IllegalArgumentException | UncheckedIOException e) {
            LoggerFactory.getLogger(TargetBroker.class).error("Failed to start the node: {}", e.getMessage());
            Runtime.getRuntime()
                    .halt(e instanceof ConfigException || e instanceof IllegalArgumentException ? USAGE : FAILED);
        }
        new CountDownLatch(1).await();
    }

    /** Halts the JVM. The disk state is unknown, so the node must neither write nor serve requests from memory. */
    private static void halt(Throwable cause) {
        LoggerFactory.getLogger(TargetBroker.class).error("Halting the node after a fatal error", cause);
        Runtime.getRuntime().halt(FAILED);
    }

    private static Map<String, String> settings(List<String> arguments) {
        Optional<Path> file = Optional.empty();
        OptionalInt port = OptionalInt.empty();
        Map<String, String> overrides = new TreeMap<>();
        List<String> defects = new ArrayList<>();
        Iterator<String> remaining = arguments.stream()
                .flatMap(argument -> Arrays.stream(argument.split("=", argument.startsWith("--") ? 2 : 1)))
                .iterator();
        while (remaining.hasNext()) {
            String argument = remaining.next();
            switch (argument) {
                case "--port" -> port = OptionalInt.of(Integer.parseInt(value(remaining, "[0-9]{1,5}", "--port N")));
                case "--defect" -> defects.add(value(remaining, ".+", "--defect DEFECT"));
                case "--override" -> {
                    String[] pair =
                            value(remaining, "[^=]+=.*", "--override KEY=VALUE").split("=", 2);
                    overrides.put(pair[0], pair[1]);
                }
                default -> {
                    if (argument.startsWith("-") || file.isPresent()) {
                        throw new IllegalArgumentException("unexpected argument " + argument + "; try --help");
                    }
                    file = Optional.of(Path.of(argument));
                }
            }
        }
        Map<String, String> values = EmbeddedBroker.read(
                new ByteArrayInputStream(file.map(TargetBroker::content).orElseGet(EmbeddedBroker::sample)));
        values.putAll(overrides);
        defects.forEach(id -> values.merge("sunder.defect", id, (a, b) -> a + "," + b));
        return port.isPresent() ? EmbeddedBroker.withPort(values, port.getAsInt()) : values;
    }

    private static String value(Iterator<String> remaining, String regex, String expected) {
        String argument = remaining.hasNext() ? remaining.next() : "";
        if (!argument.matches(regex)) {
            throw new IllegalArgumentException("expected " + expected + ", not '" + argument + "'");
        }
        return argument;
    }

    private static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file + (Files.exists(file) ? " cannot be read: " + e.getMessage() : " does not exist"), e);
        }
    }
}
