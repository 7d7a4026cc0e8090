package io.sunder.workloads.client;

/** The protocol by which a consumer takes part in a group: the values of {@code group.protocol}. */
public enum GroupProtocol {
    CLASSIC,
    /** The protocol of KIP-848, in which the coordinator assigns the partitions. */
    CONSUMER
}
