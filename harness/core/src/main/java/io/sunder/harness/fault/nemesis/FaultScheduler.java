package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Roles;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NemesisEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Executes a schedule. Each fault runs on its own thread ({@link ScheduledFault}), so a slow injection or heal never
 * delays another fault. Thread-safe.
 */
public final class FaultScheduler implements AutoCloseable {
    private final List<ScheduledFault> scheduled;
    /** The scheduled faults, followed by those that were injected manually. */
    private final List<ScheduledFault> faults;

    private final Function<FaultSpec, ScheduledFault> factory;
    private final Optional<StepSequence> steps;
    private final NemesisClock clock;
    private volatile boolean stopped;

    /** Receives the events of faults for the run's history. */
    @FunctionalInterface
    public interface EventLog {
        void record(FaultEvent event);

        /** Records an event of the steps, such as the end of a wait. By default it is ignored. */
        default void note(NemesisEvent event) {}

        /** Returns the index that the next event of the history will get, or empty if events are recorded later. */
        default OptionalLong nextIndex() {
            return OptionalLong.empty();
        }
    }

    /**
     * Creates a scheduler. Nothing is injected before {@link #start}.
     *
     * @param schedule the faults and steps; those with {@code at: start} are left to {@link StartFaults}
     * @param preparation resolves a fault's targets when it is due; returns empty while no node has a required role
     * @param roles the cluster state for conditions about partitions
     * @param progress the workload state for the other conditions
     * @param log receives the faults' events
     * @param elapsed the time since the start of the workload
     * @param random returns a new generator for a fault id; equal ids give equal sequences
     */
    public FaultScheduler(
            List<? extends ScheduleEntry> schedule,
            BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> preparation,
            Roles roles,
            RunProgress progress,
            EventLog log,
            Supplier<Duration> elapsed,
            Function<String, RandomGenerator> random) {
        this(new NemesisClock(elapsed), schedule, preparation, roles, progress, log, random);
    }

    FaultScheduler(
            NemesisClock clock,
            List<? extends ScheduleEntry> schedule,
            BiFunction<Fault, Supplier<RandomGenerator>, Optional<Prepared>> preparation,
            Roles roles,
            RunProgress progress,
            EventLog log,
            Function<String, RandomGenerator> random) {
        this.clock = clock;
        Optional<RunState> run =
                Optional.of(new RunState(roles, progress, this::find, this::isWaiting, this::areAllHealed, clock));
        // Faults with the same trigger must draw the same nodes if its event does not occur.
        this.factory = spec -> new ScheduledFault(
                spec,
                watch -> preparation.apply(
                        watch.aim(spec.fault(), () -> random.apply("event")), () -> random.apply(spec.id())),
                run,
                log,
                clock);
        Schedule all = Schedule.of(schedule);
        this.scheduled = all.faults().stream()
                .filter(spec -> !spec.atStart())
                .map(factory)
                .toList();
        this.faults = new CopyOnWriteArrayList<>(scheduled);
        Map<String, ScheduledFault> byId = new LinkedHashMap<>();
        scheduled.forEach(fault -> byId.put(fault.spec().id(), fault));
        RunState ofSteps = new RunState(roles, progress, this::find, this::isWaiting, this::areAllEarlierHealed, clock);
        this.steps =
                all.hasSteps() ? Optional.of(new StepSequence(all.entries(), byId, ofSteps, log)) : Optional.empty();
    }

    /** Starts the schedule. A fault gets its thread only when it is due, because a schedule may have thousands. */
    public void start() {
        steps.ifPresent(StepSequence::start);
        Map<Boolean, List<ScheduledFault>> unobtrusive = scheduled.stream()
                .filter(fault -> !fault.spec().isStep())
                .sorted(Comparator.comparing(ScheduledFault::earliestStart))
                .collect(Collectors.partitioningBy(
                        fault -> fault.spec().effects().has(PossibleEffects.Trait.UNOBTRUSIVE)));
        clock.startThread(
                "nemesis",
                () -> unobtrusive.getOrDefault(false, List.of()).stream()
                        .takeWhile(fault -> !clock.awaitUninterruptibly(() -> stopped, fault.earliestStart()))
                        .forEachOrdered(ScheduledFault::start));
        unobtrusive.getOrDefault(true, List.of()).forEach(fault -> clock.startAt(fault.earliestStart(), fault::start));
    }

    /**
     * Injects a fault that is not in the schedule now, ignoring its anchor, and returns when the injection is complete.
     * The fault is recorded and healed like a scheduled one.
     *
     * @return the fault with its targets resolved
     * @throws FaultException if no node has the role that the fault targets, or the injection failed
     * @throws IllegalArgumentException if a fault with this id already exists
     */
    public InjectedFault inject(FaultSpec spec) throws InterruptedException {
        ScheduledFault fault = factory.apply(spec.withAnchor(new Anchor.At(Duration.ZERO)));
        synchronized (this) {
            if (faults.stream().anyMatch(other -> other.spec().id().equals(spec.id()))) {
                throw new IllegalArgumentException("a fault with the id '" + spec.id() + "' already exists");
            }
            faults.add(fault);
            if (stopped) {
                fault.skipBecauseRunEnded();
            } else {
                fault.start();
            }
        }
        clock.await(fault::isInjectionOver, NemesisClock.NO_DEADLINE);
        InjectedFault result = fault.snapshot().orElseThrow();
        if (result.problem().isPresent()) {
            throw new FaultException("the fault " + spec.id() + " (" + result.kind() + ") "
                    + result.problem().get());
        }
        return result;
    }

    /** Heals a fault now if it is active, and waits for the attempt. A heal that fails is retried in the background. */
    public void heal(String id) {
        faults.stream().filter(fault -> fault.spec().id().equals(id)).forEach(ScheduledFault::heal);
    }

    /**
     * Cancels the faults that have not been injected, because the user stops the run early. They are not recorded in
     * the history. The caller must call {@link #healAll} afterwards.
     *
     * @return the ids of the cancelled faults that are not optional, in schedule order
     */
    public List<String> cancelPending() {
        stop();
        return faults.stream()
                .filter(ScheduledFault::cancel)
                .filter(fault -> !fault.spec().optional())
                .map(fault -> fault.spec().id())
                .toList();
    }

    /**
     * Stops injecting, heals the active faults in schedule order, and records the faults that were never injected. From
     * now on, a heal that fails is retried only by the next call of this method or of {@link #close}.
     *
     * @throws RuntimeException if an event could not be recorded; all faults are healed first
     */
    public void healAll() {
        stopAndHeal();
        rethrowLogFailure();
    }

    /**
     * Stops injecting, and heals all faults except those with {@code until: recovered}. The caller must call {@link
     * #healAll} afterwards.
     *
     * @return the faults that stay active, with their targets resolved; none if another fault cannot be healed
     */
    public List<Fault> healAllExceptOutages() {
        if (faults.stream().noneMatch(ScheduledFault::isOutage)) {
            return List.of();
        }
        stop();
        List<ScheduledFault> outages =
                faults.stream().filter(ScheduledFault::isOutage).toList();
        faults.stream().filter(fault -> !outages.contains(fault)).forEach(ScheduledFault::heal);
        return faults.stream()
                        .allMatch(fault -> fault.isWaiting() || fault.end().isPresent())
                ? outages.stream()
                        .flatMap(fault -> fault.snapshot().flatMap(InjectedFault::fault).stream())
                        .toList()
                : List.of();
    }

    /** Like {@link #healAll}, but also ends the faults that cannot be healed; see {@link InjectedFault#problem}. */
    @Override
    public void close() {
        stopAndHeal();
        faults.forEach(ScheduledFault::abandon);
        rethrowLogFailure();
    }

    private void stopAndHeal() {
        stop();
        faults.forEach(ScheduledFault::heal);
        faults.forEach(ScheduledFault::skipBecauseRunEnded);
    }

    private void rethrowLogFailure() {
        List<RuntimeException> failures = faults.stream()
                .flatMap(fault -> fault.drainLogFailure().stream())
                .toList();
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private void stop() {
        synchronized (this) {
            stopped = true;
            faults.forEach(ScheduledFault::stop);
            clock.signal();
        }
        steps.ifPresent(StepSequence::stop);
    }

    /** Returns whether the schedule has ended, so that no further fault is injected. */
    public boolean isStopped() {
        return stopped;
    }

    /** Returns whether the schedule has steps and they are over, whether or not all of them were taken. */
    public boolean hasFinishedSteps() {
        return steps.flatMap(StepSequence::end).isPresent();
    }

    /** Returns the faults that were injected or skipped so far, in schedule order. */
    public List<InjectedFault> injected() {
        return faults.stream().flatMap(fault -> fault.snapshot().stream()).toList();
    }

    /**
     * Returns when the last fault was healed or skipped, or empty while a fault is pending or active. Returns zero if
     * there are no faults. A fault with {@code until: recovered} counts as healed at the end of its duration. The
     * end of the steps counts as a heal.
     */
    public Optional<Duration> lastHeal() {
        List<Optional<Duration>> ends = new ArrayList<>();
        steps.ifPresent(sequence -> ends.add(sequence.end()));
        for (ScheduledFault fault : faults) {
            // After the last step, an outage without a duration waits only for the end of the workload.
            if (!(steps.isPresent() && fault.isOutage() && fault.spec().lastsToTheEnd())) {
                ends.add(fault.end());
            }
        }
        return ends.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : Optional.of(ends.stream()
                        .flatMap(Optional::stream)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO));
    }

    private boolean areAllHealed() {
        return scheduled.stream().allMatch(fault -> fault.end().isPresent() || awaitsAllHealed(fault.spec()));
    }

    /**
     * Returns whether the faults that a wait can await are healed. That excludes the faults that are listed after the
     * wait and have not begun, because they may depend on later steps.
     */
    private boolean areAllEarlierHealed() {
        return scheduled.stream()
                .filter(fault -> !fault.isWaiting()
                        || (steps.orElseThrow().hasPassed(fault.spec()) && !awaitsAllHealed(fault.spec())))
                .allMatch(fault -> fault.end().isPresent());
    }

    private boolean awaitsAllHealed(FaultSpec spec) {
        return spec.awaited().filter(Condition.AllHealed.class::isInstance).isPresent()
                || spec.awaitedFault().stream()
                        .flatMap(id -> scheduled.stream()
                                .map(ScheduledFault::spec)
                                .filter(other -> other.id().equals(id)))
                        .anyMatch(this::awaitsAllHealed);
    }

    private boolean isWaiting(String id) {
        return faults.stream().noneMatch(fault -> fault.spec().id().equals(id) && !fault.isWaiting());
    }

    private Optional<InjectedFault> find(String id) {
        return faults.stream()
                .filter(fault -> fault.spec().id().equals(id))
                .findFirst()
                .flatMap(ScheduledFault::snapshot);
    }
}
