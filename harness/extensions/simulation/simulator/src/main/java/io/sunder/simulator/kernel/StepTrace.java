package io.sunder.simulator.kernel;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Records every switch to a thread and a checksum of every write to a socket, each with its virtual time. Two runs with
 * the same {@link #hash} did the same. {@link StepReader} reads the recorded steps.
 */
public final class StepTrace implements Closeable {
    /** Followed by the thread's number and its name. Not a step, and not part of the hash. */
    static final int STARTED = 0;
    /** Followed by the nanoseconds since the previous switch, and the thread's number. */
    static final int RAN = 1;
    /** Followed by the destination's IPv4 address and port, the number of bytes, and their CRC-32C. */
    static final int SENT = 2;

    private static final int BUFFER_BYTES = 1 << 16;

    private final DataOutputStream out;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final CRC32C checksum = new CRC32C();
    private final List<String> threads = new ArrayList<>();
    private long hash;
    private long lastNanos;
    /** Read by the watchdog. */
    private final AtomicLong steps = new AtomicLong();

    private int lastThread;

    /** Creates a trace that writes its steps to a stream, and closes it. */
    public StepTrace(OutputStream destination) {
        out = new DataOutputStream(
                new BufferedOutputStream(new DeflaterOutputStream(destination, deflater), BUFFER_BYTES));
    }

    void started(int thread, String name) {
        threads.add(name);
        try {
            out.write(STARTED);
            out.writeInt(thread);
            out.writeUTF(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void ran(long timeNanos, int thread) {
        lastThread = thread;
        record(RAN, timeNanos - lastNanos, thread);
        lastNanos = timeNanos;
    }

    /** Records that the current thread has written to a socket. */
    public void sent(InetSocketAddress destination, byte[] data) {
        checksum.reset();
        checksum.update(data);
        long address = Integer.toUnsignedLong(destination.getAddress().hashCode());
        record(
                SENT,
                address << Short.SIZE | destination.getPort(),
                (long) data.length << Integer.SIZE | checksum.getValue());
    }

    private void record(int kind, long first, long second) {
        hash = RandomStreams.mix(RandomStreams.mix(hash + first) + second + kind);
        steps.setOpaque(steps.getPlain() + 1);
        try {
            out.write(kind);
            out.writeLong(first);
            out.writeLong(second);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the hash of all steps so far, as 16 hexadecimal digits. */
    public String hash() {
        return HexFormat.of().toHexDigits(hash);
    }

    /** Returns the number of steps so far. May be called from any thread. */
    public long steps() {
        return steps.getOpaque();
    }

    String lastThread() {
        return threads.get(lastThread);
    }

    @Override
    public void close() throws IOException {
        try {
            out.close();
        } finally {
            deflater.end();
        }
    }
}
