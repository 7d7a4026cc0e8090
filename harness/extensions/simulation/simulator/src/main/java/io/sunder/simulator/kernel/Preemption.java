package io.sunder.simulator.kernel;

import io.sunder.simulator.hooks.Fiber;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Holds the threads of a process at a few code sites, so that other threads overtake them. A site is a lock acquisition
 * or an access to a volatile field or an atomic variable. The seed chooses the sites.
 *
 * <p>Sites are chosen, not executions, so that rarely executed code is as likely to be preempted as hot code (Erickson
 * et al., "Effective Data-Race Detection for the Kernel", 2010). After a hold, a site rests for a multiple of its
 * length. A cold site therefore holds almost every thread that reaches it, and a hot site only a few. In a focus, the
 * rest shrinks with the share of the sites, so that a focus on all sites holds its threads every time.
 */
public final class Preemption {
    /** The mean ratio of a site's rest to its hold. */
    private static final int REST_FACTOR = 20;

    private static final int MAX_TO_MIN_HOLD = 10;

    /**
     * How much a process is preempted.
     *
     * @param siteShare the share of all sites that are chosen, from 0 to 1; a larger share includes the same sites
     * @param maxHold the maximum time for which a thread is held
     */
    public record Intensity(double siteShare, Duration maxHold) {
        public static final Intensity NONE = new Intensity(0, Duration.ZERO);

        private long threshold() {
            return (long) (siteShare * (1L << Integer.SIZE));
        }
    }

    /** Receives each hold, on the thread that is about to be held. */
    @FunctionalInterface
    public interface Listener {
        void holding(int site, Duration hold);
    }

    private final SplittableRandom random;
    private final Map<Integer, Long> restsUntilNanos = new HashMap<>();
    private Intensity intensity = Intensity.NONE;
    private Listener listener = (site, hold) -> {};
    private List<PreemptionFocus> focuses = List.of();
    private long threshold;
    private long holds;

    Preemption(SplittableRandom random) {
        this.random = random;
    }

    /** Called by rewritten code before each site. {@code site} is a hash of its position. */
    public static void reach(int site) {
        if (Fiber.running() instanceof SimulatedThread thread
                && thread.isolation().isPreemptible()) {
            Preemption preemption = thread.process().preemption();
            long rank = ((site + thread.process().simulation().siteSalt()) * 0x9E3779B97F4A7C15L) >>> Integer.SIZE;
            if (!preemption.focuses.isEmpty()) {
                preemption.holdIfInFocus(thread, site, rank);
            }
            if (rank < preemption.threshold) {
                preemption.hold(thread, site, preemption.intensity, REST_FACTOR, preemption.listener);
            }
            thread.spin(BusyLoop.Work.SHARED_ACCESS);
        }
    }

    private void holdIfInFocus(SimulatedThread thread, int site, long rank) {
        for (PreemptionFocus focus : focuses) {
            if (rank < focus.intensity().threshold() && focus.includes(thread, site)) {
                // Callers share sites, and one that rests after the first caller would never hold the second.
                double restFactor = REST_FACTOR * (1 - focus.intensity().siteShare());
                hold(thread, site, focus.intensity(), restFactor, focus.listener());
            }
        }
    }

    private void hold(SimulatedThread thread, int site, Intensity intensity, double restFactor, Listener listener) {
        long nowNanos = thread.process().simulation().nowNanos();
        if (nowNanos < restsUntilNanos.getOrDefault(site, 0L)) {
            return;
        }
        long maxNanos = Math.max(MAX_TO_MIN_HOLD, intensity.maxHold().toNanos());
        long holdNanos = RandomStreams.logUniform(random, maxNanos / MAX_TO_MIN_HOLD, maxNanos);
        restsUntilNanos.put(site, nowNanos + holdNanos + random.nextLong(1 + (long) (2 * restFactor * holdNanos)));
        holds++;
        listener.holding(site, Duration.ofNanos(holdNanos));
        thread.delayIfPossible(holdNanos);
    }

    public Intensity intensity() {
        return intensity;
    }

    public void setIntensity(Intensity intensity) {
        this.intensity = intensity;
        this.threshold = intensity.threshold();
    }

    /** Replaces the focuses, which apply in addition to the intensity. */
    public void setFocuses(List<PreemptionFocus> focuses) {
        this.focuses = List.copyOf(focuses);
    }

    public void setListener(Listener listener) {
        this.listener = listener;
    }

    /** Returns how often a thread has been held. */
    public long holds() {
        return holds;
    }
}
