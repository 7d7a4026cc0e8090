package io.sunder.histories.check.index;

import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.trace.ExternalRead;
import io.sunder.histories.trace.FinalBatches;
import io.sunder.histories.trace.TracedBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The final read of the partitions that external clients wrote to. */
public final class ExternalLogs {
    /** The start of the read, and the index of its event. */
    public record Start(ExternalRead read, long event) {}

    /**
     * The read of one partition.
     *
     * @param last its last event, whose index is {@code event}
     * @param batches the batches of all its events, by base offset
     */
    public record Log(FinalBatches last, long event, NavigableMap<Long, TracedBatch> batches) {
        /** Returns the batch that has an offset. */
        public Optional<TracedBatch> at(long offset) {
            return Optional.ofNullable(batches.floorEntry(offset))
                    .map(Map.Entry::getValue)
                    .filter(batch -> offset <= batch.lastOffset());
        }
    }

    private final Map<String, Log> logs = new HashMap<>();
    private Optional<Start> start = Optional.empty();

    /** Adds an event of the observer, and returns whether it belongs to this read. */
    boolean onObserved(Event event) {
        JsonNode value = event.value().orElse(MissingNode.getInstance());
        if (event.f().equals(ExternalRead.F)) {
            start = Optional.of(new Start(StrictJson.read(value, "value", ExternalRead.class), event.index()));
        } else if (event.f().equals(FinalBatches.F)) {
            FinalBatches part = StrictJson.read(value, "value", FinalBatches.class);
            NavigableMap<Long, TracedBatch> batches =
                    log(part.partition()).map(Log::batches).orElseGet(TreeMap::new);
            part.batches().forEach(batch -> batches.put(batch.baseOffset(), batch));
            logs.put(part.partition(), new Log(part, event.index(), batches));
        } else {
            return false;
        }
        return true;
    }

    /** Returns the start of the read; empty if the run had no external clients, or ended before the read. */
    public Optional<Start> start() {
        return start;
    }

    /** Returns the read of a partition, which may be incomplete. */
    public Optional<Log> log(String partition) {
        return Optional.ofNullable(logs.get(partition));
    }
}
