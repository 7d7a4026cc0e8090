package io.sunder.harness.fault.link;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target.Replication;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.PartitionTraffic;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ByPartitionRole;
import io.sunder.harness.fault.link.LinkFault.Between;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * Recognizes link faults that miss the traffic that their roles suggest. Users read {@code from} and {@code to} as the
 * direction of data, but they name the side that opens the connections and the side that accepts them.
 *
 * @param followersServeClients whether clients may read from followers
 */
public record MisdirectedLinks(Replication replication, Topology topology, boolean followersServeClients) {
    /**
     * Returns a warning with the right form, or empty if the fault is plausible.
     *
     * @param simultaneous the faults that are injected at the same time
     * @param leaderMayChange whether other faults may elect another leader while this one is active
     */
    public Optional<String> warning(Fault fault, List<Fault> simultaneous, boolean leaderMayChange) {
        return LinkFault.of(fault).flatMap(link -> warningOf(link, simultaneous, leaderMayChange));
    }

    private Optional<String> warningOf(LinkFault link, List<Fault> simultaneous, boolean leaderMayChange) {
        if (!(link.links() instanceof Between ends)) {
            return Optional.empty();
        }
        if (ends.from().isPresent() && cannotConnect(ends.from().get(), ends.to())) {
            return Optional.of("'" + ends.from().get() + "' opens no connections to '" + ends.to()
                    + "', so there is no such link. Write " + reversed(link, ends));
        }
        List<String> partitions = partitions(link);
        if (partitions.isEmpty() || !partitions.stream().allMatch(partition -> misses(ends, partition))) {
            return Optional.empty();
        }
        String partition = partitions.get(0);
        String miss = "these links carry no records of " + partition + ", because ";
        Selector leader = new ByPartitionRole(Selector.PartitionRole.LEADER, partition);
        if (isFromClients(ends)) {
            return Optional.of(miss + "clients connect to its leader. Write " + form(link, ends.from(), leader));
        }
        miss += "'from' opens the connections, and a follower opens them to its leader. ";
        Selector from = ends.from().get();
        if (!isFollower(from, partition)) {
            // With the opposite links blocked too, the author evidently prepares for a change of the roles.
            return simultaneous.stream().anyMatch(other -> isOpposite(other, ends))
                    ? Optional.empty()
                    : Optional.of(miss + "For the traffic from the leader to a follower, write "
                            + reversed(
                                    link,
                                    new Between(
                                            Optional.of(from.definition().equals(leader) ? from : leader), ends.to())));
        }
        return leaderMayChange ? Optional.empty() : Optional.of(miss + "Write " + form(link, ends.from(), leader));
    }

    private static List<String> partitions(LinkFault link) {
        List<String> named = PartitionTraffic.aimedAtBy(link.selectors());
        return link.affectsRecords() ? link.partitionFilter().map(List::of).orElse(named) : List.of();
    }

    /** Separate controllers and services never connect to brokers. */
    private boolean cannotConnect(Selector from, Selector to) {
        boolean separateControllers = topology.hasLinksTo(Node.Role.CONTROLLER);
        return all(from, one -> one.isService() || (one.isController() && separateControllers))
                && all(to, one -> !one.isService() && !one.isController());
    }

    private static boolean isFromClients(Between ends) {
        return ends.from().map(Selector::isInstance).orElse(true);
    }

    private boolean misses(Between ends, String partition) {
        if (isFromClients(ends)) {
            return !followersServeClients && all(ends.to(), one -> one.isFollower() && isFollower(one, partition));
        }
        return replication == Replication.PULL
                && (isLeader(ends.from().get(), partition) || isFollower(ends.to(), partition));
    }

    private static boolean isLeader(Selector nodes, String partition) {
        return all(
                nodes,
                one -> one instanceof ByPartitionRole role && role.partition().equals(partition) && !role.isFollower());
    }

    /** Returns whether the roles exclude the leader. */
    private static boolean isFollower(Selector nodes, String partition) {
        return all(
                nodes,
                one -> one instanceof Selector.OtherThan other
                        ? isLeader(other.excluded(), partition)
                        : one instanceof ByPartitionRole role
                                && role.partition().equals(partition)
                                && role.isFollower());
    }

    private static boolean all(Selector nodes, Predicate<Selector> test) {
        return nodes.parts().stream().map(Selector::definition).allMatch(test);
    }

    private static boolean isOpposite(Fault other, Between ends) {
        Between opposite = new Between(Optional.of(ends.to()), ends.from().orElseThrow());
        return LinkFault.of(other).filter(link -> link.links().equals(opposite)).isPresent();
    }

    /** Returns the fault that affects the data from {@code from} to {@code to} on connections that {@code to} opens. */
    private static String reversed(LinkFault link, Between ends) {
        Direction direction = link.direction() == Direction.BOTH
                ? Direction.RESPONSE
                : link.direction().reversed();
        LinkFault turned = link.effect() instanceof FrameEffect ? link : new LinkFault(link.effect(), direction, ends);
        return form(turned, Optional.of(ends.to()), ends.from().orElseThrow());
    }

    private static String form(LinkFault link, Optional<Selector> from, Selector to) {
        DumpSettings oneLine = DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.FLOW)
                .setSplitLines(false)
                .build();
        List<String> groups = link.links() instanceof Between ends ? ends.clientGroups() : List.of();
        Object value = new LinkFault(link.effect(), link.direction(), new Between(from, groups, to)).yaml();
        return "'" + link.name() + ": " + new Dump(oneLine).dumpToString(value).strip() + "'";
    }
}
