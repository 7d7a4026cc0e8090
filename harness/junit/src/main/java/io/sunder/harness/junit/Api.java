package io.sunder.harness.junit;

/** The APIs of Kafka's protocol that tests usually disturb. {@link Nemesis#inject} accepts all others. */
public enum Api {
    PRODUCE,
    FETCH,
    LIST_OFFSETS,
    METADATA,
    FIND_COORDINATOR,
    JOIN_GROUP,
    SYNC_GROUP,
    HEARTBEAT,
    CONSUMER_GROUP_HEARTBEAT,
    OFFSET_COMMIT,
    OFFSET_FETCH,
    INIT_PRODUCER_ID,
    ADD_PARTITIONS_TO_TXN,
    ADD_OFFSETS_TO_TXN,
    TXN_OFFSET_COMMIT,
    END_TXN,
    WRITE_TXN_MARKERS,
    ALTER_PARTITION,
    BROKER_HEARTBEAT
}
