package io.sunder.histories.history.read;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.ObserverEvent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One event of a history. The reader reuses the instance, so callers must copy any data that they keep.
 * Micro-operations are flattened into {@link #sends()} sends and {@link #groups()} groups of polled records, each from
 * one partition. Partitions and values are ids from {@link PartitionIds} and {@link ValueIds}. A new field must also be
 * added to {@link HistoryPacker}.
 */
public final class Event {
    /** The offset of a send that was acknowledged without an offset. */
    public static final long UNKNOWN_OFFSET = -1;
    /** The {@link #process()} of the nemesis. */
    public static final long NEMESIS = -1;
    /** The {@link #process()} of the observer. */
    public static final long OBSERVER = -2;
    /** The value of {@link #commitInvoked()} if the field is absent. */
    public static final long UNKNOWN_COMMIT = -1;
    /** The value of {@link #producer()} if the field is absent. */
    public static final long UNKNOWN_PRODUCER = -1;
    /** The value of {@link #recordKey} if the field is absent. No value has this id. */
    public static final long NO_RECORD_KEY = Long.MAX_VALUE;
    /** The {@link #endOffset} of a partition that a member lost or had revoked in a rebalance. */
    public static final long REVOKED = -2;

    /** The {@link #sendValue} for a partition that a {@link PackedHistory} replay omits. No value has this id. */
    public static final long OMITTED = Long.MIN_VALUE / 2 - 1;

    private static final long[] NO_RECORD_KEYS = {};
    private static final int INITIAL_RECORD_CAPACITY = 16;
    private static final int MAX_RETAINED_RECORD_CAPACITY = 1024;

    long index;
    long time;
    long process;
    EventType type = EventType.INFO;
    OperationKind kind = OperationKind.OTHER;
    String f = "";
    boolean seekToBeginning;
    boolean autoCommit;
    /** Set in the first event of a slice that has no header. */
    boolean inSlice;

    boolean followsGap;

    long commitInvoked = UNKNOWN_COMMIT;

    boolean polls;
    boolean hasPollResults;
    long producer = UNKNOWN_PRODUCER;
    long lateNanos;
    long enclosingInvokeIndex = -1;
    String groupName = "";
    String clientId = "";

    @Nullable
    Acks acks;

    @Nullable
    Boolean idempotence;

    @Nullable
    String error;

    Optional<JsonNode> value = Optional.empty();
    List<TruncatedPosition> truncated = List.of();
    List<String> rebalanced = List.of();
    final ReplicaLogs logs = new ReplicaLogs();
    private int sends;
    private int[] sendPartitions = new int[4];
    private long[] sendOffsets = new long[4];
    private long[] sendValues = new long[4];
    private int groups;
    private int[] groupPartitions = new int[4];
    private int[] groupEnds = new int[4];
    private int[] groupSizes = new int[4];
    private long[] groupLastOffsets = new long[4];
    private int records;
    private long[] recordOffsets = new long[INITIAL_RECORD_CAPACITY];
    private long[] recordValues = new long[INITIAL_RECORD_CAPACITY];
    private int partitionCount;
    private int[] partitionIds = new int[4];
    private long[] endOffsets = new long[4];
    /** Indexed by micro-operation, counting both sends and polls. */
    private long[] recordKeys = NO_RECORD_KEYS;

    private final BitSet tombstones = new BitSet(0);

    private int[] sendPositions = {};
    private int ranges;
    private int[] rangePartitions = {};
    private long[] rangeBounds = {};
    private int leaderEpochs;
    private int[] leaderEpochPartitions = {};
    private int[] leaderEpochNumbers = {};
    private long[] leaderEpochOffsets = {};

    /** Returns whether this stands for an event of another tool that could not be used. Its error says why. */
    public boolean isSkipped() {
        return kind == OperationKind.OTHER && f.isEmpty() && error != null;
    }

    /** Discards all but the index, the time and the process. */
    void skip(String reason) {
        replace(OperationKind.OTHER, "", reason);
    }

    /** Becomes the completion of an operation whose outcome is unknown. */
    void leaveUnknown(OpenOperation operation, String reason) {
        replace(operation.kind, operation.f, reason);
    }

    private void replace(OperationKind newKind, String newF, String reason) {
        long keptIndex = index;
        long keptTime = time;
        clear();
        index = keptIndex;
        time = keptTime;
        type = EventType.INFO;
        kind = newKind;
        f = newF;
        error = reason;
        hasPollResults = false;
    }

    void clear() {
        index = -1;
        time = -1;
        seekToBeginning = false;
        autoCommit = false;
        inSlice = false;
        commitInvoked = UNKNOWN_COMMIT;
        acks = null;
        idempotence = null;
        polls = false;
        hasPollResults = true;
        lateNanos = 0;
        producer = UNKNOWN_PRODUCER;
        enclosingInvokeIndex = -1;
        groupName = "";
        clientId = "";
        error = null;
        value = Optional.empty();
        truncated = List.of();
        rebalanced = List.of();
        recordKeys = NO_RECORD_KEYS;
        tombstones.clear();
        ranges = 0;
        leaderEpochs = 0;
        sends = 0;
        groups = 0;
        records = 0;
        partitionCount = 0;
        logs.clear();
        if (recordOffsets.length > MAX_RETAINED_RECORD_CAPACITY) {
            // many events are queued at once, so release the arrays of a large poll
            recordOffsets = new long[INITIAL_RECORD_CAPACITY];
            recordValues = new long[INITIAL_RECORD_CAPACITY];
        }
    }

    /** Returns the event's position in the total order. */
    public long index() {
        return index;
    }

    /** Returns the time in nanoseconds since the start of the run. */
    public long time() {
        return time;
    }

    /** Returns the client process, {@link #NEMESIS} or {@link #OBSERVER}. */
    public long process() {
        return process;
    }

    public EventType type() {
        return type;
    }

    public OperationKind kind() {
        return kind;
    }

    /** Returns the operation name as written in the file, even if {@link #kind()} is {@code OTHER}. */
    public String f() {
        return f;
    }

    /** For an assignment, returns whether the process seeks to the beginning of its partitions. */
    public boolean seekToBeginning() {
        return seekToBeginning;
    }

    /** For a subscription, returns whether the member's client library commits offsets by itself, unrecorded. */
    public boolean autoCommit() {
        return autoCommit;
    }

    /**
     * For a transaction's completion, returns the next unused event index at the time the commit was requested, or
     * {@link #UNKNOWN_COMMIT}. All events with a lower index preceded the commit.
     */
    public long commitInvoked() {
        return commitInvoked;
    }

    /** For a send's invocation, returns the producer's {@code acks} setting. If it is empty, the contract applies. */
    public Optional<Acks> acks() {
        return Optional.ofNullable(acks);
    }

    /** For a send's invocation, returns whether the producer is idempotent. If it is empty, the contract applies. */
    public Optional<Boolean> idempotence() {
        return Optional.ofNullable(idempotence);
    }

    /** For a send's invocation, returns the id of the producer instance, or {@link #UNKNOWN_PRODUCER}. */
    public long producer() {
        return producer;
    }

    /** For a send's invocation, returns how long before its {@link #time()} the send was due. */
    public long lateNanos() {
        return lateNanos;
    }

    /** For a rebalance, returns the invocation index of the enclosing operation, or else the event's own index. */
    public long enclosingInvokeIndex() {
        return enclosingInvokeIndex < 0 ? index : enclosingInvokeIndex;
    }

    /** Returns whether the event has a producer id or record keys. Most events have neither. */
    @SuppressWarnings("ReferenceEquality") // only the shared empty array means that there are none
    public boolean hasSendDetails() {
        return producer != UNKNOWN_PRODUCER || recordKeys != NO_RECORD_KEYS;
    }

    /** Returns the consumer group of a subscription, commit, rebalance or consuming transaction; empty if absent. */
    public String groupName() {
        return groupName;
    }

    /** Returns the client id that the first invocation of a process may state, or an empty string. */
    public String clientId() {
        return clientId;
    }

    /** Returns the recorded reason why the operation failed or has an unknown outcome. */
    public Optional<String> error() {
        return Optional.ofNullable(error);
    }

    /** For an unsuccessful poll or transaction, returns the truncations that the consumer reported. */
    public List<TruncatedPosition> truncated() {
        return truncated;
    }

    /** For a completion, returns the partitions that were assigned or revoked at some time during the operation. */
    public List<String> rebalanced() {
        return rebalanced;
    }

    /** Returns the value of a nemesis or observer event, or of an operation on transactional state. */
    public Optional<JsonNode> value() {
        return value;
    }

    /** For an observer event, reads its value. */
    public ObserverEvent observed() {
        return EventJson.observer(f, value.orElse(MissingNode.getInstance()), time);
    }

    /** For a nemesis event, reads its value. Returns empty for a kind of note that this version does not know. */
    public Optional<NemesisEvent> nemesis() {
        return EventJson.nemesis(f, value.orElse(MissingNode.getInstance()), time);
    }

    public int sends() {
        return sends;
    }

    public int sendPartition(int i) {
        return sendPartitions[i];
    }

    /** Returns the acknowledged offset, or {@link #UNKNOWN_OFFSET}. */
    public long sendOffset(int i) {
        return sendOffsets[i];
    }

    /** Returns the acknowledged offset of a value that was sent to a partition, or {@link #UNKNOWN_OFFSET}. */
    public long offsetOfSent(int partition, long sentValue) {
        for (int i = 0; i < sends; i++) {
            if (sendPartitions[i] == partition && sendValues[i] == sentValue) {
                return sendOffsets[i];
            }
        }
        return UNKNOWN_OFFSET;
    }

    public long sendValue(int i) {
        return sendValues[i];
    }

    /** Returns the value id of the record's key, or {@link #NO_RECORD_KEY} if it has none or none was recorded. */
    public long recordKey(int i) {
        int position = i < sendPositions.length ? sendPositions[i] : i;
        return position < recordKeys.length ? recordKeys[position] : NO_RECORD_KEY;
    }

    /** Returns whether the record deletes its key. Its value then only identifies it. */
    public boolean isTombstone(int i) {
        return tombstones.get(i < sendPositions.length ? sendPositions[i] : i) && recordKey(i) != NO_RECORD_KEY;
    }

    /**
     * For a transaction's completion, returns the number of consumed offset ranges, each in one partition. For a share
     * group acknowledgement, returns the number of offsets.
     */
    public int ranges() {
        return ranges;
    }

    public int rangePartition(int range) {
        return rangePartitions[range];
    }

    /** Returns the first consumed offset of a range. */
    public long rangeStart(int range) {
        return rangeBounds[2 * range];
    }

    /** Returns the exclusive end of a range, which is the offset at which the group resumes. */
    public long rangeEnd(int range) {
        return rangeBounds[2 * range + 1];
    }

    /** Returns whether any micro-operation is a poll. */
    public boolean polls() {
        return polls;
    }

    /** Returns whether every poll in the event has a result, which may be empty. */
    public boolean hasPollResults() {
        return hasPollResults;
    }

    /** Returns whether events are missing directly before this one. What a slice omits does not count. */
    public boolean followsGap() {
        return followsGap;
    }

    public int groups() {
        return groups;
    }

    public int groupPartition(int group) {
        return groupPartitions[group];
    }

    /** Returns the index of a group's first record. */
    public int groupStart(int group) {
        return group == 0 ? 0 : groupEnds[group - 1];
    }

    /** Returns the index after a group's last record. */
    public int groupEnd(int group) {
        return groupEnds[group];
    }

    /** Returns the number of records that a group had in the history, even if a {@link PackedHistory} omits them. */
    public int groupSize(int group) {
        return groupSizes[group];
    }

    /** Returns the offset of the last of these records. */
    public long groupLastOffset(int group) {
        return groupLastOffsets[group];
    }

    /** Returns the lowest offset among the records of a group, or {@link #UNKNOWN_OFFSET} if none has an offset. */
    public long groupLowestOffset(int group) {
        long lowest = UNKNOWN_OFFSET;
        for (int i = groupStart(group); i < groupEnd(group); i++) {
            if (recordOffsets[i] != UNKNOWN_OFFSET && (lowest == UNKNOWN_OFFSET || recordOffsets[i] < lowest)) {
                lowest = recordOffsets[i];
            }
        }
        return lowest;
    }

    /** Returns the total number of records in all polled groups, or in all logs of a replica read. */
    public int records() {
        return records;
    }

    public long recordOffset(int i) {
        return recordOffsets[i];
    }

    public long recordValue(int i) {
        return recordValues[i];
    }

    /**
     * Returns the number of partitions in an assignment, commit, rebalance, end offsets request or replica read. In a
     * poll, it is the number of partitions in which the consumer advanced without returning a record.
     */
    public int partitionCount() {
        return partitionCount;
    }

    public int partition(int i) {
        return partitionIds[i];
    }

    /**
     * Returns the offset of the i-th partition. In an end offsets response this is the end offset, and in a commit the
     * committed offset. In a poll it is the consumer's position. In a rebalance it is the member's starting offset,
     * {@link #UNKNOWN_OFFSET} or {@link #REVOKED}.
     */
    public long endOffset(int i) {
        return endOffsets[i];
    }

    /**
     * For the completion of a poll, transaction or end offsets request, returns the number of recorded leader epochs.
     * In a poll, an epoch applies to the record at its offset and to the following records that the process reads from
     * the partition, also in later polls. In an end offsets response, it is the epoch of the leader that responded.
     */
    public int leaderEpochs() {
        return leaderEpochs;
    }

    public int leaderEpochPartition(int i) {
        return leaderEpochPartitions[i];
    }

    public int leaderEpoch(int i) {
        return leaderEpochNumbers[i];
    }

    /** Returns the offset of the first returned record of the i-th leader epoch, or the end offset. */
    public long leaderEpochOffset(int i) {
        return leaderEpochOffsets[i];
    }

    /** For a replica read, returns the replica's id and logs. */
    public ReplicaLogs replicaLogs() {
        return logs;
    }

    void addSend(int partition, long offset, long recordValue) {
        if (sends == sendPartitions.length) {
            sendPartitions = Arrays.copyOf(sendPartitions, 2 * sends);
            sendOffsets = Arrays.copyOf(sendOffsets, 2 * sends);
            sendValues = Arrays.copyOf(sendValues, 2 * sends);
        }
        sendPartitions[sends] = partition;
        sendOffsets[sends] = offset;
        sendValues[sends++] = recordValue;
    }

    /** Records the position of the last send among the micro-operations. Needed only to look up record keys. */
    void setSendPosition(int position) {
        if (sends > sendPositions.length) {
            sendPositions = Arrays.copyOf(sendPositions, Math.max(4, 2 * sends));
        }
        sendPositions[sends - 1] = position;
    }

    void setTombstone(int microOperation) {
        tombstones.set(microOperation);
    }

    void setRecordKeys(long[] byMicroOperation) {
        recordKeys = byMicroOperation;
    }

    void addRange(int partition, long from, long to) {
        if (ranges == rangePartitions.length) {
            rangePartitions = Arrays.copyOf(rangePartitions, 2 * ranges + 2);
            rangeBounds = Arrays.copyOf(rangeBounds, 2 * rangePartitions.length);
        }
        rangePartitions[ranges] = partition;
        rangeBounds[2 * ranges] = from;
        rangeBounds[2 * ranges++ + 1] = to;
    }

    void addLeaderEpoch(int partition, int epoch, long offset) {
        if (leaderEpochs == leaderEpochPartitions.length) {
            int capacity = 2 * leaderEpochs + 2;
            leaderEpochPartitions = Arrays.copyOf(leaderEpochPartitions, capacity);
            leaderEpochNumbers = Arrays.copyOf(leaderEpochNumbers, capacity);
            leaderEpochOffsets = Arrays.copyOf(leaderEpochOffsets, capacity);
        }
        leaderEpochPartitions[leaderEpochs] = partition;
        leaderEpochNumbers[leaderEpochs] = epoch;
        leaderEpochOffsets[leaderEpochs++] = offset;
    }

    void addRecord(long offset, long recordValue) {
        if (records == recordOffsets.length) {
            recordOffsets = Arrays.copyOf(recordOffsets, 2 * records);
            recordValues = Arrays.copyOf(recordValues, 2 * records);
        }
        recordOffsets[records] = offset;
        recordValues[records++] = recordValue;
    }

    /** Ends a group with the records added since the previous group. Does nothing if there are none. */
    void endGroup(int partition) {
        if (records > groupStart(groups)) {
            addGroup(partition, records - groupStart(groups), recordOffsets[records - 1]);
        }
    }

    void addGroup(int partition, int size, long lastOffset) {
        if (groups == groupPartitions.length) {
            groupPartitions = Arrays.copyOf(groupPartitions, 2 * groups);
            groupEnds = Arrays.copyOf(groupEnds, 2 * groups);
            groupSizes = Arrays.copyOf(groupSizes, 2 * groups);
            groupLastOffsets = Arrays.copyOf(groupLastOffsets, 2 * groups);
        }
        groupPartitions[groups] = partition;
        groupSizes[groups] = size;
        groupLastOffsets[groups] = lastOffset;
        groupEnds[groups++] = records;
    }

    void addPartition(int partition, long endOffset) {
        if (partitionCount == partitionIds.length) {
            partitionIds = Arrays.copyOf(partitionIds, 2 * partitionCount);
            endOffsets = Arrays.copyOf(endOffsets, 2 * partitionCount);
        }
        partitionIds[partitionCount] = partition;
        endOffsets[partitionCount++] = endOffset;
    }
}
