package io.sunder.histories.convert;

import io.sunder.histories.convert.ImportedEvents.Polled;
import io.sunder.histories.history.EventType;
import java.util.List;
import java.util.Map;

/**
 * Receives the contents of one client log, in line order. Client names need to be unique only within their log. An
 * unknown offset is {@link #NO_OFFSET}. Each pass over the logs overrides the methods that it needs.
 */
interface ImportListener {
    long NO_OFFSET = -1;
    /** The placeholder for the topic in logs that do not name it. */
    String UNNAMED_TOPIC = "?";

    /** Sets a contract field that follows from the tool's known behaviour. */
    default void contractField(String field, String value) {}

    /** Reports an acknowledged send whose start is not logged. */
    default void acknowledged(String partition, long offset, String value, String recordKey) {}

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

    /** Reports the end of a poll, which contains all records read since the previous poll. */
    default void polled(String consumer) {}

    default void committed(String consumer, Map<String, Long> offsets, String error) {}

    /** Reports another operation on offsets, such as an acknowledgement. {@code f} is its name in the history. */
    default void offsetOperation(String consumer, String f, Map<String, List<Long>> offsets) {}

    /** Reports that a transaction consumed a record. */
    default void processed(String consumer, String partition, long offset, String value, EventType outcome) {}

    /** Reports the contents of a replica's log. */
    default void replica(ReplicaDump log) {}

    /** Reports that a fault started or ended, according to the log. */
    default void fault(String name, String detail) {}

    /** Adds a note for the user. Repeated notes are printed once, with a count. */
    default void note(String note) {}

    /** One replica's log. {@code end} is exclusive, and {@code records} excludes transaction markers. */
    record ReplicaDump(String partition, long start, long end, List<Polled> records, List<Epoch> epochs) {
        /** The prefix of the placeholder value of a record for which only the batch checksum is known. */
        static final String CHECKSUM = "crc ";

        public ReplicaDump {
            records = List.copyOf(records);
            epochs = List.copyOf(epochs);
        }

        /** Returns whether the record values are known. */
        boolean hasValues() {
            return records.stream().noneMatch(record -> record.value().startsWith(CHECKSUM));
        }

        /** A leader epoch and its start offset. */
        record Epoch(long epoch, long start) {}
    }
}
