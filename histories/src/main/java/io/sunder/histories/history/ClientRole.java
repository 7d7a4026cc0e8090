package io.sunder.histories.history;

import java.util.Locale;

/**
 * The Kafka client through which a process performs an operation. Explanations name a process by this role and its
 * number. A process that consumes and produces in transactions has both roles, with the same number.
 */
public enum ClientRole {
    PRODUCER,
    CONSUMER,
    /** The operation does not show the role. */
    CLIENT;

    /** Returns the role that performs an operation. A transaction belongs to its producer. */
    public static ClientRole of(OperationKind operation) {
        return switch (operation) {
            case SEND, TXN, INIT_TRANSACTIONS, FLUSH -> PRODUCER;
            case POLL, ASSIGN, SUBSCRIBE, END_OFFSETS, COMMIT, REBALANCE, ACKNOWLEDGE, READ_COMPLETE -> CONSUMER;
            case REPLICA_READ, OPEN_TRANSACTIONS, COMMITTED_OFFSETS, CRASH, OTHER -> CLIENT;
        };
    }

    /** Returns the name of a process in this role, such as {@code producer 11}. */
    public String named(long process) {
        return name().toLowerCase(Locale.ROOT) + " " + process;
    }
}
