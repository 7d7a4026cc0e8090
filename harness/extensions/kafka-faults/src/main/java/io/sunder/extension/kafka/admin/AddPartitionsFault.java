package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.RunningTopics;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Adds partitions to a topic. The clients use them at once, and the witness is the controller's response. Partitions
 * cannot be removed, so the heal only repeats a request whose outcome is unknown.
 *
 * @param count the new number of partitions, or the number to add if {@code relative}
 */
public record AddPartitionsFault(String topic, int count, boolean relative) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "add-partitions",
                    "adds partitions to a topic for the rest of the run: topic, to or by",
                    "{topic: orders, to: 4}",
                    MappingSyntax.of(
                                    key("topic", ScalarSyntax.TEXT, "The topic that grows.")
                                            .required(),
                                    key("to", ScalarSyntax.integer(2, 1_000), "The new number of partitions."),
                                    key("by", ScalarSyntax.integer(1, 1_000), "The number of partitions to add."))
                            .exactlyOne("to", "by"),
                    AddPartitionsFault::read)
            .worded("partitions are added to {topic}")
            .excludedFromRandom("it cannot be undone");

    private static Fault read(Entries entries, ClusterNames names) {
        String topic = names.topic(entries.required("topic"));
        if (entries.has("by")) {
            return new AddPartitionsFault(topic, entries.integer("by"), true);
        }
        int count = entries.integer("to");
        if (names.isKnown(topic + "-" + (count - 1))) {
            throw entries.required("to")
                    .error("the topic '" + topic + "' has at least " + count + " partitions already");
        }
        return new AddPartitionsFault(topic, count, false);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("topic", topic, relative ? "by" : "to", count);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of().with(new PossibleEffects.Growth(topic, count, relative)),
                new Requirement.Api(ApiKeys.CREATE_PARTITIONS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return !context.topics().isReadyToGrow() || AdminInjection.areTopicsLocked(context)
                ? Optional.empty()
                : Optional.of(new GrowthInjection(context));
    }

    private final class GrowthInjection extends AdminInjection {
        private final RunningTopics topics;
        private int before;
        private OptionalInt pending = OptionalInt.empty();

        GrowthInjection(FaultContext context) {
            super(context, List.of(topic), FaultEffects.NONE);
            this.topics = context.topics();
        }

        @Override
        public void start() {
            lockTopics();
            before = topics.partitions(topic).size();
            int target = relative ? before + count : count;
            if (target <= before) {
                throw new FaultException("the topic " + topic + " has " + before + " partitions already");
            }
            if (target > topics.maxPartitions(topic)) {
                throw new FaultException("the clients are prepared for " + topics.maxPartitions(topic)
                        + " partitions of " + topic + "; add this fault to the scenario's faults");
            }
            pending = OptionalInt.of(target);
            heal();
        }

        @Override
        public void heal() {
            pending.ifPresent(target -> {
                topics.prepareToGrow();
                administrator.growTo(topic, target);
                topics.grown(topic, target);
                proof = Optional.of("the topic " + topic + " grew from " + before + " to " + target + " partitions");
            });
            pending = OptionalInt.empty();
            unlockAll();
        }
    }
}
