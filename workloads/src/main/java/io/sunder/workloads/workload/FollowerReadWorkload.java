package io.sunder.workloads.workload;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Consumers take the brokers' racks in turn and are served by the replica in theirs; without racks, by leaders. */
final class FollowerReadWorkload extends LogWorkload {
    FollowerReadWorkload() {
        super("follower-read", "like log, but each consumer reads from the replica in its rack");
    }

    @Override
    Optional<String> rack(List<String> racks, int consumer) {
        List<String> different =
                racks.stream().filter(rack -> !rack.isEmpty()).distinct().toList();
        return different.isEmpty() ? Optional.empty() : Optional.of(different.get(consumer % different.size()));
    }

    /** What followers have is half of the story here. */
    @Override
    Duration replicaInterval() {
        return Duration.ofSeconds(1);
    }
}
