package io.sunder.harness.broker.metadata;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * A partition in the metadata log, with the placement of its replicas.
 *
 * @param directories the id of each replica's log directory (KIP-858); empty if the log has none
 */
public record CommittedPartition(PartitionState state, List<Integer> replicas, List<Uuid> directories) {
    public CommittedPartition {
        replicas = List.copyOf(replicas);
        directories = List.copyOf(directories);
    }

    /** Returns the id of the log directory that is assigned to a broker's replica. */
    public Optional<Uuid> directory(int broker) {
        return replicas.contains(broker) && directories.size() == replicas.size()
                ? Optional.of(directories.get(replicas.indexOf(broker)))
                : Optional.empty();
    }
}
