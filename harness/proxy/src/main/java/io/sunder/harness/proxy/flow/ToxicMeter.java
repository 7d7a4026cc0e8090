package io.sunder.harness.proxy.flow;

import io.sunder.harness.proxy.flow.EngineMetrics.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/** The counters of one toxic, across all connections. Thread-safe. */
public final class ToxicMeter {
    /** Bytes that have entered the toxic. */
    public final LongAdder entered = new LongAdder();

    /** Bytes that the toxic currently holds. */
    public final LongAdder held = new LongAdder();

    /** Connections that the toxic closed or reset, or whose close it delayed. */
    public final LongAdder affectedConnections = new LongAdder();

    /** Connections that cannot be parsed as frames. */
    final LongAdder unreadable = new LongAdder();

    /** Frames that match a Kafka-aware toxic, whether or not it acts on them. */
    final AtomicLong framesMatched = new AtomicLong();

    final LongAdder framesAffected = new LongAdder();
    private final LongAdder framesAbandoned = new LongAdder();
    private final LongAccumulator maxWaitNanos = new LongAccumulator(Math::max, 0);
    private final Set<FrameQueue.Gate> waiting = ConcurrentHashMap.newKeySet();

    void startWait(FrameQueue.Gate gate) {
        waiting.add(gate);
    }

    /** Ends a frame's wait. {@code delivered} is false if the receiver disconnected first. */
    void endWait(FrameQueue.Gate gate, boolean delivered) {
        if (waiting.remove(gate)) {
            maxWaitNanos.accumulate(gate.waitedNanos());
            if (!delivered) {
                framesAbandoned.increment();
            }
        }
    }

    private long maxWaitMs() {
        long maxNanos = waiting.stream().mapToLong(FrameQueue.Gate::waitedNanos).reduce(maxWaitNanos.get(), Math::max);
        return TimeUnit.NANOSECONDS.toMillis(maxNanos);
    }

    /** Returns the counters under the given labels, including the frame counters if {@code onFrames} is true. */
    public List<Sample> samples(Map<String, String> labels, boolean onFrames) {
        Map<String, Long> counted = new HashMap<>(Map.of(
                "entered_bytes_total", entered.sum(),
                "held_bytes", held.sum(),
                "affected_connections_total", affectedConnections.sum()));
        if (onFrames) {
            counted.putAll(Map.of(
                    "frames_matched_total", framesMatched.get(),
                    "frames_affected_total", framesAffected.sum(),
                    "frames_waiting", (long) waiting.size(),
                    "frames_abandoned_total", framesAbandoned.sum(),
                    "frame_longest_wait_milliseconds", maxWaitMs(),
                    "unreadable_connections_total", unreadable.sum()));
        }
        return counted.entrySet().stream()
                .map(each -> new Sample("sunder_toxic_" + each.getKey(), labels, each.getValue()))
                .toList();
    }
}
