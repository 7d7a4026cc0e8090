package io.sunder.harness.proxy.flow;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sunder.harness.proxy.flow.FrameQueue.Gate;
import io.sunder.harness.proxy.frame.FetchSessionView;
import io.sunder.harness.proxy.frame.FrameContents;
import io.sunder.harness.proxy.frame.FrameContents.Partition;
import io.sunder.harness.proxy.frame.FrameScanner;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.harness.proxy.frame.ProtocolState;
import io.sunder.harness.proxy.frame.Rejection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The first stage of every flow: tracks Kafka frames and applies the Kafka-aware toxics. It precedes all other toxics
 * and always runs, so that frame boundaries are known on connections that are older than a toxic. Without rules, bytes
 * pass unbuffered. With rules, the start of a frame is buffered until the rules can be evaluated. A frame that is
 * partly forwarded when a toxic is added is not affected.
 */
final class FrameStage extends TimedStage {
    /** Larger frames are not buffered, so their partitions are unknown. */
    private static final long MAX_BUFFERED_FRAME_BYTES = 16L << 20;
    /** Maximum time to buffer an incomplete first header, in case the protocol is not Kafka. */
    private static final long HEADER_TIMEOUT_MS = 300;

    private final FrameScanner scanner;
    private final boolean requests;
    private final ProtocolState protocolState;
    private final FrameQueue queue;
    private final List<ByteBuf> undecided = new ArrayList<>();
    private final Set<Long> unreadableFor = new HashSet<>();
    private final FetchSessionView fetchSession = new FetchSessionView();
    private List<FrameRule> rules = List.of();
    private boolean decided;
    private Optional<Gate> gate = Optional.empty();
    private Optional<FrameRule> droppingRule = Optional.empty();
    private boolean ended;

    FrameStage(Flow flow, ProtocolState protocolState, boolean requests, FrameQueue queue) {
        super(flow);
        this.protocolState = protocolState;
        this.scanner = new FrameScanner(protocolState, requests);
        this.requests = requests;
        this.queue = queue;
        setNext(queue);
    }

    /**
     * Sets the rules, and undoes the effects of removed rules. The first rule that selects a frame applies. Delays come
     * last, or a delayed frame would escape a rule that holds or drops all frames.
     */
    void reconcile(List<FrameRule> newRules) {
        rules = newRules.stream()
                .sorted(Comparator.comparing(rule -> rule.action() == FrameRule.Action.DELAY))
                .toList();
        queue.open(this::isRemoved);
        gate.filter(one -> isRemoved(one.rule())).ifPresent(Gate::open);
        if (droppingRule.filter(this::isRemoved).isPresent()) {
            // Bytes were dropped, so the stream cannot continue.
            droppingRule = Optional.empty();
            close();
        }
        // A possible response to a rejected request must stay buffered until it is complete.
        if (rules.isEmpty() && !decided && !awaitsReplacement()) {
            pass();
        }
        countUnreadable();
    }

    private boolean isRemoved(FrameRule rule) {
        return rules.stream().noneMatch(one -> one.toxic().id() == rule.toxic().id());
    }

    private void countUnreadable() {
        if (scanner.isOpaque()) {
            for (FrameRule rule : rules) {
                if (unreadableFor.add(rule.toxic().id())) {
                    rule.meter().unreadable.increment();
                }
            }
        }
    }

    @Override
    public void data(ByteBuf chunk) {
        if (ended || droppingRule.isPresent()) {
            droppingRule.ifPresent(rule -> rule.meter().entered.add(chunk.readableBytes()));
            chunk.release();
        } else if (rules.isEmpty() && undecided.isEmpty() && gate.isEmpty() && !awaitsReplacement()) {
            track(chunk);
            next().data(chunk);
        } else {
            split(chunk);
        }
    }

    /** Returns whether a response is waiting to be replaced. */
    private boolean awaitsReplacement() {
        return !requests && protocolState.hasRejections();
    }

    private void track(ByteBuf chunk) {
        int at = chunk.readerIndex();
        while (at < chunk.writerIndex() && !scanner.isOpaque()) {
            at += scanner.scan(chunk, at);
        }
        // A partly forwarded frame continues to be forwarded, even if a toxic is added.
        decided = !scanner.isAtBoundary();
    }

    private void split(ByteBuf chunk) {
        while (chunk.isReadable() && !ended && droppingRule.isEmpty()) {
            int step = scanner.isOpaque() ? chunk.readableBytes() : scanner.scan(chunk, chunk.readerIndex());
            handlePiece(chunk.readRetainedSlice(step));
        }
        droppingRule.ifPresent(rule -> rule.meter().entered.add(chunk.readableBytes()));
        chunk.release();
        if (undecided.isEmpty() || scanner.isHeadComplete()) {
            cancelTimer();
        } else if (timer == null) {
            startTimer(this::onHeaderTimeout, HEADER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void handlePiece(ByteBuf piece) {
        if (decided) {
            queue.add(piece, gate);
        } else {
            undecided.add(piece);
            decide();
        }
        if (scanner.isOpaque()) {
            pass();
            countUnreadable();
        } else if (scanner.isAtBoundary()) {
            decided = false;
            gate = Optional.empty();
        }
    }

    private void decide() {
        if (!scanner.isHeadComplete() || scanner.isOpaque()) {
            return;
        }
        if (!requests && scanner.request().filter(protocolState::isRejected).isPresent()) {
            if (!scanner.isAtBoundary()) {
                return;
            }
            read(protocolState.takeRejection(scanner.request().get()).response(), Optional.empty())
                    .ifPresent(this::replace);
        }
        List<FrameRule> matching = scanner.request()
                .map(request ->
                        rules.stream().filter(rule -> rule.matches(request)).toList())
                .orElse(List.of());
        NewerVersions newer = flow.tap().newerVersions();
        List<Partition> partitions = List.of();
        boolean readBody =
                matching.stream().anyMatch(FrameRule::needsBody) && scanner.frameBytes() <= MAX_BUFFERED_FRAME_BYTES;
        if (readBody) {
            if (!scanner.isAtBoundary()) {
                return;
            }
            partitions = read(
                    frame -> FrameContents.partitions(scanner.request().orElseThrow(), requests, frame, newer),
                    List.of());
        }
        for (FrameRule rule : matching) {
            if (!rule.matches(partitions)
                    || !rule.matchesTransaction(() -> readBody
                            ? read(frame -> FrameContents.transactionalIds(frame, newer), List.of())
                            : List.of())) {
                continue;
            }
            Optional<Rejection> rejection = rule.injectedError()
                    .filter(error -> readBody)
                    .flatMap(error -> read(frame -> error.reject(frame, newer, fetchSession), Optional.empty()));
            // Forward a request that cannot get the error.
            if (rule.injectedError().isPresent() == rejection.isPresent() && rule.selectsNext(flow.random())) {
                rejection.ifPresent(how -> reject(rule, how));
                applyRule(rule);
                return;
            }
        }
        pass();
    }

    /** Parses the buffered frame, or returns the fallback if kafka-clients cannot parse it. */
    private <T> T read(Function<ByteBuffer, T> reader, T fallback) {
        ByteBuf frame = Unpooled.wrappedBuffer(
                undecided.stream().map(ByteBuf::duplicate).toArray(ByteBuf[]::new));
        try {
            return reader.apply(frame.skipBytes(Integer.BYTES).nioBuffer());
        } catch (RuntimeException malformed) {
            return fallback;
        }
    }

    /** The error counts when a response carries it, which that of a throttled Fetch does not. */
    private void reject(FrameRule rule, Rejection rejection) {
        rule.meter().entered.add(scanner.frameBytes());
        protocolState.reject(scanner.request().orElseThrow(), new Rejection(rejection.request(), frame -> {
            Optional<Rejection.Replacement> response = rejection.response().apply(frame);
            response.ifPresent(carrying -> rule.meter().framesAffected.increment());
            return response;
        }));
        replace(rejection.request());
    }

    private void replace(Rejection.Replacement replacement) {
        flow.tap().replacing(scanner.frameIndex(), scanner.request().orElseThrow(), replacement);
        undecided.forEach(ByteBuf::release);
        undecided.clear();
        undecided.add(Unpooled.wrappedBuffer(replacement.frame()));
    }

    private void applyRule(FrameRule rule) {
        if (rule.action() != FrameRule.Action.ERROR) {
            rule.meter().framesAffected.increment();
        }
        switch (rule.action()) {
            case HOLD -> gate = Optional.of(new Gate(flow, rule, Gate.NEVER));
            case DELAY -> gate = Optional.of(new Gate(flow, rule, rule.latencyNanos(flow.random())));
            case DROP -> {
                drop(rule);
                droppingRule = Optional.of(rule);
                return;
            }
            case CLOSE -> {
                drop(rule);
                rule.meter().affectedConnections.increment();
                close();
                return;
            }
            case ERROR -> {
                // The replacement is forwarded below.
            }
        }
        pass();
    }

    private void drop(FrameRule rule) {
        flow.tap().discardingFrom(scanner.frameIndex());
        for (ByteBuf piece : undecided) {
            rule.meter().entered.add(piece.readableBytes());
            piece.release();
        }
        undecided.clear();
    }

    /** Forwards the buffered bytes, through the gate if there is one. */
    private void pass() {
        decided = true;
        List<ByteBuf> pieces = List.copyOf(undecided);
        undecided.clear();
        for (ByteBuf piece : pieces) {
            queue.add(piece, gate);
        }
        if (!pieces.isEmpty()) {
            queue.flush();
        }
        decided = !scanner.isAtBoundary() || scanner.isOpaque();
    }

    private void close() {
        ended = true;
        flow.terminate();
        queue.end();
    }

    private void onHeaderTimeout() {
        timer = null;
        if (!scanner.isHeadComplete() && protocolState.protocol() != ProtocolState.Protocol.KAFKA) {
            pass();
        }
    }

    @Override
    public void end() {
        if (!ended) {
            ended = true;
            cancelTimer();
            pass();
            queue.end();
        }
    }

    @Override
    public boolean accepting() {
        return ended || droppingRule.isPresent() || queue.accepting();
    }

    @Override
    protected void discard() {
        cancelTimer();
        undecided.forEach(ByteBuf::release);
        undecided.clear();
    }
}
