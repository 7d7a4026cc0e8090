package io.sunder.harness.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.Injection;
import io.sunder.histories.history.FaultEffects;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of one scheduled fault: waiting, on, over. Every step writes its event, and the heal comes in any
 * case, even where the begin failed half-way. A heal that fails leaves it unhealed, to be tried again. Thread-safe; steps that
 * come at the wrong time do nothing.
 */
final class ScheduledFault {
    private enum Phase {
        WAITING,
        ON,
        UNHEALED,
        OVER
    }

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledFault.class);

    private final FaultSpec spec;
    private final BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> preparation;
    private final FaultScheduler.EventLog log;
    private final Supplier<Duration> elapsed;
    /** The same draws each time, so that how often it had to be tried decides nothing. */
    private final Supplier<RandomGenerator> random;

    private Phase phase = Phase.WAITING;
    private @Nullable Prepared prepared;
    private Duration began = Duration.ZERO;
    private @Nullable Duration ended;
    private @Nullable String witness;

    /** Nobody sees a step before it is written down: else a fault that waits for it may stand before it in the history. */
    private final Object telling = new Object();

    private @Nullable String missed;
    private @Nullable String unhealed;
    private volatile @Nullable String trigger;
    private volatile boolean neverBegan;
    private final CountDownLatch begun = new CountDownLatch(1);
    /** What others see without waiting for a step that takes long, such as the restart of a node. */
    private volatile Optional<StruckFault> snapshot = Optional.empty();

    ScheduledFault(
            FaultSpec spec,
            BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> preparation,
            FaultScheduler.EventLog log,
            Supplier<Duration> elapsed,
            Supplier<RandomGenerator> random) {
        this.spec = spec;
        this.preparation = preparation;
        this.log = log;
        this.elapsed = elapsed;
        this.random = random;
    }

    FaultSpec spec() {
        return spec;
    }

    /** Remembers which event of the run lets it begin, and when that came. */
    void triggeredBy(String words) {
        trigger = words;
    }

    boolean isTriggered() {
        return trigger != null;
    }

    /** Whether it was given up before it struck. */
    boolean neverBegan() {
        return neverBegan;
    }

    /**
     * Strikes if its targets can be named now.
     *
     * @return false while a role that it names is played by nobody: try again
     */
    synchronized boolean strike() {
        if (phase != Phase.WAITING) {
            return true;
        }
        Optional<Prepared> ready;
        try {
            ready = preparation.apply(spec.fault(), random);
        } catch (RuntimeException e) {
            giveUp("could not be prepared: " + e.getMessage());
            return true;
        }
        if (ready.isEmpty()) {
            return false;
        }
        prepared = ready.get();
        Injection striking = ready.get().injection();
        phase = Phase.ON;
        began = elapsed.get();
        try {
            String why = trigger;
            Map<String, Object> beginning =
                    new LinkedHashMap<>(Map.of("does", striking.does().json()));
            if (why != null) {
                beginning.put("trigger", why);
            }
            write("begin", beginning);
            begin(striking);
        } finally {
            begun.countDown();
        }
        return true;
    }

    private void begin(Injection striking) {
        try {
            striking.begin();
        } catch (RuntimeException e) {
            missed = "could not strike: " + e.getMessage();
            publish();
        }
    }

    /** Waits until it has struck, or was given up. */
    void awaitBegun() throws InterruptedException {
        begun.await();
    }

    /** Gives up on a fault whose targets could not be named in time: it is over, without a witness. */
    synchronized void giveUp(String reason) {
        if (phase == Phase.WAITING) {
            phase = Phase.OVER;
            neverBegan = true;
            began = elapsed.get();
            ended = began;
            missed = reason;
            try {
                write("begin", Map.of("does", FaultEffects.NONE.json()));
                write("end", outcome());
            } finally {
                begun.countDown();
            }
        }
    }

    /** Lets a fault that has not begun be, without a word in the history; returns whether it had not. */
    synchronized boolean callOff(String reason) {
        if (phase != Phase.WAITING) {
            return false;
        }
        phase = Phase.OVER;
        neverBegan = true;
        began = elapsed.get();
        ended = began;
        missed = reason;
        publish();
        begun.countDown();
        return true;
    }

    /** Looks whether there is proof by now that the fault took effect; writes it the first time. */
    synchronized void look() {
        Injection on = injection();
        if (phase == Phase.ON && on != null) {
            take(proof(on));
        }
    }

    /** Whether the fault is on, but has nothing left to do. */
    synchronized boolean isDone() {
        Injection on = injection();
        return phase == Phase.ON && on != null && on.isDone();
    }

    /** Who can't say whether a fault took effect has no proof; the fault goes on all the same. */
    private static Optional<String> proof(Injection on) {
        try {
            return on.witness();
        } catch (RuntimeException e) {
            LOG.warn("no witness could be had", e);
            return Optional.empty();
        }
    }

    private void take(Optional<String> proof) {
        boolean first = witness == null;
        proof.ifPresent(words -> {
            witness = words;
            if (first) {
                write("witness", Map.of("witness", words));
            }
        });
    }

    /** Heals a fault that is on or could not be healed before, whatever goes wrong in writing about it. */
    synchronized void end() {
        Injection on = injection();
        if ((phase != Phase.ON && phase != Phase.UNHEALED) || on == null) {
            return;
        }
        try {
            look();
        } finally {
            heal(on);
        }
        if (phase == Phase.OVER) {
            conclude(on);
        }
    }

    /** Whether a heal has failed, and none has come to its end since. */
    synchronized boolean isUnhealed() {
        return phase == Phase.UNHEALED;
    }

    /** Lets a fault that can't be healed be; its end says so. */
    synchronized void abandon() {
        Injection on = injection();
        if (phase == Phase.UNHEALED && on != null) {
            phase = Phase.OVER;
            conclude(on);
        }
    }

    private void conclude(Injection on) {
        // Some effects, a delay for one, can be counted in full only when they are over; others tell more then.
        take(proof(on));
        on.problem().ifPresent(words -> missed = words);
        ended = elapsed.get();
        write("end", outcome());
    }

    /** What went wrong is an error, except that a fault that the run can do without may miss. */
    private Map<String, Object> outcome() {
        Map<String, Object> outcome = new LinkedHashMap<>();
        Optional.ofNullable(witness).ifPresent(words -> outcome.put("witness", words));
        Optional.ofNullable(missed).ifPresent(words -> outcome.put(spec.optional() ? "note" : "error", words));
        Optional.ofNullable(unhealed).ifPresent(words -> outcome.put("error", words));
        return outcome;
    }

    private void heal(Injection on) {
        try {
            on.heal();
            unhealed = null;
            phase = Phase.OVER;
        } catch (RuntimeException e) {
            LOG.warn("the fault {} could not be healed", spec.id(), e);
            unhealed = "could not be healed: " + e.getMessage();
            phase = Phase.UNHEALED;
        }
    }

    /** The fault as it was up to now; empty if it never began. */
    Optional<StruckFault> struck() {
        synchronized (telling) {
            return snapshot;
        }
    }

    private void publish() {
        snapshot = Optional.of(new StruckFault(
                spec.id(),
                spec.fault().word(),
                Optional.ofNullable(trigger),
                Optional.ofNullable(prepared).map(Prepared::fault),
                targets(),
                began,
                Optional.ofNullable(ended),
                Optional.ofNullable(witness),
                Optional.ofNullable(unhealed == null ? missed : unhealed)));
    }

    private @Nullable Injection injection() {
        return prepared == null ? null : prepared.injection();
    }

    private List<String> targets() {
        Injection striking = injection();
        return striking == null ? List.of() : striking.targets();
    }

    private void write(String step, Map<String, Object> more) {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("id", spec.id());
        value.put("targets", targets());
        value.put("phase", step);
        if (spec.optional()) {
            value.put("optional", true);
        }
        value.putAll(more);
        synchronized (telling) {
            publish();
            log.record(spec.fault().word(), value);
        }
    }
}
