package io.sunder.harness.link.trace;

import io.sunder.harness.broker.metadata.MetadataDecoder;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.CapturedEvent;
import io.sunder.harness.proxy.frame.FrameCapture;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.trace.TraceSummary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the traffic of a cluster from its start, and writes a trace for each run on it. A failure ends the trace with
 * its reason, and never affects the traffic. Thread-safe.
 */
public final class TraceRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TraceRecorder.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Enough polls to empty the queue of an engine. */
    private static final int MAX_POLLS = 32;

    /** The sender and the receiver of a connection's requests. */
    record Route(String from, String to) {
        Route reversed() {
            return new Route(to, from);
        }
    }

    /** A metadata log, and when a broker can first act on one of its records. */
    public record MetadataLog(MetadataDecoder decoder, Visibility visibility) {
        /** The earliest moment at which a record can have an effect. */
        public enum Visibility {
            /** After a link has shown that it is committed: each broker fetches the log through the links. */
            COMMITTED,
            /** After a link has carried it to another voter: a broker shares the process of the active controller. */
            REPLICATED,
            /** At once: that controller may also be the only voter. */
            APPENDED
        }
    }

    /** Where the frames are decoded and written. */
    public enum Mode {
        /** On a thread of the recorder, so that the links do not wait. */
        BACKGROUND,
        /** On the links' threads. In a simulation that takes no time, and another thread would change the schedule. */
        INLINE
    }

    /**
     * The history that is recorded with a trace.
     *
     * @param identity its name in the header of the trace
     * @param originNanos the time at which its clock is zero
     * @param events returns the number of its events so far, without blocking
     * @param onCompleted records the checksum of the completed trace in it
     * @param onLoss tells the user of a gap or an early end, which the trace itself records
     * @param onUnwritable records why there is no complete file
     */
    public record TracedHistory(
            String identity,
            long originNanos,
            LongSupplier events,
            Consumer<String> onCompleted,
            Consumer<String> onLoss,
            Consumer<String> onUnwritable) {}

    /** The trace of one run. */
    public interface Recording extends AutoCloseable {
        /** Completes the trace. Idempotent. */
        @Override
        void close();
    }

    private final TopicNames names = new TopicNames();
    private final EventFeed feed = new EventFeed();
    private final Map<String, Route> routes = new HashMap<>();
    private final Set<String> exactProxies = ConcurrentHashMap.newKeySet();
    private final LongSupplier nanoTime;
    private Optional<TrafficDecoder> decoder = Optional.empty();
    private Optional<CaptureMerger> merger = Optional.empty();
    private Optional<ScheduledExecutorService> thread = Optional.empty();
    private Optional<TraceOutput> output = Optional.empty();
    private String stopReason = "the scenario's trace-limit-mb is 0";
    private volatile LongSupplier nextEvent = () -> 0;
    private volatile boolean hasRemoteEngines;
    private InstanceActivity activity = new InstanceActivity();
    private Optional<InstanceRequests> requests = Optional.empty();
    private long originNanos;
    private boolean failed;

    /** Creates a recorder that records nothing until it is started. {@code nanoTime} is the clock of the histories. */
    public TraceRecorder(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Starts following the links of a mesh, which must not have connections yet.
     *
     * @param metadata the target's metadata log, if its format is known
     * @param newer the versions of messages that only the target has
     */
    public synchronized void start(LinkMesh mesh, Optional<MetadataLog> metadata, NewerVersions newer, Mode mode) {
        Map<String, LinkId> proxies = mesh.proxies();
        proxies.forEach((name, link) -> routes.put(name, new Route(link.from(), link.to())));
        proxies.entrySet().stream()
                .filter(proxy -> proxy.getValue().isFromInstance())
                .map(Map.Entry::getKey)
                .forEach(exactProxies::add);
        TrafficDecoder traffic = new TrafficDecoder(names, metadata, feed, newer);
        activity = traffic.activity();
        requests = Optional.of(new InstanceRequests(mesh, names, newer));
        boolean hasInstances = proxies.values().stream()
                .anyMatch(link -> InstanceNames.number(link.from()).isPresent());
        LongSupplier marker = () -> nextEvent.getAsLong();
        Runnable listener = mode == Mode.INLINE ? this::poll : this::pollForSubscribers;
        if (proxies.isEmpty()) {
            stopReason = "the run has no links";
            return;
        }
        try {
            List<CaptureSource> sources = mesh.capture(
                    new FrameCapture.Selection(proxies.keySet(), traffic.apiKeys(hasInstances), newer.definitions()),
                    new FrameCapture.Context(nanoTime, marker, listener, new FeedPreview(requests.get())));
            hasRemoteEngines = sources.size() > 1;
            decoder = Optional.of(traffic);
            merger = Optional.of(new CaptureMerger(sources, nanoTime, marker, this::accept));
            if (mode == Mode.BACKGROUND) {
                startThread();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void startThread() {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("sunder-trace").factory());
        var _ = executor.scheduleWithFixedDelay(this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        thread = Optional.of(executor);
    }

    /** Returns the names of the APIs whose messages a trace has. */
    public static List<String> recordedApis() {
        return new MessageDecoder(new TopicNames(), NewerVersions.NONE)
                .apiKeys().stream().map(key -> ApiKeys.forId(key).name).sorted().toList();
    }

    /** Returns what the instances of an application have done since the recorder was started. */
    public synchronized InstanceActivity instanceActivity() {
        poll();
        return activity;
    }

    /** Returns the requests of the instances, unless the recorder has not been started. */
    public synchronized Optional<InstanceRequests> instanceRequests() {
        return requests;
    }

    /** Returns why no traffic is being followed; empty if it is. */
    public synchronized Optional<String> whyStopped() {
        return decoder.isPresent() ? Optional.empty() : Optional.of(stopReason);
    }

    /** Passes the events from now on to a subscriber. They end with the trace, also at its size limit. */
    public synchronized EventFeed.Subscription subscribe(EventFeed.Subscriber subscriber) {
        poll();
        feed.add(subscriber);
        return () -> {
            synchronized (this) {
                feed.remove(subscriber);
            }
        };
    }

    /** A subscriber should not have to wait for the next poll of the recorder's thread, unless polls need requests. */
    private void pollForSubscribers() {
        if (feed.hasSubscribers() && !hasRemoteEngines) {
            poll();
        }
    }

    private final class FeedPreview implements FrameCapture.Preview {

        private final InstanceRequests instances;

        FeedPreview(InstanceRequests instances) {
            this.instances = instances;
        }

        @Override
        public boolean isActive(String proxy) {
            return (feed.hasSubscribers() && routes.containsKey(proxy)) || instances.watches(proxy);
        }

        @Override
        public boolean isExact(String proxy) {
            return exactProxies.contains(proxy) || instances.watches(proxy);
        }

        @Override
        public List<CompletableFuture<FrameHandling>> arrivedUnparsed(String proxy, boolean request) {
            return instances.watches(proxy) ? instances.arrivedUnparsed(proxy, request) : List.of();
        }

        @Override
        public List<CompletableFuture<FrameHandling>> arrived(
                String proxy, long connection, boolean request, ByteBuffer frame) {
            List<CompletableFuture<FrameHandling>> waits = new ArrayList<>();
            if (instances.watches(proxy)) {
                waits.addAll(instances.arrived(proxy, connection, request, frame.slice()));
            }
            if (feed.hasSubscribers()) {
                waits.addAll(showToFeed(proxy, connection, request, frame));
            }
            return waits;
        }

        /** An engine in this process is the first of its mesh. */
        private List<CompletableFuture<FrameHandling>> showToFeed(
                String proxy, long connection, boolean request, ByteBuffer frame) {
            if (request && !feed.awaits(ApiKeys.forId(frame.getShort(0)).name, true)) {
                return List.of();
            }
            synchronized (TraceRecorder.this) {
                poll();
                long merged = merger.map(all -> all.connection(0, connection)).orElse(connection);
                Route forward = Objects.requireNonNull(routes.get(proxy));
                Route route = request ? forward : forward.reversed();
                try {
                    return decoder.flatMap(traffic -> traffic.preview(merged, request, frame))
                            .map(body -> feed.arrived(route.from(), route.to(), body))
                            .orElse(List.of());
                } catch (RuntimeException malformed) {
                    // The trace gets a gap when the frame is recorded.
                    return List.of();
                }
            }
        }
    }

    /** Names topics for a target whose metadata log is not followed. */
    public void registerTopicIds(Map<String, String> idsByName) {
        idsByName.forEach((name, id) -> names.add(Uuid.fromString(id), name));
    }

    /**
     * Starts the trace of a run. If nothing can be recorded, the file has only the reason.
     *
     * @param limitBytes the compressed size at which the trace ends, unless the disk is nearly full before
     */
    public synchronized Recording begin(Path file, long limitBytes, TracedHistory history) {
        poll();
        TraceOutput out;
        try {
            out = new TraceOutput(file, limitBytes, history.identity(), history.onLoss());
        } catch (IOException e) {
            LOG.warn("the trace {} cannot be created", file, e);
            history.onUnwritable().accept("the trace cannot be created: " + IoReason.of(e));
            return () -> {};
        }
        output = Optional.of(out);
        originNanos = history.originNanos();
        merger.ifPresent(CaptureMerger::resetMarker);
        nextEvent = history.events();
        if (failed) {
            out.end(stopReason);
        } else {
            decoder.ifPresentOrElse(traffic -> traffic.begin(out), () -> out.absent(stopReason));
        }
        return () -> end(out, history);
    }

    /** Returns a copy of the lowest acknowledged offset of each partition that the current trace has writes to. */
    public synchronized SortedMap<String, Long> lowestAcknowledgedOffsets() {
        poll();
        return new TreeMap<>(output.map(TraceOutput::lowestAcknowledgedOffsets).orElseGet(Map::of));
    }

    private synchronized void end(TraceOutput out, TracedHistory history) {
        if (!output.equals(Optional.of(out))) {
            return;
        }
        nextEvent = () -> 0;
        poll();
        decoder.ifPresent(TrafficDecoder::end);
        output = Optional.empty();
        try {
            TraceSummary summary = out.close();
            history.onCompleted().accept(out.checksum());
            LOG.info("protocol trace: {}", summary.describe());
        } catch (IOException | RuntimeException e) {
            LOG.warn("the trace cannot be completed", e);
            history.onUnwritable().accept("the trace cannot be completed: " + e);
        }
    }

    private synchronized void poll() {
        try {
            for (int polls = 0; polls < MAX_POLLS && merger.isPresent(); polls++) {
                if (merger.get().poll()) {
                    return;
                }
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            fail(e);
        }
    }

    private void accept(CapturedEvent event, long connection, long timeNanos, long events) {
        Route route = Objects.requireNonNull(routes.get(event.proxy()));
        decoder.orElseThrow().accept(event, connection, route, timeNanos - originNanos, events);
    }

    /** Stops for good: without the lost frames, fetch sessions and metadata cannot be followed. */
    private void fail(Throwable problem) {
        LOG.warn("the protocol trace has stopped", problem);
        failed = true;
        stopReason = "the recording failed: " + (problem instanceof IOException ? problem.getMessage() : problem);
        decoder = Optional.empty();
        merger.ifPresent(CaptureMerger::abandon);
        merger = Optional.empty();
        try {
            output.ifPresent(out -> out.end(stopReason));
        } catch (RuntimeException again) {
            LOG.debug("the last entries of the trace are lost", again);
        }
    }

    /** Stops following the traffic. Call this before the engines stop. */
    @Override
    public synchronized void close() {
        merger.ifPresent(CaptureMerger::abandon);
        merger = Optional.empty();
        thread.ifPresent(ScheduledExecutorService::shutdown);
    }
}
