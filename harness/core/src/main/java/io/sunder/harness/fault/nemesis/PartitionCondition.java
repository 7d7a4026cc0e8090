package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.YamlMapping;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A condition on the leader, the ISR or the followers of one partition. */
public sealed interface PartitionCondition extends Condition {
    /** The partition has a leader, and its ISR is smaller than its replica set. */
    record IsrShrunk(String partition) implements PartitionCondition {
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
    record IsrRestored(String partition) implements PartitionCondition {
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
    record LeaderChanged(String partition) implements PartitionCondition {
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
    record Lag(String partition, Optional<Selector> replica, long over) implements PartitionCondition {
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
}
