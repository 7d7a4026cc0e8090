package io.sunder.harness.cluster.evidence;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.sunder.harness.io.files.StateFile;
import io.sunder.workloads.client.WorkloadRecords;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import tools.jackson.databind.json.JsonMapper;

/**
 * A summary of one replica's log at the end of a run, without record payloads. It is stored in a file such as
 * {@code replicas/broker-2/orders-0.json.gz}.
 *
 * @param start the first offset
 * @param end the log end offset
 * @param total the number of batches in the log
 * @param epochs the entries of the {@code leader-epoch-checkpoint} file
 * @param batches the retained batches, in log order
 * @param damage one message for each part of the log that could not be read
 */
public record ReplicaDump(
        long start, long end, long total, List<EpochStart> epochs, List<DumpedBatch> batches, List<String> damage) {
    private static final String DIRECTORY = "replicas";
    private static final String SUFFIX = ".json.gz";

    /** The number of batches retained on each side of a relevant batch. */
    private static final int CONTEXT_BATCHES = 20;

    /** A leader epoch and the offset at which it starts. */
    public record EpochStart(long epoch, long offset) {
        @Override
        public String toString() {
            return epoch + " from " + offset;
        }
    }

    /**
     * One record batch.
     *
     * @param number the position in the log, counted from 0
     * @param epoch the leader epoch
     * @param intact whether the CRC is valid
     * @param transaction empty, {@code open}, {@code committed}, {@code aborted}, or a control type such as
     *     {@code COMMIT marker}
     * @param values the history values by offset; empty for internal topics
     */
    public record DumpedBatch(
            long number,
            long first,
            long last,
            int epoch,
            long producer,
            int producerEpoch,
            int sequence,
            long crc,
            boolean intact,
            String transaction,
            Map<Long, Long> values) {
        /** Follows the control type in the {@code transaction} of a control batch. */
        public static final String MARKER = " marker";

        /** The {@code transaction} of a transactional batch whose outcome is not known. */
        public static final String OPEN = "open";

        /** Returns whether this batch is a control batch, such as the marker that ends a transaction. */
        @JsonIgnore
        public boolean isMarker() {
            return transaction.endsWith(MARKER);
        }

        /** Returns whether this batch is a commit marker. */
        public boolean commits() {
            return transaction.equals(ControlRecordType.COMMIT + MARKER);
        }

        private DumpedBatch ended(String outcome) {
            return new DumpedBatch(
                    number, first, last, epoch, producer, producerEpoch, sequence, crc, intact, outcome, values);
        }
    }

    /** Returns the batch that contains an offset, if it was retained. */
    public Optional<DumpedBatch> at(long offset) {
        return batches.stream()
                .filter(batch -> batch.first <= offset && offset <= batch.last)
                .findFirst();
    }

    /**
     * Reads a partition directory in Kafka's format. Retains the relevant batches with their neighbours, the batches
     * around each leader epoch change and at both ends of the log, and their transaction markers.
     *
     * @param remote supplies the batches that precede the local segments
     * @param relevant tests whether a batch is relevant, given its first and last offset
     */
    static ReplicaDump of(Path partition, RemoteSegments remote, BiPredicate<Long, Long> relevant) throws IOException {
        Excerpt excerpt =
                new Excerpt(relevant, !partition.getFileName().toString().startsWith("__"));
        List<String> damage = new ArrayList<>();
        List<EpochStart> epochs = epochs(partition.resolve("leader-epoch-checkpoint"));
        remote.forEachBelow(localStartOffset(partition), epochs, excerpt::add);
        for (Path segment : NodeData.list(partition)) {
            if (segment.toString().endsWith(".log")) {
                try (FileChannel file = FileChannel.open(segment)) {
                    MemoryRecords records =
                            MemoryRecords.readableRecords(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()));
                    long read = 0;
                    for (RecordBatch batch : records.batches()) {
                        excerpt.add(batch);
                        read += batch.sizeInBytes();
                    }
                    if (read < records.sizeInBytes()) {
                        damage.add(segment.getFileName() + " ends with " + (records.sizeInBytes() - read)
                                + " bytes that are not a complete batch");
                    }
                } catch (KafkaException e) {
                    damage.add(segment.getFileName() + " cannot be read beyond offset " + excerpt.end + ": "
                            + e.getMessage());
                }
            }
        }
        List<DumpedBatch> kept = excerpt.finish();
        return new ReplicaDump(
                kept.isEmpty() ? 0 : kept.get(0).first, excerpt.end, excerpt.total, epochs, kept, damage);
    }

    /** Returns the base offset of the first segment, which is its name. */
    private static long localStartOffset(Path partition) throws IOException {
        return NodeData.list(partition).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("00\\d{18}\\.log"))
                .mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('.'))))
                .findFirst()
                .orElse(0);
    }

    private static List<EpochStart> epochs(Path checkpoint) throws IOException {
        String text = Files.isRegularFile(checkpoint) ? Files.readString(checkpoint, StandardCharsets.ISO_8859_1) : "";
        return Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,18})$")
                .matcher(text)
                .results()
                .map(entry -> new EpochStart(Long.parseLong(entry.group(1)), Long.parseLong(entry.group(2))))
                .toList();
    }

    private static final class Excerpt {
        private final BiPredicate<Long, Long> relevant;
        private final boolean withValues;
        private final NavigableMap<Long, DumpedBatch> kept = new TreeMap<>();
        /** The latest batches. They are dropped unless a relevant batch follows soon. */
        private final Deque<Long> tentative = new ArrayDeque<>();
        /** The number of the first batch of each producer's open transaction. */
        private final Map<Long, Long> open = new HashMap<>();

        private long keepUntil;
        private long total;
        private long end;
        private int epoch = Integer.MIN_VALUE;

        Excerpt(BiPredicate<Long, Long> relevant, boolean withValues) {
            this.relevant = relevant;
            this.withValues = withValues;
        }

        void add(RecordBatch batch) {
            DumpedBatch dumped = dump(batch, total++);
            if (dumped.epoch != epoch || !dumped.intact || relevant.test(dumped.first, dumped.last)) {
                tentative.clear();
                keepUntil = dumped.number + CONTEXT_BATCHES;
            }
            boolean endsKept = batch.isControlBatch() && dumped.intact && endTransaction(dumped);
            if (batch.isTransactional() && !batch.isControlBatch()) {
                open.putIfAbsent(dumped.producer, dumped.number);
            }
            kept.put(dumped.number, dumped);
            if (dumped.number > keepUntil && !endsKept) {
                tentative.add(dumped.number);
            }
            if (tentative.size() > CONTEXT_BATCHES) {
                kept.remove(tentative.remove());
            }
            epoch = dumped.epoch;
            end = dumped.last + 1;
        }

        /** Applies a transaction marker, and returns whether any batch of the transaction is retained permanently. */
        private boolean endTransaction(DumpedBatch marker) {
            Long since = open.remove(marker.producer);
            if (since == null) {
                return false;
            }
            Map<Long, DumpedBatch> within = kept.tailMap(since);
            String outcome = marker.commits() ? "committed" : "aborted";
            within.replaceAll((number, batch) -> batch.producer == marker.producer ? batch.ended(outcome) : batch);
            return within.values().stream()
                    .anyMatch(batch -> batch.producer == marker.producer && !tentative.contains(batch.number));
        }

        private DumpedBatch dump(RecordBatch batch, long number) {
            boolean intact = batch.isValid();
            String transaction = batch.isTransactional() ? DumpedBatch.OPEN : "";
            Map<Long, Long> values = new TreeMap<>();
            if (intact) {
                for (Record record : batch) {
                    if (batch.isControlBatch()) {
                        transaction = ControlRecordType.parse(record.key()) + DumpedBatch.MARKER;
                    } else if (withValues) {
                        Optional.ofNullable(WorkloadRecords.headerPayload(record.headers(), record.hasValue()))
                                .map(ByteBuffer::wrap)
                                .or(() -> Optional.ofNullable(record.value()))
                                .filter(payload -> payload.remaining() >= Long.BYTES)
                                .ifPresent(payload -> values.put(record.offset(), payload.getLong()));
                    }
                }
            }
            return new DumpedBatch(
                    number,
                    batch.baseOffset(),
                    batch.lastOffset(),
                    batch.partitionLeaderEpoch(),
                    batch.producerId(),
                    batch.producerEpoch(),
                    batch.baseSequence(),
                    batch.checksum(),
                    intact,
                    transaction,
                    values);
        }

        List<DumpedBatch> finish() {
            return List.copyOf(kept.values());
        }
    }

    void write(Path run, String node, String partition) throws IOException {
        Path file =
                Files.createDirectories(run.resolve(DIRECTORY).resolve(node)).resolve(partition + SUFFIX);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(JsonMapper.shared().writeValueAsBytes(this));
        }
    }

    /** Returns a run's dump files by partition and node id. */
    public static SortedMap<String, SortedMap<Integer, Path>> files(Path run) throws IOException {
        SortedMap<String, SortedMap<Integer, Path>> files = new TreeMap<>();
        Pattern name = Pattern.compile("[a-z]+-(\\d{1,9})/(.+)" + Pattern.quote(SUFFIX));
        for (Path node : NodeData.list(run.resolve(DIRECTORY))) {
            for (Path file : NodeData.list(node)) {
                Matcher parts = name.matcher(node.getFileName() + "/" + file.getFileName());
                if (parts.matches()) {
                    files.computeIfAbsent(parts.group(2), partition -> new TreeMap<>())
                            .put(Integer.valueOf(parts.group(1)), file);
                }
            }
        }
        return files;
    }

    /** Reads one of the {@link #files}. */
    public static ReplicaDump read(Path file) throws IOException {
        return StateFile.read(file, content -> {
                    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(content))) {
                        return StateFile.json(in.readAllBytes(), ReplicaDump.class);
                    }
                })
                .orElseThrow(() -> new NoSuchFileException(file.toString()));
    }
}
