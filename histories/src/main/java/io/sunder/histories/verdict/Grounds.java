package io.sunder.histories.verdict;

import java.util.Optional;

/**
 * Why an anomaly is not blamed on the broker.
 *
 * @param text a few words, such as {@code acks=1}; if the blame is open, the evidence that is missing
 * @param remedy the settings with which the records would have survived a fault, if there are any
 */
public record Grounds(Kind kind, String text, Optional<String> remedy) {
    /** What accounts for the anomaly. */
    public enum Kind {
        /** A setting of the user. For a loss, that is {@code acks} or unclean elections. */
        SETTING,
        /**
         * A fault destroyed the data only because the settings keep too few copies: the minimum ISR is not a majority
         * of the replicas, or there are fewer than three replicas although the fault spared a broker.
         */
        TOO_FEW_COPIES,
        /** An injected fault, such as the loss of all disks or a requested unclean election. */
        FAULT,
        /** Kafka's protocol, with any settings. */
        PROTOCOL,
        /** The evidence does not show whether the contract allows the anomaly. */
        BLAME_OPEN
    }

    public Grounds(Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    /**
     * Returns whether the user's own settings permit the anomaly. For a loss, these are {@code acks}, the minimum ISR,
     * the replication factor and unclean elections.
     */
    public boolean isPermittedBySettings() {
        return kind == Kind.SETTING || kind == Kind.TOO_FEW_COPIES;
    }

    /** Returns whether the contract is known to allow the anomaly. */
    public boolean isPermitted() {
        return kind != Kind.BLAME_OPEN;
    }
}
