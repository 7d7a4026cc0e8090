package io.sunder.extension.application.crash;

import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Output;
import io.sunder.extension.simulation.fault.SlowDiskFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.histories.history.InstanceNames;
import io.sunder.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private static final String SLOW_SENDS = "added-slow-sends-";

    /** A pause must not outlast the shortest session of a group's member. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

    private static final int MIN_BACKLOG = 4;

    /** Longer than the default of {@code auto.commit.interval.ms}, so that a commit falls into it. */
    public static final Duration SLOW_TIME = Duration.ofSeconds(6);

    /** For an application that commits less often. It exceeds the default of Kafka Streams, which is 30 s. */
    public static final Duration LONG_SLOW_TIME = Duration.ofSeconds(35);

    private static final Duration SERVICE_LATENCY = Duration.ofMillis(250);
    private static final Duration WRITE_LATENCY = Duration.ofSeconds(2);
    private static final Duration UNTIL_SENDS_WAIT = Duration.ofMillis(750);
    private static final Duration AFTER_CRASH = Duration.ofSeconds(2);

    /** The load under which the application is at a point. */
    enum Phase {
        STEADY,
        BACKLOG,
        SLOW_SENDS,
        /** After the added faults. */
        REST
    }

    /** A phase, and which of its faults is active. Slow sends have one fault for each destination. */
    record Situation(Phase phase, int index) {}

    private final Scenario scenario;

    /** Reads the schedule of a scenario that {@link #replacingFaults} has returned, or that has its own faults. */
    SweepSchedule(Scenario scenario) {
        this.scenario = scenario;
    }

    /**
     * Returns the scenario of an application with the sweep's faults in place of its own.
     *
     * @param exact whether it will be simulated; the timing of real nodes needs wider phases
     * @param slowTime for how long each destination is slow
     */
    public static Scenario replacingFaults(
            Scenario scenario, ApplicationSpec application, boolean exact, Duration slowTime) {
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
        List<Fault> slow = slowSends(scenario, application, instances, exact);
        for (Fault fault : slow) {
            faults.add(new FaultSpec(SLOW_SENDS + faults.size(), end, slowTime, fault).withOptional(true));
            end = end.plus(slowTime);
        }
        // The time after the faults shows how often an application commits that they have blocked.
        Duration time = Collections.max(List.of(scenario.limits().time(), end.plus(slow.isEmpty() ? pause : slowTime)));
        return scenario.inFull()
                .withFaults(faults, time)
                .without("nemesis")
                .with("min-acknowledged", 1)
                .compile();
    }

    /**
     * Each fault keeps later results in the application's own memory, where a crash loses them. An application that
     * waits for only some of its sends is blocked if all are slow, so one partition of each topic is also slow alone.
     */
    private static List<Fault> slowSends(
            Scenario scenario, ApplicationSpec application, Selector instances, boolean exact) {
        List<Fault> faults = new ArrayList<>();
        List<String> written = application.writes();
        if (!written.isEmpty()) {
            faults.add(retriableError(instances, ""));
        }
        if (written.size() > 1
                || scenario.topics().stream()
                        .anyMatch(topic -> written.contains(topic.name()) && topic.partitions() > 1)) {
            written.forEach(topic -> faults.add(retriableError(instances, topic + "-0")));
        }
        if (application.outputs().stream().anyMatch(output -> output.place() instanceof Output.Sink)) {
            List<Selector> services = application.services().stream()
                    .<Selector>map(service -> new Selector.ByService(service.name()))
                    .toList();
            if (!services.isEmpty()) {
                faults.add(LinkFault.fromClients(
                        new Delay(SERVICE_LATENCY),
                        Direction.REQUEST,
                        services.size() == 1 ? services.get(0) : new Selector.All(services)));
            } else if (exact) {
                faults.add(new SlowDiskFault(instances, WRITE_LATENCY, Duration.ZERO));
            }
        }
        return faults;
    }

    /** Fails the Produce requests that contain a partition, or all if it is empty. */
    private static LinkFault retriableError(Selector instances, String partition) {
        FrameEffect error = FrameEffect.errorResponse(
                new FrameEffect.FrameFilter(ApiKeys.PRODUCE.name, 1, 0, "", partition),
                Errors.NOT_ENOUGH_REPLICAS.name());
        return new LinkFault(error, Direction.REQUEST, new LinkFault.OfGroup(LinkGroup.CLIENT, Optional.of(instances)));
    }

    /** Returns false if the faults are the scenario's own. */
    boolean isAdded() {
        return fault(BACKLOG).isPresent();
    }

    boolean hasSlowSends() {
        return !slowSends().isEmpty();
    }

    private List<FaultSpec> slowSends() {
        return scenario.faults().stream()
                .filter(spec -> spec.id().startsWith(SLOW_SENDS))
                .toList();
    }

    /** Returns a time in a situation of slow sends at which the first of them have been held up. */
    Duration earlyIn(Situation slow) {
        return slowSends().get(slow.index()).anchor().earliestTime().plus(UNTIL_SENDS_WAIT);
    }

    /** Returns the commits of offsets among some points. */
    static List<CrashPoint> commits(List<CrashPoint> points) {
        return points.stream()
                .filter(point -> !point.after() && point.effect().text().endsWith(ApiKeys.OFFSET_COMMIT.name))
                .toList();
    }

    /**
     * Returns whether a program commits so rarely that slow sends may have ended before it did. That is also possible
     * if the application has read a topic, and has never committed.
     */
    boolean mayMissCommits(ApplicationSpec application, List<CrashPoint> recorded) {
        if (!hasSlowSends()) {
            return false;
        }
        long slowMillis = slowSends().get(0).duration().toMillis();
        Map<Integer, Long> latest = new HashMap<>();
        Map<String, Boolean> commitsOften = new HashMap<>();
        for (CrashPoint commit : commits(recorded)) {
            Long previous = latest.put(commit.instance(), commit.millis());
            commitsOften.merge(
                    application.instances().get(commit.instance() - 1).name(),
                    previous != null && commit.millis() - previous < slowMillis,
                    Boolean::logicalOr);
        }
        return commitsOften.isEmpty() ? !application.reads().isEmpty() : commitsOften.containsValue(false);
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

    Situation situationOf(CrashPoint point) {
        Optional<FaultSpec> pause = fault(BACKLOG).filter(spec -> point.millis() >= startMillis(spec));
        if (pause.isEmpty()) {
            return new Situation(Phase.STEADY, 0);
        } else if (point.millis()
                < startMillis(pause.get()) + pause.get().duration().toMillis() * 3 / 2) {
            return new Situation(Phase.BACKLOG, 0);
        }
        List<FaultSpec> slow = slowSends();
        for (int i = 0; i < slow.size(); i++) {
            if (point.millis()
                    < startMillis(slow.get(i)) + slow.get(i).duration().toMillis()) {
                return new Situation(Phase.SLOW_SENDS, i);
            }
        }
        return new Situation(Phase.REST, 0);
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
        ScenarioDocument crashing = isAdded()
                ? scenario.inFull()
                        .withFaults(faults, scenario.limits().time().plus(SLOW_TIME))
                        .with("after-last-heal", AFTER_CRASH)
                : scenario.inFull().withFaults(faults);
        return crashing.compile();
    }
}
