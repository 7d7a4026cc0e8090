package io.sunder.histories.history;

/** The kind of an operation, recorded in the field {@code f} of its events. */
public enum OperationKind {
    SEND("send"),
    POLL("poll"),
    TXN("txn"),
    ASSIGN("assign"),
    SUBSCRIBE("subscribe"),
    END_OFFSETS("end-offsets"),
    REPLICA_READ("replica-read"),
    /** A consumer group commits offsets. */
    COMMIT("commit"),
    /** A group member's assignment changes. This is a single event without an invocation. */
    REBALANCE("rebalance"),
    /** A member of a share group acknowledges records. */
    ACKNOWLEDGE("acknowledge"),
    CRASH("crash"),
    /** Any other operation. It is counted but not checked. */
    OTHER("other");

    private final String json;

    OperationKind(String json) {
        this.json = json;
    }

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
