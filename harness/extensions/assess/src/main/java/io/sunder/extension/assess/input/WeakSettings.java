package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.scenario.TopicSpec;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Notes the settings that can lose data, and that no run on these nodes is sure to expose. */
record WeakSettings(List<Node> nodes, Notes notes) {

    /** Notes each mention of a setting whose value is weaker than that of every tested client and topic. */
    void noteWeakerThanTested(
            Map<Risk, List<DeclaredSetting>> mentions, List<DeclaredClient> clients, List<TopicSpec> topics) {
        mentions.forEach((risk, values) -> {
            long tested = risk.isOfTopics()
                    ? topics.stream()
                            .mapToLong(topic -> weakness(risk, topic))
                            .max()
                            .orElse(0)
                    : clients.stream()
                            .mapToLong(client -> client.weakness(risk))
                            .max()
                            .orElse(0);
            for (DeclaredSetting value : values) {
                long weakness = risk.weakness(value.value());
                String remedy = risk.isOfTopics()
                        ? "declare such a topic in a KafkaTopic, and add that file"
                        : "assess that client without the others";
                if (weakness > tested) {
                    notes.untested(risk.setting + " at " + value.origin() + " was not tested; "
                            + (weakness == Risk.UNKNOWN ? "write one of Kafka's values there" : remedy));
                }
            }
        });
    }

    /** The value of the node that leads counts, and a run does not choose the weakest one to lead. */
    void noteUnequalNodes(List<TopicSpec> topics) {
        noteUnequal(Risk.MIN_ISR, topics, Node::broker, "brokers");
        if (nodes.stream().anyMatch(node -> !node.broker())) {
            noteUnequal(Risk.MIN_ISR, topics, Node::controller, "controllers");
        }
        noteUnequal(Risk.UNCLEAN_ELECTION, topics, Node::controller, "controllers");
    }

    private void noteUnequal(Risk risk, List<TopicSpec> topics, Predicate<Node> hasRole, String role) {
        if (topics.stream()
                .anyMatch(topic -> weaknesses(risk, topic, hasRole).distinct().count() > 1)) {
            notes.untested("the " + role + " differ in " + risk.setting
                    + ", and the weakest need not lead in a run; give all the same value");
        }
    }

    void noteShortRetention(List<Map<String, DeclaredSetting>> topicConfigs) {
        nodes.stream()
                .filter(Node::broker)
                .map(Node::settings)
                .distinct()
                .forEach(broker -> topicConfigs.forEach(topic -> ShortRetention.note(topic, broker, notes)));
    }

    /** If the nodes differ in the default for a topic, the safest of them may be in effect. */
    long weakness(Risk risk, TopicSpec topic) {
        if (risk == Risk.REPLICATION) {
            return risk.weakness(Integer.toString(topic.replicationFactor()));
        }
        return weaknesses(risk, topic, _ -> true).min().orElse(0);
    }

    private LongStream weaknesses(Risk risk, TopicSpec topic, Predicate<Node> hasRole) {
        String ofKafka = KafkaDefinitions.BROKER.defaultOf(risk.setting).orElseThrow();
        return nodes.stream()
                .filter(hasRole)
                .map(node -> node.find(risk.setting).map(DeclaredSetting::value).orElse(ofKafka))
                .mapToLong(ofNode -> risk.weakness(topic.config().getOrDefault(risk.setting, ofNode)));
    }
}
