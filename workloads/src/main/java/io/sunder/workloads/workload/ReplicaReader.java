package io.sunder.workloads.workload;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.ReplicaLogRead;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.ReplicaConnection;
import io.sunder.workloads.client.ReplicaConnection.BatchEpoch;
import io.sunder.workloads.client.ReplicaConnection.FetchResult;
import io.sunder.workloads.client.ReplicaConnection.Message;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * Periodically reads one broker's local logs. Each read covers the new records and overlaps the previous read, so that
 * lost or changed records are detected. At the end of the run it reads the logs in full.
 *
 * <p>To avoid slowing the clients, it pauses ten times as long as a read took. If a log grew by more than
 * {@link #MAX_PERIODIC_OFFSETS} offsets, it reads only the newest and leaves the rest to the final read.
 */
final class ReplicaReader implements Runnable {

    private static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(100);
    private static final int PAUSE_FACTOR = 10;
    /** The number of offsets below the previous high watermark that are read again. */
    private static final long OVERLAP = 200;
    /** The maximum number of offsets of a log in a periodic read. */
    static final long MAX_PERIODIC_OFFSETS = 10_000;
    /**
     * This many records make an event of about 20 MB, or 45 MB if all are transactional. The history reader accepts 64
     * MB.
     */
    static final long MAX_FINAL_OFFSETS = 1_000_000;
    /** Bounds the read of a log whose fetches make almost no progress. */
    private static final int MAX_FETCHES = 100_000;

    /** Bounds the attempts to read a log while the cleaner does not change it. */
    private static final int MAX_SNAPSHOT_ATTEMPTS = 5;

    private final int broker;
    private final ReplicaConnection connection;
    private final HistoryRecorder history;
    private final WorkloadRecords records;
    private final Duration interval;
    private final Clock clock;
    private final int process;
    private final long[] starts;
    private final long[] highWatermarks;
    private volatile boolean stopping;
    /** Set by the full read. Later partial reads would add no information. */
    private volatile boolean complete;

    /** {@code interval} is the minimum pause between reads. */
    ReplicaReader(int broker, ReplicaConnection connection, Recording recording, Duration interval, Clock clock) {
        this.broker = broker;
        this.connection = connection;
        this.history = recording.history();
        this.records = recording.records();
        this.interval = interval;
        this.clock = clock;
        this.process = recording.newProcess();
        this.starts = new long[records.count()];
        this.highWatermarks = new long[records.count()];
    }

    /** Stops reading, and aborts the read in progress. */
    void stop() {
        stopping = true;
        connection.close();
    }

    @Override
    public void run() {
        try {
            while (!stopping && !complete) {
                long start = clock.nanoTime();
                readIncrement();
                long now = clock.nanoTime();
                long end = now + Math.max(interval.toNanos(), PAUSE_FACTOR * (now - start));
                while (!stopping && !complete && end - clock.nanoTime() > 0) {
                    clock.sleep(Math.min(STOP_CHECK_INTERVAL.toNanos(), Math.max(1, end - clock.nanoTime())));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!complete) {
                connection.close();
            }
        }
    }

    /** Reads the new records of all logs, omitting partitions that the broker does not serve. */
    synchronized void readIncrement() {
        if (!complete) {
            read(IntStream.range(0, records.count()).filter(records::exists).toArray(), false);
        }
    }

    /** Reads each log in full as a separate operation, and ends periodic reads. Stops after two failures in a row. */
    synchronized void readFully() {
        complete = true;
        boolean responsive = true;
        for (int index = 0; index < records.count() && responsive; index++) {
            int[] one = {index};
            responsive = !records.exists(index) || read(one, true) || (!stopping && read(one, true));
        }
        connection.close();
    }

    /** Reads the given partitions and records the operation. Returns false if a fetch failed with an I/O error. */
    private boolean read(int[] indexes, boolean full) {
        List<String> names = Arrays.stream(indexes).mapToObj(records::name).toList();
        history.invokeReplicaRead(process, broker, names);
        ReplicaLogRead read = new ReplicaLogRead(broker);
        List<String> refusals = new ArrayList<>();
        try {
            for (int index : indexes) {
                Optional<String> refusal =
                        full && records.hasKeys(index) ? snapshot(index, read) : log(index, full, read);
                refusal.ifPresent(refusals::add);
            }
        } catch (IOException e) {
            // A read has no effect, so its failure is definite.
            history.completeReplicaRead(EventType.FAIL, process, broker, names, ClientErrors.text(e));
            return false;
        }
        if (refusals.size() == indexes.length) {
            history.completeReplicaRead(EventType.FAIL, process, broker, names, String.join(", ", refusals));
        } else {
            history.okReplicaRead(process, read);
        }
        return true;
    }

    /**
     * Reads a log that may be compacted until two reads agree. Between two fetches of one read, the cleaner may remove
     * a value together with its tombstone, or a transaction with its marker, and the read would then have only the
     * former.
     */
    private Optional<String> snapshot(int index, ReplicaLogRead read) throws IOException {
        ReplicaLogRead previous = new ReplicaLogRead(broker);
        for (int attempt = 0; attempt < MAX_SNAPSHOT_ATTEMPTS; attempt++) {
            ReplicaLogRead current = new ReplicaLogRead(broker);
            Optional<String> refusal = log(index, true, current);
            if (refusal.isPresent() || current.repeats(previous)) {
                read.addAll(current);
                return refusal;
            }
            previous = current;
        }
        return Optional.of(records.name(index) + " kept changing while it was read");
    }

    /** Reads one log in full or incrementally. Returns the reason if it cannot be read. */
    private Optional<String> log(int index, boolean full, ReplicaLogRead read) throws IOException {
        TopicPartition partition = records.partition(index);
        long maxOffsets = full ? MAX_FINAL_OFFSETS : MAX_PERIODIC_OFFSETS;
        long first = records.firstOffset(partition);
        long start = Math.max(first, full ? starts[index] : Math.max(starts[index], highWatermarks[index] - OVERLAP));
        FetchResult response = connection.fetch(partition, start);
        if (response.outOfRange()) {
            // The offset was deleted or truncated away. A fetch at the last read position may show which.
            FetchResult last = connection.fetch(partition, highWatermarks[index]);
            start = Math.max(
                    first,
                    last.outOfRange() ? connection.logStartOffset(partition).orElse(0) : last.start());
            response = connection.fetch(partition, start);
        }
        if (response.refusal().isPresent()) {
            return response.refusal().map(error -> records.name(index) + " " + error);
        }
        long highWatermark = response.highWatermark();
        long covered = highWatermark - start;
        if (covered < 0 || covered > maxOffsets) {
            start = Math.max(response.start(), highWatermark - (covered < 0 ? OVERLAP : maxOffsets));
            response = connection.fetch(partition, start);
            if (response.refusal().isPresent()) {
                return response.refusal().map(error -> records.name(index) + " " + error);
            }
            highWatermark = response.highWatermark();
        }
        if (start < first) {
            return Optional.of(records.name(index) + " has not reached the run's first offset");
        }
        read.logFrom(records.name(index), response.start(), start, highWatermark);
        records(index, response, start, highWatermark, read);
        starts[index] = response.start();
        highWatermarks[index] = highWatermark;
        return Optional.empty();
    }

    /** Adds the records from the first response up to that response's high watermark, fetching more as needed. */
    private void records(int index, FetchResult first, long start, long highWatermark, ReplicaLogRead read)
            throws IOException {
        FetchResult response = first;
        OptionalInt epoch = add(
                records.name(index),
                response,
                highWatermark,
                start == 0 ? OptionalInt.empty() : firstEpoch(response),
                read);
        for (int fetches = 1; response.next() < highWatermark && fetches < MAX_FETCHES; fetches++) {
            response = connection.fetch(records.partition(index), response.next());
            if (response.refusal().isPresent() || response.epochs().isEmpty()) {
                // The log no longer has records below the high watermark that it reported. Fail this read; the next one
                // shows the new state.
                throw new IOException(records.name(index) + " ended at " + response.next()
                        + " while it was read, below "
                        + highWatermark
                        + response.refusal().map(error -> " (" + error + ")").orElse(""));
            }
            epoch = add(records.name(index), response, highWatermark, epoch, read);
        }
    }

    /** Returns the first epoch of a partial read. Its start offset is unknown, so it is not recorded. */
    private static OptionalInt firstEpoch(FetchResult response) {
        return response.epochs().isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(response.epochs().get(0).epoch());
    }

    private OptionalInt add(
            String partition, FetchResult response, long below, OptionalInt epochBefore, ReplicaLogRead read) {
        OptionalInt epoch = epochBefore;
        for (BatchEpoch batch : response.epochs()) {
            // A broker without leader epochs leaves the producer's -1 in each batch.
            if (batch.epoch() >= 0 && batch.start() < below && !epoch.equals(OptionalInt.of(batch.epoch()))) {
                read.epoch(batch.epoch(), batch.start());
                epoch = OptionalInt.of(batch.epoch());
            }
        }
        Set<Long> foreign = new HashSet<>();
        for (Message message : response.messages()) {
            long value = records.decode(message.value().map(Utils::toArray).orElse(null));
            if (records.isForeign(partition, message.offset(), message.stamped(), value)) {
                foreign.add(message.offset());
            } else if (message.offset() < below) {
                read.record(message.offset(), value);
            }
        }
        response.transactions().stream()
                .filter(entry -> entry.offset() < below && !foreign.contains(entry.offset()))
                .forEach(read::transaction);
        return epoch;
    }
}
