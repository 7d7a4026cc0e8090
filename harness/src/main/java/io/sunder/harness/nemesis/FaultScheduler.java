package io.sunder.harness.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.yaml.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries a schedule out: each fault begins and ends when it is due, and {@link #healAll} ends all of them. A heal that fails,
 * as that of a setting does while no controller answers, is tried again until {@link #close}.
 */
public final class FaultScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FaultScheduler.class);

    /** How long a fault waits for its roles to be played by somebody. */
    static final Duration ROLE_DEADLINE = Duration.ofSeconds(10);

    private static final long LOOK_MS = 100;
    private static final long TRIGGER_LOOK_MS = 50;
    private static final long HEAL_AGAIN_MS = 2000;
    private static final int THREADS = 4;
    private static final long HEAL_SECONDS = 30;
    private static final String NEVER_BEGAN = "the run ended before it began";

    private final List<ScheduledFault> faults;
    private final Function<FaultSpec, ScheduledFault> make;
    private final Roles roles;
    private final RunProgress progress;
    private final Supplier<Duration> elapsed;
    private final ScheduledThreadPoolExecutor threads;

    /** Where a fault's randomness comes from: the run's seed and the fault's own name, so that faults don't disturb each other. */
    @FunctionalInterface
    public interface RandomFor {
        /** A fresh generator, which draws the same each time. */
        RandomGenerator of(String faultId);
    }

    /** Where it writes what faults do; the run's history. */
    @FunctionalInterface
    public interface EventLog {
        /**
         * One event.
         *
         * @param kind the fault's name in histories
         * @param value JSON-able: {@code id}, {@code targets}, {@code phase} ({@code begin}, {@code witness} or {@code end});
         *     with a begin what the fault {@code does} to whom ({@link FaultEffects}); {@code witness} or {@code error} in words
         */
        void record(String kind, Map<String, Object> value);
    }

    /**
     * @param schedule the faults; those at the start are left to {@link StartFaults}
     * @param preparation makes them ready to strike when they are due; empty while a role is played by nobody ({@link
     *     FaultContext#prepare})
     * @param roles what conditions about partitions look at
     * @param progress what other conditions look at
     * @param log takes their events
     * @param elapsed time since the workload's start
     * @param random randomness by fault
     */
    public FaultScheduler(
            List<FaultSpec> schedule,
            BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> preparation,
            Roles roles,
            RunProgress progress,
            EventLog log,
            Supplier<Duration> elapsed,
            RandomFor random) {
        this.roles = roles;
        this.progress = progress;
        this.elapsed = elapsed;
        this.make = spec -> new ScheduledFault(spec, preparation, log, elapsed, () -> random.of(spec.id()));
        this.faults = new CopyOnWriteArrayList<>(
                schedule.stream().filter(spec -> !spec.atStart()).map(make).toList());
        this.threads = new ScheduledThreadPoolExecutor(THREADS, task -> {
            Thread thread = new Thread(task, "nemesis");
            thread.setDaemon(true);
            return thread;
        });
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Sets all faults on their way. */
    public void start() {
        for (ScheduledFault fault : faults) {
            if (fault.spec().anchor() instanceof Anchor.On on) {
                // Rounded up: what is seen a moment too early would not be what was asked for.
                Duration wait = on.notBefore().minus(elapsed.get()).plusNanos(999_999);
                after(
                        Math.max(0, wait.toMillis()),
                        () -> await(fault, on, on.condition().watch(new Condition.Seen(roles, progress, this::began))));
            } else {
                Duration at = ((Anchor.At) fault.spec().anchor()).time();
                begin(fault, at.minus(elapsed.get()));
            }
        }
    }

    /**
     * Strikes at once with a fault that is not in the schedule, whatever its anchor says, and returns when it has struck. It
     * goes on as any other does: witness and end are written down, and it is healed in any case.
     *
     * @return the fault with its targets resolved
     * @throws FaultException if it could not strike: nobody plays the role that it aims at, or its begin failed
     * @throws IllegalArgumentException if there is a fault of this id already
     */
    public StruckFault strike(FaultSpec spec) throws InterruptedException {
        ScheduledFault fault = make.apply(spec);
        synchronized (this) {
            if (faults.stream().anyMatch(one -> one.spec().id().equals(spec.id()))) {
                throw new IllegalArgumentException("there is a fault '" + spec.id() + "' already");
            }
            faults.add(fault);
        }
        begin(fault, Duration.ZERO);
        if (threads.isShutdown()) {
            fault.giveUp(NEVER_BEGAN);
        }
        fault.awaitBegun();
        StruckFault struck = struck(spec.id()).orElseThrow();
        if (struck.problem().isPresent()) {
            throw new FaultException("the fault " + spec.id() + " (" + struck.kind() + ") "
                    + struck.problem().get());
        }
        return struck;
    }

    /** Heals a fault that is on, at once; no effect on one that is not. Returns when it is healed, as far as it can be. */
    public void heal(String id) {
        faults.stream().filter(fault -> fault.spec().id().equals(id)).forEach(this::end);
    }

    private void end(ScheduledFault fault) {
        fault.end();
        if (fault.isUnhealed()) {
            after(HEAL_AGAIN_MS, () -> end(fault));
        }
    }

    private void begin(ScheduledFault fault, Duration in) {
        after(Math.max(0, in.toMillis()), () -> strike(fault, elapsed.get().plus(ROLE_DEADLINE)));
    }

    /** Looks until the condition holds, its time is over, or it can't hold any more. */
    private void await(ScheduledFault fault, Anchor.On on, Condition.Watch watch) {
        Optional<String> seen = look(watch);
        if (seen.isPresent()) {
            fault.triggeredBy(seen.get() + " at " + DurationText.format(elapsed.get()));
            begin(fault, on.delay());
        } else if (on.awaitedFault().filter(this::neverBegan).isPresent()) {
            fault.giveUp("its trigger never came: " + on.condition() + ", which did not begin");
        } else if (elapsed.get().compareTo(on.within()) > 0) {
            fault.giveUp(neverCame(on));
        } else {
            after(TRIGGER_LOOK_MS, () -> await(fault, on, watch));
        }
    }

    private static String neverCame(Anchor.On on) {
        return "its trigger never came: " + on.condition() + " within " + DurationText.format(on.within());
    }

    /** A look that fails, since a broker gives no sensible answer, is a look in vain: the deadline still holds. */
    private static Optional<String> look(Condition.Watch watch) {
        try {
            return watch.look();
        } catch (RuntimeException e) {
            LOG.warn("the trigger could not be looked at", e);
            return Optional.empty();
        }
    }

    private Optional<StruckFault> began(String fault) {
        return struck(fault).filter(one -> !neverBegan(fault));
    }

    private boolean neverBegan(String id) {
        return faults.stream().anyMatch(fault -> fault.spec().id().equals(id) && fault.neverBegan());
    }

    private Optional<StruckFault> struck(String fault) {
        return struck().stream().filter(one -> one.id().equals(fault)).findFirst();
    }

    private void strike(ScheduledFault fault, Duration deadline) {
        if (fault.strike()) {
            // The end is set first: whatever looking for a witness runs into, the fault is healed on time.
            after(fault.spec().lasts().toMillis(), () -> end(fault));
            watch(fault);
        } else if (elapsed.get().compareTo(deadline) > 0) {
            fault.giveUp("nobody played the role that it aims at within " + DurationText.format(ROLE_DEADLINE));
        } else {
            after(LOOK_MS, () -> strike(fault, deadline));
        }
    }

    private void watch(ScheduledFault fault) {
        fault.look();
        if (fault.isDone()) {
            end(fault);
        }
        if (fault.struck().flatMap(StruckFault::ended).isEmpty()) {
            after(LOOK_MS, () -> watch(fault));
        }
    }

    private void after(long ms, Runnable task) {
        try {
            // Nobody waits for the result; healAll() ends what is left.
            var unused = threads.schedule(task, ms, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // healAll() came in between: nothing new begins.
            return;
        }
    }

    /**
     * Calls off what has not begun, since somebody ends the run early: that is nobody's failure, and no fault of the history.
     * {@link #healAll} has to follow.
     *
     * @return the ids of those faults that the run can't do without, in the schedule's order
     */
    public List<String> callOff() {
        // Else others would begin while this waits for one that is just striking.
        threads.shutdown();
        return faults.stream()
                .filter(fault -> fault.callOff("the run was stopped before it began"))
                .filter(fault -> !fault.spec().optional())
                .map(fault -> fault.spec().id())
                .toList();
    }

    /**
     * Lets nothing new begin and heals whatever is on; a fault that did not begin is written down as one without effect.
     * Returns when all is healed, as far as it can be by now: what could not is tried again when this is called again.
     */
    public void healAll() {
        threads.shutdown();
        List<RuntimeException> failures = new ArrayList<>();
        faults.forEach(fault -> attempt(fault::end, failures));
        try {
            // A fault may have been striking just then; it must not outlive this either.
            if (!threads.awaitTermination(HEAL_SECONDS, TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
        faults.stream().filter(fault -> !fault.isUnhealed()).forEach(fault -> attempt(fault::end, failures));
        faults.forEach(fault -> attempt(() -> fault.giveUp(whyNot(fault)), failures));
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private static String whyNot(ScheduledFault fault) {
        return fault.spec().anchor() instanceof Anchor.On on && !fault.isTriggered() ? neverCame(on) : NEVER_BEGAN;
    }

    /** One fault's failure must not keep the others from being healed. */
    private static void attempt(Runnable step, List<RuntimeException> failures) {
        try {
            step.run();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /** All faults that have begun, in the schedule's order. */
    public List<StruckFault> struck() {
        return faults.stream()
                .map(ScheduledFault::struck)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Heals whatever is on, and lets be what can't be healed; {@link StruckFault#problem} tells what that is. */
    @Override
    public void close() {
        List<RuntimeException> failures = new ArrayList<>();
        attempt(this::healAll, failures);
        faults.forEach(fault -> attempt(fault::abandon, failures));
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
