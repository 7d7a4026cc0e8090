package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.ScheduledFuture;
import io.sunder.harness.toxiproxy.Conversation.RequestHead;
import io.sunder.harness.toxiproxy.FrameContents.Partition;
import io.sunder.harness.toxiproxy.FrameQueue.Gate;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The first stage of every flow: follows the Kafka frames, if it is Kafka that passes, and does with them what
 * the Kafka-aware toxics want. It comes before all other toxics because only there is it known where a frame
 * begins, also on a connection that is older than the toxic. Without such toxics bytes pass as they come; with
 * them a frame's first bytes wait until it is clear whose it is. A frame that was under way already when its
 * toxic came passes.
 */
final class FrameStage extends FlowStage {
    /** Larger frames are not read as a whole, so that nothing is known of their partitions. */
    private static final long LARGEST_WHOLE_BYTES = 16L << 20;
    /** How long bytes may wait that could be the beginning of the first frame of all, but also no Kafka. */
    private static final long PATIENCE_MS = 300;

    private final Flow flow;
    private final FrameScanner scanner;
    private final boolean requests;
    private final Conversation conversation;
    private final FrameQueue queue;
    private final List<ByteBuf> undecided = new ArrayList<>();
    private final Set<Long> unreadableFor = new HashSet<>();
    private List<FrameRule> rules = List.of();
    private boolean decided;
    private Optional<Gate> gate = Optional.empty();
    private Optional<FrameRule> swallowing = Optional.empty();
    private boolean ended;
    private @Nullable ScheduledFuture<?> patience;

    FrameStage(Flow flow, Conversation conversation, boolean requests, FrameQueue queue) {
        this.flow = flow;
        this.conversation = conversation;
        this.scanner = requests ? FrameScanner.ofRequests(conversation) : FrameScanner.ofResponses(conversation);
        this.requests = requests;
        this.queue = queue;
        leadTo(queue);
    }

    /** The rules from now on, in the order in which they choose. Undoes what those did that are gone. */
    void reconcile(List<FrameRule> wanted) {
        rules = List.copyOf(wanted);
        queue.open(this::isGone);
        gate.filter(one -> isGone(one.rule())).ifPresent(Gate::open);
        if (swallowing.filter(this::isGone).isPresent()) {
            // Bytes are missing from the stream: it must not go on as if nothing had happened.
            swallowing = Optional.empty();
            close();
        }
        // What may be the response to a placeholder has to stay until it is whole.
        if (rules.isEmpty() && !decided && !awaitsAnswers()) {
            pass();
        }
        noteUnreadable();
    }

    private boolean isGone(FrameRule rule) {
        return rules.stream().noneMatch(one -> one.toxic().id() == rule.toxic().id());
    }

    private void noteUnreadable() {
        if (scanner.isOpaque()) {
            for (FrameRule rule : rules) {
                if (unreadableFor.add(rule.toxic().id())) {
                    rule.meter().unreadable();
                }
            }
        }
    }

    @Override
    void data(ByteBuf chunk) {
        if (ended || swallowing.isPresent()) {
            swallowing.ifPresent(rule -> rule.meter().entered(chunk.readableBytes()));
            chunk.release();
        } else if (rules.isEmpty() && undecided.isEmpty() && gate.isEmpty() && !awaitsAnswers()) {
            follow(chunk);
            next().data(chunk);
        } else {
            split(chunk);
        }
    }

    /** Whether some response is to be replaced by another. */
    private boolean awaitsAnswers() {
        return !requests && conversation.hasAnswers();
    }

    private void follow(ByteBuf chunk) {
        int at = chunk.readerIndex();
        while (at < chunk.writerIndex() && !scanner.isOpaque()) {
            at += scanner.scan(chunk, at);
        }
        // What has begun to pass goes on passing, whatever toxic comes meanwhile.
        decided = !scanner.isAtBoundary();
    }

    private void split(ByteBuf chunk) {
        while (chunk.isReadable() && !ended && swallowing.isEmpty()) {
            int step = scanner.isOpaque() ? chunk.readableBytes() : scanner.scan(chunk, chunk.readerIndex());
            take(chunk.readRetainedSlice(step));
        }
        swallowing.ifPresent(rule -> rule.meter().entered(chunk.readableBytes()));
        chunk.release();
        if (undecided.isEmpty() || scanner.isHeadComplete()) {
            cancelPatience();
        } else if (patience == null) {
            patience = flow.loop().schedule(this::losePatience, PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void take(ByteBuf piece) {
        if (decided) {
            queue.add(piece, gate);
        } else {
            undecided.add(piece);
            decide();
        }
        if (scanner.isOpaque()) {
            pass();
            noteUnreadable();
        } else if (scanner.isAtBoundary()) {
            decided = false;
            gate = Optional.empty();
        }
    }

    private void decide() {
        if (!scanner.isHeadComplete() || scanner.isOpaque()) {
            return;
        }
        if (!requests && scanner.request().filter(conversation::hasAnswerTo).isPresent()) {
            if (!scanner.isAtBoundary()) {
                return;
            }
            replace(conversation.takeAnswerTo(scanner.request().get()));
        }
        List<FrameRule> concerned = scanner.request()
                .map(request ->
                        rules.stream().filter(rule -> rule.matches(request)).toList())
                .orElse(List.of());
        List<Partition> partitions = List.of();
        boolean whole =
                concerned.stream().anyMatch(FrameRule::needsWholeFrame) && scanner.frameBytes() <= LARGEST_WHOLE_BYTES;
        if (whole) {
            if (!scanner.isAtBoundary()) {
                return;
            }
            partitions = read(
                    frame -> FrameContents.partitions(scanner.request().orElseThrow(), requests, frame), List.of());
        }
        for (FrameRule rule : concerned) {
            if (!rule.matches(partitions)
                    || !rule.matchesTransaction(
                            () -> whole ? read(FrameContents::transactionalIds, List.of()) : List.of())) {
                continue;
            }
            Optional<ByteBuffer> answer =
                    rule.answer().filter(error -> whole).flatMap(error -> read(error::to, Optional.empty()));
            // A request that wants no answer, or none that could carry the error, passes.
            if (rule.answer().isPresent() == answer.isPresent() && rule.takesNext(flow.random())) {
                answer.ifPresent(frame -> answer(rule, frame));
                strike(rule);
                return;
            }
        }
        pass();
    }

    /** What a whole frame is found to be; a frame that kafka-clients cannot read is nothing. */
    private <T> T read(Function<ByteBuffer, T> reader, T nothing) {
        ByteBuf whole = Unpooled.wrappedBuffer(
                undecided.stream().map(ByteBuf::duplicate).toArray(ByteBuf[]::new));
        try {
            return reader.apply(whole.skipBytes(Integer.BYTES).nioBuffer());
        } catch (RuntimeException malformed) {
            return nothing;
        }
    }

    /** Sees to it that the request gets this answer. */
    private void answer(FrameRule rule, ByteBuffer frame) {
        RequestHead request = scanner.request().orElseThrow();
        rule.meter().entered((int) scanner.frameBytes());
        conversation.answer(request.correlationId(), frame);
        replace(ErrorAnswer.placeholder(request));
    }

    private void replace(ByteBuffer frame) {
        undecided.forEach(ByteBuf::release);
        undecided.clear();
        undecided.add(Unpooled.wrappedBuffer(frame));
    }

    private void strike(FrameRule rule) {
        rule.meter().struckFrame();
        switch (rule.action()) {
            case HOLD -> gate = Optional.of(new Gate(flow, rule, Gate.NEVER));
            case DELAY -> gate = Optional.of(new Gate(flow, rule, rule.latencyNanos(flow.random())));
            case DROP -> {
                swallow(rule);
                swallowing = Optional.of(rule);
                return;
            }
            case CLOSE -> {
                swallow(rule);
                rule.meter().struck();
                close();
                return;
            }
            case ERROR -> {
                // What passes now is the placeholder.
            }
        }
        pass();
    }

    private void swallow(FrameRule rule) {
        for (ByteBuf piece : undecided) {
            rule.meter().entered(piece.readableBytes());
            piece.release();
        }
        undecided.clear();
    }

    /** Hands on what waited for a decision, through the gate if there is one. */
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

    private void losePatience() {
        patience = null;
        if (!scanner.isHeadComplete() && !scanner.isProvenKafka()) {
            pass();
        }
    }

    private void cancelPatience() {
        ScheduledFuture<?> pending = patience;
        patience = null;
        if (pending != null) {
            pending.cancel(false);
        }
    }

    @Override
    void end() {
        if (!ended) {
            ended = true;
            cancelPatience();
            pass();
            queue.end();
        }
    }

    @Override
    boolean accepting() {
        return ended || swallowing.isPresent() || queue.accepting();
    }

    @Override
    void discard() {
        cancelPatience();
        undecided.forEach(ByteBuf::release);
        undecided.clear();
    }
}
