package io.sunder.broker.network;

import io.sunder.broker.replica.BrokerNode;
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.Replicas;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** The broker's state machine and the core thread that owns it. Use the returned objects only on that thread. */
public final class BrokerCore {
    private final CoreThread thread;
    private final BrokerNode node;

    /** Wraps a broker that is owned by the given thread. */
    public BrokerCore(CoreThread thread, BrokerNode node) {
        this.thread = thread;
        this.node = node;
    }

    /** Runs a task on the core thread. The task completes the future, immediately or later. */
    public <T> CompletionStage<T> submit(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> future = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                task.accept(future);
            } catch (RuntimeException e) {
                future.completeExceptionally(e);
            }
        });
        return future;
    }

    /** Returns a handler that builds its response on the core thread. */
    public <T extends AbstractRequest> RequestHandler handler(BiFunction<Call, T, AbstractResponse> response) {
        return RequestHandler.<T>of((call, request) -> thread.submit(() -> Optional.of(response.apply(call, request))));
    }

    /** Returns a handler that starts on the core thread and may respond later. */
    public <T extends AbstractRequest> RequestHandler asyncHandler(
            BiFunction<Call, T, CompletionStage<? extends AbstractResponse>> response) {
        return RequestHandler.<T>of((call, request) ->
                thread.submit(() -> response.apply(call, request)).thenCompose(stage -> stage.thenApply(Optional::of)));
    }

    /** Returns the replicas hosted by this broker. */
    public Replicas replicas() {
        return node.replicas();
    }

    /** Returns this broker's view of the metadata. Callers must not modify it. */
    public MetadataImage image() {
        return node.image();
    }

    /** Returns the broker's state machine. */
    public BrokerNode node() {
        return node;
    }

    /** Returns the core thread. */
    public CoreThread thread() {
        return thread;
    }

    /** Returns the local replica of a partition if it is the leader. */
    public Optional<LocalPartition> leaderPartition(TopicPartition id) {
        return replicas().partition(id).filter(LocalPartition::isLeader);
    }

    /** Returns the error for a request to a partition that this broker does not lead. */
    public Errors notLeaderError(TopicPartition id) {
        return image().partition(id).isPresent() ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Resolves the name of a topic that a request identifies by name or by id. */
    public Optional<String> nameOf(String name, Uuid id) {
        return name == null || name.isEmpty() ? image().topicName(id) : Optional.of(name);
    }
}
