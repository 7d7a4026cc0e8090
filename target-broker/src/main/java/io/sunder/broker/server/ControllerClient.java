package io.sunder.broker.server;

import io.netty.channel.EventLoopGroup;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.NodeConnection;
import io.sunder.broker.quorum.MetadataLog;
import io.sunder.broker.replica.ControllerLink;
import io.sunder.broker.replica.ControllerLink.Heartbeat;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import io.sunder.broker.replica.Peers.Outcome;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.EnvelopeResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A broker's client for the controller. It uses one connection per purpose, so a slow response delays nothing else. */
final class ControllerClient implements ControllerLink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerClient.class);
    private static final int LONG_POLL_MS = 500;
    private static final int RETRY_MS = 50;

    private final int brokerId;
    private final String clusterId;
    private final int timeoutMs;
    private final Executor core;
    private final EventLoopGroup loops;
    private final NodeConnection heartbeats;
    private final NodeConnection metadata;
    private final NodeConnection changes;
    private final NodeConnection forwarding;

    /** Does not connect or resolve the address yet. Outcomes are delivered on the {@code core} executor. */
    ControllerClient(
            ServerSettings settings, String clusterId, InetSocketAddress address, EventLoopGroup loops, Executor core) {
        this.brokerId = settings.nodeId();
        this.clusterId = clusterId;
        this.timeoutMs = settings.number("controller.socket.timeout.ms", 30_000);
        this.core = core;
        this.loops = loops;
        String host = address.getHostString();
        int port = address.getPort();
        this.heartbeats = new NodeConnection(loops, host, port, "broker-" + brokerId + "-heartbeat");
        this.metadata = new NodeConnection(loops, host, port, "raft-client-" + brokerId);
        this.changes = new NodeConnection(loops, host, port, "broker-" + brokerId + "-alter-partition");
        this.forwarding = new NodeConnection(loops, host, port, "broker-" + brokerId + "-forwarding");
    }

    /** Retries while the controller is unreachable, because it may start after the brokers. */
    @Override
    public void register(Registration registration, Outcome<Long> outcome) {
        register(registration, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs), outcome);
    }

    private void register(Registration registration, long deadlineNanos, Outcome<Long> outcome) {
        heartbeats
                .send(ControllerMessages.registration(registration, clusterId), timeoutMs)
                .thenApply(ControllerClient::epochOf)
                .whenComplete((epoch, failure) -> {
                    if (failure == null) {
                        core.execute(() -> outcome.reply(epoch));
                    } else if (System.nanoTime() < deadlineNanos) {
                        LOG.debug("Registration failed: {}", failure.toString());
                        afterBackoff(() -> register(registration, deadlineNanos, outcome));
                    } else {
                        LOG.warn(
                                "Unable to register with the controller at {}: {}",
                                heartbeats.target(),
                                failure.toString());
                        core.execute(outcome::onFailure);
                    }
                });
    }

    private static long epochOf(AbstractResponse response) {
        var data = ((BrokerRegistrationResponse) response).data();
        Errors.forCode(data.errorCode()).maybeThrow();
        return data.brokerEpoch();
    }

    private void afterBackoff(Runnable task) {
        CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, loops)
                .execute(task);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat, Outcome<Heartbeat.Reply> outcome) {
        LeaderClient.deliver(
                heartbeats
                        .send(ControllerMessages.heartbeat(heartbeat), timeoutMs)
                        .thenApply(response -> ControllerMessages.reply((BrokerHeartbeatResponse) response)),
                outcome,
                core);
    }

    /** Polls until there are records. The outcome is either new records or a failure. */
    @Override
    public void metadata(long fromOffset, Outcome<List<MetadataRecord>> outcome) {
        int waitMs = Math.min(LONG_POLL_MS, Math.max(1, timeoutMs / 2));
        metadata.send(ControllerMessages.metadataFetch(brokerId, fromOffset, waitMs), timeoutMs)
                .thenApply(response -> records((FetchResponse) response, fromOffset))
                .whenComplete((records, failure) -> {
                    if (failure != null) {
                        LOG.debug("Metadata fetch failed: {}", failure.toString());
                        afterBackoff(() -> core.execute(outcome::onFailure));
                    } else if (records.isEmpty()) {
                        metadata(fromOffset, outcome);
                    } else {
                        core.execute(() -> outcome.reply(records));
                    }
                });
    }

    private static List<MetadataRecord> records(FetchResponse response, long fromOffset) {
        response.error().maybeThrow();
        var partition = response.data().responses().get(0).partitions().get(0);
        Errors error = Errors.forCode(partition.errorCode());
        if (error != Errors.NONE) {
            LOG.error("The controller rejected the metadata fetch from offset {}: {}", fromOffset, error);
            throw error.exception();
        }
        return MetadataLog.decode((MemoryRecords) partition.records(), fromOffset);
    }

    void alterIsr(AlterIsr call, Map<String, Uuid> topicIds, Outcome<AlterIsrReply> outcome) {
        Uuid topicId = topicIds.get(call.partition().topic());
        if (topicId == null) {
            core.execute(outcome::onFailure);
            return;
        }
        LeaderClient.deliver(
                changes.send(ControllerMessages.alterPartition(call, topicId), timeoutMs)
                        .thenApply(response -> ControllerMessages.reply((AlterPartitionResponse) response)),
                outcome,
                core);
    }

    CompletionStage<ProducerIdBlock> allocateProducerIds(long brokerEpoch) {
        var request = new AllocateProducerIdsRequest.Builder(new AllocateProducerIdsRequestData()
                        .setBrokerId(brokerId)
                        .setBrokerEpoch(brokerEpoch))
                .build(ApiKeys.ALLOCATE_PRODUCER_IDS.latestVersion());
        return changes.send(request, timeoutMs).thenApply(response -> {
            var data = ((AllocateProducerIdsResponse) response).data();
            Errors.forCode(data.errorCode()).maybeThrow();
            return new ProducerIdBlock(data.producerIdStart(), data.producerIdLen());
        });
    }

    /**
     * Forwards a client request to the controller in an Envelope, as brokers do for requests that change metadata.
     *
     * @return the controller's response. If none arrives in time, the stage fails with a Kafka API exception
     *     ({@code NOT_CONTROLLER} or {@code REQUEST_TIMED_OUT}), and the request may or may not have taken effect
     */
    CompletionStage<AbstractResponse> forward(Call call) {
        ByteBuffer wrapped = call.request().serializeWithHeader(call.header());
        EnvelopeRequest envelope = new EnvelopeRequest.Builder(
                        wrapped, new byte[0], call.address().getAddress())
                .build(ApiKeys.ENVELOPE.latestVersion());
        return forwarding
                .send(envelope, timeoutMs)
                .exceptionally(failure -> {
                    throw toApiException(failure);
                })
                .thenApply(response -> {
                    EnvelopeResponse envelopeResponse = (EnvelopeResponse) response;
                    envelopeResponse.error().maybeThrow();
                    return AbstractResponse.parseResponse(envelopeResponse.responseData(), call.header());
                });
    }

    private static ApiException toApiException(Throwable failure) {
        Throwable cause = Errors.maybeUnwrapException(failure);
        return cause instanceof TimeoutException
                ? new TimeoutException(cause.getMessage())
                : new NotControllerException("the controller is unreachable: " + cause.getMessage());
    }

    @Override
    public void close() {
        List.of(heartbeats, metadata, changes, forwarding).forEach(NodeConnection::close);
    }

    record ProducerIdBlock(long first, int count) {}
}
