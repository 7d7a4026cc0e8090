package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.event.ObserverEvent;
import java.util.List;

/**
 * The start of the final read of the partitions that external clients wrote to. External clients are those that record
 * no operations, so that only the trace shows their writes. A {@link FinalBatches} event follows for each partition.
 *
 * @param workloadTopics the topics that Sunder's own clients write to
 * @param ownClientPrefix the start of the client ids of Sunder's own producers; empty if they may have any id
 * @param required whether the run cannot be valid unless all writes of external clients are checked
 * @param expected whether it also cannot be valid without such a write
 */
@JsonPropertyOrder({"expected", "own-client-prefix", "required", "workload-topics"})
public record ExternalRead(
        List<String> workloadTopics,
        String ownClientPrefix,
        boolean required,
        @StrictJson.OmittedIfEmpty boolean expected)
        implements ObserverEvent.External {
    /** The {@code f} of the observer's event. */
    public static final String F = "external-read";

    public ExternalRead {
        workloadTopics = List.copyOf(workloadTopics);
    }

    @Override
    public String f() {
        return F;
    }
}
