package io.sunder.histories.history;

/**
 * What the clients of a history are known to do, although no setting of Kafka says so. Each trait is a field of the
 * {@link Contract}, which is false unless the header or the {@link SourceProfile} states it.
 */
public enum ClientTrait {
    /** A consumer lists the rebalances that occur during an operation in its completion, as {@code rebalance-log}. */
    LOGS_REBALANCES,
    /** After an aborted transaction or a failed poll, a consumer seeks back to the first record that it returned. */
    REWINDS_AFTER_ABORT,
    /** A producer sends the records of one {@code send} in a transaction, if there are several. */
    TRANSACTIONAL_BATCHES;

    /** Returns the name of the contract's field. */
    public String json() {
        return ContractJson.jsonName(this);
    }
}
