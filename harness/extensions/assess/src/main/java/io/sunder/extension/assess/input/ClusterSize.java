package io.sunder.extension.assess.input;

import io.sunder.harness.error.UsageException;
import java.util.Optional;

/**
 * The numbers that the user states beside the files, as for a managed cluster.
 *
 * @param brokers the number of brokers for which the given properties stand, from 1 to 1,000
 * @param zones the number of zones over which the nodes without a named zone are spread, from 1 to 12
 */
public record ClusterSize(Optional<Integer> brokers, Optional<Integer> zones) {

    /** Leaves both numbers to the files. */
    public static final ClusterSize UNSTATED = new ClusterSize(Optional.empty(), Optional.empty());

    static final int MAX_ZONES = 12;

    /** Throws a {@link UsageException} if a number is out of range. */
    public ClusterSize {
        if (brokers.filter(count -> count < 1 || count > DeclaredCluster.MAX_REPLICAS)
                .isPresent()) {
            throw new UsageException("--brokers must be from 1 to " + DeclaredCluster.MAX_REPLICAS);
        } else if (zones.filter(count -> count < 1 || count > MAX_ZONES).isPresent()) {
            throw new UsageException("--zones must be from 1 to " + MAX_ZONES);
        }
    }
}
