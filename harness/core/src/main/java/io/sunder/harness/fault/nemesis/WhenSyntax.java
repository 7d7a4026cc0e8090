package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.Condition.Acked;
import io.sunder.harness.fault.nemesis.Condition.Reached;
import io.sunder.harness.fault.nemesis.Condition.Stage;
import io.sunder.harness.fault.nemesis.PartitionCondition.IsrRestored;
import io.sunder.harness.fault.nemesis.PartitionCondition.IsrShrunk;
import io.sunder.harness.fault.nemesis.PartitionCondition.Lag;
import io.sunder.harness.fault.nemesis.PartitionCondition.LeaderChanged;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes a {@link Condition} with its delay, as in the {@code when} of a fault. */
final class WhenSyntax {
    static final KeySyntax DELAY = key(
                    "delay", ScalarSyntax.DURATION, "The time between the trigger and the injection.")
            .orElse(Duration.ZERO);

    private static final String EVENT = "event";

    private static final MappingSyntax LAG = MappingSyntax.of(
            key("partition", NameSyntax.PARTITION, "The partition.").required(),
            key("over", ScalarSyntax.integer(0, Long.MAX_VALUE), "The lag in records that must be exceeded.")
                    .required(),
            key("replica", NameSyntax.BROKER, "The follower. By default, any."));

    private static final MappingSyntax REPLICA = MappingSyntax.withShorthand(
            key("node", NameSyntax.BROKER, "The broker, by its name or its id.")
                    .required()
                    .withSynonyms("broker", "replica"),
            key(
                    "partition",
                    NameSyntax.OBSERVED_PARTITION,
                    "The partition. By default, that in the role of the name."));

    private static final NamedSyntax NAMED_REPLICA = new NamedSyntax("replica", REPLICA);

    private static final List<KeySyntax> KEYS = List.of(
            key(
                            "acked",
                            ScalarSyntax.integer(1, Long.MAX_VALUE),
                            "This many sends are acknowledged: in total, or in a wait since its beginning.")
                    .withSynonyms("acknowledged", "sent", "records"),
            key(
                    "isr-shrunk",
                    NameSyntax.OBSERVED_PARTITION,
                    "The partition has a leader, and a replica outside its ISR."),
            key("isr-restored", NameSyntax.OBSERVED_PARTITION, "All replicas of the partition are in sync again."),
            key("leader-changed", NameSyntax.OBSERVED_PARTITION, "The partition has another leader."),
            key("out-of-isr", NAMED_REPLICA, "The broker is a replica outside the ISR."),
            key("in-isr", NAMED_REPLICA, "The broker is in the ISR."),
            key("leader", NAMED_REPLICA, "The broker leads the partition.").withSynonyms("leads", "elected"),
            key("lag", LAG, "A follower is behind its leader."),
            key("injected", ScalarSyntax.TEXT, "The injection of the fault with this id has begun."),
            key("witnessed", ScalarSyntax.TEXT, "The fault with this id has taken effect."),
            key("healed", ScalarSyntax.TEXT, "The fault with this id is healed."),
            key(
                    "faults",
                    ScalarSyntax.keywords(List.of("healed"), "a state of the other faults"),
                    "All faults that do not wait for this are healed."));

    private WhenSyntax() {}

    /** Returns the syntax of all conditions, given that of a protocol event. */
    static MappingSyntax with(MappingSyntax event) {
        List<KeySyntax> keys = Stream.concat(
                        KEYS.stream(), Stream.of(key(EVENT, event, "The protocol trace shows this event.")))
                .toList();
        return MappingSyntax.of(keys)
                .exactlyOne(keys.stream().map(KeySyntax::name).toArray(String[]::new))
                .and(List.of(DELAY));
    }

    /** Reads the one key besides the delay. The key {@code fault} of an {@code after} means {@code healed}. */
    static Condition read(Entries when, ClusterNames names) {
        YamlValue value = when.required(conditionKey(when));
        return switch (conditionKey(when)) {
            case "acked" -> new Acked(value.number(1, Long.MAX_VALUE));
            case "isr-shrunk" -> new IsrShrunk(names.observedPartition(value));
            case "isr-restored" -> new IsrRestored(names.observedPartition(value));
            case "leader-changed" -> new LeaderChanged(names.observedPartition(value));
            case "lag" -> lag(LAG.entries(value), names);
            case "out-of-isr" -> replica(ReplicaCondition.State.OUT_OF_ISR, value, names);
            case "in-isr" -> replica(ReplicaCondition.State.IN_ISR, value, names);
            case "leader" -> replica(ReplicaCondition.State.LEADER, value, names);
            case EVENT -> EventCondition.read(value, names);
            case "injected" -> new Reached(Stage.INJECTED, value.text());
            case "witnessed" -> new Reached(Stage.WITNESSED, value.text());
            case "faults" -> new Condition.AllHealed();
            default -> new Reached(Stage.HEALED, value.text());
        };
    }

    /** Returns the value that names the awaited fault, for a condition that has one. */
    static YamlValue awaitedFault(Entries when) {
        YamlValue value = when.required(conditionKey(when));
        Optional<Entries> after =
                conditionKey(when).equals(EVENT) ? EventCondition.writtenAfter(value) : Optional.empty();
        return after.map(WhenSyntax::awaitedFault).orElse(value);
    }

    private static String conditionKey(Entries when) {
        return when.byKey().keySet().stream()
                .filter(name -> !name.equals(DELAY.name()))
                .findFirst()
                .orElseThrow(() -> when.owner().error("a condition such as {acked: 500} was expected"));
    }

    private static Condition replica(ReplicaCondition.State state, YamlValue value, ClusterNames names) {
        Entries entries = REPLICA.entries(value);
        Selector node = names.brokerOrName(entries.required("node"));
        String partition = entries.find("partition")
                .map(names::observedPartition)
                .or(() -> ReplicaCondition.partitionOf(node))
                .or(names::onlyPartition)
                .orElseThrow(
                        () -> value.error("the partition is missing, as in {node: " + node + ", partition: orders-0}"));
        return new ReplicaCondition(state, node, partition);
    }

    private static Lag lag(Entries entries, ClusterNames names) {
        return new Lag(
                names.partition(entries.required("partition")),
                entries.find("replica").map(names::brokerOrName),
                entries.number("over"));
    }

    static Map<String, Object> yaml(Condition condition, Duration delay) {
        Map<String, Object> when = condition.yaml();
        when.putAll(YamlMapping.of(DELAY.name(), YamlMapping.unless(Duration.ZERO, delay)));
        return when;
    }
}
