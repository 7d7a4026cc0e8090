package io.sunder.harness.nemesis;

import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.yaml.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The faults of a schedule that are on while the nodes start. There is no history yet, so their events are kept until there is one.
 */
public final class StartFaults implements AutoCloseable {
    private final List<ScheduledFault> faults;
    private final List<Map.Entry<String, Map<String, Object>>> events = new CopyOnWriteArrayList<>();
    private final ScheduledThreadPoolExecutor healer = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "nemesis");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * @param schedule all faults of a run
     * @param injection makes one ready to strike; empty if the cluster has no such links
     */
    public StartFaults(List<FaultSpec> schedule, Function<LinkFault, Optional<Injection>> injection) {
        this.faults = schedule.stream()
                .filter(FaultSpec::atStart)
                .map(spec -> new ScheduledFault(
                        spec,
                        (fault, random) -> injection.apply((LinkFault) fault).map(ready -> new Prepared(fault, ready)),
                        (kind, value) -> events.add(Map.entry(kind, value)),
                        () -> Duration.ZERO,
                        () -> new SplittableRandom(0)))
                .toList();
    }

    /** Returns when all are on. Each is healed when its time is over. */
    public void begin() {
        for (ScheduledFault fault : faults) {
            fault.triggeredBy("the start of the nodes, for "
                    + DurationText.format(fault.spec().lasts()));
            if (fault.strike()) {
                var unused = healer.schedule(fault::end, fault.spec().lasts().toMillis(), TimeUnit.MILLISECONDS);
            } else {
                fault.giveUp("the cluster has no such links");
            }
        }
        healer.shutdown();
    }

    /** Waits at most so long for the time of all to be over, and says whether it is. */
    public boolean awaitOver(Duration limit) throws InterruptedException {
        return healer.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Writes down what they did. */
    public void tell(FaultScheduler.EventLog log) {
        events.forEach(event -> log.record(event.getKey(), event.getValue()));
    }

    /** All that have begun; their times are zero, since a run's time begins later. */
    public List<StruckFault> struck() {
        return faults.stream()
                .map(ScheduledFault::struck)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Heals whatever is still on; the end of a fault that can't be healed says so. */
    @Override
    public void close() {
        faults.forEach(ScheduledFault::end);
        faults.forEach(ScheduledFault::abandon);
        healer.shutdownNow();
    }
}
