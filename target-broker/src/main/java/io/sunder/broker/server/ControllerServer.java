package io.sunder.broker.server;

import io.netty.channel.EventLoopGroup;
import io.sunder.broker.log.MetaProperties;
import io.sunder.broker.network.ApiTable;
import io.sunder.broker.network.NetworkServer;
import io.sunder.broker.quorum.ControllerApis;
import io.sunder.broker.quorum.ControllerThread;
import io.sunder.broker.quorum.MetadataLog;
import io.sunder.broker.replica.BrokerState.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running controller. */
final class ControllerServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerServer.class);

    private final MetadataLog log;
    private final ControllerThread controller;
    private final EventLoopGroup loops;
    private final NetworkServer network;
    private final ScheduledExecutorService background;
    private final List<Integer> ports = new ArrayList<>();

    private ControllerServer(ServerSettings settings, Consumer<Throwable> onFatalError) {
        MetaProperties meta = MetaProperties.of(settings.metadataDirectory(), settings.clusterId(), settings.nodeId());
        this.log = MetadataLog.open(settings.metadataDirectory(), meta, System::currentTimeMillis);
        this.controller = new ControllerThread(settings.controllerSettings(), settings.behaviour(), log, onFatalError);
        this.loops = Threads.eventLoops("controller-network", 1);
        this.network = settings.newNetworkServer(loops);
        this.background = Executors.newSingleThreadScheduledExecutor(Threads.named("controller-housekeeping"));
    }

    /** Returns a controller that is serving requests. After {@code onFatalError} is called, the process must exit. */
    static ControllerServer start(ServerSettings settings, Consumer<Throwable> onFatalError) {
        ControllerServer server = new ControllerServer(settings, onFatalError);
        try {
            server.open(settings);
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
        return server;
    }

    private void open(ServerSettings settings) {
        controller.start();
        int partitions = settings.number("num.partitions", 1);
        short replicas = (short) settings.number("default.replication.factor", 1);
        for (Endpoint endpoint : settings.listeners().controller()) {
            ports.add(network.bind(endpoint));
        }
        network.accept(new ApiTable(ControllerApis.of(controller, partitions, replicas)));
        ScheduledFuture<?> unused = background.scheduleWithFixedDelay(log::housekeep, 1, 1, TimeUnit.SECONDS);
        LOG.info(
                "Controller {} of cluster {} is listening on ports {} in epoch {}, at metadata offset {}",
                settings.nodeId(),
                controller.clusterId(),
                ports,
                log.epoch(),
                log.endOffset());
    }

    /** Returns the port of the first listener. */
    int port() {
        return ports.get(0);
    }

    /** Shuts down cleanly. */
    @Override
    public void close() {
        stop();
        log.close();
    }

    /** Stops as in a crash, without flushing. */
    void kill() {
        stop();
        log.abandon();
    }

    private void stop() {
        network.close();
        controller.close();
        Threads.shutdown(background);
        Threads.shutdown(loops);
    }
}
