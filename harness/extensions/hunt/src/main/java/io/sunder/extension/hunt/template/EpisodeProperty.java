package io.sunder.extension.hunt.template;

/**
 * A property of a hunt's episode. The episode's features provide these properties, and {@link FaultTemplate}s and other
 * features need or exclude them.
 */
public enum EpisodeProperty {
    /** Holds in every episode. */
    ANY,

    /** The episode runs in simulation. */
    SIMULATION,
    /** The cluster has several controllers. */
    QUORUM,
    /** The voters are part of every node's configuration, and cannot change. */
    STATIC_QUORUM,
    /** Each broker has only some of the controllers as its bootstrap servers. */
    PARTIAL_BOOTSTRAP,
    /** Each controller is also a broker. */
    COMBINED,
    /** The cluster is formatted with an older metadata version, and has the feature levels of that release. */
    OLD_METADATA,
    /** Whenever the only controller cleans its metadata log, it deletes nearly all of it. */
    SHORT_METADATA_LOG,

    /** The cluster has a fourth broker, which starts without replicas of the episode's topic. */
    SPARE_BROKER,
    /** Faults may add partitions to the topic. */
    GROWING_TOPIC,
    /** Faults may delete the oldest records of the topic. */
    DELETED_RECORDS,
    /** Faults may delete the topic and create it again. */
    RECREATED_TOPIC,
    /** Each broker has the log directories {@link DiskTemplates#LOG_DIR_NAMES}. */
    LOG_DIRS,
    /** The brokers roll segments and write checkpoints several times per second. */
    CHECKPOINTS,
    /** Like {@link #CHECKPOINTS}, and on simulated disks, whose single operations can fail. */
    IO_ERRORS,
    /**
     * Sunder cannot read the target's metadata log, or it passes no link, so no fault can wait for an election or a
     * change of an ISR.
     */
    OPAQUE_METADATA,

    /** Faults of any template may wait for a protocol event. */
    EVENT_TRIGGERS,

    /** The brokers run the log cleaner and retention several times per second. */
    FREQUENT_CLEANUP,

    /** Compaction or retention removes records of the topic. */
    CLEANED_TOPIC,

    /** The topic has the internal setting that allows segments of less than 1 MiB. */
    RESIZABLE_SEGMENTS,

    /** The topic is compacted. */
    COMPACTION,

    /** A follower leaves the ISR after 400 ms without progress. */
    SHORT_REPLICA_LAG,

    /** The timeouts of the brokers may outlast the faults. */
    LONG_TIMEOUTS,
    /** A member leaves its group if it does not poll for 700 ms. */
    SHORT_POLL_INTERVAL,

    /** A broker gives up on a request to another broker after half a second. */
    SHORT_BROKER_TIMEOUT,
    /** The topic moves its segments to a remote store. */
    TIERED,

    /** Retention deletes the remote segments of the topic within seconds. */
    REMOTE_RETENTION,
    /** Faults may change any dynamic setting of the brokers and of the topic. */
    CHANGING_SETTINGS,
    /** The brokers keep all data for longer than by default, and look for expired data several times per second. */
    LONG_RETENTION,
    /** The clients use no coordinator. */
    PLAIN,

    /** The clients use consumer groups or transactions. */
    COORDINATED,

    /** The consumers are members of a consumer group. */
    GROUPS,

    /** The consumers are members of a share group. */
    SHARES,

    /** The brokers have short sessions for the consumer protocol (KIP-848) and for share groups. */
    SHORT_BROKER_SESSIONS,

    /** The group coordinator compresses what it writes. */
    COMPRESSED_OFFSETS,

    /** The group's records in the offsets topic are large, and compress well. */
    LARGE_GROUP_RECORDS,

    /** Some members of the consumer group use the consumer protocol (KIP-848). */
    CONSUMER_PROTOCOL,

    /** The client library commits the offsets of the group. */
    AUTO_COMMIT,

    /** Producer ids, transactional ids and empty groups expire within seconds. */
    EXPIRY,

    /** The producers' requests are larger than the buffers of their sockets. */
    SMALL_SEND_BUFFERS,

    /** Some clients are in the {@link EpisodeDraw#CLIENT_GROUPS}. */
    CLIENT_GROUPS,
    /** The topic commits records that only its leader has. */
    SMALL_ISR,

    /** Transactions stay open for some time after their writes. */
    SLOW_TXNS,

    /** The producers collect several records in each batch. */
    LARGE_BATCHES,
    /** The records are so large that a producer may have to split a batch. */
    LARGE_RECORDS,

    /** The partitions of the second topic have one replica each. */
    UNREPLICATED_TOPIC,

    /** The topic allows unclean leader elections. */
    UNCLEAN_ELECTIONS,

    /** The workload is an application, whose instances faults can target. */
    APPLICATION,
    /** The producers use transactions. */
    TXNS
}
