package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.triage.Urgency;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultImpact;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * Whether the outages of a scenario are much longer on the build under test than on the reference. Kafka promises no
 * length, so a long outage fails nothing until the runs prove that. The reference then supplies the scenario's
 * {@code max-unavailable}, and a run that exceeds it is the finding. Not thread-safe.
 */
final class LongOutage {
    /** An outage is long if it is this many times as long as the scenario's {@code unavailable-limit}. */
    private static final int MIN_RATIO = 5;

    /** An outage gets this many runs on the build, and this many more for each of them that repeats it. */
    private static final int RUNS_PER_HIT = 3;

    /** The run that had the outage. */
    final RunSummary result;

    final Origin origin;
    final ComparedScenario scenario;
    private final long floorMs;

    /**
     * The number of runs so far that were given a {@code max-unavailable} to show the outage as a violation. Several
     * may be needed, because on real nodes a seed need not repeat its outage.
     */
    private int demonstrations;

    LongOutage(RunSummary result, ComparedScenario scenario, Limits limits) {
        this.result = result;
        this.origin = result.origin().orElseThrow();
        this.scenario = scenario;
        this.floorMs = Math.max(1, limits.unavailable().toMillis());
    }

    /** Returns whether a run may have a long outage, as far as that can be told without its scenario. */
    static boolean isCandidate(RunSummary result) {
        return result.violations().isEmpty() && outageMs(result).orElse(0L) > 0;
    }

    /** Returns whether a candidate's outage is long. A scenario with a limit says itself which are acceptable. */
    static boolean isLong(RunSummary candidate, Limits limits) {
        return limits.maxUnavailable().isEmpty()
                && candidate.liveness().unavailableMs()
                        > MIN_RATIO * limits.unavailable().toMillis();
    }

    /**
     * Returns the longest outage of a run, which is 0 within its {@code unavailable-limit}. It is empty if the run may
     * have been too short or too mild to have one. A cluster that did not recover has had one.
     */
    static Optional<Long> outageMs(RunSummary run) {
        boolean unrecovered = run.liveness().started() && !run.liveness().recovered();
        return Optional.of(run.liveness().unavailableMs())
                .filter(ms -> ComparedRun.isConclusive(run) || (unrecovered && ms > 0));
    }

    /** Shorter outages are not measured, so every run counts with at least the {@code unavailable-limit}. */
    private List<Long> lengths(List<ComparedRun> runs) {
        return runs.stream()
                .flatMap(run -> run.outageMs().stream())
                .map(ms -> Math.max(ms, floorMs))
                .toList();
    }

    private RateComparison lengths() {
        return new RateComparison(lengths(scenario.ofBuild), lengths(scenario.ofReference));
    }

    /** Returns the length above which an outage is much longer than any on the reference. */
    private long limitMs() {
        return Math.max(floorMs, lengths().largeSize());
    }

    /** Returns the seeds with which the build has exceeded the limit. */
    private List<Long> hits() {
        long limitMs = limitMs();
        return scenario.ofBuild.stream()
                .filter(run -> run.outageMs().orElse(0L) > limitMs)
                .map(ComparedRun::seed)
                .toList();
    }

    boolean isProven() {
        return lengths().isRegression();
    }

    /** Returns whether the next job should continue, because it may not come across this scenario by itself. */
    boolean needsAnotherJob() {
        return lengths().isLikelyRegression() && (isProven() || !scenario.isExhausted());
    }

    /** Returns whether the runs so far have not dismissed the outage. */
    boolean isOpen() {
        return result.liveness().unavailableMs() > limitMs()
                && scenario.ofBuild.size() < RUNS_PER_HIT * (hits().size() + 1);
    }

    /** Returns the longest outage that the reference has had in this scenario, or 0 before its first run. */
    long longestOnReferenceMs() {
        return lengths(scenario.ofReference).stream().reduce(0L, Math::max);
    }

    /**
     * Returns how soon the outage needs another run, or empty if it is dropped or can get none.
     *
     * @param commonMs an outage up to this length is probably ordinary
     */
    Optional<Urgency> urgency(long commonMs) {
        int hits = hits().size();
        if (isProven()) {
            return Optional.of(Urgency.LIKELY).filter(any -> demonstrations < RUNS_PER_HIT * hits);
        }
        boolean likely = lengths().isLikelyRegression();
        if (!(isOpen() || likely) || scenario.obstacle().isPresent() || !scenario.mayRun(likely)) {
            return Optional.empty();
        }
        if (likely || hits > 0) {
            return Optional.of(likely ? Urgency.LIKELY : Urgency.AHEAD);
        }
        boolean common = scenario.ofReference.isEmpty() && result.liveness().unavailableMs() <= commonMs;
        return Optional.of(common ? Urgency.COMMON_OUTAGE : Urgency.PENDING);
    }

    /** The reference's first run dismisses most outages. It gets more only once the build has repeated one. */
    boolean needsReference() {
        return scenario.ofReference.isEmpty()
                || (!hits().isEmpty() && scenario.ofReference.size() < scenario.ofBuild.size());
    }

    long nextSeed() {
        if (scenario.ofReference.isEmpty()) {
            return origin.seed();
        }
        return scenario.nextSeed(needsReference() ? scenario.ofReference : scenario.ofBuild);
    }

    /** Returns the settings of a run that should show a proven outage as a violation, and counts that attempt. */
    RunSettings nextDemonstration() {
        List<Long> seeds = hits();
        RunSettings settings = scenario.withSeed(seeds.get(demonstrations++ % seeds.size()));
        ScenarioDocument limited = settings.scenario().document().with("max-unavailable", Duration.ofMillis(limitMs()));
        return settings.withScenario(limited.compile());
    }

    FindingAttribution attribution(String referenceName) {
        return new FindingAttribution(
                ReferenceAnswer.REGRESSION, AnomalyKind.UNAVAILABLE.json(), describe(referenceName));
    }

    /** Returns a text such as {@code the longest outage was 40.1 s in 6 runs on your build, and 1.0 s in ...}. */
    String describe(String referenceName) {
        return "the longest outage was " + describe(lengths().onBuild()) + " on your build, and "
                + describe(lengths().onReference()) + " on " + referenceName;
    }

    private String describe(List<Long> lengths) {
        if (lengths.isEmpty()) {
            return "not yet measured";
        }
        LongSummaryStatistics all = lengths.stream().mapToLong(Long::longValue).summaryStatistics();
        String shortest = FaultImpact.time((double) all.getMin());
        String longest = FaultImpact.time((double) all.getMax());
        String range = shortest.equals(longest) ? longest : shortest + " to " + longest;
        return (all.getMin() == floorMs ? "at most " + longest : range) + " in " + all.getCount()
                + (all.getCount() == 1 ? " run" : " runs");
    }
}
