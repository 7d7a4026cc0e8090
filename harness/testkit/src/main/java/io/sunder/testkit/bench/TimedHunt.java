package io.sunder.testkit.bench;

import io.sunder.extension.hunt.Hunt;
import io.sunder.extension.hunt.HuntSettings;
import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.JsonFile;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.io.files.Ownership;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.defect.Attribution;
import io.sunder.testkit.mutant.Mutant;
import io.sunder.testkit.mutant.MutatedKafka;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * One default hunt in simulation, which ends at the first violation that is traced to its defect. The hunt is suspended
 * while a control runs, so controls are not part of the cost.
 */
final class TimedHunt {
    /** The name of the row without a defect. Every new violation is a hit there. */
    static final String NONE = "none";

    private static final String OUTCOME_FILE = "outcome.json";
    static final StoredFormat FORMAT = new StoredFormat("sunder-timed-hunt", 1);

    /**
     * The content of {@code outcome.json}.
     *
     * @param anomalies the traced anomalies; empty if the budget was exhausted first
     * @param cost the cost up to the hit, or of the whole hunt
     * @param effective the number of episodes in which the mutant took effect; 0 for a planted defect
     * @param untraced the number of earlier episodes with a new violation that was not due to the defect
     */
    record Outcome(List<String> anomalies, SearchCost cost, int episodes, int effective, int untraced) {
        boolean hit() {
            return !anomalies.isEmpty();
        }
    }

    /** An episode whose control has yet to run. */
    private record Suspect(
            List<AnomalyKind> anomalies, Scenario scenario, SearchCost cost, int episodes, int effective) {}

    private final String defect;
    private final HuntSettings settings;
    private final Duration cpuBudget;
    private final Queue<Suspect> suspects = new ConcurrentLinkedQueue<>();
    private final AtomicInteger episodes = new AtomicInteger();
    private final AtomicInteger effective = new AtomicInteger();
    private final AtomicInteger untraced = new AtomicInteger();
    private SearchCost spent = new SearchCost(Duration.ZERO, Duration.ZERO);

    TimedHunt(String defect, long seed, int jobs, Duration cpuBudget, Path directory) {
        List<String> defects = defect.equals(NONE) ? List.of() : List.of(defect);
        this.defect = defect;
        this.cpuBudget = cpuBudget;
        this.settings = new HuntSettings(
                defects.isEmpty() ? new MutatedKafka().target() : DefectCatalogue.targetWith(defects),
                defects.isEmpty() ? Map.of() : Map.of(BuiltInBroker.DEFECT_PROPERTY, defect),
                List.of(),
                FeatureChoice.RANDOM,
                wallLimit(),
                jobs,
                huntSeed(defect, seed),
                Baseline.kafka(),
                true,
                directory,
                Optional.empty(),
                Runtimes.forExactReplay());
    }

    /** Gives each defect its own episodes. Otherwise one lucky or expensive episode would decide every row. */
    private static long huntSeed(String defect, long seed) {
        return seed + Integer.toUnsignedLong(defect.hashCode());
    }

    /** Ends a hunt whose simulations hang, and therefore use no CPU time. */
    private Duration wallLimit() {
        return cpuBudget.multipliedBy(10);
    }

    /** Returns the outcome that was saved in a hunt's directory. */
    static Optional<Outcome> saved(Path directory) {
        return JsonFile.read(directory.resolve(OUTCOME_FILE), FORMAT, Outcome.class);
    }

    /** Runs the hunt from its start, and saves its outcome unless it is stopped. */
    Outcome run(OngoingRuns runs) throws IOException, InterruptedException {
        Ownership.clear(settings.directory(), FolderKind.HUNT);
        Optional<Outcome> hit = Optional.empty();
        while (hit.isEmpty() && !exceedsBudget(spent) && !runs.isStopped()) {
            huntUntilSuspect(runs);
            hit = firstTraced(runs);
        }
        Outcome outcome = hit.orElse(new Outcome(List.of(), spent, episodes.get(), effective.get(), untraced.get()));
        if (!runs.isStopped()) {
            JsonFile.write(settings.directory().resolve(OUTCOME_FILE), FORMAT, outcome);
        }
        return outcome;
    }

    private boolean exceedsBudget(SearchCost cost) {
        return cost.cpu().compareTo(cpuBudget) > 0 || cost.wall().compareTo(wallLimit()) > 0;
    }

    private void huntUntilSuspect(OngoingRuns runs) throws IOException, InterruptedException {
        Supplier<SearchCost> meter = SearchCost.meter();
        Supplier<SearchCost> total = () -> spent.plus(meter.get());
        try (Hunt hunt = Hunt.open(settings, runs, Console.silent())) {
            hunt.run(() -> !suspects.isEmpty() || exceedsBudget(total.get()), result -> examine(result, total.get()));
        }
        spent = total.get();
    }

    private void examine(RunSummary result, SearchCost cost) {
        int number = episodes.incrementAndGet();
        if (Mutant.named(defect)
                .flatMap(mutant -> result.directory().filter(mutant::tookEffectIn))
                .isPresent()) {
            effective.incrementAndGet();
        }
        List<AnomalyKind> anomalies = Attribution.suspects(defect, result);
        if (anomalies.isEmpty()) {
            untraced.addAndGet(result.newFindings().isEmpty() ? 0 : 1);
        } else if (!exceedsBudget(cost)) {
            Path file = result.directory().orElseThrow().scenario();
            Scenario scenario = ScenarioFile.parse(file.toString(), ScenarioFile.text(file));
            suspects.add(new Suspect(anomalies, scenario, cost, number, effective.get()));
        }
    }

    private Optional<Outcome> firstTraced(OngoingRuns runs) {
        Attribution attribution = new Attribution(runs, settings.directory().resolve("controls"));
        while (!suspects.isEmpty() && !runs.isStopped()) {
            Suspect suspect = suspects.remove();
            List<AnomalyKind> traced = defect.equals(NONE)
                    ? suspect.anomalies()
                    : attribution.traced(suspect.anomalies(), suspect.scenario());
            if (!traced.isEmpty()) {
                List<String> names = traced.stream().map(AnomalyKind::json).toList();
                return Optional.of(
                        new Outcome(names, suspect.cost(), suspect.episodes(), suspect.effective(), untraced.get()));
            }
            untraced.incrementAndGet();
        }
        return Optional.empty();
    }
}
