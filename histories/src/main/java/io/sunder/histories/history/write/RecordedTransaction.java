package io.sunder.histories.history.write;

import io.sunder.histories.history.LineBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The micro-operations of one transaction, for {@link HistoryRecorder#invokeTransaction} and its completion: an
 * optional poll, followed by sends. Results are added as they arrive. Not thread-safe.
 */
public final class RecordedTransaction {
    /** Commit was never called. */
    private static final long NEVER = -1;

    private static final byte[] NULL = LineBuffer.ascii("null");
    private static final byte[] TRUE = LineBuffer.ascii("true");
    private static final byte[] FALSE = LineBuffer.ascii("false");

    private final boolean polls;
    private final List<Send> sends = new ArrayList<>();
    private @Nullable PolledRecords polled;
    private long commitInvoked = NEVER;
    private final List<Consumed> consumed = new ArrayList<>();

    private static final class Send {
        private final String partition;
        private final long value;
        private final @Nullable RecordKey recordKey;
        private long offset = HistoryRecorder.UNKNOWN_OFFSET;

        Send(String partition, long value, @Nullable RecordKey recordKey) {
            this.partition = partition;
            this.value = value;
            this.recordKey = recordKey;
        }

        boolean isTombstone() {
            return recordKey != null && recordKey.tombstone();
        }
    }

    private record Consumed(String group, String partition, long from, long to) {}

    /** Creates a transaction without sends. If {@code polls} is true, it polls before it sends. */
    public RecordedTransaction(boolean polls) {
        this.polls = polls;
    }

    /** Adds a send, with its record key if it has one. Call this before the invocation is recorded. */
    public RecordedTransaction send(String partition, long value, @Nullable RecordKey recordKey) {
        sends.add(new Send(Objects.requireNonNull(partition), value, recordKey));
        return this;
    }

    /** Returns the number of sends. */
    public int sends() {
        return sends.size();
    }

    /** Sets the result of the poll. The records are read when the completion is recorded. */
    public void polled(PolledRecords records) {
        polled = records;
    }

    /** Sets the acknowledged offset of a send, which may be {@link HistoryRecorder#UNKNOWN_OFFSET}. */
    public void sent(int send, long offset) {
        sends.get(send).offset = offset;
    }

    /**
     * Adds a range of offsets that the transaction commits for a group. All ranges must have the same group.
     *
     * @param from the first consumed offset
     * @param to the offset at which the group resumes if the transaction commits
     */
    public void consumed(String group, String partition, long from, long to) {
        consumed.add(new Consumed(group, partition, from, to));
    }

    /** Marks that commit is about to be called, at the current {@link HistoryRecorder#nextIndex()}. */
    public void commitInvoked(long nextIndex) {
        commitInvoked = nextIndex;
    }

    long commitInvoked() {
        return commitInvoked;
    }

    boolean committing() {
        return commitInvoked != NEVER;
    }

    boolean consuming() {
        return !consumed.isEmpty();
    }

    /** Returns whether any record has a record key. */
    boolean keyed() {
        return sends.stream().anyMatch(send -> send.recordKey != null);
    }

    boolean deletesKeys() {
        return sends.stream().anyMatch(Send::isTombstone);
    }

    void writeConsumed(LineBuffer line, Function<String, byte[]> encoded) {
        line.put('{').putString("group").put(':').put(encoded.apply(consumed.get(0).group));
        for (Consumed part : consumed) {
            line.put(',').put(encoded.apply(part.partition)).put(':');
            line.put('[').put(part.from).put(',').put(part.to).put(']');
        }
        line.put('}');
    }

    void writePollFields(LineBuffer line, Function<String, byte[]> encoded) {
        if (polled != null) {
            polled.writeFields(line, encoded);
        }
    }

    /** Writes one record key, or null, per micro-operation. */
    void writeRecordKeys(LineBuffer line, Function<String, byte[]> encoded) {
        line.put('[');
        if (polls) {
            line.put(NULL);
        }
        for (Send send : sends) {
            line.next().put(send.recordKey == null ? NULL : encoded.apply(send.recordKey.name()));
        }
        line.put(']');
    }

    /** Writes for each micro-operation whether it sends a tombstone. */
    void writeTombstones(LineBuffer line) {
        line.put('[');
        if (polls) {
            line.put(FALSE);
        }
        sends.forEach(send -> line.next().put(send.isTombstone() ? TRUE : FALSE));
        line.put(']');
    }

    /** Writes the micro-operations. A completion also includes their {@code results}. */
    void write(LineBuffer line, Function<String, byte[]> encoded, boolean results) {
        line.put('[');
        if (polls) {
            line.put('[').putString("poll");
            if (results && polled != null) {
                polled.write(line.put(','), encoded);
            }
            line.put(']');
        }
        for (Send send : sends) {
            write(line.next(), send, encoded, results);
        }
        line.put(']');
    }

    private static void write(LineBuffer line, Send send, Function<String, byte[]> encoded, boolean results) {
        line.put('[')
                .putString("send")
                .put(',')
                .put(encoded.apply(send.partition))
                .put(',');
        if (results && send.offset != HistoryRecorder.UNKNOWN_OFFSET) {
            line.put('[').put(send.offset).put(',').put(send.value).put(']');
        } else {
            line.put(send.value);
        }
        line.put(']');
    }
}
