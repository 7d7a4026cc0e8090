package io.sunder.broker.server;

import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.server.ControllerClient.ProducerIdBlock;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;

/** Assigns producer ids from blocks allocated by the controller. Use it only on the core thread. */
final class ProducerIds {
    private final BrokerCore core;
    private final ControllerClient controller;
    private final Queue<CompletableFuture<Long>> waiting = new ArrayDeque<>();
    private ProducerIdBlock block = new ProducerIdBlock(0, 0);
    private boolean requestInFlight;

    ProducerIds(BrokerCore core, ControllerClient controller) {
        this.core = core;
        this.controller = controller;
    }

    /** Handles InitProducerId. As in Kafka, an idempotent producer always gets a new id with epoch 0. */
    CompletionStage<InitProducerIdResponse> init(Call call, InitProducerIdRequest request) {
        if (request.data().transactionalId() != null) {
            throw new UnsupportedVersionException("this broker does not support transactions");
        }
        return next().thenApply(id -> new InitProducerIdResponse(
                new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0)));
    }

    private CompletionStage<Long> next() {
        CompletableFuture<Long> future = new CompletableFuture<>();
        waiting.add(future);
        serve();
        return future;
    }

    private void serve() {
        while (!waiting.isEmpty() && block.count() > 0) {
            long id = block.first();
            block = new ProducerIdBlock(id + 1, block.count() - 1);
            waiting.poll().complete(id);
        }
        if (!waiting.isEmpty() && !requestInFlight) {
            requestInFlight = true;
            controller
                    .allocateProducerIds(core.node().brokerEpoch())
                    .whenComplete((allocated, failure) -> core.thread().execute(() -> {
                        requestInFlight = false;
                        if (failure == null) {
                            block = allocated;
                            serve();
                        } else {
                            failAll(failure);
                        }
                    }));
        }
    }

    /** Fails all waiting requests with an error that producers retry. */
    private void failAll(Throwable failure) {
        while (!waiting.isEmpty()) {
            waiting.poll()
                    .completeExceptionally(new CoordinatorLoadInProgressException(
                            "failed to get producer ids from the controller: " + failure.getMessage()));
        }
    }
}
