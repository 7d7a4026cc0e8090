package io.sunder.histories.history.write;

import static io.sunder.histories.history.LineBuffer.ascii;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.LineBuffer;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.RunEvent;
import io.sunder.histories.history.read.OpenTransaction;
import io.sunder.histories.history.read.TruncatedPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the events of a run in a total order: an event's index is its position in the file. Thread-safe. Callers must
 * record an invocation before sending the request, and a completion after receiving the response.
 *
 * <p>Lines are encoded by hand and outside the lock: Jackson's generator alone took 400 ns per event, while all of
 * recording now takes 260 ns. The lock covers only assigning the index and time and copying the line. A background
 * thread flushes to the operating system at least every 100 ms, which bounds the loss if the process is killed. After a
 * disk error, the next call and {@link #close()} throw {@link HistoryWriteException}; {@link #failure()} returns the
 * error without throwing.
 *
 * <p>Every recording method returns the index of the event that it wrote.
 */
public final class HistoryRecorder implements AutoCloseable {
    /** The offset of a send that was acknowledged without an offset. Recorded as null. */
    public static final long UNKNOWN_OFFSET = -1;

    private static final long MIN_LATE_NANOS = 1_000_000;
    private static final JsonMapper JSON = new JsonMapper();
    private static final byte[] HEAD_INDEX = ascii("{\"index\":");
    private static final byte[] HEAD_TIME = ascii(",\"time\":");
    private static final byte[] PROCESS = ascii(",\"process\":");
    /** The encoded {@code type} field for each event type. */
    private static final Map<EventType, byte[]> TYPES =
            encodeAll(EventType.class, type -> ",\"type\":\"" + type.json() + '"');
    /** The encoded {@code f} field, and the name of the {@code value} field, for each operation kind. */
    private static final Map<OperationKind, byte[]> KINDS =
            encodeAll(OperationKind.class, kind -> ",\"f\":\"" + kind.json() + "\",\"value\":");

    private static final byte[] CLIENT_ID = ascii(",\"client-id\":");
    private static final byte[] F = ascii(",\"f\":");
    private static final byte[] VALUE = ascii(",\"value\":");
    private static final byte[] REBALANCED = ascii("{\"group\":");
    private static final byte[] ASSIGNED = ascii(",\"assigned\":");
    private static final byte[] REVOKED = ascii(",\"revoked\":");
    private static final byte[] LOST = ascii(",\"lost\":");
    private static final byte[] REPLICA = ascii("{\"replica\":");
    private static final byte[] REPLICA_KEYS = ascii(",\"keys\":");
    private static final byte[] PRODUCER = ascii(",\"producer\":");
    private static final byte[] LATE = ascii(",\"late\":");
    private static final byte[] ACKS = ascii(",\"acks\":");
    private static final byte[] IDEMPOTENCE = ascii(",\"idempotence\":");
    private static final byte[] RECORD_KEYS = ascii(",\"record-keys\":");
    private static final byte[] TOMBSTONES = ascii(",\"tombstones\":");
    private static final byte[] GROUP = ascii(",\"group\":");
    private static final byte[] ERROR = ascii(",\"error\":");
    private static final byte[] AUTO_COMMIT = ascii(",\"auto-commit\":true");
    private static final byte[] SEEK = ascii(",\"seek-to-beginning?\":");
    private static final byte[] COMMIT_INVOKED = ascii(",\"commit-invoked\":");
    private static final byte[] CONSUMED = ascii(",\"consumed\":");
    private static final byte[] SEND = ascii("[[\"send\",");
    private static final byte[] POLL = ascii("[[\"poll\"]]");
    private static final byte[] POLLED = ascii("[[\"poll\",");
    private static final byte[] NULL = ascii("null");
    private static final byte[] TRUE = ascii("true");
    private static final byte[] FALSE = ascii("false");

    private final HistoryWriter writer;
    private final LongSupplier nanosSinceStart;
    private final Map<String, byte[]> encodedNames = new ConcurrentHashMap<>();

    /** The client ids of the processes that have not invoked an operation yet. */
    private final Map<Integer, String> unrecordedClientIds = new ConcurrentHashMap<>();

    private final ThreadLocal<LineBuffer> tails = ThreadLocal.withInitial(() -> new LineBuffer(512));
    private volatile long nextIndex;

    private HistoryRecorder(HistoryWriter writer, LongSupplier nanosSinceStart) {
        this.writer = writer;
        this.nanosSinceStart = nanosSinceStart;
    }

    /**
     * Creates a history file, overwriting any existing file.
     *
     * @param file ends in {@code .jsonl}, {@code .jsonl.gz} or {@code .jsonl.zst}, which selects the compression
     * @param header the first line
     * @param nanosSinceStart the run's monotonic clock
     * @throws HistoryWriteException if the file cannot be created
     */
    public static HistoryRecorder create(Path file, HistoryHeader header, LongSupplier nanosSinceStart) {
        try {
            return start(new HistoryWriter(file), header, nanosSinceStart);
        } catch (IOException e) {
            throw new HistoryWriteException(file, e);
        }
    }

    static HistoryRecorder start(HistoryWriter writer, HistoryHeader header, LongSupplier nanosSinceStart) {
        HistoryRecorder recorder = new HistoryRecorder(writer, nanosSinceStart);
        byte[] line = JSON.writeValueAsBytes(HeaderJson.write(header));
        writer.lock().lock();
        try {
            writer.line().put(line).put('\n');
            writer.lineDone();
        } finally {
            writer.lock().unlock();
        }
        writer.flush();
        return recorder;
    }

    /** States the client id of a new process, which is recorded with its first invocation. */
    public void setClientId(int process, String clientId) {
        unrecordedClientIds.put(process, clientId);
    }

    public long invokeSend(int process, String partition, long value) {
        return append(encodeSend(process, partition, value));
    }

    /**
     * Records the invocation of a send, with its producer and its record key, if it has one.
     *
     * @param lateNanos the time since the send was due; less than a millisecond is omitted
     */
    public long invokeSend(
            int process,
            String partition,
            long value,
            ProducerInfo producer,
            @Nullable RecordKey recordKey,
            long lateNanos) {
        LineBuffer tail = encodeSend(process, partition, value);
        tail.put(PRODUCER).put(producer.number());
        if (lateNanos >= MIN_LATE_NANOS) {
            tail.put(LATE).put(lateNanos);
        }
        producer.acks().ifPresent(acks -> tail.put(ACKS).putString(acks.json()));
        producer.idempotence().ifPresent(idempotent -> tail.put(IDEMPOTENCE).put(idempotent ? TRUE : FALSE));
        if (recordKey != null) {
            tail.put(RECORD_KEYS).put('[').put(encoded(recordKey.name())).put(']');
            if (recordKey.tombstone()) {
                tail.put(TOMBSTONES).put('[').put(TRUE).put(']');
            }
        }
        return append(tail);
    }

    private LineBuffer encodeSend(int process, String partition, long value) {
        LineBuffer tail = startEvent(process, EventType.INVOKE, OperationKind.SEND);
        return tail.put(SEND)
                .put(encoded(partition))
                .put(',')
                .put(value)
                .put(']')
                .put(']');
    }

    /**
     * Records the completion of a send.
     *
     * @param type {@code OK}, {@code FAIL} or {@code INFO}
     * @param offset the acknowledged offset, or {@link #UNKNOWN_OFFSET}; recorded only for {@code OK}
     */
    public long completeSend(
            EventType type, int process, String partition, long offset, long value, @Nullable String error) {
        requireCompletion(type);
        LineBuffer tail = startEvent(process, type, OperationKind.SEND);
        tail.put(SEND).put(encoded(partition)).put(',');
        if (type == EventType.OK) {
            offset(tail.put('['), offset).put(',').put(value).put(']');
        } else {
            tail.put(value);
        }
        tail.put(']').put(']');
        return append(error(tail, error));
    }

    /** Records the invocation or completion of a flush of the producer with this number. */
    public long flush(EventType type, int process, long producer, @Nullable String error) {
        LineBuffer tail = startEvent(process, type, OperationKind.FLUSH).put(NULL);
        return append(error(tail.put(PRODUCER).put(producer), error));
    }

    public long invokePoll(int process) {
        return append(startEvent(process, EventType.INVOKE, OperationKind.POLL).put(POLL));
    }

    public long okPoll(int process, PolledRecords records) {
        LineBuffer tail = startEvent(process, EventType.OK, OperationKind.POLL).put(POLLED);
        records.write(tail, this::encoded);
        records.writeFields(tail.put(']').put(']'), this::encoded);
        return append(tail);
    }

    /**
     * Records the completion of an unsuccessful poll.
     *
     * @param failOrInfo {@code FAIL} if certainly nothing was consumed, {@code INFO} if something may have been
     */
    public long completePoll(EventType failOrInfo, int process, @Nullable String error) {
        requireUnsuccessful(failOrInfo);
        return append(error(startEvent(process, failOrInfo, OperationKind.POLL).put(POLL), error));
    }

    /** Records a poll that failed because the log was truncated below the consumer's positions. */
    public long truncatedPoll(int process, List<TruncatedPosition> positions, String error) {
        LineBuffer tail =
                startEvent(process, EventType.FAIL, OperationKind.POLL).put(POLL);
        tail.put(',').putString("truncated").put(':').put('{');
        for (TruncatedPosition truncated : positions) {
            tail.next().put(encoded(truncated.partition())).put(':').put('[');
            offset(offset(tail, truncated.position()).put(','), truncated.divergentOffset())
                    .put(']');
        }
        return append(error(tail.put('}'), error));
    }

    /** Records the invocation or completion of an assignment, which may include a seek to the beginning. */
    public long assign(
            EventType type, int process, List<String> partitions, boolean seekToBeginning, @Nullable String error) {
        LineBuffer tail = partitions(startEvent(process, type, OperationKind.ASSIGN), partitions);
        tail.put(SEEK).put(seekToBeginning ? TRUE : FALSE);
        return append(error(tail, error));
    }

    /**
     * Records the invocation or completion of a group member's subscription to topics.
     *
     * @param autoCommit whether the client library commits offsets by itself
     */
    public long subscribe(
            EventType type,
            int process,
            String group,
            List<String> topics,
            boolean autoCommit,
            @Nullable String error) {
        LineBuffer tail = group(partitions(startEvent(process, type, OperationKind.SUBSCRIBE), topics), group);
        return append(error(autoCommit ? tail.put(AUTO_COMMIT) : tail, error));
    }

    /** Records the invocation or completion of an offset commit, with the offset to resume from for each partition. */
    public long commit(EventType type, int process, String group, Map<String, Long> offsets, @Nullable String error) {
        return append(error(group(offsets(startEvent(process, type, OperationKind.COMMIT), offsets), group), error));
    }

    /**
     * Records a change in a group member's assignment. The member's process may have an open poll.
     *
     * @param assigned the new partitions, each with its starting offset or {@link #UNKNOWN_OFFSET}
     * @param revoked the partitions that the member gives up
     * @param lost the partitions that another member may already own
     */
    public long rebalance(
            int process, String group, Map<String, Long> assigned, List<String> revoked, List<String> lost) {
        LineBuffer tail = startEvent(process, EventType.INFO, OperationKind.REBALANCE)
                .put(REBALANCED)
                .put(encoded(group));
        partitions(offsets(tail.put(ASSIGNED), assigned).put(REVOKED), revoked);
        return append(partitions(tail.put(LOST), lost).put('}'));
    }

    /** Records the invocation or completion of a share group acknowledgement, with the offsets for each partition. */
    public long acknowledge(EventType type, int process, Map<String, List<Long>> offsets, @Nullable String error) {
        return append(error(
                startEvent(process, type, OperationKind.ACKNOWLEDGE).put(JSON.writeValueAsBytes(offsets)), error));
    }

    /** Records the invocation or completion of a producer's initialization of its transactional id. */
    public long initTransactions(EventType type, int process, String transactionalId, @Nullable String error) {
        return append(
                error(startEvent(process, type, OperationKind.INIT_TRANSACTIONS).put(encoded(transactionalId)), error));
    }

    /** Records the invocation or completion of a request for open transactions. Only an {@code OK} lists any. */
    public long openTransactions(EventType type, int process, List<OpenTransaction> open, @Nullable String error) {
        LineBuffer tail = startEvent(process, type, OperationKind.OPEN_TRANSACTIONS);
        return append(error(tail.put(JSON.writeValueAsBytes(OpenTransaction.toJson(open))), error));
    }

    /**
     * Records the invocation or completion of a request for a group's committed offsets.
     *
     * @param offsets by partition; {@link #UNKNOWN_OFFSET} unless the coordinator returned an offset
     */
    public long committedOffsets(
            EventType type, int process, String group, Map<String, Long> offsets, @Nullable String error) {
        LineBuffer tail = offsets(startEvent(process, type, OperationKind.COMMITTED_OFFSETS), offsets);
        return append(error(group(tail, group), error));
    }

    public long invokeTransaction(int process, RecordedTransaction transaction) {
        return invokeTransaction(process, transaction, 0);
    }

    /** Records the invocation of a transaction that was due {@code lateNanos} ago. */
    public long invokeTransaction(int process, RecordedTransaction transaction, long lateNanos) {
        LineBuffer tail = startEvent(process, EventType.INVOKE, OperationKind.TXN);
        transaction.write(tail, this::encoded, false);
        if (lateNanos >= MIN_LATE_NANOS) {
            tail.put(LATE).put(lateNanos);
        }
        if (transaction.keyed()) {
            transaction.writeRecordKeys(tail.put(RECORD_KEYS), this::encoded);
        }
        if (transaction.deletesKeys()) {
            transaction.writeTombstones(tail.put(TOMBSTONES));
        }
        return append(tail);
    }

    /**
     * Records the completion of a transaction, including its polled records and send offsets for every outcome.
     *
     * @param type {@code OK} if committed, {@code FAIL} if aborted, {@code INFO} if the outcome is unknown
     */
    public long completeTransaction(
            EventType type, int process, RecordedTransaction transaction, @Nullable String error) {
        requireCompletion(type);
        LineBuffer tail = startEvent(process, type, OperationKind.TXN);
        transaction.write(tail, this::encoded, true);
        transaction.writePollFields(tail, this::encoded);
        if (transaction.committing()) {
            tail.put(COMMIT_INVOKED).put(transaction.commitInvoked());
        }
        if (transaction.consuming()) {
            transaction.writeConsumed(tail.put(CONSUMED), this::encoded);
        }
        return append(error(tail, error));
    }

    /**
     * Returns the index that the next event will get. All events with a lower index have been recorded. Never blocks.
     */
    public long nextIndex() {
        return nextIndex;
    }

    public long invokeEndOffsets(int process, List<String> partitions) {
        return append(partitions(startEvent(process, EventType.INVOKE, OperationKind.END_OFFSETS), partitions));
    }

    public long okEndOffsets(int process, Map<String, Long> offsets) {
        return okEndOffsets(process, offsets, Map.of());
    }

    /** Records end offsets, with the epoch of the responding leader for those partitions where it is known. */
    public long okEndOffsets(int process, Map<String, Long> offsets, Map<String, Integer> leaderEpochs) {
        LineBuffer tail = offsets(startEvent(process, EventType.OK, OperationKind.END_OFFSETS), offsets);
        if (!leaderEpochs.isEmpty()) {
            tail.put(',').putString("leader-epochs").put(':').put('{');
            leaderEpochs.forEach((partition, epoch) -> tail.next()
                    .put(encoded(partition))
                    .put(':')
                    .put(JSON.writeValueAsBytes(List.of(List.of(epoch, offsets.get(partition))))));
            tail.put('}');
        }
        return append(tail);
    }

    public long completeEndOffsets(EventType failOrInfo, int process, List<String> partitions, @Nullable String error) {
        requireUnsuccessful(failOrInfo);
        return append(error(partitions(startEvent(process, failOrInfo, OperationKind.END_OFFSETS), partitions), error));
    }

    /** Records the invocation of a read of one replica's logs. */
    public long invokeReplicaRead(int process, int replica, List<String> partitions) {
        return append(replicaPartitions(process, EventType.INVOKE, replica, partitions));
    }

    public long okReplicaRead(int process, ReplicaLogRead read) {
        LineBuffer tail = startEvent(process, EventType.OK, OperationKind.REPLICA_READ);
        read.write(tail, this::encoded);
        return append(tail);
    }

    public long completeReplicaRead(
            EventType failOrInfo, int process, int replica, List<String> partitions, @Nullable String error) {
        requireUnsuccessful(failOrInfo);
        return append(error(replicaPartitions(process, failOrInfo, replica, partitions), error));
    }

    private LineBuffer replicaPartitions(int process, EventType type, int replica, List<String> partitions) {
        LineBuffer tail = startEvent(process, type, OperationKind.REPLICA_READ)
                .put(REPLICA)
                .put(replica);
        return partitions(tail.put(REPLICA_KEYS), partitions).put('}');
    }

    /** Records that a process's client crashed. The replacement client must use a new process number. */
    public long crash(int process, @Nullable String error) {
        return append(
                error(startEvent(process, EventType.INFO, OperationKind.CRASH).put(NULL), error));
    }

    /** Records an event of an operation that has no dedicated method. {@code f} is the operation's name. */
    public long operation(EventType type, int process, String f, JsonNode value, @Nullable String error) {
        return append(error(encodeGeneric(tail().put(PROCESS).put(process), type, f, value), error));
    }

    /** Records an event of an operation that has no dedicated method, with additional fields. */
    public long operationWith(Map<String, JsonNode> fields, EventType type, int process, String f, JsonNode value) {
        LineBuffer tail = encodeGeneric(tail().put(PROCESS).put(process), type, f, value);
        fields.forEach((name, field) -> tail.put(',').putString(name).put(':').put(JSON.writeValueAsBytes(field)));
        return append(tail);
    }

    /** Records an event of the nemesis or the observer. */
    public long record(RunEvent event) {
        String process = event instanceof NemesisEvent ? "nemesis" : "observer";
        return append(encodeGeneric(
                tail().put(PROCESS).putString(process), EventType.INFO, event.f(), EventJson.write(event)));
    }

    /** Blocks until all recorded events have been written to the operating system. */
    public void flush() {
        writer.flush();
    }

    /** Returns the disk error that stopped the recording, if any. */
    public Optional<IOException> failure() {
        return writer.failure();
    }

    /** Writes the remaining events. Throws {@link HistoryWriteException} if any event was lost. Idempotent. */
    @Override
    public void close() {
        writer.close();
    }

    private static LineBuffer encodeGeneric(LineBuffer tail, EventType type, String f, JsonNode value) {
        tail.put(Objects.requireNonNull(TYPES.get(type))).put(F).putString(f);
        return tail.put(VALUE).put(JSON.writeValueAsBytes(value));
    }

    private LineBuffer startEvent(int process, EventType type, OperationKind kind) {
        LineBuffer tail = tail().put(PROCESS).put(process);
        String clientId = type == EventType.INVOKE ? unrecordedClientIds.remove(process) : null;
        if (clientId != null) {
            tail.put(CLIENT_ID).putString(clientId);
        }
        return tail.put(Objects.requireNonNull(TYPES.get(type))).put(Objects.requireNonNull(KINDS.get(kind)));
    }

    private LineBuffer tail() {
        LineBuffer tail = tails.get();
        tail.clear();
        return tail;
    }

    private LineBuffer partitions(LineBuffer tail, List<String> partitions) {
        tail.put('[');
        partitions.forEach(partition -> tail.next().put(encoded(partition)));
        return tail.put(']');
    }

    private LineBuffer offsets(LineBuffer tail, Map<String, Long> offsets) {
        tail.put('{');
        offsets.forEach((partition, offset) ->
                offset(tail.next().put(encoded(partition)).put(':'), offset));
        return tail.put('}');
    }

    private static LineBuffer offset(LineBuffer tail, long offset) {
        return offset == UNKNOWN_OFFSET ? tail.put(NULL) : tail.put(offset);
    }

    private LineBuffer group(LineBuffer tail, String group) {
        return tail.put(GROUP).put(encoded(group));
    }

    private static LineBuffer error(LineBuffer tail, @Nullable String error) {
        return error == null ? tail : tail.put(ERROR).putString(error);
    }

    private long append(LineBuffer tail) {
        tail.put('}').put('\n');
        writer.lock().lock();
        try {
            LineBuffer line = writer.line();
            long index = nextIndex;
            line.put(HEAD_INDEX).put(index).put(HEAD_TIME).put(nanosSinceStart.getAsLong());
            line.put(tail.array(), 0, tail.length());
            writer.lineDone();
            nextIndex = index + 1;
            return index;
        } finally {
            writer.lock().unlock();
        }
    }

    private byte[] encoded(String partition) {
        byte[] cached = encodedNames.get(partition);
        if (cached != null) {
            return cached;
        }
        LineBuffer buffer = new LineBuffer(partition.length() + 2).putString(Objects.requireNonNull(partition));
        byte[] bytes = Arrays.copyOf(buffer.array(), buffer.length());
        encodedNames.put(partition, bytes);
        return bytes;
    }

    private static void requireCompletion(EventType type) {
        if (type == EventType.INVOKE) {
            throw new IllegalArgumentException("a completion cannot be of type invoke");
        }
    }

    private static void requireUnsuccessful(EventType type) {
        if (type != EventType.FAIL && type != EventType.INFO) {
            throw new IllegalArgumentException("expected fail or info, got " + type.json());
        }
    }

    private static <E extends Enum<E>> Map<E, byte[]> encodeAll(Class<E> type, Function<E, String> text) {
        Map<E, byte[]> encoded = new EnumMap<>(type);
        for (E constant : type.getEnumConstants()) {
            encoded.put(constant, ascii(text.apply(constant)));
        }
        return encoded;
    }

    /** Signals that the history cannot be written, for example because the disk is full. Later events are lost. */
    public static final class HistoryWriteException extends SunderException {
        private static final long serialVersionUID = 1L;

        public HistoryWriteException(Path file, IOException cause) {
            super(
                    "cannot write history " + file + ": " + IoReason.of(cause)
                            + "; free some space or choose another store",
                    cause);
        }
    }

    /**
     * Identifies the producer of a send.
     *
     * @param number unique for each producer instance; a producer's invocations are recorded in the order in which the
     *     sends were passed to it
     * @param acks the producer's setting, if the producers of the run differ
     * @param idempotence whether the producer is idempotent, if the producers of the run may differ
     */
    public record ProducerInfo(int number, Optional<Acks> acks, Optional<Boolean> idempotence) {}
}
