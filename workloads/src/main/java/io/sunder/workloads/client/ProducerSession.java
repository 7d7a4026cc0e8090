package io.sunder.workloads.client;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.HistoryRecorder.ProducerNote;
import io.sunder.workloads.client.ClientErrors.Attempts;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One producer connection and the processes that send over it, each with at most one send in flight. After a send of unknown
 * outcome a process is over, and its successor takes its place.
 *
 * <p>The processes are shared out fairly: no key may hold more than its share of them, so that a partition which hangs
 * does not stop the sends to the others.
 *
 * <p>One thread sends, so that invocations are recorded in the order in which the producer was given the records;
 * completions come on the producer's own thread.
 */
public final class ProducerSession {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerSession.class);

    private final ProducerClient producer;
    private final Recording recording;
    private final WorkloadRecords records;
    private final Attempts attemptsOnceQueued;
    private final ProducerNote note;
    private final BlockingQueue<Integer> idle;
    private final Set<PendingSend> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicIntegerArray inFlightByKey;
    private final int shareOfKey;
    private volatile boolean broken;

    /**
     * A session over a fresh producer, owned from here on.
     *
     * @param records of the keys that are written; the first ones of the recording's
     * @param processes how many sends may be in flight
     * @param attemptsOnceQueued {@link Attempts#ONE} where the producer doesn't retry, else {@link Attempts#SEVERAL}
     * @param acks what the producer waits for, where that has to be told of each send
     */
    ProducerSession(
            ProducerClient producer,
            Recording recording,
            WorkloadRecords records,
            int processes,
            Attempts attemptsOnceQueued,
            Optional<Acks> acks) {
        this.producer = producer;
        this.recording = recording;
        this.records = records;
        this.attemptsOnceQueued = attemptsOnceQueued;
        this.note = new ProducerNote(recording.newProducer(), acks);
        this.idle = new ArrayBlockingQueue<>(processes);
        this.inFlightByKey = new AtomicIntegerArray(records.count());
        // Rounded up: with an idle process there is always a key that has a share left.
        this.shareOfKey = (processes + records.count() - 1) / records.count();
        for (int i = 0; i < processes; i++) {
            idle.add(recording.newProcess());
        }
    }

    /** Whether the producer must be replaced. */
    public boolean broken() {
        return broken;
    }

    /** Takes an idle process, or none if all stay busy for {@code wait}. */
    public OptionalInt takeIdle(Duration wait) throws InterruptedException {
        Integer process = idle.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        return process == null ? OptionalInt.empty() : OptionalInt.of(process);
    }

    /** Gives back a process that was taken and didn't send. */
    public void giveBack(int process) {
        idle.add(process);
    }

    /** The first key from {@code preferred} on (round about) that has not used up its share of processes. */
    public OptionalInt keyWithShare(int preferred) {
        return IntStream.range(0, records.count())
                .map(i -> (preferred + i) % records.count())
                .filter(key -> inFlightByKey.get(key) < shareOfKey)
                .findFirst();
    }

    /**
     * Records the invocation, then sends; may block for the producer's {@code max.block.ms}.
     *
     * @param process one that was taken and sends nothing else
     * @return false if the producer refused the record at once, which is recorded
     */
    public boolean send(int process, int key, long value) {
        PendingSend send = new PendingSend(process, key, value);
        inFlightByKey.incrementAndGet(key);
        inFlight.add(send);
        recording.invokeSend(process, key, value, note);
        try {
            // The callback is told everything that the future would tell.
            Future<RecordMetadata> unused = producer.send(records.message(key, value), send);
            return send.isQueued();
        } catch (InterruptException e) {
            send.fail(e);
            return false;
        } catch (RuntimeException e) {
            // What send() throws instead of giving it to the callback is a closed producer or one in its fatal state.
            broken = true;
            send.fail(e);
            return false;
        }
    }

    /**
     * Waits for the sends in flight and closes the producer, both within {@code limit}; what has no answer then is
     * completed as of unknown outcome.
     */
    public void close(Duration limit) {
        try {
            producer.close(limit);
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            // The outcome of each send is recorded one by one; that closing complained adds nothing to it.
            LOG.warn("A producer did not close cleanly", e);
        } finally {
            inFlight.forEach(send -> send.complete(
                    EventType.INFO, HistoryRecorder.UNKNOWN_OFFSET, "producer closed before an answer came"));
        }
    }

    /**
     * One send from its invocation to its completion. It completes once: kafka-clients may report an error twice (from
     * {@code send()} and again when it discards the queued record), and the session completes what it abandons.
     */
    private final class PendingSend implements Callback {
        private final int process;
        private final int key;
        private final long value;
        private final Thread caller = Thread.currentThread();
        private final AtomicBoolean completed = new AtomicBoolean();

        /** Whether {@code send()} has returned; written and read by the caller's thread only, as {@link #refused}. */
        private boolean returned;

        private boolean refused;

        PendingSend(int process, int key, long value) {
            this.process = process;
            this.key = key;
            this.value = value;
        }

        /** To be called when {@code send()} has returned; false if the callback was given an error inside it. */
        boolean isQueued() {
            returned = true;
            return !refused;
        }

        @Override
        public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception error) {
            if (error == null && metadata != null) {
                complete(EventType.OK, metadata.hasOffset() ? metadata.offset() : HistoryRecorder.UNKNOWN_OFFSET, "");
            } else {
                fail(error == null ? new IllegalStateException("neither metadata nor error") : error);
            }
        }

        /** The send ended with an error, given to the callback or thrown. */
        void fail(Exception error) {
            boolean insideSend = Thread.currentThread() == caller && !returned;
            if (insideSend) {
                refused = true;
            }
            Attempts attempts = insideSend ? Attempts.NONE : attemptsOnceQueued;
            complete(ClientErrors.endOfSend(error, attempts), HistoryRecorder.UNKNOWN_OFFSET, ClientErrors.text(error));
            if (ClientErrors.endsProducer(error)) {
                broken = true;
            }
        }

        void complete(EventType type, long offset, String error) {
            if (!completed.compareAndSet(false, true)) {
                return;
            }
            try {
                if (type == EventType.OK) {
                    recording.okSend(process, key, offset, value);
                } else {
                    recording.failedSend(type, process, key, value, error);
                }
            } catch (RuntimeException e) {
                // Thrown into the producer's thread it would only be logged there.
                recording.failed(e);
            }
            inFlight.remove(this);
            // Before a process is idle again: see shareOfKey.
            inFlightByKey.decrementAndGet(key);
            idle.add(type == EventType.INFO ? recording.newProcess() : process);
        }
    }
}
