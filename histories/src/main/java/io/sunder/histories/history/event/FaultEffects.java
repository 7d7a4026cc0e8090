package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.FieldNames;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.TopicIncarnations;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The effects of a fault and their targets, as recorded in the field {@code effects} of its begin event:
 * {@code {"crash":[2],"data-loss":[2]}}. These effects can excuse an anomaly while the fault is active, so they must
 * not list unaffected targets. The checker corrects them by the recorded exits of the nodes.
 */
public final class FaultEffects {
    /** One effect of a fault. Its name in files is the constant in kebab case, such as {@code data-loss}. */
    public enum Effect {
        /** Messages on these links, such as {@code 2>1} or {@code client>1}, are lost, held or delayed. */
        PARTITION(
                false,
                "cut",
                "blackhole",
                "stall",
                "delay",
                "packet-loss",
                "throttle",
                "limit",
                "reset",
                "hold",
                "drop",
                "close",
                "partition",
                "isolate",
                "halves",
                "bridge",
                "majority-ring"),
        /** Requests on these links get an error that their receiver has not sent. */
        INJECTED_ERROR(false),
        /** These nodes are disconnected from a controller, so they may not learn of a new leader. */
        CONTROLLER_PARTITION(true),
        /** The processes of these nodes are killed, or halt without a shutdown. */
        CRASH(true, "kill", "lose-unflushed", "wipe", "corrupt"),
        /** These nodes are, or will be, shut down gracefully, and serve requests until they exit. */
        SHUTDOWN(true, "stop", "restart", "rolling-restart", "upgrade", "disk-full"),
        /** The processes of these nodes may exit although Sunder does not terminate them. */
        EXIT(true, "disk-full"),
        /** These nodes do nothing from the witness to the heal. If they may run in between, use {@link #SLOWDOWN}. */
        PAUSE(true, "pause"),
        /** Some threads of these nodes are delayed while others run, so a node may fail to respond or may go on. */
        SLOWDOWN(true),
        /** These nodes lose data on disk. */
        DATA_LOSS(true, "lose-unflushed", "wipe"),
        /** The data loss of these nodes is limited to the writes that they had not fsynced. */
        POWER_LOSS(true),
        /** Data on the disks of these nodes is corrupted, and the nodes may restart with it. */
        CORRUPTION(true, "corrupt"),
        /** One of several log directories of these brokers is inaccessible. They must serve their other replicas. */
        LOG_DIR_FAILURE(true),
        /** These brokers move replicas between their log directories. That excuses nothing. */
        LOG_DIR_MOVE(true),
        /** The clocks of these nodes are wrong, so they may misjudge the age of a record. */
        CLOCK_SKEW(true, "clock-skew"),
        /** These partitions are reassigned. A node that is removed from a partition deletes its log. */
        REASSIGNMENT(false, "reassign"),
        /**
         * The topic of these partitions is deleted. Unlike other effects, it applies to one
         * {@linkplain TopicIncarnations incarnation}.
         */
        TOPIC_DELETION(false),
        /** The maximum size of the segments of these topics is changed. That excuses nothing. */
        SEGMENT_RESIZE(false),
        /** A leader election within the ISR is requested for these partitions. */
        ELECTION(false),
        /** A leader election is requested for these partitions, outside the ISR if necessary. */
        UNCLEAN_ELECTION(false, "elect-unclean");

        private final boolean onNodes;

        /** The fault kinds that imply this effect, for events without {@code effects}, as other tools write them. */
        @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
        private final List<String> impliedBy;

        Effect(boolean onNodes, String... impliedBy) {
            this.onNodes = onNodes;
            this.impliedBy = List.of(impliedBy);
        }

        private String json() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns this effect on the given links, partitions or node ids, or no effect if there are none. */
        public FaultEffects on(Collection<?> affected) {
            Map<Effect, List<String>> one = new LinkedHashMap<>();
            if (!affected.isEmpty()) {
                one.put(this, affected.stream().map(String::valueOf).distinct().toList());
            }
            return new FaultEffects(one, Map.of());
        }
    }

    /** A fault that does not partition, stop or pause a node, or destroy its data. */
    public static final FaultEffects NONE = new FaultEffects(Map.of(), Map.of());

    private static final Pattern ID = Pattern.compile("\\d{1,9}");
    private static final Pattern LINK = Pattern.compile("\\d{1,9}>\\d{1,9}");

    private static final Pattern CLIENT_GROUP =
            Pattern.compile("^" + ClientGroupNames.end(ClientGroupNames.NAME) + ">");
    private static final String RECORD_DELETION = "record-deletion";

    private static final FieldNames NAMES =
            new FieldNames(Stream.concat(Stream.of(Effect.values()).map(Effect::json), Stream.of(RECORD_DELETION))
                    .toList());

    private final Map<Effect, List<String>> affected;
    private final Map<String, Long> deletedBefore;

    private FaultEffects(Map<Effect, List<String>> affected, Map<String, Long> deletedBefore) {
        this.affected = Collections.unmodifiableMap(affected);
        this.deletedBefore = new TreeMap<>(deletedBefore);
    }

    /** Returns the effect of a request to delete the records below an offset, which is given by partition. */
    public static FaultEffects deletingBefore(Map<String, Long> offsets) {
        return new FaultEffects(Map.of(), offsets);
    }

    /** Returns the effects of a fault whose event has none, from its kind. An unknown kind has no effects. */
    public static FaultEffects implied(String kind, List<String> targets) {
        List<String> links = targets.stream().map(LinkNames::recorded).toList();
        return Stream.of(Effect.values())
                .map(effect -> effect.on(defaultTargets(effect, kind, links)))
                .reduce(NONE, FaultEffects::and);
    }

    private record Deletion(long before, String partition) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static FaultEffects ofJson(ObjectNode recorded) {
        NAMES.rejectMisspelt(recorded.propertyNames());
        Map<String, Long> offsets = StrictJson.list(recorded, RECORD_DELETION, Deletion.class).stream()
                .collect(Collectors.toMap(Deletion::partition, Deletion::before, Math::max));
        return Stream.of(Effect.values())
                .map(effect -> effect.on(StrictJson.list(recorded, effect.json(), JsonNode.class).stream()
                        .map(target -> recordedTarget(effect, target))
                        .toList()))
                .reduce(deletingBefore(offsets), FaultEffects::and);
    }

    private static String recordedTarget(Effect effect, JsonNode target) {
        String name = StrictJson.identifier(target, effect.json());
        if (!effect.onNodes) {
            return effect == Effect.PARTITION ? LinkNames.recorded(name) : name;
        } else if (!ID.matcher(name).matches()) {
            throw StrictJson.invalid(effect.json(), "a list of node ids", target);
        }
        return Integer.valueOf(name).toString();
    }

    private static List<String> defaultTargets(Effect effect, String kind, List<String> targets) {
        if (effect == Effect.CONTROLLER_PARTITION) {
            // A node at either end of a link may have lost a controller. Clients are not nodes.
            return targets.stream()
                    .filter(target -> Effect.PARTITION.impliedBy.contains(kind))
                    .filter(target ->
                            !target.contains(">") || LINK.matcher(target).matches())
                    .flatMap(target -> ids(target, Integer.MAX_VALUE))
                    .toList();
        }
        if (!effect.impliedBy.contains(kind)) {
            return List.of();
        }
        return effect.onNodes
                ? targets.stream().flatMap(target -> ids(target, 1)).toList()
                : targets;
    }

    /** Returns the first {@code limit} ids in a name such as {@code broker-2}. */
    private static Stream<String> ids(String target, int limit) {
        return ID.matcher(target)
                .results()
                .limit(limit)
                .map(found -> Integer.valueOf(found.group()).toString());
    }

    /** Returns the union of two instances that have no effect in common. */
    public FaultEffects and(FaultEffects other) {
        Map<Effect, List<String>> both = new LinkedHashMap<>(affected);
        both.putAll(other.affected);
        Map<String, Long> offsets = new TreeMap<>(deletedBefore);
        offsets.putAll(other.deletedBefore);
        return new FaultEffects(both, offsets);
    }

    /** Returns these effects without those on nodes that fail a test, which takes the effect and the node's id. */
    public FaultEffects retaining(BiPredicate<Effect, Integer> test) {
        return affected.entrySet().stream()
                .map(one -> one.getKey()
                        .on(one.getValue().stream()
                                .filter(name -> !one.getKey().onNodes || test.test(one.getKey(), Integer.valueOf(name)))
                                .toList()))
                .reduce(deletingBefore(deletedBefore), FaultEffects::and);
    }

    /** Returns the value of the field {@code effects}. Effects without targets are omitted. */
    @JsonValue
    public Map<String, List<?>> json() {
        Map<String, List<?>> json = new LinkedHashMap<>();
        affected.forEach((effect, names) -> json.put(
                effect.json(),
                effect.onNodes ? names.stream().map(Integer::valueOf).toList() : names));
        if (!deletedBefore.isEmpty()) {
            json.put(
                    RECORD_DELETION,
                    deletedBefore.entrySet().stream()
                            .map(one -> new TreeMap<String, Object>(
                                    Map.of("partition", one.getKey(), "before", one.getValue())))
                            .toList());
        }
        return json;
    }

    /** Returns the offset below which the fault may have deleted a partition's records, or 0. */
    public long deletedBefore(String partition) {
        return deletedBefore.getOrDefault(partition, 0L);
    }

    /** Returns whether any of the given effects applies to any target. */
    public boolean any(Effect... effects) {
        return Arrays.stream(effects).anyMatch(affected::containsKey);
    }

    /** Returns whether any of the given effects applies to a node. */
    public boolean on(int node, Effect... effects) {
        return Arrays.stream(effects).anyMatch(effect -> on(Integer.toString(node), effect));
    }

    /** Returns whether an effect applies to a partition or a link. */
    public boolean on(String name, Effect effect) {
        return affected.getOrDefault(effect, List.of())
                .contains(effect == Effect.TOPIC_DELETION ? name : TopicIncarnations.kafkaName(name));
    }

    /** Returns whether any effect applies to a node, or to its link to one of some peers. */
    public boolean disturbs(int node, Set<Integer> peers) {
        return on(node, Effect.values()) || peers.stream().anyMatch(peer -> on(node + ">" + peer, Effect.PARTITION));
    }

    /** Returns whether any effect applies to a partition, or {@linkplain #disturbs disturbs} one of some nodes. */
    public boolean affects(String partition, Set<Integer> nodes, Set<Integer> replicas) {
        return Stream.of(Effect.values()).anyMatch(effect -> on(partition, effect))
                || nodes.stream().anyMatch(node -> disturbs(node, replicas));
    }

    /**
     * Returns whether the fault could make a broker lose a record of a partition. It could, unless all its effects are
     * on other partitions or on the links of clients.
     */
    public boolean threatens(String partition) {
        return equals(NONE)
                || deletedBefore.containsKey(partition)
                || affected.entrySet().stream().anyMatch(one -> switch (one.getKey()) {
                    case PARTITION, INJECTED_ERROR ->
                        !one.getValue().stream().allMatch(link -> link.contains("client"));
                    case REASSIGNMENT, TOPIC_DELETION, ELECTION, UNCLEAN_ELECTION -> on(partition, one.getKey());
                    default -> true;
                });
    }

    /** Returns whether a partition effect applies to anything other than links between two nodes. */
    public boolean partitionsClients() {
        return !clientEnds(Effect.PARTITION).isEmpty();
    }

    /**
     * Returns the clients that an effect on links hits, by the {@linkplain ClientGroupNames start} of their links.
     * A target that is neither a link between two nodes nor that of a group counts for the clients without a group.
     */
    public Set<String> clientEnds(Effect effect) {
        return affected.getOrDefault(effect, List.of()).stream()
                .filter(link -> !LINK.matcher(link).matches())
                .map(link -> link.contains(">") && ClientGroupNames.ofEnd(link).isPresent()
                        ? link.substring(0, link.indexOf('>'))
                        : ClientGroupNames.UNGROUPED)
                .collect(Collectors.toSet());
    }

    /** Returns whether a node gets errors that another node has not sent. */
    public boolean misleadsNode() {
        return affected.getOrDefault(Effect.INJECTED_ERROR, List.of()).stream().anyMatch(LINK.asMatchPredicate());
    }

    /** Returns the ids of the nodes to which an effect applies, or of those at the ends of its links. */
    public List<Integer> nodes(Effect effect) {
        return affected.getOrDefault(effect, List.of()).stream()
                .flatMap(target -> ids(CLIENT_GROUP.matcher(target).replaceFirst(""), 2))
                .map(Integer::valueOf)
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FaultEffects effects
                && affected.equals(effects.affected)
                && deletedBefore.equals(effects.deletedBefore);
    }

    @Override
    public int hashCode() {
        return Objects.hash(affected, deletedBefore);
    }

    @Override
    public String toString() {
        return json().toString();
    }
}
