package io.sunder.testkit.oracle;

import io.sunder.testkit.oracle.SegmentJournal.FileChange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;

/**
 * The segment files of one replica, as the journal's changes leave them. A file ends before its first invalid batch.
 */
final class ReplicaFiles {
    private static final int OFFSET_DIGITS = 20;
    private static final int MAGIC_POSITION = 16;

    private static final class Segment {
        private byte[] bytes = new byte[0];
        private final NavigableMap<Integer, RecordBatch> batchesByEnd = new TreeMap<>();
    }

    private final NavigableMap<String, Segment> segments = new TreeMap<>();

    void apply(FileChange change) {
        if (change.isDeletion()) {
            segments.remove(change.file());
            return;
        }
        Segment segment = segments.computeIfAbsent(change.file(), _ -> new Segment());
        int kept = change.keptBytes();
        segment.bytes = Arrays.copyOf(segment.bytes, kept + change.appended().remaining());
        change.appended().get(0, segment.bytes, kept, change.appended().remaining());
        segment.batchesByEnd.tailMap(kept, false).clear();
        int position = segment.batchesByEnd.isEmpty() ? 0 : segment.batchesByEnd.lastKey();
        while (position + MAGIC_POSITION < segment.bytes.length) {
            long end = (long) position
                    + Records.LOG_OVERHEAD
                    + ByteBuffer.wrap(segment.bytes).getInt(position + Long.BYTES);
            if (end > segment.bytes.length
                    || end <= position + MAGIC_POSITION
                    || segment.bytes[position + MAGIC_POSITION] != RecordBatch.MAGIC_VALUE_V2) {
                return;
            }
            ByteBuffer copy = ByteBuffer.wrap(Arrays.copyOfRange(segment.bytes, position, (int) end));
            RecordBatch batch =
                    MemoryRecords.readableRecords(copy).batches().iterator().next();
            if (!batch.isValid()) {
                return;
            }
            position = (int) end;
            segment.batchesByEnd.put(position, batch);
        }
    }

    /** Returns the batches. A batch remains the same object while its bytes are unchanged. */
    List<RecordBatch> batches() {
        List<RecordBatch> batches = new ArrayList<>();
        segments.values().forEach(segment -> batches.addAll(segment.batchesByEnd.values()));
        return batches;
    }

    /** Returns the offset that the next record would get. */
    long endOffset() {
        if (segments.isEmpty()) {
            return 0;
        }
        NavigableMap<Integer, RecordBatch> last = segments.lastEntry().getValue().batchesByEnd;
        return last.isEmpty()
                ? Long.parseLong(segments.lastKey().substring(0, OFFSET_DIGITS))
                : last.lastEntry().getValue().nextOffset();
    }

    long sizeBytes() {
        return segments.values().stream()
                .mapToLong(segment -> segment.bytes.length)
                .sum();
    }
}
