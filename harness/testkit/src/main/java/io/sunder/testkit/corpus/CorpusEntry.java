package io.sunder.testkit.corpus;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.testkit.mutant.Mutant;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A run of the corpus.
 *
 * @param name its directory, and its row in the table
 * @param text the YAML of its scenario
 * @param defect the mutant or planted defect that is switched on
 */
public record CorpusEntry(String name, String text, Optional<String> defect) {
    /** Returns an entry for each library scenario, each planted defect with a scenario, and each mutant. */
    public static List<CorpusEntry> all() {
        List<CorpusEntry> entries = new ArrayList<>();
        for (String name : ScenarioLibrary.names()) {
            entries.add(new CorpusEntry(name, ScenarioLibrary.text(name).orElseThrow(), Optional.empty()));
        }
        DefectCatalogue.ofBuiltInBroker()
                .defects()
                .forEach(planted ->
                        planted.scenarioText().ifPresent(text -> entries.add(with("planted-", planted.id(), text))));
        Mutant.all().forEach(mutant -> entries.add(with("mutant-", mutant.name(), mutant.scenarioText())));
        return entries;
    }

    private static CorpusEntry with(String prefix, String defect, String text) {
        return new CorpusEntry(prefix + defect.toLowerCase(Locale.ROOT), text, Optional.of(defect));
    }

    /**
     * Returns the runtime of a scenario: a simulation, unless its client is a program or another release. The one
     * scenario with such a release has shown its bug only with real sockets.
     */
    public static ClusterRuntime runtimeOf(Scenario scenario) {
        String client = scenario.workload().get(Workload.CLIENT);
        return !ClientChoice.isCommand(client) && ClientChoice.release(client).isEmpty()
                ? Runtimes.forExactReplay()
                : Runtimes.byDefault();
    }

    /** Returns the planned run. Its scenario is saved in full, so that its text changes only if the run does. */
    PlannedRun plan(Path store) {
        Scenario scenario =
                DefectCatalogue.plant(Overrides.NONE, defect.stream().toList()).parse(name, text);
        RunSettings settings = new RunSettings(
                scenario.inFull().compile(),
                store,
                new LinkEngine.Embedded(),
                RunSettings.DEFAULT_READY_TIMEOUT,
                runtimeOf(scenario),
                ImageSettings.none());
        return new PlannedRun(new RunKey(name, scenario.seed()), settings).withFollowUp(FollowUp.REPORT);
    }
}
