package io.sunder.testkit.corpus;

import io.sunder.harness.scenario.ReproducedBug;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.util.stream.Stream;

/** A library scenario that reproduces a bug of Kafka. */
record BugScenario(Scenario scenario, ReproducedBug bug) {
    static Stream<BugScenario> all() {
        return ScenarioLibrary.names().stream().flatMap(name -> {
            String text = ScenarioLibrary.text(name).orElseThrow();
            return ReproducedBug.of(ScenarioDocument.parse(name, text)).stream()
                    .map(bug -> new BugScenario(ScenarioFile.parse(name, text), bug));
        });
    }

    boolean replaysExactly() {
        return CorpusEntry.runtimeOf(scenario).replaysExactly();
    }

    /** Returns the arguments of {@code sunder} that the docs give for this scenario. */
    String command() {
        return "run " + scenario.name() + (replaysExactly() ? " --runtime simulation" : "");
    }

    @Override
    public String toString() {
        return scenario.name();
    }
}
