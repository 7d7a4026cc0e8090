package io.sunder.testkit.defect;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a violation in a simulation is due to a planted defect or a mutant. It must not match the baseline,
 * and the <i>control</i>, which has the same scenario and seed but no defect, must not show it. A mutant must also have
 * taken effect, and must be able to cause the anomaly.
 */
public final class Attribution {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final OngoingRuns runs;
    private final Path store;

    /** Creates an attribution whose runs go into {@code store}. */
    public Attribution(OngoingRuns runs, Path store) {
        this.runs = runs;
        this.store = store;
    }

    /** Returns the new anomalies of a result that the defect may have caused. Needs the logs in the run directory. */
    public static List<AnomalyKind> suspects(String defect, RunSummary result) {
        List<AnomalyKind> anomalies = result.newFindings().stream()
                .map(group -> group.signature().anomaly())
                .distinct()
                .toList();
        Optional<Mutant> mutant = Mutant.named(defect);
        if (mutant.isEmpty() || anomalies.isEmpty()) {
            return anomalies;
        }
        return mutant.get().tookEffectIn(result.directory().orElseThrow())
                ? anomalies.stream().filter(mutant.get()::canCause).toList()
                : List.of();
    }

    /** Runs the control of a scenario, and returns the suspects that it does not show; none if it has no verdict. */
    public List<AnomalyKind> traced(List<AnomalyKind> suspects, Scenario scenario) {
        RunSummary control = control(scenario).deleteRun();
        return suspects.stream()
                .filter(anomaly -> control.hasVerdict() && !control.violations().containsKey(anomaly.json()))
                .toList();
    }

    /** Simulates a scenario with its defects switched off. */
    public RunSummary control(Scenario scenario) {
        return simulate(scenario.document()
                .without("properties." + BuiltInBroker.DEFECT_PROPERTY)
                .compile());
    }

    /** Simulates a scenario, and classifies its violations by the baseline of Kafka. Writes no report. */
    public RunSummary simulate(Scenario scenario) {
        RunSettings settings = new RunSettings(
                scenario,
                store,
                new LinkEngine.Embedded(),
                READY_TIMEOUT,
                Runtimes.forExactReplay(),
                ImageSettings.none());
        RunDirectory directory = RunDirectory.create(store, scenario.name(), Instant.now());
        RunResult run = RunResult.of(directory, runs.simulate(settings, directory));
        return RunSummary.of(PlannedRun.of(settings).key(), scenario.expected(), run)
                .against(Baseline.kafka());
    }
}
