package io.sunder.histories.table;

import io.sunder.histories.history.EventType;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.List;
import java.util.Optional;

/**
 * One operation of a client, or its rebalance or crash.
 *
 * @param completeEvent -1 if it never completed; likewise {@code completedNanos}
 * @param finalRead whether it belongs to the read that shows which records were kept
 * @param error the reason for an outcome other than ok, or an empty string
 */
public record ClientOperation(
        String client,
        long process,
        String f,
        EventType outcome,
        long invokeEvent,
        long completeEvent,
        long invokedNanos,
        long completedNanos,
        boolean finalRead,
        String error,
        List<Item> items) {
    /**
     * A record or a partition of an operation.
     *
     * @param action {@code send} or {@code read} for a record; otherwise what the operation did with the partition
     * @param offset -1 if there is none
     * @param value the value of a record
     */
    public record Item(String action, String partition, long offset, Optional<RecordValue> value) {}
}
