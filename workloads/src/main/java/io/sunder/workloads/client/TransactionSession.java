package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.RecordedTransaction;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 * One transactional producer with the consumer whose offsets it commits, and the process for which both act.
 *
 * <p>A transaction is recorded as committed when commit returned, as aborted when commit was never called (whether or not
 * the abort was acknowledged: nobody else could commit it) or a client program is sure that it refused to commit,
 * and else as of unknown outcome. After a session has answered
 * false it must be closed; what it left open is ended by the next one of the same transactional id.
 */
public final class TransactionSession {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionSession.class);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);

    private final ProducerClient producer;
    private final RecordedConsumer consumer;
    private final Optional<Mistake> mistake;
    private final Recording recording;
    private final WorkloadRecords records;
    private final GroupMembership membership;

    /**
     * What a transaction is to do.
     *
     * @param keys the key of each send
     * @param firstValue value of the first send; those of the others follow it
     * @param commit whether it is committed, if nothing fails; else it is aborted by choice
     */
    public record Plan(List<Integer> keys, long firstValue, boolean commit) {
        private long value(int send) {
            return firstValue + send;
        }
    }

    /**
     * A session over fresh clients, owned from here on.
     *
     * @param consumer has the keys that are polled
     * @param mistake one that the transactor makes on purpose
     */
    TransactionSession(
            ProducerClient producer, RecordedConsumer consumer, Optional<Mistake> mistake, Recording recording) {
        this.producer = producer;
        this.consumer = consumer;
        this.mistake = mistake;
        this.recording = recording;
        this.records = recording.records();
        this.membership = consumer.membership();
    }

    /** Ends what an earlier session left open, and joins the group; false if the coordinator could not be had. */
    public boolean begin() {
        try {
            producer.initTransactions();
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

    /** One transaction on its way. Offsets come on the producer's own thread. */
    private record Attempt(Plan plan, RecordedTransaction recorded, AtomicLongArray offsets) {}

    /**
     * Performs one transaction.
     *
     * @param timeLeft whether a commit without an answer may be tried again
     * @return false if the session must be replaced
     */
    public boolean transact(Plan plan, BooleanSupplier timeLeft) {
        Attempt attempt = invoke(plan);
        try {
            producer.beginTransaction();
            attempt.recorded().polled(consumer.take(membership.pollLimit(POLL)));
            produceAndConsume(attempt);
        } catch (InterruptException e) {
            complete(EventType.FAIL, attempt, ClientErrors.text(e));
            throw e;
        } catch (InterruptedException e) {
            complete(EventType.FAIL, attempt, ClientErrors.text(e));
            throw new InterruptException(e);
        } catch (KafkaException | IllegalStateException e) {
            return abort(attempt, e);
        }
        return plan.commit() ? commit(attempt, timeLeft) : abort(attempt, null);
    }

    private Attempt invoke(Plan plan) {
        RecordedTransaction recorded = new RecordedTransaction(true);
        AtomicLongArray offsets = new AtomicLongArray(plan.keys().size());
        for (int i = 0; i < plan.keys().size(); i++) {
            int key = plan.keys().get(i);
            recorded.send(records.name(key), plan.value(i), records.recordKey(key, plan.value(i)));
            offsets.set(i, HistoryRecorder.UNKNOWN_OFFSET);
        }
        recording.invokeTransaction(consumer.process, recorded);
        return new Attempt(plan, recorded, offsets);
    }

    private void produceAndConsume(Attempt attempt) throws InterruptedException {
        Plan plan = attempt.plan();
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        for (int i = 0; i < plan.keys().size(); i++) {
            int send = i;
            answers.add(producer.send(records.message(plan.keys().get(i), plan.value(i)), (answer, error) -> {
                if (error == null && answer.hasOffset()) {
                    attempt.offsets().set(send, answer.offset());
                }
            }));
        }
        Map<TopicPartition, GroupMembership.Delivered> progress = membership.uncommitted();
        if (!progress.isEmpty()) {
            producer.sendOffsetsToTransaction(GroupMembership.offsets(progress), membership.client());
            progress.forEach((partition, part) ->
                    attempt.recorded().consumed(membership.group(), records.name(partition), part.from(), part.next()));
        }
        for (Future<RecordMetadata> answer : answers) {
            try {
                answer.get();
            } catch (ExecutionException e) {
                throw new KafkaException("a send failed with " + ClientErrors.text(e.getCause()), e.getCause());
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
                return true;
            } catch (ProgramException.Refused e) {
                return abort(attempt, e);
            } catch (TimeoutException e) {
                if (!timeLeft.getAsBoolean()) {
                    complete(EventType.INFO, attempt, ClientErrors.text(e));
                    return false;
                }
                LOG.info("A commit had no answer and is tried again");
            } catch (InterruptException e) {
                complete(EventType.INFO, attempt, ClientErrors.text(e));
                throw e;
            } catch (KafkaException | IllegalStateException e) {
                complete(EventType.INFO, attempt, ClientErrors.text(e));
                return false;
            }
        }
    }

    /** @param error why, or null where it is aborted by choice */
    private boolean abort(Attempt attempt, @Nullable RuntimeException error) {
        boolean usable = error == null || !ClientErrors.endsProducer(error);
        try {
            if (usable) {
                producer.abortTransaction();
            }
            membership.goBack();
        } catch (InterruptException e) {
            complete(EventType.FAIL, attempt, ClientErrors.text(e));
            throw e;
        } catch (KafkaException | IllegalStateException e) {
            LOG.info("A transaction could not be aborted; the next session does so", e);
            usable = false;
        }
        complete(EventType.FAIL, attempt, error == null ? "aborted by choice" : ClientErrors.text(error));
        return usable;
    }

    /** Records the end of a transaction, with all that is known of it by now. */
    private void complete(EventType type, Attempt attempt, String error) {
        recording.completeTransaction(
                type, consumer.process, attempt.recorded(), attempt.plan().keys(), attempt.offsets(), error);
        if (type == EventType.INFO) {
            consumer.end();
        }
    }

    /** Closes both clients; what is open then is left to the next session. */
    public void close() {
        try {
            producer.close(CLOSE_LIMIT);
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            LOG.warn("A transactional producer did not close cleanly", e);
        } finally {
            consumer.close();
        }
    }
}
