package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.RecordedTransaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes single records in transactions that it aborts. They are failed transactions of the history. Not thread-safe.
 */
public final class AbortingProducer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AbortingProducer.class);

    private final Supplier<ProducerClient> producers;
    private final Recording recording;
    private final int process;
    private Optional<ProducerClient> producer = Optional.empty();

    AbortingProducer(Supplier<ProducerClient> producers, Recording recording) {
        this.producers = producers;
        this.recording = recording;
        this.process = recording.newProcess();
    }

    /**
     * Writes a record that stands for a value, and aborts. After a failure, the next call or the broker's timeout
     * aborts it.
     */
    public void write(int partition, long value, ProducerRecord<byte[], byte[]> message) throws InterruptedException {
        RecordedTransaction recorded =
                new RecordedTransaction(false).send(recording.records().name(partition), value, null);
        AtomicLongArray offset = new AtomicLongArray(new long[] {HistoryRecorder.UNKNOWN_OFFSET});
        String outcome = "aborted deliberately";
        recording.invokeTransaction(process, recorded, 0);
        try {
            if (producer.isEmpty()) {
                producer = Optional.of(producers.get());
                producer.get().initTransactions();
            }
            producer.get().beginTransaction();
            offset.set(
                    0, producer.get().send(message, (result, error) -> {}).get().offset());
            producer.get().abortTransaction();
        } catch (InterruptException e) {
            throw e;
        } catch (ExecutionException | KafkaException | IllegalStateException e) {
            outcome = ClientErrors.text(e);
            close();
        } finally {
            recording.completeTransaction(EventType.FAIL, process, recorded, List.of(partition), offset, outcome);
        }
    }

    @Override
    public void close() {
        producer.ifPresent(
                open -> ClientErrors.closeQuietly(LOG, "aborting producer", () -> open.close(Duration.ZERO)));
        producer = Optional.empty();
    }
}
