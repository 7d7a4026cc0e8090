package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.KeyFinalRead;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryException.MalformedEventException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.HistoryReader.ReadSummary;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.Keys;
import io.sunder.histories.history.OpenOperation;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.ReplicaLogs;
import io.sunder.histories.history.ValueNumbers;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Everything that the checkers know of a history, collected in one pass over it: each event goes to whoever keeps something of
 * it. Checking changes nothing of it.
 */
public final class HistoryIndex implements HistoryVisitor {
    private final Keys keys = new Keys();
    private final ValueNumbers values = new ValueNumbers();
    private final List<KeyIndex> byKey = new ArrayList<>();
    private final Long2ObjectOpenHashMap<Reader> readers = new Long2ObjectOpenHashMap<>();
    private final EndOffsets endOffsets = new EndOffsets();
    private final EventTimes times = new EventTimes();
    private final Faults faults = new Faults();
    private final ObservedLeaders leaders = new ObservedLeaders();
    private final ReplicaTimeline replicas = new ReplicaTimeline();
    private final FinalReads finalReads = new FinalReads();
    private final OperationTally tally = new OperationTally();
    private Optional<HistoryHeader> header = Optional.empty();
    private final Transactions transactions = new Transactions();
    private final Groups groups = new Groups(this::key, faults);
    private boolean inGroups;
    private boolean acksClaimed;
    private long acknowledged;
    private long okPolls;

    private ReadSummary summary = new ReadSummary(0, Optional.empty(), List.of());

    private HistoryIndex() {}

    /** Reads a history; throws {@link io.sunder.histories.history.HistoryException} if it can't. */
    public static HistoryIndex of(Path file) {
        return of(HistorySource.of(file));
    }

    /** Reads a history; throws {@link io.sunder.histories.history.HistoryException} if it can't. */
    public static HistoryIndex of(HistorySource source) {
        return of(index -> HistoryReader.read(source, index.keys, index.values, index));
    }

    /** @param reading hands all events to the index that it gets */
    static HistoryIndex of(Function<HistoryIndex, ReadSummary> reading) {
        HistoryIndex index = new HistoryIndex();
        index.summary = reading.apply(index);
        index.leaders.odd().forEach(key -> index.key(index.keys.id(key)));
        index.byKey.forEach(key -> key.windows().end(index.times.lastTime()));
        return index;
    }

    @Override
    public void header(HistoryHeader found) {
        header = Optional.of(found);
        acksClaimed = found.judgedBy().acks() != found.contract().acks();
        inGroups = found.judgedBy().assignment() != Assignment.ASSIGN;
        groups.contract(found.judgedBy().assignment());
    }

    @Override
    public void invoked(Event event, OpenOperation operation) {
        times.add(event.index(), event.time());
        if (event.kind().sends()) {
            // A send of several records is a transaction: as single sends they would be operations of their own.
            boolean txn = event.kind() == OperationKind.TXN || event.sends() > 1;
            int transaction = txn ? transactions.invoked(event.process(), event.index()) : Records.NONE;
            for (int i = 0; i < event.sends(); i++) {
                invokedSend(event, i, transaction, operation);
            }
        } else if (event.kind() == OperationKind.END_OFFSETS) {
            for (int i = 0; i < event.keys(); i++) {
                operation.note(event.key(i), Records.NONE, key(event.key(i)).highestAcked());
            }
        } else if (event.kind() == OperationKind.COMMIT) {
            groups.commitInvoked(event, operation);
        }
    }

    private void invokedSend(Event event, int i, int transaction, OpenOperation operation) {
        KeyIndex key = key(event.sendKey(i));
        if (event.sendValue(i) == Event.LEFT_OUT) {
            operation.note(event.sendKey(i), Records.NONE, Records.NONE);
            return;
        }
        int row = key.invoked(event, i, transaction, !acksClaimed);
        if (row == Records.NONE) {
            throw new MalformedEventException("value " + values.text(event.sendValue(i)) + " was sent to " + key.name()
                    + " before; values must be unique per key");
        }
        operation.note(event.sendKey(i), row, key.highestAcked());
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
            case END_OFFSETS -> answered(event, operation);
            case REPLICA_READ -> replicaRead(event, operation);
            case COMMIT -> groups.commitCompleted(event, operation);
            case ACKNOWLEDGE -> groups.acknowledged(event);
            case REBALANCE, CRASH, OTHER -> {}
        }
        if (event.type() == EventType.INFO) {
            groups.gone(event.process(), event.index()); // another process takes its place
        }
    }

    private void completedSends(Event event, OpenOperation operation) {
        acknowledged += event.type() == EventType.OK ? operation.notes() : 0;
        for (int note = 0; note < operation.notes(); note++) {
            KeyIndex key = key(operation.key(note));
            int row = operation.row(note);
            if (row == Records.NONE) {
                continue; // its key has another turn
            }
            if (event.type() == EventType.OK) {
                long offset = offsetOf(event, note, key.records().value(row), operation.key(note));
                key.acknowledged(row, offset, operation.mark(note), event);
            } else {
                key.notAcknowledged(row, event);
                claimed(key.records(), row, event, note, operation);
            }
        }
    }

    /** A transaction that aborted, or of unknown outcome, may yet tell where its records went. */
    private static void claimed(Records records, int row, Event event, int note, OpenOperation operation) {
        boolean told = records.inTransaction(row)
                && note < event.sends()
                && event.sendOffset(note) != Event.UNKNOWN_OFFSET
                && event.sendKey(note) == operation.key(note)
                && event.sendValue(note) == records.value(row);
        if (told) {
            records.claim(row, event.sendOffset(note));
        }
    }

    /** Completions list the same sends in the same order; an odd one out is looked for by key and value. */
    private long offsetOf(Event event, int note, long value, int key) {
        if (note < event.sends() && event.sendKey(note) == key && event.sendValue(note) == value) {
            return event.sendOffset(note);
        }
        for (int i = 0; i < event.sends(); i++) {
            if (event.sendKey(i) == key && event.sendValue(i) == value) {
                return event.sendOffset(i);
            }
        }
        throw new MalformedEventException("the completion does not list value " + values.text(value) + " of key "
                + keys.name(key) + ", which was sent");
    }

    /** What a poll hands out is committed data, whatever becomes of the reader's own transaction. */
    private void completedPolls(Event event, OpenOperation operation, int transaction) {
        if ((groups.any() || event.ranges() > 0) && operation.polls()) {
            groups.polled(event, operation, transaction);
        }
        boolean ok = event.type() == EventType.OK;
        if (event.groups() > 0) {
            okPolls++;
            handedOut(event, ok ? transaction : Records.NONE, ok);
        } else if (ok && event.kind() == OperationKind.POLL) {
            okPolls++;
            reader(event.process()).cameBackEmpty(event.index());
        } else if (!ok && operation.polls() && mayHaveMoved(event, operation)) {
            Reader reader = readers.get(event.process());
            if (reader != null) {
                reader.lost(event.index());
            }
        }
    }

    private void handedOut(Event event, int transaction, boolean kept) {
        if (groups.shares(event.process())) {
            readInAnyOrder(event);
            return;
        }
        Reader reader = reader(event.process());
        for (int group = 0; group < event.groups(); group++) {
            int key = event.groupKey(group);
            reader.polled(key(key), key, event, group, transactions, transaction, kept);
        }
    }

    /** What a member of a share group gets says nothing of order, nor of what it passes over. */
    private void readInAnyOrder(Event event) {
        for (int group = 0; group < event.groups(); group++) {
            Records records = key(event.groupKey(group)).records();
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                if (event.recordOffset(i) == Event.UNKNOWN_OFFSET) {
                    records.readSomewhere(event.recordValue(i), event.index());
                } else {
                    records.read(event.recordOffset(i), event.recordValue(i), event.index(), 0);
                }
            }
        }
    }

    /**
     * A failed poll read nothing; an aborted transaction that does not tell what it polled may have read on without
     * anybody having heard of it.
     */
    private static boolean mayHaveMoved(Event event, OpenOperation operation) {
        return event.type() == EventType.INFO || (operation.kind() == OperationKind.TXN && !event.pollsTold());
    }

    private void assigned(Event event, OpenOperation operation) {
        groups.assigned(event, operation);
        Reader reader = reader(event.process());
        if (event.type() == EventType.FAIL) {
            return;
        }
        if (event.type() == EventType.INFO) {
            reader.lost(event.index());
            return;
        }
        reader.assigned(event, operation.kind() == OperationKind.SUBSCRIBE);
        if (event.seekToBeginning()) {
            finalReads.wentToBeginning(event.process(), reader);
        }
    }

    private void answered(Event event, OpenOperation operation) {
        if (event.type() != EventType.OK) {
            return;
        }
        for (int i = 0; i < event.keys(); i++) {
            int key = event.key(i);
            if (event.endOffset(i) == Event.UNKNOWN_OFFSET) {
                throw new MalformedEventException("answered end offsets must be a map from key to offset");
            }
            endOffsets.answered(key(key), key, event, i, operation);
            finalReads.answered(event.process(), key, event.endOffset(i), operation.invokeIndex(), event.index());
        }
    }

    private void replicaRead(Event event, OpenOperation operation) {
        ReplicaLogs logs = event.replicaLogs();
        if (event.type() != EventType.OK || logs.logs() == 0) {
            return;
        }
        if (logs.replica() < 0) {
            throw new MalformedEventException("a replica's logs were read, but the row does not tell which replica's");
        }
        for (int log = 0; log < logs.logs(); log++) {
            key(logs.key(log)).replicas().read(event, log, operation.invokeIndex());
        }
    }

    @Override
    public void crashed(Event event) {
        times.add(event.index(), event.time());
        tally.add(event.kind(), event.f(), EventType.INFO, event.error());
        groups.gone(event.process(), event.index());
    }

    @Override
    public void rebalanced(Event event) {
        times.add(event.index(), event.time());
        groups.rebalanced(event);
    }

    @Override
    public void nemesis(Event event) {
        times.add(event.index(), event.time());
        if (faults.row(event)) {
            finalReads.faultChanged(event.index());
        }
    }

    @Override
    public void observed(Event event) {
        times.add(event.index(), event.time());
        leaders.row(event);
        replicas.row(event);
    }

    @Override
    public void neverCompleted(OpenOperation operation) {
        tally.neverCompleted(operation.kind(), operation.f());
    }

    /** What was collected about a key, by its number. */
    public KeyIndex key(int id) {
        while (byKey.size() <= id) {
            byKey.add(new KeyIndex(keys.name(byKey.size())));
        }
        return byKey.get(id);
    }

    private Reader reader(long process) {
        Reader reader = readers.get(process);
        if (reader == null) {
            reader = new Reader(process, inGroups);
            readers.put(process, reader);
        }
        return reader;
    }

    /** How the reading of the file went. */
    public ReadSummary summary() {
        return summary;
    }

    public Optional<HistoryHeader> header() {
        return header;
    }

    /** The contract by which the history is judged. */
    public Contract contract() {
        return header.map(HistoryHeader::judgedBy).orElseGet(Contract::strictest);
    }

    /** How the keys that came up are numbered; for another pass over the same history. */
    public Keys keyNumbers() {
        return keys;
    }

    /** Number of keys that came up. */
    public int keys() {
        return byKey.size();
    }

    public ValueNumbers values() {
        return values;
    }

    public EventTimes times() {
        return times;
    }

    public Faults faults() {
        return faults;
    }

    public ReplicaTimeline replicas() {
        return replicas;
    }

    public ObservedLeaders leaders() {
        return leaders;
    }

    /** Readers that went to the beginning and came to an end. */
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

    /** The consumer groups and share groups. */
    public Groups groups() {
        return groups;
    }

    /** The final read of a key, if there was one. */
    public Optional<KeyFinalRead> finalRead(int key) {
        return finalReads.of(key, byKey.get(key), transactions.any());
    }

    public OperationTally tally() {
        return tally;
    }

    /** Number of acknowledged sends. */
    public long acknowledged() {
        return acknowledged;
    }

    /** Number of polls that completed ok. */
    public long okPolls() {
        return okPolls;
    }
}
