package io.sunder.broker.quorum;

import io.sunder.broker.controller.Controller;
import io.sunder.broker.controller.Controller.Decision;
import io.sunder.broker.controller.ControllerSettings;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.network.CoreThread;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.MetadataRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.utils.Time;

/**
 * The controller's event thread. The records of a batch of events are made durable together before any response is
 * sent, so a change that a crash could undo is never exposed.
 */
public final class ControllerThread implements AutoCloseable {
    private static final long TICK_MS = 50;

    /** Gives an event access to the controller's state. Use it only on the controller thread. */
    public final class EventContext {
        private EventContext() {}

        /** Returns the state machine. Every decision must be passed to {@link #stage}. */
        public Controller controller() {
            return controller;
        }

        /** Returns the current metadata. */
        public MetadataImage image() {
            return controller.image();
        }

        /** Returns the monotonic time in milliseconds. */
        public long nowMs() {
            return Time.SYSTEM.hiResClockMs();
        }

        /** Queues the records of a decision for the next flush, and returns its response. */
        public <T> T stage(Decision<T> decision) {
            unflushed.addAll(decision.records());
            return decision.response();
        }
    }

    private record DelayedRead(
            long fromOffset, int maxBytes, long deadlineMs, CompletableFuture<KafkaBatches> future) {}

    private final MetadataLog log;
    private final Controller controller;
    private final CoreThread thread;
    private final MetadataChangeLogger changeLogger;
    private final EventContext context = new EventContext();
    private final List<MetadataRecord> unflushed = new ArrayList<>();
    private final List<Runnable> pendingResponses = new ArrayList<>();
    private final List<DelayedRead> fetches = new ArrayList<>();

    /**
     * Rebuilds the state machine from the log.
     *
     * @param onFatalError called if the log cannot be written; the process must then exit
     */
    public ControllerThread(
            ControllerSettings settings, Behaviour behaviour, MetadataLog log, Consumer<Throwable> onFatalError) {
        this.log = log;
        this.controller = new Controller(settings, behaviour, log.readAll(), Time.SYSTEM.hiResClockMs());
        this.changeLogger = new MetadataChangeLogger(controller.image());
        this.thread = new CoreThread("controller", new Machine(), onFatalError);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /** Returns the controller epoch, which is incremented at each startup. */
    public int epoch() {
        return log.epoch();
    }

    /** Returns the offset after the last durable record, which is the high watermark of a single controller. */
    public long committedOffset() {
        return log.endOffset();
    }

    /** Returns the controller's node id. */
    public int nodeId() {
        return log.meta().nodeId();
    }

    /** Returns the cluster id. */
    public String clusterId() {
        return log.meta().clusterId();
    }

    /** Runs an event on the controller thread. The stage completes once the records of the event are durable. */
    public <T> CompletionStage<T> submit(Function<EventContext, T> event) {
        CompletableFuture<T> future = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                T result = event.apply(context);
                pendingResponses.add(() -> future.complete(result));
            } catch (RuntimeException e) {
                pendingResponses.add(() -> future.completeExceptionally(e));
            }
        });
        return future;
    }

    /**
     * Reads metadata records.
     *
     * @param maxWaitMs the maximum time to wait for new records
     * @return at least one batch, or none on timeout; fails with {@code OffsetOutOfRangeException} beyond the log end
     */
    public CompletionStage<KafkaBatches> read(long fromOffset, int maxBytes, long maxWaitMs) {
        CompletableFuture<KafkaBatches> future = new CompletableFuture<>();
        thread.execute(() -> {
            DelayedRead pending = new DelayedRead(fromOffset, maxBytes, context.nowMs() + maxWaitMs, future);
            if (fromOffset == log.endOffset() && maxWaitMs > 0) {
                fetches.add(pending);
            } else {
                readNow(pending);
            }
        });
        return future;
    }

    private void readNow(DelayedRead pending) {
        try {
            pending.future().complete(log.read(pending.fromOffset(), pending.maxBytes()));
        } catch (RuntimeException e) {
            pending.future().completeExceptionally(e);
        }
    }

    private void completeFetches(boolean all) {
        long now = Time.SYSTEM.hiResClockMs();
        Iterator<DelayedRead> iterator = fetches.iterator();
        while (iterator.hasNext()) {
            DelayedRead pending = iterator.next();
            if (all || pending.deadlineMs() <= now) {
                iterator.remove();
                readNow(pending);
            }
        }
    }

    @Override
    public void close() {
        thread.close();
    }

    private final class Machine implements CoreThread.Machine {
        @Override
        public void afterBatch() {
            if (!unflushed.isEmpty()) {
                log.append(unflushed);
                unflushed.forEach(changeLogger::log);
                unflushed.clear();
                completeFetches(true);
            }
            pendingResponses.forEach(Runnable::run);
            pendingResponses.clear();
        }

        @Override
        public void tick() {
            context.stage(controller.tick(Time.SYSTEM.hiResClockMs()));
            completeFetches(false);
        }

        @Override
        public long nanosToNextTick() {
            return TimeUnit.MILLISECONDS.toNanos(TICK_MS);
        }
    }
}
