package io.sunder.harness.cluster.evidence;

import io.sunder.harness.cluster.evidence.ReplicaDump.EpochStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The segments of one partition in the directory of Kafka's {@code LocalTieredStorage}. */
record RemoteSegments(List<Path> files) {
    static final RemoteSegments NONE = new RemoteSegments(List.of());

    private static final Pattern TOPIC_ID = Pattern.compile("(?m)^topic_id: ([\\w-]{22})$");

    /** Finds the segments that belong to a replica's directory, by its name and its topic id. */
    static RemoteSegments of(Path store, Path replica) throws IOException {
        Path metadata = replica.resolve("partition.metadata");
        String text = Files.isRegularFile(metadata) ? Files.readString(metadata, StandardCharsets.ISO_8859_1) : "";
        Optional<Path> directory = TOPIC_ID.matcher(text)
                .results()
                .findFirst()
                .map(id -> store.resolve("kafka-tiered-storage").resolve(replica.getFileName() + "-" + id.group(1)));
        return directory.isEmpty()
                ? NONE
                : new RemoteSegments(NodeData.list(directory.get()).stream()
                        .filter(file -> file.toString().endsWith(".log"))
                        .toList());
    }

    /**
     * Passes on the batches that precede a replica's local log, in offset order. Successive leaders upload overlapping
     * segments, and after an unclean election different records for one offset. So, as in a broker, the replica's
     * leader epochs select the batches.
     */
    void forEachBelow(long localStartOffset, List<EpochStart> epochs, Consumer<RecordBatch> action) throws IOException {
        long nextOffset = 0;
        for (Path file : files) {
            try {
                for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
                        .batches()) {
                    if (batch.baseOffset() >= nextOffset
                            && batch.lastOffset() < localStartOffset
                            && batch.partitionLeaderEpoch() == epochAt(batch.lastOffset(), epochs)) {
                        action.accept(batch);
                        nextOffset = batch.nextOffset();
                    }
                }
            } catch (NoSuchFileException | KafkaException e) {
                // The segment was deleted, or its upload was interrupted.
                // Unless another segment has its batches, the dump has a gap.
            }
        }
    }

    /** Returns the leader epoch of an offset, or -1 below the log start offset. */
    private static long epochAt(long offset, List<EpochStart> epochs) {
        return epochs.stream()
                .filter(start -> start.offset() <= offset)
                .mapToLong(EpochStart::epoch)
                .max()
                .orElse(-1);
    }
}
