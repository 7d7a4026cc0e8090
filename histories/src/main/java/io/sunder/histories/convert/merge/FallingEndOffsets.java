package io.sunder.histories.convert.merge;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.history.EventType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the end offsets that lie below what an earlier line or an earlier log has shown. A log does not say when its
 * end offsets were requested, so the logs are taken to be in the order of their reads, and must be reported in it.
 */
public final class FallingEndOffsets implements ImportListener {
    private final ImportIndex index;
    private final ImportedEvents out;
    private final Map<String, Long> readUpTo = new HashMap<>();
    private final Map<String, Long> highestEndOffsets = new HashMap<>();

    public FallingEndOffsets(ImportIndex index, ImportedEvents out) {
        this.index = index;
        this.out = out;
    }

    @Override
    public void read(String consumer, String partition, long offset, String value) {
        readUpTo.merge(index.resolveTopic(partition), offset + 1, Math::max);
    }

    @Override
    public void read(String consumer, String partition, long first, long last, long count) {
        read(consumer, partition, last, "");
    }

    @Override
    public void endOffset(String partition, long endOffset) {
        long highest = highestEndOffsets.merge(partition, endOffset, Math::max);
        if (endOffset < highest) {
            write(partition, highest);
        }
        if (endOffset < Math.max(highest, readUpTo.getOrDefault(partition, 0L))) {
            write(partition, endOffset);
            index.note(
                    "an end offset of " + partition + " falls, if the files are in the order in which they were read");
        }
    }

    /** Each request has its own process, because another client may have made it. */
    private void write(String partition, long endOffset) {
        long process = out.newProcess("kcat");
        out.event(process, EventType.INVOKE, "end-offsets", ImportedEvents.strings(List.of(partition)));
        out.event(process, EventType.OK, "end-offsets", NODES.objectNode().put(partition, endOffset));
    }
}
