package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEvent;
import io.sunder.histories.history.event.NemesisEvent;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one fault on its own thread: waits for the trigger, resolves the targets, injects, polls the witness and heals.
 * Only that thread calls the fault's code, and it never holds the lock meanwhile. The lock makes a state change and its
 * event atomic, so a fault that waits for this one cannot precede it in the history.
 *
 * <p>Cluster errors are expected: a poll or a heal is retried, and an optional fault may fail to be injected. Any
 * other exception is a bug in the fault or its trigger. It is recorded as an error, and the fault is healed at once.
 */
final class ScheduledFault {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledFault.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration TRIGGER_POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration HEAL_RETRY_BACKOFF = Duration.ofSeconds(2);

    /** A fault may last this much longer than asked, or half as long again if that is more. */
    private static final Duration TOLERATED_OVERRUN = Duration.ofSeconds(3);

    private enum State {
        WAITING,
        INJECTING,
        ACTIVE,
        ENDED
    }

    private final FaultSpec spec;
    private final Function<Watch, Optional<Prepared>> preparation;
    /** The state that triggers observe. Empty before the workload starts, when faults have no triggers. */
    private final Optional<RunState> run;

    private final FaultScheduler.EventLog log;
    private final NemesisClock clock;

    // Wait conditions read these fields without the lock.
    private final AtomicInteger healRequests = new AtomicInteger();
    /** The number of heal requests before the last failed attempt, or -1 if none has failed. */
    private volatile int failedHealRequests = -1;

    /** When a heal was first requested. A slow poll of the witness can keep the fault's thread from noticing it. */
    private volatile Duration healRequested = NemesisClock.NO_DEADLINE;

    private volatile State state = State.WAITING;
    private volatile boolean stopped;
    private volatile boolean abandoned;
    private volatile @Nullable String trigger;

    /** Only the fault's thread uses the watch. */
    private Watch watch = Optional::empty;

    /** The time from the injection until the heal was due. Only the fault's thread uses it. */
    private Optional<Duration> asked = Optional.empty();

    private Optional<FaultEvent.Overrun> overrun = Optional.empty();

    private @Nullable Prepared prepared;
    private List<String> targets = List.of();
    private Duration started = Duration.ZERO;
    private @Nullable Duration ended;
    private @Nullable String witness;
    private Optional<String> whyNoWitness = Optional.empty();
    /** The next unused event index before the first attempt to heal. */
    private OptionalLong healInvokedEvent = OptionalLong.empty();
    /** Why the fault did not take effect as planned. This is an error unless the fault is optional. */
    private @Nullable String problem;
    /** A failed heal or an unexpected exception. This is always an error. */
    private @Nullable String error;
    /** Whether the fault could not be healed only because the cluster failed an administrative request. */
    private volatile boolean healFailedInCluster;

    private @Nullable RuntimeException logFailure;

    ScheduledFault(
            FaultSpec spec,
            Function<Watch, Optional<Prepared>> preparation,
            Optional<RunState> run,
            FaultScheduler.EventLog log,
            NemesisClock clock) {
        this.spec = spec;
        this.preparation = preparation;
        this.run = run;
        this.log = log;
        this.clock = clock;
    }

    FaultSpec spec() {
        return spec;
    }

    /** Returns the time at which {@link #start} is due. */
    Duration earliestStart() {
        return spec.anchor().earliestTime();
    }

    void start() {
        clock.startThread("nemesis-" + spec.id(), () -> {
            guarded(() -> {
                if (awaitTrigger()) {
                    awaitTargets().ifPresent(this::injectAndMonitor);
                }
            });
            watch.close();
            if (prepared != null) {
                healAndEnd(prepared.injection());
            } else if (error != null) {
                skip(error);
            }
        });
    }

    private boolean awaitTrigger() {
        if (spec.atStart()) {
            trigger = "the start of the nodes, for " + DurationText.format(spec.duration());
        }
        if (!(spec.anchor() instanceof Anchor.On on)) {
            return true;
        }
        watch = on.condition().watch(run.orElseThrow());
        do {
            Optional<String> observation = poll("trigger", watch::poll);
            if (observation.isPresent()) {
                trigger = observation.get()
                        + (on.delay().isZero() ? "" : ", " + DurationText.format(on.delay()) + " ago");
                if (!on.delay().isZero()) {
                    watch.close();
                }
                return sleepUnlessStopped(on.delay());
            } else if (spec.awaitedFault().filter(run.orElseThrow()::wasSkipped).isPresent()) {
                skip("its trigger never fired: " + on.condition() + ", which was not injected");
                return false;
            } else if (clock.now().compareTo(on.within()) > 0) {
                skip(neverFired(on));
                return false;
            }
            clock.awaitUninterruptibly(
                    () -> stopped || watch.hasFired(), clock.now().plus(TRIGGER_POLL_INTERVAL));
        } while (!stopped);
        return false;
    }

    private static String neverFired(Anchor.On on) {
        return "its trigger never fired: " + on.condition() + " within " + DurationText.format(on.within());
    }

    private Optional<Prepared> awaitTargets() {
        Duration timeout = run.map(state -> state.roles().changeTimeout()).orElse(Roles.DEFAULT_CHANGE_TIMEOUT);
        Duration deadline = clock.now().plus(timeout);
        try {
            Optional<Prepared> ready = preparation.apply(watch);
            while (ready.isEmpty() && sleepUnlessStopped(POLL_INTERVAL)) {
                if (clock.now().compareTo(deadline) > 0) {
                    skip("found no node with the targeted role within " + DurationText.format(timeout)
                            + unboundNames());
                    break;
                }
                ready = preparation.apply(watch);
            }
            return ready;
        } catch (SunderException | KafkaException e) {
            skip("could not be prepared: " + e.getMessage());
            return Optional.empty();
        }
    }

    private String unboundNames() {
        return spec.fault().selectors().stream()
                .filter(node -> node instanceof NamedSelector
                        && run.orElseThrow().nodesOf(node).isEmpty())
                .map(name -> "; '" + name + "' needs " + name.definition() + " that has no other name")
                .collect(Collectors.joining());
    }

    private boolean sleepUnlessStopped(Duration duration) {
        return !clock.awaitUninterruptibly(() -> stopped, clock.now().plus(duration));
    }

    /** Returns when the fault is due to be healed. */
    private void injectAndMonitor(Prepared ready) {
        Injection injection = ready.injection();
        if (!recordBegin(ready, injection.targets(), injection.effects())) {
            return;
        }
        try {
            injection.start();
        } catch (SunderException | KafkaException e) {
            setProblem("could not be injected: " + e.getMessage());
        }
        watch.close();
        setState(State.ACTIVE);
        Duration active = clock.now();
        Duration end = active.plus(isOutage() ? FaultSpec.TO_THE_END : spec.duration());
        pollWitness(injection);
        while (healRequests.get() == 0 && clock.now().compareTo(end) < 0 && !injection.isDone()) {
            Duration nextPoll = clock.now().plus(POLL_INTERVAL);
            clock.awaitUninterruptibly(() -> healRequests.get() > 0, nextPoll.compareTo(end) < 0 ? nextPoll : end);
            pollWitness(injection);
        }
        asked = Optional.of(ObjectUtils.max(active, ObjectUtils.min(end, healRequested, clock.now()))
                .minus(active));
    }

    /** Warns if injecting and healing have prolonged the fault. The checker decides whether the run can pass. */
    private void noteOverrun(Duration planned) {
        Duration lasted = clock.now().minus(started);
        if (lasted.minus(planned).compareTo(ObjectUtils.max(TOLERATED_OVERRUN, planned.dividedBy(2))) > 0) {
            String warning = spec.describe() + " lasted " + DurationText.format(lasted) + " instead of "
                    + DurationText.format(planned) + ", because it could not be injected or healed in time";
            overrun = Optional.of(new FaultEvent.Overrun(planned.toMillis(), lasted.toMillis()));
            log.note(new NemesisEvent.Note(NemesisEvent.NoteKind.WARNING, List.of(warning)));
        }
    }

    private void healAndEnd(Injection injection) {
        OptionalLong invokedEvent = log.nextIndex();
        Optional<String> healError = healWithRetries(injection);
        if (injection.healsAtOnce()) {
            guarded(() -> asked.ifPresent(this::noteOverrun));
        }
        // Some effects, such as a delay, can be counted in full only after the heal.
        guarded(() -> pollWitness(injection));
        guarded(() -> injection.problem().ifPresent(this::setProblem));
        guarded(() -> whyNoWitness = injection.whyNoWitness());
        synchronized (this) {
            healInvokedEvent = invokedEvent;
            error = healError.orElse(error);
            recordEnd();
        }
    }

    /** Returns the last failure if the fault was abandoned before a heal succeeded. */
    private Optional<String> healWithRetries(Injection injection) {
        while (true) {
            int requests = healRequests.get();
            try {
                injection.heal();
                return Optional.empty();
            } catch (RuntimeException | Error e) {
                if (e instanceof SunderException || e instanceof KafkaException) {
                    LOG.warn("fault {} could not be healed", spec.id(), e);
                } else {
                    fail(e);
                }
                failedHealRequests = requests;
                setState(State.ACTIVE);
                BooleanSupplier requested = () -> abandoned || healRequests.get() > requests;
                clock.awaitUninterruptibly(requested, clock.now().plus(HEAL_RETRY_BACKOFF));
                if (stopped) {
                    // An automatic retry could race with the end of the run, which restarts nodes.
                    clock.awaitUninterruptibly(requested, NemesisClock.NO_DEADLINE);
                }
                if (abandoned) {
                    healFailedInCluster = e instanceof AdminException && error == null;
                    return Optional.of("could not be healed: " + e.getMessage());
                }
            }
        }
    }

    private void pollWitness(Injection injection) {
        poll("witness", injection::witness).ifPresent(this::recordWitness);
    }

    private Optional<String> poll(String subject, Supplier<Optional<String>> source) {
        try {
            return source.get();
        } catch (SunderException | KafkaException e) {
            LOG.warn("could not poll the {} of fault {}", subject, spec.id(), e);
            return Optional.empty();
        }
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private synchronized void fail(Throwable cause) {
        LOG.error("fault {} failed unexpectedly", spec.id(), cause);
        error = error == null ? "failed unexpectedly: " + cause : error;
    }

    /** Prevents the injection if it has not started, and ends automatic heal retries. The caller signals the clock. */
    synchronized void stop() {
        stopped = true;
    }

    /** Needs no lock. */
    boolean isWaiting() {
        return state == State.WAITING;
    }

    /** Returns whether the injection has completed, has failed or was skipped. */
    boolean isInjectionOver() {
        return state == State.ACTIVE || state == State.ENDED;
    }

    /** Returns whether the fault was healed or skipped. Needs no lock. */
    boolean hasEnded() {
        return state == State.ENDED;
    }

    /** Returns whether the fault is active, and stays so until the rest of the cluster has recovered. */
    synchronized boolean isOutage() {
        return spec.untilRecovered() && state == State.ACTIVE && problem == null && healRequests.get() == 0;
    }

    /** Returns when the fault was healed or skipped, or when the duration of an outage ends. */
    synchronized Optional<Duration> end() {
        return isOutage() ? Optional.of(started.plus(spec.duration())) : Optional.ofNullable(ended);
    }

    /** Returns whether the fault has ended, or at least one attempt to heal it has failed. */
    boolean isHealAttempted() {
        return state == State.ENDED || failedHealRequests >= 0;
    }

    /** Heals the fault now, and waits for the attempt. Does nothing if the injection has not started. */
    void heal() {
        if (state != State.WAITING) {
            healRequested = ObjectUtils.min(healRequested, clock.now());
            int request = healRequests.incrementAndGet();
            signalAndAwait(() -> state == State.ENDED || failedHealRequests >= request);
        }
    }

    /** Ends a fault that {@link #heal} could not heal. Its end event reports the failure. */
    void abandon() {
        abandoned = true;
        signalAndAwait(() -> state == State.ENDED || state == State.WAITING);
    }

    private void signalAndAwait(BooleanSupplier condition) {
        clock.signal();
        clock.awaitUninterruptibly(condition, NemesisClock.NO_DEADLINE);
    }

    void skipBecauseRunEnded() {
        skip(
                spec.anchor() instanceof Anchor.On on && trigger == null
                        ? neverFired(on)
                        : "the run ended before it began");
    }

    /** Records a fault that is still waiting as one without effects. */
    private synchronized void skip(String reason) {
        if (state == State.WAITING) {
            started = clock.now();
            problem = reason;
            writeBegin(FaultEffects.NONE, Optional.empty());
            recordEnd();
        }
    }

    /** Ends a fault that is still waiting, without an event. Returns whether it was waiting. */
    synchronized boolean cancel() {
        if (state != State.WAITING) {
            return false;
        }
        started = clock.now();
        ended = started;
        problem = "the run was stopped before it began";
        setState(State.ENDED);
        return true;
    }

    /** Returns whether the fault may be injected: the run has not ended, and the event was recorded. */
    private synchronized boolean recordBegin(Prepared ready, List<String> resolvedTargets, FaultEffects effects) {
        if (stopped || state != State.WAITING) {
            return false;
        }
        prepared = ready;
        targets = resolvedTargets;
        started = clock.now();
        state = State.INJECTING;
        writeBegin(effects, masked(trigger));
        if (!spec.effects().has(PossibleEffects.Trait.UNOBTRUSIVE)) {
            clock.signal(); // this shifts the timing of the other faults
        }
        if (logFailure != null) {
            problem = "could not be injected: " + logFailure.getMessage();
        }
        return logFailure == null;
    }

    private synchronized void recordWitness(String text) {
        if (witness == null) {
            write(new FaultEvent.Witnessed(
                    spec.fault().name(),
                    spec.id(),
                    targets,
                    spec.optional(),
                    SecretSettings.maskedText(text),
                    spec.atStart()));
        }
        witness = text;
    }

    private synchronized void recordEnd() {
        Optional<String> unplanned = Objects.equals(problem, error) ? Optional.empty() : masked(problem);
        Optional<String> note = unplanned
                .filter(text -> spec.optional())
                .or(() -> whyNoWitness.filter(text -> witness == null).map(SecretSettings::maskedText));
        ended = prepared == null ? started : clock.now();
        write(new FaultEvent.Ended(
                spec.fault().name(),
                spec.id(),
                targets,
                spec.optional(),
                masked(witness),
                note,
                masked(error).or(() -> unplanned.filter(text -> !spec.optional())),
                healFailedInCluster ? Optional.of(FaultEvent.ErrorSource.CLUSTER) : Optional.empty(),
                healInvokedEvent,
                overrun,
                spec.atStart()));
        setState(State.ENDED);
    }

    /** Witnesses and errors may quote the user's commands. */
    private static Optional<String> masked(@Nullable String text) {
        return Optional.ofNullable(text).map(SecretSettings::maskedText);
    }

    private synchronized void writeBegin(FaultEffects effects, Optional<String> cause) {
        write(new FaultEvent.Begun(
                spec.fault().name(),
                spec.id(),
                targets,
                spec.optional(),
                effects,
                Optional.ofNullable(prepared).map(ready -> ready.injection().wording(ready.fault())),
                cause,
                Optional.empty(),
                Optional.empty(),
                spec.atStart()));
    }

    private synchronized void write(FaultEvent event) {
        try {
            log.record(event);
        } catch (RuntimeException | Error e) {
            // Nothing may end this thread early, because the end of the run waits for it.
            LOG.error("could not record {}", event, e);
            logFailure = e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
    }

    /** Returns and clears the exception of an event that could not be recorded. */
    synchronized Optional<RuntimeException> drainLogFailure() {
        Optional<RuntimeException> failure = Optional.ofNullable(logFailure);
        logFailure = null;
        return failure;
    }

    private synchronized void setProblem(String text) {
        problem = text;
    }

    private void setState(State next) {
        state = next;
        clock.signal();
    }

    /** Returns the fault's current state, or empty while it is waiting. */
    synchronized Optional<InjectedFault> snapshot() {
        return state == State.WAITING
                ? Optional.empty()
                : Optional.of(new InjectedFault(
                        spec.id(),
                        spec.fault().name(),
                        Optional.ofNullable(trigger),
                        Optional.ofNullable(prepared).map(Prepared::fault),
                        targets,
                        started,
                        Optional.ofNullable(ended),
                        Optional.ofNullable(witness),
                        Optional.ofNullable(error == null ? problem : error)));
    }
}
