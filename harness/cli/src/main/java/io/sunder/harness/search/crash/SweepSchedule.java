package io.sunder.harness.search.crash;

import io.sunder.harness.application.CrashPoint;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.InstanceNames;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The faults that a sweep gives a scenario, so that its run has three situations: steady input, a backlog, and sends
 * that take seconds. In a simulation work takes no time, so each batch would otherwise have one record.
 */
public final class SweepSchedule {

    private static final String BACKLOG = "added-backlog";
    private static final String SLOW_SENDS = "added-slow-sends";

    /** A pause must not outlast the shortest session of a group's member. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

    private static final int MIN_BACKLOG = 4;

    /** Longer than the default of {@code auto.commit.interval.ms}, so that a commit falls into it. */
    private static final Duration SLOW_TIME = Duration.ofSeconds(6);

    private static final Duration SERVICE_LATENCY = Duration.ofMillis(250);
    private static final Duration UNTIL_SENDS_WAIT = Duration.ofMillis(750);
    private static final Duration AFTER_CRASH = Duration.ofSeconds(2);

    /** The situation of a point. */
    enum Phase {
        STEADY,
        BACKLOG,
        SLOW_SENDS,
        /** After the added faults. */
        REST
    }

    private final Scenario scenario;

    /** Reads the schedule of a scenario that {@link #replacingFaults} has returned, or that has its own faults. */
    SweepSchedule(Scenario scenario) {
        this.scenario = scenario;
    }

    /**
     * Returns the scenario of an application with the sweep's faults in place of its own.
     *
     * @param exact whether it will be simulated; the timing of real nodes needs wider phases
     */
    public static Scenario replacingFaults(Scenario scenario, Application application, boolean exact) {
        int rate = scenario.workload().get(Workload.RATE);
        Duration forInputs =
                rate == 0 ? Duration.ZERO : Duration.ofSeconds(MIN_BACKLOG).dividedBy(rate);
        Duration pause = Collections.min(
                List.of(MAX_PAUSE, Collections.max(List.of(Duration.ofSeconds(exact ? 1 : 2), forInputs))));
        Selector instances = Selector.of(IntStream.rangeClosed(1, scenario.instances())
                .mapToObj(InstanceNames::id)
                .toList());

        List<FaultSpec> faults = new ArrayList<>();
        faults.add(new FaultSpec(BACKLOG, pause.multipliedBy(2), pause, new PauseFault(instances)).withOptional(true));
        Duration end = pause.multipliedBy(7).dividedBy(2);
        Optional<LinkFault> slow = slowSends(application, instances);
        if (slow.isPresent()) {
            faults.add(new FaultSpec(SLOW_SENDS, end, SLOW_TIME, slow.get()).withOptional(true));
            end = end.plus(SLOW_TIME);
        }
        Duration time = Collections.max(List.of(scenario.limits().time(), end.plus(pause)));
        return scenario.withoutNemesis()
                .withFaults(faults)
                .withLimits(scenario.limits().withTime(time).withMinAcknowledged(1));
    }

    /** Both faults keep later results in the application's own memory, where a crash loses them. */
    private static Optional<LinkFault> slowSends(Application application, Selector instances) {
        if (!application.writes().isEmpty()) {
            FrameEffect retriableError = FrameEffect.errorResponse(
                    new FrameEffect.FrameFilter(ApiKeys.PRODUCE.name, 1, 0, "", ""), Errors.NOT_ENOUGH_REPLICAS.name());
            return Optional.of(new LinkFault(
                    retriableError,
                    Direction.REQUEST,
                    new LinkFault.OfGroup(LinkGroup.CLIENT, Optional.of(instances))));
        }
        List<Selector> services = application.services().stream()
                .<Selector>map(service -> new Selector.ByService(service.name()))
                .toList();
        return services.isEmpty()
                ? Optional.empty()
                : Optional.of(LinkFault.fromClients(
                        new Delay(SERVICE_LATENCY),
                        Direction.REQUEST,
                        services.size() == 1 ? services.get(0) : new Selector.All(services)));
    }

    /** Returns false if the faults are the scenario's own. */
    boolean isAdded() {
        return fault(BACKLOG).isPresent();
    }

    boolean hasSlowSends() {
        return fault(SLOW_SENDS).isPresent();
    }

    /** Returns a time at which the first sends have been held up. */
    Duration earlyInSlowSends() {
        return fault(SLOW_SENDS).orElseThrow().anchor().earliestTime().plus(UNTIL_SENDS_WAIT);
    }

    /** Returns whether the input went on until the last added fault had begun. */
    boolean wasFedBy(List<CrashPoint> recorded) {
        long lastStart =
                scenario.faults().stream().mapToLong(SweepSchedule::startMillis).reduce(0, Math::max);
        long before = recorded.stream()
                .filter(point -> point.millis() <= lastStart)
                .mapToLong(CrashPoint::inputs)
                .reduce(0, Math::max);
        return recorded.stream().anyMatch(point -> point.inputs() > before);
    }

    private Optional<FaultSpec> fault(String id) {
        return scenario.faults().stream().filter(spec -> spec.id().equals(id)).findFirst();
    }

    private static long startMillis(FaultSpec spec) {
        return spec.anchor().earliestTime().toMillis();
    }

    Phase phaseOf(CrashPoint point) {
        Optional<FaultSpec> pause = fault(BACKLOG).filter(spec -> point.millis() >= startMillis(spec));
        if (pause.isEmpty()) {
            return Phase.STEADY;
        } else if (point.millis()
                < startMillis(pause.get()) + pause.get().duration().toMillis() * 3 / 2) {
            return Phase.BACKLOG;
        }
        return fault(SLOW_SENDS)
                .filter(slow ->
                        point.millis() < startMillis(slow) + slow.duration().toMillis())
                .map(slow -> Phase.SLOW_SENDS)
                .orElse(Phase.REST);
    }

    /** Returns the scenario with a crash at a point. The crash may pre-empt a fault on the same instance. */
    Scenario withCrash(CrashPoint point, FaultSpec crash) {
        List<FaultSpec> faults = new ArrayList<>();
        for (FaultSpec spec : scenario.faults()) {
            if (!isAdded() || startMillis(spec) <= point.millis()) {
                faults.add(spec.withOptional(spec.optional()
                        || spec.withInstancesOfEvent().selectors().stream().anyMatch(Selector::isInstance)));
            }
        }
        faults.add(crash);
        Scenario.Limits limits = scenario.limits();
        return scenario.withFaults(faults)
                .withLimits(
                        isAdded()
                                ? limits.withTime(limits.time().plus(SLOW_TIME)).endingAfterLastHeal(AFTER_CRASH)
                                : limits);
    }
}
