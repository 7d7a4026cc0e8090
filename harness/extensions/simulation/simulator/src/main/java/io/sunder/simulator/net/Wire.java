package io.sunder.simulator.net;

import io.sunder.simulator.kernel.Simulation;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;

/** One direction of a connection: the packets in flight, and the data that has arrived but has not been read. */
final class Wire {
    /** The bytes that may be written but unread. This stands for the buffers of both sockets. */
    static final int WINDOW_BYTES = 1 << 20;

    private static final int AMPLE_SEND_BUFFER_BYTES = 64 << 10;

    private record Packet(long arrivalNanos, Runnable arrival) {}

    private final Simulation simulation;
    private final SplittableRandom random;
    private final long meanLatencyNanos;
    private final Queue<Packet> inFlight = new ArrayDeque<>();
    private final Queue<ByteBuffer> received = new ArrayDeque<>();
    private long lastSendNanos = -1;
    private long lastArrivalNanos;
    private int unreadBytes;
    private int windowBytes = WINDOW_BYTES;

    Wire(Simulation simulation, SplittableRandom random, long meanLatencyNanos) {
        this.simulation = simulation;
        this.random = random;
        this.meanLatencyNanos = meanLatencyNanos;
    }

    /** Runs an action when a packet that is sent now arrives. Packets that are sent in one step arrive together. */
    void send(Runnable arrival) {
        long nowNanos = simulation.nowNanos();
        if (nowNanos != lastSendNanos) {
            long latencyNanos = meanLatencyNanos / 2 + random.nextLong(meanLatencyNanos);
            lastArrivalNanos = Math.max(lastArrivalNanos, nowNanos + latencyNanos);
            lastSendNanos = nowNanos;
        }
        inFlight.add(new Packet(lastArrivalNanos, arrival));
        if (inFlight.size() == 1) {
            simulation.schedule(lastArrivalNanos - nowNanos, this::deliver);
        }
    }

    private void deliver() {
        while (!inFlight.isEmpty() && inFlight.element().arrivalNanos() <= simulation.nowNanos()) {
            inFlight.element().arrival().run();
            inFlight.remove();
        }
        if (!inFlight.isEmpty()) {
            simulation.schedule(inFlight.element().arrivalNanos() - simulation.nowNanos(), this::deliver);
        }
    }

    /** Sends data, which must fit into the window, and then runs an action as {@link #send(Runnable)} does. */
    void send(byte[] data, Runnable arrival) {
        unreadBytes += data.length;
        send(() -> {
            received.add(ByteBuffer.wrap(data));
            arrival.run();
        });
    }

    /** Applies the sender's {@code SO_SNDBUF}. The usual sizes, from 64 KiB on, count as ample. */
    void setSendBuffer(int bytes) {
        windowBytes = bytes < AMPLE_SEND_BUFFER_BYTES ? Math.max(1, bytes) : WINDOW_BYTES;
    }

    int freeWindowBytes() {
        return Math.max(0, windowBytes - unreadBytes);
    }

    boolean hasData() {
        return !received.isEmpty();
    }

    int availableBytes() {
        return received.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    /** Moves data that has arrived into a buffer, and returns the number of bytes. */
    int read(ByteBuffer target) {
        int total = 0;
        while (target.hasRemaining() && hasData()) {
            ByteBuffer first = received.element();
            int count = Math.min(first.remaining(), target.remaining());
            target.put(first.array(), first.arrayOffset() + first.position(), count);
            total += count;
            if (!first.position(first.position() + count).hasRemaining()) {
                received.remove();
            }
        }
        unreadBytes -= total;
        return total;
    }

    void discardData() {
        unreadBytes -= availableBytes();
        received.clear();
    }
}
