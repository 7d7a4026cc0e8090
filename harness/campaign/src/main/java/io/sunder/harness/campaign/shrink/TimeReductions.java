package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.Shrinker.Reduction;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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
                new Reduction("all faults shorter", scenario -> List.of(halve(scenario, _ -> true))),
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
                        .map(limit -> endingAt(scenario, limit))
                        .toList());
    }

    private ScenarioDocument endingAt(Scenario scenario, Duration limit) {
        ScenarioParts parts = new ScenarioParts(scenario, times);
        List<ScheduleEntry> entries = scenario.schedule().entries();
        ScenarioDocument early = parts.without(IntStream.range(0, entries.size())
                .filter(i -> entries.get(i) instanceof FaultSpec fault
                        && times.start(fault).compareTo(limit) >= 0)
                .mapToObj(parts.faults()::get)
                .toList());
        return early.compileIfValid().map(valid -> limited(valid, limit)).orElse(early);
    }

    private static ScenarioDocument limited(Scenario scenario, Duration limit) {
        return scenario.document().withFaults(scenario.faults(), limit);
    }

    /** Removes all, or half, of the idle time before the first fault. */
    private List<ScenarioDocument> startEarlier(Scenario scenario) {
        Duration idle = scenario.faults().stream()
                .map(times::start)
                .min(Duration::compareTo)
                .orElse(Duration.ZERO)
                .minus(MARGIN);
        return idle.compareTo(MARGIN) < 0
                ? List.of()
                : List.of(shift(scenario, idle), shift(scenario, idle.dividedBy(2)));
    }

    private static ScenarioDocument shift(Scenario scenario, Duration earlier) {
        return scenario.document()
                .withFaults(
                        scenario.faults().stream()
                                .map(fault -> fault.withAnchor(shift(fault.anchor(), earlier)))
                                .toList(),
                        scenario.limits().time().minus(earlier));
    }

    private static Anchor shift(Anchor anchor, Duration earlier) {
        return switch (anchor) {
            case Anchor.At(Duration time) -> new Anchor.At(shift(time, earlier));
            case Anchor.On on ->
                new Anchor.On(on.condition(), shift(on.notBefore(), earlier), on.delay(), shift(on.within(), earlier));
            case Anchor.Start _, Anchor.Step _ -> anchor;
        };
    }

    private static Duration shift(Duration time, Duration earlier) {
        return time.compareTo(earlier) < 0 ? Duration.ZERO : time.minus(earlier);
    }

    /** Removes all, or half, of the idle time after the last fault. */
    private List<ScenarioDocument> timeLimit(Scenario scenario) {
        Duration limit = scenario.limits().time();
        Duration minimum = scenario.faults().stream()
                .map(times::end)
                .max(Duration::compareTo)
                .orElse(MARGIN)
                .plus(MARGIN);
        return limit.minus(minimum).compareTo(MARGIN) < 0
                ? List.of()
                : List.of(
                        limited(scenario, minimum),
                        limited(scenario, minimum.plus(limit).dividedBy(2)));
    }

    private static List<ScenarioDocument> halveOne(Scenario scenario) {
        return scenario.faults().stream()
                .map(fault -> halve(scenario, fault::equals))
                .toList();
    }

    /** Halves the duration of the selected faults, unless they are already short. */
    private static ScenarioDocument halve(Scenario scenario, Predicate<FaultSpec> selected) {
        return scenario.document()
                .withFaults(scenario.faults().stream()
                        .map(fault -> (selected.test(fault) && canBeHalved(fault))
                                ? fault.withDuration(fault.duration().dividedBy(2))
                                : fault)
                        .toList());
    }

    private static boolean canBeHalved(FaultSpec fault) {
        return !fault.lastsToTheEnd() && fault.duration().compareTo(MIN_FAULT_DURATION.multipliedBy(2)) >= 0;
    }
}
