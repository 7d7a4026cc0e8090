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

/** The command {@code sunder broker}, and the main class of a cluster's nodes: see {@link #HELP}. */
public final class TargetBroker {
    private static final String HELP = """
            Usage: sunder broker [--port N] [--override KEY=VALUE]... [--defect ID]... [server.properties]
            Starts a small broker that speaks Kafka's protocol, and prints bootstrap.servers=HOST:PORT once it serves.
            Its log goes to standard error. Ctrl-C or SIGTERM stops it in order.

              server.properties      Kafka's keys (default: one node on localhost:9092, data in a temporary folder)
              --port N               the port for clients; 0 takes free ports for everything
              --override KEY=VALUE   a setting that wins over the file's
              --defect ID            plants a bug, see 'sunder list defects'
              --sample               prints the default server.properties, to start from

            Exit codes: 254 bad arguments or settings, 255 it can't start, or its disk has failed.
            """;

    private static final int USAGE = 254;
    private static final int FAILED = 255;

    private TargetBroker() {}

    /** Runs a node until it is told to end. */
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
        // Before the first logger is made.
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
            // A cluster's node has one stream for everything, in which each line is to have its time.
            if (System.getProperty("org.slf4j.simpleLogger.logFile") == null) {
                node.ready().thenAccept(servers -> System.out.println("bootstrap.servers=" + servers));
            }
        } catch (KafkaException | IllegalArgumentException | UncheckedIOException e) {
            LoggerFactory.getLogger(TargetBroker.class).error("the node can't start: {}", e.getMessage());
            Runtime.getRuntime()
                    .halt(e instanceof ConfigException || e instanceof IllegalArgumentException ? USAGE : FAILED);
        }
        new CountDownLatch(1).await();
    }

    /** The disk's state is unknown: nothing may be written, nor anything in memory be answered from, any more. */
    private static void halt(Throwable why) {
        LoggerFactory.getLogger(TargetBroker.class).error("the node halts", why);
        Runtime.getRuntime().halt(FAILED);
    }

    private static Map<String, String> settings(List<String> arguments) {
        Optional<Path> file = Optional.empty();
        OptionalInt port = OptionalInt.empty();
        Map<String, String> overrides = new TreeMap<>();
        List<String> defects = new ArrayList<>();
        Iterator<String> words = arguments.stream()
                .flatMap(word -> Arrays.stream(word.split("=", word.startsWith("--") ? 2 : 1)))
                .iterator();
        while (words.hasNext()) {
            String word = words.next();
            switch (word) {
                case "--port" -> port = OptionalInt.of(Integer.parseInt(value(words, "[0-9]{1,5}", "--port N")));
                case "--defect" -> defects.add(value(words, ".+", "--defect ID"));
                case "--override" -> {
                    String[] pair =
                            value(words, "[^=]+=.*", "--override KEY=VALUE").split("=", 2);
                    overrides.put(pair[0], pair[1]);
                }
                default -> {
                    if (word.startsWith("-") || file.isPresent()) {
                        throw new IllegalArgumentException("unexpected argument " + word + "; try --help");
                    }
                    file = Optional.of(Path.of(word));
                }
            }
        }
        Map<String, String> values = EmbeddedBroker.read(
                new ByteArrayInputStream(file.map(TargetBroker::content).orElseGet(EmbeddedBroker::sample)));
        values.putAll(overrides);
        defects.forEach(id -> values.merge("sunder.defect", id, (a, b) -> a + "," + b));
        return port.isPresent() ? EmbeddedBroker.withPort(values, port.getAsInt()) : values;
    }

    private static String value(Iterator<String> words, String form, String expected) {
        String word = words.hasNext() ? words.next() : "";
        if (!word.matches(form)) {
            throw new IllegalArgumentException("expected " + expected + ", not '" + word + "'");
        }
        return word;
    }

    private static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file + (Files.exists(file) ? " can't be read: " + e.getMessage() : " does not exist"), e);
        }
    }
}
