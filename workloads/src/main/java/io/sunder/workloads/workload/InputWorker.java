package io.sunder.workloads.workload;

import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.client.AbortingProducer;
import io.sunder.workloads.client.EncodedInput;
import io.sunder.workloads.client.InputStamp;
import io.sunder.workloads.client.ProducerSession;
import io.sunder.workloads.client.WorkloadRecords;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Writes the input of an application in the order of its numbers, until it ends. No record is sent twice. */
public final class InputWorker extends SendingWorker {
    private static final Duration BROKEN_CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Workload.Context run;
    private final WorkloadRecords records;
    private final Feed input;
    private final InputStamp stamps;
    private final HistoryRecorder history;
    private Optional<EncodedInput> next = Optional.empty();

    /** The records to write. */
    public interface Feed {
        /** Returns the next record, or empty if the input has ended. */
        Optional<EncodedInput> next() throws InterruptedException;
    }

    InputWorker(Workload.Context run, Feed input, InputStamp stamps, HistoryRecorder history) {
        super(run, 0);
        this.stamps = stamps;
        this.run = run;
        this.records = run.records();
        this.input = input;
        this.history = history;
    }

    @Override
    void work() throws InterruptedException {
        while (!stopping()) {
            ProducerSession session =
                    run.clients().producer(Optional.empty(), run.settings().maxInFlight(), records);
            try (AbortingProducer aborting = run.clients().abortingProducer()) {
                while (!stopping() && !session.broken()) {
                    sendNext(session, aborting);
                }
            } finally {
                session.close(stopping() ? untilDeadline() : BROKEN_CLOSE_TIMEOUT);
            }
            if (!stopping()) {
                clock.sleep(REOPEN_BACKOFF.toNanos());
            }
        }
    }

    private void sendNext(ProducerSession session, AbortingProducer aborting) throws InterruptedException {
        next = next.isPresent() ? next : input.next();
        if (next.isEmpty()) {
            clock.sleep(STOP_CHECK_INTERVAL.toNanos());
            return;
        }
        OptionalInt process = session.takeIdle(STOP_CHECK_INTERVAL);
        if (process.isPresent() && awaitPermits(1, session::broken)) {
            EncodedInput record = next.get();
            var message = InputStamp.stamped(record.message(), record.number(), clock.epochMillis());
            int partition = records.partitions().indexOf(record.partition());
            next = Optional.empty();
            stamps.onSend(record.number(), records.name(partition));
            record.announcement().ifPresent(history::record);
            if (record.aborted()) {
                session.release(process.getAsInt());
                aborting.write(partition, record.number(), message);
            } else if (!session.send(process.getAsInt(), partition, record.number(), message, lateNanos())) {
                clock.sleep(STOP_CHECK_INTERVAL.toNanos());
            }
        }
    }
}
