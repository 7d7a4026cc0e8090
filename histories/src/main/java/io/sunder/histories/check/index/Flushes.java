package io.sunder.histories.check.index;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the sends that were still in flight when a later flush of their producer returned. */
public final class Flushes {
    /** The indexes of the invocation and of the completion of a successful flush. */
    public record Flush(long producer, long invoked, long completed) {}

    /** A send, as its row in the partition's {@link Records}, and a flush that did not wait for it. */
    public record Overtaken(int row, Flush flush) {}

    private final Long2ObjectOpenHashMap<Flush> latest = new Long2ObjectOpenHashMap<>();
    private final Map<Integer, List<Overtaken>> byPartition = new HashMap<>();

    void flushed(Event event, OpenOperation operation) {
        if (event.type() == EventType.OK && operation.producer() != Event.UNKNOWN_PRODUCER) {
            latest.put(operation.producer(), new Flush(operation.producer(), operation.invokeIndex(), event.index()));
        }
    }

    /** Records that a send has completed, or that the history has ended without its completion. */
    void ended(OpenOperation send) {
        Flush flush = latest.isEmpty() ? null : latest.get(send.producer());
        if (flush == null || flush.invoked() < send.invokeIndex()) {
            return;
        }
        for (int note = 0; note < send.notes(); note++) {
            if (send.row(note) != Records.NONE) {
                byPartition
                        .computeIfAbsent(send.partition(note), _ -> new ArrayList<>())
                        .add(new Overtaken(send.row(note), flush));
            }
        }
    }

    /** Returns the sends to a partition that a flush did not wait for. */
    public List<Overtaken> overtaken(int partition) {
        return byPartition.getOrDefault(partition, List.of());
    }
}
