package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Shuffle;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Runs rounds of reassignments until the heal. In each round, about a third of a topic's partitions move to random
 * brokers, with one replica fewer, the same number or one more. Half of the moves that are still in progress when
 * their partition is drawn again are cancelled, and the others are replaced. The witness is an accepted
 * move to other replicas. The heal reassigns the partitions back.
 *
 * @param every the pause between two rounds
 * @param alwaysCancel whether the rounds and the heal cancel every move in progress, and replace none
 */
public record ShuffleReplicasFault(String topic, Duration every, boolean alwaysCancel) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "shuffle-replicas",
                    "repeatedly moves, adds and removes replicas, and cancels such moves: topic, every",
                    "{topic: orders, every: 500ms}",
                    MappingSyntax.of(
                            key("topic", ScalarSyntax.TEXT, "The topic whose replicas move.")
                                    .required(),
                            key("every", ScalarSyntax.DURATION, "The pause between two rounds of reassignments.")
                                    .orElse("500ms")
                                    .withSynonyms("interval"),
                            key("always-cancel", ScalarSyntax.BOOLEAN, "Whether a move in progress is never replaced.")
                                    .orElse(false)),
                    (entries, names) -> new ShuffleReplicasFault(
                            names.topic(entries.required("topic")),
                            Rounds.pause(entries),
                            entries.flag("always-cancel")))
            .worded("replicas of {topic} are reassigned every {every}", "the reassignments in {topic} end")
            .inFamily(ReassignFault.KIND.family())
            .excludedFromRandom("the family 'reassign' draws single moves, which the shrinker can remove one by one");

    /** Returns the fewest replicas that the fault leaves a partition. A replicated partition stays replicated. */
    public static int minReplicas(int replicationFactor) {
        return replicationFactor > 2 ? replicationFactor - 1 : replicationFactor;
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("topic", topic, "every", every, "always-cancel", YamlMapping.unless(false, alwaysCancel));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.REASSIGNMENT).with(new PossibleEffects.Leadership(topic)),
                new Requirement.Api(ApiKeys.ALTER_PARTITION_REASSIGNMENTS),
                new Requirement.Api(ApiKeys.LIST_PARTITION_REASSIGNMENTS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new MovingInjection(context, context.topics().partitions(topic), random));
    }

    private final class MovingInjection extends RoundsInjection {
        private final List<Integer> brokers;
        private final RandomGenerator random;
        private final Map<String, List<Integer>> original = new LinkedHashMap<>();

        /** The partitions that the heal must reassign. A request that times out may still be applied. */
        private final Set<String> moved = new TreeSet<>();

        private final AtomicInteger started = new AtomicInteger();
        private final AtomicInteger cancelled = new AtomicInteger();

        MovingInjection(FaultContext context, List<String> partitions, RandomGenerator random) {
            super(context, KIND.name(), partitions, Effect.REASSIGNMENT.on(partitions), every);
            this.brokers = context.roles().brokers();
            this.random = random;
        }

        @Override
        void prepare() {
            targets().forEach(this::lockAssignment);
            targets().forEach(partition -> original.put(partition, administrator.replicas(partition)));
        }

        @Override
        void round() {
            Set<String> inProgress;
            try {
                inProgress = administrator.reassigning(targets());
            } catch (AdminException e) {
                return; // the controller is unavailable
            }
            Map<String, Optional<List<Integer>>> round = new LinkedHashMap<>();
            for (String partition : targets()) {
                if (random.nextInt(3) == 0) {
                    boolean cancels = (random.nextBoolean() || alwaysCancel) && inProgress.contains(partition);
                    round.put(partition, cancels ? Optional.empty() : Optional.of(drawReplicas(partition)));
                }
            }
            if (!round.isEmpty()) {
                moved.addAll(round.keySet());
                administrator
                        .alterReassignments(round)
                        .forEach(partition -> count(partition, Objects.requireNonNull(round.get(partition))));
            }
        }

        /** Another order of the original replicas moves nothing, so it is no witness. */
        private void count(String partition, Optional<List<Integer>> accepted) {
            if (accepted.isEmpty()) {
                cancelled.incrementAndGet();
            } else if (!Set.copyOf(accepted.get()).equals(Set.copyOf(originalReplicas(partition)))) {
                started.incrementAndGet();
            }
        }

        private List<Integer> originalReplicas(String partition) {
            return Objects.requireNonNull(original.get(partition));
        }

        private List<Integer> drawReplicas(String partition) {
            int factor = originalReplicas(partition).size();
            int count = Math.max(minReplicas(factor), factor - 1 + random.nextInt(3));
            return Shuffle.of(brokers, random).stream().limit(count).toList();
        }

        /** The moves back need not be complete: the run waits for that when it waits for the recovery. */
        @Override
        void restore() {
            boolean restored = healCheck.awaitEnd(() -> {
                if (!moved.isEmpty()) {
                    Map<String, Optional<List<Integer>>> back = new LinkedHashMap<>();
                    moved.forEach(partition -> back.put(partition, Optional.of(originalReplicas(partition))));
                    if (alwaysCancel) {
                        back.keySet().removeAll(cancelMoves());
                    }
                    if (!back.isEmpty()) {
                        moved.removeAll(administrator.alterReassignments(back));
                    }
                }
                return !moved.isEmpty();
            });
            if (!restored) {
                throw new AdminException(moved + " cannot be reassigned to their original replicas");
            }
        }

        /** Returns the moves that remain. The controller does not cancel one while no original replica could lead. */
        private Set<String> cancelMoves() {
            Map<String, Optional<List<Integer>>> cancellations = new LinkedHashMap<>();
            moved.forEach(partition -> cancellations.put(partition, Optional.empty()));
            administrator.alterReassignments(cancellations);
            return administrator.reassigning(List.copyOf(moved));
        }

        @Override
        public Optional<String> whyNoWitness() {
            return Optional.of("the controller accepted no reassignment to other replicas. A topic with fewer than"
                    + " three replicas needs more brokers than replicas");
        }

        @Override
        public Optional<String> witness() {
            return started.get() == 0
                    ? Optional.empty()
                    : Optional.of("the controller accepted " + started + " reassignment(s) to other replicas and "
                            + cancelled + " cancellation(s)");
        }
    }
}
