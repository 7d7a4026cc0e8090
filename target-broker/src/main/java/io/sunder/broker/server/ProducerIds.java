package io.sunder.broker.server;

import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.server.ControllerClient.ProducerIdBlock;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;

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

    CompletionStage<Long> next() {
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
