package io.sunder.harness.fault;

import io.sunder.harness.target.Node;
import io.sunder.harness.yaml.YamlValue;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Which nodes a fault aims at: by id, or by a role that is resolved when the fault strikes. */
public sealed interface Selector {
    /** What {@link #parse} accepts, for messages and help. */
    String FORMS = "a node id (2), leader(TOPIC-PARTITION), follower(..), followers(..), isr-follower(..),"
            + " last-in-isr(..), coordinator(GROUP), txn-coordinator(ID), service(NAME), not(..), controller, any, minority or majority";

    /**
     * The ids, in a stable order; empty if nobody plays the role now.
     *
     * @param random decides where several could
     */
    List<Integer> resolve(Roles roles, RandomGenerator random);

    /** The ids that it names without a role. */
    default List<Integer> ids() {
        throw new IllegalStateException(this + " was never resolved");
    }

    /** As a schedule has it. */
    default Object yaml() {
        return toString();
    }

    /** Whether only controllers can be meant. */
    default boolean isController() {
        return false;
    }

    default boolean isService() {
        return false;
    }

    /** These nodes. */
    static Selector of(List<Integer> ids) {
        return ids.size() == 1
                ? new ById(ids.get(0))
                : new All(ids.stream().<Selector>map(ById::new).toList());
    }

    /** A node by its id: 1.. for brokers, 101.. for controllers. */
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

    /** All nodes of several selectors. */
    record All(List<Selector> parts) implements Selector {
        public All {
            parts = List.copyOf(parts);
        }

        static All ids(int first, int count) {
            return new All(IntStream.range(first, first + count)
                    .<Selector>mapToObj(ById::new)
                    .toList());
        }

        /** The union; empty as soon as one part has nobody, since half of what was meant would be another fault. */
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
        public Object yaml() {
            return parts.stream().map(Selector::yaml).toList();
        }

        @Override
        public String toString() {
            return parts.stream().map(Selector::toString).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    /** One broker that another selector does not name, drawn from the run's seed; nobody while that one names nobody. */
    record OtherThan(Selector excluded) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            List<Integer> named = excluded.resolve(roles, random);
            List<Integer> others =
                    roles.brokers().stream().filter(id -> !named.contains(id)).toList();
            return named.isEmpty() ? List.of() : draw(others, 1, random);
        }

        @Override
        public String toString() {
            return "not(" + excluded + ")";
        }
    }

    /** A role towards one partition; {@code key} is {@code topic-partition}. */
    record ByPartitionRole(PartitionRole role, String key) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            OptionalInt leader = roles.leader(key);
            // The last in the ISR may be gone: then the partition has no leader.
            if (leader.isEmpty() && role != PartitionRole.LAST_IN_ISR) {
                return List.of();
            }
            return switch (role) {
                case LEADER -> one(leader);
                case LAST_IN_ISR -> roles.isr(key).size() == 1 ? roles.isr(key) : List.of();
                case FOLLOWERS -> without(roles.replicas(key), leader.getAsInt());
                case FOLLOWER -> draw(without(roles.replicas(key), leader.getAsInt()), 1, random);
                case ISR_FOLLOWER -> draw(without(roles.isr(key), leader.getAsInt()), 1, random);
            };
        }

        private static List<Integer> without(List<Integer> ids, int one) {
            return ids.stream().filter(id -> id != one).sorted().toList();
        }

        @Override
        public String toString() {
            return YamlValue.word(role) + "(" + key + ")";
        }
    }

    /** Roles towards a partition. */
    enum PartitionRole {
        /** The leader. */
        LEADER,
        /** One replica that isn't the leader, drawn from the run's seed. */
        FOLLOWER,
        /** Every replica that isn't the leader. */
        FOLLOWERS,
        /** One in-sync replica that isn't the leader, drawn from the run's seed. */
        ISR_FOLLOWER,
        /** The only member of the ISR, whether it leads or is gone; nobody while the ISR has more. */
        LAST_IN_ISR
    }

    /** The broker that coordinates something by its name. */
    record ByCoordinated(CoordinatorRole role, String name) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            return one(roles.coordinator(role, name));
        }

        @Override
        public String toString() {
            return role.word() + "(" + name + ")";
        }
    }

    /** Who coordinates. */
    enum CoordinatorRole {
        /** A consumer group's coordinator. */
        GROUP("coordinator"),
        /** The coordinator of a transactional id. */
        TRANSACTION("txn-coordinator");

        private final String word;

        CoordinatorRole(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /** A service of a target file, such as its object store. */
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

    /** A role in the cluster. */
    record ByClusterRole(ClusterRole role) implements Selector {
        @Override
        public List<Integer> resolve(Roles roles, RandomGenerator random) {
            List<Integer> brokers = roles.brokers();
            return switch (role) {
                case CONTROLLER -> one(roles.controller());
                case ANY -> draw(brokers, 1, random);
                case MINORITY -> draw(brokers, (brokers.size() - 1) / 2, random);
                case MAJORITY -> draw(brokers, brokers.size() / 2 + 1, random);
            };
        }

        @Override
        public boolean isController() {
            return role == ClusterRole.CONTROLLER;
        }

        @Override
        public String toString() {
            return YamlValue.word(role);
        }
    }

    /** Roles in the cluster. */
    enum ClusterRole {
        /** The active controller. */
        CONTROLLER,
        /** One broker, drawn from the run's seed. */
        ANY,
        /** Fewer than half of the brokers, drawn from the run's seed. */
        MINORITY,
        /** More than half of the brokers, drawn from the run's seed. */
        MAJORITY
    }

    private static List<Integer> one(OptionalInt id) {
        return id.isPresent() ? List.of(id.getAsInt()) : List.of();
    }

    private static List<Integer> draw(List<Integer> ids, int count, RandomGenerator random) {
        return FaultContext.shuffled(ids.stream().sorted().toList(), random).stream()
                .limit(count)
                .sorted()
                .toList();
    }

    /** Reads {@code 2}, {@code leader(orders-0)}, {@code any} and the like; empty if the text is none of them. */
    static Optional<Selector> parse(String text) {
        String trimmed = text.trim();
        if (trimmed.matches("\\d{1,6}")) {
            return Optional.of(new ById(Integer.parseInt(trimmed)));
        }
        if (trimmed.startsWith("not(") && trimmed.endsWith(")")) {
            return parse(trimmed.substring("not(".length(), trimmed.length() - 1))
                    .map(OtherThan::new);
        }
        Matcher call = Pattern.compile("([a-z-]+)\\(([^()]+)\\)").matcher(trimmed);
        if (call.matches()) {
            return called(call.group(1), call.group(2));
        }
        return Arrays.stream(ClusterRole.values())
                .filter(role -> YamlValue.word(role).equals(trimmed))
                .findFirst()
                .map(ByClusterRole::new);
    }

    private static Optional<Selector> called(String role, String name) {
        if (role.equals("service")) {
            return Optional.of(new ByService(name));
        }
        Optional<Selector> coordinator = Arrays.stream(CoordinatorRole.values())
                .filter(one -> one.word().equals(role))
                .findFirst()
                .map(one -> new ByCoordinated(one, name));
        return coordinator.or(() -> Arrays.stream(PartitionRole.values())
                .filter(one -> YamlValue.word(one).equals(role) && name.matches("[A-Za-z0-9._-]+-\\d+"))
                .findFirst()
                .map(one -> new ByPartitionRole(one, name)));
    }
}
