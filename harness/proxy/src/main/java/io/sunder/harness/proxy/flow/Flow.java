package io.sunder.harness.proxy.flow;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.concurrent.Future;
import io.sunder.harness.proxy.frame.ConnectionTap;
import io.sunder.harness.proxy.frame.FlowTap;
import io.sunder.harness.proxy.frame.ProtocolState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * One direction of a connection: from the source socket, through one stage per toxic, to the sink. Reading from the
 * source is suspended while the first stage or the capture is full. All methods run on the connection's event loop.
 */
public final class Flow {
    private static final long CAPTURE_RETRY_MS = 5;

    private final ProxiedConnection connection;
    private final Stream direction;
    private final Channel source;
    private final TrafficCounters.Bytes counters;
    private final RandomGenerator random;
    private final Sink sink;
    private final FrameQueue frameQueue;
    private final FrameStage frames;
    private final ProtocolState protocolState;
    private final FlowTap tap;
    private final ArrivalGate gate = new ArrivalGate(this, this::enterStages);
    private final List<ToxicStage> stages = new ArrayList<>();
    private Optional<DetourStage> detour = Optional.empty();
    private boolean ended;
    private boolean terminated;
    private boolean finished;
    private boolean advancing;
    private boolean awaitingCapture;

    /**
     * A toxic and its stage in this flow.
     *
     * @param acts whether the toxicity draw selected this connection
     */
    private record ToxicStage(Toxic toxic, boolean acts, FlowStage stage) {}

    /** Both flows of a connection share the protocol state. */
    Flow(
            ProxiedConnection connection,
            Channel source,
            DuplexChannel target,
            TrafficCounters counters,
            RandomGenerator random,
            Stream direction,
            ProtocolState protocolState,
            ConnectionTap connectionTap) {
        this.connection = connection;
        this.source = source;
        this.direction = direction;
        this.counters = counters.of(direction);
        this.random = random;
        this.protocolState = protocolState;
        this.tap = new FlowTap(connectionTap, direction == Stream.UPSTREAM);
        this.sink = new Sink(target);
        this.frameQueue = new FrameQueue(this);
        this.frames = new FrameStage(this, protocolState, direction == Stream.UPSTREAM, frameQueue);
        frameQueue.setNext(sink);
    }

    /** Sends the bytes through a real Toxiproxy before they reach the sink. Must precede the first bytes. */
    void takeDetour(DuplexChannel entry, DuplexChannel exit, Flow opposite) {
        DetourStage stage = new DetourStage(this, entry, exit);
        stage.setNext(sink);
        exit.pipeline().addLast(stage.exitHandler(opposite));
        detour = Optional.of(stage);
        link();
    }

    Optional<DetourStage> detour() {
        return detour;
    }

    /** Resets the receiver's socket. */
    void resetSink() {
        ProxiedConnection.setLinger(sink.channel, 0);
        ProxiedConnection.close(sink.channel);
    }

    public ProxiedConnection connection() {
        return connection;
    }

    public ProtocolState protocolState() {
        return protocolState;
    }

    public Stream direction() {
        return direction;
    }

    public FlowTap tap() {
        return tap;
    }

    EventLoop loop() {
        return source.eventLoop();
    }

    public RandomGenerator random() {
        return random;
    }

    public long nowNanos() {
        return loop().ticker().nanoTime();
    }

    /** Handles bytes from the source. */
    void receive(ByteBuf chunk) {
        counters.received.add(chunk.readableBytes());
        gate.receive(chunk);
    }

    private void enterStages(ByteBuf chunk) {
        frames.data(chunk);
        tap.received(frameQueue.isEmpty());
        updateReading();
    }

    /** Called when the source has no more bytes for now. */
    void readComplete() {
        gate.readComplete();
        frames.flush();
        if (gate.isClosed()) {
            updateReading();
        }
    }

    /** Called at the end of the source's stream. */
    void sourceEnded() {
        if (!ended) {
            ended = true;
            gate.open();
            frames.end();
        }
    }

    /** Discards all buffered bytes, because the sink's socket is closed. */
    void sinkClosed() {
        gate.open();
        tap.sinkClosed();
        frames.discard();
        frameQueue.discard();
        for (ToxicStage each : stages) {
            each.stage().discard();
        }
        updateReading();
    }

    /** Forwards all bytes that are ready, last stage first. Called when a timer fires or the sink becomes writable. */
    void advance() {
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            detour.ifPresent(DetourStage::pump);
            for (int i = stages.size() - 1; i >= 0; i--) {
                stages.get(i).stage().pump();
            }
            frameQueue.pump();
        } finally {
            advancing = false;
        }
        updateReading();
    }

    private void retryReading() {
        awaitingCapture = false;
        updateReading();
    }

    private void updateReading() {
        if (!awaitingCapture && tap.isBackedUp() && source.isActive()) {
            awaitingCapture = true;
            var unused = loop().schedule(this::retryReading, CAPTURE_RETRY_MS, TimeUnit.MILLISECONDS);
        }
        boolean shouldRead = connection.isEstablished() && !gate.isClosed() && frames.accepting() && !awaitingCapture;
        if (source.config().isAutoRead() != shouldRead) {
            source.config().setAutoRead(shouldRead);
        }
    }

    /** Updates the stages to match the proxy's toxics for this direction. */
    void reconcile(List<Toxic> all) {
        List<Toxic> toxics =
                all.stream().filter(toxic -> toxic.direction() == direction).toList();
        removeStagesOfOtherThan(toxics);
        for (int i = 0; i < toxics.size(); i++) {
            Toxic toxic = toxics.get(i);
            if (i == stages.size()) {
                stages.add(createStage(toxic));
                link();
            } else if (stages.get(i).toxic().version() != toxic.version()) {
                FlowStage previous = stages.get(i).stage();
                stages.set(i, createStage(toxic));
                link();
                stages.get(i).stage().replace(previous);
            }
        }
        frames.reconcile(stages.stream()
                .filter(each -> each.acts() && each.toxic().actsOnFrames())
                .map(each -> FrameRule.of(each.toxic()))
                .toList());
        detour.ifPresent(stage -> stage.reconcile(toxics));
        tap.expectTransit(detour.filter(stage -> !stage.mayKeepBytes()).isPresent()
                && stages.stream().noneMatch(each -> each.stage() instanceof QueueingStage));
        advance();
    }

    private ToxicStage createStage(Toxic toxic) {
        boolean acts = random.nextFloat() < toxic.toxicity();
        return new ToxicStage(toxic, acts, acts ? toxic.attributes().stage(this, toxic.meter()) : new FlowStage());
    }

    private void removeStagesOfOtherThan(List<Toxic> toxics) {
        for (int i = stages.size() - 1; i >= 0; i--) {
            ToxicStage old = stages.get(i);
            if (toxics.stream().noneMatch(toxic -> toxic.id() == old.toxic().id())) {
                // The stage forwards its held bytes before later bytes can overtake them.
                old.stage().removed();
                stages.remove(i);
                link();
            }
        }
    }

    private void link() {
        FlowStage following = detour.isPresent() ? detour.get() : sink;
        for (int i = stages.size() - 1; i >= 0; i--) {
            FlowStage stage = stages.get(i).stage();
            stage.setNext(following);
            following = stage;
        }
        frameQueue.setNext(following);
    }

    /** Closes the entire connection, instead of half-closing it, when the end of the stream reaches the sink. */
    public void terminate() {
        terminated = true;
    }

    boolean isFinished() {
        return finished;
    }

    /** Copies a chunk to a new buffer and releases the original. */
    ByteBuf copyOf(ByteBuf chunk) {
        ByteBuf copy = source.alloc().buffer(Math.max(1, chunk.readableBytes()));
        copy.writeBytes(chunk);
        chunk.release();
        return copy;
    }

    /** Copies a chunk to a smaller buffer if it uses less than half of its capacity. */
    public ByteBuf compact(ByteBuf chunk) {
        int bytes = chunk.readableBytes();
        if (bytes * 2 >= chunk.capacity()) {
            return chunk;
        }
        ByteBuf copy = source.alloc().buffer(Math.max(1, bytes), Math.max(1, bytes));
        copy.writeBytes(chunk);
        chunk.release();
        return copy;
    }

    /** Writes to the socket, and propagates the end of the stream once all writes are complete. */
    private final class Sink extends FlowStage {
        private final DuplexChannel channel;
        private int pendingWrites;
        private boolean ended;
        private boolean finished;

        Sink(DuplexChannel channel) {
            this.channel = channel;
        }

        @Override
        public void data(ByteBuf chunk) {
            if (ended || !channel.isActive()) {
                tap.sinkClosed();
                chunk.release();
                return;
            }
            tap.forwarding(chunk);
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
        public void flush() {
            channel.flush();
        }

        @Override
        public void end() {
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
        public boolean accepting() {
            return channel.isWritable() || !channel.isActive();
        }
    }
}
