package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.histories.history.event.FaultEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** The faults that are active while the nodes start. Their events are buffered, because the history is not open yet. */
public final class StartFaults implements AutoCloseable {
    private final List<FaultEvent> events = new CopyOnWriteArrayList<>();
    private final List<ScheduledFault> faults;
    private final NemesisClock clock;

    /**
     * Selects the faults with {@code at: start} from a schedule.
     *
     * @param injection prepares a fault; returns empty if the cluster has no such links
     */
    public StartFaults(List<FaultSpec> schedule, Function<LinkFault, Optional<Injection>> injection) {
        this(clockFrom(System.nanoTime()), schedule, injection);
    }

    StartFaults(NemesisClock clock, List<FaultSpec> schedule, Function<LinkFault, Optional<Injection>> injection) {
        this.clock = clock;
        this.faults = schedule.stream()
                .filter(FaultSpec::atStart)
                .map(spec -> new ScheduledFault(
                        spec,
                        watch -> Optional.of(new Prepared(
                                spec.fault(),
                                injection
                                        .apply(LinkFault.of(spec.fault()).orElseThrow())
                                        .orElseThrow(() -> new FaultException("the cluster has no such links")))),
                        Optional.empty(),
                        events::add,
                        clock))
                .toList();
    }

    private static NemesisClock clockFrom(long originNanos) {
        return new NemesisClock(() -> Duration.ofNanos(System.nanoTime() - originNanos));
    }

    /** Injects the faults, and returns when all are active. Each is healed when its duration has elapsed. */
    public void begin() {
        for (ScheduledFault fault : faults) {
            fault.start();
            clock.awaitUninterruptibly(fault::isInjectionOver, NemesisClock.NO_DEADLINE);
        }
    }

    /** Waits until the duration of every fault has elapsed. Returns false if the timeout expires first. */
    public boolean awaitOver(Duration timeout) throws InterruptedException {
        return clock.await(
                () -> faults.stream().allMatch(ScheduledFault::isHealAttempted),
                clock.now().plus(timeout));
    }

    /** Writes the buffered events to the history. */
    public void writeTo(FaultScheduler.EventLog log) {
        events.forEach(log::record);
    }

    /** Returns the injected and skipped faults. Their times are not on the run's clock, which starts later. */
    public List<InjectedFault> injected() {
        return faults.stream().flatMap(fault -> fault.snapshot().stream()).toList();
    }

    /** Heals the active faults. If a heal fails, the fault's end event reports the failure. */
    @Override
    public void close() {
        faults.forEach(ScheduledFault::heal);
        faults.forEach(ScheduledFault::abandon);
    }
}
