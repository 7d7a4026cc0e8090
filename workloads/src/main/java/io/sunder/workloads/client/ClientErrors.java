package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import java.util.List;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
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

/**
 * What the errors of Kafka's clients tell: whether the operation that met one certainly had no effect, and whether its client
 * must be replaced. The class of an error decides, never its message.
 */
public final class ClientErrors {
    /**
     * How often the producer may have put a record on the wire before it reported the error. It matters because the
     * producer reports only the error of its last attempt: an earlier one may have been appended while its answer was lost.
     */
    public enum Attempts {
        /**
         * None: {@code send()} itself reported the error, on the calling thread and before it returned, so the record never
         * entered the accumulator. (Metadata, buffer memory, serialisation and the size limit are all checked before it.)
         */
        NONE,
        /** At most one: the record was queued by a producer with {@code retries=0}. */
        ONE,
        /** One or more: the record was queued by a producer that retries by itself. */
        SEVERAL
    }

    private static final List<Class<? extends Throwable>> ALWAYS = List.of(
            ProgramException.Refused.class,
            AuthorizationException.class,
            InvalidTopicException.class,
            InvalidReplicationFactorException.class,
            InvalidRequiredAcksException.class,
            InvalidTimestampException.class,
            RecordTooLargeException.class,
            RecordBatchTooLargeException.class,
            UnsupportedCompressionTypeException.class,
            UnsupportedForMessageFormatException.class);

    private static final List<Class<? extends Throwable>> SINGLE_ATTEMPT =
            List.of(UnknownTopicOrPartitionException.class, NotEnoughReplicasException.class);

    private static final List<Class<? extends Throwable>> BEFORE_QUEUEING =
            List.of(TimeoutException.class, AuthenticationException.class, SerializationException.class);

    private static final List<Class<? extends Throwable>> FATAL_FOR_PRODUCERS = List.of(
            ProgramException.Fatal.class,
            ProducerFencedException.class,
            InvalidProducerEpochException.class,
            InvalidPidMappingException.class,
            OutOfOrderSequenceException.class,
            UnsupportedVersionException.class,
            AuthorizationException.class);

    private static final int LONGEST_TEXT = 300;

    private ClientErrors() {}

    /**
     * How a {@code send} that met an error ended: {@code FAIL} if it certainly had no effect and never will have, else
     * {@code INFO}.
     *
     * <p>Three sets of classes, by how often the record may have been on the wire:
     *
     * <ul>
     *   <li><b>always definite</b>: the broker (or the client) refuses the record before appending it, for a reason that
     *       does not change while one record is being delivered: authorization, topic name, record and batch size, acks,
     *       timestamp, compression, message format. A scenario that changes access rights or size limits under way breaks
     *       this assumption and should run with {@code retries=0}.
     *   <li><b>definite for a single attempt</b>: refused before the append, but for a passing reason, so that an earlier
     *       attempt may have succeeded. The case that forced it: attempt 1 is appended and its answer lost, the leader
     *       restarts and does not know the partition yet, attempt 2 gets {@code UnknownTopicOrPartition}, the delivery
     *       timeout ends the retries and the producer reports that last error; the record is in the log all the same.
     *       {@code NotEnoughReplicas} alike.
     *   <li><b>definite before queueing</b>: {@code TimeoutException} (its subclass {@code BufferExhaustedException} as
     *       well) from {@code send()} itself means no metadata or no buffer memory within {@code max.block.ms}; the same
     *       class from a callback means an unanswered request and says nothing.
     * </ul>
     *
     * <p>Everything else is indefinite, in particular {@code NotLeaderOrFollower} (also reported for a record that was
     * appended and whose leader then stepped down), {@code NotEnoughReplicasAfterAppend}, {@code UnknownServer}, network
     * errors, fencing and sequence errors, interruption, and every class not known here. A wrapping exception is not
     * unwrapped: {@code KafkaException} around an authorization error is what a producer in its fatal state throws, even
     * after it had queued the record.
     *
     * @param error what {@code send()} threw or its callback was given
     */
    public static EventType endOfSend(Throwable error, Attempts attempts) {
        boolean definite = switch (attempts) {
            case NONE -> isAny(ALWAYS, error) || isAny(SINGLE_ATTEMPT, error) || isAny(BEFORE_QUEUEING, error);
            case ONE -> isAny(ALWAYS, error) || isAny(SINGLE_ATTEMPT, error);
            case SEVERAL -> isAny(ALWAYS, error);
        };
        return definite ? EventType.FAIL : EventType.INFO;
    }

    /**
     * Whether a producer must not be used after a callback was given {@code error}: it is fenced, its rights to its
     * producer id are gone, or (out-of-order sequence, unknown producer id) kafka-clients would go on but no longer
     * vouches for the order of what is pending.
     */
    public static boolean endsProducer(Throwable error) {
        return !(error instanceof TopicAuthorizationException) && isAny(FATAL_FOR_PRODUCERS, error);
    }

    /**
     * Whether a consumer must not be used after a read threw {@code error}. Retriable errors leave it usable. An
     * {@code InvalidOffsetException} (out of range, log truncation) does not: its position is meaningless, and choosing another
     * silently would look like a consumer that jumps. Whatever else is thrown leaves an unknown state.
     */
    public static boolean endsConsumer(Throwable error) {
        return !(error instanceof RetriableException);
    }

    /** The words for an error in a history. They are for people: nothing decides by them. */
    public static String text(Throwable error) {
        String message = error.getMessage();
        String text = error instanceof ProgramException
                ? String.valueOf(message)
                : error.getClass().getSimpleName() + (message == null ? "" : ": " + message);
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "...";
    }

    private static boolean isAny(List<Class<? extends Throwable>> classes, Throwable error) {
        return classes.stream().anyMatch(c -> c.isInstance(error));
    }
}
