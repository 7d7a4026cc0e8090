package io.sunder.histories.history.read;

import io.sunder.histories.history.OperationKind;
import java.util.Arrays;

/**
 * An operation that was invoked and has not completed. Each process has one instance, which is reused. At the
 * invocation, a visitor can attach a note (partition, table row and mark) for each record sent or end offset requested,
 * and read the notes back at the completion.
 */
public final class OpenOperation {
    private final long process;
    boolean open;
    OperationKind kind = OperationKind.OTHER;
    String f = "";
    private String group = "";
    private boolean polls;
    private long producer;
    long invokeIndex;
    long invokeTime;
    private long dueNanos;
    private int notes;
    private int[] partitions = new int[1];
    private int[] rows = new int[1];
    private long[] marks = new long[1];

    OpenOperation(long process) {
        this.process = process;
    }

    void start(Event event) {
        open = true;
        kind = event.kind();
        f = event.f();
        group = event.groupName();
        polls = kind == OperationKind.POLL || event.polls();
        producer = event.producer();
        invokeIndex = event.index();
        invokeTime = event.time();
        dueNanos = event.time() - event.lateNanos();
        notes = 0;
    }

    public long process() {
        return process;
    }

    public OperationKind kind() {
        return kind;
    }

    public String f() {
        return f;
    }

    /** Copies the fields that only the invocation has to the completion. */
    void mergeInto(Event completion) {
        if (completion.groupName.isEmpty()) {
            completion.groupName = group;
        }
        polls |= completion.polls();
    }

    /** Returns the time from which the operation's latency counts: when it was due, or else when it was invoked. */
    public long dueNanos() {
        return dueNanos;
    }

    /** Returns whether the operation polls. A transaction may consist only of sends. */
    public boolean polls() {
        return polls;
    }

    /** Returns the producer of a send, or {@link Event#UNKNOWN_PRODUCER}. */
    public long producer() {
        return producer;
    }

    /** Returns the event index of the invocation. */
    public long invokeIndex() {
        return invokeIndex;
    }

    /** Returns the time of the invocation, in nanoseconds since the start of the run. */
    public long invokeTime() {
        return invokeTime;
    }

    public void note(int partition, int row, long mark) {
        if (notes == partitions.length) {
            partitions = Arrays.copyOf(partitions, 2 * notes);
            rows = Arrays.copyOf(rows, 2 * notes);
            marks = Arrays.copyOf(marks, 2 * notes);
        }
        partitions[notes] = partition;
        rows[notes] = row;
        marks[notes++] = mark;
    }

    /** Attaches a note for each send of the invocation, with the value as its mark. */
    public void noteSends(Event invocation) {
        for (int i = 0; i < invocation.sends(); i++) {
            note(invocation.sendPartition(i), 0, invocation.sendValue(i));
        }
    }

    /** Returns the offset that a completion gives for a {@linkplain #noteSends send}, or an unknown one. */
    public long offsetOfSend(int note, Event completion) {
        boolean inOrder = note < completion.sends()
                && completion.sendPartition(note) == partitions[note]
                && completion.sendValue(note) == marks[note];
        return inOrder ? completion.sendOffset(note) : completion.offsetOfSent(partitions[note], marks[note]);
    }

    public int notes() {
        return notes;
    }

    public int partition(int note) {
        return partitions[note];
    }

    public int row(int note) {
        return rows[note];
    }

    public long mark(int note) {
        return marks[note];
    }
}
