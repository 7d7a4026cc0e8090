package io.sunder.histories.history.read;

import java.io.IOException;
import java.io.InputStream;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.io.input.ProxyInputStream;

/** Counts the bytes that are read from an input, so that another thread can show how far the process is. */
public final class InputProgress extends ProxyInputStream {
    private static final Deque<InputProgress> OPEN = new ConcurrentLinkedDeque<>();
    private static final long MB = 1_000_000;

    private final String where;
    private final long size;
    private final AtomicLong position = new AtomicLong();

    /** {@code size} is 0 if it is unknown. */
    InputProgress(InputStream in, String where, long size) {
        super(in);
        this.where = where;
        this.size = size;
        OPEN.push(this);
    }

    /** Describes the newest open input of which at least a megabyte has been read, as in {@code a.log: 8 of 20 MB}. */
    public static Optional<String> describe() {
        return OPEN.stream()
                .filter(input -> input.position.get() >= MB)
                .findFirst()
                .map(input -> input.where + ": " + input.position.get() / MB
                        + (input.size == 0 ? "" : " of " + input.size / MB) + " MB");
    }

    @Override
    protected void afterRead(int count) {
        position.addAndGet(Math.max(0, count));
    }

    @Override
    public void close() throws IOException {
        OPEN.remove(this);
        super.close();
    }
}
