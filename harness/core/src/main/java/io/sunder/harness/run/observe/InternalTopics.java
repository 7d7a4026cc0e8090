package io.sunder.harness.run.observe;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the settings of the coordinators' topics, which decide whether a fault may lose a committed offset or the
 * state of a transaction. A broker creates these topics on first use, usually after the header has been written.
 */
public final class InternalTopics {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopics.class);
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    private InternalTopics() {}

    /** Returns the named topics as they exist, or as they will be created. Omits those whose settings are unknown. */
    public static List<TopicSpec> describe(List<String> names, ClusterView view, RunTopics topics)
            throws InterruptedException {
        List<TopicSpec> described = new ArrayList<>();
        for (String name : names) {
            long partitions = view.partitions().keySet().stream()
                    .filter(partition -> PartitionName.topicOf(partition).equals(name))
                    .count();
            if (partitions == 0) {
                toBeCreated(name, topics.brokerConfiguration()).ifPresent(described::add);
                continue;
            }
            try {
                Map<String, String> config = topics.configuration(name);
                int replicas = view.replicas(name + "-0").size();
                if (config.containsKey(MIN_ISR) && replicas > 0) {
                    described.add(new TopicSpec(name, (int) partitions, replicas, List.of(), config));
                }
            } catch (RunException e) {
                // The user of an existing cluster may not be authorized to describe internal topics.
                LOG.info("{} is checked against the run's contract: {}", name, e.getMessage());
            }
        }
        return described;
    }

    /**
     * Returns the topic that a broker with this configuration creates. The offsets topic inherits the broker's
     * defaults. The transaction log has its own minimum ISR and no unclean elections (TransactionStateManager in
     * Kafka).
     */
    public static Optional<TopicSpec> toBeCreated(String name, Map<String, String> broker) {
        return switch (name) {
            case "__consumer_offsets" -> {
                OptionalInt minIsr = OptionalInt.of(count(broker, MIN_ISR).orElse(1));
                yield topic(name, broker, "offsets.topic", minIsr, broker.getOrDefault(UNCLEAN, "false"));
            }
            case "__transaction_state" ->
                topic(name, broker, "transaction.state.log", count(broker, "transaction.state.log.min.isr"), "false");
            default -> Optional.empty();
        };
    }

    private static Optional<TopicSpec> topic(
            String name, Map<String, String> broker, String prefix, OptionalInt minIsr, String unclean) {
        OptionalInt replicas = count(broker, prefix + ".replication.factor");
        if (replicas.isEmpty() || minIsr.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> config = new HashMap<>(DynamicSettings.inherited(broker));
        config.keySet().retainAll(List.of("flush.messages"));
        config.putAll(
                Map.of(MIN_ISR, Integer.toString(minIsr.getAsInt()), UNCLEAN, unclean, "cleanup.policy", "compact"));
        int partitions = count(broker, prefix + ".num.partitions").orElse(1);
        return Optional.of(new TopicSpec(name, partitions, replicas.getAsInt(), List.of(), config));
    }

    private static OptionalInt count(Map<String, String> broker, String property) {
        String value = broker.getOrDefault(property, "");
        return value.matches("[1-9]\\d{0,8}") ? OptionalInt.of(Integer.parseInt(value)) : OptionalInt.empty();
    }
}
