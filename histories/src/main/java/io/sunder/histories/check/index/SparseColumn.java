package io.sunder.histories.check.index;

/** A column of numbers that stays empty until a value is set. */
final class SparseColumn {
    private final LongColumn column = new LongColumn();
    private int size;

    void set(int row, long number) {
        for (; size <= row; size++) {
            column.add(LongColumn.ABSENT);
        }
        column.set(row, number);
    }

    long get(int row, long otherwise) {
        long number = row < size ? column.get(row) : LongColumn.ABSENT;
        return number == LongColumn.ABSENT ? otherwise : number;
    }

    boolean isEmpty() {
        return size == 0;
    }
}
