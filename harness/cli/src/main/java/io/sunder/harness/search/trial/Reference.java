package io.sunder.harness.search.trial;

import io.sunder.harness.broker.Target;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.diagnosis.bug.Signature;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runtime.simulation.ReplayComparison;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.search.trial.FindingAttribution.Kind;
import io.sunder.harness.search.trial.TrialResult.Status;
import io.sunder.workloads.client.Clock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A build with which the findings of another are compared, to separate regressions from the bugs that both have. The
 * method is specified in {@code docs/reference/baseline.md}. Thread-safe.
 */
public final class Reference {
    /** The numbers of runs on each build after which the rates are tested. */
    private static final List<Integer> ROUNDS = List.of(6, 12, 20, 40);

    private static final int MAX_RUNS = ROUNDS.get(ROUNDS.size() - 1);

    /** The fresh seeds follow this one. Campaigns and hunts count from 1, or derive their seeds from the date. */
    private static final long FIRST_SEED = 1_000_000_000L;

    private final String target;

    /** The seeds of a campaign often have the same finding. They share the runs of their scenario. */
    private final Map<Scenario, Samples> samples = new ConcurrentHashMap<>();

    /**
     * Creates a reference from a target, as {@code --target} accepts it.
     *
     * @throws UsageException if the target is invalid, or is an existing cluster
     */
    public Reference(String target) {
        Target parsed = UsageException.wrapInvalid(() -> Target.parse(target));
        if (parsed.existingCluster().isPresent()) {
            throw new UsageException(
                    "Sunder must be able to start the reference, but " + target + " is an existing cluster");
        }
        this.target = parsed.toString();
    }

    /** Describes this reference for the settings that must not change when work is resumed or merged. */
    public String describe() {
        return "reference " + target + " "
                + TestedBuild.of(Target.parse(target)).checksum();
    }

    /** Throws a {@link UsageException} if a run tests the reference itself, so that every finding would be pre-existing. */
    public void requireOtherThan(RunSettings tested) {
        Target program = Target.parse(tested.scenario().target());
        boolean sameProgram = program.toString().equals(target)
                || (program.build().isPresent()
                        && program.build().equals(Target.parse(target).build()));
        RunSettings other = tested.withUnmodifiedTarget(target);
        boolean sameImage = !tested.runtime().mayUseImages() || tested.images().equals(other.images());
        if (sameProgram
                && sameImage
                && tested.scenario()
                        .cluster()
                        .properties()
                        .equals(other.scenario().cluster().properties())) {
            throw new UsageException(
                    target + " is both the reference and the build under test, so no finding could be a"
                            + " regression; name your build with --target, or omit --reference");
        }
    }

    /**
     * Judges each new finding of a result by itself.
     *
     * @param settings those of the result's run
     * @param outOfTime no run starts once it holds; the remaining findings are then undecided
     * @return the result with an {@link FindingAttribution} for each finding that was new
     */
    public TrialResult compare(RunSettings settings, TrialResult result, TrialRunner runner, BooleanSupplier outOfTime)
            throws InterruptedException {
        if (result.newFindings().isEmpty()) {
            return result;
        }
        Runs runs = new Runs(Optional.of(result), runner, outOfTime);
        Optional<FindingAttribution> common = obstacle(settings);
        if (common.isEmpty() && settings.runtime().replaysExactly()) {
            common = withOwnSeed(settings, result, runs);
        }
        Map<Signature, FindingAttribution> attributions = new LinkedHashMap<>();
        for (ViolationGroup finding : result.newFindings()) {
            for (Symptom symptom : Symptom.ofFinding(finding, result)) {
                attributions.merge(
                        finding.signature(),
                        common.isPresent() ? common.get() : byRates(settings, symptom, runs),
                        BinaryOperator.minBy(Comparator.comparing(FindingAttribution::kind)));
            }
        }
        return result.withFindings(result.findings().withComparison(attributions, runs.seconds));
    }

    /** Compares the rates of a symptom in a scenario that has no result yet, such as a shrunk one. */
    public FindingAttribution compare(
            RunSettings settings, Symptom symptom, TrialRunner runner, BooleanSupplier outOfTime)
            throws InterruptedException {
        Optional<FindingAttribution> obstacle = obstacle(settings);
        return obstacle.isPresent()
                ? obstacle.get()
                : byRates(settings, symptom, new Runs(Optional.empty(), runner, outOfTime));
    }

    /** Returns whether the reference shows a symptom with the scenario and the seed of a run. */
    public boolean shows(RunSettings settings, Symptom symptom, TrialRunner runner) throws InterruptedException {
        return obstacle(settings).isEmpty()
                && new Runs(Optional.empty(), runner, () -> false)
                        .run(settings.withUnmodifiedTarget(target))
                        .map(TrialResult::deleteRun)
                        .filter(symptom::isShownBy)
                        .isPresent();
    }

    /** An upgrade to a build that is not a release would bring its bugs into the runs of the reference. */
    private Optional<FindingAttribution> obstacle(RunSettings settings) {
        String tested = Target.parse(settings.scenario().target()).toString();
        return settings.scenario().faultSupport().additionalTargets().stream()
                .map(Target::toString)
                .filter(other -> !other.equals(target)
                        && (other.equals(tested)
                                || !Target.isReleased(other)
                                || !Target.parse(other).isIdentified()))
                .findFirst()
                .map(other -> FindingAttribution.undecided(
                        "the scenario switches nodes to " + other + ", also on " + target));
    }

    /** Only an identical run settles the findings. Any change to the code can alter the course of a simulation. */
    private Optional<FindingAttribution> withOwnSeed(RunSettings settings, TrialResult result, Runs runs)
            throws InterruptedException {
        Optional<TrialResult> other = runs.run(settings.withUnmodifiedTarget(target));
        boolean identical = other.isPresent()
                && withoutTickets(other.get()).equals(withoutTickets(result))
                && ReplayComparison.haveSameSteps(
                        Path.of(result.runPath()), Path.of(other.get().runPath()));
        other.ifPresent(TrialResult::deleteRun);
        return identical
                ? Optional.of(new FindingAttribution(Kind.PRE_EXISTING, "the run is identical on " + target))
                : Optional.empty();
    }

    private static List<ViolationGroup> withoutTickets(TrialResult result) {
        return result.findings().groups().stream()
                .map(group -> group.withTicket(Optional.empty()))
                .toList();
    }

    private FindingAttribution byRates(RunSettings settings, Symptom symptom, Runs runs) throws InterruptedException {
        // Random faults are drawn from the seed, and must not change with it.
        RunSettings fixed = settings.withRandomFaults(Clock.system());
        return samples.computeIfAbsent(fixed.scenario().withSeed(0), unused -> new Samples(fixed))
                .judge(symptom, runs);
    }

    /** Executes the runs of one comparison, and adds up their time. */
    private static final class Runs {
        private final TrialRunner runner;
        private final BooleanSupplier outOfTime;
        private final Optional<TrialResult> judged;
        private double seconds;

        Runs(Optional<TrialResult> judged, TrialRunner runner, BooleanSupplier outOfTime) {
            this.judged = judged;
            this.runner = runner;
            this.outOfTime = outOfTime;
        }

        /** Returns empty if the time is up or the runner was stopped. */
        Optional<TrialResult> run(RunSettings settings) throws InterruptedException {
            if (outOfTime.getAsBoolean()) {
                return Optional.empty();
            }
            // Signatures need the dumps, which come with the report.
            Optional<TrialResult> result =
                    runner.sample(Trial.of(settings).withFollowUp(FollowUp.REPORT), runner.executor());
            seconds += result.map(TrialResult::seconds).orElse(0.0);
            return result;
        }
    }

    /** The results of one scenario on both builds, with the same fresh seeds. */
    private final class Samples {
        private final RunSettings settings;
        private final List<TrialResult> ofBuild = new ArrayList<>();
        private final List<TrialResult> ofReference = new ArrayList<>();

        Samples(RunSettings settings) {
            this.settings = settings;
        }

        synchronized FindingAttribution judge(Symptom symptom, Runs runs) throws InterruptedException {
            RateComparison rates = rates(symptom);
            for (int round : ROUNDS) {
                // Results that another finding has needed count as well, since they may refute the earlier ones.
                int count = Math.max(round, ofReference.size());
                boolean complete = extend(count, runs);
                rates = rates(symptom);
                if (!ofReference.isEmpty() && ofReference.stream().noneMatch(symptom::isDecidedBy)) {
                    return FindingAttribution.undecided(target + " cannot run the scenario: "
                            + ofReference.get(0).message());
                }
                if (!complete) {
                    return FindingAttribution.undecided(rates.describe(target) + ", and then the time was up");
                }
                if (!rates.needsMoreRuns(count, MAX_RUNS)) {
                    break;
                }
            }
            Optional<ViolationGroup> other =
                    rates.kind() == Kind.PRE_EXISTING ? onlyOnBuild(runs.judged) : Optional.empty();
            return other.isPresent()
                    ? FindingAttribution.undecided(rates.describe(target) + ", but only your build also showed "
                            + other.get().describe())
                    : new FindingAttribution(rates.kind(), rates.describe(target));
        }

        /** Returns a violation of the build's own runs that is no known bug, and that the reference has never shown.
         * The findings that are being judged have their own results. */
        private Optional<ViolationGroup> onlyOnBuild(Optional<TrialResult> judged) {
            List<TrialResult> others =
                    Stream.concat(ofReference.stream(), judged.stream()).toList();
            return ofBuild.stream()
                    .flatMap(run -> run.newFindings().stream()
                            .filter(group -> group.signature().bugs().isEmpty())
                            .filter(group -> Symptom.ofFinding(group, run).stream()
                                    .anyMatch(symptom -> others.stream().noneMatch(symptom::isShownBy))))
                    .findFirst();
        }

        /** Returns whether both builds have this number of results afterwards. */
        private boolean extend(int count, Runs runs) throws InterruptedException {
            while (ofReference.size() < count) {
                RunSettings seeded =
                        settings.withScenario(settings.scenario().withSeed(FIRST_SEED + ofReference.size()), "");
                Optional<TrialResult> other =
                        runs.run(seeded.withUnmodifiedTarget(target)).map(TrialResult::deleteRun);
                Optional<TrialResult> own = runs.run(seeded).map(TrialResult::deleteRun);
                if (other.isEmpty() || own.isEmpty()) {
                    return false;
                }
                ofReference.add(other.get());
                ofBuild.add(own.get());
            }
            return true;
        }

        private RateComparison rates(Symptom symptom) {
            return new RateComparison(symptom.rate(conclusive(ofBuild)), symptom.rate(conclusive(ofReference)));
        }

        /** A run whose verdict is unknown, perhaps because a fault had no effect, does not show that a bug is absent. */
        private static List<TrialResult> conclusive(Collection<TrialResult> results) {
            return results.stream()
                    .filter(result -> result.status() != Status.UNKNOWN)
                    .toList();
        }
    }
}
