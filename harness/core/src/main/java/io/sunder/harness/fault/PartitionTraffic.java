package io.sunder.harness.fault;

import io.sunder.harness.broker.Target.Replication;
import io.sunder.harness.link.LinkId;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The links that carry the records of the partitions that a fault is aimed at. A link between two brokers also carries
 * other partitions, in the opposite roles, so affected bytes alone do not show that the fault has hit its partition.
 * The evidence is who leads and follows it, which is known with every link engine.
 */
public record PartitionTraffic(List<String> partitions, Roles roles, Replication replication) {
    public PartitionTraffic {
        partitions = List.copyOf(partitions);
    }

    /**
     * Returns the partitions whose roles are among the ends of some links. Returns none if an end is a controller, a
     * coordinator or a service, because such links are not meant to carry a partition's records.
     */
    public static List<String> aimedAtBy(List<Selector> ends) {
        if (ends.stream()
                .map(Selector::definition)
                .anyMatch(end -> end.isController() || end.isService() || end instanceof Selector.ByCoordinator)) {
            return List.of();
        }
        return ends.stream()
                .flatMap(end -> end.definition() instanceof Selector.ByPartitionRole role
                        ? Stream.of(role.partition())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    /** Returns whether the link now carries records of one of the partitions. */
    public boolean uses(LinkId link) {
        return partitions.stream().anyMatch(partition -> uses(link, partition));
    }

    private boolean uses(LinkId link, String partition) {
        OptionalInt leader = roles.leader(partition);
        Predicate<String> leads = end -> leader.isPresent() && end.equals(Integer.toString(leader.getAsInt()));
        Predicate<String> replicates =
                end -> roles.replicas(partition).stream().map(String::valueOf).anyMatch(end::equals);
        if (link.isFromClient()) {
            return leads.test(link.to()) || (roles.followersServeClients() && replicates.test(link.to()));
        }
        return replication == Replication.PUSH
                ? leads.test(link.from()) && replicates.test(link.to())
                : replicates.test(link.from()) && leads.test(link.to());
    }

    /** Explains why links that carried none of the partitions are no witness. */
    public String describeMiss() {
        return "it affected no records of " + String.join(" or ", partitions) + ", because "
                + (replication == Replication.PUSH
                        ? "clients connect to the leader, and the leader to its followers"
                        : "clients and followers connect to the leader");
    }
}
