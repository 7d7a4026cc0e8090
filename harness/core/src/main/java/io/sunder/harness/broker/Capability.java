package io.sunder.harness.broker;

import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Something that a target, its configuration or a runtime offers. What a fault asks of a cluster is a {@code
 * Requirement}, which often names one of these.
 */
public enum Capability {
    // Each target declares these.
    MANAGED_KAFKA("Apache Kafka, started by Sunder"),
    DYNAMIC_QUORUM("the dynamic quorum of Apache Kafka"),
    /** Brokers keep Kafka's indexes, snapshots and checkpoints, and rebuild those that are damaged. */
    KAFKA_FILES("the log files of Apache Kafka"),
    /** A broker can have several {@link LogDirs}. */
    LOG_DIRS("a target that supports " + LogDirs.PROPERTY),
    CONSUMER_GROUPS("consumer groups"),
    TRANSACTIONS("transactions"),
    SHARE_GROUPS("share groups"),

    // These also depend on the scenario's settings.
    SEVERAL_LOG_DIRS(
            "several log directories, as with properties: {" + LogDirs.PROPERTY + ": 'disk-a,disk-b'} on Kafka"),
    REMOTE_STORE("a tiered topic in Sunder's remote store: 'remote.log.storage.system.enable: true' without"
            + " remote.log.storage.manager.class.name, on Apache Kafka"),
    ISR_REPORTS("a target that reports its ISRs, for 'until: recovered'"),
    LINKS("links, which do not support TLS or Kerberos"),
    NODE_LINKS("links between brokers"),
    CONTROLLER_LINKS(
            "links that start at a controller; a combined node has only those of its broker, such as 1-to-102"),
    PLAINTEXT_CLIENT_LINKS("links without TLS; use a fault on bytes, such as 'stall'"),
    PLAINTEXT_NODE_LINKS("links without TLS; use a fault on bytes, such as 'stall'"),

    // Each runtime declares these.
    SIMULATED_MACHINES("a simulation; use --runtime simulation"),
    HOST_PROCESSES(
            "a cluster that other programs can reach, which a simulation is not; use --runtime process or docker");

    private final String description;

    Capability(String description) {
        this.description = description;
    }

    /** Returns the text that completes the sentence "the fault needs ...". */
    public String description() {
        return description;
    }

    /** Returns the capability of a target that supports an API which a workload requires. */
    public static Capability providing(ApiKeys api) {
        return switch (api) {
            case END_TXN -> TRANSACTIONS;
            case SHARE_FETCH -> SHARE_GROUPS;
            default -> throw new IllegalArgumentException("no capability provides " + api.name);
        };
    }
}
