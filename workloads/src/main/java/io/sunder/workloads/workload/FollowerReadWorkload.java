package io.sunder.workloads.workload;

import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.client.ClientDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assigns the brokers' racks to consumers round-robin, so that each reads from the replica in its rack. */
final class FollowerReadWorkload extends LogWorkload {
    FollowerReadWorkload() {
        super("follower-read", "like log, but each consumer reads from the replica in its rack");
    }

    @Override
    public Optional<WorkloadWitness> witness() {
        return Optional.of(WorkloadWitness.FOLLOWER_READS);
    }

    @Override
    Optional<String> rack(List<String> racks, int consumer) {
        List<String> different =
                racks.stream().filter(rack -> !rack.isEmpty()).distinct().toList();
        return different.isEmpty() ? Optional.empty() : Optional.of(different.get(consumer % different.size()));
    }

    /** A consumer keeps its read replica for {@code metadata.max.age.ms}, so a short age would hide a lagging one. */
    @Override
    Map<String, String> consumerDefaults() {
        return ClientDefaults.kafkaMetadataAge();
    }

    /** Reads replicas more often, since this workload is about the followers' logs. */
    @Override
    Duration replicaInterval() {
        return Duration.ofSeconds(1);
    }
}
