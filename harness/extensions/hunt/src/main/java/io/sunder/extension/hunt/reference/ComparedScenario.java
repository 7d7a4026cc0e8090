package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.workloads.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** A scenario in which something was found, and its runs on both builds. Not thread-safe. */
final class ComparedScenario {

    /** The maximum number of runs on each build in one job, unless a regression is likely. */
    private static final int MAX_RUNS_PER_JOB = 20;

    /** The maximum number of runs on each build in all jobs. */
    static final int MAX_RUNS = 60;

    /** A reference that fails this often, without one verdict, cannot run the scenario. */
    private static final int MAX_ERRORS = 3;

    /** Nor can one without a conclusive run, once the build under test has had this many. */
    private static final int MAX_INCONCLUSIVE_RUNS = 6;

    /** Each scenario has its own thousand fresh seeds above this one. */
    private static final long FIRST_SEED = 1_000_000_000L;

    final String fingerprint;

    /** See {@link Origin#work}. */
    final String work;

    /**
     * The key of the build under test in the cache. It is an empty string if a change of the build cannot be detected.
     * It is absent if the same is true of the reference, so that nothing may be cached.
     */
    final Optional<String> build;

    final List<ComparedRun> ofBuild = new ArrayList<>();
    final List<ComparedRun> ofReference = new ArrayList<>();

    private final RunSettings found;
    private final RunSettings fixed;

    /** The runs in {@link #ofReference} that come from the cache. */
    private final Set<ComparedRun> cached = new HashSet<>();

    private Optional<String> obstacle;
    private int buildRunsNow;
    private int referenceRunsNow;
    private int errors;
    private double lastBuildSeconds;
    private double lastReferenceSeconds;

    /** Creates a scenario without runs, from the settings of a run that found something. */
    ComparedScenario(Reference reference, String work, RunSettings found) {
        this.work = work;
        this.build = reference.isIdentified(found) ? Optional.of(identity(found)) : Optional.empty();
        this.found = found;
        // Random faults are drawn from the seed, and must not change with it.
        this.fixed = found.withRandomFaults(Clock.system());
        this.fingerprint = reference.fingerprint(fixed);
        this.obstacle = reference.obstacle(found);
    }

    private static String identity(RunSettings settings) {
        TestedBuild build = TestedBuild.of(settings.scenario());
        return build.unidentified().isEmpty() && !settings.runtime().mayUseImages()
                ? settings.scenario().namedTarget() + " " + build.checksum() + " "
                        + settings.scenario().cluster().properties().hashCode()
                : "";
    }

    /** Returns the settings of a run on the build under test. */
    RunSettings withSeed(long seed) {
        return seed == found.scenario().seed() ? found : fixed.withSeed(seed);
    }

    /** Returns why the reference cannot run it. */
    Optional<String> obstacle() {
        return obstacle;
    }

    /** Returns the first fresh seed that is not among some samples. Both builds get the same seeds. */
    long nextSeed(List<ComparedRun> samples) {
        long first = FIRST_SEED + 1_000L * Math.floorMod(fingerprint.hashCode(), 1_000_000);
        return LongStream.rangeClosed(first, first + samples.size())
                .filter(seed -> samples.stream().noneMatch(sample -> sample.seed() == seed))
                .findFirst()
                .orElseThrow();
    }

    Optional<ComparedRun> onReference(long seed) {
        return ofReference.stream().filter(sample -> sample.seed() == seed).findFirst();
    }

    /** Adds the runs that earlier jobs have made on the reference. */
    void addCached(List<ComparedRun> samples) {
        ofReference.addAll(samples);
        cached.addAll(samples);
    }

    boolean isCached(ComparedRun sample) {
        return cached.contains(sample);
    }

    /** Returns whether a repeated run shows what it showed before. */
    boolean replaysExactly() {
        return found.runtime().replaysExactly();
    }

    /** Replaces a cached run that was repeated. If an exact replay differs from it, no cached run can be trusted. */
    private void forget(ComparedRun earlier, ComparedRun repeated) {
        Set<ComparedRun> stale = replaysExactly() && !earlier.equals(repeated) ? Set.copyOf(cached) : Set.of(earlier);
        ofReference.removeAll(stale);
        cached.removeAll(stale);
    }

    /** Counts a run of this job, and adds its sample. */
    void add(boolean onReference, ComparedRun sample, double seconds) {
        if (onReference) {
            onReference(sample.seed()).ifPresent(earlier -> forget(earlier, sample));
            lastReferenceSeconds = seconds;
        } else {
            lastBuildSeconds = seconds;
        }

        (onReference ? ofReference : ofBuild).add(sample);
        referenceRunsNow += onReference ? 1 : 0;
        buildRunsNow += onReference ? 0 : 1;
        if (conclusive(ofReference) == 0
                && Math.min(ofReference.size(), conclusive(ofBuild)) >= MAX_INCONCLUSIVE_RUNS) {
            obstacle = Optional.of("none of its " + ofReference.size() + " runs has tested anything");
        }
    }

    private static long conclusive(List<ComparedRun> samples) {
        return samples.stream().filter(ComparedRun::conclusive).count();
    }

    /** Counts a run that ended in a harness error. */
    void addError(boolean onReference, String problem) {
        referenceRunsNow += onReference ? 1 : 0;
        buildRunsNow += onReference ? 0 : 1;
        if (onReference && ofReference.isEmpty() && ++errors == MAX_ERRORS) {
            obstacle = Optional.of(problem);
        }
    }

    /** Returns how many times as long a run takes on the build as on the reference, at least 1. */
    double costRatio() {
        return lastReferenceSeconds > 0 ? Math.max(1, lastBuildSeconds / lastReferenceSeconds) : 1;
    }

    int runsNow() {
        return buildRunsNow + referenceRunsNow;
    }

    boolean mayRun(boolean likelyRegression) {
        return likelyRegression ? runsNow() < 2 * MAX_RUNS : runsNow() < 2 * MAX_RUNS_PER_JOB && !isExhausted();
    }

    /** Returns whether further jobs would hardly learn more. */
    boolean isExhausted() {
        return ofReference.size() >= MAX_RUNS && buildRunsNow >= MAX_RUNS_PER_JOB / 2;
    }

    RateComparison rates(Predicate<FailureMode> counted, AnomalyKind anomaly) {
        return new RateComparison(sizes(ofBuild, counted, anomaly), sizes(ofReference, counted, anomaly));
    }

    private static List<Long> sizes(List<ComparedRun> samples, Predicate<FailureMode> counted, AnomalyKind anomaly) {
        return samples.stream()
                .filter(ComparedRun::conclusive)
                .map(sample -> sample.size(counted, anomaly))
                .toList();
    }
}
