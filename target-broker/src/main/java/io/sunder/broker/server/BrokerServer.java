package io.sunder.broker.server;

import io.netty.channel.EventLoopGroup;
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
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.Replicas;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running broker: its listeners, core thread and log directory. */
final class BrokerServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerServer.class);
    private static final long TICK_MS = 10;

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
    private final DiskLogs logs;
    private final CoreThread thread;
    private final ControllerClient controller;
    private final LeaderClient leaders;
    private final BrokerNode node;
    private final BrokerCore core;
    private final Housekeeping housekeeping;
    private final BrokerMetrics metrics;
    private final List<Endpoint> advertisedEndpoints = new ArrayList<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CountDownLatch shutdownAllowed = new CountDownLatch(1);

    private BrokerServer(
            ServerSettings settings, InetSocketAddress controllerAddress, Consumer<Throwable> onFatalError) {
        this.settings = settings;
        LogConfig defaults = settings.logDefaults();
        MetaProperties meta = MetaProperties.of(settings.logDirectory(), settings.clusterId(), settings.nodeId());
        this.directory = LogDirectory.open(settings.logDirectory(), meta, topic -> defaults, System::currentTimeMillis);
        this.serverLoops = Threads.eventLoops("network", settings.number("num.network.threads", 3));
        this.peerLoops = Threads.eventLoops("peers", 1);
        this.network = settings.newNetworkServer(serverLoops);
        this.thread = new CoreThread("broker-" + settings.nodeId(), new Machine(onFatalError), onFatalError);
        this.controller = new ControllerClient(settings, meta.clusterId(), controllerAddress, peerLoops, thread);
        this.leaders = new LeaderClient(settings, peerLoops, thread, this::image, controller);
        this.logs = new DiskLogs(directory, defaults, this::image);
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
                Time.SYSTEM::hiResClockMs,
                logs,
                leaders,
                controller,
                LoggerFactory.getLogger(Replicas.class));
        this.core = new BrokerCore(thread, node);
        this.metrics = new BrokerMetrics(core);
        this.housekeeping = new Housekeeping(directory, core, settings, onFatalError);
    }

    private MetadataImage image() {
        return node.image();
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

    /** Starts a broker; see {@link #ready}. After {@code onFatalError} is called, the process must exit. */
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
    OptionalInt metricsPort() {
        return metrics.port();
    }

    /** Returns a future that completes when the controller has unfenced the broker and it serves requests. */
    CompletableFuture<Void> ready() {
        return ready;
    }

    /** Returns the advertised address of the first listener as {@code HOST:PORT}. */
    String bootstrapServers() {
        return Utils.formatAddress(
                advertisedEndpoints.get(0).host(), advertisedEndpoints.get(0).port());
    }

    /** Starts serving requests. Called once the broker is unfenced and has caught up with the metadata. */
    private void serve() {
        network.accept(new ApiTable(handlers()));

        settings.warnings().forEach(LOG::warn);
        LOG.info(
                "Broker server started: broker {} of cluster {} serves {}",
                settings.nodeId(),
                directory.meta().clusterId(),
                ports);
        ready.complete(null);
    }

    private Map<ApiKeys, RequestHandler> handlers() {
        TopicCreation creation = new TopicCreation(settings.nodeId(), controller);
        OffsetQueries offsets = new OffsetQueries(core);
        MetadataHandler metadata = new MetadataHandler(core, directory.meta(), settings.autoCreateTopics(), creation);
        DescribeHandlers describe = new DescribeHandlers(core, directory, settings, settings.logDefaults());
        int maxFetchBytes = settings.number("fetch.max.bytes", 55 << 20);
        Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);
        handlers.put(ApiKeys.PRODUCE, new ProduceHandler(core));
        handlers.put(ApiKeys.FETCH, new FetchHandler(core, maxFetchBytes, settings.rackAwareReads(), metrics));
        handlers.put(ApiKeys.LIST_OFFSETS, core.handler(offsets::list));
        handlers.put(ApiKeys.OFFSET_FOR_LEADER_EPOCH, core.handler(offsets::epochEnds));
        handlers.put(ApiKeys.METADATA, core.handler(metadata::handle));
        handlers.put(ApiKeys.INIT_PRODUCER_ID, core.asyncHandler(new ProducerIds(core, controller)::init));
        handlers.put(ApiKeys.DELETE_RECORDS, core.asyncHandler(new LogRequests(core)::deleteRecords));
        handlers.put(ApiKeys.DESCRIBE_PRODUCERS, core.handler(new LogRequests(core)::describeProducers));
        handlers.put(ApiKeys.DESCRIBE_CLUSTER, core.handler(describe::cluster));
        handlers.put(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, core.handler(describe::topicPartitions));
        handlers.put(ApiKeys.DESCRIBE_CONFIGS, core.handler(describe::configs));
        handlers.put(ApiKeys.DESCRIBE_LOG_DIRS, core.handler(describe::logDirs));
        FORWARDED.forEach(
                api -> handlers.put(api, call -> controller.forward(call).thenApply(Optional::of)));
        return handlers;
    }

    /** Performs a controlled shutdown: hands over leadership, then stops cleanly. */
    @Override
    public void close() {
        thread.execute(node::stop);
        try {
            shutdownAllowed.await(settings.shutdownTimeoutMs(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        network.close();
        housekeeping.close();
        housekeeping.checkpoint();
        thread.close();
        stopClients();
        directory.close(node.brokerEpoch());
        LOG.info("broker {} has stopped", settings.nodeId());
    }

    /** Stops as in a crash, without flushing or notifying the controller. */
    void kill() {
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

    /** Drives the broker's state machine on the core thread. */
    private final class Machine implements CoreThread.Machine {
        private final Consumer<Throwable> onFatalError;
        private boolean served;
        private boolean failed;
        private long settingsOffset;

        Machine(Consumer<Throwable> onFatalError) {
            this.onFatalError = onFatalError;
        }

        @Override
        public void afterBatch() {
            if (image().endOffset() != settingsOffset) {
                settingsOffset = image().endOffset();
                logs.settingsChanged();
            }
            if (!served && !node.fenced()) {
                served = true;
                serve();
            }
        }

        @Override
        public void tick() {
            node.tick();
            if (node.shouldShutDown()) {
                shutdownAllowed.countDown();
            }
            if (!failed && directory.failure().isPresent()) {
                failed = true;
                onFatalError.accept(
                        new KafkaStorageException(directory.failure().get()));
            }
        }

        @Override
        public long nanosToNextTick() {
            long nextMs = Math.min(TICK_MS, node.replicas().nextDeadlineMs() - Time.SYSTEM.hiResClockMs());
            return TimeUnit.MILLISECONDS.toNanos(Math.max(1, nextMs));
        }
    }
}
