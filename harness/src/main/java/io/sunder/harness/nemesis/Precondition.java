package io.sunder.harness.nemesis;

/**
 * A property of a hunt's episode. The episode's features provide these properties, and {@link FaultTemplate}s and other
 * features need or exclude them.
 */
public enum Precondition {
    /** Holds in every episode. */
    ANY,

    /** The episode runs in simulation. */
    SIMULATION,
    /** The cluster has several controllers. */
    QUORUM,
    /** Each broker is also a controller. */
    COMBINED,

    /** The clients use no coordinator. */
    PLAIN,

    /** The clients use consumer groups or transactions. */
    COORDINATED,

    /** The consumers are members of a consumer group. */
    GROUPS,

    /** The producers use transactions. */
    TXNS
}
