package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The bounded queue in which an engine leaves copies of frames for the protocol trace. The event loops only copy bytes;
 * whoever drains the queue decodes and writes them. While the queue is full, the links wait for that reader.
 * Thread-safe.
 */
public final class FrameCapture implements CaptureSource {
    private static final long CAPACITY_BYTES = 32L << 20;

    /** A reader that leaves the queue full for this long has failed. Capturing then stops for good. */
    private static final long READER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long BATCH_BYTES = 2L << 20;
    private static final int EVENT_OVERHEAD_BYTES = 160;

    /**
     * What to capture.
     *
     * @param proxies the names of the proxies whose new connections are captured
     * @param apis the keys of the APIs whose requests and responses are captured
     * @param newer see {@link NewerVersions}
     */
    public record Selection(Set<String> proxies, Set<Short> apis, List<NewerVersions.Definition> newer) {
        public static final Selection NOTHING = new Selection(Set.of(), Set.of(), List.of());
    }

    /**
     * The functions that an engine calls for each event. A reader in another process cannot supply any.
     *
     * @param marker returns any number to store with the event
     * @param listener runs on the event loop after the event was queued, and must not throw
     */
    public record Context(LongSupplier nanoTime, LongSupplier marker, Runnable listener, Preview preview) {
        public static final Context REMOTE = new Context(System::nanoTime, () -> 0, () -> {});

        /** Creates a context without a preview. */
        public Context(LongSupplier nanoTime, LongSupplier marker, Runnable listener) {
            this(nanoTime, marker, listener, new Preview() {});
        }
    }

    /** Sees captured frames before any toxic does, on the event loop. Its methods must not throw. */
    public interface Preview {
        /** Returns whether the traffic of a proxy should be shown now. */
        default boolean isActive(String proxy) {
            return false;
        }

        /** Returns whether a frame that waits at a proxy must not be delivered before its futures complete. */
        default boolean isExact(String proxy) {
            return false;
        }

        /**
         * Returns the futures for which a frame, given without its size prefix, must wait at its link. If one completes
         * with {@code DROPPED}, the connection is closed instead of delivering the frame.
         */
        default List<CompletableFuture<FrameHandling>> arrived(
                String proxy, long connection, boolean request, ByteBuffer frame) {
            return List.of();
        }

        /**
         * Like {@link #arrived}, for a proxy that is not captured and may carry any protocol. A request is what the
         * client has sent at one time, and its response the first bytes from the server after it.
         */
        default List<CompletableFuture<FrameHandling>> arrivedUnparsed(String proxy, boolean request) {
            return List.of();
        }
    }

    private final ArrayDeque<CapturedEvent> queue = new ArrayDeque<>();
    private volatile Selection selection = Selection.NOTHING;
    private volatile Context context = Context.REMOTE;
    private volatile NewerVersions newerVersions = NewerVersions.NONE;
    private volatile long queuedBytes;
    private long drainedNanos;
    private long connections;
    private long batches;
    private boolean overflowed;

    /** Starts capturing the connections that are opened from now on. */
    public synchronized void start(Selection newSelection, Context newContext) {
        context = newContext;
        newerVersions = new NewerVersions(newSelection.newer());
        drainedNanos = newContext.nanoTime().getAsLong();
        selection = newSelection;
    }

    NewerVersions newerVersions() {
        return newerVersions;
    }

    Preview preview() {
        return context.preview();
    }

    boolean selectsProxy(String proxy) {
        return selection.proxies().contains(proxy);
    }

    boolean selectsApi(short apiKey) {
        return selection.apis().contains(apiKey);
    }

    synchronized long nextConnection() {
        return connections++;
    }

    /** Returns whether the links must wait for the reader. The frames that they have already read are still queued. */
    boolean isFull() {
        return queuedBytes > CAPACITY_BYTES && hasReader();
    }

    private synchronized boolean hasReader() {
        overflowed |= context.nanoTime().getAsLong() - drainedNanos > READER_TIMEOUT_NANOS;
        if (overflowed) {
            selection = Selection.NOTHING;
        }
        return !overflowed;
    }

    /** Stops capturing for good, because the reader has failed or ended. */
    @Override
    public synchronized void abandon() {
        overflowed = true;
        selection = Selection.NOTHING;
        queue.clear();
        queuedBytes = 0;
    }

    void add(
            CapturedEvent.Kind kind,
            String proxy,
            long connection,
            long frame,
            FrameHandling handling,
            List<Integer> injectedParts,
            int size,
            ByteBuffer bytes) {
        synchronized (this) {
            if (overflowed) {
                return;
            }
            long marker = context.marker().getAsLong();
            long timeNanos = context.nanoTime().getAsLong();
            queue.add(new CapturedEvent(
                    kind, timeNanos, marker, proxy, connection, frame, handling, injectedParts, size, bytes));
            queuedBytes += cost(bytes);
        }
        context.listener().run();
    }

    @Override
    public boolean isInProcess() {
        return true;
    }

    @Override
    public synchronized CaptureBatch drain() {
        List<CapturedEvent> events = new ArrayList<>();
        long remainingBytes = Math.max(0, queuedBytes - BATCH_BYTES);
        while (queuedBytes > remainingBytes) {
            CapturedEvent oldest = queue.remove();
            queuedBytes -= cost(oldest.bytes());
            events.add(oldest);
        }
        long nowNanos = context.nanoTime().getAsLong();
        drainedNanos = nowNanos;
        long untilNanos = queue.isEmpty() ? nowNanos : queue.element().timeNanos();
        return new CaptureBatch(batches++, nowNanos, untilNanos, overflowed && queue.isEmpty(), events);
    }

    private static long cost(ByteBuffer bytes) {
        return EVENT_OVERHEAD_BYTES + (long) bytes.capacity();
    }
}
