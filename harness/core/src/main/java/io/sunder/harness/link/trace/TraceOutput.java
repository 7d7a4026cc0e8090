package io.sunder.harness.link.trace;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceSummary.Status;
import io.sunder.histories.trace.TraceWriter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.commons.io.output.CountingOutputStream;

/**
 * The trace file of one run. It ends at its size limit, before the disk is full, or at the first failure, so it is a
 * prefix of the run.
 */
final class TraceOutput {
    /** How much of the trace a killed harness can lose. */
    private static final long FLUSH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The space that the trace leaves to the history and the nodes, which a run cannot do without. */
    private static final long RESERVED_DISK_BYTES = 128L << 20;

    private final CountingOutputStream file;
    private final TraceWriter writer;
    private final long limitBytes;
    private final FetchFolder folder = new FetchFolder(this::write);
    private final MetadataOrder order = new MetadataOrder(folder::add);
    private final File disk;
    private final Map<String, Long> lowestOffsets = new HashMap<>();
    private final Consumer<String> onLoss;
    private final Set<TraceGap.Kind> announcedGaps = EnumSet.noneOf(TraceGap.Kind.class);
    private Optional<String> ending = Optional.empty();
    private long sequence;
    private long messages;
    private long unparsed;
    private long unreadableConnections;
    private long omitted;
    private long endNanos;
    private long flushedNanos;
    private String absenceReason = "";

    /** {@code onLoss} is told of an early end, and of the first gap of each kind that loses evidence. */
    TraceOutput(Path path, long limitBytes, String history, Consumer<String> onLoss) throws IOException {
        this.onLoss = onLoss;
        this.file = new CountingOutputStream(Files.newOutputStream(path));
        this.writer = new TraceWriter(Compression.of(path).compress(file), Optional.of(history));
        this.limitBytes = limitBytes;
        this.disk = path.toFile();
    }

    /** Returns whether further entries are written. */
    boolean isOpen() {
        return ending.isEmpty();
    }

    long nextSequence() {
        return sequence++;
    }

    void add(TraceEntry entry) {
        if (entry instanceof TraceMessage message && message.body() instanceof ProduceApi.Response response) {
            for (ProduceApi.Result result : response.partitions()) {
                if (result.baseOffset() >= 0 && result.error().equals(MessageBody.NO_ERROR)) {
                    lowestOffsets.merge(result.partition(), result.baseOffset(), Math::min);
                }
            }
        }
        if (entry instanceof TraceGap gap && gap.losesEvidence() && isOpen() && announcedGaps.add(gap.kind())) {
            onLoss.accept(gap.describe());
        }
        order.add(entry);
    }

    /** See {@link MetadataOrder#insert}. */
    void insert(MetadataChange change, long earliestSequence) {
        order.insert(change, earliestSequence);
    }

    /** See {@link MetadataOrder#holdAfter}. */
    void holdAfter(long lastSequence) {
        order.holdAfter(lastSequence);
    }

    /** Counts a message that was not decoded, because the trace has ended. */
    void omit() {
        omitted++;
    }

    /** Returns the lowest offset that a Produce response has acknowledged, by partition. */
    Map<String, Long> lowestAcknowledgedOffsets() {
        return lowestOffsets;
    }

    void connectionClosed(long connection) {
        folder.connectionClosed(connection);
    }

    /** Ends the trace after the entries so far. */
    void end(String reason) {
        order.holdAfter(Long.MAX_VALUE);
        folder.finish();
        truncate(reason);
    }

    /** States why the trace will have no entries, although nothing has failed. */
    void absent(String reason) {
        absenceReason = reason;
    }

    private void truncate(String reason) {
        if (isOpen()) {
            ending = Optional.of(reason);
            summary().earlyEnd().ifPresent(onLoss);
        }
    }

    private void write(TraceEntry entry) {
        if (file.getByteCount() >= limitBytes) {
            truncate("it reached the scenario's trace-limit-mb");
        }
        if (!isOpen()) {
            omitted += entry instanceof TraceMessage ? 1 : 0;
            return;
        }
        try {
            writer.write(entry);
            count(entry);
            if (endNanos - flushedNanos >= FLUSH_INTERVAL_NANOS) {
                flushedNanos = endNanos;
                writer.flush();
                if (disk.getUsableSpace() < RESERVED_DISK_BYTES && disk.getTotalSpace() > 0) {
                    truncate("the disk is nearly full");
                }
            }
        } catch (IOException e) {
            truncate("it cannot be written: " + IoReason.of(e));
        }
    }

    private void count(TraceEntry entry) {
        endNanos = entry.timeNanos();
        if (entry instanceof TraceMessage) {
            messages++;
        } else if (entry instanceof TraceGap gap
                && (gap.kind() == TraceGap.Kind.FRAME || gap.kind() == TraceGap.Kind.CONSUMER_FRAME)) {
            unparsed++;
        } else if (entry instanceof TraceGap gap && gap.kind() == TraceGap.Kind.CONNECTION) {
            unreadableConnections++;
            absenceReason = gap.detail();
        }
    }

    /** Writes the summary and closes the file. */
    TraceSummary close() throws IOException {
        order.holdAfter(Long.MAX_VALUE);
        folder.finish();
        TraceSummary summary = summary();
        try (writer) {
            writer.finish(summary);
        }
        return summary;
    }

    private TraceSummary summary() {
        boolean absent = messages + unparsed == 0 && !absenceReason.isEmpty();
        return new TraceSummary(
                ending.isPresent() ? Status.TRUNCATED : absent ? Status.ABSENT : Status.COMPLETE,
                ending.orElse(absent ? absenceReason : ""),
                messages,
                folder.foldedMessages(),
                unparsed,
                unreadableConnections,
                omitted,
                endNanos);
    }

    /** Returns the checksum of the closed file. */
    String checksum() {
        return writer.checksum();
    }
}
