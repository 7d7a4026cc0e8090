package io.sunder.workloads.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.EventType;
import io.sunder.workloads.client.ClientErrors.Attempts;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownProducerIdException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ClientErrorsTest {

    private static final String MESSAGE = "text that must not matter";

    /** Each error with its outcome before queueing, after one attempt and after retries: D definite, I indefinite. */
    static Stream<Arguments> table() {
        return Stream.of(
                row(new TopicAuthorizationException(MESSAGE), "DDI"),
                row(new ClusterAuthorizationException(MESSAGE), "DII"),
                row(new TransactionalIdAuthorizationException(MESSAGE), "DII"),
                row(new AuthorizationException(MESSAGE), "DII"),
                row(new InvalidTopicException(MESSAGE), "DDI"),
                row(new InvalidReplicationFactorException(MESSAGE), "DDI"),
                row(new InvalidRequiredAcksException(MESSAGE), "DDI"),
                row(new InvalidTimestampException(MESSAGE), "DDI"),
                row(new RecordTooLargeException(MESSAGE), "DDI"),
                row(new RecordBatchTooLargeException(MESSAGE), "DDI"),
                row(new UnsupportedCompressionTypeException(MESSAGE), "DDI"),
                row(new UnsupportedForMessageFormatException(MESSAGE), "DDI"),
                row(new UnknownTopicOrPartitionException(MESSAGE), "DII"),
                row(new NotEnoughReplicasException(MESSAGE), "DDI"),
                row(new TimeoutException(MESSAGE), "DII"),
                row(new BufferExhaustedException(MESSAGE), "DII"),
                row(new SerializationException(MESSAGE), "DII"),
                row(new AuthenticationException(MESSAGE), "DII"),
                row(new SaslAuthenticationException(MESSAGE), "DII"),
                row(new SslAuthenticationException(MESSAGE), "DII"),
                row(new NetworkException(MESSAGE), "III"),
                row(new DisconnectException(MESSAGE), "III"),
                row(new NotLeaderOrFollowerException(MESSAGE), "III"),
                row(new LeaderNotAvailableException(MESSAGE), "III"),
                row(new NotEnoughReplicasAfterAppendException(MESSAGE), "III"),
                row(new UnknownServerException(MESSAGE), "III"),
                row(new KafkaStorageException(MESSAGE), "III"),
                row(new CorruptRecordException(MESSAGE), "III"),
                row(new FencedLeaderEpochException(MESSAGE), "III"),
                row(new UnknownLeaderEpochException(MESSAGE), "III"),
                row(new UnknownTopicIdException(MESSAGE), "III"),
                row(new ReplicaNotAvailableException(MESSAGE), "III"),
                row(new BrokerNotAvailableException(MESSAGE), "III"),
                row(new NotControllerException(MESSAGE), "III"),
                row(new OutOfOrderSequenceException(MESSAGE), "III"),
                row(new UnknownProducerIdException(MESSAGE), "III"),
                row(new DuplicateSequenceException(MESSAGE), "III"),
                row(new ProducerFencedException(MESSAGE), "III"),
                row(new InvalidProducerEpochException(MESSAGE), "III"),
                row(new InvalidPidMappingException(MESSAGE), "III"),
                row(new UnsupportedVersionException(MESSAGE), "III"),
                row(new PolicyViolationException(MESSAGE), "III"),
                row(new InvalidRequestException(MESSAGE), "III"),
                row(new InterruptException(MESSAGE), "III"),
                row(new WakeupException(), "III"),
                row(new ApiException(MESSAGE), "III"),
                row(new KafkaException(MESSAGE), "III"),
                row(new IllegalStateException(MESSAGE), "III"),
                row(new UnlistedException(), "III"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("table")
    void classifiesByClassAndAttempts(Throwable error, String expected) {
        assertEquals(expected, classifications(error));
    }

    @ParameterizedTest
    @EnumSource(value = Errors.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void everyErrorOfTheProtocolIsIndefiniteForAProducerThatRetries(Errors code) {
        assertEquals(EventType.INFO, ClientErrors.sendOutcome(code.exception(), Attempts.SEVERAL));
    }

    @Test
    void doesNotUnwrapTheCauseOfAProducerInItsFatalState() {
        KafkaException wrapped = new KafkaException("in an error state", new ClusterAuthorizationException(MESSAGE));
        assertEquals("III", classifications(wrapped));
    }

    static Stream<Arguments> producerErrors() {
        return Stream.of(
                Arguments.of(new ProducerFencedException(""), true),
                Arguments.of(new InvalidProducerEpochException(""), true),
                Arguments.of(new InvalidPidMappingException(""), true),
                Arguments.of(new OutOfOrderSequenceException(""), true),
                Arguments.of(new UnknownProducerIdException(""), true),
                Arguments.of(new UnsupportedVersionException(""), true),
                Arguments.of(new ClusterAuthorizationException(""), true),
                Arguments.of(new TopicAuthorizationException(""), false),
                Arguments.of(new TimeoutException(""), false),
                Arguments.of(new NetworkException(""), false),
                Arguments.of(new NotLeaderOrFollowerException(""), false),
                Arguments.of(new NotEnoughReplicasException(""), false),
                Arguments.of(new RecordTooLargeException(""), false),
                Arguments.of(new UnknownServerException(""), false));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("producerErrors")
    void classifiesFatalProducerErrors(Throwable error, boolean fatal) {
        assertEquals(fatal, ClientErrors.isFatalForProducer(error));
    }

    static Stream<Arguments> consumerErrors() {
        Map<TopicPartition, Long> none = Map.of();
        return Stream.of(
                Arguments.of(new OffsetOutOfRangeException(none), true),
                Arguments.of(new LogTruncationException("", none, Map.of()), true),
                Arguments.of(new TopicAuthorizationException(Set.of("orders")), true),
                Arguments.of(new KafkaException("corrupt record"), true),
                Arguments.of(new IllegalStateException("closed"), true),
                Arguments.of(new TimeoutException(""), false),
                Arguments.of(new DisconnectException(""), false));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("consumerErrors")
    void classifiesFatalConsumerErrors(Throwable error, boolean fatal) {
        assertEquals(fatal, ClientErrors.isFatalForConsumer(error));
    }

    private static String classifications(Throwable error) {
        return Arrays.stream(Attempts.values())
                .map(attempts -> ClientErrors.sendOutcome(error, attempts))
                .map(end -> end == EventType.FAIL ? "D" : "I")
                .collect(Collectors.joining());
    }

    private static Arguments row(Throwable error, String expected) {
        return Arguments.of(error, expected);
    }

    private static final class UnlistedException extends ApiException {
        private static final long serialVersionUID = 1;
    }
}
