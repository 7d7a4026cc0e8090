package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.triage.Urgency;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the runs so far say about a suspect: those of its scenario, and those of all scenarios with its cause. */
final class Evidence {

    /** A new suspect gets this many runs before any other gets more. */
    private static final int FIRST_RUNS = 4;

    /** Runs in other scenarios count for a finding only after this many in its own. */
    private static final int MIN_OWN_RUNS = 2;

    /** A recognized bug in this many scenarios of one job may have become more frequent. */
    private static final int MANY_SCENARIOS = 4;

    /** A regression counts as fixed once the changed build has had this many runs without it. */
    private static final int RUNS_OF_A_FIX = 10;

    /** The weight, in runs, of the guess at a finding's rate with which {@link #remainingCost} starts. */
    private static final int PRIOR_RUNS = 2;

    private static final double MAX_PRIOR_RATE = 0.8;
    private static final double MIN_LEAD = 0.01;

    /** The rates of an anomaly: in the finding's own topic and scenario, and in any topic and all scenarios. */
    private record Rates(AnomalyKind anomaly, RateComparison own, RateComparison pooled) {
        boolean either(Predicate<RateComparison> test) {
            return test.test(own) || test.test(pooled);
        }
    }

    private final SuspectedRegression suspect;
    private final List<ComparedScenario> scenarios;

    /** One for each anomaly of the finding, the most severe first. A regression may add an anomaly to an old bug. */
    private final List<Rates> rates;

    /** Evaluates a suspect with the scenarios in which its cause was found, including its own. */
    Evidence(SuspectedRegression suspect, List<ComparedScenario> scenarios) {
        this.suspect = suspect;
        this.scenarios = scenarios;
        FailureMode own = suspect.finding.failureMode();
        this.rates = suspect.finding.sizes().keySet().stream()
                .map(anomaly -> new Rates(
                        anomaly,
                        suspect.scenario.rates(own::equals, anomaly),
                        RateComparison.pooled(scenarios.stream()
                                .map(each -> each.rates(own::isLike, anomaly))
                                .toList())))
                .toList();
    }

    private boolean any(Predicate<RateComparison> test) {
        return rates.stream().anyMatch(each -> each.either(test));
    }

    ReferenceAnswer answer() {
        ReferenceAnswer answer = answerOfAllRuns();
        if (answer != ReferenceAnswer.PRE_EXISTING || hits().anyMatch(run -> !suspect.scenario.isCached(run))) {
            return answer;
        }
        // Cached runs alone never make a finding pre-existing. On real nodes, a repeated run may miss it by chance.
        boolean tried = !suspect.scenario.replaysExactly()
                && suspect.scenario.ofReference.stream()
                        .anyMatch(run -> run.conclusive() && !suspect.scenario.isCached(run));
        return suspect.presumedOld || tried ? ReferenceAnswer.PRESUMED : ReferenceAnswer.PENDING;
    }

    /** Returns the answer that the runs give if the cached ones are trusted. */
    private ReferenceAnswer answerOfAllRuns() {
        if (suspect.isIdenticalOnReference()) {
            return ReferenceAnswer.PRE_EXISTING;
        } else if (any(RateComparison::isRegression)) {
            return ReferenceAnswer.REGRESSION;
        } else if (suspect.presumedOld) {
            return any(RateComparison::isLikelyRegression) ? ReferenceAnswer.PENDING : ReferenceAnswer.PRE_EXISTING;
        } else if (suspect.scenario.obstacle().isPresent()) {
            return ReferenceAnswer.INCOMPARABLE;
        }
        return isShownByReference() && isSimilar() ? ReferenceAnswer.PRE_EXISTING : ReferenceAnswer.PENDING;
    }

    /** Returns whether the runs of the finding's own scenario show a regression. */
    boolean isOwnRegression() {
        return rates.stream().anyMatch(each -> each.own.isRegression());
    }

    /** Returns the reference's runs that have the finding. */
    private Stream<ComparedRun> hits() {
        return suspect.scenario.ofReference.stream().filter(run -> suspect.sizeIn(run, rates.get(0).anomaly) > 0);
    }

    /**
     * Returns the seed of a cached run to repeat, if the finding would be accepted once the reference shows it again.
     */
    Optional<Long> seedToRepeat() {
        return answer() == ReferenceAnswer.PENDING && answerOfAllRuns() == ReferenceAnswer.PRE_EXISTING
                ? hits().map(ComparedRun::seed).min(Comparator.comparing(seed -> seed != suspect.origin.seed()))
                : Optional.empty();
    }

    /** An old bug with the same cause in another scenario proves nothing: many bugs break the same invariant. */
    private boolean isShownByReference() {
        return rates.get(0).own.reference().hits() > 0;
    }

    private boolean isSimilar() {
        RateComparison own = rates.get(0).own;
        boolean likeTheOthers = own.onBuild().size() >= MIN_OWN_RUNS
                && !own.isBuildAhead()
                && rates.get(0).pooled.isSimilar();
        return !any(RateComparison::isSuspicious) && (own.isSimilar() || likeTheOthers);
    }

    /** Returns how soon the suspect needs another run, or empty if it needs none or can get none. */
    Optional<Urgency> urgency() {
        boolean likely = any(RateComparison::isLikelyRegression);
        boolean open = answer() == ReferenceAnswer.PENDING || (suspect.presumedOld && isPresumptionUntested());
        if (!open || suspect.scenario.obstacle().isPresent() || !suspect.scenario.mayRun(likely)) {
            return Optional.empty();
        } else if (likely) {
            return Optional.of(Urgency.LIKELY);
        } else if (seedToRepeat().isPresent()) {
            return Optional.of(Urgency.FIRST);
        }
        boolean onlyOnBuild = rates.stream()
                .anyMatch(
                        each -> each.own.isBuildAhead() && each.own.reference().hits() == 0);
        boolean first = suspect.presumedOld
                ? scenarios.size() >= MANY_SCENARIOS
                        && scenarios.stream()
                                        .mapToInt(ComparedScenario::runsNow)
                                        .sum()
                                < MIN_OWN_RUNS
                : (!suspect.carried && suspect.scenario.runsNow() < FIRST_RUNS) || !suspect.isOwnSeedTried();
        if (onlyOnBuild) {
            return Optional.of(Urgency.AHEAD);
        }
        return Optional.of(first ? Urgency.FIRST : suspect.presumedOld ? Urgency.PRESUMED : Urgency.PENDING);
    }

    /**
     * Estimates the work that is left until the finding is a regression, in steps of a simulation or else in runs. A
     * cause that many scenarios have shown is likely to show again.
     */
    double remainingCost() {
        double prior = Math.min(MAX_PRIOR_RATE, scenarios.size() / (scenarios.size() + 1.0));
        double pairs = Double.MAX_VALUE;
        for (Rates each : rates) {
            Proportion build = each.own.build();
            Proportion reference = each.pooled.reference();
            double lead = Math.max(
                    MIN_LEAD,
                    (build.hits() + PRIOR_RUNS * prior) / (build.runs() + PRIOR_RUNS)
                            - reference.hits() / (reference.runs() + 1.0));
            pairs = Math.min(pairs, Math.min(each.own.pairsNeeded(lead), each.pooled.pairsNeeded(lead)));
        }
        return pairs * Math.max(1, suspect.steps);
    }

    /** Returns whether the next job should continue the suspect. Each is continued at least once. */
    boolean needsAnotherJob() {
        return suspect.answer == ReferenceAnswer.PENDING
                && (!suspect.carried || !suspect.scenario.isExhausted() || any(RateComparison::isLikelyRegression));
    }

    /** Returns whether the build under test has had enough runs to show a frequent finding, and none has shown it. */
    boolean isAbsentFromBuild() {
        return rates.stream()
                .map(each -> each.own.build())
                .allMatch(build -> build.runs() >= RUNS_OF_A_FIX && build.hits() == 0);
    }

    /** A recognized bug gets one run on each build, and more while it is frequent on the build under test. */
    private boolean isPresumptionUntested() {
        RateComparison own = rates.get(0).own;
        if (answer() == ReferenceAnswer.REGRESSION || suspect.isIdenticalOnReference() || own.isSimilar()) {
            return false;
        }
        return !suspect.isOwnSeedTried()
                || suspect.scenario.ofBuild.isEmpty()
                || own.isBuildAhead()
                || (own.build().hits() == own.onBuild().size() && own.onBuild().size() <= MIN_OWN_RUNS);
    }

    /** Returns whether the next run should be on the reference. Earlier jobs may have given it more. */
    boolean needsReference() {
        ComparedScenario scenario = suspect.scenario;
        RateComparison own = rates.get(0).own;
        boolean onlyHitMissing = !isShownByReference() && own.isSimilar();
        // If the build always shows the finding and the reference never does, the reference gets more runs if they are
        // cheaper: a run that stalls takes as long as several that do not. Four hits on the build and nine misses on
        // the reference prove as much as six of each.
        boolean clear = rates.stream()
                .anyMatch(each -> each.own.build().hits() == each.own.build().runs()
                        && each.own.reference().hits() == 0);
        double perBuildRun = clear && scenario.ofBuild.size() >= MIN_OWN_RUNS ? Math.sqrt(scenario.costRatio()) : 1;
        return scenario.ofReference.size() <= perBuildRun * scenario.ofBuild.size()
                || (!suspect.isOwnSeedTried() && scenario.runsNow() == 0)
                || onlyHitMissing;
    }

    FindingAttribution attribution(String referenceName) {
        return new FindingAttribution(answer(), suspect.cause.name(), describe(referenceName));
    }

    private String describe(String referenceName) {
        if (answer() == ReferenceAnswer.PRESUMED) {
            return suspect.presumedOld
                    ? referenceName + " is known to have this bug"
                    : "only earlier jobs saw it on " + referenceName;
        } else if (seedToRepeat().isPresent()) {
            return "an earlier job saw it on " + referenceName + ", but this one has not yet";
        } else if (answer() == ReferenceAnswer.PRE_EXISTING && suspect.presumedOld) {
            return referenceName + " has this bug";
        } else if (suspect.isIdenticalOnReference()) {
            return "the run is identical on " + referenceName;
        } else if (suspect.scenario.obstacle().isPresent()) {
            return referenceName + " cannot run the scenario: "
                    + suspect.scenario.obstacle().get();
        }
        return describeRuns(referenceName);
    }

    /** Describes the rates of the anomaly that speaks most for a regression, or else of the most severe. */
    String describeRuns(String referenceName) {
        Rates shown = Stream.<Predicate<RateComparison>>of(RateComparison::isRegression, RateComparison::isSuspicious)
                .flatMap(test -> rates.stream().filter(each -> each.either(test)))
                .findFirst()
                .orElse(rates.get(0));
        boolean othersAdd = shown.pooled.onBuild().size() > shown.own.onBuild().size() && !shown.own.isRegression();
        return (othersAdd ? shown.pooled : shown.own).describe(shown.anomaly, referenceName);
    }
}
