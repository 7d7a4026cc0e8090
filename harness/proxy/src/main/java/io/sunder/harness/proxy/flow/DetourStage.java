package io.sunder.harness.proxy.flow;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The last stage of a flow that takes a {@link Detour}. It writes to one socket of the real Toxiproxy, and passes on
 * what comes out of the other.
 *
 * <p>The trace requires that what comes out is a prefix of what went in. Toxiproxy skips a chunk if a toxic is removed
 * while the receiver does not read. TCP never does that, so this stage compares the bytes, and resets the connection at
 * a gap.
 *
 * <p>When Toxiproxy removes a toxic, it waits five seconds for each held chunk that it cannot deliver. This stage
 * therefore gives a stall only one chunk, keeps the others behind it, and reads until Toxiproxy closes its socket.
 */
final class DetourStage extends FlowStage {
    /** Bounds the copies of the bytes that have not come out. The sender then blocks, as with a full TCP window. */
    private static final long WINDOW_BYTES = 4L << 20;

    /** Small enough that Toxiproxy reads it as one chunk. */
    private static final int STALLED_CHUNK_BYTES = 1024;

    private final Flow flow;
    private final DuplexChannel entry;
    private final DuplexChannel exit;
    private final ArrayDeque<ByteBuf> inside = new ArrayDeque<>();

    /** The bytes that came out during a stall. They are on the heap, and need no release. */
    private final ArrayDeque<ByteBuf> escaped = new ArrayDeque<>();

    /** The bytes that wait behind the chunk that a stall holds. */
    private final ArrayDeque<ByteBuf> unwritten = new ArrayDeque<>();

    private final Map<Long, Observation> observations = new LinkedHashMap<>();
    private ChannelFuture lastWrite;
    private long enteredBytes;
    private long writtenBytes;
    private long returnedBytes;
    private boolean ended;
    private boolean endWritten;
    private boolean exitClosed;

    /** The part of this stream that has reached a toxic. */
    private static final class Observation {
        private final ObserverToxic toxic;
        private final ToxicMeter meter;
        private final long startPosition;
        private long countedPosition;

        Observation(ObserverToxic toxic, ToxicMeter meter, long position) {
            this.toxic = toxic;
            this.meter = meter;
            this.startPosition = position;
            this.countedPosition = position;
        }

        boolean closes() {
            return toxic.closesAfter() >= 0 && countedPosition - startPosition >= toxic.closesAfter();
        }
    }

    DetourStage(Flow flow, DuplexChannel entry, DuplexChannel exit) {
        this.flow = flow;
        this.entry = entry;
        this.exit = exit;
        this.lastWrite = entry.newSucceededFuture();
    }

    /** Measures the observers among the flow's toxics from now on. */
    void reconcile(List<Toxic> toxics) {
        observations.keySet().retainAll(toxics.stream().map(Toxic::id).toList());
        for (Toxic toxic : toxics) {
            if (toxic.attributes() instanceof ObserverToxic observer) {
                // A stall also holds the bytes that are already inside Toxiproxy, and they can trigger a close.
                long position = observer.holds() || observer.closesAfter() >= 0 ? returnedBytes : enteredBytes;
                observations.putIfAbsent(toxic.id(), new Observation(observer, toxic.meter(), position));
            }
        }
        countUpTo(enteredBytes);
    }

    @Override
    public void data(ByteBuf chunk) {
        if (exitClosed) {
            chunk.release();
            return;
        }
        enteredBytes += chunk.readableBytes();
        countUpTo(enteredBytes);
        inside.add(flow.copyOf(chunk.retainedDuplicate()));
        unwritten.add(isStalled() ? flow.compact(chunk) : chunk);
        write();
    }

    /** Writes the bytes that Toxiproxy may have now, and then the end of the stream. */
    private void write() {
        while (!unwritten.isEmpty() && (!isStalled() || writtenBytes == returnedBytes)) {
            ByteBuf chunk = isStalled() && unwritten.element().readableBytes() > STALLED_CHUNK_BYTES
                    ? unwritten.element().readRetainedSlice(STALLED_CHUNK_BYTES)
                    : unwritten.remove();
            writtenBytes += chunk.readableBytes();
            lastWrite = entry.write(chunk);
        }
        if (ended && !endWritten && unwritten.isEmpty()) {
            endWritten = true;
            entry.flush();
            lastWrite.addListener(written -> {
                ChannelFuture unused = entry.shutdownOutput();
            });
        }
    }

    /** Called when both sockets of the connection are closed. Toxiproxy closes its own once it has nothing left. */
    void abandon() {
        unwritten.forEach(ByteBuf::release);
        unwritten.clear();
        ended = true;
        write();
        pump();
    }

    private void countUpTo(long entered) {
        long position = entered;
        for (Observation each : observations.values()) {
            long bytes = Math.max(0, position - each.countedPosition);
            each.meter.entered.add(bytes);
            each.meter.held.add(bytes);
            each.countedPosition += bytes;
            if (each.toxic.forwardsNothing()) {
                return;
            }
            if (each.toxic.closesAfter() >= 0) {
                position = Math.min(position, each.startPosition + each.toxic.closesAfter());
            }
        }
    }

    /** Returns whether a toxic may keep bytes inside Toxiproxy. */
    boolean mayKeepBytes() {
        return observations.values().stream().anyMatch(each -> !each.toxic.delaysEnd());
    }

    @Override
    public void flush() {
        entry.flush();
    }

    @Override
    public void end() {
        ended = true;
        observations.values().stream()
                .filter(each -> each.toxic.delaysEnd() && !exitClosed)
                .forEach(each -> each.meter.affectedConnections.increment());
        write();
        entry.flush();
    }

    @Override
    public boolean accepting() {
        return exitClosed || !entry.isActive() || (entry.isWritable() && enteredBytes - returnedBytes < WINDOW_BYTES);
    }

    @Override
    void pump() {
        if (!unwritten.isEmpty()) {
            write();
            entry.flush();
        }
        if (!escaped.isEmpty() && !isStalled()) {
            for (ByteBuf chunk = escaped.poll(); chunk != null; chunk = escaped.poll()) {
                deliver(chunk);
            }
            next().flush();
            if (exitClosed) {
                endStream();
            }
        }
        exit.config().setAutoRead(isStalled() || next().accepting());
    }

    private boolean isStalled() {
        return observations.values().stream().anyMatch(each -> each.toxic.holds());
    }

    private void returned(ByteBuf chunk) {
        if (!continuesStream(chunk)) {
            chunk.release();
            flow.connection().abort();
        } else if (isStalled() || !escaped.isEmpty()) {
            escaped.add(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(chunk)));
            chunk.release();
        } else {
            deliver(chunk);
        }
    }

    private void deliver(ByteBuf chunk) {
        int bytes = chunk.readableBytes();
        countUpTo(enteredBytes);
        for (Observation each : observations.values()) {
            long passed =
                    Math.min(returnedBytes + bytes, each.countedPosition) - Math.max(returnedBytes, each.startPosition);
            each.meter.held.add(-Math.max(0, passed));
        }
        returnedBytes += bytes;
        next().data(chunk);
    }

    /** Returns whether a chunk equals the oldest bytes inside Toxiproxy, and forgets those. */
    private boolean continuesStream(ByteBuf chunk) {
        for (int index = chunk.readerIndex(); index < chunk.writerIndex(); ) {
            ByteBuf sent = inside.peek();
            int bytes = sent == null ? 0 : Math.min(sent.readableBytes(), chunk.writerIndex() - index);
            if (sent == null || !ByteBufUtil.equals(sent, sent.readerIndex(), chunk, index, bytes)) {
                return false;
            }
            index += bytes;
            if (!sent.skipBytes(bytes).isReadable()) {
                inside.remove().release();
            }
        }
        return true;
    }

    /** Toxiproxy has no half-close, so the receiver's socket is closed too. */
    private void closeExit() {
        if (exitClosed) {
            return;
        }
        exitClosed = true;
        inside.forEach(ByteBuf::release);
        inside.clear();
        unwritten.forEach(ByteBuf::release);
        unwritten.clear();
        countUpTo(enteredBytes);
        for (Observation each : observations.values()) {
            if (each.closes()
                    && (!ended || each.toxic.closesAfter() > 0)
                    && flow.connection().claimReset()) {
                each.meter.affectedConnections.increment();
            }
        }
        if (resets() && !flow.connection().isClosing()) {
            escaped.clear();
            flow.connection().abort();
        } else if (escaped.isEmpty()) {
            endStream();
        }
        ProxiedConnection.close(exit);
        flow.advance();
    }

    private boolean resets() {
        return observations.values().stream().anyMatch(each -> each.closes() && each.toxic.resets());
    }

    private void endStream() {
        flow.terminate();
        next().end();
    }

    /** Returns the handler of the exit socket, which is also the entry of the opposite flow. */
    ChannelHandler exitHandler(Flow opposite) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                returned((ByteBuf) message);
                pump();
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                next().flush();
                flow.advance();
            }

            @Override
            public void channelWritabilityChanged(ChannelHandlerContext context) {
                opposite.advance();
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (event instanceof ChannelInputShutdownEvent) {
                    closed();
                }
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                closed();
                opposite.advance();
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                flow.resetSink();
                closed();
            }

            // A reset closes both sockets of Toxiproxy, and the other direction's may be noticed first.
            private void closed() {
                opposite.detour().filter(DetourStage::resets).ifPresent(DetourStage::closeExit);
                closeExit();
            }
        };
    }
}
