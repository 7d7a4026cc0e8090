package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/** Other replicas for a partition; the heal gives it the old ones. Its witness: the move is under way, or done. */
public record ReassignFault(String key, Goal goal) implements Fault {
    static final FaultKind KIND = FaultKind.of(
            "reassign",
            "moves a partition to other brokers, then back: partition, to",
            "{partition: orders-0, to: rotate}",
            ReassignFault::read);

    /** Which replicas the partition gets. */
    public sealed interface Goal {}

    /** These brokers, the preferred leader first. */
    public record Replicas(List<Integer> ids) implements Goal {
        public Replicas {
            ids = List.copyOf(ids);
        }
    }

    /** Goals that depend on where the partition is. */
    public enum Move implements Goal {
        /** Each replica moves on to the next broker, and the last broker's to the first. */
        ROTATE,
        /** As many brokers as before, drawn from the run's seed, and not the same in the same order. */
        RANDOM;

        /**
         * The replicas that it shall have, the preferred leader first.
         *
         * @param now those that it has
         * @param brokers all that there are
         * @throws FaultException if there is no other place
         */
        List<Integer> from(List<Integer> now, List<Integer> brokers, RandomGenerator random) {
            List<Integer> sorted = brokers.stream().sorted().toList();
            if (sorted.size() < 2) {
                throw new FaultException("there is no broker besides " + sorted + " that a partition could move to");
            }
            List<Integer> rotated = now.stream()
                    .map(id -> sorted.get((sorted.indexOf(id) + 1) % sorted.size()))
                    .toList();
            if (this == ROTATE) {
                return rotated;
            }
            List<Integer> drawn = FaultContext.shuffled(sorted, random).stream()
                    .limit(now.size())
                    .toList();
            return drawn.equals(now) ? rotated : drawn;
        }
    }

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entries("partition", "to");
        String key = names.partition(entries.required("partition"));
        return new ReassignFault(key, goal(entries.required("to"), names));
    }

    private static Goal goal(YamlValue to, ClusterNames names) {
        if (!to.isList()) {
            return switch (to.text()) {
                case "rotate" -> Move.ROTATE;
                case "random" -> Move.RANDOM;
                default ->
                    throw to.error("'" + to.text() + "' are no replicas; rotate, random or a list of brokers was"
                            + " expected, as in [2, 3, 1]");
            };
        }
        List<Integer> ids = to.list().stream().map(names::broker).toList();
        if (ids.isEmpty() || new HashSet<>(ids).size() < ids.size()) {
            throw to.error("brokers, each of them once, were expected");
        }
        return new Replicas(ids);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("partition", key);
        value.put("to", goal instanceof Replicas replicas ? replicas.ids() : YamlValue.word((Move) goal));
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return this;
    }

    @Override
    public Optional<Selector> takesAway() {
        return Optional.empty();
    }

    /**
     * While data moves, brokers name the old replicas beside the new ones; the administrator knows which will stay.
     */
    @Override
    public Fault settled(FaultContext context, RandomGenerator random) {
        return goal instanceof Move move && !context.roles().replicas(key).isEmpty()
                ? new ReassignFault(
                        key,
                        new Replicas(move.from(
                                context.administrator().replicas(key),
                                context.roles().brokers(),
                                random)))
                : this;
    }

    @Override
    public Set<ApiKeys> apis() {
        return Set.of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return goal instanceof Replicas wanted ? Optional.of(new Moving(context, key, wanted.ids())) : Optional.empty();
    }

    /** For whoever changes where the replicas are, or which is the preferred one. */
    static FaultContext.Lock placement(FaultContext context, String key) {
        return context.lock("the placement of " + key);
    }

    private static final class Moving implements Injection {
        private final Administrator administrator;
        private final FaultContext.Lock placement;
        private final String key;
        private final List<Integer> wanted;
        private List<Integer> before = List.of();
        private boolean underWay;
        private boolean done;
        private boolean healed;

        Moving(FaultContext context, String key, List<Integer> wanted) {
            this.administrator = context.administrator();
            this.placement = placement(context, key);
            this.key = key;
            this.wanted = wanted;
        }

        @Override
        public List<String> targets() {
            return List.of(key);
        }

        @Override
        public FaultEffects does() {
            return Effect.MOVES.on(List.of(key));
        }

        @Override
        public void begin() {
            placement.take();
            List<Integer> found = administrator.replicas(key);
            if (found.equals(wanted)) {
                throw new FaultException(key + " is on " + wanted + " already");
            }
            // Noted before the order: one whose answer never came may have been taken.
            before = found;
            administrator.reassign(key, wanted);
        }

        @Override
        public Optional<String> witness() {
            if (!before.isEmpty() && !done && !healed) {
                boolean listed = administrator.isReassigning(key);
                underWay |= listed;
                done = !listed && administrator.replicas(key).equals(wanted);
            }
            if (done) {
                return Optional.of(key + " moved from " + before + " to " + wanted);
            }
            return underWay ? Optional.of(key + " was moving from " + before + " to " + wanted) : Optional.empty();
        }

        @Override
        public void heal() {
            if (!before.isEmpty() && !healed) {
                administrator.reassign(key, before);
            }
            healed = true;
            placement.release();
        }
    }
}
