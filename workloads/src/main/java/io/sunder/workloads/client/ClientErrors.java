package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;

/**
 * Classifies the exceptions of Kafka's clients: whether the failed operation definitely had no effect, and whether the
 * client must be replaced. Only the exception's class is used, never its message.
 */
public final class ClientErrors {
    /**
     * How many times the producer may have transmitted a record before it reported the error. The producer reports only
     * the error of its last attempt; an earlier attempt may have been appended and its response lost.
     */
    public enum Attempts {
        /**
         * {@code send()} itself reported the error on the calling thread, so the record never entered the accumulator.
         * Metadata, buffer memory, serialization and the size limit are all checked before that point.
         */
        NONE,
        /** At most once: the record was queued by a producer with {@code retries=0}. */
        ONE,
        /** Any number of times: the record was queued by a producer with retries enabled. */
        SEVERAL
    }

    /** A broker returns these errors only before the append. */
    private static final List<Class<? extends Throwable>> BEFORE_APPEND = List.of(
            TopicAuthorizationException.class,
            InvalidTopicException.class,
            InvalidReplicationFactorException.class,
            InvalidRequiredAcksException.class,
            UnsupportedCompressionTypeException.class,
            UnsupportedForMessageFormatException.class,
            NotEnoughReplicasException.class,
            InvalidTimestampException.class,
            RecordTooLargeException.class,
            RecordBatchTooLargeException.class);

    private static final List<Class<? extends Throwable>> BEFORE_QUEUEING = List.of(
            TimeoutException.class,
            AuthenticationException.class,
            AuthorizationException.class,
            SerializationException.class,
            UnknownTopicOrPartitionException.class);

    private static final List<Class<? extends Throwable>> FATAL_FOR_PRODUCERS = List.of(
            ProgramException.Fatal.class,
            ProducerFencedException.class,
            InvalidProducerEpochException.class,
            InvalidPidMappingException.class,
            OutOfOrderSequenceException.class,
            UnsupportedVersionException.class,
            AuthorizationException.class);

    private static final int MAX_TEXT_CHARS = 300;

    private ClientErrors() {}

    /**
     * Returns the outcome of a failed send: {@code FAIL} if it definitely had and will have no effect, otherwise
     * {@code INFO}.
     *
     * <p>Whether an error is definite depends on the number of attempts:
     *
     * <ul>
     * <li><b>Before queueing</b>, the client's own checks are definite. A {@code TimeoutException} from {@code send()}
     *     itself means no metadata or buffer memory within {@code max.block.ms}. In a callback it means a request
     *     without a response, which is indefinite.
     * <li><b>After a single attempt</b>, the errors that a broker returns only before the append are definite.
     *     {@code UnknownTopicOrPartition} is not among them: a request that waits for the followers gets it if the
     *     topic is deleted meanwhile ({@code ReplicaManager.getPartitionOrError}). Nor are the authorization errors of
     *     the cluster and of a transactional id, with which {@code Sender.maybeAbortBatches} fails batches in flight.
     * <li><b>After retries</b>, no error of Kafka is definite. The first attempt may have been appended and its
     * response lost, before a limit or an ACL changed, or a fault injected the error.
     * </ul>
     *
     * <p>Everything else is indefinite, including {@code NotLeaderOrFollower} (also returned when the leader steps down
     * after the append), {@code NotEnoughReplicasAfterAppend}, {@code UnknownServer}, network, fencing and sequence
     * errors, and interruption. Causes are not unwrapped: a producer in its fatal state throws a {@code KafkaException}
     * that wraps an authorization error, even after it has queued the record.
     *
     * @param error the exception that {@code send()} threw or passed to the callback
     */
    public static EventType sendOutcome(Throwable error, Attempts attempts) {
        boolean definite = switch (attempts) {
            case NONE -> isAny(BEFORE_APPEND, error) || isAny(BEFORE_QUEUEING, error);
            case ONE -> isAny(BEFORE_APPEND, error);
            case SEVERAL -> false;
        };
        return definite || error instanceof ProgramException.Refused ? EventType.FAIL : EventType.INFO;
    }

    /**
     * Returns whether a producer must be replaced after a callback received {@code error}: it is fenced, it has lost
     * its producer id, or (after a sequence error) kafka-clients no longer guarantees the order of pending records.
     */
    public static boolean isFatalForProducer(Throwable error) {
        return !(error instanceof TopicAuthorizationException) && isAny(FATAL_FOR_PRODUCERS, error);
    }

    /**
     * Returns whether a consumer must be replaced after a read threw {@code error}. Only retriable errors leave it
     * usable. After an {@code InvalidOffsetException} (out of range, log truncation) its position is invalid, and a
     * silent reset would look like a consumer that jumps. Any other error leaves it in an unknown state.
     */
    public static boolean isFatalForConsumer(Throwable error) {
        return !(error instanceof RetriableException);
    }

    /** Returns the error message for a history. It is informational; no checker interprets it. */
    public static String text(Throwable error) {
        String message = error.getMessage();
        String text = error instanceof ProgramException
                ? String.valueOf(message)
                : error.getClass().getSimpleName() + (message == null ? "" : ": " + message);
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
    }

    /**
     * Closes a client, and only logs its errors, except for an interrupt. They need no event in the history, because
     * the outcome of each operation is recorded separately.
     */
    static void closeQuietly(Logger log, String client, Runnable close) {
        try {
            close.run();
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            log.warn("A {} did not close cleanly", client, e);
        }
    }

    private static boolean isAny(List<Class<? extends Throwable>> classes, Throwable error) {
        return classes.stream().anyMatch(c -> c.isInstance(error));
    }
}
