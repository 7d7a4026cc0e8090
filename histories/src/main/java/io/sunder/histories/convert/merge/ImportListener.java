package io.sunder.histories.convert.merge;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.MissingEvidence;
import java.util.List;
import java.util.Map;

/**
 * Receives the contents of one client log, in line order. Client names need to be unique only within their log. An
 * unknown offset is {@link #NO_OFFSET}. Each pass over the logs overrides the methods that it needs, and
 * {@link PackedCalls} overrides all.
 */
public interface ImportListener {
    long NO_OFFSET = -1;
    /** The placeholder for the topic in logs that do not name it. */
    String UNNAMED_TOPIC = "?";

    /** Sets a contract field that follows from the tool's known behaviour. */
    default void contractField(String field, String value) {}

    /** Names the producer of the following sends whose start is not logged, in a log that has several. */
    default void producer(String name) {}

    /**
     * Reports an attempt to send that was not acknowledged, and whose start is not logged. It is ignored if another
     * attempt for the value was acknowledged. {@code partition} is empty if it is unknown.
     */
    default void unacknowledged(String partition, String value, String outcome) {}

    /** Reports an acknowledged send whose start is not logged. */
    default void acknowledged(String partition, long offset, String value, String recordKey) {}

    /** Reports an acknowledged send of which only the value is known. */
    default void listedAsAcknowledged(String value) {}

    /** Reports a read of which only the value is known. */
    default void listedAsRead(String consumer, String value) {}

    /** Reports that a consumer's log shows a value to belong to an aborted transaction. */
    default void aborted(String partition, String value) {}

    /** Reports that a verifier's consumer knows a value to have been acknowledged at an offset. */
    default void expected(String partition, long offset, String value) {}

    /** Reports the key of a record that was read. It is empty if the record has none. */
    default void recordKey(String partition, long offset, String recordKey) {}

    /** Reports a send with an unknown outcome, whose start and partition are not logged. */
    default void failed(String topic, String value, String recordKey, String error) {}

    /**
     * Reports the start of a send.
     *
     * @param send identifies the send until it completes
     * @param producer the producer instance, counted from 0
     */
    default void sending(String send, String partition, String value, int producer) {}

    /** Reports the completion of a send that started earlier. {@code error} may be empty. */
    default void sent(String send, EventType outcome, long offset, String error) {}

    /** Reports a value from a producer outside the imported logs. Reading it is not an anomaly. */
    default void foreign(String partition, String value) {}

    /** Reports that a consumer restarted. */
    default void restarted(String consumer) {}

    default void assigned(String consumer, List<String> partitions) {}

    /** Reports that a consumer's partitions were revoked or lost. */
    default void revoked(String consumer, List<String> partitions, boolean lost) {}

    default void read(String consumer, String partition, long offset, String value) {}

    /** Reports that a poll returned {@code count} unidentified records, from offset {@code first} to {@code last}. */
    default void read(String consumer, String partition, long first, long last, long count) {}

    /** Reports that a consumer has reached the end offset of a partition. */
    default void endOffset(String partition, long endOffset) {}

    /** Reports the end of a poll, which contains all records read since the previous poll. */
    default void polled(String consumer) {}

    default void committed(String consumer, Map<String, Long> offsets, String error) {}

    /** Reports another operation on offsets, such as an acknowledgement. {@code f} is its name in the history. */
    default void offsetOperation(String consumer, String f, Map<String, List<Long>> offsets) {}

    /** Reports that a transaction consumed a record. */
    default void processed(String consumer, String partition, long offset, String value, EventType outcome) {}

    /** Reports a segment of a replica's log. */
    default void segment(DumpedReplica segment) {}

    /** Reports a problem that the tool found itself, in the tool's words. The history can then not be valid. */
    default void alarm(String text) {}

    /** Reports that a fault started or ended, according to the log. */
    default void fault(String name, String detail) {}

    /** Reports something that the reader has skipped, cut or guessed, and that could have shown an anomaly. */
    default void missing(MissingEvidence missing) {}

    /** Reports that a line at this point cannot be read, so that any send or read may be absent. */
    default void gap() {}

    /** Compares the number of some items that a tool has reported with the number that its log has. */
    default void counted(String items, long reported, long logged) {
        if (logged < reported) {
            missing(MissingEvidence.of(items, "the tool has counted " + reported + ", but its log has only " + logged));
        }
    }

    /**
     * Adds a note for the user, about something that cannot hide an anomaly. Repeated notes are printed once, with a
     * count.
     */
    default void note(String note) {}
}
