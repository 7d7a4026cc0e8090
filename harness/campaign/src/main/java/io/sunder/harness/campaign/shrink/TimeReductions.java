package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.Shrinker.Reduction;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;

/** Reductions that shorten the run and its faults. */
final class TimeReductions {
    /** The time that is left before the first fault and after the last one. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final Duration MIN_FAULT_DURATION = Duration.ofMillis(500);

    private final FaultTimes times;

    TimeReductions(FaultTimes times) {
        this.times = times;
    }

    List<Reduction> all() {
        return List.of(
                new Reduction("start earlier", this::startEarlier),
                new Reduction("time limit", this::timeLimit),
                new Reduction("all faults shorter", scenario -> halve(scenario, fault -> true)),
                new Reduction("one fault shorter", TimeReductions::halveOne));
    }

    /** Ends the run soon after one of these times, without the faults that started later. */
    Reduction endAfter(List<Duration> anomalyTimes) {
        return new Reduction(
                "end after anomaly",
                scenario -> anomalyTimes.stream()
                        .map(time -> time.truncatedTo(ChronoUnit.MILLIS).plus(MARGIN))
                        .filter(limit ->
                                limit.plus(MARGIN).compareTo(scenario.limits().time()) <= 0)
                        .map(limit -> times.only(
                                        scenario,
                                        scenario.faults().stream()
                                                .filter(fault ->
                                                        times.start(fault).compareTo(limit) < 0)
                                                .toList())
                                .withTimeLimit(limit))
                        .toList());
    }

    /** Removes all, or half, of the idle time before the first fault. */
    private List<Scenario> startEarlier(Scenario scenario) {
        Duration idle = scenario.faults().stream()
                .map(times::start)
                .min(Duration::compareTo)
                .orElse(Duration.ZERO)
                .minus(MARGIN);
        return idle.compareTo(MARGIN) < 0
                ? List.of()
                : List.of(shift(scenario, idle), shift(scenario, idle.dividedBy(2)));
    }

    private static Scenario shift(Scenario scenario, Duration earlier) {
        return scenario.withFaults(scenario.faults().stream()
                        .map(fault -> fault.withAnchor(shift(fault.anchor(), earlier)))
                        .toList())
                .withTimeLimit(scenario.limits().time().minus(earlier));
    }

    private static Anchor shift(Anchor anchor, Duration earlier) {
        if (anchor instanceof Anchor.At at) {
            return new Anchor.At(shift(at.time(), earlier));
        }
        if (anchor instanceof Anchor.On on) {
            return new Anchor.On(
                    on.condition(), shift(on.notBefore(), earlier), on.delay(), shift(on.within(), earlier));
        }
        return anchor;
    }

    private static Duration shift(Duration time, Duration earlier) {
        return time.compareTo(earlier) < 0 ? Duration.ZERO : time.minus(earlier);
    }

    /** Removes all, or half, of the idle time after the last fault. */
    private List<Scenario> timeLimit(Scenario scenario) {
        Duration limit = scenario.limits().time();
        Duration minimum = scenario.faults().stream()
                .map(times::end)
                .max(Duration::compareTo)
                .orElse(MARGIN)
                .plus(MARGIN);
        return limit.minus(minimum).compareTo(MARGIN) < 0
                ? List.of()
                : List.of(
                        scenario.withTimeLimit(minimum),
                        scenario.withTimeLimit(minimum.plus(limit).dividedBy(2)));
    }

    private static List<Scenario> halveOne(Scenario scenario) {
        return scenario.faults().size() < 2
                ? List.of()
                : scenario.faults().stream()
                        .flatMap(fault -> halve(scenario, fault::equals).stream())
                        .toList();
    }

    /** Halves the duration of the selected faults. Returns no candidate if all of them are already short. */
    private static List<Scenario> halve(Scenario scenario, Predicate<FaultSpec> selected) {
        Scenario shorter = scenario.withFaults(scenario.faults().stream()
                .map(fault -> selected.test(fault) && canBeHalved(fault)
                        ? fault.withDuration(fault.duration().dividedBy(2))
                        : fault)
                .toList());
        return shorter.equals(scenario) ? List.of() : List.of(shorter);
    }

    private static boolean canBeHalved(FaultSpec fault) {
        return !fault.lastsToTheEnd() && fault.duration().compareTo(MIN_FAULT_DURATION.multipliedBy(2)) >= 0;
    }
}
