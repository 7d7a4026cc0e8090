package io.sunder.harness.link;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells each engine how much the others have used of the bandwidth that they share. In containers, the links to one
 * node begin in different engines. The limit then holds on average, and a burst can exceed it for one interval.
 */
final class BandwidthExchange implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BandwidthExchange.class);
    private static final long INTERVAL_MS = 100;

    /** For each engine, the nanoseconds on each wire of which it has not been told yet. */
    private final Map<EngineApi, Map<String, Long>> untold = new HashMap<>();

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("sunder-bandwidth").daemon().factory());

    /** Starts the exchange, which is idle unless it is {@code needed}. */
    BandwidthExchange(List<EngineApi> engines, BooleanSupplier needed) {
        engines.forEach(engine -> untold.put(engine, new HashMap<>()));
        Runnable round = () -> {
            if (needed.getAsBoolean()) {
                engines.forEach(this::exchangeWith);
            }
        };
        var _ = timer.scheduleWithFixedDelay(round, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void exchangeWith(EngineApi engine) {
        try {
            Map<String, Long> used = engine.exchangeBandwidth(untold.getOrDefault(engine, Map.of()));
            untold.values().forEach(debts -> used.forEach((wire, nanos) -> debts.merge(wire, nanos, Long::sum)));
            untold.put(engine, new HashMap<>());
        } catch (IOException e) {
            // The next round repeats it. If the engine has died, the heal fails.
            LOG.warn("an engine cannot be told of shared bandwidth", e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
