package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.error.RunException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Measures how often scenarios show a symptom. Every result is appended to a {@link ResultFile}, and saved results are
 * used before new runs start. All decisions follow from the results, so this file is enough to resume shrinking.
 */
final class CandidateEvaluator {
    private static final int MAX_CONSECUTIVE_ERRORS = 3;
    private static final int DIGEST_BYTES = 8;

    private final Rerun rerun;
    private final String keyPrefix;
    private final ResultFile file;
    private final TimeBudget budget;
    private final ShrinkListener listener;
    private final Map<RunKey, List<RunSummary>> saved = new HashMap<>();

    private Symptom symptom;

    /** A scenario that has shown the symptom, and is therefore known to be runnable. */
    private Optional<Scenario> runnable = Optional.empty();

    private Duration lastDuration = Duration.ZERO;
    private int consecutiveErrors;
    private int newRuns;

    /**
     * Consecutive runs of one scenario.
     *
     * @param seconds their total duration
     * @param lastHit the last of them that showed the symptom
     * @param endIndex the index, among all runs of the scenario, after the last of them
     * @param hasNewRuns false if all of them were read from the file
     */
    record RunSample(Proportion rate, double seconds, Optional<RunSummary> lastHit, int endIndex, boolean hasNewRuns) {}

    /** Ends the shrinking early. The smallest scenario so far is the result. */
    static final class ShrinkStoppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ShrinkStoppedException(String reason) {
            super(reason);
        }
    }

    /** Creates an evaluator. Those that share a file, but run on different runtimes, differ in {@code keyPrefix}. */
    CandidateEvaluator(
            Rerun rerun,
            String keyPrefix,
            Symptom symptom,
            ResultFile file,
            TimeBudget budget,
            ShrinkListener listener) {
        this.keyPrefix = keyPrefix;
        this.rerun = rerun;
        this.symptom = symptom;
        this.file = file;
        this.budget = budget;
        this.listener = listener;
        file.read().forEach(result -> resultsOf(result.key()).add(result));
    }

    Symptom symptom() {
        return symptom;
    }

    /** Requires of all later runs that their findings have the same causes as those of this run. */
    void requireCausesOf(RunSummary hit) {
        symptom = symptom.withCausesOf(hit);
    }

    /** Returns the rate of all runs of a scenario so far. */
    Proportion rateSoFar(Scenario scenario) {
        return symptom.rate(resultsOf(key(scenario)));
    }

    /** Takes the runs of a scenario from {@code startIndex} on, and adds new ones, until their rate is sufficient. */
    RunSample sample(Scenario scenario, int startIndex, Predicate<Proportion> sufficient) throws InterruptedException {
        RunKey key = key(scenario);
        List<RunSummary> all = resultsOf(key);
        int savedCount = all.size();
        List<RunSummary> taken = new ArrayList<>();
        consecutiveErrors = 0;
        while (!sufficient.test(symptom.rate(taken))) {
            int index = startIndex + taken.size();
            if (index == all.size()) {
                all.add(file.add(key, runForVerdict(scenario)));
            }
            RunSummary result = all.get(index);
            taken.add(result);
            lastDuration = Duration.ofMillis(Math.round(result.seconds() * 1_000));
            if (symptom.isShownBy(result)) {
                runnable = Optional.of(scenario);
            }
            if (index >= savedCount) {
                listener.completed(result, symptom.rate(taken), budget.remaining());
            }
        }
        return new RunSample(
                symptom.rate(taken),
                taken.stream().mapToDouble(RunSummary::seconds).sum(),
                taken.stream().filter(symptom::isShownBy).reduce((first, second) -> second),
                startIndex + taken.size(),
                all.size() > savedCount);
    }

    /**
     * Returns one result for each of these deterministic scenarios. Those without a saved verdict run at the same time.
     * A harness error does not count as saved, so that resuming tries it again.
     */
    List<RunSummary> once(List<Scenario> scenarios) throws InterruptedException {
        List<Scenario> missing = scenarios.stream()
                .filter(scenario -> resultsOf(key(scenario)).stream().noneMatch(RunSummary::hasVerdict))
                .toList();
        List<Callable<RunSummary>> tasks = new ArrayList<>();
        missing.forEach(scenario -> tasks.add(() -> runWithinBudget(scenario)));
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            List<Future<RunSummary>> futures = pool.invokeAll(tasks);
            for (int i = 0; i < futures.size(); i++) {
                RunSummary result = file.add(key(missing.get(i)), futures.get(i).get());
                resultsOf(result.key()).add(result);
                newRuns++;
                lastDuration = Duration.ofMillis(Math.round(result.seconds() * 1_000));
                listener.completed(result, symptom.rate(List.of(result)), budget.remaining());
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("a run failed", e.getCause());
        } finally {
            pool.shutdown();
        }
        List<RunSummary> results = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            List<RunSummary> all = resultsOf(key(scenario));
            RunSummary latest = all.getLast();
            results.add(latest);
            runnable = symptom.isShownBy(latest) ? Optional.of(scenario) : runnable;
        }
        return results;
    }

    /** Returns the number of runs that {@link #once} has executed. */
    int newRuns() {
        return newRuns;
    }

    /**
     * Runs a scenario. Repeated harness errors or vacuous runs count as one miss only if another scenario still runs.
     * Otherwise the machine is at fault, and this candidate and all later ones would be rejected permanently.
     */
    private RunSummary runForVerdict(Scenario scenario) throws InterruptedException {
        RunSummary result = runWithinBudget(scenario);
        consecutiveErrors = symptom.counts(result) ? 0 : consecutiveErrors + 1;
        if (consecutiveErrors < MAX_CONSECUTIVE_ERRORS) {
            return result;
        }
        consecutiveErrors = 0;
        if (runnable.isEmpty()) {
            throw new RunException(
                    "the scenario failed to run " + MAX_CONSECUTIVE_ERRORS + " times: " + result.message());
        }
        requireWorkingMachine(result.message());
        return result.asMiss();
    }

    /** Stops the shrinking with this error unless a scenario that has shown the symptom still runs. */
    void requireWorkingMachine(String error) throws InterruptedException {
        if (!symptom.counts(runWithinBudget(runnable.orElseThrow()))) {
            throw new ShrinkStoppedException("the harness can no longer run any scenario: " + error);
        }
    }

    /** Starts no run that would exceed the budget if it took as long as the previous one. */
    private RunSummary runWithinBudget(Scenario scenario) throws InterruptedException {
        if (budget.remaining().compareTo(lastDuration) < 0) {
            throw new ShrinkStoppedException("the budget is used up");
        }
        return rerun.run(scenario).orElseThrow(() -> new ShrinkStoppedException("stopped"));
    }

    private List<RunSummary> resultsOf(RunKey key) {
        return saved.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    /** Identifies a candidate by a digest of its text, in which every value is written out. */
    private RunKey key(Scenario candidate) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(ScenarioWriter.text(candidate).getBytes(StandardCharsets.UTF_8));
            return new RunKey(keyPrefix + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES), candidate.seed());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
