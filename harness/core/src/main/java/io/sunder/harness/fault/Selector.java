package io.sunder.harness.fault;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.ProtocolEvent;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Selects the nodes that a fault targets, by id or by a role that is resolved at injection time. */
public sealed interface Selector
        permits Selector.ById,
                Selector.All,
                Selector.OtherThan,
                Selector.ByPartitionRole,
                Selector.ByCoordinator,
                Selector.ByService,
                Selector.ByRack,
                Selector.ByClusterRole,
                NamedSelector,
                InstanceSelector,
                EventSelector {
    /** The forms that {@link #parse} accepts, for messages and help. */
    String FORMS = "a node (2, broker-2), leader(TOPIC-PARTITION), follower(..), followers(..), isr-follower(..),"
            + " last-in-isr(..), coordinator(GROUP), txn-coordinator(ID), rack(NAME), service(NAME), event(ROLE), not(..), controller,"
            + " standby-controller, controller-majority, any, minority or majority";

    /**
     * Returns the selected ids in a stable order, or an empty list if no node currently has the role.
     *
     * @param random chooses among several candidates
     */
    List<Integer> resolve(Roles roles, RandomGenerator random);

    /** Returns the ids of a selector that contains no roles. */
    default List<Integer> ids() {
        throw new IllegalStateException(this + " was never resolved");
    }

    /** Returns the selector as it is written in a schedule. */
    default Object yaml() {
        return toString();
    }

    /** Returns the members of a list, or else this selector alone. */
    default List<Selector> parts() {
        return List.of(this);
    }

    /** Returns the role that a name stands for, or else this selector. */
    default Selector definition() {
        return this;
    }

    /** Returns whether the selector draws among several candidates. */
    default boolean isRandom() {
        return false;
    }

    /** Returns whether the selector can select only controllers. */
    default boolean isController() {
        return false;
    }

    /** Returns whether any of the selected nodes is certainly a controller. */
    default boolean hasController() {
        return parts().stream().anyMatch(Selector::isController);
    }

    /** Returns whether the selector selects followers by their role. */
    default boolean isFollower() {
        return false;
    }

    default boolean isService() {
        return false;
    }

    /** Returns whether the selector selects only instances of the application. */
    default boolean isInstance() {
        return false;
    }

    /** Returns a copy in which each {@code event(ROLE)} is replaced. */
    default Selector mapEventRoles(Function<ProtocolEvent.Role, Selector> replacement) {
        return this;
    }

    /** Returns a selector for these ids of nodes or instances. */
    static Selector of(List<Integer> ids) {
        List<Selector> parts = ids.stream()
                .<Selector>map(id -> InstanceNames.isInstance(id) ? new InstanceSelector(id) : new ById(id))
                .toList();
        return parts.size() == 1 ? parts.get(0) : new All(parts);
    }

    /** Selects a node by id: brokers start at 1, and controllers at 101. */
    record ById(int id) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            return ids();
        }

        @Override
        public List<Integer> ids() {
            return List.of(id);
        }

        @Override
        public Object yaml() {
            return id;
        }

        @Override
        public boolean isController() {
            return Node.Role.of(id) == Node.Role.CONTROLLER;
        }

        @Override
        public boolean isService() {
            return Node.Role.of(id) == Node.Role.SERVICE;
        }

        @Override
        public String toString() {
            return Integer.toString(id);
        }
    }

    /** The union of several selectors. */
    record All(List<Selector> parts) implements Selector {
        public All {
            parts = List.copyOf(parts);
        }

        static All ids(int first, int count) {
            return new All(IntStream.range(first, first + count)
                    .<Selector>mapToObj(ById::new)
                    .toList());
        }

        /** Returns the list of these ids. */
        public static All of(List<Integer> ids) {
            return new All(ids.stream().<Selector>map(ById::new).toList());
        }

        /** Returns a copy of a list of ids and names in which each name is replaced. */
        public All mapNames(UnaryOperator<Selector> replacement) {
            return new All(parts.stream()
                    .flatMap(part -> (part instanceof NamedSelector ? replacement.apply(part) : part).parts().stream())
                    .toList());
        }

        /** Returns an empty list if any part is unresolved, because a subset would be a different fault. */
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            Set<Integer> union = new LinkedHashSet<>();
            for (Selector part : parts) {
                List<Integer> ids = part.resolve(roles, random);
                if (ids.isEmpty()) {
                    return List.of();
                }
                union.addAll(ids);
            }
            return List.copyOf(union);
        }

        @Override
        public List<Integer> ids() {
            return parts.stream().flatMap(part -> part.ids().stream()).toList();
        }

        @Override
        public Selector mapEventRoles(Function<ProtocolEvent.Role, Selector> replacement) {
            return new All(
                    parts.stream().map(part -> part.mapEventRoles(replacement)).toList());
        }

        @Override
        public boolean isFollower() {
            return parts.stream().allMatch(Selector::isFollower);
        }

        @Override
        public boolean isRandom() {
            return parts.stream().anyMatch(Selector::isRandom);
        }

        @Override
        public boolean isInstance() {
            return parts.stream().allMatch(Selector::isInstance);
        }

        @Override
        public boolean isController() {
            return parts.stream().allMatch(Selector::isController);
        }

        @Override
        public Object yaml() {
            return parts.stream().map(Selector::yaml).toList();
        }

        @Override
        public String toString() {
            return parts.stream().map(Selector::toString).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    /** Selects a random broker that another selector does not select. Unresolved while the other is unresolved. */
    record OtherThan(Selector excluded) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            List<Integer> named = excluded.resolve(roles, random);
            List<Integer> others =
                    roles.brokers().stream().filter(id -> !named.contains(id)).toList();
            return named.isEmpty() ? List.of() : draw(others, 1, random);
        }

        @Override
        public boolean isRandom() {
            return true;
        }

        @Override
        public Selector mapEventRoles(Function<ProtocolEvent.Role, Selector> replacement) {
            return new OtherThan(excluded.mapEventRoles(replacement));
        }

        @Override
        public String toString() {
            return "not(" + excluded + ")";
        }
    }

    /** Selects by role in one partition, which is named {@code topic-number}. */
    record ByPartitionRole(PartitionRole role, String partition) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            OptionalInt leader = roles.leader(partition);
            // The last ISR member may be down, in which case the partition has no leader.
            if (leader.isEmpty() && role != PartitionRole.LAST_IN_ISR) {
                return List.of();
            }
            return switch (role) {
                case LEADER -> one(leader);
                case LAST_IN_ISR -> roles.isr(partition).size() == 1 ? roles.isr(partition) : List.of();
                case FOLLOWERS -> without(roles.replicas(partition), leader.getAsInt());
                case FOLLOWER -> draw(without(roles.replicas(partition), leader.getAsInt()), 1, random);
                case ISR_FOLLOWER -> draw(without(roles.isr(partition), leader.getAsInt()), 1, random);
            };
        }

        @Override
        public boolean isFollower() {
            return role != PartitionRole.LEADER && role != PartitionRole.LAST_IN_ISR;
        }

        @Override
        public boolean isRandom() {
            return role == PartitionRole.FOLLOWER || role == PartitionRole.ISR_FOLLOWER;
        }

        private static List<Integer> without(List<Integer> ids, int one) {
            return ids.stream().filter(id -> id != one).sorted().toList();
        }

        @Override
        public String toString() {
            return YamlValue.keyword(role) + "(" + partition + ")";
        }
    }

    /** Roles in a partition. */
    enum PartitionRole {
        /** The leader. */
        LEADER,
        /** A random replica other than the leader. */
        FOLLOWER,
        /** All replicas other than the leader. */
        FOLLOWERS,
        /** A random in-sync replica other than the leader. */
        ISR_FOLLOWER,
        /** The only member of the ISR, even if it is down. Unresolved while the ISR has several members. */
        LAST_IN_ISR
    }

    /** Selects the coordinator of a group or transactional id. */
    record ByCoordinator(CoordinatorRole role, String name) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            return one(roles.coordinator(role, name));
        }

        @Override
        public String toString() {
            return role.keyword() + "(" + name + ")";
        }
    }

    /** The types of coordinator. */
    enum CoordinatorRole {
        /** A consumer group's coordinator. */
        GROUP("coordinator", Capability.CONSUMER_GROUPS),
        /** The coordinator of a transactional id. */
        TRANSACTION("txn-coordinator", Capability.TRANSACTIONS);

        private final String keyword;
        private final Capability capability;

        CoordinatorRole(String keyword, Capability capability) {
            this.keyword = keyword;
            this.capability = capability;
        }

        /** Returns the capability of the targets that have such coordinators. */
        Capability capability() {
            return capability;
        }

        public String keyword() {
            return keyword;
        }
    }

    /** Selects a service of a target file, such as an object store. */
    record ByService(String name) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            return one(roles.service(name));
        }

        @Override
        public boolean isService() {
            return true;
        }

        @Override
        public String toString() {
            return "service(" + name + ")";
        }
    }

    /** Selects all brokers whose {@code broker.rack} has this value. */
    record ByRack(String name) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            return roles.rack(name);
        }

        @Override
        public String toString() {
            return "rack(" + name + ")";
        }
    }

    /** Selects by role in the cluster. */
    record ByClusterRole(ClusterRole role) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            List<Integer> brokers = roles.brokers();
            return switch (role) {
                case CONTROLLER -> one(roles.controller());
                case STANDBY_CONTROLLER -> draw(standbys(roles), 1, random);
                case CONTROLLER_MAJORITY -> majority(roles.voters(), random);
                case ANY -> draw(brokers, 1, random);
                case MINORITY -> draw(brokers, (brokers.size() - 1) / 2, random);
                case MAJORITY -> majority(brokers, random);
            };
        }

        @Override
        public boolean isRandom() {
            return role != ClusterRole.CONTROLLER;
        }

        private static List<Integer> standbys(Roles roles) {
            return roles.controller().stream()
                    .boxed()
                    .flatMap(active -> roles.voters().stream().filter(id -> !id.equals(active)))
                    .toList();
        }

        private static List<Integer> majority(List<Integer> ids, RandomGenerator random) {
            return draw(ids, ids.size() / 2 + 1, random);
        }

        @Override
        public boolean isController() {
            return switch (role) {
                case CONTROLLER, STANDBY_CONTROLLER, CONTROLLER_MAJORITY -> true;
                case ANY, MINORITY, MAJORITY -> false;
            };
        }

        @Override
        public String toString() {
            return YamlValue.keyword(role);
        }
    }

    /** Roles in the cluster. */
    enum ClusterRole {
        /** The active controller. */
        CONTROLLER,
        /** A random voter other than the active controller. */
        STANDBY_CONTROLLER,
        /** A random majority of the voters. */
        CONTROLLER_MAJORITY,
        /** A random broker. */
        ANY,
        /** A random minority of the brokers. */
        MINORITY,
        /** A random majority of the brokers. */
        MAJORITY
    }

    private static List<Integer> one(OptionalInt id) {
        return id.isPresent() ? List.of(id.getAsInt()) : List.of();
    }

    private static List<Integer> draw(List<Integer> ids, int count, RandomGenerator random) {
        return Shuffle.of(ids.stream().sorted().toList(), random).stream()
                .limit(count)
                .sorted()
                .toList();
    }

    /** Parses a selector such as {@code 2}, {@code leader(orders-0)} or {@code any}. Returns empty for invalid text. */
    static Optional<Selector> parse(String text) {
        String trimmed = text.trim();
        OptionalInt id = Node.idOf(trimmed);
        if (id.isPresent()) {
            return Optional.of(new ById(id.getAsInt()));
        }
        if (trimmed.startsWith("not(") && trimmed.endsWith(")")) {
            return parse(trimmed.substring("not(".length(), trimmed.length() - 1))
                    .map(OtherThan::new);
        }
        Matcher call = Pattern.compile("([a-z-]+)\\(([^()]+)\\)").matcher(trimmed);
        if (call.matches()) {
            return parseCall(call.group(1), call.group(2));
        }
        return Arrays.stream(ClusterRole.values())
                .filter(role -> YamlValue.keyword(role).equals(trimmed))
                .findFirst()
                .map(ByClusterRole::new);
    }

    private static Optional<Selector> parseCall(String role, String name) {
        if (role.equals("rack")) {
            return Optional.of(new ByRack(name));
        }
        if (role.equals("service")) {
            return Optional.of(new ByService(name));
        }
        if (role.equals(InstanceSelector.KEYWORD)) {
            return InstanceSelector.of(name);
        }
        if (role.equals(EventSelector.KEYWORD)) {
            return EventSelector.of(name);
        }
        Optional<Selector> coordinator = Arrays.stream(CoordinatorRole.values())
                .filter(one -> one.keyword().equals(role))
                .findFirst()
                .map(one -> new ByCoordinator(one, name));
        return coordinator.or(() -> Arrays.stream(PartitionRole.values())
                .filter(one -> YamlValue.keyword(one).equals(role) && name.matches("[A-Za-z0-9._-]+-\\d+"))
                .findFirst()
                .map(one -> new ByPartitionRole(one, name)));
    }
}
