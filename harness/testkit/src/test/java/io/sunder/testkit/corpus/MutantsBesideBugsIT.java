package io.sunder.testkit.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.defect.Attribution;
import io.sunder.testkit.mutant.Mutant;
import io.sunder.testkit.mutant.MutatedKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shows that a run with the damage of a mutant does not pass as a known bug. A recognizer sees only the anomalies of
 * its bug, so only mutants that can cause one of these are combined with it. {@code -Dsunder.mutants=REGEX} and
 * {@code -Dsunder.bugs=REGEX} select some pairs. Runs in which damage was accepted are kept.
 */
@Tag("mutants")
class MutantsBesideBugsIT {
    private final Attribution attribution =
            new Attribution(new OngoingRuns(RunReporter::new), Path.of("target", "mutants"));
    private final List<String> accepted = new ArrayList<>();

    private record Bug(KnownBug known, Scenario scenario) {}

    /** The outcome of one run with a mutant. */
    private record Outcome(boolean tookEffect, boolean staysNew, boolean hasKnownBug) {}

    @Test
    void aMutantStaysNewInTheScenarioOfABug() {
        List<Outcome> outcomes = new ArrayList<>();
        for (Bug bug : bugs()) {
            List<Mutant> related = mutants()
                    .filter(mutant -> bug.known.anomalies().stream().anyMatch(mutant::canCause))
                    .toList();
            for (Mutant mutant : takingEffect(related, bug.scenario)) {
                outcomes.add(examine(
                        mutant,
                        bug,
                        bug.scenario,
                        bug.scenario.document().withFaults(List.of()).compile()));
            }
        }

        assertThat(accepted).isEmpty();
        assertThat(outcomes)
                .as("runs with both an effect of the mutant and a known bug")
                .filteredOn(outcome -> outcome.tookEffect && outcome.hasKnownBug)
                .hasSizeGreaterThan(outcomes.size() / 3);
    }

    /** Few mutants do harm in the scenario of a bug, so this adds the faults that expose them. */
    @Test
    void aMutantStaysNewBeforeAndAfterTheFaultsOfABug() throws IOException {
        List<String> savedRuns = Files.readAllLines(Path.of("saved-runs.tsv"));
        List<Outcome> outcomes = new ArrayList<>();
        for (Bug bug : bugs()) {
            for (Mutant mutant :
                    mutants().filter(one -> resembles(one, bug, savedRuns)).toList()) {
                Scenario own = ScenarioFile.parse(mutant.name(), mutant.scenarioText())
                        .document()
                        .adding("require", List.of("contract"))
                        .compile();
                if (own.workload().kind().equals(bug.scenario.workload().kind())) {
                    Scenario alone = ScenarioSequence.withSettingsOf(own, bug.scenario);
                    outcomes.add(examine(mutant, bug, ScenarioSequence.of(alone, own, bug.scenario), alone));
                    outcomes.add(examine(mutant, bug, ScenarioSequence.of(alone, bug.scenario, own), alone));
                }
            }
        }

        assertThat(accepted).isEmpty();
        assertThat(outcomes)
                .as("runs with damage of the mutant")
                .filteredOn(Outcome::staysNew)
                .hasSizeGreaterThan(outcomes.size() / 2)
                .as("runs with damage of the mutant and a known bug")
                .filteredOn(Outcome::hasKnownBug)
                .hasSizeGreaterThan(outcomes.size() / 10);
    }

    private static List<Bug> bugs() {
        return BugScenario.all()
                .filter(one -> one.toString().matches(System.getProperty("sunder.bugs", ".*")))
                .flatMap(one -> Recognizers.bugs().stream()
                        .filter(known -> known.ticket().equalsIgnoreCase(one.toString()))
                        .map(known -> new Bug(
                                known,
                                one.scenario()
                                        .document()
                                        .adding("require", List.of("contract"))
                                        .compile())))
                .toList();
    }

    private static Stream<Mutant> mutants() {
        return Mutant.all().stream()
                .filter(mutant -> mutant.name().matches(System.getProperty("sunder.mutants", ".*")));
    }

    /** Returns whether the mutant's own scenario shows an anomaly that the bug can cause. */
    private static boolean resembles(Mutant mutant, Bug bug, List<String> savedRuns) {
        CorpusRow row = savedRuns.stream()
                .filter(line -> line.startsWith("mutant-" + mutant.name() + "\t"))
                .map(CorpusRow::parse)
                .findFirst()
                .orElseThrow(() -> new AssertionError("saved-runs.tsv lacks the mutant " + mutant));
        return bug.known.anomalies().stream()
                .anyMatch(
                        anomaly -> mutant.canCause(anomaly) && row.counts().containsKey("violation:" + anomaly.json()));
    }

    /**
     * Switches the mutants on together, and repeats that without those that took effect. A run in which none takes
     * effect is the run of each one alone, so the remaining mutants need no run of their own.
     */
    private List<Mutant> takingEffect(List<Mutant> mutants, Scenario scenario) {
        if (mutants.size() <= 1) {
            return mutants;
        }
        RunSummary result = simulate(scenario, mutants);
        List<Mutant> effective = mutants.stream()
                .filter(mutant -> mutant.tookEffectIn(result.directory().orElseThrow()))
                .toList();
        result.deleteRun();
        List<Mutant> others =
                mutants.stream().filter(mutant -> !effective.contains(mutant)).toList();
        return effective.isEmpty()
                ? List.of()
                : Stream.concat(effective.stream(), takingEffect(others, scenario).stream())
                        .toList();
    }

    /** Runs a scenario with a mutant. {@code alone} is that scenario without the faults of the bug. */
    private Outcome examine(Mutant mutant, Bug bug, Scenario scenario, Scenario alone) {
        RunSummary result = simulate(scenario, List.of(mutant));
        Outcome outcome = new Outcome(
                mutant.tookEffectIn(result.directory().orElseThrow()),
                !Attribution.suspects(mutant.name(), result).isEmpty(),
                !result.tickets().isEmpty());
        String pair = mutant + " with " + bug.scenario.name();
        System.out.println(pair + ": " + outcome);
        List<AnomalyKind> damage = outcome.tookEffect && result.hasOnlyKnownFindings()
                ? damage(mutant, result, scenario, alone)
                : List.of();
        if (damage.isEmpty()) {
            result.deleteRun();
        } else {
            accepted.add(pair + ": " + damage + " matched " + result.tickets() + " in " + result.runPath());
        }
        return outcome;
    }

    /**
     * Returns the anomalies of a run that are due to the mutant: the control lacks them, or it has fewer and the mutant
     * also causes them without the faults of the bug. A higher count alone can be due to another schedule.
     */
    private List<AnomalyKind> damage(Mutant mutant, RunSummary result, Scenario scenario, Scenario alone) {
        RunSummary control = simulate(scenario, List.of()).deleteRun();
        List<AnomalyKind> more = Stream.of(AnomalyKind.values())
                .filter(anomaly -> mutant.canCause(anomaly) && count(anomaly, result) > count(anomaly, control))
                .toList();
        if (more.isEmpty()) {
            return more;
        }
        RunSummary withoutBug = simulate(alone, List.of(mutant));
        List<AnomalyKind> own = Attribution.suspects(mutant.name(), withoutBug);
        withoutBug.deleteRun();
        // After an unclean election, the truncation that causes the bug's loss is not reported. A mutant can make that
        // election clean.
        long lost = control.guarantees().records().lost();
        boolean sameLoss = lost > 0 && lost == result.guarantees().records().lost();
        return more.stream()
                .filter(anomaly -> own.contains(anomaly)
                        || (count(anomaly, control) == 0 && !(sameLoss && anomaly == AnomalyKind.UNSAFE_TRUNCATION)))
                .toList();
    }

    private static long count(AnomalyKind anomaly, RunSummary result) {
        return result.violations().getOrDefault(anomaly.json(), 0L);
    }

    private RunSummary simulate(Scenario scenario, List<Mutant> mutants) {
        List<String> names = mutants.stream().map(Mutant::name).toList();
        Overrides planted =
                DefectCatalogue.plant(Overrides.NONE.target("the test", new MutatedKafka().target()), names);
        RunSummary result =
                attribution.simulate(planted.parse(scenario.name(), ScenarioWriter.textWithSecrets(scenario)));
        assertThat(result.hasVerdict()).as(result.reason()).isTrue();
        return result;
    }
}
