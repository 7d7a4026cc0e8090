package io.sunder.workloads.workload;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.ReplicaLogRead;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.Recording;
import io.sunder.workloads.client.ReplicaConnection;
import io.sunder.workloads.client.ReplicaConnection.BatchEpoch;
import io.sunder.workloads.client.ReplicaConnection.LogPart;
import io.sunder.workloads.client.ReplicaConnection.Message;
import io.sunder.workloads.client.WorkloadRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads one broker's own logs again and again: each time what lies above the high watermark of the time before, and some
 * records below it, so that a record that went or changed is seen. At the end it reads them whole.
 *
 * <p>It must not slow the clients: it rests ten times as long as a read took, and where more was written meanwhile than
 * {@link #MOST_BETWEEN} offsets of a log, it reads the newest and leaves the others to the end.
 */
final class ReplicaReader implements Runnable {

    private static final Duration ATTENTION = Duration.ofMillis(100);
    private static final int RESTS = 10;
    /** How many offsets below the last high watermark are read again. */
    private static final long OVERLAP = 200;
    /** How many offsets of a log are read at most, until the end. */
    static final long MOST_BETWEEN = 10_000;
    /** As many records make a row of about 20 MB; a reader of histories takes 64 MB. */
    static final long MOST_AT_END = 1_000_000;
    /** A log that brings less than one batch a fetch would be endless. */
    private static final int MOST_FETCHES = 100_000;

    private final int broker;
    private final ReplicaConnection connection;
    private final HistoryRecorder history;
    private final WorkloadRecords records;
    private final Duration interval;
    private final Clock clock;
    private final int process;
    private final long[] starts;
    private final long[] shown;
    private volatile boolean stopping;
    /** Once it was read whole: what is read later would tell less. */
    private volatile boolean complete;

    /** @param interval least pause between two reads */
    ReplicaReader(int broker, ReplicaConnection connection, Recording recording, Duration interval, Clock clock) {
        this.broker = broker;
        this.connection = connection;
        this.history = recording.history();
        this.records = recording.records();
        this.interval = interval;
        this.clock = clock;
        this.process = recording.newProcess();
        this.starts = new long[records.count()];
        this.shown = new long[records.count()];
    }

    /** Reads no more, and breaks off the read that waits. */
    void stop() {
        stopping = true;
        connection.close();
    }

    @Override
    public void run() {
        try {
            while (!stopping && !complete) {
                long begin = clock.nanoTime();
                readNews();
                long now = clock.nanoTime();
                long end = now + Math.max(interval.toNanos(), RESTS * (now - begin));
                while (!stopping && !complete && end - clock.nanoTime() > 0) {
                    clock.sleep(Math.min(ATTENTION.toNanos(), Math.max(1, end - clock.nanoTime())));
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

    /** Reads what is new in all logs. Partitions that the broker does not serve are left out. */
    synchronized void readNews() {
        if (!complete) {
            read(IntStream.range(0, records.count()).toArray(), false);
        }
    }

    /**
     * Reads all logs from their beginnings, each in a row of its own, and is the last to read. A broker that twice gives no
     * answer is given up.
     */
    synchronized void readWhole() {
        complete = true;
        boolean answers = true;
        for (int key = 0; key < records.count() && answers; key++) {
            int[] one = {key};
            answers = read(one, true) || (!stopping && read(one, true));
        }
        connection.close();
    }

    /** Reads some keys once and records it; false if the broker gave no answer. */
    private boolean read(int[] asked, boolean whole) {
        List<String> names = Arrays.stream(asked).mapToObj(records::name).toList();
        history.invokeReplicaRead(process, broker, names);
        ReplicaLogRead read = new ReplicaLogRead(broker);
        List<String> refusals = new ArrayList<>();
        try {
            for (int key : asked) {
                log(key, whole, read).ifPresent(refusals::add);
            }
        } catch (IOException e) {
            // A read changes nothing, so a failed one is definite.
            history.completeReplicaRead(EventType.FAIL, process, broker, names, ClientErrors.text(e));
            return false;
        }
        if (refusals.size() == asked.length) {
            history.completeReplicaRead(EventType.FAIL, process, broker, names, String.join(", ", refusals));
        } else {
            history.okReplicaRead(process, read);
        }
        return true;
    }

    /** Reads one log, whole or what is new of it; returns why it can't be read. */
    private Optional<String> log(int key, boolean whole, ReplicaLogRead read) throws IOException {
        TopicPartition partition = records.partition(key);
        long most = whole ? MOST_AT_END : MOST_BETWEEN;
        long first = records.firstOffset(partition);
        long start = Math.max(first, whole ? starts[key] : Math.max(starts[key], shown[key] - OVERLAP));
        LogPart part = connection.fetch(partition, start);
        if (part.outOfRange()) {
            // Deleted up to beyond the start, or cut off before it: where the log was read to last may tell which.
            LogPart last = connection.fetch(partition, shown[key]);
            start = Math.max(first, last.outOfRange() ? 0 : last.start());
            part = connection.fetch(partition, start);
        }
        if (part.refusal().isPresent()) {
            return part.refusal().map(why -> records.name(key) + " " + why);
        }
        long highWatermark = part.highWatermark();
        long covered = highWatermark - start;
        if (covered < 0 || covered > most) {
            start = Math.max(part.start(), highWatermark - (covered < 0 ? OVERLAP : most));
            part = connection.fetch(partition, start);
            if (part.refusal().isPresent()) {
                return part.refusal().map(why -> records.name(key) + " " + why);
            }
            highWatermark = part.highWatermark();
        }
        if (start < first) {
            return Optional.of(records.name(key) + " has not come to the run's records");
        }
        read.log(records.name(key), start, highWatermark, highWatermark);
        records(key, part, start, highWatermark, read);
        starts[key] = part.start();
        shown[key] = highWatermark;
        return Optional.empty();
    }

    /** Adds the records from a first part on up to the high watermark that came with it. */
    private void records(int key, LogPart first, long start, long highWatermark, ReplicaLogRead read)
            throws IOException {
        LogPart part = first;
        OptionalInt epoch = add(part, highWatermark, start == 0 ? OptionalInt.empty() : firstEpoch(part), read);
        for (int fetches = 1; part.next() < highWatermark && fetches < MOST_FETCHES; fetches++) {
            part = connection.fetch(records.partition(key), part.next());
            if (part.refusal().isPresent() || part.epochs().isEmpty()) {
                // It showed a high watermark and no longer has what lies below it: the next read tells, this one can't.
                throw new IOException(
                        records.name(key) + " ended at " + part.next() + " while it was read, below " + highWatermark
                                + part.refusal().map(why -> " (" + why + ")").orElse(""));
            }
            epoch = add(part, highWatermark, epoch, read);
        }
    }

    /** Where a window's first epoch began nobody knows, so it is not told. */
    private static OptionalInt firstEpoch(LogPart part) {
        return part.epochs().isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(part.epochs().get(0).epoch());
    }

    private OptionalInt add(LogPart part, long below, OptionalInt epochBefore, ReplicaLogRead read) {
        OptionalInt epoch = epochBefore;
        for (BatchEpoch batch : part.epochs()) {
            // A broker without leader epochs leaves the producer's -1 in its batches.
            if (batch.epoch() >= 0 && batch.start() < below && !epoch.equals(OptionalInt.of(batch.epoch()))) {
                read.epoch(batch.epoch(), batch.start());
                epoch = OptionalInt.of(batch.epoch());
            }
        }
        for (Message message : part.messages()) {
            if (message.offset() < below) {
                read.record(message.offset(), records.decode(bytes(message.value())));
            }
        }
        return epoch;
    }

    private static byte @Nullable [] bytes(Optional<ByteBuffer> value) {
        if (value.isEmpty()) {
            return null;
        }
        byte[] bytes = new byte[value.get().remaining()];
        value.get().duplicate().get(bytes);
        return bytes;
    }
}
