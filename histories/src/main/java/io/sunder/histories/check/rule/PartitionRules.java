package io.sunder.histories.check.rule;

/**
 * The rules for one partition. They share one committed prefix and one list of truncations. Not thread-safe.
 *
 * <p>See {@code docs/contributing/contract.md#how-to-read-a-timeline} for a timeline.
 */
public record PartitionRules(
        Losses losses,
        ReplicaLosses replicaLosses,
        Positions positions,
        EndOffsetBounds endOffsets,
        Cleanup cleanup,
        Retries retries,
        CommittedOffsets commits,
        ShareDeliveries shares,
        ReplicaCopies copies) {
    /** Creates the rules. They derive what they need on first use. */
    public static PartitionRules of(PartitionEvidence partition) {
        CommittedPrefix prefix = new CommittedPrefix(partition);
        DeposedLeaders deposed = new DeposedLeaders(partition, prefix);

        Truncations truncations = new Truncations(partition, prefix, deposed);
        Losses losses = new Losses(partition, prefix, truncations);
        Cleanup cleanup = new Cleanup(partition, deposed, truncations);
        return new PartitionRules(
                losses,
                new ReplicaLosses(partition, truncations, losses),
                new Positions(partition, truncations, losses),
                new EndOffsetBounds(partition, prefix, deposed, losses, cleanup),
                cleanup,
                new Retries(partition, new ProducerExpiry(partition, prefix, truncations)),
                new CommittedOffsets(partition),
                new ShareDeliveries(partition, deposed),
                new ReplicaCopies(partition, truncations));
    }
}
