package io.sunder.harness.proxy.flow;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The named wires of an engine. Connections take turns on a wire, in the order in which they ask. Thread-safe. */
public final class SharedWires {
    private static final long FORGOTTEN_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Wire> wires = new HashMap<>();

    private static final class Wire {
        private long busyUntilNanos;
        private long unreportedNanos;

        Wire(long nowNanos) {
            this.busyUntilNanos = nowNanos;
        }
    }

    /** Reserves the first free time on a wire from {@code startNanos} on, and returns its end. */
    public synchronized long reserve(String name, long startNanos, long costNanos) {
        Wire wire = occupy(name, startNanos, costNanos);
        wire.unreportedNanos += costNanos;
        return wire.busyUntilNanos;
    }

    /**
     * Lets several engines share wires. Occupies each wire for the nanoseconds that the others have used, and returns
     * those that this engine has reserved since the last call.
     */
    public synchronized Map<String, Long> exchange(Map<String, Long> usedElsewhere, long nowNanos) {
        usedElsewhere.forEach((name, nanos) -> occupy(name, nowNanos, nanos));
        Map<String, Long> usedHere = new TreeMap<>();
        wires.forEach((name, wire) -> {
            if (wire.unreportedNanos > 0) {
                usedHere.put(name, wire.unreportedNanos);
                wire.unreportedNanos = 0;
            }
        });
        return usedHere;
    }

    private Wire occupy(String name, long startNanos, long costNanos) {
        if (!wires.containsKey(name)) {
            wires.values().removeIf(idle -> startNanos - idle.busyUntilNanos > FORGOTTEN_AFTER_NANOS);
        }
        Wire wire = wires.computeIfAbsent(name, any -> new Wire(startNanos));
        wire.busyUntilNanos = Math.max(wire.busyUntilNanos, startNanos) + costNanos;
        return wire;
    }
}
