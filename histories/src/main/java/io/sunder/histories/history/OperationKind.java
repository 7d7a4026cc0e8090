package io.sunder.histories.history;

import java.util.Locale;

/** The kind of an operation, recorded in the field {@code f} of its events. */
public enum OperationKind {
    SEND,
    POLL,
    TXN,
    ASSIGN,
    SUBSCRIBE,
    END_OFFSETS,
    REPLICA_READ,
    /** A consumer group commits offsets. */
    COMMIT,
    /** A group member's assignment changes. This is a single event without an invocation. */
    REBALANCE,
    /** A member of a share group acknowledges records. */
    ACKNOWLEDGE,
    /** Declares that the polls between its invocation and its completion return all records of some partitions. */
    READ_COMPLETE,
    /** A producer initializes its transactional id, which is the value. Its later transactions belong to that id. */
    INIT_TRANSACTIONS,
    /** A client requests the open transactions of partitions; see {@code OpenTransaction}. */
    OPEN_TRANSACTIONS,
    /** A client requests a group's committed offsets from its coordinator. */
    COMMITTED_OFFSETS,
    /** A producer waits for the completion of all its earlier sends. */
    FLUSH,
    CRASH,
    /** Any other operation. It is counted but not checked, so it is missing evidence. */
    OTHER;

    private final String json = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns the name used in history files. */
    public String json() {
        return json;
    }

    /** Returns whether the operation can send records. */
    public boolean sends() {
        return this == SEND || this == TXN;
    }

    /** Returns whether the operation can poll records. */
    public boolean polls() {
        return this == POLL || this == TXN;
    }
}
