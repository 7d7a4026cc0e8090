package io.sunder.histories.check;

import io.sunder.histories.check.LongColumn.RowTable;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.EventType;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntLinkedOpenHashSet;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongArrays;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A column-oriented table of the records of one partition. Each value that was sent or read has one row, in order of
 * first appearance. Lookups by value and by offset use hash tables, so offsets may be arbitrarily large.
 */
public final class Records {
    /** Represents a missing row or event index. */
    public static final int NONE = -1;

    private static final int SENT = 1;
    private static final int ACKED = 2;
    private static final int FAILED = 4;
    private static final int TXN = 8;
    private static final int READ = 16;
    private static final int READ_TOO_EARLY = 32;
    private static final int DUPLICATED = 64;
    private static final int CONFLICTING = 128;
    private static final int READ_BY_WRITER = 512;
    private static final int STATED_ACKS_LEADER = 4096;
    private static final int STATED_ACKS_ALL = 8192;
    private static final int ACKED_WITH_OFFSET = 16_384;

    private final LongColumn values = new LongColumn();
    private final LongColumn offsets = new LongColumn();
    private final LongColumn processes = new LongColumn();
    private final LongColumn invoked = new LongColumn();
    private final LongColumn completed = new LongColumn();
    private final LongColumn firstRead = new LongColumn();
    private final LongColumn lastRead = new LongColumn();
    private final RowTable byValue = new RowTable(values);
    private final RowTable byOffset = new RowTable(offsets);
    /** Rows by offset, for a row's second offset and for a row that replaced an earlier one at its offset. */
    private final Long2IntOpenHashMap byAmbiguousOffset = new Long2IntOpenHashMap(0);

    private final LongOpenHashSet conflictOffsets = new LongOpenHashSet();
    /** The offsets at which duplicated or conflicting rows were read. All other rows were read at their own offset. */
    private final Set<RowAtOffset> ambiguousReads = new HashSet<>();

    private final List<Conflict> conflicts = new ArrayList<>();
    private final List<SecondOffset> secondOffsets = new ArrayList<>();
    private int size;
    private int unsentValues;
    private short[] flags = new short[16];
    private int[] operations = {};
    private final Int2LongOpenHashMap claimed = new Int2LongOpenHashMap(0);

    /** Two values at one offset; {@code event} is the index of the event that revealed the conflict. */
    public record Conflict(long offset, int row, int otherRow, long event) {}

    private record RowAtOffset(int row, long offset) {}

    /** A second offset of a value; {@code event} is the index of the event that revealed it. */
    public record SecondOffset(int row, long offset, long event) {}

    Records() {
        byAmbiguousOffset.defaultReturnValue(NONE);
        claimed.defaultReturnValue(Event.UNKNOWN_OFFSET);
    }

    /** Records the invocation of a send. Returns the new row, or {@link #NONE} if the value was sent before. */
    int invoked(long value, long process, long event, boolean txn) {
        int row = byValue.find(value);
        if (row == NONE) {
            row = add(value);
        } else if (has(row, SENT)) {
            return NONE;
        } else {
            set(row, READ_TOO_EARLY);
            unsentValues--;
        }
        set(row, txn ? SENT | TXN : SENT);
        processes.set(row, process);
        invoked.set(row, event);
        return row;
    }

    void completed(int row, EventType type, long offset, long event) {
        completed.set(row, event);
        if (type == EventType.OK) {
            set(row, ACKED);
            if (offset != Event.UNKNOWN_OFFSET) {
                set(row, ACKED_WITH_OFFSET);
                observedAt(row, offset, event, false);
            }
        } else if (type == EventType.FAIL) {
            set(row, FAILED);
        }
    }

    /**
     * Records a read, and returns the record's row.
     *
     * @param guess the likely row; values are mostly read in send order, and checking the next row is much cheaper than
     *     a hash lookup
     */
    int read(long offset, long value, long event, int guess) {
        if (guess < size && offsets.get(guess) == offset && values.get(guess) == value && !isAmbiguous(guess)) {
            markRead(guess, event);
            return guess;
        }
        int row = at(offset);
        if (row == NONE || values.get(row) != value) {
            row = byValue.find(value);
            if (row == NONE) {
                row = add(value);
            }
            observedAt(row, offset, event, true);
        }
        markRead(row, event);
        if (isAmbiguous(row)) {
            ambiguousReads.add(new RowAtOffset(row, offset));
        }
        return row;
    }

    /** Records a read without an offset, and returns the record's row. */
    int readWithoutOffset(long value, long event) {
        int row = byValue.find(value);
        if (row == NONE) {
            row = add(value);
        }
        markRead(row, event);
        return row;
    }

    /** Stores the acks setting that a send's event specifies. */
    void setAcks(int row, Acks acks) {
        switch (acks) {
            case NONE -> set(row, STATED_ACKS_LEADER | STATED_ACKS_ALL);
            case LEADER -> set(row, STATED_ACKS_LEADER);
            case ALL -> set(row, STATED_ACKS_ALL);
        }
    }

    /** Returns the acks setting of a record's send, or {@code contract} if its event does not specify one. */
    public Acks acks(int row, Acks contract) {
        boolean leader = has(row, STATED_ACKS_LEADER);
        boolean all = has(row, STATED_ACKS_ALL);
        if (leader && all) {
            return Acks.NONE;
        }
        return leader ? Acks.LEADER : all ? Acks.ALL : contract;
    }

    /**
     * Associates a record with an operation of {@link Transactions}. The column is allocated only if there are
     * transactions.
     */
    void setOperation(int row, int operation) {
        if (row >= operations.length) {
            int known = operations.length;
            operations = Arrays.copyOf(operations, flags.length);
            Arrays.fill(operations, known, operations.length, NONE);
        }
        operations[row] = operation;
    }

    /** Stores the offset that the broker returned for a record whose transaction was not acknowledged. */
    void claim(int row, long offset) {
        claimed.put(row, offset);
    }

    void markReadByItself(int row) {
        set(row, READ_BY_WRITER);
    }

    private void markRead(int row, long event) {
        if (!has(row, READ)) {
            set(row, READ);
            unsentValues += has(row, SENT) ? 0 : 1;
            firstRead.set(row, event);
        }
        lastRead.set(row, event);
    }

    private boolean isAmbiguous(int row) {
        return has(row, DUPLICATED | CONFLICTING);
    }

    private void markAmbiguous(int row, int flag) {
        if (!isAmbiguous(row) && has(row, READ)) {
            ambiguousReads.add(new RowAtOffset(row, offsets.get(row)));
        }
        set(row, flag);
    }

    /** Returns whether the record was read at the offset. */
    public boolean wasReadAt(int row, long offset) {
        return isAmbiguous(row)
                ? ambiguousReads.contains(new RowAtOffset(row, offset))
                : has(row, READ) && offsets.get(row) == offset;
    }

    private void observedAt(int row, long offset, long event, boolean read) {
        int other = at(offset);
        if (offsets.get(row) == Event.UNKNOWN_OFFSET) {
            offsets.set(row, offset);
            if (other == NONE) {
                byOffset.add(row);
            }
        } else if (offsets.get(row) != offset) {
            if (!has(row, DUPLICATED)) {
                markAmbiguous(row, DUPLICATED);
                secondOffsets.add(new SecondOffset(row, offset, event));
            }
            if (other == NONE) {
                byAmbiguousOffset.put(offset, row);
            }
        }
        if (other != NONE && other != row) {
            conflict(new Conflict(offset, other, row, event), read);
        }
    }

    /**
     * Records a conflict, once per offset. The offset then maps to the value that was read, because later reads will
     * find it.
     */
    private void conflict(Conflict found, boolean read) {
        if (conflictOffsets.add(found.offset)) {
            conflicts.add(found);
        }
        markAmbiguous(found.row, CONFLICTING);
        markAmbiguous(found.otherRow, CONFLICTING);
        if (read && !wasReadAt(found.row, found.offset)) {
            byAmbiguousOffset.put(found.offset, found.otherRow);
        }
    }

    private int add(long value) {
        if (size == flags.length) {
            flags = Arrays.copyOf(flags, size + (size >> 1) + 16);
        }
        values.add(value);
        offsets.add(Event.UNKNOWN_OFFSET);
        processes.add(NONE);
        invoked.add(NONE);
        completed.add(NONE);
        firstRead.add(NONE);
        lastRead.add(NONE);
        byValue.add(size);
        return size++;
    }

    /** Returns the number of values that were read but never sent. */
    public int unsentValues() {
        return unsentValues;
    }

    /** Returns the number of rows. */
    public int size() {
        return size;
    }

    public long value(int row) {
        return values.get(row);
    }

    /** Returns the first offset at which the value was acknowledged or read, or {@link Event#UNKNOWN_OFFSET}. */
    public long offset(int row) {
        return offsets.get(row);
    }

    /** Returns the process that sent the record, or {@link #NONE}. */
    public long process(int row) {
        return processes.get(row);
    }

    /** Returns the index of the send's invocation, or {@link #NONE}. */
    public long invoked(int row) {
        return invoked.get(row);
    }

    /** Returns the index of the send's completion, or {@link #NONE}. */
    public long completed(int row) {
        return completed.get(row);
    }

    /** Returns the index of the first event that read the record, or {@link #NONE}. */
    public long firstRead(int row) {
        return firstRead.get(row);
    }

    /** Returns the index of the last event that read the record, or {@link #NONE}. */
    public long lastRead(int row) {
        return lastRead.get(row);
    }

    /** Returns the index of the acknowledgement or the first read, whichever came first. */
    long firstSeen(int row) {
        if (!has(row, ACKED)) {
            return firstRead.get(row);
        }
        return has(row, READ) ? Math.min(completed.get(row), firstRead.get(row)) : completed.get(row);
    }

    /**
     * Returns the invocation index of the most recently sent record that was read below an offset, or {@link #NONE}.
     */
    long latestSentRead(long below) {
        long latest = NONE;
        for (int row = 0; row < size; row++) {
            if (has(row, READ) && !isAmbiguous(row) && offsets.get(row) < below) {
                latest = Math.max(latest, invoked.get(row));
            }
        }
        return latest;
    }

    public boolean sent(int row) {
        return has(row, SENT);
    }

    public boolean acked(int row) {
        return has(row, ACKED);
    }

    /** Returns whether the acknowledgement included an offset. */
    public boolean ackedWithOffset(int row) {
        return has(row, ACKED_WITH_OFFSET);
    }

    /** Returns whether the send certainly failed or its transaction aborted. */
    public boolean failed(int row) {
        return has(row, FAILED);
    }

    public boolean inTransaction(int row) {
        return has(row, TXN);
    }

    public boolean wasRead(int row) {
        return has(row, READ);
    }

    /**
     * Returns the {@link Transactions} operation that sent the record, or {@link #NONE} if no transaction sent or read
     * it.
     */
    public int operation(int row) {
        return row < operations.length ? operations[row] : NONE;
    }

    /** Returns whether any transaction sent or read a record of this partition. */
    public boolean hasOperations() {
        return operations.length > 0;
    }

    /**
     * Returns the offset that the broker returned for a record of an unacknowledged transaction, or
     * {@link Event#UNKNOWN_OFFSET}.
     */
    public long claimedOffset(int row) {
        return claimed.get(row);
    }

    /** Returns whether the record was read by the transaction that sent it. */
    public boolean readByItself(int row) {
        return has(row, READ_BY_WRITER);
    }

    /** Returns whether the record was read before its send was invoked. */
    public boolean readTooEarly(int row) {
        return has(row, READ_TOO_EARLY);
    }

    /** Returns whether the record was observed at two offsets. */
    public boolean duplicated(int row) {
        return has(row, DUPLICATED);
    }

    /** Returns whether another value was observed at one of the record's offsets. */
    public boolean conflicting(int row) {
        return has(row, CONFLICTING);
    }

    public List<Conflict> conflicts() {
        return conflicts;
    }

    public List<SecondOffset> secondOffsets() {
        return secondOffsets;
    }

    /** Returns the row of a value, or {@link #NONE} if it was neither sent nor read. */
    public int rowOf(long value) {
        return byValue.find(value);
    }

    /** Returns the row at an offset, or {@link #NONE}. */
    public int at(long offset) {
        if (!byAmbiguousOffset.isEmpty()) {
            int ambiguousRow = byAmbiguousOffset.get(offset);
            if (ambiguousRow != NONE) {
                return ambiguousRow;
            }
        }
        return byOffset.find(offset);
    }

    /** Returns the offsets at which a record was acknowledged or read, ascending. */
    public long[] sortedOffsets() {
        LongArrayList known = new LongArrayList(size);
        for (int row = 0; row < size; row++) {
            if (offsets.get(row) != Event.UNKNOWN_OFFSET) {
                known.add(offsets.get(row));
            }
        }
        known.addAll(byAmbiguousOffset.keySet());
        long[] sorted = known.toLongArray();
        LongArrays.radixSort(sorted);
        int distinct = 0;
        for (int i = 0; i < sorted.length; i++) {
            if (i == 0 || sorted[i] != sorted[i - 1]) {
                sorted[distinct++] = sorted[i];
            }
        }
        return LongArrays.trim(sorted, distinct);
    }

    /** Returns the row numbers of the records that were acknowledged or read at an offset, in order of first appearance. */
    public IntLinkedOpenHashSet rowsAt(long offset) {
        IntLinkedOpenHashSet rows = new IntLinkedOpenHashSet();
        for (int row = 0; row < size; row++) {
            if (offsets.get(row) == offset) {
                rows.add(row);
            }
        }
        for (SecondOffset second : secondOffsets) {
            if (second.offset == offset) {
                rows.add(second.row);
            }
        }
        for (Conflict conflict : conflicts) {
            if (conflict.offset == offset) {
                rows.add(conflict.row);
                rows.add(conflict.otherRow);
            }
        }
        return rows;
    }

    /** Returns the offsets at which a row was acknowledged or read. */
    public LongOpenHashSet offsetsOf(int row) {
        LongOpenHashSet found = new LongOpenHashSet();
        if (offsets.get(row) != Event.UNKNOWN_OFFSET) {
            found.add(offsets.get(row));
        }
        for (SecondOffset second : secondOffsets) {
            if (second.row == row) {
                found.add(second.offset);
            }
        }
        return found;
    }

    private boolean has(int row, int flag) {
        return (flags[row] & flag) != 0;
    }

    private void set(int row, int flag) {
        flags[row] |= (short) flag;
    }
}
