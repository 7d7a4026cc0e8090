package io.sunder.broker.server;

import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.server.ControllerClient.ProducerIdBlock;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;

/** Gives producers their ids, out of blocks that come from the controller. On the core thread. */
final class ProducerIds {
    private final BrokerCore core;
    private final ControllerClient controller;
    private final Queue<CompletableFuture<Long>> waiting = new ArrayDeque<>();
    private ProducerIdBlock block = new ProducerIdBlock(0, 0);
    private boolean asking;

    ProducerIds(BrokerCore core, ControllerClient controller) {
        this.core = core;
        this.controller = controller;
    }

    CompletionStage<Long> next() {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        waiting.add(answer);
        serve();
        return answer;
    }

    private void serve() {
        while (!waiting.isEmpty() && block.count() > 0) {
            long id = block.first();
            block = new ProducerIdBlock(id + 1, block.count() - 1);
            waiting.poll().complete(id);
        }
        if (!waiting.isEmpty() && !asking) {
            asking = true;
            controller
                    .producerIds(core.node().brokerEpoch())
                    .whenComplete((given, failure) -> core.thread().execute(() -> {
                        asking = false;
                        if (failure == null) {
                            block = given;
                            serve();
                        } else {
                            refuseAll(failure);
                        }
                    }));
        }
    }

    /** With an error on which producers ask again. */
    private void refuseAll(Throwable failure) {
        while (!waiting.isEmpty()) {
            waiting.poll()
                    .completeExceptionally(new CoordinatorLoadInProgressException(
                            "no producer ids from the controller: " + failure.getMessage()));
        }
    }
}
