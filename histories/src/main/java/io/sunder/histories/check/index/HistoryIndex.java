package io.sunder.histories.check.index;

import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.progress.ProgressTracker;
import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.check.timeline.Faults;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.HistoryReader.ReadSummary;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionIds;
import io.sunder.histories.history.ReplicaLogs;
import io.sunder.histories.history.ValueIds;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** All data that the checkers need, collected in one pass over a history. The checkers do not modify it. */
public final class HistoryIndex implements HistoryVisitor {
    private static final long DEFAULT_UNAVAILABLE_LIMIT_MS = 1_000;

    private final PartitionIds partitionIds = new PartitionIds();
    private final ValueIds values = new ValueIds();
    private final List<PartitionIndex> byPartition = new ArrayList<>();
    private final Long2ObjectOpenHashMap<Reader> readers = new Long2ObjectOpenHashMap<>();

    private final EventTimes times = new EventTimes();
    private final ClusterTimeline cluster = new ClusterTimeline();
    private final Faults faults = cluster.faults();

    private final FinalReads finalReads = new FinalReads();
    private final OperationTally tally = new OperationTally();
    private Optional<HistoryHeader> header = Optional.empty();
    private final Transactions transactions = new Transactions();
    private final Groups groups = new Groups(this::partition, faults);
    private final ProgressTracker progress = new ProgressTracker(partitionIds);
    private Map<Integer, List<StalledService>> stalls = Map.of();
    private boolean inGroups;
    private boolean acksClaimed;
    private boolean idempotenceClaimed;
    private boolean hasSends;
    private long acknowledged;
    private long okPolls;

    private ReadSummary summary = new ReadSummary(0, Optional.empty(), List.of());

    private HistoryIndex() {}

    /**
     * Reads and indexes a history.
     *
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     */
    public static HistoryIndex of(Path file) {
        return of(HistorySource.of(file));
    }

    /**
     * Reads and indexes a history.
     *
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     */
    public static HistoryIndex of(HistorySource source) {
        return of(index -> HistoryReader.read(source, index.partitionIds, index.values, index));
    }

    /** Builds an index from another source of events; {@code reading} must pass all events to the given index. */
    public static HistoryIndex of(Function<HistoryIndex, ReadSummary> reading) {
        HistoryIndex index = new HistoryIndex();
        index.summary = reading.apply(index);
        index.cluster.anomalousPartitions().forEach(partition -> index.partition(index.partitionIds.id(partition)));
        index.byPartition.forEach(partition -> partition.windows().end(index.times.lastTime()));
        if (index.requiresProgress()) {
            index.stalls = index.progress.stalls().stream().collect(Collectors.groupingBy(StalledService::partition));
        }
        index.progress
                .stableOffsets()
                .orphanedPartitions()
                .forEach(name -> index.partition(index.partitionIds.id(name)));
        return index;
    }

    @Override
    public void header(HistoryHeader found) {
        header = Optional.of(found);
        progress.header(found);
        cluster.onHeader(found);
        acksClaimed = found.judgedBy().acks() != found.contract().acks();
        idempotenceClaimed = found.judgedBy().idempotence() != found.contract().idempotence();
        inGroups = found.judgedBy().assignment() != Assignment.ASSIGN;
        groups.contract(found.judgedBy().assignment());
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        times.add(event.index(), event.time());
        if (event.kind().sends()) {
            // Treat a send of several records as a transaction; otherwise each record would be a separate operation.
            boolean txn = event.kind() == OperationKind.TXN || event.sends() > 1;
            int transaction = txn ? transactions.invoked(event.process(), event.index()) : Records.NONE;
            for (int i = 0; i < event.sends(); i++) {
                invokedSend(event, i, transaction, operation);
            }
        } else if (event.kind() == OperationKind.END_OFFSETS) {
            for (int i = 0; i < event.partitionCount(); i++) {
                operation.note(
                        event.partition(i),
                        Records.NONE,
                        partition(event.partition(i)).knownEndOffset());
            }
        } else if (event.kind() == OperationKind.COMMIT) {
            groups.commitInvoked(event, operation);
        }
    }

    private void invokedSend(Event event, int i, int transaction, OpenOperation operation) {
        hasSends = true;
        PartitionIndex partition = partition(event.sendPartition(i));
        if (event.sendValue(i) == Event.OMITTED) {
            operation.note(event.sendPartition(i), Records.NONE, Records.NONE);
            return;
        }
        int row = partition.invoked(event, i, transaction, !acksClaimed, !idempotenceClaimed);
        if (row == Records.NONE) {
            throw new MalformedEventException("value " + values.text(event.sendValue(i)) + " was sent to "
                    + partition.name() + " before; values must be unique per partition");
        }
        operation.note(event.sendPartition(i), row, partition.knownEndOffset());
    }

    @Override
    public void completed(Event event, OpenOperation operation) {
        times.add(event.index(), event.time());
        tally.add(operation.kind(), operation.f(), event.type(), event.error());
        switch (operation.kind()) {
            case SEND, POLL, TXN -> {
                int transaction =
                        transactions.isOpen(event.process()) ? transactions.completed(event, operation) : Records.NONE;
                completedSends(event, operation);
                completedPolls(event, operation, transaction);
            }
            case ASSIGN, SUBSCRIBE -> assigned(event, operation);
            case END_OFFSETS -> completedEndOffsets(event, operation);
            case READ_COMPLETE -> readComplete(event, operation);
            case REPLICA_READ -> replicaRead(event, operation);
            case COMMIT -> groups.commitCompleted(event, operation);
            case ACKNOWLEDGE -> groups.acknowledged(event);
            case COMMITTED_OFFSETS -> groups.offsetsFetched(event, operation);
            case REBALANCE, INIT_TRANSACTIONS, OPEN_TRANSACTIONS, CRASH, OTHER -> {}
        }
        progress.completed(event, operation);
        if (event.type() == EventType.INFO) {
            groups.terminated(event.process(), event.index()); // a new process replaces it
        }
    }

    private void completedSends(Event event, OpenOperation operation) {
        acknowledged += event.type() == EventType.OK ? operation.notes() : 0;
        for (int note = 0; note < operation.notes(); note++) {
            PartitionIndex partition = partition(operation.partition(note));
            int row = operation.row(note);
            if (row == Records.NONE) {
                continue; // another pass checks this partition
            }
            if (event.type() == EventType.OK) {
                long offset = offsetOf(event, note, partition.records().value(row), operation.partition(note));
                partition.acknowledged(row, offset, operation.mark(note), event);
            } else {
                partition.notAcknowledged(row, event);
                partition.mayBeWritten(row, operation.mark(note));
                claimed(partition.records(), row, event, note, operation);
            }
        }
    }

    /** Stores the offset that an aborted transaction, or one with an unknown outcome, reports for a record. */
    private static void claimed(Records records, int row, Event event, int note, OpenOperation operation) {
        boolean hasOffset = records.inTransaction(row)
                && note < event.sends()
                && event.sendOffset(note) != Event.UNKNOWN_OFFSET
                && event.sendPartition(note) == operation.partition(note)
                && event.sendValue(note) == records.value(row);
        if (hasOffset) {
            records.claim(row, event.sendOffset(note));
        }
    }

    /**
     * Returns the offset of a send in a completion. Tries the same position first, then searches by partition and
     * value.
     */
    private long offsetOf(Event event, int note, long value, int partition) {
        if (note < event.sends() && event.sendPartition(note) == partition && event.sendValue(note) == value) {
            return event.sendOffset(note);
        }
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendPartition(i) == partition && event.sendValue(i) == value) {
                return event.sendOffset(i);
            }
        }
        throw new MalformedEventException("the completion does not list value " + values.text(value) + " of partition "
                + partitionIds.name(partition) + ", which was sent");
    }

    /** Indexes the records that a poll returned. They count as read even if the reader's own transaction aborts. */
    private void completedPolls(Event event, OpenOperation operation, int transaction) {
        if ((groups.any() || event.ranges() > 0) && operation.polls()) {
            groups.polled(event, operation, transaction);
        }
        boolean ok = event.type() == EventType.OK;
        if (event.groups() > 0) {
            okPolls++;
            indexPolledRecords(event, ok ? transaction : Records.NONE, ok);
            indexEpochStarts(event);
        } else if (ok && event.kind() == OperationKind.POLL) {
            okPolls++;
            reader(event.process()).onEmptyPoll(event.index());
        } else if (!ok && operation.polls() && mayHaveMoved(event, operation)) {
            Reader reader = readers.get(event.process());
            if (reader != null) {
                reader.onUnknownPosition(event.index());
            }
        }
    }

    private void indexPolledRecords(Event event, int transaction, boolean kept) {
        if (groups.shares(event.process())) {
            readInAnyOrder(event);
            return;
        }
        Reader reader = reader(event.process());
        for (int group = 0; group < event.groups(); group++) {
            int partition = event.groupPartition(group);
            reader.polled(partition(partition), partition, event, group, transactions, transaction, kept);
        }
    }

    private void indexEpochStarts(Event event) {
        for (int i = 0; i < event.leaderEpochs(); i++) {
            partition(event.leaderEpochPartition(i))
                    .epochStarts()
                    .add(new PartitionIndex.EpochStart(
                            event.process(), event.index(), event.leaderEpoch(i), event.leaderEpochOffset(i)));
        }
    }

    /** Indexes the records of a share group member, without order or gap tracking. */
    private void readInAnyOrder(Event event) {
        for (int group = 0; group < event.groups(); group++) {
            Records records = partition(event.groupPartition(group)).records();
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                if (event.recordOffset(i) == Event.UNKNOWN_OFFSET) {
                    records.readWithoutOffset(event.recordValue(i), event.index());
                } else {
                    records.read(event.recordOffset(i), event.recordValue(i), event.index(), 0);
                    partition(event.groupPartition(group)).sawEndOffset(event.recordOffset(i) + 1);
                }
            }
        }
    }

    /**
     * Returns whether an unsuccessful operation may have moved the reader. A failed poll reads nothing, but an aborted
     * transaction that does not list its polls may have read records.
     */
    private static boolean mayHaveMoved(Event event, OpenOperation operation) {
        return event.type() == EventType.INFO || (operation.kind() == OperationKind.TXN && !event.hasPollResults());
    }

    private void assigned(Event event, OpenOperation operation) {
        groups.assigned(event, operation);
        Reader reader = reader(event.process());
        if (event.type() == EventType.FAIL) {
            return;
        }
        if (event.type() == EventType.INFO) {
            reader.onUnknownPosition(event.index());
            return;
        }
        reader.assigned(event, operation.kind() == OperationKind.SUBSCRIBE);
        if (event.seekToBeginning()) {
            finalReads.onSeekToBeginning(event.process(), reader.highestOffset());
        }
    }

    private void completedEndOffsets(Event event, OpenOperation operation) {
        if (event.type() != EventType.OK) {
            return;
        }
        for (int i = 0; i < event.partitionCount(); i++) {
            int partition = event.partition(i);
            if (event.endOffset(i) == Event.UNKNOWN_OFFSET) {
                throw new MalformedEventException(
                        "the end offsets in a response must be a map from partition to offset");
            }
            EndOffsets.Response response = new EndOffsets.Response(
                    event.process(),
                    operation.invokeIndex(),
                    event.index(),
                    event.endOffset(i),
                    leaderEpoch(event, partition));
            partition(partition).endOffsets().add(response, knownEndAtRequest(operation, partition));
            partition(partition).sawEndOffset(response.endOffset());
            finalReads.onEndOffset(
                    event.process(), partition, event.endOffset(i), operation.invokeIndex(), event.index());
        }
    }

    private static int leaderEpoch(Event response, int partition) {
        for (int i = 0; i < response.leaderEpochs(); i++) {
            if (response.leaderEpochPartition(i) == partition) {
                return response.leaderEpoch(i);
            }
        }
        return EndOffsets.UNKNOWN_EPOCH;
    }

    private static long knownEndAtRequest(OpenOperation request, int partition) {
        for (int note = 0; note < request.notes(); note++) {
            if (request.partition(note) == partition) {
                return request.mark(note);
            }
        }
        return 0;
    }

    private void readComplete(Event event, OpenOperation operation) {
        for (int i = 0; event.type() == EventType.OK && i < event.partitionCount(); i++) {
            partition(event.partition(i))
                    .completeRead(new PartitionIndex.CompleteRead(operation.invokeIndex(), event.index()));
        }
    }

    private void replicaRead(Event event, OpenOperation operation) {
        ReplicaLogs logs = event.replicaLogs();
        if (event.type() != EventType.OK || logs.logs() == 0) {
            return;
        }
        if (logs.replica() < 0) {
            throw new MalformedEventException("a replica read lists logs but does not identify the replica");
        }
        for (int log = 0; log < logs.logs(); log++) {
            partition(logs.partition(log)).replicas().read(event, log, operation.invokeIndex());
            partition(logs.partition(log)).sawEndOffset(logs.highWatermark(log));
        }
    }

    @Override
    public void crashed(Event event) {
        progress.crashed(event);
        times.add(event.index(), event.time());
        tally.add(event.kind(), event.f(), EventType.INFO, event.error());
        groups.terminated(event.process(), event.index());
    }

    @Override
    public void rebalanced(Event event) {
        times.add(event.index(), event.time());
        groups.rebalanced(event);
        progress.rebalanced(event);
    }

    @Override
    public void nemesis(Event event) {
        progress.nemesis(event);
        times.add(event.index(), event.time());
        if (faults.onEvent(event)) {
            finalReads.faultChanged(event.index());
        }
    }

    @Override
    public void observed(Event event) {
        times.add(event.index(), event.time());
        cluster.onObserved(event);
    }

    @Override
    public void neverCompleted(OpenOperation operation) {
        tally.neverCompleted(operation.kind(), operation.f());
        for (int note = 0; operation.kind().sends() && note < operation.notes(); note++) {
            if (operation.row(note) != Records.NONE) {
                partition(operation.partition(note)).mayBeWritten(operation.row(note), operation.mark(note));
            }
        }
    }

    /** Returns the index of the partition with the given id. */
    public PartitionIndex partition(int id) {
        while (byPartition.size() <= id) {
            byPartition.add(new PartitionIndex(partitionIds.name(byPartition.size())));
        }
        return byPartition.get(id);
    }

    private Reader reader(long process) {
        Reader reader = readers.get(process);
        if (reader == null) {
            reader = new Reader(process, inGroups);
            readers.put(process, reader);
        }
        return reader;
    }

    /** Returns the summary of reading the file. */
    public ReadSummary summary() {
        return summary;
    }

    public Optional<HistoryHeader> header() {
        return header;
    }

    /** Returns the contract against which the history is checked. */
    public Contract contract() {
        return header.map(HistoryHeader::judgedBy).orElseGet(Contract::strictest);
    }

    /** Returns the contract against which a partition is checked. */
    public Contract contract(String partition) {
        return header.map(found -> found.judgedBy(partition)).orElseGet(Contract::strictest);
    }

    /** Returns the header's expectations, or the defaults. */
    public Expectations expectations() {
        return header.map(HistoryHeader::expectations).orElseGet(Expectations::none);
    }

    /** Returns whether all sends are recorded. If not, a value without a send is not a phantom, and a gap proves nothing. */
    public boolean recordsSends() {
        return hasSends && expectations().sends();
    }

    /** Returns the length in milliseconds from which a period without acknowledgements is reported. */
    public long unavailableLimitMs() {
        return expectations().unavailableLimitMs().orElse(DEFAULT_UNAVAILABLE_LIMIT_MS);
    }

    /** Returns the mapping from partition names to ids, for use in another pass over the same history. */
    public PartitionIds partitionIds() {
        return partitionIds;
    }

    /** Returns the number of partitions in the history. */
    public int partitionCount() {
        return byPartition.size();
    }

    public ValueIds values() {
        return values;
    }

    public EventTimes times() {
        return times;
    }

    public Faults faults() {
        return faults;
    }

    /** Returns the faults, nodes and leader epochs. */
    public ClusterTimeline cluster() {
        return cluster;
    }

    /** Returns the reads that started at the beginning and continued until polls were empty. */
    public List<FinalReads.Reread> rereads() {
        return readers.values().stream()
                .flatMap(reader -> reader.reread().stream())
                .toList();
    }

    public FinalReads finalReads() {
        return finalReads;
    }

    public Transactions transactions() {
        return transactions;
    }

    /** Returns the consumer groups and share groups. */
    public Groups groups() {
        return groups;
    }

    /** Returns whether a replica's log of the named partition was read from offset 0 between two events. */
    public boolean wasReplicaReadFully(String partition, int replica, long fromEvent, long toEvent) {
        return byPartition.stream()
                .anyMatch(index ->
                        index.name().equals(partition) && index.replicas().wasReadFully(replica, fromEvent, toEvent));
    }

    /** Returns the final read of a partition, if there was one. */
    public Optional<PartitionFinalRead> finalRead(int partition) {
        return finalReads.of(partition, byPartition.get(partition), transactions.any());
    }

    public ProgressTracker progress() {
        return progress;
    }

    /** Returns whether the history ends with a healed and recovered cluster, and omits no operation. */
    public boolean requiresProgress() {
        return header.map(found -> found.expectations().complete()).orElse(true)
                && faults().recoveryProblems().isEmpty()
                && cluster.recovery()
                        .map(ClusterTimeline.Recovery::report)
                        .map(report ->
                                !report.isStarting() && report.unrecovered().isEmpty())
                        .orElse(true)
                && faults().stopped().isEmpty()
                && faults().all().stream()
                        .allMatch(fault ->
                                fault.endIndex().isPresent() && fault.problem().isEmpty());
    }

    /** Returns the stalls after the last heal that affect a partition. */
    public List<StalledService> stalls(int partition) {
        return stalls.getOrDefault(partition, List.of());
    }

    public OperationTally tally() {
        return tally;
    }

    /** Returns the number of acknowledged sends. */
    public long acknowledged() {
        return acknowledged;
    }

    /** Returns the number of successful polls. */
    public long okPolls() {
        return okPolls;
    }
}
