package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.RunningTopics;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Deletes a topic while its clients are running. The heal creates a topic with the same name and another id, and
 * replaces the clients. Groups and transactional ids stay the same. The witness is the controller's response.
 */
public record RecreateTopicFault(String topic) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    key(
                            "recreate-topic",
                            ScalarSyntax.TEXT,
                            "deletes a topic, then creates it again and replaces the clients"),
                    "orders",
                    (value, names) -> new RecreateTopicFault(names.topic(value)))
            .worded("the topic {targets} is deleted", "the topic {targets} exists again")
            .withSynonyms("delete-topic")
            .excludedFromRandom("it cannot be undone");

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return topic;
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.TOPIC_DELETION),
                new Requirement.Api(ApiKeys.DELETE_TOPICS),
                new Requirement.Api(ApiKeys.CREATE_TOPICS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (AdminInjection.areTopicsLocked(context)) {
            return Optional.empty();
        }
        RunningTopics topics = context.topics();
        List<String> partitions = IntStream.range(0, topics.maxPartitions(topic))
                .mapToObj(partition -> topics.historyName(topic + "-" + partition))
                .toList();
        return Optional.of(new RecreationInjection(context, partitions));
    }

    private final class RecreationInjection extends AdminInjection {
        private final RunningTopics topics;
        private Optional<RunningTopics.Recreation> pending = Optional.empty();

        RecreationInjection(FaultContext context, List<String> partitions) {
            super(context, List.of(topic), Effect.TOPIC_DELETION.on(partitions));
            this.topics = context.topics();
        }

        @Override
        public void start() {
            lockTopics();
            pending = Optional.of(topics.recreation(topic));
            proof = Optional.of(deleted(pending.get()));
        }

        /** Deletes again first, because a request that timed out may or may not be applied. */
        @Override
        public void heal() {
            pending.ifPresent(recreation ->
                    proof = Optional.of(deleted(recreation) + " and created with the id " + recreation.create()));
            pending = Optional.empty();
            unlockAll();
        }

        private String deleted(RunningTopics.Recreation recreation) {
            return "the topic " + topic + " with the id " + recreation.delete() + " was deleted";
        }
    }
}
