package io.sunder.harness.nemesis;

import static io.sunder.harness.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.yaml.KeySyntax;
import io.sunder.harness.yaml.MappingSyntax;
import io.sunder.harness.yaml.ScalarSyntax;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** A condition of a run that can trigger a fault. {@code toString} describes it for messages. */
public sealed interface Condition {
    /** The syntax of the condition {@code lag}. */
    MappingSyntax LAG = MappingSyntax.of(
            key("partition", NameSyntax.PARTITION, "The partition.").required(),
            key("over", ScalarSyntax.integer(0, Long.MAX_VALUE), "The lag in records that must be exceeded.")
                    .required(),
            key("replica", NameSyntax.BROKER_ID, "The follower. By default, any."));

    /** The keys of all conditions in a schedule. */
    List<KeySyntax> KEYS = List.of(
            key("acked", ScalarSyntax.integer(1, Long.MAX_VALUE), "This many sends are acknowledged in total.")
                    .withSynonyms("acknowledged", "sent", "records"),
            key(
                    "isr-shrunk",
                    NameSyntax.OBSERVED_PARTITION,
                    "The partition has a leader, and a replica outside its ISR."),
            key("isr-restored", NameSyntax.OBSERVED_PARTITION, "All replicas of the partition are in sync again."),
            key("leader-changed", NameSyntax.OBSERVED_PARTITION, "The partition has another leader."),
            key("lag", LAG, "A follower is behind its leader."),
            key("witnessed", ScalarSyntax.TEXT, "The fault with this id has taken effect."),
            key("healed", ScalarSyntax.TEXT, "The fault with this id is healed."));

    /** Returns the condition as it is written in a schedule, as a mutable mapping with one entry. */
    Map<String, Object> yaml();

    /** Returns the id of the fault that this condition refers to, if any. */
    default Optional<String> awaitedFault() {
        return Optional.empty();
    }

    /** Starts watching the condition. Changes are relative to the state that is first observed. */
    Watch watch(RunState run);

    /** Polls a condition. Not thread-safe. */
    @FunctionalInterface
    interface Watch {
        /** Returns a description of the observation if the condition holds now. */
        Optional<String> poll();
    }

    /**
     * The state of a run that conditions can observe.
     *
     * @param faults looks up a fault by id; returns empty while the fault is waiting
     */
    record RunState(Roles roles, RunProgress progress, Function<String, Optional<InjectedFault>> faults) {
        /** Returns whether the fault with this id has ended without being injected. */
        boolean wasSkipped(String id) {
            return faults.apply(id).filter(found -> found.fault().isEmpty()).isPresent();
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

    /** Parses the condition with one of the {@link #KEYS}. */
    static Condition read(String name, YamlValue value, ClusterNames names) {
        return switch (name) {
            case "acked" -> new Acked(value.number(1, Long.MAX_VALUE));
            case "isr-shrunk" -> new IsrShrunk(names.observedPartition(value));
            case "isr-restored" -> new IsrRestored(names.observedPartition(value));
            case "leader-changed" -> new LeaderChanged(names.observedPartition(value));
            case "lag" -> Lag.read(LAG.entries(value), names);
            case "witnessed" -> new Witnessed(value.text());
            default -> new Healed(value.text());
        };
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
            return () -> run.isShrunk(partition)
                    ? Optional.of(
                            "the ISR of " + partition + " is " + run.roles().isr(partition))
                    : Optional.empty();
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
            return () -> {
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
            return () -> {
                OptionalInt now = run.roles().leader(partition);
                if (now.isEmpty() || first.get().isEmpty()) {
                    first.compareAndSet(OptionalInt.empty(), now);
                    return Optional.empty();
                }
                return now.equals(first.get())
                        ? Optional.empty()
                        : Optional.of(partition + " is led by " + now.getAsInt() + ", initially by "
                                + first.get().getAsInt());
            };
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
    record Lag(String partition, OptionalInt replica, long over) implements Condition {
        private static Lag read(Entries entries, ClusterNames names) {
            return new Lag(
                    names.partition(entries.required("partition")),
                    entries.find("replica")
                            .map(id -> OptionalInt.of(names.broker(id)))
                            .orElse(OptionalInt.empty()),
                    entries.number("over"));
        }

        @Override
        public Map<String, Object> yaml() {
            Optional<Integer> id = replica.stream().boxed().findFirst();
            return YamlMapping.of("lag", YamlMapping.of("partition", partition, "over", over, "replica", id));
        }

        @Override
        public Watch watch(RunState run) {
            return () -> {
                OptionalInt leader = run.roles().leader(partition);
                return run.roles().replicas(partition).stream()
                        .filter(id -> leader.isPresent() && id != leader.getAsInt())
                        .filter(id -> replica.isEmpty() || replica.getAsInt() == id)
                        .filter(id -> run.progress().lag(partition, id).orElse(0) > over)
                        .findFirst()
                        .map(id -> "broker-" + id + " lags by "
                                + run.progress().lag(partition, id).orElse(0) + " records of " + partition);
            };
        }

        @Override
        public String toString() {
            return "a lag of more than " + over + " records of "
                    + (replica.isPresent() ? "broker-" + replica.getAsInt() : "a follower") + " of " + partition;
        }
    }

    /** Another fault of the schedule has a witness. On a busy machine, this can be seconds after it was due. */
    record Witnessed(String fault) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("witnessed", fault);
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.of(fault);
        }

        @Override
        public Watch watch(RunState run) {
            return () -> run.injected(fault).flatMap(InjectedFault::witness).map(text -> fault + " has taken effect");
        }

        @Override
        public String toString() {
            return "the witness of " + fault;
        }
    }

    /** Another fault of the schedule has been injected and healed. */
    record Healed(String fault) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("healed", fault);
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.of(fault);
        }

        @Override
        public Watch watch(RunState run) {
            return () -> run.injected(fault).flatMap(InjectedFault::ended).map(end -> fault + " is healed");
        }

        @Override
        public String toString() {
            return "the heal of " + fault;
        }
    }
}
