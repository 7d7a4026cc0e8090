package io.sunder.harness.fault;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that a fault may do, whichever nodes its roles turn out to select. Hunts combine faults by it.
 *
 * @param types the effects that the history may record for the fault
 */
public record PossibleEffects(List<Effect> types, List<Detail> details) {
    /** Something that a scenario or a hunt must know, and that {@link Effect} does not tell. */
    public sealed interface Detail {}

    /** Nodes become unreachable. Random schedules prefer to target them again. */
    public record Unreachable(Selector nodes) implements Detail {}

    /** The fault is aimed at the records of partitions, so its witness must come from a link that carries one. */
    public record Traffic(List<String> partitions) implements Detail {}

    /** Settings of the scenario's choice are applied to a topic or, if that is empty, to brokers. */
    public record Settings(Optional<String> topic, Map<String, String> values) implements Detail {}

    /** A topic grows by {@code count} partitions if {@code relative}, and otherwise to that number. */
    public record Growth(String topic, int count, boolean relative) implements Detail {}

    /** The oldest records of a topic are deleted. */
    public record Deletion(String topic) implements Detail {}

    /** The fault's witness shows that compaction or retention has removed records of a topic, even aborted ones. */
    public record Cleaning(String topic) implements Detail {}

    /**
     * The fault changes nothing but the leaders or the replicas of one topic. An existing cluster supports only such
     * faults, besides those on links and the user's commands.
     */
    public record Leadership(String topic) implements Detail {
        /** Returns the detail for the topic of a partition. */
        public static Leadership ofPartition(String partition) {
            return new Leadership(PartitionName.topicOf(partition));
        }
    }

    /** A detail without values. */
    public enum Trait implements Detail {
        /** Only instances of the application are affected, so the target need not support the fault. */
        ON_INSTANCES,
        /** A broker restarts with an empty log directory. */
        EMPTY_LOG_DIR,
        /** The rest of the cluster can recover while the fault is active, as it can if nodes are terminated. */
        OUTAGE,
        /** Until it begins, a simulation is the same as without it. */
        UNOBTRUSIVE
    }

    public PossibleEffects {
        types = List.copyOf(types);
        details = List.copyOf(details);
    }

    public static PossibleEffects of(Effect... types) {
        return new PossibleEffects(List.of(types), List.of());
    }

    /** Returns effects that make nodes or instances unreachable. */
    public static PossibleEffects disabling(Selector nodes, Effect... types) {
        return of(types).with(new Unreachable(nodes));
    }

    public PossibleEffects with(Detail detail) {
        return new PossibleEffects(
                types, Stream.concat(details.stream(), Stream.of(detail)).toList());
    }

    public PossibleEffects withIf(boolean condition, Detail detail) {
        return condition ? with(detail) : this;
    }

    /** Returns whether the fault may have any of these effects. */
    public boolean include(Effect... any) {
        return Stream.of(any).anyMatch(types::contains);
    }

    public boolean has(Trait trait) {
        return details.contains(trait);
    }

    /** Returns the details of one type. */
    public <T extends Detail> Stream<T> details(Class<T> type) {
        return details.stream().filter(type::isInstance).map(type::cast);
    }
}
