package io.sunder.harness.nemesis;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Something that happens in a run and that a fault can wait for. {@code toString} says it in words. */
public sealed interface Condition {
    /** The names of all conditions in a schedule. */
    Set<String> WORDS = Set.of("acked", "isr-shrunk", "isr-restored", "leader-changed", "lag", "witnessed", "healed");

    /** Its name in a schedule. */
    String word();

    /** What stands there. */
    Object yaml();

    /** The id of the fault that it is about; empty if it is about none. */
    default Optional<String> awaitedFault() {
        return Optional.empty();
    }

    /** Begins to wait for it: a change is one against what is seen from now on. */
    Watch watch(Seen run);

    /** Waits for a condition by looking again and again. Not thread-safe. */
    @FunctionalInterface
    interface Watch {
        /** What was seen, in words, if the condition holds now. */
        Optional<String> look();
    }

    /**
     * What can be seen of a run.
     *
     * @param struck a fault by its id; empty unless it has struck
     */
    record Seen(Roles roles, RunProgress progress, Function<String, Optional<StruckFault>> struck) {
        /** A partition that no broker describes may well have a leader. */
        private boolean isLeaderless(String key) {
            return !roles.replicas(key).isEmpty() && roles.leader(key).isEmpty();
        }

        /** Without a leader nobody says who is in sync. */
        private boolean isShrunk(String key) {
            return roles.leader(key).isPresent()
                    && roles.isr(key).size() < roles.replicas(key).size();
        }
    }

    /** Reads the condition of one of the {@link #WORDS}. */
    static Condition read(String word, YamlValue value, ClusterNames names) {
        return switch (word) {
            case "acked" -> new Acked(value.number(1, Long.MAX_VALUE));
            case "isr-shrunk" -> new IsrShrunk(names.observedPartition(value));
            case "isr-restored" -> new IsrRestored(names.observedPartition(value));
            case "leader-changed" -> new LeaderChanged(names.observedPartition(value));
            case "lag" -> Lag.read(value.entries("partition", "over", "replica"), names);
            case "witnessed" -> new Witnessed(value.text());
            default -> new Healed(value.text());
        };
    }

    /** That many sends are acknowledged, counted from the workload's start. */
    record Acked(long sends) implements Condition {
        @Override
        public String word() {
            return "acked";
        }

        @Override
        public Object yaml() {
            return sends;
        }

        @Override
        public Watch watch(Seen run) {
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

    /** The partition has a leader, and fewer replicas in sync than it has replicas. */
    record IsrShrunk(String key) implements Condition {
        @Override
        public String word() {
            return "isr-shrunk";
        }

        @Override
        public Object yaml() {
            return key;
        }

        @Override
        public Watch watch(Seen run) {
            return () -> run.isShrunk(key)
                    ? Optional.of("the ISR of " + key + " is " + run.roles().isr(key))
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return "a shrunk ISR of " + key;
        }
    }

    /** Every replica of the partition is in sync again, after it was seen with a shrunk ISR or without a leader. */
    record IsrRestored(String key) implements Condition {
        @Override
        public String word() {
            return "isr-restored";
        }

        @Override
        public Object yaml() {
            return key;
        }

        @Override
        public Watch watch(Seen run) {
            AtomicBoolean shrunkBefore = new AtomicBoolean();
            return () -> {
                if (run.isShrunk(key) || run.isLeaderless(key)) {
                    shrunkBefore.set(true);
                    return Optional.empty();
                }
                List<Integer> isr = run.roles().isr(key);
                boolean whole = run.roles().leader(key).isPresent()
                        && !isr.isEmpty()
                        && isr.size() == run.roles().replicas(key).size();
                return shrunkBefore.get() && whole
                        ? Optional.of("the ISR of " + key + " is " + isr + " again")
                        : Optional.empty();
            };
        }

        @Override
        public String toString() {
            return "a restored ISR of " + key;
        }
    }

    /** The partition is led by another broker than when the workload started. */
    record LeaderChanged(String key) implements Condition {
        @Override
        public String word() {
            return "leader-changed";
        }

        @Override
        public Object yaml() {
            return key;
        }

        @Override
        public Watch watch(Seen run) {
            AtomicReference<OptionalInt> first = new AtomicReference<>(OptionalInt.empty());
            return () -> {
                OptionalInt now = run.roles().leader(key);
                if (now.isEmpty() || first.get().isEmpty()) {
                    first.compareAndSet(OptionalInt.empty(), now);
                    return Optional.empty();
                }
                return now.equals(first.get())
                        ? Optional.empty()
                        : Optional.of(key + " is led by " + now.getAsInt() + ", at first by "
                                + first.get().getAsInt());
            };
        }

        @Override
        public String toString() {
            return "another leader of " + key;
        }
    }

    /**
     * A follower of the partition lacks more than that many of its leader's records; empty {@code replica}: any follower. One
     * that is down lacks what it lacked when it last answered, and what came since.
     */
    record Lag(String key, OptionalInt replica, long over) implements Condition {
        private static Lag read(Entries entries, ClusterNames names) {
            return new Lag(
                    names.partition(entries.required("partition")),
                    entries.find("replica")
                            .map(id -> OptionalInt.of(id.integer(1, 99)))
                            .orElse(OptionalInt.empty()),
                    entries.required("over").number(0, Long.MAX_VALUE));
        }

        @Override
        public String word() {
            return "lag";
        }

        @Override
        public Object yaml() {
            Map<String, Object> value = new LinkedHashMap<>();
            value.put("partition", key);
            value.put("over", over);
            replica.ifPresent(id -> value.put("replica", id));
            return value;
        }

        @Override
        public Watch watch(Seen run) {
            return () -> {
                OptionalInt leader = run.roles().leader(key);
                return run.roles().replicas(key).stream()
                        .filter(id -> leader.isPresent() && id != leader.getAsInt())
                        .filter(id -> replica.isEmpty() || replica.getAsInt() == id)
                        .filter(id -> run.progress().lag(key, id).orElse(0) > over)
                        .findFirst()
                        .map(id -> "broker-" + id + " lacks "
                                + run.progress().lag(key, id).orElse(0) + " records of " + key);
            };
        }

        @Override
        public String toString() {
            return "a lag of more than " + over + " records of "
                    + (replica.isPresent() ? "broker-" + replica.getAsInt() : "a follower") + " of " + key;
        }
    }

    /** A fault of the same schedule has taken effect. On a busy machine that can be seconds after it was due. */
    record Witnessed(String fault) implements Condition {
        @Override
        public String word() {
            return "witnessed";
        }

        @Override
        public Object yaml() {
            return fault;
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.of(fault);
        }

        @Override
        public Watch watch(Seen run) {
            return () ->
                    run.struck().apply(fault).flatMap(StruckFault::witness).map(proof -> fault + " has taken effect");
        }

        @Override
        public String toString() {
            return "the witness of " + fault;
        }
    }

    /** A fault of the same schedule has struck and is healed. */
    record Healed(String fault) implements Condition {
        @Override
        public String word() {
            return "healed";
        }

        @Override
        public Object yaml() {
            return fault;
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.of(fault);
        }

        @Override
        public Watch watch(Seen run) {
            return () -> run.struck().apply(fault).flatMap(StruckFault::ended).map(end -> fault + " is healed");
        }

        @Override
        public String toString() {
            return "the heal of " + fault;
        }
    }
}
