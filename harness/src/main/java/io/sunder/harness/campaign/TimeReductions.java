package io.sunder.harness.campaign;

import io.sunder.harness.campaign.Shrinker.Reduction;
import io.sunder.harness.nemesis.Anchor;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Shorter runs and shorter faults. */
final class TimeReductions {
    /** What is left before the first fault, and after the last one. */
    private static final Duration REST = Duration.ofSeconds(1);

    private static final Duration SHORTEST_FAULT = Duration.ofMillis(500);

    private final StrikeTimes times;

    TimeReductions(StrikeTimes times) {
        this.times = times;
    }

    List<Reduction> all() {
        return List.of(
                new Reduction("begin earlier", this::earlier),
                new Reduction("time limit", this::timeLimit),
                new Reduction("all faults shorter", this::allShorter),
                new Reduction("one fault shorter", this::oneShorter));
    }

    /** All that comes before the first fault, or half of it, is left out. */
    private List<Scenario> earlier(Scenario scenario) {
        Duration first = scenario.faults().stream()
                .map(times::begin)
                .min(Duration::compareTo)
                .orElse(Duration.ZERO);
        Duration idle = first.minus(REST);
        List<Scenario> candidates = new ArrayList<>();
        if (idle.compareTo(REST) >= 0) {
            candidates.add(moved(scenario, idle));
            candidates.add(moved(scenario, idle.dividedBy(2)));
        }
        return candidates;
    }

    private static Scenario moved(Scenario scenario, Duration by) {
        Duration limit = scenario.limits().time().minus(by);
        return scenario.withFaults(scenario.faults().stream()
                        .map(fault -> fault.withAnchor(moved(fault.anchor(), by)))
                        .toList())
                .withTimeLimit(limit);
    }

    private static Anchor moved(Anchor anchor, Duration by) {
        if (anchor instanceof Anchor.At at) {
            return new Anchor.At(notNegative(at.time().minus(by)));
        }
        if (!(anchor instanceof Anchor.On on)) {
            return anchor;
        }
        return new Anchor.On(
                on.condition(),
                notNegative(on.notBefore().minus(by)),
                on.delay(),
                notNegative(on.within().minus(by)));
    }

    /** The run ends with its last fault, or half-way to that. */
    private List<Scenario> timeLimit(Scenario scenario) {
        Duration limit = scenario.limits().time();
        Duration least = scenario.faults().stream()
                .map(times::end)
                .max(Duration::compareTo)
                .orElse(REST)
                .plus(REST);
        List<Scenario> candidates = new ArrayList<>();
        if (limit.minus(least).compareTo(REST) >= 0) {
            candidates.add(scenario.withTimeLimit(least));
            candidates.add(scenario.withTimeLimit(least.plus(limit).dividedBy(2)));
        }
        return candidates;
    }

    private List<Scenario> allShorter(Scenario scenario) {
        return shorter(scenario, fault -> true);
    }

    private List<Scenario> oneShorter(Scenario scenario) {
        List<Scenario> candidates = new ArrayList<>();
        if (scenario.faults().size() > 1) {
            scenario.faults().forEach(one -> candidates.addAll(shorter(scenario, one::equals)));
        }
        return candidates;
    }

    private static List<Scenario> shorter(Scenario scenario, java.util.function.Predicate<FaultSpec> chosen) {
        UnaryOperator<FaultSpec> half = fault -> {
            boolean long2 = !fault.lastsToTheEnd() && fault.lasts().compareTo(SHORTEST_FAULT.multipliedBy(2)) >= 0;
            return long2 && chosen.test(fault) ? fault.withLasts(fault.lasts().dividedBy(2)) : fault;
        };
        Scenario shorter =
                scenario.withFaults(scenario.faults().stream().map(half).toList());
        return shorter.equals(scenario) ? List.of() : List.of(shorter);
    }

    private static Duration notNegative(Duration duration) {
        return duration.isNegative() ? Duration.ZERO : duration;
    }

    /** When the faults of the original run struck, for those that are planned after events. */
    static final class StrikeTimes {
        private final Map<String, Duration> times = new HashMap<>();

        /**
         * @param concrete the run's schedule, in which every fault has its time
         */
        StrikeTimes(Scenario concrete) {
            for (FaultSpec fault : concrete.faults()) {
                if (fault.anchor() instanceof Anchor.At at) {
                    times.put(fault.id(), at.time());
                }
            }
        }

        /** When it begins, or began in the original run. */
        Duration begin(FaultSpec fault) {
            return fault.anchor() instanceof Anchor.At at ? at.time() : times.getOrDefault(fault.id(), Duration.ZERO);
        }

        /** When it ends, as far as that is known; one without a length ends with the run. */
        Duration end(FaultSpec fault) {
            return fault.lastsToTheEnd() ? begin(fault) : begin(fault).plus(fault.lasts());
        }

        /** The scenario with only these faults; one that waited for a fault that is gone begins when it did in the run. */
        Scenario only(Scenario scenario, List<FaultSpec> faults) {
            Set<String> ids = new HashSet<>();
            faults.forEach(fault -> ids.add(fault.id()));
            return scenario.withFaults(faults.stream()
                    .map(fault -> fault.anchor()
                                    .awaitedFault()
                                    .filter(id -> !ids.contains(id))
                                    .isPresent()
                            ? fault.withAnchor(new Anchor.At(begin(fault)))
                            : fault)
                    .toList());
        }
    }
}
