package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One direction of a connection: from the source socket through a stage for each toxic to the sink. Reading
 * from the source stops while the first stage has no room, and goes on when it has. All methods run on the
 * connection's event loop.
 */
final class Flow {
    private final ProxiedConnection connection;
    private final Channel source;
    private final TrafficCounters.Bytes counters;
    private final RandomGenerator random;
    private final Sink sink;
    private final FrameQueue frameQueue;
    private final FrameStage frames;
    private final Conversation conversation;
    private final List<Placed> placed = new ArrayList<>();
    private final FlowStage head;
    private boolean ended;
    private boolean terminated;
    private boolean finished;
    private boolean progressing;

    /**
     * A toxic and the stage that stands for it.
     *
     * @param acts whether its toxicity lets it act on this connection
     */
    private record Placed(Toxic toxic, boolean acts, FlowStage stage) {}

    /**
     * @param requests whether this is the way to the server
     * @param conversation what both flows of the connection know of the Kafka frames on it
     */
    Flow(
            ProxiedConnection connection,
            Channel source,
            DuplexChannel target,
            TrafficCounters.Bytes counters,
            RandomGenerator random,
            boolean requests,
            Conversation conversation) {
        this.connection = connection;
        this.source = source;
        this.counters = counters;
        this.random = random;
        this.conversation = conversation;
        this.sink = new Sink(target);
        this.frameQueue = new FrameQueue(this);
        this.frames = new FrameStage(this, conversation, requests, frameQueue);
        this.head = frames;
        frameQueue.leadTo(sink);
    }

    ProxiedConnection connection() {
        return connection;
    }

    Conversation conversation() {
        return conversation;
    }

    EventLoop loop() {
        return source.eventLoop();
    }

    RandomGenerator random() {
        return random;
    }

    long nowNanos() {
        return loop().ticker().nanoTime();
    }

    /** Bytes came in from the source. */
    void receive(ByteBuf chunk) {
        counters.received.add(chunk.readableBytes());
        head.data(chunk);
        updateReading();
    }

    /** The source has no more bytes for now. */
    void receivedAll() {
        head.flush();
    }

    /** The source will send no more. */
    void sourceEnded() {
        if (!ended) {
            ended = true;
            head.end();
        }
    }

    /** The sink's socket is closed: nothing that is under way can arrive any more. */
    void sinkLost() {
        frames.discard();
        frameQueue.discard();
        for (Placed each : placed) {
            each.stage().discard();
        }
        updateReading();
    }

    /** Something has gone on or has become ready: moves on whatever can go now, last stage first. */
    void progressed() {
        if (progressing) {
            return;
        }
        progressing = true;
        try {
            for (int i = placed.size() - 1; i >= 0; i--) {
                placed.get(i).stage().pump();
            }
            frameQueue.pump();
        } finally {
            progressing = false;
        }
        updateReading();
    }

    private void updateReading() {
        boolean wanted = connection.isEstablished() && head.accepting();
        if (source.config().isAutoRead() != wanted) {
            source.config().setAutoRead(wanted);
        }
    }

    /** Makes the stages agree with the proxy's toxics of this stream. */
    void reconcile(List<Toxic> toxics) {
        removeStagesOfOtherThan(toxics);
        for (int i = 0; i < toxics.size(); i++) {
            Toxic toxic = toxics.get(i);
            if (i == placed.size()) {
                placed.add(place(toxic));
                link();
            } else if (placed.get(i).toxic().version() != toxic.version()) {
                FlowStage former = placed.get(i).stage();
                placed.set(i, place(toxic));
                link();
                placed.get(i).stage().replace(former);
            }
        }
        frames.reconcile(placed.stream()
                .filter(each -> each.acts() && each.toxic().isOnFrames())
                .map(each -> FrameRule.of(each.toxic()))
                .toList());
        progressed();
    }

    private Placed place(Toxic toxic) {
        boolean acts = random.nextFloat() < toxic.toxicity();
        return new Placed(toxic, acts, acts ? toxic.attributes().stage(this, toxic.meter()) : new FlowStage());
    }

    private void removeStagesOfOtherThan(List<Toxic> toxics) {
        for (int i = placed.size() - 1; i >= 0; i--) {
            Placed old = placed.get(i);
            if (toxics.stream().noneMatch(toxic -> toxic.id() == old.toxic().id())) {
                // It hands on what it holds to the stage after it, before what comes later can pass it.
                old.stage().removed();
                placed.remove(i);
                link();
            }
        }
    }

    private void link() {
        FlowStage following = sink;
        for (int i = placed.size() - 1; i >= 0; i--) {
            FlowStage stage = placed.get(i).stage();
            stage.leadTo(following);
            following = stage;
        }
        frameQueue.leadTo(following);
    }

    /** A toxic ends the stream: when its end reaches the sink, the connection is closed, not only this half. */
    void terminate() {
        terminated = true;
    }

    boolean isFinished() {
        return finished;
    }

    /** The bytes in a buffer of their own; the given one is released. */
    ByteBuf copyOf(ByteBuf chunk) {
        ByteBuf copy = source.alloc().buffer(Math.max(1, chunk.readableBytes()));
        copy.writeBytes(chunk);
        chunk.release();
        return copy;
    }

    /** The same bytes in a buffer that does not waste much: few bytes in a large buffer are copied. */
    ByteBuf compact(ByteBuf chunk) {
        int bytes = chunk.readableBytes();
        if (bytes * 2 >= chunk.capacity()) {
            return chunk;
        }
        ByteBuf copy = source.alloc().buffer(Math.max(1, bytes), Math.max(1, bytes));
        copy.writeBytes(chunk);
        chunk.release();
        return copy;
    }

    /** Writes to the socket, and passes the end of the stream on when all is written. */
    private final class Sink extends FlowStage {
        private final DuplexChannel channel;
        private int pendingWrites;
        private boolean ended;
        private boolean finished;

        Sink(DuplexChannel channel) {
            this.channel = channel;
        }

        @Override
        void data(ByteBuf chunk) {
            if (ended || !channel.isActive()) {
                chunk.release();
                return;
            }
            int bytes = chunk.readableBytes();
            pendingWrites++;
            channel.write(chunk).addListener(write -> written(write, bytes));
        }

        private void written(Future<?> write, int bytes) {
            pendingWrites--;
            if (write.isSuccess()) {
                counters.sent.add(bytes);
            }
            finishIfAllWritten();
        }

        @Override
        void flush() {
            channel.flush();
        }

        @Override
        void end() {
            ended = true;
            channel.flush();
            finishIfAllWritten();
        }

        private void finishIfAllWritten() {
            if (!ended || finished || pendingWrites > 0) {
                return;
            }
            finished = true;
            if (terminated || !source.isActive()) {
                ProxiedConnection.close(channel);
            } else {
                ChannelFuture unused = channel.shutdownOutput();
            }
            Flow.this.finished = true;
            connection.flowFinished();
        }

        @Override
        boolean accepting() {
            return channel.isWritable() || !channel.isActive();
        }
    }
}
