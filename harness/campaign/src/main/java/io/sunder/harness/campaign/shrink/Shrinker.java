package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.shrink.CandidateEvaluator.RunSample;
import io.sunder.harness.campaign.shrink.CandidateEvaluator.ShrinkStoppedException;
import io.sunder.harness.campaign.shrink.ShrinkResult.Decision;
import io.sunder.harness.campaign.shrink.ShrinkStrategy.Evaluation;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.TrivialSteps;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.explain.DeltaDebugging;
import io.sunder.histories.history.Provenance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Minimizes a scenario that shows a symptom, by editing its {@link ScenarioDocument}. From a written file it only
 * removes parts, and answers for each. In a generated document it also reduces the load, and returns to Kafka's
 * defaults. A {@link ShrinkStrategy} decides which candidates are good enough, and whether the result must be
 * confirmed. The same results lead to the same decisions, so a new instance on the same directory resumes an
 * interrupted one. Each instance shrinks once.
 */
public final class Shrinker {
    private static final int MAX_PASSES = 3;

    private final CandidateEvaluator evaluator;
    private final ShrinkStrategy strategy;
    private final RunStore runs;
    private final ShrinkListener listener;
    private final List<Decision> decisions = new ArrayList<>();
    private Optional<PartSearch> search = Optional.empty();

    /** By the settings of the candidate, which omit its seed. */
    private final Map<Map<String, String>, Proportion> rejected = new HashMap<>();

    /** The original and the accepted candidates, the smallest first. */
    private final Deque<Evaluation> accepted = new ArrayDeque<>();

    /**
     * One way to make a scenario smaller.
     *
     * @param name the reduced quantity, such as {@code time limit}
     * @param candidates returns smaller documents, the smallest first; they may be invalid
     */
    record Reduction(String name, Function<Scenario, List<ScenarioDocument>> candidates) {}

    /** A series of reductions whose result is then confirmed. */
    @FunctionalInterface
    private interface Phase {
        void run() throws InterruptedException;
    }

    /**
     * Creates a shrinker.
     *
     * @param symptom what a run must show; other anomalies are ignored
     * @param times the number of runs of the original, and the usual maximum per candidate
     * @param directory receives the result file; runs in its {@link RunStore} are deleted when no longer needed
     */
    public Shrinker(
            Rerun rerun, Symptom symptom, int times, Path directory, TimeBudget budget, ShrinkListener listener) {
        this(
                new CandidateEvaluator(rerun, "", symptom, new ResultFile(directory), budget, listener),
                evaluator -> new RateStrategy(evaluator, times),
                directory,
                listener);
    }

    private Shrinker(
            CandidateEvaluator evaluator,
            Function<CandidateEvaluator, ShrinkStrategy> strategy,
            Path directory,
            ShrinkListener listener) {
        this.evaluator = evaluator;
        this.strategy = strategy.apply(evaluator);
        this.runs = new RunStore(directory);
        this.listener = listener;
    }

    /**
     * Creates a shrinker for simulations, whose result is a scenario with a seed that shows the symptom.
     *
     * @param seeds the number of seeds per candidate if the symptom is a rare race
     * @param jobs how many of them run at a time; above 1, {@code rerun} must be thread-safe
     */
    public static Shrinker forSimulation(
            Rerun rerun,
            Symptom symptom,
            int seeds,
            int jobs,
            Path directory,
            TimeBudget budget,
            ShrinkListener listener) {
        return new Shrinker(
                new CandidateEvaluator(rerun, "", symptom, new ResultFile(directory), budget, listener),
                evaluator -> new SeedStrategy(evaluator, seeds, jobs),
                directory,
                listener);
    }

    /**
     * Reduces faults, durations, partitions, load and settings. Returns the best result so far if the budget ends or
     * the rerun is stopped.
     *
     * @param concrete the recorded schedule of the original run, which has the injection time of each fault
     * @param anomalyTimes the times at which the original run may already have had the anomaly, ascending; may be
     *     empty. The first reduction tries to end the run soon after one of them, which makes all later runs cheaper
     * @throws RunException if the original scenario cannot be run
     */
    public ShrinkResult shrink(Scenario original, Scenario concrete, List<Duration> anomalyTimes)
            throws InterruptedException {
        FaultTimes times = new FaultTimes(concrete);
        if (!original.document().isGenerated()) {
            PartSearch parts = new PartSearch(new ScenarioParts(original, times), this);
            search = Optional.of(parts);
            return minimize(parts.original(), parts::removeFaults, parts::removeAll, parts::shorten);
        }
        List<Reduction> reductions = new ArrayList<>();
        reductions.add(new Reduction("faults", scenario -> withoutOneFault(new ScenarioParts(scenario, times))));
        reductions.addAll(new TimeReductions(times).all());
        reductions.addAll(PartitionReductions.all());
        reductions.addAll(LoadReductions.all());
        return minimize(
                original,
                () -> {
                    reduce(new TimeReductions(times).endAfter(anomalyTimes));
                    ScenarioParts parts = new ScenarioParts(smallest(), times);
                    removeGroups("faults", parts.faults(), parts::without);
                    reduceGreedily(reductions);
                },
                this::reduceSettings);
    }

    /** Returns whether each part of a written file is needed, given the result. Empty for a generated scenario. */
    List<String> answers(Scenario result) {
        return search.map(parts -> parts.answers(result)).orElse(List.of());
    }

    /** Measures the original, and then runs and confirms each phase. */
    private ShrinkResult minimize(Scenario original, Phase... phases) throws InterruptedException {
        try {
            Evaluation measured = strategy.original(original);
            decide("original", measured, true);
            if (!measured.good()) {
                return result(original, Optional.of("the original did not show the anomaly again"));
            }
            for (Phase phase : phases) {
                int confirmed = accepted.size();
                phase.run();
                confirm(confirmed);
            }
            return result(original, Optional.empty());
        } catch (ShrinkStoppedException e) {
            return result(original, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private ShrinkResult result(Scenario original, Optional<String> unfinished) {
        Proportion originalRate = accepted.isEmpty()
                ? evaluator.rateSoFar(original)
                : accepted.getLast().sample().rate();
        Optional<Evaluation> best = accepted.stream().findFirst();
        Optional<RunSummary> hit = best.flatMap(smallest -> smallest.sample().lastHit());
        return new ShrinkResult(
                originalRate,
                best.map(Evaluation::scenario),
                best.map(smallest -> smallest.sample().rate()).orElse(originalRate),
                hit.map(runs::adopt).flatMap(RunSummary::directory).map(RunDirectory::path),
                hit.flatMap(RunSummary::provenance).map(Provenance::settings).orElse(List.of()),
                decisions,
                unfinished);
    }

    Scenario smallest() {
        return accepted.getFirst().scenario();
    }

    private static List<ScenarioDocument> withoutOneFault(ScenarioParts parts) {
        return parts.faults().stream()
                .map(fault -> parts.without(List.of(fault)))
                .toList();
    }

    /** Removes as many of some parts as possible, but not all, by delta debugging. */
    private <T> void removeGroups(String step, List<T> all, Function<List<T>, ScenarioDocument> without)
            throws InterruptedException {
        DeltaDebugging.minimal(
                all,
                kept -> !kept.isEmpty()
                        && tryCandidate(
                                step,
                                without.apply(all.stream()
                                        .filter(part -> !kept.contains(part))
                                        .toList())),
                Integer.MAX_VALUE);
    }

    /**
     * Returns why Kafka's settings must not be removed, or empty if they may be. Other settings permit other behaviour.
     * Removing one is therefore safe only if the finding is a violation, and the scenario states no contract or limit
     * that may rely on the setting.
     */
    Optional<String> whySettingsStay() {
        if (!smallest().requirements().assumed().isEmpty()) {
            return Optional.of("'contract' may rely on it");
        } else if (smallest().limits().maxUnavailable().isPresent()) {
            return Optional.of("'max-unavailable' may rely on it");
        } else if (!smallest().limits().followers().isEmpty()) {
            return Optional.of("a limit on followers may rely on it");
        }
        return lastHit().violations().isEmpty() ? Optional.of("the run has no violation") : Optional.empty();
    }

    /** Requires of all later candidates that the finding keeps its cause, since other settings reach other bugs. */
    void requireSameCauses() {
        evaluator.requireCausesOf(lastHit());
    }

    private RunSummary lastHit() {
        return accepted.getFirst().sample().lastHit().orElseThrow();
    }

    /** Removes all settings at once, or else as many as possible. */
    private void reduceSettings() throws InterruptedException {
        if (whySettingsStay().isPresent()) {
            return;
        }
        requireSameCauses();
        RemovableSettings settings = new RemovableSettings(smallest());
        if (!tryCandidate("settings", settings.without(settings.all()))) {
            removeGroups("settings", settings.all(), settings::without);
        }
    }

    /** Repeats all reductions while any succeeds, because one reduction may enable another. */
    private void reduceGreedily(List<Reduction> reductions) throws InterruptedException {
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            Scenario before = smallest();
            for (Reduction reduction : reductions) {
                reduce(reduction);
            }
            if (smallest().equals(before)) {
                return;
            }
        }
    }

    private void reduce(Reduction reduction) throws InterruptedException {
        for (ScenarioDocument candidate : reduction.candidates.apply(smallest())) {
            if (tryCandidate(reduction.name, candidate)) {
                reduce(reduction);
                return;
            }
        }
    }

    /** Returns a candidate with the seed of the smallest scenario, or empty if it is invalid. */
    Optional<Scenario> compile(ScenarioDocument candidate) {
        long seed = smallest().seed();
        return candidate
                .compileIfValid()
                .map(valid -> valid.seed() == seed
                        ? valid
                        : candidate.with("seed", seed).compile());
    }

    /** Continues with another document of the smallest scenario. */
    void restate(Scenario equal) {
        accepted.addFirst(new Evaluation(equal, accepted.removeFirst().sample(), true));
        decisions.replaceAll(old -> old.candidate().equals(equal)
                ? new Decision(old.step(), equal, old.rate(), old.seconds(), old.kept())
                : old);
    }

    /** Returns whether the candidate was accepted. An invalid one is not run. */
    boolean tryCandidate(String step, ScenarioDocument candidate) throws InterruptedException {
        Optional<Scenario> valid = compile(candidate)
                .filter(one -> !addsTrivialStep(one)
                        && !one.equals(smallest())
                        && rateOfRejected(one).isEmpty());
        if (valid.isEmpty()) {
            return false;
        }
        Evaluation evaluation = strategy.candidate(valid.get());
        return decide(step, evaluation, evaluation.good());
    }

    /** Returns whether a candidate has one more step that tests nothing. {@code sunder run} would refuse it. */
    boolean addsTrivialStep(Scenario candidate) {
        return TrivialSteps.in(candidate.schedule()).count()
                > TrivialSteps.in(smallest().schedule()).count();
    }

    /** Returns how often a candidate showed the symptom, if it was run and rejected. */
    Optional<Proportion> rateOfRejected(Scenario candidate) {
        return Optional.ofNullable(rejected.get(ScenarioWriter.settings(candidate)));
    }

    /** Returns whether a candidate would be accepted, without accepting it. */
    boolean shows(ScenarioDocument candidate) throws InterruptedException {
        Optional<Scenario> valid = compile(candidate);
        return valid.isPresent() && strategy.candidate(valid.get()).good();
    }

    /**
     * Confirms the smallest scenario, and falls back to earlier ones until one is confirmed. The first {@code certain}
     * scenarios that were accepted need no confirmation.
     */
    private void confirm(int certain) throws InterruptedException {
        boolean confirmed = false;
        while (!confirmed && accepted.size() > certain) {
            Optional<Evaluation> again = strategy.confirm(accepted.getFirst());
            if (again.isEmpty()) {
                return;
            }
            accepted.removeFirst();
            confirmed = again.get().good();
            decide(confirmed ? "confirmed" : "not confirmed", again.get(), confirmed);
        }
    }

    /** Records a decision, and returns {@code kept}. */
    private boolean decide(String step, Evaluation evaluation, boolean kept) {
        RunSample sample = evaluation.sample();
        if (kept) {
            accepted.addFirst(evaluation);
        } else {
            rejected.put(ScenarioWriter.settings(evaluation.scenario()), sample.rate());
        }
        Decision decision = new Decision(step, evaluation.scenario(), sample.rate(), sample.seconds(), kept);
        decisions.add(decision);
        listener.decided(decision);
        // A decision from saved results deletes nothing, because later saved results still need their directories.
        if (sample.hasNewRuns()) {
            // Two runs are kept, because the smallest scenario may fail its confirmation.
            runs.removeAllBut(accepted.stream()
                    .limit(2)
                    .flatMap(recent -> recent.sample().lastHit().stream())
                    .toList());
        }
        return kept;
    }
}
