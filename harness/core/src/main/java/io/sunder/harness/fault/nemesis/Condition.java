package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.event.StepEvent.AwaitedReplica;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A condition of a run that can trigger a fault. {@code toString} describes it for messages. */
public sealed interface Condition
        permits Condition.Acked,
                Condition.IsrShrunk,
                Condition.IsrRestored,
                Condition.LeaderChanged,
                Condition.Lag,
                Condition.Reached,
                Condition.AllHealed,
                ReplicaCondition,
                EventCondition {
    /** Returns the condition as it is written in a schedule, as a mutable mapping with one entry. */
    Map<String, Object> yaml();

    /** Returns the selectors of the condition, which include each name that it binds. */
    default Stream<Selector> selectors() {
        return Stream.empty();
    }

    /** Returns the id of the fault that this condition refers to, if any. */
    default Optional<String> awaitedFault() {
        return Optional.empty();
    }

    /** Starts watching the condition. Changes are relative to the state that is first observed. */
    Watch watch(RunState run);

    /** Like {@link #watch}, for a wait. A count, such as that of acknowledged sends, starts now. */
    default Watch watchFromNow(RunState run) {
        return watch(run);
    }

    /** Returns whether the condition is a change of the cluster's state, which a watch misses if it starts later. */
    default boolean isChange() {
        return false;
    }

    /** Polls a condition. Not thread-safe. */
    @FunctionalInterface
    interface Watch {
        /** Returns a description of the observation if the condition holds now. */
        Optional<String> poll();

        /** Describes the condition, if the watch knows more about it than its text says, such as a name's node. */
        default Optional<String> awaited() {
            return Optional.empty();
        }

        /** Describes what is observed while the condition does not hold. */
        default Optional<String> instead() {
            return Optional.empty();
        }

        /** Returns the replicas whose state the condition is about, as of the last poll. */
        default List<AwaitedReplica> replicas() {
            return List.of();
        }

        /** Returns a watch that polls this one, and takes its {@link #instead} from a supplier. */
        default Watch orElse(Supplier<String> observation) {
            return orElse(observation, List::of);
        }

        /** Like {@link #orElse(Supplier)}, and takes its {@link #replicas} from a supplier too. */
        default Watch orElse(Supplier<String> observation, Supplier<List<AwaitedReplica>> awaited) {
            return new Watch() {
                @Override
                public List<AwaitedReplica> replicas() {
                    return awaited.get();
                }

                @Override
                public Optional<String> poll() {
                    return Watch.this.poll();
                }

                @Override
                public Optional<String> instead() {
                    return Optional.of(observation.get());
                }
            };
        }

        /** Returns whether the next poll is due at once, because the awaited step has occurred. Does not block. */
        default boolean hasFired() {
            return false;
        }

        /**
         * Returns the fault with the nodes of the observed event in place of each {@code event(ROLE)}.
         *
         * @throws FaultException if the event has no node in such a role
         */
        default Fault aim(Fault fault, Supplier<RandomGenerator> random) {
            return fault;
        }

        /** Stops watching, and releases a message that waits for the injection. Idempotent. */
        default void close() {}
    }

    /**
     * The state of a run that conditions can observe.
     *
     * @param faults looks up a fault by id; returns empty while the fault is waiting
     * @param waiting tests without a lock whether the fault with an id is waiting
     * @param allHealed tests whether {@link AllHealed} holds
     */
    record RunState(
            Roles roles,
            RunProgress progress,
            Function<String, Optional<InjectedFault>> faults,
            Predicate<String> waiting,
            BooleanSupplier allHealed,
            NemesisClock clock) {
        /** Returns whether the fault with this id has ended without being injected. */
        boolean wasSkipped(String id) {
            return faults.apply(id).filter(found -> found.fault().isEmpty()).isPresent();
        }

        /** Returns the nodes of an id or a name; none while a name cannot be bound. */
        List<Integer> nodesOf(Selector node) {
            return node instanceof NamedSelector name ? roles.nodesOf(name) : node.ids();
        }

        /** Describes the leader and the ISR of a partition. */
        String describe(String partition) {
            OptionalInt leader = roles.leader(partition);
            return leader.isEmpty()
                    ? partition + " has no leader"
                    : "broker " + leader.getAsInt() + " leads " + partition + ", and the ISR is "
                            + roles.isr(partition);
        }

        /** Returns some of the replicas of a partition, other than its leader. */
        List<AwaitedReplica> followers(String partition, Predicate<Integer> wanted) {
            return roles.replicas(partition).stream()
                    .filter(wanted.and(id -> !roles.leader(partition).equals(OptionalInt.of(id))))
                    .map(id -> new AwaitedReplica(id, partition))
                    .toList();
        }

        private Optional<InjectedFault> injected(String id) {
            return faults.apply(id).filter(found -> found.fault().isPresent());
        }

        /** Requires known replicas, because a partition that no broker describes may still have a leader. */
        private boolean isLeaderless(String partition) {
            return !roles.replicas(partition).isEmpty()
                    && roles.leader(partition).isEmpty();
        }

        /** Requires a leader, because the ISR is unknown without one. */
        private boolean isShrunk(String partition) {
            return roles.leader(partition).isPresent()
                    && roles.isr(partition).size() < roles.replicas(partition).size();
        }
    }

    /** At least this many sends have been acknowledged since the start of the workload. */
    record Acked(long sends) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("acked", sends);
        }

        @Override
        public Watch watch(RunState run) {
            return () -> {
                long now = run.progress().acknowledged();
                return now >= sends ? Optional.of(now + " sends are acknowledged") : Optional.empty();
            };
        }

        @Override
        public Watch watchFromNow(RunState run) {
            long before = run.progress().acknowledged();
            return new Acked(before + Math.min(sends, Long.MAX_VALUE - before))
                    .watch(run)
                    .orElse(() -> (run.progress().acknowledged() - before) + " were acknowledged");
        }

        @Override
        public String toString() {
            return sends + " acknowledged sends";
        }
    }

    /** The partition has a leader, and its ISR is smaller than its replica set. */
    record IsrShrunk(String partition) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("isr-shrunk", partition);
        }

        @Override
        public Watch watch(RunState run) {
            Watch watch = () -> run.isShrunk(partition)
                    ? Optional.of(
                            "the ISR of " + partition + " is " + run.roles().isr(partition))
                    : Optional.empty();
            return watch.orElse(() -> run.describe(partition), () -> run.followers(partition, _ -> true));
        }

        @Override
        public String toString() {
            return "a shrunk ISR of " + partition;
        }
    }

    /** All replicas are in sync again, after the partition was observed with a shrunk ISR or without a leader. */
    record IsrRestored(String partition) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("isr-restored", partition);
        }

        @Override
        public Watch watch(RunState run) {
            AtomicBoolean shrunkBefore = new AtomicBoolean();
            Watch watch = () -> {
                if (run.isShrunk(partition) || run.isLeaderless(partition)) {
                    shrunkBefore.set(true);
                    return Optional.empty();
                }
                List<Integer> isr = run.roles().isr(partition);
                boolean fullyReplicated = run.roles().leader(partition).isPresent()
                        && !isr.isEmpty()
                        && isr.size() == run.roles().replicas(partition).size();
                return shrunkBefore.get() && fullyReplicated
                        ? Optional.of("the ISR of " + partition + " is " + isr + " again")
                        : Optional.empty();
            };
            return watch.orElse(
                    () -> shrunkBefore.get() ? run.describe(partition) : "it had not shrunk",
                    () -> run.followers(
                            partition, id -> !run.roles().isr(partition).contains(id)));
        }

        @Override
        public boolean isChange() {
            return true;
        }

        @Override
        public String toString() {
            return "a restored ISR of " + partition;
        }
    }

    /** The partition's leader differs from the first leader that was observed. */
    record LeaderChanged(String partition) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("leader-changed", partition);
        }

        @Override
        public Watch watch(RunState run) {
            AtomicReference<OptionalInt> first = new AtomicReference<>(OptionalInt.empty());
            Watch watch = () -> {
                OptionalInt now = run.roles().leader(partition);
                OptionalInt initial = Objects.requireNonNull(first.get());
                if (now.isEmpty() || initial.isEmpty()) {
                    first.compareAndSet(OptionalInt.empty(), now);
                    return Optional.empty();
                }
                return now.equals(initial)
                        ? Optional.empty()
                        : Optional.of(
                                partition + " is led by " + now.getAsInt() + ", initially by " + initial.getAsInt());
            };
            return watch.orElse(() -> run.describe(partition));
        }

        @Override
        public boolean isChange() {
            return true;
        }

        @Override
        public String toString() {
            return "a new leader of " + partition;
        }
    }

    /**
     * A follower lags by more than {@code over} records; an empty {@code replica} means any follower. The lag of a
     * follower that is down is computed from its last reported end offset.
     */
    record Lag(String partition, Optional<Selector> replica, long over) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            Optional<Object> id = replica.map(Selector::yaml);
            return YamlMapping.of("lag", YamlMapping.of("partition", partition, "over", over, "replica", id));
        }

        @Override
        public Stream<Selector> selectors() {
            return replica.stream();
        }

        @Override
        public Watch watch(RunState run) {
            Predicate<Integer> meant =
                    id -> replica.isEmpty() || run.nodesOf(replica.get()).contains(id);
            Watch watch = () -> {
                OptionalInt leader = run.roles().leader(partition);
                return run.roles().replicas(partition).stream()
                        .filter(id -> leader.isPresent() && id != leader.getAsInt())
                        .filter(meant)
                        .filter(id -> run.progress().lag(partition, id).orElse(0) > over)
                        .findFirst()
                        .map(id -> "broker-" + id + " lags by "
                                + run.progress().lag(partition, id).orElse(0) + " records of " + partition);
            };
            return watch.orElse(() -> run.describe(partition), () -> run.followers(partition, meant));
        }

        @Override
        public String toString() {
            return "a lag of more than " + over + " records of "
                    + replica.map(one -> one instanceof NamedSelector ? one.toString() : "broker-" + one)
                            .orElse("a follower")
                    + " of " + partition;
        }
    }

    /** A stage in the course of a fault. */
    enum Stage {
        /** Its injection has begun. */
        INJECTED("injection", "is injected"),
        /** It has a witness. On a busy machine, this can be seconds after it was due. */
        WITNESSED("witness", "has taken effect"),
        /** It has been injected and healed. */
        HEALED("heal", "is healed");

        private final String noun;
        private final String observation;

        Stage(String noun, String observation) {
            this.noun = noun;
            this.observation = observation;
        }
    }

    /** Another fault of the schedule has reached a stage. */
    record Reached(Stage stage, String fault) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of(YamlValue.keyword(stage), fault);
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.of(fault);
        }

        @Override
        public Watch watch(RunState run) {
            return new Watch() {
                @Override
                public Optional<String> poll() {
                    return run.injected(fault)
                            .filter(found -> switch (stage) {
                                case INJECTED -> true;
                                case WITNESSED -> found.witness().isPresent();
                                case HEALED -> found.ended().isPresent();
                            })
                            .map(found -> fault + " " + stage.observation);
                }

                @Override
                public boolean hasFired() {
                    return stage == Stage.INJECTED && !run.waiting().test(fault);
                }
            };
        }

        @Override
        public String toString() {
            return "the " + stage.noun + " of " + fault;
        }
    }

    /**
     * All faults have been healed or skipped, except those that wait for this condition, directly or through others.
     */
    record AllHealed() implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("faults", "healed");
        }

        @Override
        public Watch watch(RunState run) {
            return () -> run.allHealed().getAsBoolean() ? Optional.of("all other faults are healed") : Optional.empty();
        }

        @Override
        public String toString() {
            return "the heal of all other faults";
        }
    }
}
