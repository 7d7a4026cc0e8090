package io.sunder.histories.check.index;

import io.sunder.histories.check.index.LongColumn.RowTable;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2LongMap;
import it.unimi.dsi.fastutil.ints.Int2LongMaps;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.ints.IntList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongArrays;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A column-oriented table of the records of one partition. Each row is one occurrence of a value at an offset, in order
 * of first appearance. A value that is observed at a further offset gets a further row, a <em>copy</em>, which shares
 * the send of the original row but has its own offset and reads. Several rows can have the same offset.
 *
 * <p>Lookups by value and by offset use hash tables, so offsets may be arbitrarily large.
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
    private static final int COPY = 256;
    private static final int READ_BY_WRITER = 512;
    private static final int STATED_IDEMPOTENT = 1024;
    private static final int STATED_NOT_IDEMPOTENT = 2048;
    private static final int STATED_ACKS_LEADER = 4096;
    private static final int STATED_ACKS_ALL = 8192;
    private static final int ACKED_WITH_OFFSET = 16_384;
    private static final int SEND_FLAGS = SENT
            | ACKED
            | FAILED
            | TXN
            | READ_TOO_EARLY
            | STATED_IDEMPOTENT
            | STATED_NOT_IDEMPOTENT
            | STATED_ACKS_LEADER
            | STATED_ACKS_ALL;

    private final LongColumn values = new LongColumn();
    private final LongColumn offsets = new LongColumn();
    private final LongColumn processes = new LongColumn();
    private final LongColumn invoked = new LongColumn();
    private final LongColumn completed = new LongColumn();
    private final LongColumn firstRead = new LongColumn();
    private final LongColumn lastRead = new LongColumn();
    private final SparseColumn fetchedAfter = new SparseColumn();
    private final RowTable byValue = new RowTable(values);
    private final RowTable byOffset = new RowTable(offsets);
    /** The rows of each offset that has several. */
    private final Map<Long, IntList> rowsBySharedOffset = new HashMap<>();

    /** Caches {@link #rowsByLastRead}. */
    private final Map<Long, IntList> sortedRowsBySharedOffset = new HashMap<>();

    /** The rows of each value that has copies, starting with the original. */
    private final Map<Long, IntList> rowsByDuplicatedValue = new HashMap<>();

    private final List<Conflict> conflicts = new ArrayList<>();
    private final List<SecondOffset> secondOffsets = new ArrayList<>();
    private int size;
    private int unsentValues;
    private boolean readsWithoutOffset;
    private short[] flags = new short[2];
    private int[] operations = IntArrays.EMPTY_ARRAY;
    private long @Nullable [] sortedOffsets;
    private Int2LongMap claimed = Int2LongMaps.EMPTY_MAP;

    /** Two values at one offset; {@code event} is the index of the event that revealed the conflict. */
    public record Conflict(long offset, int row, int otherRow, long event) {}

    /** A further offset of the value in {@code row}; {@code event} is the index of the event that revealed the copy. */
    public record SecondOffset(int row, int copy, long event) {}

    Records() {}

    /** Records the invocation of a send. Returns the new row, or {@link #NONE} if the value was sent before. */
    public int invoked(long value, long process, long event, boolean txn) {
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
        shareSend(row);
        return row;
    }

    /** Records the completion of a send; {@code offset} is the acknowledged offset or {@link Event#UNKNOWN_OFFSET}. */
    public void completed(int row, EventType type, long offset, long event) {
        completed.set(row, event);
        if (type == EventType.OK) {
            set(row, ACKED);
            if (offset != Event.UNKNOWN_OFFSET) {
                set(occurrence(row, offset, event), ACKED_WITH_OFFSET);
            }
        } else if (type == EventType.FAIL) {
            set(row, FAILED);
        }
        shareSend(row);
    }

    /** Copies the attributes of a send from its original row to the copies. */
    private void shareSend(int row) {
        if (has(row, DUPLICATED)) {
            occurrences(row).forEach(copy -> shareSend(row, copy));
        }
    }

    private void shareSend(int row, int copy) {
        set(copy, (flags[row] & SEND_FLAGS) | DUPLICATED);
        processes.set(copy, processes.get(row));
        invoked.set(copy, invoked.get(row));
        completed.set(copy, completed.get(row));
        if (operation(row) != NONE) {
            setOperation(copy, operation(row));
        }
    }

    /**
     * Records a read, and returns the record's row.
     *
     * @param guess the likely row; values are mostly read in send order, and checking the next row is much cheaper than
     *     a hash lookup
     */
    public int read(long offset, long value, long event, int guess) {
        if (guess < size && offsets.get(guess) == offset && values.get(guess) == value) {
            markRead(guess, event);
            return guess;
        }
        int row = byOffset.find(offset);
        if (row == NONE || values.get(row) != value) {
            row = byValue.find(value);
            if (row == NONE) {
                row = add(value);
            }
            row = occurrence(row, offset, event);
        }
        markRead(row, event);
        return row;
    }

    /** Notes that a reader received a record in response to a fetch that it sent after an event. */
    void fetchedAfter(int row, long event) {
        if (event > fetchedAfter(row)) {
            fetchedAfter.set(row, event);
        }
    }

    /**
     * Returns the latest event after which a reader certainly fetched a record that was sent earlier, or {@link #NONE}.
     */
    public long fetchedAfter(int row) {
        return fetchedAfter.get(row, NONE);
    }

    /** Records a read without an offset, and returns the record's row. */
    int readWithoutOffset(long value, long event) {
        readsWithoutOffset = true;
        int row = byValue.find(value);
        if (row == NONE) {
            row = add(value);
        }
        markRead(row, event);
        return row;
    }

    /** Stores the acks setting that a send's event specifies. */
    public void setAcks(int row, Acks acks) {
        switch (acks) {
            case NONE -> set(row, STATED_ACKS_LEADER | STATED_ACKS_ALL);
            case LEADER -> set(row, STATED_ACKS_LEADER);
            case ALL -> set(row, STATED_ACKS_ALL);
        }
    }

    /** Stores whether a send's producer is idempotent. */
    public void setIdempotent(int row, boolean idempotent) {
        set(row, idempotent ? STATED_IDEMPOTENT : STATED_NOT_IDEMPOTENT);
    }

    /** Returns whether a record's producer is idempotent, or {@code contract} if its event does not specify that. */
    public boolean idempotent(int row, boolean contract) {
        return has(row, STATED_IDEMPOTENT) || (contract && !has(row, STATED_NOT_IDEMPOTENT));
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
        claimed = claimed.isEmpty() ? new Int2LongOpenHashMap() : claimed;
        claimed.put(row, offset);
    }

    /** Places the records of the selected transactions, and others that were read, at the offsets of their sends. */
    void acknowledgeClaims(IntPredicate committed) {
        claimed.keySet()
                .intStream()
                .sorted()
                .filter(row -> inTransaction(row) ? committed.test(operation(row)) : wasRead(row))
                .forEach(row -> set(
                        occurrence(row, claimed.get(row), Math.max(completed(row), firstRead(row))),
                        ACKED_WITH_OFFSET));
    }

    void markReadByItself(int row) {
        set(row, READ_BY_WRITER);
    }

    private void markRead(int row, long event) {
        if (!has(row, READ)) {
            set(row, READ);
            unsentValues += has(row, SENT | COPY) ? 0 : 1;
            firstRead.set(row, event);
        }
        lastRead.set(row, event);
        if (has(row, CONFLICTING)) {
            sortedRowsBySharedOffset.remove(offsets.get(row));
        }
    }

    /** Returns the row of a value at an offset. Adds a copy if the value was only observed at other offsets. */
    private int occurrence(int original, long offset, long event) {
        if (offsets.get(original) == Event.UNKNOWN_OFFSET) {
            place(original, offset, event);
            return original;
        }
        // Either list can be long, and the row is in both.
        IntList copies = occurrences(original);
        IntList atOffset = rowsAt(offset);
        for (int row : copies.size() < atOffset.size() ? copies : atOffset) {
            if (offsets.get(row) == offset && values.get(row) == values.get(original)) {
                return row;
            }
        }
        int copy = append(values.get(original));
        set(copy, COPY);
        set(original, DUPLICATED);
        rowsByDuplicatedValue
                .computeIfAbsent(values.get(original), _ -> IntArrayList.of(original))
                .add(copy);
        shareSend(original, copy);
        secondOffsets.add(new SecondOffset(original, copy, event));
        place(copy, offset, event);
        return copy;
    }

    /** Sets a row's offset. If another row has it, records a conflict, once per offset. */
    private void place(int row, long offset, long event) {
        int other = byOffset.find(offset);
        offsets.set(row, offset);
        if (other == NONE) {
            byOffset.add(row);
            return;
        }
        if (!rowsBySharedOffset.containsKey(offset)) {
            conflicts.add(new Conflict(offset, other, row, event));
        }
        rowsBySharedOffset.computeIfAbsent(offset, _ -> IntArrayList.of(other)).add(row);
        sortedRowsBySharedOffset.remove(offset);
        set(other, CONFLICTING);
        set(row, CONFLICTING);
    }

    private int add(long value) {
        int row = append(value);
        byValue.add(row);
        return row;
    }

    private int append(long value) {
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

        return size++;
    }

    /** Returns the number of values that were read but never sent. */
    public int unsentValues() {
        return unsentValues;
    }

    /** Returns whether a poll returned a record without its offset. */
    public boolean hasReadsWithoutOffset() {
        return readsWithoutOffset;
    }

    /** Returns the number of rows. */
    public int size() {
        return size;
    }

    public long value(int row) {
        return values.get(row);
    }

    /** Returns the offset at which the row was acknowledged or read, or {@link Event#UNKNOWN_OFFSET}. */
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

    /** Returns the index of the first event that showed the row: its acknowledgement or its first read. */
    public long firstSeen(int row) {
        if (!isAcknowledgedOccurrence(row)) {
            return firstRead.get(row);
        }
        return has(row, READ) ? Math.min(completed.get(row), firstRead.get(row)) : completed.get(row);
    }

    /** Returns whether the acknowledgement of a send refers to this row, and not to another copy of the value. */
    public boolean isAcknowledgedOccurrence(int row) {
        return has(row, ACKED_WITH_OFFSET) || (has(row, ACKED) && !has(row, DUPLICATED));
    }

    /**
     * Returns the invocation index of the most recently sent record that was read below an offset, or {@link #NONE}.
     */
    public long latestSentRead(long belowOffset) {
        long latest = NONE;
        for (int row = 0; row < size; row++) {
            if (has(row, READ) && !has(row, DUPLICATED | CONFLICTING) && offsets.get(row) < belowOffset) {
                latest = Math.max(latest, invoked.get(row));
            }
        }
        return latest;
    }

    /** Returns whether the row is a further occurrence of a value. */
    public boolean isCopy(int row) {
        return has(row, COPY);
    }

    /** Returns the first row of a row's value. */
    public int original(int row) {
        return has(row, COPY) ? byValue.find(values.get(row)) : row;
    }

    /** Returns all rows of a row's value, starting with the original. */
    public IntList occurrences(int row) {
        return has(row, DUPLICATED | COPY)
                ? Objects.requireNonNull(rowsByDuplicatedValue.get(values.get(row)))
                : IntList.of(row);
    }

    public boolean sent(int row) {
        return has(row, SENT);
    }

    public boolean acked(int row) {
        return has(row, ACKED);
    }

    /**
     * Returns whether the broker acknowledged the row's offset. That includes the records of a transaction whose commit
     * only a read proves, which are not {@link #acked}.
     */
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
        return claimed.getOrDefault(row, Event.UNKNOWN_OFFSET);
    }

    /** Returns the {@link #offset} of a row or, without one, its {@link #claimedOffset}. */
    public long offsetOrClaim(int row) {
        return offset(row) == Event.UNKNOWN_OFFSET ? claimedOffset(row) : offset(row);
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

    /** Returns the original row of a value, or {@link #NONE} if it was neither sent nor read. */
    public int rowOf(long value) {
        return byValue.find(value);
    }

    /** Returns the row at an offset, or {@link #NONE}. Of several rows, returns the one that was read last. */
    public int at(long offset) {
        int found = byOffset.find(offset);
        return found != NONE && has(found, CONFLICTING) ? rowsByLastRead(offset).getInt(0) : found;
    }

    /** Returns the {@link #rowsAt} an offset, starting with the one that was read last. */
    public IntList rowsByLastRead(long offset) {
        IntList rows = rowsAt(offset);
        return rows.size() < 2
                ? rows
                : sortedRowsBySharedOffset.computeIfAbsent(offset, _ -> {
                    IntList sorted = new IntArrayList(rows);
                    sorted.sort((row, other) -> Long.compare(lastRead(other), lastRead(row)));
                    return sorted;
                });
    }

    /** Returns the rows at an offset that were read, in no particular order. */
    public IntStream readAt(long offset) {
        return rowsByLastRead(offset).intStream().takeWhile(this::wasRead);
    }

    /** Returns all rows at an offset, in order of first appearance. */
    public IntList rowsAt(long offset) {
        int first = byOffset.find(offset);
        if (first == NONE) {
            return IntList.of();
        }
        return has(first, CONFLICTING) ? Objects.requireNonNull(rowsBySharedOffset.get(offset)) : IntList.of(first);
    }

    /**
     * Returns the first matching row at an offset from {@code fromOffset} (inclusive) to {@code toOffset} (exclusive),
     * or {@link #NONE}. Call this only after the history has been indexed.
     */
    public int firstBetween(long fromOffset, long toOffset, IntPredicate filter) {
        long[] sorted = sortedOffsets();
        int at = Arrays.binarySearch(sorted, fromOffset);
        for (int i = at < 0 ? -at - 1 : at; i < sorted.length && sorted[i] < toOffset; i++) {
            IntList rows = rowsAt(sorted[i]);
            for (int k = 0; k < rows.size(); k++) {
                if (filter.test(rows.getInt(k))) {
                    return rows.getInt(k);
                }
            }
        }
        return NONE;
    }

    /** Returns whether there is any row; see {@link #firstBetween}. */
    public boolean hasAnyBetween(long fromOffset, long toOffset) {
        return firstBetween(fromOffset, toOffset, any -> true) != NONE;
    }

    /**
     * Calls the consumer with each row at an offset from {@code fromOffset} (inclusive) to {@code toOffset}
     * (exclusive).
     */
    public void forEachBetween(long fromOffset, long toOffset, IntConsumer consumer) {
        firstBetween(fromOffset, toOffset, row -> {
            consumer.accept(row);
            return false;
        });
    }

    /** Returns the rows at the highest known offset below the given one. */
    public IntList rowsBelow(long offset) {
        long[] sorted = sortedOffsets();
        int at = Arrays.binarySearch(sorted, offset);
        int below = (at < 0 ? -at - 1 : at) - 1;
        return below < 0 ? IntList.of() : rowsAt(sorted[below]);
    }

    private long[] sortedOffsets() {
        if (sortedOffsets == null) {
            LongArrayList known = new LongArrayList(size);
            for (int row = 0; row < size; row++) {
                long offset = offsets.get(row);
                if (offset != Event.UNKNOWN_OFFSET && (!has(row, CONFLICTING) || byOffset.find(offset) == row)) {
                    known.add(offset);
                }
            }
            sortedOffsets = known.toLongArray();
            LongArrays.radixSort(sortedOffsets);
        }
        return sortedOffsets;
    }

    /** Returns the offsets at which a row's value was acknowledged or read. */
    public LongOpenHashSet offsetsOf(int row) {
        return LongOpenHashSet.toSet(
                occurrences(row).intStream().mapToLong(offsets::get).filter(offset -> offset != Event.UNKNOWN_OFFSET));
    }

    private boolean has(int row, int flag) {
        return (flags[row] & flag) != 0;
    }

    private void set(int row, int flag) {
        flags[row] |= (short) flag;
    }
}
