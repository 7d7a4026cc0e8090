package io.sunder.broker.server;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.sunder.broker.coordinator.CoordinatorApis;
import io.sunder.broker.coordinator.LocalGroups;
import io.sunder.broker.coordinator.LocalTransactions;
import io.sunder.broker.group.GroupCoordinator;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.log.DiskLogs;
import io.sunder.broker.log.LogConfig;
import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.log.MetaProperties;
import io.sunder.broker.network.ApiTable;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.CoreThread;
import io.sunder.broker.network.NetworkServer;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.BrokerNode;
import io.sunder.broker.replica.BrokerState.Endpoint;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.Replicas;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running broker: its listeners, core thread, log directory and coordinators. */
public final class BrokerServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerServer.class);
    private static final int MAX_REQUEST_BYTES = 100 << 20;
    /** The client APIs that are forwarded to the controller. */
    private static final List<ApiKeys> FORWARDED = List.of(
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS,
            ApiKeys.DESCRIBE_QUORUM);

    private final ServerSettings settings;
    private final LogDirectory directory;
    private final EventLoopGroup serverLoops;
    private final EventLoopGroup peerLoops;
    private final NetworkServer network;
    private final BrokerMachine machine;
    private final CoreThread thread;
    private final ControllerClient controller;
    private final LeaderClient leaders;
    private final BrokerNode node;
    private final BrokerCore core;
    private final LocalGroups groups;
    private final LocalTransactions transactions;
    private final Housekeeping housekeeping;
    private final BrokerMetrics metrics;
    private final List<Endpoint> advertisedEndpoints = new ArrayList<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    private BrokerServer(
            ServerSettings settings, InetSocketAddress controllerAddress, Consumer<Throwable> onFatalError) {
        this.settings = settings;
        LogConfig defaults = settings.logDefaults();
        MetaProperties meta = MetaProperties.of(settings.logDirectory(), settings.clusterId(), settings.nodeId());
        this.directory = LogDirectory.open(settings.logDirectory(), meta, topic -> defaults, System::currentTimeMillis);
        this.serverLoops = new MultiThreadIoEventLoopGroup(
                settings.number("num.network.threads", 3), Threads.named("network"), NioIoHandler.newFactory());
        this.peerLoops = new MultiThreadIoEventLoopGroup(1, Threads.named("peers"), NioIoHandler.newFactory());
        this.network = new NetworkServer(
                serverLoops,
                settings.number("socket.request.max.bytes", MAX_REQUEST_BYTES),
                settings.duration("connections.max.idle.ms", 600_000));
        this.machine = new BrokerMachine(directory, this::serve, onFatalError);
        this.thread = new CoreThread("broker-" + settings.nodeId(), machine, onFatalError);
        this.controller = new ControllerClient(
                settings.nodeId(),
                meta.clusterId(),
                controllerAddress,
                settings.number("controller.socket.timeout.ms", 30_000),
                peerLoops,
                thread);
        this.leaders = new LeaderClient(
                settings.nodeId(),
                settings.listeners().interBroker(),
                settings.number("replica.socket.timeout.ms", 30_000),
                peerLoops,
                thread,
                machine::image,
                controller);
        DiskLogs logs = new DiskLogs(directory, defaults, machine::image);
        this.node = new BrokerNode(
                new Registration(
                        settings.nodeId(),
                        Uuid.randomUuid().toString(),
                        directory.previousBrokerEpoch().orElse(-1),
                        settings.rack(),
                        bind()),
                settings.duration("broker.heartbeat.interval.ms", 2000),
                settings.replicas(),
                settings.behaviour(),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                logs,
                leaders,
                controller,
                LoggerFactory.getLogger(Replicas.class));
        this.core = new BrokerCore(thread, node);
        this.metrics = new BrokerMetrics(core);
        this.groups = new LocalGroups(
                core,
                new GroupCoordinator(
                        settings.groups(),
                        new SystemClock(),
                        () -> UUID.randomUUID().toString()),
                settings.number("offsets.commit.timeout.ms", 5000));
        this.transactions = new LocalTransactions(
                groups, settings.transactions(), leaders::sendRequest, new ProducerIds(core, controller)::next);
        machine.attach(node, logs, List.of(groups::tick, transactions::tick));
        this.housekeeping = new Housekeeping(directory, core, settings, onFatalError);
    }

    /** Binds the listeners and returns the endpoints to register with the controller. */
    private List<Endpoint> bind() {
        List<Endpoint> advertised = settings.listeners().advertised();
        for (Endpoint bound : settings.listeners().broker()) {
            int port;
            try {
                port = network.bind(bound);
            } catch (KafkaException e) {
                network.close();
                Threads.shutdown(serverLoops);
                Threads.shutdown(peerLoops);
                directory.abandon();
                throw e;
            }
            ports.put(bound.listener(), port);
            Endpoint configured = advertised.get(advertisedEndpoints.size());
            advertisedEndpoints.add(new Endpoint(
                    bound.listener(),
                    configured.host().isEmpty() ? "localhost" : configured.host(),
                    configured.port() == 0 ? port : configured.port()));
        }
        return advertisedEndpoints;
    }

    /**
     * Starts a broker. It serves requests once the controller has unfenced it; see {@link #ready}.
     *
     * @param onFatalError called on a failure after which the process must exit
     */
    public static BrokerServer start(ServerSettings settings, Consumer<Throwable> onFatalError) {
        return start(settings, settings.controllerAddress(), onFatalError);
    }

    /** Starts a broker with an explicit controller address, for a controller that is bound to an ephemeral port. */
    static BrokerServer start(
            ServerSettings settings, InetSocketAddress controllerAddress, Consumer<Throwable> onFatalError) {
        BrokerServer server = new BrokerServer(settings, controllerAddress, onFatalError);
        try {
            server.serveMetrics();
            server.housekeeping.start();
        } catch (RuntimeException e) {
            server.kill();
            throw e;
        }
        server.thread.start();
        return server;
    }

    /** Serves metrics on {@code sunder.metrics.address} if {@code sunder.metrics.port} is set. */
    private void serveMetrics() {
        int port = settings.number("sunder.metrics.port", -1);
        if (port >= 0) {
            LOG.info("Serving metrics on port {}", metrics.serve(settings.metricsAddress(), port));
        }
    }

    /** Returns the metrics port, if metrics are served. */
    public OptionalInt metricsPort() {
        return metrics.port();
    }

    /** Returns a future that completes when the broker serves requests. */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /** Returns the advertised address of the first listener as {@code HOST:PORT}. */
    public String bootstrapServers() {
        return Utils.formatAddress(
                advertisedEndpoints.get(0).host(), advertisedEndpoints.get(0).port());
    }

    /** Returns the bound port of a listener. */
    public int port(String listener) {
        return ports.get(listener);
    }

    /** Starts serving requests. Called once the broker is unfenced and has caught up with the metadata. */
    private void serve() {
        network.accept(new ApiTable(handlers(), settings.features()));

        settings.warnings().forEach(LOG::warn);
        LOG.info(
                "Broker server started: broker {} of cluster {} serves {}",
                settings.nodeId(),
                directory.meta().clusterId(),
                ports);
        ready.complete(null);
    }

    private Map<ApiKeys, RequestHandler> handlers() {
        TopicCreation creation = new TopicCreation(settings.nodeId(), settings.internalTopics(), controller);
        OffsetQueries offsets = new OffsetQueries(core);
        Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);
        handlers.put(ApiKeys.PRODUCE, new ProduceHandler(core, transactions, settings.behaviour()));
        handlers.put(
                ApiKeys.FETCH,
                new FetchHandler(
                        core, settings.number("fetch.max.bytes", 55 << 20), settings.rackAwareReads(), metrics));
        handlers.put(ApiKeys.LIST_OFFSETS, offsets::list);
        handlers.put(ApiKeys.OFFSET_FOR_LEADER_EPOCH, offsets::epochEnds);
        handlers.put(
                ApiKeys.METADATA,
                new MetadataHandler(
                        core, directory.meta().clusterId(), settings.nodeId(), settings.autoCreateTopics(), creation));
        handlers.put(ApiKeys.FIND_COORDINATOR, new FindCoordinatorHandler(core, creation));
        handlers.put(ApiKeys.DELETE_RECORDS, new LogRequests(core)::deleteRecords);
        handlers.put(ApiKeys.DESCRIBE_PRODUCERS, new LogRequests(core)::describeProducers);
        handlers.putAll(
                new DescribeHandlers(core, directory, settings.nodeId(), settings.values(), settings.logDefaults())
                        .handlers());
        handlers.putAll(CoordinatorApis.of(
                groups, transactions, call -> creation.createAsync(call, List.of(Topic.GROUP_METADATA_TOPIC_NAME))));
        FORWARDED.forEach(
                api -> handlers.put(api, call -> controller.forward(call).thenApply(Optional::of)));
        return handlers;
    }

    /** Performs a controlled shutdown: hands over leadership, then stops cleanly. */
    @Override
    public void close() {
        thread.execute(node::stop);
        machine.awaitShutdownAllowed(settings.shutdownTimeoutMs());
        network.close();
        housekeeping.close();
        housekeeping.checkpoint();
        thread.close();
        stopClients();
        directory.close(node.brokerEpoch());
        LOG.info("broker {} has stopped", settings.nodeId());
    }

    /** Stops as in a crash, without flushing or notifying the controller. */
    public void kill() {
        network.close();
        housekeeping.close();
        thread.close();
        stopClients();
        directory.abandon();
    }

    private void stopClients() {
        metrics.close();
        leaders.close();
        controller.close();
        Threads.shutdown(serverLoops);
        Threads.shutdown(peerLoops);
    }

    /** The system clocks, for the group coordinator. */
    private static final class SystemClock implements GroupClock {
        @Override
        public long nowMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis();
        }
    }
}
