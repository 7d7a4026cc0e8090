package io.sunder.broker.network;

import io.sunder.broker.replica.BrokerNode;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.Replicas;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/** The broker's state machine and the thread that owns it. What it gives out may be touched on that thread alone. */
public final class BrokerCore {
    private final CoreThread thread;
    private final BrokerNode node;
    private Map<Uuid, String> names = Map.of();
    private long namesAsOf = -1;

    /** Over a broker that belongs to the thread. */
    public BrokerCore(CoreThread thread, BrokerNode node) {
        this.thread = thread;
        this.node = node;
    }

    /** Runs a step on the thread; it completes the answer, now or later. */
    public <T> CompletionStage<T> begin(Consumer<CompletableFuture<T>> step) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                step.accept(answer);
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** Makes a response on the thread, at once. */
    public CompletionStage<Optional<AbstractResponse>> respond(Supplier<AbstractResponse> response) {
        return thread.ask(() -> Optional.of(response.get()));
    }

    /** Its replicas. */
    public Replicas replicas() {
        return node.replicas();
    }

    /** The metadata as the broker knows them; to be read only. */
    public MetadataImage image() {
        return node.image();
    }

    /** The broker itself. */
    public BrokerNode node() {
        return node;
    }

    /** The thread that owns it. */
    public CoreThread thread() {
        return thread;
    }

    /** The replica of a partition, if it leads. */
    public Optional<Partition> led(TopicPartition id) {
        return replicas().partition(id).filter(Partition::leads);
    }

    /** What somebody is told who takes this broker for the leader of a partition, and is wrong. */
    public Errors whyNotLed(TopicPartition id) {
        return image().partition(id).isPresent() ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** The partition of a coordinators' topic to which a group or a transactional id belongs; empty if there is no such topic. */
    public Optional<PartitionRegistration> partitionOf(String topic, String key) {
        int partitions = image().partitions(topic).size();
        return partitions == 0
                ? Optional.empty()
                : image().partition(new TopicPartition(topic, CoordinatorLog.partitionOf(key, partitions)));
    }

    /** The name of a topic; "" if there is none of this id. */
    public String nameOf(Uuid id) {
        if (namesAsOf != image().endOffset()) {
            Map<Uuid, String> now = new HashMap<>();
            image().topics().forEach((name, topic) -> now.put(topic, name));
            names = now;
            namesAsOf = image().endOffset();
        }
        return names.getOrDefault(id, "");
    }

    /** A topic's name from what a request says of it: its name, or its id. */
    public Optional<String> nameOf(String name, Uuid id) {
        String found = name == null || name.isEmpty() ? nameOf(id) : name;
        return found.isEmpty() ? Optional.empty() : Optional.of(found);
    }
}
