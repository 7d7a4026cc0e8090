package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Shuffle;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Reassigns a partition, which may change its replication factor. The heal cancels the move if it is still in progress,
 * and reassigns the partition back. The witness is that the move is in progress or complete.
 */
public record ReassignFault(String partition, Goal goal) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "reassign",
                    "moves a partition to other brokers, then back: partition, to",
                    "{partition: orders-0, to: rotate}",
                    MappingSyntax.of(
                            key("partition", NameSyntax.PARTITION, "The partition.")
                                    .required(),
                            key(
                                            "to",
                                            ChoiceSyntax.listOr(
                                                    new ListSyntax(NameSyntax.BROKER, 1),
                                                    ScalarSyntax.constants(Move.class, "is not a list of brokers")),
                                            "The new replicas, preferred leader first, or how to choose them.")
                                    .required()),
                    ReassignFault::read)
            .worded("{targets} is reassigned", "{targets} is assigned to its former replicas");

    /** The target replicas. */
    public sealed interface Goal {}

    /** An explicit list of brokers, preferred leader first. */
    public record Replicas(Selector.All brokers) implements Goal {
        public Replicas(List<Integer> ids) {
            this(Selector.All.of(ids));
        }

        /** Returns the ids, after the names have been replaced. */
        public List<Integer> ids() {
            return brokers.ids();
        }
    }

    /** Targets that depend on the current assignment. */
    public enum Move implements Goal {
        /** Moves each replica to the next broker, wrapping around after the last. */
        ROTATE,
        /** Draws the same number of replicas from the run's seed. The list differs from the current one. */
        RANDOM;

        /**
         * Returns the target replicas, preferred leader first.
         *
         * @param current the current replicas
         * @param brokers all brokers
         * @throws FaultException if the cluster has only one broker
         */
        List<Integer> from(List<Integer> current, List<Integer> brokers, RandomGenerator random) {
            List<Integer> sorted = brokers.stream().sorted().toList();
            if (sorted.size() < 2) {
                throw new FaultException("there is no broker besides " + sorted + " that a partition could move to");
            }
            List<Integer> rotated = current.stream()
                    .map(id -> sorted.get((sorted.indexOf(id) + 1) % sorted.size()))
                    .toList();
            if (this == ROTATE) {
                return rotated;
            }
            List<Integer> drawn =
                    Shuffle.of(sorted, random).stream().limit(current.size()).toList();
            return drawn.equals(current) ? rotated : drawn;
        }
    }

    private static Fault read(Entries entries, ClusterNames names) {
        String partition = names.partition(entries.required("partition"));
        return new ReassignFault(partition, goal(entries.required("to"), names));
    }

    private static Goal goal(YamlValue to, ClusterNames names) {
        if (!to.isList()) {
            return to.constant(Move.class);
        }
        List<Selector> brokers = to.list().stream().map(names::brokerOrName).toList();
        if (new HashSet<>(brokers).size() < brokers.size()) {
            throw to.error("a list of distinct brokers was expected");
        }
        return new Replicas(new Selector.All(brokers));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "partition",
                partition,
                "to",
                goal instanceof Replicas replicas ? replicas.brokers().yaml() : goal);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return goal instanceof Replicas replicas
                ? new ReassignFault(partition, new Replicas(replicas.brokers().mapNames(replacement)))
                : this;
    }

    /** Reads the replicas with the Admin API, because during a reassignment metadata lists both old and new ones. */
    @Override
    public Fault resolve(FaultContext context, RandomGenerator random) {
        return goal instanceof Move move && !context.roles().replicas(partition).isEmpty()
                ? new ReassignFault(
                        partition,
                        new Replicas(move.from(
                                context.administrator().replicas(partition),
                                context.roles().brokers(),
                                random)))
                : this;
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.REASSIGNMENT)
                        .with(PossibleEffects.Leadership.ofPartition(partition))
                        .with(PossibleEffects.Trait.OUTAGE),
                new Requirement.Api(ApiKeys.ALTER_PARTITION_REASSIGNMENTS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return goal instanceof Replicas target
                ? Optional.of(new ReassignInjection(context, target.ids()))
                : Optional.empty();
    }

    private final class ReassignInjection extends AdminInjection {
        private final List<Integer> target;
        private List<Integer> before = List.of();
        private boolean inProgress;
        private boolean done;
        private boolean healed;

        ReassignInjection(FaultContext context, List<Integer> target) {
            super(context, List.of(partition), Effect.REASSIGNMENT.on(List.of(partition)));
            this.target = target;
        }

        @Override
        public void start() {
            lockAssignment(partition);
            List<Integer> found = administrator.replicas(partition);
            if (found.equals(target)) {
                throw new FaultException(partition + " is already on " + target);
            }
            // Record the old replicas first: a request that times out may still be applied.
            before = found;
            administrator.reassign(partition, target);
        }

        @Override
        public Optional<String> witness() {
            if (!before.isEmpty() && !done && !healed) {
                boolean listed = administrator.isReassigning(partition);
                inProgress |= listed;
                done = !listed && administrator.replicas(partition).equals(target);
            }
            if (done) {
                return Optional.of(partition + " moved from " + before + " to " + target);
            }
            return inProgress
                    ? Optional.of(partition + " was moving from " + before + " to " + target)
                    : Optional.empty();
        }

        @Override
        public void heal() {
            if (!before.isEmpty() && !healed) {
                // The controller rejects this if the move is complete, or if no old replica could lead.
                administrator.alterReassignments(Map.of(partition, Optional.empty()));
                administrator.reassign(partition, before);
                if (!healCheck.awaitEnd(this::isStillMoved)) {
                    throw new AdminException(partition + " is still assigned to " + administrator.replicas(partition)
                            + " instead of " + before);
                }
            }
            healed = true;
            unlockAll();
        }

        /** The move back need not be complete: the run waits for that when it waits for the recovery. */
        private boolean isStillMoved() {
            List<Integer> now = administrator.replicas(partition);
            return now.equals(target) || !Set.copyOf(now).equals(Set.copyOf(before));
        }
    }
}
