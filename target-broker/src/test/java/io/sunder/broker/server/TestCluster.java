package io.sunder.broker.server;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** A controller and brokers in this JVM, with short timeouts. Nodes can be killed and restarted with their data. */
final class TestCluster implements AutoCloseable {
    static final int CONTROLLER = 101;
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(20_000 + (int) (ProcessHandle.current().pid() % 20) * 500);

    private final Path directory;
    private final Map<String, String> overrides;
    private final int controllerPort;
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final Map<Integer, BrokerServer> brokers = new TreeMap<>();
    private ControllerServer controller;

    TestCluster(Path directory, int count, Map<String, String> overrides) throws Exception {
        this.directory = directory;
        this.overrides = overrides;
        this.controllerPort = freePort();
        startController();
        for (int id = 1; id <= count; id++) {
            ports.put(id, freePort());
            brokers.put(id, startBroker(id));
        }
        awaitReady();
    }

    static void failed(Throwable cause) {
        throw new AssertionError("a node failed", cause);
    }

    /** Uses ports below the ephemeral range, so that a killed node's port is still free when it restarts. */
    private static int freePort() throws IOException {
        for (int tries = 1; ; tries++) {
            try (ServerSocket socket =
                    new ServerSocket(NEXT_PORT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException taken) {
                if (tries == 100) {
                    throw taken;
                }
            }
        }
    }

    private ServerSettings settings(int id) {
        boolean isController = id == CONTROLLER;
        Map<String, String> values = new TreeMap<>(Map.of(
                "broker.heartbeat.interval.ms", "100",
                "broker.session.timeout.ms", "1000",
                "replica.lag.time.max.ms", "1000",
                "replica.fetch.wait.max.ms", "100",
                "replica.fetch.backoff.ms", "50",
                "replica.socket.timeout.ms", "1000",
                "controller.socket.timeout.ms", "1000",
                "auto.create.topics.enable", "false"));
        values.put("node.id", Integer.toString(id));
        values.put("process.roles", isController ? "controller" : "broker");
        values.put("log.dirs", directory.resolve("node-" + id).toString());
        values.put("controller.quorum.bootstrap.servers", "127.0.0.1:" + controllerPort);
        values.put(
                "listeners",
                isController ? "CONTROLLER://127.0.0.1:" + controllerPort : "PLAINTEXT://127.0.0.1:" + ports.get(id));
        values.putAll(overrides);
        return new ServerSettings(values).check();
    }

    private BrokerServer startBroker(int id) {
        ServerSettings settings = settings(id);
        return BrokerServer.start(settings, settings.controllerAddress(), TestCluster::failed);
    }

    void awaitReady() throws Exception {
        for (BrokerServer broker : brokers.values()) {
            broker.ready().get(20, TimeUnit.SECONDS);
        }
    }

    /**
     * Waits until each broker has its replicas of these topics. The controller responds to CreateTopics before the
     * brokers have necessarily applied the metadata.
     */
    static void awaitTopics(Admin admin, Set<Integer> brokers, Set<String> topics) {
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            var directories = admin.describeLogDirs(brokers).allDescriptions().get(20, TimeUnit.SECONDS);
            return directories.values().stream()
                    .allMatch(ofBroker -> ofBroker.values().stream()
                            .flatMap(directory -> directory.replicaInfos().keySet().stream())
                            .map(TopicPartition::topic)
                            .collect(Collectors.toSet())
                            .containsAll(topics));
        });
    }

    String bootstrap() {
        return ports.values().stream().map(p -> "127.0.0.1:" + p).collect(Collectors.joining(","));
    }

    BrokerServer broker(int id) {
        return brokers.get(id);
    }

    void startController() {
        controller = ControllerServer.start(settings(CONTROLLER), TestCluster::failed);
    }

    void killController() {
        controller.kill();
    }

    void kill(int id) {
        brokers.remove(id).kill();
    }

    void stop(int id) {
        brokers.remove(id).close();
    }

    void start(int id) throws Exception {
        brokers.put(id, startBroker(id));
        awaitReady();
    }

    @Override
    public void close() {
        brokers.values().forEach(BrokerServer::kill);
        controller.kill();
    }
}
