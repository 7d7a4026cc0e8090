package io.sunder.broker.server;

import io.netty.channel.EventLoopGroup;
import io.sunder.broker.network.NodeConnection;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.Peers;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.Peers.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's client for other brokers, with one connection per broker. Call it only on the core thread.
 */
final class LeaderClient implements Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderClient.class);

    private final int brokerId;
    private final String listener;
    private final int timeoutMs;
    private final EventLoopGroup loops;
    private final Executor core;
    private final Supplier<MetadataImage> image;
    private final ControllerClient controller;
    private final Map<Integer, NodeConnection> connections = new HashMap<>();
    private final Set<Integer> unresponsive = ConcurrentHashMap.newKeySet();

    /** Does not connect yet. Outcomes are delivered, and {@code image} is called, on the {@code core} executor. */
    LeaderClient(
            ServerSettings settings,
            EventLoopGroup loops,
            Executor core,
            Supplier<MetadataImage> image,
            ControllerClient controller) {
        this.brokerId = settings.nodeId();
        this.listener = settings.listeners().interBroker();
        this.timeoutMs = settings.number("replica.socket.timeout.ms", 30_000);
        this.loops = loops;
        this.core = core;
        this.image = image;
        this.controller = controller;
    }

    @Override
    public void fetch(int leader, FetchCall call, Outcome<FetchReply> outcome) {
        send(
                leader,
                () -> LeaderMessages.request(call, image.get().topics()),
                response -> LeaderMessages.reply(call, (FetchResponse) response),
                outcome);
    }

    @Override
    public void fetchEpochEndOffsets(int leader, EpochCall call, Outcome<EpochReply> outcome) {
        send(
                leader,
                () -> LeaderMessages.request(call, brokerId),
                response -> LeaderMessages.reply(call, (OffsetsForLeaderEpochResponse) response),
                outcome);
    }

    @Override
    public void alterIsr(AlterIsr call, Outcome<AlterIsrReply> outcome) {
        controller.alterIsr(call, image.get().topics(), outcome);
    }

    private <T> void send(
            int leader, Supplier<AbstractRequest> request, Function<AbstractResponse, T> reply, Outcome<T> outcome) {
        Optional<NodeConnection> connection = connectionTo(leader);
        if (connection.isEmpty()) {
            core.execute(outcome::onFailure);
            return;
        }
        try {
            CompletionStage<T> stage =
                    connection.get().send(request.get(), timeoutMs).thenApply(reply);
            deliver(stage.whenComplete((result, failure) -> logReachability(leader, failure)), outcome, core);
        } catch (InvalidRequestException e) {
            LOG.debug("Not sending a request to broker {}: {}", leader, e.getMessage());
            core.execute(outcome::onFailure);
        }
    }

    /** Logs the first failure of a leader and its recovery, but not the attempts in between. */
    private void logReachability(int leader, @Nullable Throwable failure) {
        if (failure == null && unresponsive.remove(leader)) {
            LOG.info("[ReplicaFetcher replicaId={}, leaderId={}] The leader is responding again", brokerId, leader);
        } else if (failure != null && unresponsive.add(leader)) {
            LOG.warn(
                    "[ReplicaFetcher replicaId={}, leaderId={}] Error in response for fetch request: {}",
                    brokerId,
                    leader,
                    failure.getMessage());
        }
    }

    static <T> void deliver(CompletionStage<T> stage, Outcome<T> outcome, Executor core) {
        stage.whenComplete((reply, failure) -> core.execute(() -> {
            if (failure == null) {
                outcome.reply(reply);
            } else {
                LOG.debug("Request failed: {}", failure.toString());
                outcome.onFailure();
            }
        }));
    }

    private Optional<NodeConnection> connectionTo(int leader) {
        return image.get()
                .broker(leader)
                .flatMap(broker -> Listeners.find(broker.endpoints(), listener))
                .map(endpoint -> connectionTo(leader, endpoint.host(), endpoint.port()));
    }

    /** Reuses the connection to a leader unless the broker has a new address. */
    private NodeConnection connectionTo(int leader, String host, int port) {
        NodeConnection connection = connections.get(leader);
        if (connection == null || !connection.target().equals(host + ":" + port)) {
            if (connection != null) {
                connection.close();
            }
            connection = new NodeConnection(loops, host, port, "broker-" + brokerId + "-fetcher-0");
            connections.put(leader, connection);
        }
        return connection;
    }

    @Override
    public void close() {
        connections.values().forEach(NodeConnection::close);
    }
}
