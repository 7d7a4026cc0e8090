package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.event.ObserverEvent;
import java.util.List;

/**
 * The batch headers in a partition at the end of a run; see {@link ExternalRead}. They include markers and aborted
 * batches, and never the contents of a record.
 *
 * @param startOffset the log start offset
 * @param endOffset the offset that the read reached, which is at least the log end offset at its start
 * @param contract the fields in which the topic's final configuration differs from the run's contract
 * @param batches by offset
 */
public record FinalBatches(
        String partition,
        Status status,
        @JsonProperty("start") long startOffset,
        @JsonProperty("end") long endOffset,
        @JsonProperty(defaultValue = "{}") ContractOverrides contract,
        List<TracedBatch> batches)
        implements ObserverEvent.External {
    /** The {@code f} of the observer's event. */
    public static final String F = "external-batches";

    /** The result of the read. */
    public enum Status {
        /** The next event for this partition has further batches. */
        CONTINUED,
        COMPLETE,
        /** Every broker reported that the partition does not exist. */
        DELETED,
        /** No leader served the partition to its end. */
        UNREAD
    }

    public FinalBatches {
        batches = List.copyOf(batches);
    }

    /** Returns the result for a partition that was not read. */
    public static FinalBatches none(String partition, Status status) {
        return new FinalBatches(partition, status, 0, 0, ContractOverrides.NONE, List.of());
    }

    @Override
    public String f() {
        return F;
    }
}
