package io.sunder.histories.check.client;

import io.sunder.histories.history.event.ClientError;
import io.sunder.histories.history.event.ClientError.Usage;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A row of the table of the fatal errors that Kafka's Java clients may throw. The table and its sources are in
 * {@code docs/contributing/contract/anomalies.md}.
 *
 * @param calls the methods that may throw them; empty for all
 * @param usage the setting that the client must have, if any
 * @param exceptions simple class names, each of which includes its subclasses, except for {@link #UNSPECIFIC}
 */
public record PermittedError(List<String> calls, Optional<Usage> usage, List<String> exceptions) {
    /** The superclass of all errors of Kafka. The clients use it for an error code that they do not expect. */
    static final String UNSPECIFIC = "KafkaException";

    private static final List<String> ANY_CALL = List.of();
    private static final List<String> SEND = List.of("send");

    private static final List<String> ABORT = List.of("abortTransaction");

    /** The other calls of a transactional producer. If one fails, only the abort shows whether the error is fatal. */
    private static final List<String> ABORTABLE = List.of(
            "initTransactions", "beginTransaction", "send", "flush", "sendOffsetsToTransaction", "commitTransaction");

    /** The errors with which a broker rejects single records, and with them their batch (KIP-467). */
    static final PermittedError REJECTED_RECORD = always(SEND, "InvalidRecordException", "InvalidTimestampException");

    /** The errors with which a client answers an error code or a record that no correct broker would send. */
    static final List<String> FALSE_RESPONSE = List.of(UNSPECIFIC, "IllegalStateException");

    public static final List<PermittedError> ALL = List.of(
            always(ANY_CALL, "AuthenticationException", "AuthorizationException", "UnsupportedVersionException"),
            always(ANY_CALL, "InvalidTopicException", "UnknownServerException"),
            REJECTED_RECORD,
            always(SEND, "RecordTooLargeException", "RecordBatchTooLargeException"),
            always(SEND, "InvalidRequiredAcksException", "InvalidReplicationFactorException"),
            always(SEND, "UnsupportedCompressionTypeException", "UnsupportedForMessageFormatException"),
            always(SEND, "OutOfOrderSequenceException", "InvalidProducerEpochException"),
            with(Usage.TRANSACTIONS, ABORTABLE, "ApiException", "CommitFailedException", UNSPECIFIC),
            with(Usage.TRANSACTIONS, ABORT, "ProducerFencedException", "InvalidProducerEpochException"),
            with(Usage.TRANSACTIONS, ABORT, "InvalidPidMappingException", "InvalidTxnStateException"),
            with(Usage.TRANSACTIONS, ABORT, "OutOfOrderSequenceException", "FencedInstanceIdException", UNSPECIFIC),
            with(
                    Usage.NO_OFFSET_RESET,
                    List.of("poll", "position"),
                    "OffsetOutOfRangeException",
                    "NoOffsetForPartitionException"),
            with(Usage.GROUP, ANY_CALL, "InvalidGroupIdException", "GroupIdNotFoundException", UNSPECIFIC),
            with(Usage.GROUP, ANY_CALL, "GroupMaxSizeReachedException", "InconsistentGroupProtocolException"),
            with(Usage.GROUP, ANY_CALL, "InvalidSessionTimeoutException", "UnsupportedAssignorException"),
            with(Usage.GROUP, ANY_CALL, "InvalidRequestException"),
            with(Usage.GROUP, List.of("commitSync"), "CommitFailedException", "RebalanceInProgressException"),
            with(Usage.GROUP, List.of("commitSync"), "OffsetMetadataTooLarge", "InvalidCommitOffsetSizeException"),
            with(
                    Usage.GROUP,
                    List.of("commitSync", "committed"),
                    "UnknownMemberIdException",
                    "StaleMemberEpochException"),
            with(Usage.GROUP, List.of("poll", "position"), "UnknownMemberIdException", "StaleMemberEpochException"),
            with(Usage.STATIC_MEMBERSHIP, ANY_CALL, "FencedInstanceIdException", "UnreleasedInstanceIdException"));

    private static PermittedError always(List<String> calls, String... exceptions) {
        return new PermittedError(calls, Optional.empty(), List.of(exceptions));
    }

    private static PermittedError with(Usage usage, List<String> calls, String... exceptions) {
        return new PermittedError(calls, Optional.of(usage), List.of(exceptions));
    }

    boolean matches(ClientError error) {
        List<String> classes = isUnspecific(error)
                ? error.exception()
                : error.exception().stream()
                        .filter(name -> !name.equals(UNSPECIFIC))
                        .toList();
        return (calls.isEmpty() || calls.contains(error.call()))
                && usage.map(error.usage()::contains).orElse(true)
                && !Collections.disjoint(exceptions, classes);
    }

    static boolean isUnspecific(ClientError error) {
        return error.exception().get(0).equals(UNSPECIFIC);
    }
}
