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
 * One node in this JVM: a broker, a controller, or both.
 *
 * <pre>{@code
 * try (EmbeddedBroker broker = EmbeddedBroker.start(Map.of("num.partitions", "3"))) {
 *     Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
 * }
 * }</pre>
 */
public final class EmbeddedBroker implements AutoCloseable {
    private static final int READY_WITHIN_S = 60;

    private final Deque<Runnable> toClose = new ConcurrentLinkedDeque<>();
    private final CompletableFuture<String> bootstrapServers = new CompletableFuture<>();

    private volatile boolean broken;

    private EmbeddedBroker() {}

    /**
     * Starts a cluster of one on free ports of the loopback interface; it serves on return.
     *
     * @param overrides keys of {@code server.properties}, which win over the {@link #sample}
     * @throws KafkaException if a setting can't be used, or it doesn't come to serve
     */
    public static EmbeddedBroker start(Map<String, String> overrides) {
        Map<String, String> values = withPort(read(new ByteArrayInputStream(sample())), 0);
        values.putAll(overrides);

        EmbeddedBroker node = launch(values, why -> {});
        try {
            node.bootstrapServers.orTimeout(READY_WITHIN_S, TimeUnit.SECONDS).join();
            return node;
        } catch (CompletionException e) {
            node.close();
            throw new KafkaException("the broker did not come to serve: " + e.getCause(), e);
        }
    }

    /**
     * Starts a node with exactly these settings, and doesn't wait for its controller. Without {@code log.dirs} its data lie in a
     * temporary folder until it is closed.
     *
     * @param fatal hears of a failure after which it must not go on
     * @throws KafkaException if a setting, a port or the folder can't be used; nothing is left then
     */
    public static EmbeddedBroker launch(Map<String, String> values, Consumer<Throwable> fatal) {
        EmbeddedBroker node = new EmbeddedBroker();
        try {
            Map<String, String> all = new TreeMap<>(values);
            if (!all.containsKey("log.dirs") && !all.containsKey("log.dir")) {
                all.put("log.dirs", node.temporaryFolder().toString());
            }
            node.open(new ServerSettings(all).check(), fatal.andThen(node::failed));
            return node;
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open(ServerSettings settings, Consumer<Throwable> fatal) {
        InetSocketAddress controllerAddress = settings.controllerAddress();
        if (settings.roles().contains("controller")) {
            ControllerServer controller = ControllerServer.start(settings, fatal);
            closeLater(controller::close, controller::kill);
            if (settings.controllerEndpoints().get(0).port() == 0) {
                controllerAddress =
                        InetSocketAddress.createUnresolved(controllerAddress.getHostString(), controller.port());
            }
        }
        if (settings.roles().contains("broker")) {
            BrokerServer broker = BrokerServer.start(settings, controllerAddress, fatal);
            closeLater(broker::close, broker::kill);
            var unused = broker.ready().thenRun(() -> bootstrapServers.complete(broker.bootstrapServers()));
        } else {
            bootstrapServers.completeExceptionally(new KafkaException("a controller serves no clients"));
        }
    }

    private void closeLater(Runnable inOrder, Runnable asACrash) {
        toClose.push(() -> (broken ? asACrash : inOrder).run());
    }

    /** Ends as a process would, so that clients are refused and don't hang; not on the thread that failed, which is waited for. */
    private void failed(Throwable why) {
        LoggerFactory.getLogger(EmbeddedBroker.class).error("the node halts", why);
        broken = true;
        bootstrapServers.completeExceptionally(why);
        Threads.named("halt").newThread(this::close).start();
    }

    private Path temporaryFolder() {
        try {
            Path folder = Files.createTempDirectory("sunder-broker-");
            toClose.push(() -> Utils.closeQuietly(() -> Utils.delete(folder.toFile()), folder.toString()));
            return folder;
        } catch (IOException e) {
            throw new KafkaException("no temporary folder can be made; set log.dirs: " + e, e);
        }
    }

    /** The {@code server.properties} of a cluster of one, with comments. */
    public static byte[] sample() {
        try (InputStream in = EmbeddedBroker.class.getResourceAsStream("server.properties")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The settings in a {@code server.properties}, in a map that may be changed. */
    public static Map<String, String> read(InputStream in) {
        try {
            Properties properties = new Properties();
            properties.load(in);
            return new TreeMap<>(Utils.propsToStringMap(properties));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same settings with another port for the first listener of clients; with 0, any free port for all that listens. */
    public static Map<String, String> withPort(Map<String, String> values, int port) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.putIfAbsent("listeners", "PLAINTEXT://:9092");
        String names = port == 0
                ? "[^,:]+"
                : new ServerSettings(changed)
                        .brokerListeners().stream()
                                .findFirst()
                                .map(first -> Pattern.quote(first.listener()))
                                .orElse("[^,:]+");
        for (String key : List.of("listeners", "advertised.listeners")) {
            changed.computeIfPresent(
                    key, (any, text) -> text.replaceAll("(?i)((?:^|,)\\s*" + names + "://[^,]*):\\d+", "$1:" + port));
        }
        changed.computeIfPresent("sunder.metrics.port", (any, given) -> port == 0 ? "0" : given);
        return changed;
    }

    /** Completes with {@link #bootstrapServers} once the broker serves. */
    public CompletionStage<String> ready() {
        return bootstrapServers.minimalCompletionStage();
    }

    /** What clients are to connect to: {@code HOST:PORT}. Waits until the broker serves. */
    public String bootstrapServers() {
        return bootstrapServers.join();
    }

    /** Stops in order; no effect the second time. */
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
