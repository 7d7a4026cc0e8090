package io.sunder.harness.junit;

import io.sunder.harness.fault.Roles;
import java.util.List;
import java.util.Optional;

/** The leader and the in-sync replicas of a partition at one time. Each is empty while it is not known. */
record PartitionView(Partition partition, Optional<Broker> leader, List<Broker> isr) {

    static PartitionView of(Partition partition, Roles roles) {
        return new PartitionView(
                partition,
                roles.leader(partition.toString()).stream()
                        .mapToObj(Broker::new)
                        .findFirst(),
                roles.isr(partition.toString()).stream().map(Broker::new).toList());
    }

    String describe() {
        return partition
                + leader.map(broker -> " is led by " + broker).orElse(" has no leader")
                + (isr.isEmpty() ? "" : ", with the ISR " + isr);
    }
}
