package io.sunder.broker.server;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.LoggerFactory;

/**
 * A node that runs in this JVM: a broker, a controller, or both.
 *
 * <pre>{@code
 * try (EmbeddedBroker broker = EmbeddedBroker.start(Map.of("num.partitions", "3"))) {
 *     Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
 * }
 * }</pre>
 */
public final class EmbeddedBroker implements AutoCloseable {
    private static final int STARTUP_TIMEOUT_SECONDS = 60;

    private final Deque<Runnable> toClose = new ConcurrentLinkedDeque<>();
    private final CompletableFuture<String> bootstrapServers = new CompletableFuture<>();

    private volatile boolean broken;

    private EmbeddedBroker() {}

    /**
     * Starts a single-node cluster on free loopback ports, and waits until it serves requests.
     *
     * @param overrides {@code server.properties} entries that override the {@link #sample}
     * @throws KafkaException if a setting is invalid or the broker does not become ready
     */
    public static EmbeddedBroker start(Map<String, String> overrides) {
        Map<String, String> values = withPort(read(new ByteArrayInputStream(sample())), 0);
        values.putAll(overrides);

        EmbeddedBroker node = launch(values, cause -> {});
        try {
            node.bootstrapServers
                    .orTimeout(STARTUP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
            return node;
        } catch (CompletionException e) {
            node.close();
            throw new KafkaException("the broker did not become ready: " + e.getCause(), e);
        }
    }

    /**
     * Starts a node with exactly these settings, without waiting for the controller. If {@code log.dirs} is not set,
     * the node uses a temporary directory that is deleted on close.
     *
     * @param onFatalError called on a failure after which the node cannot continue
     * @throws KafkaException if a setting, a port or the directory cannot be used; all resources are then released
     */
    public static EmbeddedBroker launch(Map<String, String> values, Consumer<Throwable> onFatalError) {
        EmbeddedBroker node = new EmbeddedBroker();
        try {
            Map<String, String> all = new TreeMap<>(values);
            if (!all.containsKey("log.dirs") && !all.containsKey("log.dir")) {
                all.put("log.dirs", node.createTempDirectory().toString());
            }
            node.open(new ServerSettings(all).check(), onFatalError.andThen(node::failed));
            return node;
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open(ServerSettings settings, Consumer<Throwable> onFatalError) {
        InetSocketAddress controllerAddress = settings.controllerAddress();
        if (settings.listeners().roles().contains("controller")) {
            ControllerServer controller = ControllerServer.start(settings, onFatalError);
            closeLater(controller::close, controller::kill);
            if (settings.listeners().controller().get(0).port() == 0) {
                controllerAddress =
                        InetSocketAddress.createUnresolved(controllerAddress.getHostString(), controller.port());
            }
        }
        if (settings.listeners().roles().contains("broker")) {
            BrokerServer broker = BrokerServer.start(settings, controllerAddress, onFatalError);
            closeLater(broker::close, broker::kill);
            var unused = broker.ready().thenRun(() -> bootstrapServers.complete(broker.bootstrapServers()));
        } else {
            bootstrapServers.completeExceptionally(new KafkaException("a controller-only node does not serve clients"));
        }
    }

    private void closeLater(Runnable graceful, Runnable abrupt) {
        toClose.push(() -> (broken ? abrupt : graceful).run());
    }

    /**
     * Stops the node as if its process had died, so that clients are refused instead of hanging. Uses a new thread,
     * because closing joins the thread that failed.
     */
    private void failed(Throwable cause) {
        LoggerFactory.getLogger(EmbeddedBroker.class).error("Halting the node after a fatal error", cause);
        broken = true;
        bootstrapServers.completeExceptionally(cause);
        Threads.named("halt").newThread(this::close).start();
    }

    private Path createTempDirectory() {
        try {
            Path directory = Files.createTempDirectory("sunder-broker-");
            toClose.push(() -> Utils.closeQuietly(() -> Utils.delete(directory.toFile()), directory.toString()));
            return directory;
        } catch (IOException e) {
            throw new KafkaException("cannot create a temporary directory; set log.dirs: " + e, e);
        }
    }

    /** Returns the commented {@code server.properties} of a single-node cluster. */
    public static byte[] sample() {
        try (InputStream in = EmbeddedBroker.class.getResourceAsStream("server.properties")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses a {@code server.properties} file into a mutable map. */
    public static Map<String, String> read(InputStream in) {
        try {
            Properties properties = new Properties();
            properties.load(in);
            return new TreeMap<>(Utils.propsToStringMap(properties));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the settings with a new port for the first client listener. Port 0 selects free ports for all listeners.
     */
    public static Map<String, String> withPort(Map<String, String> values, int port) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.putIfAbsent("listeners", "PLAINTEXT://:9092");
        String names = port == 0
                ? "[^,:]+"
                : new ServerSettings(changed)
                        .listeners().broker().stream()
                                .findFirst()
                                .map(first -> Pattern.quote(first.listener()))
                                .orElse("[^,:]+");
        for (String key : List.of("listeners", "advertised.listeners")) {
            changed.computeIfPresent(
                    key, (any, text) -> text.replaceAll("(?i)((?:^|,)\\s*" + names + "://[^,]*):\\d+", "$1:" + port));
        }
        changed.computeIfPresent("sunder.metrics.port", (any, old) -> port == 0 ? "0" : old);
        return changed;
    }

    /** Returns a stage that completes with {@link #bootstrapServers} once the broker serves requests. */
    public CompletionStage<String> ready() {
        return bootstrapServers.minimalCompletionStage();
    }

    /** Waits until the broker serves requests, and returns its address as {@code HOST:PORT}. */
    public String bootstrapServers() {
        return bootstrapServers.join();
    }

    /** Shuts down cleanly. Later calls have no effect. */
    @Override
    public void close() {
        Runnable last = toClose.poll();
        if (last != null) {
            try {
                last.run();
            } finally {
                close();
            }
        }
    }
}
