package io.sunder.harness.fault;

import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The topics of a run, as its clients and observers know them. Faults that change a topic keep them informed.
 * Thread-safe.
 */
public interface RunningTopics {
    /** Returns the partitions of a topic that exist now, in order. */
    List<String> partitions(String topic);

    /** Returns the number of partitions of a topic that the clients are prepared for. */
    int maxPartitions(String topic);

    /** Returns whether the clients are ready for more partitions. A share group must have started all existing ones. */
    boolean isReadyToGrow();

    /** Prepares the clients for more partitions, or throws {@link AdminException}. Can be repeated. */
    void prepareToGrow();

    /** Lets the clients use the first {@code count} partitions of a topic. */
    void grown(String topic, int count);

    /**
     * Returns the name in the history of a partition such as {@code orders-0}, which changes when its topic is
     * recreated.
     */
    String historyName(String partition);

    /**
     * Prepares to delete a topic and to create it again.
     *
     * @throws FaultException if the run cannot follow that
     */
    Recreation recreation(String topic);

    /**
     * The steps of a recreation. Each throws {@link AdminException} if the cluster fails it, and can then be repeated.
     */
    interface Recreation {
        /** Deletes the topic under its running clients, and returns its id. */
        Uuid delete();

        /**
         * Closes the clients, creates the topic as the scenario defines it, and starts new clients once every running
         * broker has the new topic. Returns its id.
         */
        Uuid create();
    }
}
