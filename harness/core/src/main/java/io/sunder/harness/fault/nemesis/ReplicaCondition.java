package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.nemesis.RunProgress.ReplicaReport;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.event.StepEvent.AwaitedReplica;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A broker has a certain part in a partition. The metadata lists a broker as a leader or in the ISR for seconds after
 * it has failed, so these two states also need the confirmation of the brokers themselves.
 *
 * @param node an id, or a name. If the name has several brokers, each must be in the state.
 */
public record ReplicaCondition(State state, Selector node, String partition) implements Condition {
    /** The state of a replica. Each requires that the partition has a leader, because only then is its ISR known. */
    public enum State {
        OUT_OF_ISR("leave the ISR of"),
        IN_ISR("be in the ISR of"),
        LEADER("lead");

        private final String verb;

        State(String verb) {
            this.verb = verb;
        }
    }

    /** Returns the partition by which a name is defined, as {@code follower(orders-0)} is by {@code orders-0}. */
    static Optional<String> partitionOf(Selector node) {
        return node.definition() instanceof Selector.ByPartitionRole role
                ? Optional.of(role.partition())
                : Optional.empty();
    }

    /** Returns whether the node is a name whose role implies the state, so that it holds when the name is bound. */
    public boolean followsFromRole() {
        return node.definition() instanceof Selector.ByPartitionRole named
                && named.partition().equals(partition)
                && ((named.role() == PartitionRole.LEADER && state != State.OUT_OF_ISR)
                        || (named.role() == PartitionRole.ISR_FOLLOWER && state == State.IN_ISR));
    }

    @Override
    public Stream<Selector> selectors() {
        return Stream.of(node);
    }

    @Override
    public Map<String, Object> yaml() {
        return YamlMapping.of(
                YamlValue.keyword(state),
                partitionOf(node).equals(Optional.of(partition))
                        ? node.yaml()
                        : YamlMapping.of("node", node.yaml(), "partition", partition));
    }

    @Override
    public Watch watch(RunState run) {
        return new ReplicaWatch(run);
    }

    @Override
    public String toString() {
        return (node instanceof NamedSelector ? "" : "broker ") + node + " to " + state.verb + " " + partition;
    }

    private final class ReplicaWatch implements Watch {
        private final RunState run;
        private final Roles roles;
        private final OptionalInt firstLeader;
        private List<Integer> ids = List.of();

        /** The lowest log end offset that a leader has reported to this watch. */
        private long offsetToReach = Long.MAX_VALUE;

        /** Why the brokers did not confirm the metadata at the last poll. */
        private Optional<String> objection = Optional.empty();

        ReplicaWatch(RunState run) {
            this.run = run;
            this.roles = run.roles();
            this.firstLeader = roles.leader(partition);
        }

        @Override
        public Optional<String> poll() {
            ids = run.nodesOf(node);
            objection = Optional.empty();
            OptionalInt leader = roles.leader(partition);
            List<Integer> isr = roles.isr(partition);
            if (ids.isEmpty() || leader.isEmpty() || isr.isEmpty()) {
                return Optional.empty();
            }
            boolean holds = ids.stream().allMatch(id -> switch (state) {
                case OUT_OF_ISR -> roles.replicas(partition).contains(id) && !isr.contains(id);
                case IN_ISR -> isr.contains(id);
                case LEADER -> id == leader.getAsInt();
            });
            if (holds && state != State.OUT_OF_ISR) {
                objection = ids.stream()
                        .flatMap(id -> objection(id, leader.getAsInt()).stream())
                        .findFirst();
            }
            if (!holds || objection.isPresent()) {
                return Optional.empty();
            }
            return Optional.of(
                    state == State.LEADER
                            ? brokers() + " leads " + partition
                            : "the ISR of " + partition + " is " + isr);
        }

        /** Asks the broker, and then its leader. Returns empty if both see it in the ISR, and it has caught up. */
        private Optional<String> objection(int id, int leader) {
            Optional<ReplicaReport> own = confirmation(id, id, leader);
            Optional<ReplicaReport> leaders = id == leader || own.isEmpty() ? own : confirmation(leader, id, leader);
            if (own.isEmpty() || leaders.isEmpty()) {
                return Optional.of("broker " + (own.isEmpty() ? id : leader) + " does not confirm it");
            }
            offsetToReach = Math.min(offsetToReach, leaders.get().logEnd().orElse(Long.MAX_VALUE));
            return own.get().logEnd().orElse(Long.MAX_VALUE) < offsetToReach
                    ? Optional.of("broker " + id + " has not caught up")
                    : Optional.empty();
        }

        private Optional<ReplicaReport> confirmation(int asked, int id, int leader) {
            return run.progress()
                    .ask(asked, partition)
                    .filter(report -> report.leader().equals(OptionalInt.of(leader))
                            && report.isr().contains(id));
        }

        private String brokers() {
            String numbers = ids.size() == 1 ? "broker " + ids.get(0) : "brokers " + ids;
            return node instanceof NamedSelector ? numbers + " (" + node + ")" : numbers;
        }

        @Override
        public List<AwaitedReplica> replicas() {
            return run.followers(partition, ids::contains);
        }

        @Override
        public Optional<String> awaited() {
            return ids.isEmpty() ? Optional.empty() : Optional.of(brokers() + " to " + state.verb + " " + partition);
        }

        @Override
        public Optional<String> instead() {
            OptionalInt leader = roles.leader(partition);
            if (ids.isEmpty()) {
                return Optional.of("no broker without another name was " + node.definition());
            } else if (!roles.replicas(partition).isEmpty()
                    && !roles.replicas(partition).containsAll(ids)) {
                return Optional.of("its replicas are " + roles.replicas(partition));
            } else if (objection.isPresent()) {
                return Optional.of(run.describe(partition) + ", but " + objection.get());
            } else if (state == State.LEADER && leader.isPresent() && !leader.equals(firstLeader)) {
                return Optional.of("broker " + leader.getAsInt() + " was elected");
            }
            return Optional.of(run.describe(partition));
        }
    }
}
