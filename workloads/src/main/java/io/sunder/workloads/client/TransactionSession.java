package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.history.write.RecordedTransaction;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transactional producer, the consumer whose offsets it commits, and their shared logical process.
 *
 * <p>A transaction is recorded as committed if the commit returned. It is recorded as aborted if commit was never
 * called (even if the abort failed, since no other client can commit it) or a client program reports a definite commit
 * failure. Otherwise its outcome is unknown. After a method returns false, the session must be closed. The next session
 * with the same transactional id completes any open transaction.
 */
public final class TransactionSession {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionSession.class);

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final String transactionalId;
    private final ProducerClient producer;
    private final RecordedConsumer consumer;
    private final Optional<Mistake> mistake;
    private final Recording recording;
    private final WorkloadRecords records;
    private final GroupMembership membership;
    private Runnable onCommit = () -> {};
    private Duration processingTime = Duration.ZERO;
    private Clock clock = Clock.system();
    private int commits;

    /** How a transaction ends if nothing fails. */
    public enum Ending {
        COMMIT,
        ABORT,
        /** The producer stops without a request, and leaves the transaction to its successor or to the timeout. */
        CRASH
    }

    /**
     * The contents of a transaction.
     *
     * @param partitions the partition of each send
     * @param firstValue the value of the first send; later sends use consecutive values
     * @param lateNanos the time since the transaction was due
     */
    public record Plan(List<Integer> partitions, long firstValue, Ending ending, long lateNanos) {
        private long value(int send) {
            return firstValue + send;
        }
    }

    /** Creates a session that takes ownership of two new clients. {@code mistake} is made deliberately, if present. */
    TransactionSession(
            String transactionalId,
            ProducerClient producer,
            RecordedConsumer consumer,
            Optional<Mistake> mistake,
            Recording recording) {
        this.transactionalId = transactionalId;
        this.producer = producer;
        this.consumer = consumer;
        this.mistake = mistake;
        this.recording = recording;
        this.records = recording.records();
        this.membership = consumer.membership();
    }

    /** Sets the action that follows each successful commit. */
    public void onCommit(Runnable action) {
        onCommit = action;
    }

    /** Makes each transaction wait between the acknowledgement of its writes and its end. */
    public void keepOpenFor(Duration time, Clock timeSource) {
        processingTime = time;
        clock = timeSource;
    }

    /** Returns the number of transactions that this session has committed. */
    public int commits() {
        return commits;
    }

    /** Completes any transaction of an earlier session, and joins the group. Returns false if that fails. */
    public boolean start() {
        try {
            consumer.recorded(
                    (type, error) -> consumer.history.initTransactions(type, consumer.process, transactionalId, error),
                    producer::initTransactions);
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            LOG.info("A transactional producer could not be initialised", e);
            return false;
        }
        try {
            consumer.subscribe(mistake);
            return true;
        } catch (ProgramException e) {
            consumer.crashed(e);
            return false;
        }
    }

    /** A transaction in progress. Its offsets are set on the producer's I/O thread. */
    private record Attempt(Plan plan, RecordedTransaction recorded, AtomicLongArray offsets) {}

    /**
     * Performs one transaction.
     *
     * @param timeLeft returns whether a commit that timed out may be retried
     * @return false if the session must be replaced
     */
    public boolean transact(Plan plan, BooleanSupplier timeLeft) {
        Attempt attempt = invoke(plan);
        boolean polling = false;
        try {
            producer.beginTransaction();
            consumer.resetLeaderEpochs(); // the previous transaction may have been aborted, and its reads ignored
            polling = true;
            attempt.recorded().polled(consumer.pollUnrecorded(membership.pollTimeout(POLL_TIMEOUT)));
            polling = false;
            produceAndConsume(attempt);
            clock.sleep(processingTime.toNanos());
        } catch (InterruptException e) {
            complete(EventType.FAIL, attempt, ClientErrors.text(e));
            throw e;
        } catch (InterruptedException e) {
            complete(EventType.FAIL, attempt, ClientErrors.text(e));
            throw new InterruptException(e);
        } catch (KafkaException | IllegalStateException e) {
            // After a fatal error, a consumer may poll without an error and never rejoin its group.
            return abort(attempt, e) && !(polling && ClientErrors.isFatalForConsumer(e));
        }
        return switch (plan.ending()) {
            case COMMIT -> commit(attempt, timeLeft);
            case ABORT -> abort(attempt, null);
            case CRASH -> crash(attempt);
        };
    }

    /** Given any time to close, Kafka's producer would abort the transaction. */
    private boolean crash(Attempt attempt) {
        complete(EventType.FAIL, attempt, "left open deliberately");
        ClientErrors.closeQuietly(LOG, "transactional producer", () -> producer.close(Duration.ZERO));
        return false;
    }

    private Attempt invoke(Plan plan) {
        RecordedTransaction recorded = new RecordedTransaction(true);
        AtomicLongArray offsets = new AtomicLongArray(plan.partitions().size());
        for (int i = 0; i < plan.partitions().size(); i++) {
            int partition = plan.partitions().get(i);
            recorded.send(records.name(partition), plan.value(i), records.recordKey(partition, plan.value(i)));
            offsets.set(i, HistoryRecorder.UNKNOWN_OFFSET);
        }
        recording.invokeTransaction(consumer.process, recorded, plan.lateNanos());
        return new Attempt(plan, recorded, offsets);
    }

    private void produceAndConsume(Attempt attempt) throws InterruptedException {
        Plan plan = attempt.plan();
        List<Future<RecordMetadata>> results = new ArrayList<>();
        for (int i = 0; i < plan.partitions().size(); i++) {
            int send = i;
            results.add(producer.send(records.message(plan.partitions().get(i), plan.value(i)), (result, error) -> {
                if (error == null && result.hasOffset()) {
                    attempt.offsets().set(send, result.offset());
                }
            }));
        }
        Map<TopicPartition, GroupMembership.Delivered> progress = membership.uncommitted();
        if (!progress.isEmpty()) {
            producer.sendOffsetsToTransaction(GroupMembership.offsets(progress), membership.client());
            progress.forEach((partition, range) -> attempt.recorded()
                    .consumed(membership.group(), records.name(partition), range.from(), range.next()));
        }
        for (Future<RecordMetadata> result : results) {
            try {
                result.get();
            } catch (ExecutionException e) {
                Throwable cause = Objects.requireNonNull(e.getCause());
                throw new KafkaException("a send failed with " + ClientErrors.text(cause), cause);
            }
        }
    }

    private boolean commit(Attempt attempt, BooleanSupplier timeLeft) {
        attempt.recorded().commitInvoked(recording.history().nextIndex());
        while (true) {
            try {
                producer.commitTransaction();
                complete(EventType.OK, attempt, "");
                membership.committed();
                commits++;
                onCommit.run();
                return true;
            } catch (ProgramException.Refused e) {
                return abort(attempt, e);
            } catch (TimeoutException e) {
                if (!timeLeft.getAsBoolean()) {
                    complete(EventType.INFO, attempt, ClientErrors.text(e));
                    return false;
                }
                LOG.info("A commit timed out; retrying");
            } catch (InterruptException e) {
                complete(EventType.INFO, attempt, ClientErrors.text(e));
                throw e;
            } catch (KafkaException | IllegalStateException e) {
                complete(EventType.INFO, attempt, ClientErrors.text(e));
                return false;
            }
        }
    }

    /** Aborts the transaction. {@code error} is the reason, or null for a deliberate abort. */
    private boolean abort(Attempt attempt, @Nullable RuntimeException error) {
        boolean usable = error == null || !ClientErrors.isFatalForProducer(error);
        try {
            if (usable) {
                producer.abortTransaction();
            }
            membership.rewind();
        } catch (InterruptException e) {
            complete(EventType.FAIL, attempt, ClientErrors.text(e));
            throw e;
        } catch (KafkaException | IllegalStateException e) {
            LOG.info("A transaction could not be aborted; the next session will abort it", e);
            usable = false;
        }
        complete(EventType.FAIL, attempt, error == null ? "aborted deliberately" : ClientErrors.text(error));
        return usable;
    }

    /** Records the completion of a transaction, with the offsets known so far. */
    private void complete(EventType type, Attempt attempt, String error) {
        recording.completeTransaction(
                type, consumer.process, attempt.recorded(), attempt.plan().partitions(), attempt.offsets(), error);
        if (type == EventType.INFO) {
            consumer.end();
        }
    }

    /** Closes both clients. An open transaction is left to the next session. */
    public void close() {
        try {
            ClientErrors.closeQuietly(LOG, "transactional producer", () -> producer.close(CLOSE_TIMEOUT));
        } finally {
            consumer.close();
        }
    }
}
