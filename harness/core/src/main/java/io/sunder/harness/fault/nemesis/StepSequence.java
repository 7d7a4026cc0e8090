package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.nemesis.ScheduleEntry.Heal;
import io.sunder.harness.fault.nemesis.ScheduleEntry.Sleep;
import io.sunder.harness.fault.nemesis.ScheduleEntry.Wait;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.StepEvent;
import io.sunder.histories.history.event.StepEvent.AwaitedReplica;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trigger of all steps of a schedule: one thread that begins each step when the entry before it is over. The
 * faults run as any others do. After the last step, or one that has failed, it heals the faults that have no duration.
 */
final class StepSequence {
    private static final Logger LOG = LoggerFactory.getLogger(StepSequence.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final List<ScheduleEntry> entries;
    private final Map<String, ScheduledFault> faultsById;
    private final RunState run;
    private final FaultScheduler.EventLog log;
    private final NemesisClock clock;

    private volatile boolean stopped;
    private volatile boolean running;
    private volatile @Nullable Duration ended;

    /** The watch of the current or the next wait. Only the thread of the steps uses it. */
    private Optional<Watch> watch = Optional.empty();

    /** The index of the entry that is being taken. Only the thread of the steps uses it. */
    private int next;

    private boolean hasFailedWait;

    /** Creates the steps among some entries. {@code faultsById} lacks the faults with {@code at: start}. */
    StepSequence(
            List<ScheduleEntry> entries,
            Map<String, ScheduledFault> faultsById,
            RunState run,
            FaultScheduler.EventLog log) {
        this.entries = entries;
        this.faultsById = faultsById;
        this.run = run;
        this.log = log;
        this.clock = run.clock();
    }

    void start() {
        running = true;
        clock.startThread("nemesis-steps", () -> {
            try {
                takeSteps();
            } catch (RuntimeException | Error e) {
                LOG.error("a step failed unexpectedly", e);
                noteUntested("a step failed unexpectedly: " + e);
            } finally {
                closeWatch();
                ended = clock.now();
                running = false;
                clock.signal();
            }
        });
    }

    /** Takes no further step, and returns when an unfinished one has been recorded. */
    void stop() {
        stopped = true;
        clock.signal();
        clock.awaitUninterruptibly(() -> !running, NemesisClock.NO_DEADLINE);
    }

    /** Returns when the steps were over and their faults healed, or empty until then. */
    Optional<Duration> end() {
        return Optional.ofNullable(ended);
    }

    /** Returns whether a fault is listed before the current step. Only the thread of the steps may call this. */
    boolean hasPassed(FaultSpec fault) {
        return entries.subList(0, next).contains(fault);
    }

    private void takeSteps() {
        while (next < entries.size() && take(next)) {
            next++;
        }
        closeWatch();
        if (stopped) {
            entries.stream()
                    .skip(next)
                    .filter(entry -> !hasFailedWait && isUnfinished(entry))
                    .findFirst()
                    .ifPresent(entry -> noteUntested("the run ended before " + entry.describe()
                            + (entry instanceof FaultSpec ? " was over" : "")));
            return;
        }
        if (next < entries.size()) {
            faultsById.values().forEach(ScheduledFault::cancel);
        }
        await(() -> faultsById.values().stream().allMatch(ScheduledFault::isInjectionOver), NemesisClock.NO_DEADLINE);
        for (ScheduledFault fault : faultsById.values()) {
            if (!stopped && fault.spec().isHealedAfterSteps()) {
                fault.heal();
            }
        }
    }

    /**
     * Returns whether an entry that was left when the steps stopped must be recorded as unfinished. A fault that was
     * never injected need not be, because that is recorded separately.
     */
    private boolean isUnfinished(ScheduleEntry entry) {
        return !(entry instanceof FaultSpec spec)
                || (spec.isStep() && !spec.optional() && !fault(spec.id()).isWaiting());
    }

    /** Returns whether the next entry may follow. */
    private boolean take(int index) {
        return switch (entries.get(index)) {
            // Like a fault with 'at', the first step counts from the start of the workload.
            case Sleep sleep -> sleep(index == 0 ? Duration.ZERO : clock.now(), sleep.time());
            case Wait wait -> await(wait);
            case Heal heal -> {
                watchForChangeAfter(index);
                yield heal.faults().stream().allMatch(this::heal);
            }
            case FaultSpec spec -> {
                watchForChangeAfter(index);
                boolean precedesStep =
                        index + 1 < entries.size() && entries.get(index + 1).isStep();
                yield spec.atStart() || !(spec.isStep() || precedesStep) || complete(fault(spec.id()));
            }
        };
    }

    /** Starts the watch of the next wait early if it awaits a change, which the entry before it may cause at once. */
    private void watchForChangeAfter(int index) {
        watch = entries.stream()
                .skip(index + 1L)
                .dropWhile(Sleep.class::isInstance)
                .findFirst()
                .flatMap(entry -> entry instanceof Wait wait ? Optional.of(wait.condition()) : Optional.empty())
                .filter(Condition::isChange)
                .map(condition -> condition.watch(run));
        poll();
    }

    /** Injects a fault unless it has a trigger, and waits for its injection or, if it has a duration, for its heal. */
    private boolean complete(ScheduledFault fault) {
        FaultSpec spec = fault.spec();
        if (spec.isStep()) {
            fault.start();
        }
        if (!await(fault::isInjectionOver, NemesisClock.NO_DEADLINE) || !mayContinueAfter(fault)) {
            return false;
        } else if (spec.isOpenEnded()) {
            return true;
        }
        Duration endOfOutage = fault.isOutage() ? fault.end().orElseThrow() : NemesisClock.NO_DEADLINE;
        await(fault::hasEnded, endOfOutage);
        return !stopped;
    }

    /**
     * Returns false after a required fault has failed, because the later steps would then test something else. The
     * failure is already in the history.
     */
    private static boolean mayContinueAfter(ScheduledFault fault) {
        return fault.spec().optional()
                || fault.snapshot().flatMap(InjectedFault::problem).isEmpty();
    }

    private boolean heal(String id) {
        ScheduledFault fault = fault(id);
        if (fault.isWaiting() && !fault.spec().isOpenEnded()) {
            // Its trigger has not fired. Waiting for that and healing it at once would cut its duration short.
            return true;
        } else if (await(fault::isInjectionOver, NemesisClock.NO_DEADLINE)) {
            fault.heal();
        }
        return await(fault::hasEnded, NemesisClock.NO_DEADLINE);
    }

    private boolean sleep(Duration from, Duration time) {
        await(() -> false, from.plus(time));
        Duration waited = stopped ? clock.now().minus(from) : time;
        return record(waited, !stopped, stopped ? " of " + seconds(time) + "; then the run ended" : "", List.of());
    }

    private boolean await(Wait wait) {
        Duration from = clock.now();
        Duration deadline = from.plus(
                wait.within().orElseGet(() -> Wait.defaultLimit(run.roles().changeTimeout())));
        Watch current = watch.orElseGet(() -> wait.condition().watchFromNow(run));
        watch = Optional.of(current);
        boolean reached = poll();
        while (!reached && !stopped && clock.now().compareTo(deadline) < 0) {
            clock.awaitUninterruptibly(() -> stopped || current.hasFired(), nextPoll(deadline));
            reached = poll();
        }
        String outcome = " for " + current.awaited().orElse(wait.condition().toString());
        if (!reached) {
            outcome += current.instead().map(text -> "; " + text).orElse("") + (stopped ? "; then the run ended" : "");
        }
        List<AwaitedReplica> missed = reached ? List.of() : current.replicas();
        closeWatch();
        return record(clock.now().minus(from), reached, outcome, missed)
                && (wait.delay().isZero() || sleep(clock.now(), wait.delay()));
    }

    /** Waits until a condition holds, the deadline passes or the steps stop. Returns whether the condition holds. */
    private boolean await(BooleanSupplier condition, Duration deadline) {
        while (!condition.getAsBoolean() && !stopped && clock.now().compareTo(deadline) < 0) {
            clock.awaitUninterruptibly(
                    () -> stopped || condition.getAsBoolean(), watch.isPresent() ? nextPoll(deadline) : deadline);
            poll();
        }
        return condition.getAsBoolean();
    }

    private Duration nextPoll(Duration deadline) {
        return Collections.min(List.of(clock.now().plus(POLL_INTERVAL), deadline));
    }

    private boolean poll() {
        try {
            return watch.flatMap(Watch::poll).isPresent();
        } catch (SunderException | KafkaException e) {
            LOG.warn("could not poll the condition of a wait", e);
            return false;
        }
    }

    private void closeWatch() {
        watch.ifPresent(Watch::close);
        watch = Optional.empty();
    }

    /** Records a wait, and returns {@code reached}. */
    private boolean record(Duration waited, boolean reached, String outcome, List<AwaitedReplica> missed) {
        String description = "waited " + seconds(waited) + outcome;
        log.note(new StepEvent.Waited(waited.toNanos(), reached, description, missed));
        if (!reached) {
            hasFailedWait = true;
            noteUntested(description);
        }
        return reached;
    }

    private void noteUntested(String problem) {
        log.note(new NemesisEvent.Note(NoteKind.UNTESTED, List.of(problem)));
    }

    private static String seconds(Duration time) {
        long millis = time.toMillis();
        BigDecimal rounded = millis < 1000 ? BigDecimal.valueOf(millis, 3) : BigDecimal.valueOf(millis / 100, 1);
        return rounded.stripTrailingZeros().toPlainString() + " s";
    }

    private ScheduledFault fault(String id) {
        return Objects.requireNonNull(faultsById.get(id), id);
    }
}
