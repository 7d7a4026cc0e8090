package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One event, in a form that the reader fills anew for each row: whoever wants to keep something copies it. Micro-operations
 * lie flat: {@link #sends()} sends, and {@link #groups()} groups of polled records, each of one key. Keys and values are
 * numbers of {@link Keys} and {@link ValueNumbers}. A new field is also packed by {@link HistoryPacker}.
 */
public final class Event {
    /** Where an acknowledged send came back without an offset. */
    public static final long UNKNOWN_OFFSET = -1;
    /** {@link #process()} of the nemesis. */
    public static final long NEMESIS = -1;
    /** {@link #process()} of the observer. */
    public static final long OBSERVER = -2;
    /** {@link #commitInvoked()} where the row says nothing. */
    public static final long UNKNOWN_COMMIT = -1;
    /** {@link #producer()} where the row says nothing. */
    public static final long UNKNOWN_PRODUCER = -1;
    /** {@link #recordKey} where the row says nothing; no value has this number. */
    public static final long NO_RECORD_KEY = Long.MAX_VALUE;
    /** {@link #endOffset} of a key that a rebalance took from a member. */
    public static final long TAKEN_AWAY = -2;

    /** {@link #sendValue} where a {@link PackedHistory} is replayed for other keys; no value has this number. */
    public static final long LEFT_OUT = Long.MIN_VALUE / 2 - 1;

    private static final long[] NONE_TOLD = {};
    private static final int FIRST_RECORDS = 16;
    private static final int MOST_KEPT = 1024;

    long index;
    long time;
    long process;
    EventType type = EventType.INFO;
    OperationKind kind = OperationKind.OTHER;
    String f = "";
    boolean seekToBeginning;
    long commitInvoked = UNKNOWN_COMMIT;

    boolean polls;
    boolean pollsTold;
    long producer = UNKNOWN_PRODUCER;
    long within = -1;
    String groupName = "";

    @Nullable
    Acks acks;

    @Nullable
    String error;

    Optional<JsonNode> value = Optional.empty();
    final ReplicaLogs logs = new ReplicaLogs();
    private int sends;
    private int[] sendKeys = new int[4];
    private long[] sendOffsets = new long[4];
    private long[] sendValues = new long[4];
    private int groups;
    private int[] groupKeys = new int[4];
    private int[] groupEnds = new int[4];
    private int records;
    private long[] recordOffsets = new long[FIRST_RECORDS];
    private long[] recordValues = new long[FIRST_RECORDS];
    private int keys;
    private int[] keyIds = new int[4];
    private long[] endOffsets = new long[4];
    /** By micro-operation, sends and polls alike. */
    private long[] recordKeys = NONE_TOLD;

    private int[] sendPlaces = {};
    private int ranges;
    private int[] rangeKeys = {};
    private long[] rangeBounds = {};

    void clear() {
        index = -1;
        time = -1;
        seekToBeginning = false;
        commitInvoked = UNKNOWN_COMMIT;
        acks = null;
        polls = false;
        pollsTold = true;
        producer = UNKNOWN_PRODUCER;
        within = -1;
        groupName = "";
        error = null;
        value = Optional.empty();
        recordKeys = NONE_TOLD;
        ranges = 0;
        sends = 0;
        groups = 0;
        records = 0;
        keys = 0;
        logs.clear();
        if (recordOffsets.length > MOST_KEPT) {
            recordOffsets = new long[FIRST_RECORDS]; // many events wait at once: none may sit on a huge poll's arrays
            recordValues = new long[FIRST_RECORDS];
        }
    }

    /** Its place in the total order. */
    public long index() {
        return index;
    }

    /** Nanoseconds since the start of the run. */
    public long time() {
        return time;
    }

    /** The process, or {@link #NEMESIS} or {@link #OBSERVER}. */
    public long process() {
        return process;
    }

    public EventType type() {
        return type;
    }

    public OperationKind kind() {
        return kind;
    }

    /** The operation's name as written, also where {@link #kind()} is {@code OTHER}. */
    public String f() {
        return f;
    }

    /** Of an assignment: whether the process starts from the beginning of its keys. */
    public boolean seekToBeginning() {
        return seekToBeginning;
    }

    /**
     * Of a transaction's completion: the index that the next event was going to get when the commit was requested, so that
     * all events before it were over by then; {@link #UNKNOWN_COMMIT} if the row does not tell.
     */
    public long commitInvoked() {
        return commitInvoked;
    }

    /** Of a send's invocation: what its producer waits for, if the row tells; else the contract does. */
    public Optional<Acks> acks() {
        return Optional.ofNullable(acks);
    }

    /** Of a send's invocation: the producer instance that sends, {@link #UNKNOWN_PRODUCER} if the row does not tell. */
    public long producer() {
        return producer;
    }

    /** Of a rebalance: the invocation of the operation in which it came to its process, its own index if there was none. */
    public long within() {
        return within < 0 ? index : within;
    }

    /** Whether the row says whose producer sends, or with which record keys; most say neither. */
    public boolean tellsMoreOfSends() {
        return producer != UNKNOWN_PRODUCER || recordKeys != NONE_TOLD;
    }

    /**
     * The consumer group that a subscription, a commit, a rebalance or what a transaction consumed belongs to; empty if
     * not told.
     */
    public String groupName() {
        return groupName;
    }

    /** Why an operation failed, or why nobody knows whether it did, as the row tells it. */
    public Optional<String> error() {
        return Optional.ofNullable(error);
    }

    /** The value of a row of the nemesis or the observer. */
    public Optional<JsonNode> value() {
        return value;
    }

    /** Of a row of the observer: what it saw, a field for each topic-partition; no fields where it says nothing. */
    public JsonNode partitions() {
        JsonNode seen = value.filter(JsonNode::isObject).orElse(MissingNode.getInstance());
        return seen.path("partitions").isObject() ? seen.path("partitions") : seen;
    }

    public int sends() {
        return sends;
    }

    public int sendKey(int i) {
        return sendKeys[i];
    }

    /** The acknowledged offset or {@link #UNKNOWN_OFFSET}. */
    public long sendOffset(int i) {
        return sendOffsets[i];
    }

    public long sendValue(int i) {
        return sendValues[i];
    }

    /** The record's own key, by its number among the values; {@link #NO_RECORD_KEY} if it has none or the row does not tell. */
    public long recordKey(int i) {
        int place = i < sendPlaces.length ? sendPlaces[i] : i;
        return place < recordKeys.length ? recordKeys[place] : NO_RECORD_KEY;
    }

    /**
     * Of a transaction's completion: how many ranges of offsets of its source it consumed, each of one key. Of an acknowledgement
     * in a share group: the number of offsets.
     */
    public int ranges() {
        return ranges;
    }

    public int rangeKey(int range) {
        return rangeKeys[range];
    }

    /** The first offset that was consumed. */
    public long rangeStart(int range) {
        return rangeBounds[2 * range];
    }

    /** One past the last offset that was consumed: where the group goes on. */
    public long rangeEnd(int range) {
        return rangeBounds[2 * range + 1];
    }

    /** Whether one of its micro-operations is a poll. */
    public boolean polls() {
        return polls;
    }

    /** Whether every poll in the row says what it handed out, be it nothing. */
    public boolean pollsTold() {
        return pollsTold;
    }

    public int groups() {
        return groups;
    }

    public int groupKey(int group) {
        return groupKeys[group];
    }

    /** First record of a group. */
    public int groupStart(int group) {
        return group == 0 ? 0 : groupEnds[group - 1];
    }

    /** One past the last record of a group. */
    public int groupEnd(int group) {
        return groupEnds[group];
    }

    /** Number of polled records of all groups, or of the records of all logs of a replica's read. */
    public int records() {
        return records;
    }

    public long recordOffset(int i) {
        return recordOffsets[i];
    }

    public long recordValue(int i) {
        return recordValues[i];
    }

    /** Keys of an assignment, a commit or a rebalance, or of a question for end offsets or a replica's logs. */
    public int keys() {
        return keys;
    }

    public int key(int i) {
        return keyIds[i];
    }

    /**
     * Of answered end offsets: the offset of the i-th key. Of a commit: where the group goes on. Of a rebalance: where the member
     * starts the key, {@link #UNKNOWN_OFFSET} if nobody knows, or {@link #TAKEN_AWAY}.
     */
    public long endOffset(int i) {
        return endOffsets[i];
    }

    /** Of a replica's read: which replica, and the logs that were read. */
    public ReplicaLogs replicaLogs() {
        return logs;
    }

    void addSend(int key, long offset, long recordValue) {
        if (sends == sendKeys.length) {
            sendKeys = Arrays.copyOf(sendKeys, 2 * sends);
            sendOffsets = Arrays.copyOf(sendOffsets, 2 * sends);
            sendValues = Arrays.copyOf(sendValues, 2 * sends);
        }
        sendKeys[sends] = key;
        sendOffsets[sends] = offset;
        sendValues[sends++] = recordValue;
    }

    /** Says that the latest send is the n-th micro-operation; only rows that name record keys need it. */
    void placeSend(int place) {
        if (sends > sendPlaces.length) {
            sendPlaces = Arrays.copyOf(sendPlaces, Math.max(4, 2 * sends));
        }
        sendPlaces[sends - 1] = place;
    }

    void setRecordKeys(long[] byMicroOperation) {
        recordKeys = byMicroOperation;
    }

    void addRange(int key, long from, long to) {
        if (ranges == rangeKeys.length) {
            rangeKeys = Arrays.copyOf(rangeKeys, 2 * ranges + 2);
            rangeBounds = Arrays.copyOf(rangeBounds, 2 * rangeKeys.length);
        }
        rangeKeys[ranges] = key;
        rangeBounds[2 * ranges] = from;
        rangeBounds[2 * ranges++ + 1] = to;
    }

    void addRecord(long offset, long recordValue) {
        if (records == recordOffsets.length) {
            recordOffsets = Arrays.copyOf(recordOffsets, 2 * records);
            recordValues = Arrays.copyOf(recordValues, 2 * records);
        }
        recordOffsets[records] = offset;
        recordValues[records++] = recordValue;
    }

    /** Closes a group over the records added since the last one; none if there are none. */
    void endGroup(int key) {
        if (records > groupStart(groups)) {
            addGroup(key);
        }
    }

    void addGroup(int key) {
        if (groups == groupKeys.length) {
            groupKeys = Arrays.copyOf(groupKeys, 2 * groups);
            groupEnds = Arrays.copyOf(groupEnds, 2 * groups);
        }
        groupKeys[groups] = key;
        groupEnds[groups++] = records;
    }

    void addKey(int key, long endOffset) {
        if (keys == keyIds.length) {
            keyIds = Arrays.copyOf(keyIds, 2 * keys);
            endOffsets = Arrays.copyOf(endOffsets, 2 * keys);
        }
        keyIds[keys] = key;
        endOffsets[keys++] = endOffset;
    }
}
